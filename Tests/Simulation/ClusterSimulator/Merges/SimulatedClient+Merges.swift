import CaseModel
import Primitives

extension SimulatedClient {
    /// Does one thing to the cases that are merged. A client that gives up leaves a merge half done.
    func actOnMerges() {
        let merges = world.merges
        let command = merges.next(words: nextWords())
        let scope = IdempotencyScope(
            user: command.actor.id,
            method: "merges",
            key: "merges-\(world.drawSeed())",
            requestHash: SHA256Digest(hashing: command.encodedBytes)
        )
        let deadline = world.now + world.pick([400_000, 3_000_000, 9_000_000])
        guard let id = command.target else {
            return attempt(home(of: scope), until: deadline, .onCase(command, scope)) { [self] _ in
                rest()
            }
        }
        merges.sent(command)
        ask(id.shard, until: deadline, MergeCall(command: command, scope: scope)) { [self] reply in
            if case .result(let result) = reply { merges.answered(command, scope, result) }
            rest()
        }
    }
}
