import CaseModel
import Primitives
import TestTraits
import Testing

/// Goal: each value has exactly one encoding. Decoding never traps and accepts only that encoding.
/// Method: decode intact, truncated and modified encodings of random values of every stored type,
/// and also random bytes.
@Suite(.short) struct CodingTests {
    @Test(arguments: UInt64(1)...64)
    func everyValueRoundTrips(seed: UInt64) {
        var values = RandomValues(seed: seed)
        for round in 0..<40 {
            expectRoundTrip(values.record(), seed, round)
            expectRoundTrip(values.stamped(), seed, round)
            expectRoundTrip(values.command(), seed, round)
            expectRoundTrip(values.event(), seed, round)
            expectRoundTrip(values.refusal(), seed, round)
            expectRoundTrip(values.shardResult(), seed, round)
            expectRoundTrip(values.auditEntry(), seed, round)
        }
    }

    @Test(arguments: UInt64(1)...32)
    func damagedBytesDecodeCanonicallyOrThrow(seed: UInt64) {
        var values = RandomValues(seed: seed)
        for round in 0..<60 {
            let whole = values.stamped().encodedBytes
            var changed = whole
            changed[values.below(changed.count)] ^= UInt8(1 << values.below(8))
            let length = values.below(40)
            for bytes in [
                Array(whole.prefix(values.below(whole.count))), changed, values.bytes(length),
            ] {
                expectCanonicalOrFault(StampedShardCommand.self, bytes, seed, round)
                expectCanonicalOrFault(ShardResult.self, bytes, seed, round)
                expectCanonicalOrFault(CaseEvent.self, bytes, seed, round)
                expectCanonicalOrFault(CaseRecord.self, bytes, seed, round)
            }
            var record = values.record().encodedBytes
            record[values.below(record.count)] ^= UInt8(1 << values.below(8))
            expectCanonicalOrFault(CaseRecord.self, record, seed, round)
        }
    }

    @Test func everyTruncationThrows() {
        var values = RandomValues(seed: 9)
        for _ in 0..<20 {
            let bytes = values.stamped().encodedBytes
            for length in 0..<bytes.count {
                #expect(throws: ProtoDecodingError.self) {
                    try StampedShardCommand(decoding: Array(bytes.prefix(length)))
                }
            }
        }
    }

    /// The arguments encode the unknown field 9 in each wire type: varint, 64-bit, length-delimited
    /// and 32-bit.
    @Test(arguments: ["4801", "490102030405060708", "4a026869", "4d01020304"])
    func unknownFieldIsReportedOrSkipped(field: String) throws {
        let epoch = Epoch(incarnation: 1, term: Term(2))
        let newer = epoch.encodedBytes + (try #require(Hex.decode(field)))
        let bytes = [0x0A, UInt8(newer.count)] + newer + [0x10, 7]
        let error = #expect(throws: ProtoDecodingError.self) { try Reservation(decoding: bytes) }
        #expect(error?.reason == "Reservation: Epoch: field 9 is unknown to this program")
        #expect(
            try Reservation(decoding: bytes, from: .response)
                == Reservation(epoch: epoch, number: 7)
        )
    }

    @Test(arguments: [
        ("0801", "field 2 is required"),
        ("1001", "field 1 is required"),
        ("08631001", "field 1 has a value that is unknown to this program"),
        ("080110010801", "field 1 is out of order"),
        ("0a001001", "field 1 has the wrong wire type"),
        ("0881001001", "a number is longer than needed"),
    ])
    func decodingErrorsGiveTheReason(bytes: String, reason: String) throws {
        let bytes = try #require(Hex.decode(bytes))
        let error = #expect(throws: ProtoDecodingError.self) { try CaseLinkRecord(decoding: bytes) }
        #expect(error?.reason == "CaseLinkRecord: " + reason)
    }

    @Test func missingFieldsHaveTheirDefault() throws {
        #expect(try Requester(decoding: []) == Requester(identity: UserID("")))
    }

    @Test func textsAreEqualIfTheirBytesAre() {
        #expect(CaseMessage(text: "\u{E9}") != CaseMessage(text: "e\u{301}"))
        #expect(CaseAction.note("\u{E9}") != .note("e\u{301}"))
    }

    /// Logs and stores contain this encoding. If the test fails, a change has made existing data
    /// unreadable.
    @Test func encodingMatchesTheGoldenBytes() {
        let park = Fixture.command(.park(reason: "stock", until: nil), by: .assignee)
        let stamped = StampedShardCommand(
            at: Timestamp(rawValue: 1_000),
            command: .onCase(
                park,
                IdempotencyScope(
                    user: UserID("olle"),
                    method: "/m",
                    key: "k",
                    requestHash: .zero
                )
            )
        )
        let golden = [
            "08e8071283010a8001",  // The time (1,000 ms) and the `onCase` header.
            "0a4d0a1c0a046f6c6c6510021a07737570706f72744a093139322e302e322e37",  // The actor.
            "10819880a0cb98011a0962070a0573746f636b",  // The case ID and `park` with its reason.
            // The command's remaining fields, from `salt` to `clusterVersion`.
            "2a1007070707070707070707070707070707308088b2a00262006806",
            // The idempotency scope: user, method, key, hash.
            "122f0a046f6c6c6512022f6d1a016b2220",
            String(repeating: "00", count: 32),
        ]
        #expect(Hex.encode(stamped.encodedBytes) == golden.joined())
    }

    private func expectRoundTrip<Value: ProtoMessage & Equatable>(
        _ value: Value,
        _ seed: UInt64,
        _ round: Int
    ) {
        let bytes = value.encodedBytes
        do {
            let back = try Value(decoding: bytes)
            #expect(back == value, "SIM_SEED=\(seed) round=\(round)")
            #expect(back.encodedBytes == bytes, "SIM_SEED=\(seed) round=\(round)")
        } catch {
            Issue.record(
                "\(Value.self) does not come back: \(error), SIM_SEED=\(seed) round=\(round)"
            )
        }
    }

    private func expectCanonicalOrFault<Value: ProtoMessage>(
        _ type: Value.Type,
        _ bytes: [UInt8],
        _ seed: UInt64,
        _ round: Int
    ) {
        do {
            let value = try Value(decoding: bytes)
            #expect(value.encodedBytes == bytes, "\(type) SIM_SEED=\(seed) round=\(round)")
        } catch {
            #expect(error.offset <= bytes.count)
        }
    }
}
