import Foundation
import Primitives
import ReplicationLog
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

@Suite(.short) struct DataDirectoryTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    private func open(
        _ path: String? = nil,
        node: UInt64 = 1
    ) throws(DataDirectoryError) -> DataDirectory {
        try DataDirectory(
            path: path ?? temporary.path,
            newNodeID: NodeID(node),
            newClusterID: Array(repeating: 7, count: 16)
        )
    }

    @Test func identityPersistsAcrossRestarts() throws {
        let path = temporary.path + "/deep/data"
        var directory: DataDirectory? = try open(path, node: 5)
        #expect(directory?.isNew == true)
        directory = nil
        let again = try open(path, node: 6)
        #expect(!again.isNew && again.nodeID == NodeID(5))
        #expect(again.clusterID == Array(repeating: 7, count: 16))
    }

    @Test func foreignDirectoryIsRefusedAndUntouched() throws {
        try temporary.write("mine", to: "thesis.tex")
        #expect(throws: DataDirectoryError.foreign(path: temporary.path)) { _ = try open() }
        let names = try FileManager.default.contentsOfDirectory(atPath: temporary.path)
        #expect(names == ["thesis.tex"])
    }

    @Test func recoversFromAnInterruptedFirstStart() throws {
        try temporary.write("casecluster data dir", to: "identity.new")
        try temporary.write("", to: "lock")
        let directory = try open()
        #expect(directory.isNew)
    }

    /// The exit code lets a process supervisor distinguish a disk failure from a wrong path.
    @Test func failedSyncExitsWithTheStorageCode() {
        let sync = DataDirectoryError.failedSync(path: "x", reason: "Input/output error")
        #expect(NodeExit.code(for: sync) == NodeExit.storage)
        let path = DataDirectoryError.io(path: "x", reason: "Permission denied")
        #expect(NodeExit.code(for: path) == NodeExit.configuration)
    }

    /// A child process has copies of all descriptors until its program is loaded.
    @Test func copiesOfTheirDescriptorsDoNotKeepReleasedLocks() throws {
        let directory = try open()
        let paths = [directory.path + "/lock", directory.logPath + "/lock"]
        let log = try POSIXFileSystem().lock(paths[1])
        let files = FileManager.default
        let copies = try files.contentsOfDirectory(atPath: "/proc/self/fd").filter {
            // Other tests close their descriptors meanwhile.
            paths.contains(
                (try? files.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)")) ?? ""
            )
        }.compactMap { Int32($0) }.map(dup)
        defer { for copy in copies { close(copy) } }
        #expect(copies.count == 2)
        log.close()
        directory.release()
        _ = try open()
        _ = try POSIXFileSystem().lock(paths[1])
    }

    @Test func oneProcessAtATime() throws {
        let first = try open()
        #expect(throws: DataDirectoryError.inUse(path: temporary.path)) { _ = try open() }
        withExtendedLifetime(first) {}
    }

    @Test(arguments: [
        ("casecluster data directory\nformat 4\nnode 1\ncluster 07\n", "otherFormat"),
        ("casecluster data directory\nformat 11\nnode 1\ncluster 07\n", "otherFormat"),
        ("casecluster data directory\nformat 10\nnode 0\ncluster 07\n", "damaged"),
        ("casecluster data directory\nnode 1\n", "damaged"),
        ("casecluster data directory\nformat 4 2\n", "damaged"),
        ("a diary\n", "foreign"),
        ("", "foreign"),
    ])
    func unreadableIdentityReportsTheReason(text: String, expected: String) throws {
        try temporary.write(text, to: "identity")
        let error = #expect(throws: DataDirectoryError.self) { _ = try open() }
        let found =
            switch error {
            case .otherFormat: "otherFormat"
            case .damaged: "damaged"
            case .foreign: "foreign"
            default: "other"
            }
        #expect(found == expected)
        #expect(error?.description.contains(temporary.path) == true)
        let kept = try String(contentsOfFile: temporary.path + "/identity", encoding: .utf8)
        #expect(kept == text, "the file is left as it was")
        #expect(try FileManager.default.contentsOfDirectory(atPath: temporary.path) == ["identity"])
    }

    @Test func fileWritesAreAtomic() throws {
        let path = temporary.path + "/token"
        try DataDirectory.writeDurably([1, 2, 3], to: path, mode: 0o600)
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        #expect(attributes[.posixPermissions] as? Int == 0o600)
        #expect(FileManager.default.contents(atPath: path) == Data([1, 2, 3]))
        // Writing over a directory fails and leaves no temporary file behind.
        try FileManager.default.createDirectory(
            atPath: temporary.path + "/taken/full",
            withIntermediateDirectories: true
        )
        #expect(throws: DataDirectoryError.self) {
            try DataDirectory.writeDurably([1], to: temporary.path + "/taken", mode: 0o600)
        }
        let names = try FileManager.default.contentsOfDirectory(atPath: temporary.path).sorted()
        #expect(names == ["taken", "token"])
    }
}
