import CaseModel
import Primitives

extension Problem {
    /// The maximum length of a list of problems. A longer one would not be read.
    package static let listMax = 32
    /// The maximum size of a problem's subject, and of its reason.
    package static let textBytesMax = 400

    /// Makes a problem from untrusted words: shortens them, and replaces control characters.
    package init(
        _ kind: ProblemKind,
        of subject: String = "",
        on node: NodeID = .none,
        _ words: String
    ) {
        self.init(
            kind: kind,
            subject: Self.line(subject),
            node: node.rawValue,
            reason: Self.line(words)
        )
    }

    private static func line(_ text: String) -> String {
        var (line, bytes) = (String.UnicodeScalarView(), 0)
        for scalar in text.unicodeScalars {
            bytes += UTF8.width(scalar)
            guard bytes <= textBytesMax else { break }
            line.append(scalar.properties.generalCategory == .control ? " " : scalar)
        }
        return String(line)
    }
}

extension SystemState {
    mutating func report(_ problems: [Problem], of node: NodeID) throws(SystemRefusal) -> String {
        guard var record = memberTable[node], record.isActive else {
            throw .notFound(field: "member.id", id: "\(node)")
        }
        guard problems.count <= Problem.listMax else {
            throw .tooMany(field: "problems", limit: UInt32(Problem.listMax))
        }
        for problem in problems
        where max(problem.subject.utf8.count, problem.reason.utf8.count) > Problem.textBytesMax {
            throw .tooLong(field: "problems", limit: UInt32(Problem.textBytesMax))
        }
        if record.problems != problems {
            record.problems = problems
            store(.member(record))
        }
        return "\(node)"
    }

    /// The problems of replicas, mailboxes, webhooks, the backup and nodes, as far as the cluster has recorded
    /// them.
    ///
    /// A node that is down can't withdraw its reports, so it is listed only as down.
    /// - Parameters:
    ///   - node: the asking node.
    ///   - own: that node's current problems, which replace its last report.
    ///   - isAlive: whether the asking node is connected to another.
    /// - Returns: the problems in a stable order.
    package func problems(
        seenBy node: NodeID,
        own: [Problem],
        isAlive: (NodeID) -> Bool
    ) -> [Problem] {
        var found = mailboxes.filter { !$0.error.isEmpty }.map {
            Problem(.mailbox, of: $0.email, $0.error)
        }
        for record in members where record.isActive {
            let member = record.member
            if member.id != node, !isAlive(member.id) {
                // A node that has not started yet is still being set up.
                guard hasTakenPart(member.id) else { continue }
                found.append(
                    Problem(.nodeDown, on: member.id, "no connection to \(member.peerAddress)")
                )
                continue
            }
            var reported = member.id == node ? own : record.problems
            reported += (backup?.problems ?? []).filter { $0.nodeID == member.id }.map {
                Problem(.backup, $0.reason)
            }
            // All nodes see the failure of a relay or of a backup's target, but it is one problem.
            for problem in reported where !found.contains(where: problem.hasSameSubject) {
                found.append(problem)
            }
        }
        if let failure = backup?.drill.error, !failure.isEmpty {
            found.append(Problem(.backup, "its last drill failed: \(failure)"))
        }
        return damageProblems + found + webhookProblems
    }

    /// A problem for each queue whose team has no agent or supervisor. Scans all users.
    package var queuesWithoutAgents: [Problem] {
        let people = userTable.sorted { $0.role == .agent || $0.role == .supervisor }
        let staffed = Set(people.lazy.flatMap(\.teams))
        return queues.filter { queue in
            // The built-in queue matters only once it is in use.
            let isUnused =
                queue.id.rawValue == Self.defaultID && queue.recipients.isEmpty
                && (people.isEmpty || settings.defaultQueue != queue.id)
            return !isUnused && !staffed.contains(queue.team)
        }.map {
            Problem(.queueWithoutAgents, of: $0.id.rawValue, "add an agent to the team \($0.team)")
        }
    }
}

extension Problem {
    /// Whether `other` is the same fault, perhaps in other words.
    package func hasSameSubject(as other: Problem) -> Bool {
        kind == other.kind && subject == other.subject && node == other.node
    }
}
