import CaseAPI
import CaseDirectory
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseBackup

/// A round checks its target once, at its start. These tests take the target away after that.
@Suite(.short) struct LostTargetTests {
    private let directory: TemporaryDirectory
    private let repository: Repository
    private let head = BackupHead(begunAt: .zero, shardCount: 1)
    private let files = FileManager.default
    private var root: String { repository.location }

    init() throws {
        directory = try TemporaryDirectory()
        let target = StorageTarget(location: directory.path + "/volume/backup")
        repository = try Repository(.init(target, secret: "", sessionToken: "", key: ""))
        let cluster = ClusterIdentity(id: [1], createdAt: .zero, shardCount: 1, version: .newest)
        _ = try repository.claim(for: cluster, present: nil, at: .zero)
        try repository.put(head, as: "heads/1")
    }

    /// Goal: nothing counts as stored that went to the disk under an unmounted volume.
    @Test(arguments: [false, true]) func anUnmountedTargetTakesNoObject(isMountPoint: Bool) throws {
        try files.moveItem(atPath: root, toPath: directory.path + "/away")
        if isMountPoint {
            try files.createDirectory(atPath: root, withIntermediateDirectories: false)
        }
        for name in ["heads/1", "entries/2027-01-01/1-1"] {
            let error = #expect(throws: BackupError.self) { try repository.put(head, as: name) }
            #expect(error?.description.hasSuffix("is not mounted on this machine") == true)
        }
        #expect(files.fileExists(atPath: root) == isMountPoint)
        #expect(try repository.objects.list("") == [])
    }

    /// Goal: a head stands in for the manifest of a backup, but is no backup by itself.
    @Test func aHeadAloneIsNoBackup() throws {
        try repository.put(head, as: "copies/0/1-1")
        try repository.remove("manifest")
        #expect(try repository.manifest().shardCount == 1)
        try repository.remove("copies/0/1-1")
        let error = #expect(throws: BackupError.self) { try repository.manifest() }
        #expect(error?.description.contains("has lost its backup") == true)
    }
}
