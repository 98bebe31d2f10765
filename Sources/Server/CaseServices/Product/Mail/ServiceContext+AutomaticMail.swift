import CaseDirectory
import CaseModel
import Primitives

extension ServiceContext {
    /// Counts an acknowledgement to the `mailto:` address `uri`, and returns whether it is within the
    /// hourly limits for one mailbox and for the whole centre. They end a loop with an autoresponder
    /// that does not declare itself, and a flood in strangers' names.
    func allowsAcknowledgement(to uri: String) async throws -> Bool {
        let settings = system.machine.state.settings
        let limits = [
            (ContactURI.quotaName(uri), settings.automaticMails),
            ("all", settings.acknowledgements),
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
