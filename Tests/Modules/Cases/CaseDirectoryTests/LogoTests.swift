import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct LogoTests {
    private var cluster = TestCluster.founded()

    /// Style sheets, emails and links repeat these values.
    @Test(arguments: [
        ("brand-color", "red"), ("brand-color", "#fff;}x"), ("brand-color", "#2257c4f"),
        ("website", "javascript:alert(1)"), ("website", "https://a.example b"),
    ])
    mutating func aValueThatCouldChangeAPageIsRefused(name: String, value: String) {
        guard
            case .refused(.invalid(name, _)) = cluster.apply(
                .setSettings([NamedValue(name, value)])
            )
        else {
            Issue.record("the value was not refused for its setting")
            return
        }
    }

    /// Snapshots and backups are made of these rows.
    @Test mutating func theLogoIsARowOfTheSystemGroupAndTheAuditLogKeepsOnlyItsDigest() throws {
        cluster.must(.put(LogoRecord(contentType: "image/png", content: [1, 2, 3])))
        let stored = try #require(try cluster.reloaded().logo)
        #expect(stored.content == [1, 2, 3] && stored.path == "/brand/logo/039058c6f2c0cb49")
        #expect(stored.withoutSecrets.content.isEmpty && stored.withoutSecrets.path == stored.path)
        let svg = LogoRecord(contentType: "image/svg+xml", content: [1])
        let refusal = cluster.apply(.put(svg)).refusal
        #expect(refusal != nil)
        cluster.must(.removeLogo)
        #expect(try cluster.reloaded().brand.logo.isEmpty)
        // The call sets the logo to nothing, which it may do twice.
        cluster.must(.removeLogo)
    }
}
