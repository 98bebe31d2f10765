import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct ModelEndpointTests {
    @Test func onlyTheStoredSettingsHoldASealedKey() throws {
        var settings = ClusterSettings()
        try settings.set("embedding-url", to: "https://a.example/v1/")
        try settings.set("embedding-key", to: "0102030405060708")
        // The same URL again keeps the key.
        try settings.set("embedding-url", to: "https://a.example/v1")
        #expect(ClusterSettings(rawValue: settings.rawValue)?.embeddings.sealedKey.count == 8)
        #expect(settings.value(of: "embedding-key") == "(hidden 01020304)")
        #expect(settings.withoutSecrets.embeddings.sealedKey == [1, 2, 3, 4])
        #expect(settings.withoutSecrets.rendered == settings.rendered)
    }

    @Test(arguments: [
        "file:///etc/passwd", "localhost:8080", "http://", "http:///v1", "http://a b",
        "https://u:p@a.example", "https://a.example/v1?key=1", "https://a.example//",
    ])
    func aBadURLIsRefused(url: String) {
        var settings = ClusterSettings()
        #expect(throws: SystemRefusal.self) { try settings.set("model-url", to: url) }
    }
}
