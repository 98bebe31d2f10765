import CaseDirectory
import CaseModel
import Primitives

/// The kinds of email that answer an incoming one without a person. Each has counters of its own.
enum AutomaticAnswer {
    case acknowledgement, article
}

extension ServiceContext {
    /// Counts an email to the `mailto:` address `uri`, and returns whether it is within the hourly
    /// limits for one mailbox and for the whole centre. The limits end a loop with an autoresponder
    /// that does not declare itself, and a flood in strangers' names.
    func allows(_ answer: AutomaticAnswer, to uri: String) async throws -> Bool {
        let settings = system.machine.state.settings
        let prefix = answer == .article ? "\(PrincipalID.assistant) " : ""
        let limits = [
            (prefix + ContactURI.quotaName(uri), settings.automaticMails),
            (prefix + "all", settings.acknowledgements),
        ]
        for (name, limit) in limits {
            let counter = IdempotencyScope(
                principal: PrincipalID(name),
                method: "automatic",
                key: "",
                requestHash: .zero
            )
            let take = ShardRequest.allowAutomatic(address: name, perHour: UInt32(clamping: limit))
            guard try await propose(take, to: shard(of: counter)) == .success(.granted) else {
                return false
            }
        }
        return true
    }
}
