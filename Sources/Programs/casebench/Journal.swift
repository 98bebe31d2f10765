import Primitives

/// Records the outcome of each reply that a benchmark worker sent.
struct Journal: Sendable {
    /// One sent reply and its outcome.
    struct Line: Sendable, Hashable {
        let caseID: CaseID
        let marker: Marker
        let outcome: Outcome
    }

    /// The outcome of sending a reply, as seen by the benchmark worker.
    enum Outcome: Sendable, Hashable {
        /// The cluster acknowledged the text. `version` is the case's version after the write.
        case acknowledged(version: UInt64)
        /// The reply may or may not have been stored.
        case unknown
        /// The cluster refused the text, so it must not be stored.
        case refused
    }

    private(set) var lines: [Line] = []

    mutating func add(_ caseID: CaseID, _ marker: Marker, _ outcome: Outcome) {
        lines.append(Line(caseID: caseID, marker: marker, outcome: outcome))
    }
}

/// Compares the stored replies with the replies that the benchmark sent.
///
/// An acknowledged reply must be stored exactly once, unaltered, at the case version given in its
/// acknowledgement. A reply with an unknown outcome may be stored at most once. No other reply
/// of this run may be stored, including refused ones. Each worker's replies must be in the order
/// in which they were sent.
struct Audit: Sendable, Equatable {
    private(set) var cases = 0
    private(set) var entries = 0
    private(set) var acknowledged = 0
    private(set) var unknownOutcomes = 0
    private(set) var unknownFound = 0
    private(set) var lost = 0
    private(set) var repeated = 0
    private(set) var misordered = 0
    private(set) var altered = 0
    private(set) var unexpected = 0
    /// Descriptions of the first `findingsMax` problems found.
    private(set) var findings: [String] = []

    /// The maximum number of problem descriptions kept. Further problems are only counted.
    static let findingsMax = 20

    var isClean: Bool { lost + repeated + misordered + altered + unexpected == 0 }

    /// A reply that was read back from the cluster.
    struct Stored: Sendable {
        let number: UInt64
        let version: UInt64
        let text: String
    }

    /// Compares one case's stored replies with the sent ones. `lines` records every reply sent
    /// to the case, with each worker's replies in the order sent.
    mutating func check(
        _ caseID: CaseID,
        stored: [Stored],
        lines: [Journal.Line],
        run: String,
        payloadBytes: Int
    ) {
        cases += 1
        entries += stored.count
        var expected: [Marker: Journal.Outcome] = [:]
        for line in lines {
            assert(line.caseID == caseID)
            expected[line.marker] = line.outcome
            if line.outcome == .unknown { unknownOutcomes += 1 }
        }
        var found: [Marker: Int] = [:]
        var last: [Int: Int] = [:]
        for item in stored {
            guard let marker = Marker(item.text), marker.run == run else { continue }
            found[marker, default: 0] += 1
            compare(caseID, item, marker, expected[marker], payloadBytes)
            if let before = last[marker.worker], before > marker.sequence {
                misordered += 1
                note(
                    "\(caseID): worker \(marker.worker)'s \(marker.sequence) stands after \(before)"
                )
            }
            last[marker.worker] = marker.sequence
        }
        for line in lines { count(line, times: found[line.marker] ?? 0) }
    }

    private mutating func compare(
        _ caseID: CaseID,
        _ item: Stored,
        _ marker: Marker,
        _ outcome: Journal.Outcome?,
        _ payloadBytes: Int
    ) {
        if item.text != marker.text(bytes: payloadBytes) {
            altered += 1
            note("\(caseID): entry \(item.number) has another text than was sent")
        }
        switch outcome {
        case .acknowledged(let version) where version != item.version:
            altered += 1
            note("\(caseID): entry \(item.number) is of version \(item.version), not \(version)")
        case .acknowledged, .unknown: break
        case .refused, nil:
            unexpected += 1
            note("\(caseID): entry \(item.number) was refused, or never sent")
        }
    }

    private mutating func count(_ line: Journal.Line, times: Int) {
        let name = "\(line.caseID): worker \(line.marker.worker)'s \(line.marker.sequence)"
        if times > 1 {
            repeated += 1
            note("\(name) is there \(times) times")
        }
        switch line.outcome {
        case .acknowledged:
            acknowledged += 1
            guard times == 0 else { return }
            lost += 1
            note("\(name) is LOST")
        case .unknown: if times > 0 { unknownFound += 1 }
        case .refused: break
        }
    }

    /// Records a problem that the caller found, and counts it in `altered`.
    mutating func fail(_ text: String) {
        altered += 1
        note(text)
    }

    private mutating func note(_ text: String) {
        if findings.count < Self.findingsMax { findings.append(text) }
    }

    /// Adds another audit's counts to this audit.
    mutating func merge(_ other: Audit) {
        cases += other.cases
        entries += other.entries
        acknowledged += other.acknowledged
        unknownOutcomes += other.unknownOutcomes
        unknownFound += other.unknownFound
        lost += other.lost
        repeated += other.repeated
        misordered += other.misordered
        altered += other.altered
        unexpected += other.unexpected
        findings += other.findings.prefix(Self.findingsMax - findings.count)
    }
}
