import SwiftProtobuf

/// A request that is carried out once under its key.
package protocol KeyedRequest: Message {
    var idempotencyKey: String { get set }
}

/// A request that puts an entry of the directory in place of what there is.
package protocol PutRequest: KeyedRequest {
    /// Only if there is none of that name.
    var onlyNew: Bool { get set }
    /// Only if the directory still has this version; 0 for any.
    var directoryVersion: UInt64 { get set }
}

/// A page of one of the directory's lists.
package protocol DirectoryPage: Message {
    var more: Bool { get set }
    var directoryVersion: UInt64 { get set }
}

extension PBCreateRequest: KeyedRequest {}
extension PBExecuteRequest: KeyedRequest {}
extension PBSetSettingRequest: KeyedRequest {}
extension PBUpgradeRequest: KeyedRequest {}
extension PBSetPresenceRequest: KeyedRequest {}
extension PBIssueTokenRequest: KeyedRequest {}
extension PBSignInRequest: KeyedRequest {}
extension PBSignOutRequest: KeyedRequest {}
extension PBPutReplyRequest: KeyedRequest {}
extension PBNameRequest: KeyedRequest {}
extension PBRestoreRequest: KeyedRequest {}

extension PBPutPrincipalRequest: PutRequest {}
extension PBPutTeamRequest: PutRequest {}
extension PBPutQueueRequest: PutRequest {}

extension PBListPrincipalsResponse: DirectoryPage {}
extension PBListTeamsResponse: DirectoryPage {}
extension PBListQueuesResponse: DirectoryPage {}
extension PBListRepliesResponse: DirectoryPage {}
extension PBListTokensResponse: DirectoryPage {}
