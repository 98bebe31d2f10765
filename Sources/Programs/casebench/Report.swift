import FoundationEssentials

/// One measured round.
struct Round: Codable, Sendable {
    let seconds: Double
    let operations: UInt64
    let operationsPerSecond: Double
    let workloadStepsPerSecond: Double
    let meanMs: Double
    let p50Ms: Double
    let p99Ms: Double
    let p999Ms: Double
    let maxMs: Double
    let errors: [String: UInt64]

    init(_ meter: Meter, _ elapsed: Duration) {
        let seconds = Double(Meter.nanoseconds(elapsed)) / 1e9
        self.seconds = seconds
        operations = meter.operations
        operationsPerSecond = seconds > 0 ? Double(meter.operations) / seconds : 0
        workloadStepsPerSecond = seconds > 0 ? Double(meter.rounds) / seconds : 0
        meanMs = Double(meter.latencies.mean) / 1e6
        p50Ms = Double(meter.latencies.quantile(0.50)) / 1e6
        p99Ms = Double(meter.latencies.quantile(0.99)) / 1e6
        p999Ms = Double(meter.latencies.quantile(0.999)) / 1e6
        maxMs = Double(meter.latencies.nanosecondsLargest) / 1e6
        errors = meter.errors
    }

    /// A human-readable summary of the round.
    var line: String {
        let rate = String(Int(operationsPerSecond.rounded()))
        let times = [("p50", p50Ms), ("p99", p99Ms), ("p99.9", p999Ms), ("longest", maxMs)]
            .map { "\($0) \(($1 * 100).rounded() / 100) ms" }.joined(separator: ", ")
        let failed = errors.values.reduce(0, +)
        return "\(rate) operations/s, \(times), \(failed) errors"
    }
}

/// The JSON report of a run. Keep the field names stable, because scripts use them to compare runs.
struct Report: Codable, Sendable {
    let workload: String
    let startedAt: String
    let servers: String
    let serverVersion: String
    let nodes: Int
    let shards: Int
    let inFlight: Int
    let connections: Int
    let cases: Int
    let payloadBytes: Int
    let seed: UInt64
    let latencyPrecision: String
    /// The round with the median rate.
    let median: Round
    let rounds: [Round]
    let verification: Verification
    let machine: Machine

    /// Returns the round with the median rate. For an even count, returns the slower of the two
    /// middle rounds.
    static func median(_ rounds: [Round]) -> Round? {
        guard !rounds.isEmpty else { return nil }
        let sorted = rounds.sorted { $0.operationsPerSecond < $1.operationsPerSecond }
        return sorted[(sorted.count - 1) / 2]
    }

    func encoded() throws -> Data { try Self.encode(self) }

    static func encode(_ report: some Encodable) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        encoder.keyEncodingStrategy = .convertToSnakeCase
        return try encoder.encode(report) + Data("\n".utf8)
    }
}

/// The result of reading all data back after a run.
struct Verification: Codable, Sendable {
    let passed: Bool
    let cases: Int
    let entries: Int
    let acknowledged: Int
    let unknownOutcomes: Int
    let unknownFound: Int
    let lost: Int
    let repeated: Int
    let misordered: Int
    let altered: Int
    let unexpected: Int
    let findings: [String]

    init(_ audit: Audit) {
        passed = audit.isClean
        cases = audit.cases
        entries = audit.entries
        acknowledged = audit.acknowledged
        unknownOutcomes = audit.unknownOutcomes
        unknownFound = audit.unknownFound
        lost = audit.lost
        repeated = audit.repeated
        misordered = audit.misordered
        altered = audit.altered
        unexpected = audit.unexpected
        findings = audit.findings
    }

    /// A human-readable summary of the verification.
    var line: String {
        "\(passed ? "verified" : "MISMATCH"): \(cases) cases, \(entries) entries, "
            + "\(acknowledged) acknowledged, \(lost) lost, \(repeated) repeated, "
            + "\(misordered) out of order, \(altered) altered, \(unexpected) unexpected; "
            + "\(unknownFound) of \(unknownOutcomes) unknown ones were carried out"
    }
}

/// The machine that ran the benchmark. It is needed to interpret the results.
struct Machine: Codable, Sendable {
    let processor: String
    let processors: Int
    let memoryBytes: UInt64
    let system: String
    let host: String

    /// Describes this machine. Values that the operating system does not provide are empty.
    static func current() -> Machine {
        let information = ProcessInfo.processInfo
        return Machine(
            processor: processorName(),
            processors: information.activeProcessorCount,
            memoryBytes: information.physicalMemory,
            system: information.operatingSystemVersionString,
            host: information.hostName
        )
    }

    private static func processorName() -> String {
        guard let bytes = FileManager.default.contents(atPath: "/proc/cpuinfo") else { return "" }
        let lines = String(decoding: bytes, as: UTF8.self).split(separator: "\n")
        guard let line = lines.first(where: { $0.hasPrefix("model name") }),
            let colon = line.firstIndex(of: ":")
        else { return "" }
        return String(line[line.index(after: colon)...].drop(while: \.isWhitespace))
    }
}
