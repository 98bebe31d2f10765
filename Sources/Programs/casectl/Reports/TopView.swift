/// The text and JSON output of `cluster top`.
extension TopMetrics {
    /// The whole screen as text. Each line ends with a newline.
    var text: String {
        let silent = nodes.count { $0.load == nil }
        let behind = groups.reduce(0) { $0 + ($1.lag ?? 0) }
        let headless = groups.count { $0.leader == 0 }
        let rates = nodes.compactMap(\.rates)
        var head =
            "cluster \(status.clusterID.prefix(8))  nodes \(nodes.count - silent)/\(nodes.count)  "
            + "groups \(groups.count)  coordinator "
            + (status.coordinator == 0 ? "none" : "node \(status.coordinator)")
        head += "  calls \(Self.rate(rates.reduce(0) { $0 + $1.calls }, rates.isEmpty))"
        head += "  commands \(Self.rate(rates.reduce(0) { $0 + $1.commands }, rates.isEmpty))"
        var alarms: [String] = []
        if silent > 0 { alarms.append("\(silent) of the nodes do not answer") }
        if headless > 0 { alarms.append("\(headless) groups have no leader") }
        if behind > 0 { alarms.append("replicas lack \(behind) entries") }
        for node in nodes {
            alarms += node.load?.notReadyReasons.map { "node \(node.id): \($0)" } ?? []
        }
        let warnings = alarms.map { "! " + printable($0, keepLines: false) + "\n" }.joined()
        return head + "\n" + warnings + "\n" + nodeTable.text + "\n" + groupTable.text
    }

    private var nodeTable: Table {
        var table = Table([
            "NODE", "ADDRESS", "STATE", "UP", "LEADS", "CALLS/S", "OPEN", "CMDS/S", "COMMIT MS",
            "SYNCS/S", "SYNC MS", "CPU %", "MEMORY", "LOG", "DISK FREE",
        ])
        for node in nodes {
            guard let load = node.load else {
                table.add(
                    ["\(node.id)", node.address, "NO ANSWER"] + Array(repeating: "", count: 12)
                )
                continue
            }
            let rates = node.rates
            table.add(
                "\(node.id)",
                node.address,
                load.notReadyReasons.isEmpty ? "ready" : "NOT READY",
                Self.time(load.uptimeMs),
                "\(node.leads)",
                Self.number(rates?.calls),
                "\(load.callsOpen)",
                Self.number(rates?.commands),
                Self.milliseconds(rates?.commitMilliseconds),
                Self.number(rates?.syncs),
                Self.milliseconds(rates?.syncMilliseconds),
                Self.number(rates?.processorPercent),
                Self.bytes(load.residentBytes),
                Self.bytes(load.logBytes),
                Self.bytes(load.diskFreeBytes) + " of " + Self.bytes(load.diskSizeBytes)
            )
        }
        return table
    }

    private var groupTable: Table {
        var table = Table([
            "GROUP", "LEADER", "TERM", "COMMIT", "COMMITS/S", "LAG", "BEHIND", "STORE",
        ])
        for group in groups {
            table.add(
                group.name,
                group.leader == 0 ? "NONE" : "\(group.leader)",
                "\(group.term)",
                "\(group.commitIndex)",
                Self.number(group.commitsPerSecond),
                group.lag.map { "\($0)" } ?? "unknown",
                group.laggard == 0 ? "" : "node \(group.laggard)",
                Self.bytes(group.storeBytes)
            )
        }
        return table
    }

    /// The sample as a JSON object, which is printed on one line.
    var json: JSONValue {
        [
            "cluster_id": status.clusterID, "coordinator": JSONValue.optional(status.coordinator),
            "nodes": nodes.map(Self.json), "groups": groups.map(Self.json),
        ]
    }

    private static func json(_ node: Node) -> JSONValue {
        let load = node.load
        return [
            "node_id": node.id, "address": node.address, "answers": load != nil,
            "not_ready_reasons": load?.notReadyReasons ?? [], "uptime_ms": load?.uptimeMs,
            "leads": node.leads,
            "calls_per_second": node.rates?.calls, "calls_open": load?.callsOpen,
            "connections": load?.connections, "commands_per_second": node.rates?.commands,
            "commit_ms": node.rates?.commitMilliseconds, "syncs_per_second": node.rates?.syncs,
            "sync_ms": node.rates?.syncMilliseconds,
            "processor_percent": node.rates?.processorPercent,
            "resident_bytes": load?.residentBytes, "log_bytes": load?.logBytes,
            "disk_free_bytes": load?.diskFreeBytes, "disk_size_bytes": load?.diskSizeBytes,
        ]
    }

    private static func json(_ group: Group) -> JSONValue {
        [
            "group": group.group, "leader": JSONValue.optional(group.leader), "term": group.term,
            "commit_index": group.commitIndex, "commits_per_second": group.commitsPerSecond,
            "lag_entries": group.lag, "store_bytes": group.storeBytes,
        ]
    }

    // MARK: Numbers for people

    private static func rate(_ rate: Double, _ isUnknown: Bool) -> String {
        isUnknown ? "-" : number(rate) + "/s"
    }

    static func number(_ number: Double?) -> String {
        guard let number else { return "" }
        return number < 10 && number > 0 ? fixed(number, 1) : fixed(number, 0)
    }

    static func milliseconds(_ number: Double?) -> String { number.map { fixed($0, 1) } ?? "" }

    /// Formats a number that is not negative with 0 or 1 decimals.
    private static func fixed(_ number: Double, _ digits: Int) -> String {
        let tenths = Int64(min(number * 10, 1e18).rounded())
        return digits == 0 ? "\((tenths + 5) / 10)" : "\(tenths / 10).\(tenths % 10)"
    }

    static func time(_ milliseconds: UInt64) -> String {
        let seconds = milliseconds / 1_000
        switch seconds {
        case ..<120: return "\(seconds) s"
        case ..<7_200: return "\(seconds / 60) min"
        case ..<172_800: return "\(seconds / 3_600) h"
        default: return "\(seconds / 86_400) d"
        }
    }

    static func bytes(_ bytes: UInt64) -> String {
        var (value, unit) = (Double(bytes), 0)
        let units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"]
        while value >= 1_024, unit < units.count - 1 {
            value /= 1_024
            unit += 1
        }
        return fixed(value, unit == 0 || value >= 100 ? 0 : 1) + " " + units[unit]
    }
}
