import CaseAPI
import Foundation
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer
@testable import ShardRuntime

@Suite(.short, .timeLimit(.minutes(2))) struct MetricsTests {

    /// The documentation lists exactly the exported metrics, with the same descriptions.
    private static func checkDocumentation(of families: [MetricPage.Family]) throws {
        let text = try Checkout.text("Deploy/Guide/operations/metrics.md")
        let rows = text.split(separator: "\n").filter { line in
            ["| `casecluster_", "| `process_"].contains { line.hasPrefix($0) }
        }
        let wanted = families.map { family in
            let labels = family.labels.map { "`\($0)`" }.joined(separator: ", ")
            return "| `\(family.name)` | \(family.type) | \(labels) | \(family.help) |"
        }
        #expect(Array(wanted.sorted().difference(from: rows.map(String.init).sorted())) == [])
        #expect(Set(families.map(\.name)).count == families.count)
        for family in families {
            #expect(family.help.hasSuffix(".") && !family.help.contains("\n"), "\(family.name)")
            #expect(family.name.hasSuffix("_total") == (family.type == "counter"), "\(family.name)")
        }
    }

    /// After some activity, three nodes together export exactly the documented metrics.
    @Test func liveNodesExportExactlyTheDocumentedMetrics() async throws {
        let rig = try await ClusterRig.start(shards: 2)
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        for node in rig.nodes {
            for number in 0..<4 { _ = try await node.create("case \(number)", token: supervisor) }
        }
        let families = try await #require(rig.nodes[0].node.operations.health.sources).page()
            .families
        try Self.checkDocumentation(of: families)
        var exported: Set<String> = []
        for node in rig.nodes {
            let page = try await Self.page(of: node.node)
            try Self.check(page, has: families)
            exported.formUnion(page.samples.map(\.family))
        }
        #expect(exported == Set(families.map(\.name)))
        // Poll until the metrics count all cases. A case is counted only after its SQLite
        // transaction commits, which a leader may delay briefly. It is counted twice if its shard
        // moves to a node that is scraped later.
        var pages = try await rig.nodes.asyncMap { try await Self.page(of: $0.node) }
        // Also retry until the three Raft groups have three leaders in total. The sum can be off if
        // leadership moves while the nodes are being scraped. A node serves before it is ready: it
        // first waits for a heartbeat that shows it has caught up.
        while pages.reduce(0, { $0 + $1.sum("casecluster_cases") }) != 12
            || pages.reduce(0, { $0 + $1.sum("casecluster_group_is_leader") }) != 3
            || pages.contains(where: { $0.sum("casecluster_node_ready") != 1 })
        {
            pages = try await rig.nodes.asyncMap { try await Self.page(of: $0.node) }
        }
        #expect(pages.reduce(0) { $0 + $1.sum("casecluster_cases") } == 12)
        #expect(pages.reduce(0) { $0 + $1.sum("casecluster_group_is_leader") } == 3)
        #expect(pages.allSatisfy { $0.sum("casecluster_node_ready") == 1 })
        #expect(pages.contains { $0.sum("casecluster_cases_unassigned") > 0 })
        #expect(pages.allSatisfy { $0.sum("casecluster_log_sync_seconds_count") > 0 })
        #expect(pages.reduce(0) { $0 + $1.sum("casecluster_command_commit_seconds_count") } >= 12)
        let created = pages.flatMap(\.samples).filter {
            $0.line.hasPrefix(
                #"casecluster_calls_total{method="casecluster.v1.Cases/Create",code="OK"}"#
            )
        }
        #expect(created.reduce(0) { $0 + $1.value } == 12)
        // The statistics that `casectl cluster top` shows must also reflect this test's requests.
        // Only admins may read them.
        let loads: [LoadResponse] = try await rig.nodes.asyncMap {
            try await $0.call(ClusterMethods.load, token: token)
        }
        #expect(loads.allSatisfy { $0.groups.map(\.group) == [0, 1, 2] && $0.syncs > 0 })
        // Sum over all nodes, because a node that leads no group proposes no commands.
        #expect(loads.reduce(0) { $0 + $1.commands } >= 12)
        let refused = await refusal {
            try await rig.nodes[0].call(ClusterMethods.load, token: supervisor)
        }
        #expect(refused?.code == .permissionDenied)
        try await rig.stop()
    }

    @Test func aHistogramCountsEachOnceInItsBucket() {
        let histogram = Histogram("test_seconds", "A test.")
        let bounds = Histogram.boundsNanoseconds
        #expect(bounds == bounds.sorted() && Set(bounds).count == bounds.count)
        histogram.observe(nanoseconds: 0)
        histogram.observe(nanoseconds: bounds[0])
        for _ in 0..<3 { histogram.observe(nanoseconds: bounds[0] + 1) }
        histogram.observe(nanoseconds: .max / 2)
        let counts = histogram.value
        #expect(counts.buckets.first == 2 && counts.buckets[1] == 3 && counts.buckets.last == 1)
        #expect(counts.count == 6)
    }

    @Test func labelsAreEscaped() {
        var page = MetricPage()
        page.gauge("test", "A test.", Series(["a\"b\\c\nd"], by: "node", "cluster") { ["1", $0] }) {
            _ in 1
        }
        #expect(page.text.contains(#"{node="1",cluster="a\"b\\c\nd"} 1"#))
    }

    // MARK: A page as a scraper reads it

    private struct Sample {
        let family: String
        let line: String
        let value: Double
    }

    private struct Page {
        var types: [String: String] = [:]
        var helps: [String: String] = [:]
        var samples: [Sample] = []

        func sum(_ name: String) -> Double {
            samples.filter { $0.line.hasPrefix(name + "{") || $0.line.hasPrefix(name + " ") }
                .reduce(0) { $0 + $1.value }
        }
    }

    private static func page(of node: Node) async throws -> Page {
        let address = try #require(node.operationsAddress)
        let target = try #require(RPCTarget(address))
        let answer = try await OperationsProbe.get(
            "/metrics",
            host: target.host,
            port: target.port,
            bytesMax: 4 << 20
        )
        #expect(answer.status == 200)
        var page = Page()
        for line in answer.text.split(separator: "\n").map(String.init) {
            let words = line.split(separator: " ", maxSplits: 3).map(String.init)
            if line.hasPrefix("# HELP ") {
                page.helps[words[2]] = words[3]
            } else if line.hasPrefix("# TYPE ") {
                page.types[words[2]] = words[3]
            } else {
                let name = String(line.prefix { $0 != "{" && $0 != " " })
                let value = try #require(line.split(separator: " ").last.flatMap { Double($0) })
                let family = ["_bucket", "_sum", "_count"].lazy
                    .filter { name.hasSuffix($0) }.map { String(name.dropLast($0.count)) }
                    .first { page.types[$0] == "histogram" }
                page.samples.append(Sample(family: family ?? name, line: line, value: value))
            }
        }
        return page
    }

    private static func check(_ page: Page, has families: [MetricPage.Family]) throws {
        #expect(Set(page.types.keys) == Set(families.map(\.name)))
        for family in families {
            #expect(page.types[family.name] == family.type)
            #expect(page.helps[family.name] == family.help)
        }
        let lines = page.samples.map { $0.line.prefix { $0 != "}" } }
        #expect(Set(lines).count == lines.count, "no sample twice")
    }
}

extension Array {
    fileprivate func asyncMap<Value>(
        _ body: (Element) async throws -> Value
    ) async rethrows -> [Value] {
        var values: [Value] = []
        for element in self { values.append(try await body(element)) }
        return values
    }
}
