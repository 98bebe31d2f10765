import CaseAPI
import CaseStore
import Primitives
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct TokenTests {
    private static let seal = TokenSeal { Array(repeating: 7, count: SealedBytes.keyBytes) }

    @Test(arguments: UInt64(1)...32)
    func pageTokensOfAllLengthsRoundTrip(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        for count in 0..<64 {
            let bytes = (0..<count).map { _ in UInt8.random(in: 0...255, using: &random) }
            #expect(PageToken.decode(PageToken.encode(bytes)) == bytes, "SIM_SEED=\(seed) \(count)")
        }
    }

    @Test func malformedPageTokenIsRefused() {
        for text in ["a", "aaaaa", "a+b=", "åäö", "AA A", String(repeating: "A", count: 16_385)] {
            #expect(PageToken.decode(text) == nil, "\(text.prefix(8))")
        }
    }

    @Test func feedPositionRoundTrips() throws {
        let position = FeedPosition(incarnation: 3, positions: [0, 7, .max])
        #expect(
            try FeedPosition(token: position.token(Self.seal), shardCount: 3, seal: Self.seal)
                == position
        )
        #expect(throws: WireError.self) {
            _ = try FeedPosition(token: position.token(Self.seal), shardCount: 4, seal: Self.seal)
        }
        let largest = FeedPosition(
            incarnation: .max,
            positions: Array(repeating: .max, count: ShardID.countMax)
        )
        let token = largest.token(Self.seal)
        #expect(
            try FeedPosition(token: token, shardCount: ShardID.countMax, seal: Self.seal) == largest
        )
    }

    /// A resume token does not reveal how much activity there is in cases that the watcher can't
    /// see.
    @Test func resumeTokenDoesNotLeakTheFeedPosition() throws {
        let quiet = FeedPosition(incarnation: 1, positions: [1, 2])
        let busy = FeedPosition(incarnation: 1, positions: [.max, 4_000_000])
        let tokens = [quiet, quiet, busy].map { $0.token(Self.seal) }
        #expect(Set(tokens).count == 3 && Set(tokens.map(\.utf8.count)).count == 1)
        let other = TokenSeal { Array(repeating: 8, count: SealedBytes.keyBytes) }
        #expect(throws: WireError.self) {
            _ = try FeedPosition(token: tokens[0], shardCount: 2, seal: other)
        }
    }

    /// Decoding a corrupt token never crashes. It either throws a typed error that names the field,
    /// or returns a different feed position.
    @Test(arguments: UInt64(1)...64)
    func decodingCorruptTokensNeverTraps(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let good = FeedPosition(incarnation: 1, positions: [1, 2, 3, 4]).token(Self.seal)
        for _ in 0..<200 {
            var bytes = Array(good.utf8)
            let place = Int.random(in: 0..<bytes.count, using: &random)
            switch Int.random(in: 0..<3, using: &random) {
            case 0: bytes[place] = UInt8.random(in: 33...126, using: &random)
            case 1: bytes.remove(at: place)
            default: bytes.insert(UInt8.random(in: 33...126, using: &random), at: place)
            }
            do {
                _ = try FeedPosition(
                    token: String(decoding: bytes, as: UTF8.self),
                    shardCount: 4,
                    seal: Self.seal
                )
            } catch {
                #expect(error.detail.field == "resume_token", "SIM_SEED=\(seed)")
                #expect(error.code == WireError.Code.invalidArgument, "SIM_SEED=\(seed)")
            }
        }
    }

    @Test func pageTokenIsValidOnlyForItsSortOrder() throws {
        let key = CaseSortKey([10])
        let token = ListService.token(key, .created)
        #expect(try ListService.cursor(token, .created) == key)
        for (text, sort) in [
            (token, CaseSort.createdDescending), ("", .created), ("%", .created), ("AQ", .created),
        ] {
            let error = #expect(throws: WireError.self) { _ = try ListService.cursor(text, sort) }
            #expect(error?.detail.field == "page_token")
        }
    }

    @Test(arguments: ["Bearer s3cret", "bearer s3cret", "BEARER s3cret"])
    func secretIsParsedFromTheBearerHeader(header: String) {
        #expect(BearerToken.hash(in: header) == SHA256Digest(hashing: Array("s3cret".utf8)))
    }

    @Test(arguments: [
        "", "Bearer", "Bearer ", "Basic s3cret", "Bearers3cret", "Bearër s3cret", " Bearer x",
    ])
    func malformedBearerHeaderYieldsNoHash(header: String) {
        #expect(BearerToken.hash(in: header) == nil)
    }
}
