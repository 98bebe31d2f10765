import ChaosHarness
import Foundation

/// The combined results of all runs.
struct Summary {
    let reports: [ChaosReport]

    /// The maximum number of violations shown per check, because one bug often causes many.
    static let shownPerCheck = 3

    func write(asJSON: Bool) {
        if asJSON {
            for report in reports { print(report.json) }
        } else {
            for report in reports { show(report) }
            table()
            verdict()
        }
    }

    private func show(_ report: ChaosReport) {
        print(
            "\(report.options.title): \(Markup.grouped(report.answered)) calls answered, "
                + count(report.violations.count, "violation")
        )
        var shown: [String: Int] = [:]
        for violation in report.violations {
            shown[violation.check, default: 0] += 1
            guard shown[violation.check, default: 0] <= Self.shownPerCheck else { continue }
            print("VIOLATION \(violation.check), \(violation.subject): \(violation.message)")
            for line in violation.operations { print("    \(line)") }
        }
        for (check, count) in shown.sorted(by: { $0.key < $1.key }) where count > Self.shownPerCheck
        {
            print("    \(check): \(count - Self.shownPerCheck) more")
        }
    }

    /// Prints how often each fault was injected and how long the cluster was unavailable.
    private func table() {
        print("\nfault             times   without service, ms: median, longest")
        for kind in FaultKind.allCases {
            let gaps = reports.flatMap { $0.silences(during: kind) }.sorted()
            let times = reports.reduce(0) { $0 + ($1.met[kind] ?? 0) }
            guard times > 0 else { continue }
            let middle = gaps.isEmpty ? 0 : gaps[gaps.count / 2]
            print(
                pad(kind.rawValue, 16),
                left(times, 6),
                left(middle, 10),
                left(gaps.last ?? 0, 10)
            )
        }
        var rare: [String: Int] = [:]
        for report in reports { rare.merge(report.rarities) { $0 + $1 } }
        let met = rare.filter { $0.value > 0 }.sorted { $0.key < $1.key }
        if !met.isEmpty { print("") }
        for (name, count) in met { print(left(count, 8), name) }
    }

    /// Prints the last line, which begins with PASS or FAIL.
    private func verdict() {
        let faults = count(reports.reduce(0) { $0 + $1.met.values.reduce(0, +) }, "fault")
        let calls = count(reports.reduce(0) { $0 + $1.answered }, "call")
        let failed = reports.filter { !$0.violations.isEmpty }
        guard !failed.isEmpty else {
            return print("\nPASS: every guarantee held through \(faults) and \(calls)")
        }
        print("")
        for report in failed { print("Repeat: Deploy/Scripts/chaos \(report.options.arguments)") }
        let violations = failed.flatMap(\.violations)
        let checks = Set(violations.map(\.check)).sorted().joined(separator: ", ")
        print("FAIL: \(count(violations.count, "violation")) (\(checks)) in \(faults) and \(calls)")
    }

    private func count(_ number: Int, _ noun: String) -> String {
        "\(Markup.grouped(number)) \(noun)\(number == 1 ? "" : "s")"
    }

    private func pad(_ text: String, _ width: Int) -> String {
        text + String(repeating: " ", count: max(0, width - text.count))
    }

    private func left(_ number: Int, _ width: Int) -> String {
        let text = String(number)
        return String(repeating: " ", count: max(0, width - text.count)) + text
    }
}
