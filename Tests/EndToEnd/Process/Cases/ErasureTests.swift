import CaseClient
import Foundation
import TestTraits
import Testing

/// Goal: erased data leaves all files of every running node. A node that was
/// down removes it after restarting. Other data is kept.
/// Method: run three real nodes, with one down during the erasure, and search every file in their
/// data directories.
@Suite(.long, .timeLimit(.minutes(5)))
struct ErasureTests {
    /// Strings that must be gone after the erasure. They appear in the email's header, subject and
    /// body, and in staff messages.
    private static let words = ["Zweifel", "q.zweifel@clinic", "glioblastoma", "born in 1961"]
    private static let kept = "a lamp that flickers"

    private static func mail(_ from: String, _ subject: String, _ text: String) -> [UInt8] {
        let lines = [
            "From: \(from)", "To: support@example.com", "Subject: \(subject)",
            "Message-ID: <1.\(from.split(separator: "<").last ?? "")", "", text, "",
        ]
        return Array(lines.joined(separator: "\r\n").utf8)
    }

    @Test func erasedDataIsRemovedFromEveryDisk() async throws {
        let nodes = try await LocalCluster(["--shards", "4", "--log-segment-bytes", "1048576"])
        let supervisor = try await nodes.enrol("sam", .supervisor)
        let intake = try await nodes.enrol("mailgate", .intake)
        let email = Self.mail(
            "Quentin Zweifel <q.zweifel@clinic.example>",
            "About my glioblastoma",
            "What can be done?"
        )
        let id = try #require(try await intake.intake.submit(.email(email)).id)
        try await supervisor.cases.execute(.note("born in 1961"), on: id)
        let other = Self.mail("Ann <ann@example.net>", "At home", Self.kept)
        let keptID = try #require(try await intake.intake.submit(.email(other)).id)
        for node in nodes.ids {
            try await until {
                try Self.words.allSatisfy { try !nodes.files(at: node, with: [$0]).isEmpty }
            }
        }
        try await nodes.stop(3)
        try await supervisor.cases.execute(.delete(reason: "sent by mistake"), on: id)
        try await supervisor.cases.execute(.erase(reason: "asked for"), on: id)
        for node in UInt64(1)...2 { try await untilGone(from: node, nodes) }
        try await nodes.start(3)
        try await untilGone(from: 3, nodes)

        let left = try await supervisor.cases.get(id)
        #expect(left.status == .deleted && left.title.isEmpty && left.requester.email.isEmpty)
        #expect(try await supervisor.cases.verifyAuditLog(id).valid)
        #expect(try await supervisor.cases.get(keptID).lastMessage?.text == Self.kept)
        try await nodes.stopAll()
    }

    private func untilGone(from node: UInt64, _ nodes: LocalCluster) async throws {
        try await until {
            try nodes.files(at: node, with: Self.words).isEmpty
        }
    }

    /// Polls until the condition holds, because there is no notification for these file changes.
    private func until(_ holds: () throws -> Bool) async throws {
        while try !holds() { try await Task.sleep(for: .milliseconds(500)) }
    }
}

extension LocalCluster {
    /// Returns the node's files that contain any of the words.
    fileprivate func files(at node: UInt64, with words: [String]) throws -> [String] {
        let root = try options(node).dataDirectory
        return try FileManager.default.subpathsOfDirectory(atPath: root).filter { name in
            let bytes: Data
            do {
                bytes = try Data(contentsOf: URL(filePath: "\(root)/\(name)"))
            } catch CocoaError.fileReadNoSuchFile {
                return false  // The file was deleted after it was listed.
            } catch  where Self.isDirectory("\(root)/\(name)") {
                return false
            }
            return words.contains { bytes.range(of: Data($0.utf8)) != nil }
        }
    }

    private static func isDirectory(_ path: String) -> Bool {
        var isDirectory: ObjCBool = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory)
            && isDirectory.boolValue
    }
}
