import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements the calls of `casecluster.v1.Directory` that manage blocked senders.
struct BlockedSenderService: Sendable {
    let directory: DirectoryService

    private var context: ServiceContext { directory.context }

    func register(in router: inout RPCRouter) {
        context.change(&router, DirectoryMethods.putBlockedSender) { request, _ throws(WireError) in
            // The other fields are the cluster's to set.
            let sender = BlockedSender(
                name: name(for: try named(request.sender.name, "sender.name"))
            )
            let oldName = request.renameFrom.isEmpty ? "" : name(for: request.renameFrom)
            let command = SystemCommand.put(sender, renaming: oldName)
            return SystemChange(command: command, answer: DirectoryReceipt.init)
        }
        directory.remove(&router, DirectoryMethods.removeBlockedSender) {
            SystemCommand.remove(.blockedSender, name(for: $0))
        }
        // Unlike the other lists, this one holds customers of every team, so agents may not read it.
        directory.list(
            &router,
            DirectoryMethods.listBlockedSenders,
            BlockedSender.self,
            into: \.senders,
            onlyForManagers: true
        )
    }

    /// Returns the entry's name for what a person typed. The node reads national phone numbers,
    /// which replicated apply can't.
    private func name(for text: String) -> String {
        let countryCode = context.system.machine.state.settings.countryCode
        return BlockedSender.name(for: text)
            ?? ContactURI.phone(text, countryCode: countryCode).flatMap(
                BlockedSender.name(for:)
            )
            ?? text
    }
}
