/// The appends to one case and the reads of that case.
///
/// Each executed append has a unique version, which gives its position. The history is therefore
/// linearizable if and only if:
/// - The final order contains each acknowledged append once, at its version.
/// - An append that ended before another began comes first.
/// - Each read returns a prefix of the final order. The prefix includes every append acknowledged
///   before the read began, and none that started after the read ended.
struct AppendHistory: Sendable {
    struct Append: Sendable {
        var text: String
        var from: Int64
        /// When the response arrived, or nil if there was no response.
        var to: Int64?
        /// The case version in the append's acknowledgement.
        var version: UInt64?
    }

    struct Read: Sendable {
        var texts: [String]
        var from: Int64
        var to: Int64
    }

    var appends: [Append] = []
    var reads: [Read] = []

    /// Checks the history against `final`, which holds the case's final texts and their versions in
    /// order.
    func violations(of id: String, final: [(text: String, version: UInt64)]) -> [Violation] {
        var found = counts(final) + order(final)
        let texts = final.map(\.text)
        var asked: [String: Append] = [:]
        for append in appends { asked[append.text] = append }
        for read in reads {
            if let message = fault(in: read, texts, asked) {
                let operations = [describe(read)] + near(read).map { describe($0) }
                found.append(("linearizable", message, operations))
            }
        }
        return found.map {
            Violation(check: $0.0, subject: "case \(id)", message: $0.1, operations: $0.2)
        }
    }

    private typealias Finding = (String, String, [String])

    private func counts(_ final: [(text: String, version: UInt64)]) -> [Finding] {
        var stored: [String: [UInt64]] = [:]
        for item in final { stored[item.text, default: []].append(item.version) }
        var found: [Finding] = []
        for append in appends {
            let versions = stored.removeValue(forKey: append.text) ?? []
            if versions.count > 1 {
                found.append(
                    ("exactly once", "an append stands \(versions.count) times", [describe(append)])
                )
            }
            guard let version = append.version else { continue }
            if versions.isEmpty {
                found.append(("nothing lost", "an acknowledged append is gone", [describe(append)]))
            } else if !versions.contains(version) {
                found.append(
                    ("linearizable", "it stands at version \(versions[0])", [describe(append)])
                )
            }
        }
        for text in stored.keys.sorted() {
            found.append(("nothing invented", "nobody appended '\(text)'", []))
        }
        return found
    }

    /// Checks real-time order: an append that ended before another began must have the lower
    /// version.
    private func order(_ final: [(text: String, version: UInt64)]) -> [Finding] {
        let versions = Dictionary(final.map { ($0.text, $0.version) }) { first, _ in first }
        var earliestEnd = Int64.max
        var earliest: Append?
        // Visit the appends from the highest version down, tracking the earliest end time so far.
        // If that time is before the current append began, the two are stored in the wrong order.
        let placed = appends.filter { versions[$0.text] != nil }
            .sorted { versions[$0.text] ?? 0 > versions[$1.text] ?? 0 }
        var found: [Finding] = []
        for append in placed {
            if earliestEnd < append.from, let earliest {
                found.append(
                    (
                        "linearizable",
                        "an append stands before one that had ended before it began",
                        [describe(earliest), describe(append)]
                    )
                )
            }
            if let end = append.to, end < earliestEnd { (earliestEnd, earliest) = (end, append) }
        }
        return found
    }

    private func fault(in read: Read, _ final: [String], _ asked: [String: Append]) -> String? {
        guard read.texts.count <= final.count, read.texts[...] == final[..<read.texts.count] else {
            return "a read shows another order than the final one"
        }
        let seen = Set(read.texts)
        for text in final.dropFirst(read.texts.count) {
            if let append = asked[text], let end = append.to, end < read.from {
                return "a read misses '\(text)', which was acknowledged before it began"
            }
        }
        for text in seen {
            if let append = asked[text], append.from > read.to {
                return "a read shows '\(text)', which was asked for after it ended"
            }
        }
        return nil
    }

    private func near(_ read: Read) -> [Append] {
        Array(
            appends.filter { ($0.to ?? .max) >= read.from - 500_000 && $0.from <= read.to }.prefix(
                6
            )
        )
    }

    private func describe(_ append: Append) -> String {
        let end = append.to.map { Violation.seconds($0) } ?? "never"
        let version = append.version.map { "version \($0)" } ?? "unknown"
        return "\(Violation.seconds(append.from)) to \(end): append \(append.text) -> \(version)"
    }

    private func describe(_ read: Read) -> String {
        "\(Violation.seconds(read.from)) to \(Violation.seconds(read.to)): read -> "
            + "\(read.texts.count) texts, the last \(read.texts.last ?? "none")"
    }
}
