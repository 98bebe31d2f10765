import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: verification detects any changed, dropped, added or moved entry of an audit chain. The
/// chain stays valid after an erasure.
@Suite(.short) struct AuditTests {
    private struct History {
        var entries: [AuditEntry] = []
        var contents: [UInt64: ChangeRow] = [:]
        var head = SHA256Digest.zero
    }

    /// Returns the history of a case that is created, taken, replied to, resolved, reopened and
    /// closed.
    private func history() -> History {
        var history = History()
        var record: CaseRecord?
        let acts: [(CaseAction, Fixture.Who)] = [
            (.create(Fixture.newCase()), .requester),
            (.assignToMe, .agent),
            (.reply(CaseMessage(text: "Which lamp?")), .agent),
            (.resolve(note: "fuse", message: "Change the fuse."), .agent),
            (.rejectSolution(reason: "no"), .requester),
            (.close(notes: "sold"), .agent),
        ]
        for (step, (action, who)) in acts.enumerated() {
            var command = Fixture.command(action, by: who)
            if record != nil { command.target = Fixture.otherID }
            command.salt = [UInt8](repeating: UInt8(step), count: CaseLimits.saltBytes)
            let at = Fixture.now + .seconds(Int64(step))
            let result = CaseMachine.step(record, command, at: at, newID: Fixture.otherID)
            guard let done = result.value else {
                Issue.record("\(action.name): \(result)")
                return history
            }
            record = done.record
            history.entries.append(done.audit)
            history.contents[done.audit.version] = done.row
            history.head = done.record.auditHead
        }
        return history
    }

    private func verify(_ history: History) -> AuditVerdict {
        AuditChain.verify(history.entries.map(\.encodedBytes), head: history.head) {
            history.contents[$0.version]
        }
    }

    @Test func untamperedChainVerifies() {
        let history = history()
        #expect(history.entries.count == 6)
        #expect(verify(history) == .intact(head: history.head, checkedContents: 6))
    }

    @Test func chainVerifiesAfterErasure() {
        var history = history()
        history.contents = [6: history.contents[6]].compactMapValues(\.self)
        #expect(verify(history) == .intact(head: history.head, checkedContents: 1))
        history.contents = [:]
        #expect(verify(history) == .intact(head: history.head, checkedContents: 0))
    }

    @Test func everyFieldOfEveryEntryIsCovered() {
        let other = SHA256Digest(hashing: [1])
        let changes: [(String, (inout AuditEntry) -> Void)] = [
            ("caseID", { $0.caseID = Fixture.id }),
            ("version", { $0.version += 1 }),
            ("at", { $0.at = $0.at + TimeSpan(milliseconds: 1) }),
            ("actor", { $0.actor = UserID("mallory") }),
            ("role", { $0.role = .supervisor }),
            ("action", { $0.action = .resume }),
            ("isByLink", { $0.isByLink = true }),
            ("via", { $0.via = UserID("crm") }),
            ("erasedExternalID", { $0.erasedExternalID = "o-1" }),
            ("isMacro", { $0.isMacro = true }),
            ("firstEntry", { $0.firstEntry += 1 }),
            ("entryCount", { $0.entryCount += 1 }),
            ("publicEntryCount", { $0.publicEntryCount += 1 }),
            ("before", { $0.before = $0.after }),
            ("after", { $0.after.status = .parked }),
            ("dueAt", { $0.dueAt = .zero }),
            ("publicDigest", { $0.publicDigest = other }),
            ("staffDigest", { $0.staffDigest = other }),
            ("previous", { $0.previous = other }),
        ]
        #expect(changes.count == Mirror(reflecting: history().entries[0]).children.count)
        for position in 0..<6 {
            for (field, change) in changes {
                var tampered = history()
                change(&tampered.entries[position])
                for withContents in [true, false] {
                    if !withContents { tampered.contents = [:] }
                    guard case .broken(let version, _) = verify(tampered) else {
                        Issue.record("\(field) of entry \(position + 1) goes unnoticed")
                        continue
                    }
                    #expect(version == UInt64(position + 1), "\(field): names the wrong entry")
                }
            }
        }
    }

    @Test func changedContentsAndSaltsAreDetected() {
        for version in UInt64(1)...6 {
            var tampered = history()
            tampered.contents[version]?.salt[2] ^= 1
            #expect(verify(tampered) == .broken(version: version, error: .changedContent))
            tampered = history()
            tampered.contents[version]?.staffContents += [8]
            #expect(verify(tampered) == .broken(version: version, error: .changedContent))
            tampered = history()
            tampered.contents[version]?.publicContents.removeLast()
            #expect(verify(tampered) == .broken(version: version, error: .changedContent))
        }
    }

    @Test func missingMovedAndForgedEntriesAreDetected() {
        var cut = history()
        cut.entries.removeLast()
        #expect(verify(cut) == .broken(version: 5, error: .wrongHead))
        var missing = history()
        missing.entries.remove(at: 2)
        #expect(verify(missing) == .broken(version: 3, error: .wrongVersion(found: 4)))
        var swapped = history()
        swapped.entries.swapAt(1, 2)
        #expect(verify(swapped) == .broken(version: 2, error: .wrongVersion(found: 3)))
        var doubled = history()
        doubled.entries.insert(doubled.entries[0], at: 1)
        #expect(verify(doubled) == .broken(version: 2, error: .wrongVersion(found: 1)))
        // An attacker who changes an entry can recompute the later hashes. The final hash then
        // differs from the one stored in the case, which exposes the change.
        var forged = history()
        forged.contents = [:]
        forged.entries[4].actor = UserID("mallory")
        forged.entries[5].previous = SHA256Digest(hashing: forged.entries[4].encodedBytes)
        #expect(verify(forged) == .broken(version: 6, error: .wrongHead))
        forged.head = SHA256Digest(hashing: forged.entries[5].encodedBytes)
        #expect(verify(forged) == .intact(head: forged.head, checkedContents: 0))
    }

    @Test func inconsistentEntriesFailDespiteValidHashes() {
        func forge(_ change: (inout AuditEntry) -> Void) -> AuditVerdict {
            var entries = history().entries
            change(&entries[5])
            return AuditChain.verify(entries.map(\.encodedBytes)) { _ in nil }
        }
        #expect(forge { $0.before?.status = .parked } == .broken(version: 6, error: .brokenStatus))
        #expect(forge { $0.at = .zero } == .broken(version: 6, error: .timeRunsBack))
        #expect(forge { $0.caseID = Fixture.id } == .broken(version: 6, error: .foreignEntry))
    }

    /// The chain identifies staff by name, and customers by a digest that reveals nothing without
    /// its salt.
    @Test func chainDoesNotRevealCustomerIdentity() {
        let entries = history().entries
        #expect(entries.map(\.role) == [.requester, .agent, .agent, .agent, .requester, .agent])
        let customer = Fixture.Who.requester.actor.id.rawValue
        for entry in entries {
            #expect(entry.actor.rawValue.hasPrefix("customer:") == (entry.role == .requester))
            #expect(!"\(entry)".contains(customer))
        }
        #expect(entries[0].actor != entries[4].actor, "each command has a salt of its own")
    }

    @Test func emptyChainVerifiesWithAZeroHead() {
        #expect(
            AuditChain.verify([], head: .zero) { _ in nil }
                == .intact(head: .zero, checkedContents: 0)
        )
    }
}
