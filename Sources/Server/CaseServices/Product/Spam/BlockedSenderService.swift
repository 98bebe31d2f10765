import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements the calls of `casecluster.v1.Directory` that manage blocked senders.
struct BlockedSenderService: Sendable {
    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        context.change(&router, DirectoryMethods.blockSender) { request, _ throws(WireError) in
            let sender = BlockedSenderRecord(name: try name(for: request.sender))
            return SystemChange(command: .blockSender(sender), answer: DirectoryReceipt.init)
        }
        context.change(&router, DirectoryMethods.unblockSender) { request, _ throws(WireError) in
            let name = try name(for: request.sender)
            return SystemChange(command: .unblockSender(name), answer: DirectoryReceipt.init)
        }
        // Unlike the other lists, this one holds customers of every team, so agents may not read it.
        context.lookUp(&router, DirectoryMethods.listBlockedSenders) {
            request,
            actor throws(WireError) in
            guard context.isAdmin(actor) || actor.role == .supervisor else {
                throw WireError.forbidden(actor.role, needs: "an admin or a supervisor")
            }
            let page = try DirectoryService.Page(after: request.after, size: request.pageSize)
            return { state in
                var response: ListBlockedSendersResponse =
                    page.items(BlockedSenderRecord.self, of: state, into: \.senders)
                response.directoryVersion = state.directoryVersion
                return response
            }
        }
    }

    /// Returns the entry's name for what a person typed. The node reads national phone numbers,
    /// which replicated apply can't.
    private func name(for text: String) throws(WireError) -> String {
        guard !text.isEmpty else { throw .invalid("sender", "is required") }
        let countryCode = context.system.machine.state.settings.countryCode
        return BlockedSenderRecord.name(for: text)
            ?? ContactURI.phone(text, countryCode: countryCode).flatMap(
                BlockedSenderRecord.name(for:)
            )
            ?? text
    }
}

extension BlockedSenderRecord: PublishedItem {
    var message: BlockedSender {
        .with {
            ($0.name, $0.blockedAtMs, $0.blockedBy) = (name, blockedAt.rawValue, blockedBy.rawValue)
            $0.caseIDText = caseID?.description ?? ""
        }
    }
}
