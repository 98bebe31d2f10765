import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct LogoTests {
    private var cluster = TestCluster.founded()

    /// Snapshots and backups are made of these rows.
    @Test mutating func theLogoIsARowOfTheSystemGroupAndTheAuditLogKeepsOnlyItsDigest() throws {
        cluster.must(.putLogo(LogoRecord(mediaType: "image/png", content: [1, 2, 3])))
        let stored = try #require(try cluster.reloaded().logo)
        #expect(stored.content == [1, 2, 3] && stored.path == "/brand/logo/039058c6f2c0cb49")
        #expect(stored.withoutSecrets.content.isEmpty && stored.withoutSecrets.path == stored.path)
        let svg = LogoRecord(mediaType: "image/svg+xml", content: [1])
        let refusal = cluster.apply(.putLogo(svg)).refusal
        #expect(refusal != nil)
        cluster.must(.removeLogo)
        #expect(try cluster.reloaded().brand.logo.isEmpty)
    }
}
