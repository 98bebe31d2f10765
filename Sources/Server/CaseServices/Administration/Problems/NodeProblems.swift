import CaseAPI
import CaseDirectory
import Mail
import Primitives
import Synchronization

/// Holds the problems that this node has seen itself. Reading them needs no I/O, because every page
/// of the desk shows them.
final class NodeProblems: Sendable {
    /// A failure to send is forgotten if no attempt follows for this long. It exceeds the longest
    /// pause between attempts.
    private static let sendFailureLifetime = Duration.seconds(3_600)
    /// A server that defers this many attempts in a row has a problem. Single deferrals are normal.
    private static let deferralsMax = 3
    /// A loop may stop many cases, and a few are enough to find it.
    private static let stoppedCasesMax = 3

    private struct SendFailure {
        var words: String
        var deferrals: Int
        var at = ContinuousClock.now
    }

    private struct State {
        var measured: [Problem] = []
        /// Keyed by the sending mailbox's address; the relay's key is empty.
        var sendFailures: [String: SendFailure] = [:]
        /// The latest cases that have stopped their triggers, each with the time until which.
        var stoppedCases: [(number: CaseNumber, until: Timestamp)] = []
        var queues: (directoryVersion: UInt64, problems: [Problem])?
    }

    private let state = Mutex(State())

    var own: [Problem] {
        let (measured, failures) = state.withLock { ($0.measured, $0.sendFailures) }
        let relays = failures.filter { $0.value.deferrals >= Self.deferralsMax }
            .sorted { $0.key < $1.key }.map { Problem(.relay, of: $0.key, $0.value.words) }
        return Array((measured + relays).prefix(Problem.listMax))
    }

    func noteTriggersStopped(on number: CaseNumber, until end: Timestamp) {
        state.withLock { state in
            guard !state.stoppedCases.contains(where: { $0.number == number }) else { return }
            state.stoppedCases.append((number, end))
            state.stoppedCases = Array(state.stoppedCases.suffix(Self.stoppedCasesMax))
        }
    }

    /// Returns a problem for each of those cases whose day is not over.
    func stoppedTriggers(at now: Timestamp) -> [Problem] {
        state.withLock { state in
            state.stoppedCases.removeAll { $0.until <= now }
            return state.stoppedCases.map {
                Problem(.triggerLimit, of: $0.number.description, "they ran 20 times in a day")
            }
        }
    }

    /// Records the result of an attempt to send an email through a mailbox's server, or the relay.
    func noteSending(
        _ outcome: MailRelay.Outcome,
        to recipient: String,
        through mailbox: MailboxRecord?
    ) {
        // All staff read the words, also those who may not see the case.
        func anonymous(_ words: String) -> String {
            recipient.isEmpty ? words : words.replacing(recipient, with: "…")
        }
        let key = mailbox.flatMap { $0.usesRelay ? nil : $0.email } ?? ""
        state.withLock { state in
            switch outcome {
            // The mailbox itself keeps a refusal of its sign-in as its problem.
            case .denied where !key.isEmpty, .taken, .refused: state.sendFailures[key] = nil
            case .unavailable(let words), .denied(let words):
                state.sendFailures[key] = .init(
                    words: anonymous(words),
                    deferrals: Self.deferralsMax
                )
            case .postponed(let words):
                let before = state.sendFailures[key]?.deferrals ?? 0
                state.sendFailures[key] = .init(words: anonymous(words), deferrals: before + 1)
            }
        }
    }

    /// Replaces the measured problems, and forgets the failures to send that no attempt will clear.
    func update(measured: [Problem], hasWaitingMail: Bool, isInUse: (_ mailbox: String) -> Bool) {
        state.withLock { state in
            state.measured = measured
            state.sendFailures = state.sendFailures.filter {
                hasWaitingMail && isInUse($0.key) && $0.value.at + Self.sendFailureLifetime > .now
            }
        }
    }

    /// Returns the queues without agents. Scans the directory only if it has changed.
    func queues(in directory: SystemState) -> [Problem] {
        let version = directory.directoryVersion
        if let known = state.withLock({ $0.queues }), known.directoryVersion == version {
            return known.problems
        }
        let problems = directory.queuesWithoutAgents
        state.withLock { $0.queues = (version, problems) }
        return problems
    }
}

extension ServiceContext {
    /// The one list of problems that the desk, `casectl cluster status` and the client show.
    /// Only admins get the reasons of the backup and the object storage, which name their servers.
    func problems(forAdmin isAdmin: Bool) -> [Problem] {
        let queues = nodeProblems.queues(in: system.machine.version.state)
        return (ownProblems + queues).prefix(Problem.listMax).map { problem in
            var shown = problem
            if !isAdmin, problem.kind == .backup || problem.kind == .objectStorage {
                shown.reason = ""
            }
            return shown
        }
    }

    /// True if a node's disk is full, or nearly so.
    var isShortOfSpace: Bool { ownProblems.contains { $0.kind == .disk } }

    private var ownProblems: [Problem] {
        system.machine.version.state.problems(seenBy: node, own: nodeProblems.own, isAlive: isAlive)
    }
}
