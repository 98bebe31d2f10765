import CaseClient
import Foundation
import ProcessSupport
import TestTraits
import Testing

/// Goal: a client can use a node with only the committed .proto files and the standard gRPC
/// library.
/// Method: a Python script compiles the files and makes the calls of a basic integration. This test
/// checks its report.
@Suite(
    .long,
    .timeLimit(.minutes(2))
)
struct PythonClientTests {
    private struct Failure: Decodable, Equatable {
        var code: String
        var message: String
        var hasDetail: Bool
        var kind: String
        var field: String
        var currentVersion: UInt64
        var refused: Bool
    }

    private struct Report: Decodable {
        let health: [String: String]
        let startsWithHeartbeat: Bool
        let caseID: String
        let sameReceipt: Bool
        let title: String
        let status: String
        let priority: String
        let version: UInt64
        let texts: [String]
        let seen: [[String]]
        let errors: [String: Failure]
    }

    @Test(arguments: [true, false])
    func worksFromTheProtoFilesAlone(hasTLS: Bool) async throws {
        let node = try await NodeProcess.start(.init(["--shards", "4"], hasTLS: hasTLS))
        let token = try await node.admin().add("python", .agent)
        let report = try await run(node, token: token)
        try check(report)
        // The Swift client sees the Python client's changes.
        let found = try await node.client(token: token).cases.get(CaseID(parsing: report.caseID))
        #expect(found.requester.name == "Ödla" && found.version == report.version)
        try await node.stop()
    }

    private func run(_ node: NodeProcess, token: String) async throws -> Report {
        let address = "127.0.0.1:\(node.options.port)"
        var script = Command.python("client.py", Checkout.path("Protocol"), address)
        if node.options.hasTLS { script.arguments.append(node.options.authorityPath) }
        script.environment["CASECLUSTER_TOKEN"] = token
        let outcome = try await ChildProcess.outcome(script)
        try #require(outcome.status == 0, "\(outcome.errors)")
        return try JSONDecoder().decode(Report.self, from: Data(outcome.output.utf8))
    }

    private func check(_ report: Report) throws {
        #expect(
            report.health == [
                "": "SERVING", "casecluster.v1.Cases": "SERVING",
                "casecluster.v1.Nothing": "NOT_FOUND",
            ]
        )
        #expect(report.startsWithHeartbeat)
        #expect(report.sameReceipt)
        #expect(report.title == "Räksmörgåsen")
        #expect(report.status == "CASE_STATUS_OPEN" && report.priority == "PRIORITY_HIGH")
        #expect(report.texts == ["går inte att öppna 🦐", "Vi tittar på det."])
        #expect(report.seen == [["create_assigned", "1"], ["reply", "2"]])
        for (name, failure) in report.errors.sorted(by: { $0.key < $1.key }) {
            #expect(failure.hasDetail && !failure.message.isEmpty, "\(name): \(failure)")
        }
        func expect(_ name: String, _ code: String, _ kind: String, _ field: String) throws {
            let failure = try #require(report.errors[name])
            #expect(
                [failure.code, failure.kind, failure.field] == [code, kind, field],
                "\(name): \(failure)"
            )
        }
        try expect("stranger", "UNAUTHENTICATED", "unauthenticated", "authorization")
        try expect("badID", "INVALID_ARGUMENT", "invalid", "case_id")
        try expect("noMessage", "INVALID_ARGUMENT", "missing", "message")
        try expect("stale", "ABORTED", "stale-version", "expected_version")
        try expect("keyReused", "ALREADY_EXISTS", "key-reused", "idempotency_key")
        try expect("wrongStatus", "FAILED_PRECONDITION", "wrong-status", "accept")
        #expect(report.errors["stale"]?.currentVersion == 2)
        #expect(report.errors["wrongStatus"]?.refused == true)
    }
}
