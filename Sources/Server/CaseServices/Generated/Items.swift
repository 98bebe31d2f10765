// Written by Protocol/generate from system_state.proto. Do not edit.

import CaseAPI
import CaseDirectory
import RPCServer

extension SavedReply: PublishedItem { var message: SavedReply { self } }
extension BlockedSender: PublishedItem { var message: BlockedSender { self } }
extension CustomField: PublishedItem { var message: CustomField { self } }
extension Trigger: PublishedItem { var message: Trigger { self } }

extension DirectoryService {
    func registerServedItems(in router: inout RPCRouter) {
        list(&router, DirectoryMethods.listSavedReplies, SavedReply.self, into: \.savedReplies)
        put(&router, DirectoryMethods.putSavedReply) { $0 }
        remove(&router, DirectoryMethods.removeSavedReply, .savedReply)
        list(&router, DirectoryMethods.listFields, CustomField.self, into: \.fields)
        put(&router, DirectoryMethods.putField) { $0 }
        remove(&router, DirectoryMethods.removeField, .field)
    }
}
