import CaseDirectory
import CaseModel
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct ChatTitleTests {
    @Test(arguments: [
        "Hi", "hello!!", "Hi there 👋", "Hej Eva", "Dear Mr van Dyk,", "Is anybody there?",
        "Hi, I have a question", "Hej! Är det någon där?", "4711", "+46 70-123 45 67", "???",
        "ann@example.com", "", "Talk to a person", "Heyyy", "HEEEJ hej!", "Good morning Eva!",
        "Hello, how are you doing today?", "Hi, my name is Ann Berg", "Hi, it's Ann here",
        "I was wondering if you could help me with something", "God eftermiddag Eva",
        "Tjena, hur är läget?", "Hej, jag heter ann", "Ursäkta att jag stör, jag undrar en sak",
    ])
    func aGreetingOrANumberIsNoTitle(text: String) { #expect(ChatTitle.of(text) == nil) }

    @Test(arguments: [
        ("Hi\r\n\r\nMy parcel  is late\nThanks", "My parcel is late"), ("Refund", "Refund"),
        ("Hi, where is order 4711?", "Hi, where is order 4711?"), ("荷物が届きません", "荷物が届きません"),
        ("Hi, Refund please", "Hi, Refund please"), ("I am LOCKED out", "I am LOCKED out"),
        ("Hej, jag heter Ann och vill säga upp", "Hej, jag heter Ann och vill säga upp"),
        (
            String(repeating: "very long ", count: 99),
            String(repeating: "very long ", count: 9) + "very…"
        ),
    ])
    func theFirstTopicIsTheTitle(text: String, title: String) {
        #expect(ChatTitle.of(text) == title)
    }

    /// The bound on what is read is also the bound on the cost.
    @Test func onlyTheStartOfAMessageIsRead() {
        #expect(ChatTitle.of(String(repeating: "Hi!\n", count: 250_000) + "Refund") == nil)
    }
}

@Suite(.short) struct SignedIdentityTests {
    /// Signed with Python's `hmac`.
    private static let jwt = """
        eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.\
        eyJzdWIiOjcsImVtYWlsIjoiYXNhQGV4YW1wbGUuY29tIiwibmFtZSI6Ilx1\
        MDBjNXNhIiwiZXhwIjoxODAwMDAwMDAwfQ.\
        TflTO_pxPjP3W1B1qkl_VoUrquQj96hy7QfZCAI65Fo
        """

    @Test func aSitesJWTHoldsUntilItsLastMillisecond() throws {
        let end = Timestamp.zero + .seconds(1_800_000_000)
        let user = try SignedIdentity(Self.jwt, key: "secret", at: end + TimeSpan(milliseconds: -1))
        #expect([user.subject, user.email, user.name] == ["7", "asa@example.com", "Åsa"])
        #expect(throws: RequestError("identity", "has expired")) {
            try SignedIdentity(Self.jwt, key: "secret", at: end)
        }
    }
}

@Suite(.short) struct VisitorLimitsTests {
    private let now = Locked<Int64>(0)
    private let limits: VisitorLimits
    private var settings = ClusterSettings()

    init() throws {
        limits = VisitorLimits { [now] in now.withLock { $0 } }
        try settings.set("visitor-cases", to: "2")
        try settings.set("widget-cases", to: "3")
        try settings.set("suspended-cases", to: "8")
    }

    /// Returns the setting that refuses the case and the seconds to wait, the reason why it goes to
    /// the trash, or "ok".
    private func begin(
        _ id: String,
        at seconds: Int64,
        from network: String,
        as user: String = "",
        size: UInt64 = 1,
        isHoneypot: Bool = false,
        isPermit: Bool = false
    ) -> String {
        now.withLock { $0 = seconds * 1_000 }
        do throws(WireError) {
            let reason = try limits.admitCase(
                SHA256Digest(hashing: Array(id.utf8)),
                from: network,
                widget: "shop",
                signedAs: user,
                size: size,
                isHoneypot: isHoneypot,
                isPermit: isPermit,
                settings
            )
            return reason?.label ?? "ok"
        } catch {
            return "\(error.detail.field) \(error.detail.retryAfterMs / 1_000)"
        }
    }

    @Test func noPeriodAdmitsMoreThanTheLimit() {
        #expect(begin("a", at: 0, from: "x") == "ok")
        #expect(begin("b", at: 100, from: "x") == "ok")
        #expect(begin("c", at: 599, from: "x") == "visitor-cases 1")
        #expect(begin("a", at: 599, from: "x") == "ok")
        #expect(begin("c", at: 600, from: "x") == "ok")
        #expect(begin("d", at: 601, from: "x") == "visitor-cases 99")
    }

    @Test func uploadPermitsDoNotCloseTheWidget() {
        for id in ["a", "b", "c", "d"] {
            #expect(begin(id, at: 0, from: id, isPermit: true) == "ok")
        }
        #expect(begin("e", at: 0, from: "x") == "ok")
    }

    @Test func halfOfTheSuspendedCasesIsKeptForSmallMessagesFromOtherAddresses() async {
        for id in ["a", "b", "c"] { #expect(begin(id, at: 0, from: id) == "ok") }
        for (number, id) in zip(Int64(0)..., ["d", "e", "f", "g", "g"]) {
            #expect(begin(id, at: 600 * number, from: "x") == "suspended")
        }
        #expect(begin("h", at: 3_000, from: "x") == "suspended-cases 600")
        #expect(begin("i", at: 3_000, from: "y", size: 2) == "suspended-cases 600")
        for id in ["j", "k", "l", "m"] { #expect(begin(id, at: 3_000, from: id) == "suspended") }
        #expect(begin("n", at: 3_000, from: "z") == "suspended-cases 600")
        // A review has left two, and the second read comes too soon to be made.
        await limits.refreshSuspendedSize { 2 }
        await limits.refreshSuspendedSize { 8 }
        #expect(begin("i", at: 3_000, from: "y", size: 2) == "suspended")
    }

    @Test func casesFromTheHoneypotHaveALimitOfTheirOwn() {
        for id in ["a", "b", "c"] {
            #expect(begin(id, at: 0, from: id, isHoneypot: true) == "honeypot")
        }
        #expect(begin("d", at: 0, from: "d", isHoneypot: true) == "widget-cases 3600")
        #expect(begin("e", at: 0, from: "e") == "ok")
    }

    @Test func strangersCannotLockSignedVisitorsOut() {
        for id in ["a", "b", "c"] { #expect(begin(id, at: 0, from: id) == "ok") }
        for id in ["d", "e", "f"] { #expect(begin(id, at: 0, from: id) == "suspended") }
        #expect(begin("g", at: 0, from: "x", as: "ann") == "ok")
        #expect(begin("h", at: 0, from: "y", as: "ann") == "ok")
        #expect(begin("i", at: 0, from: "z", as: "ann") == "visitor-cases 600")
    }
}
