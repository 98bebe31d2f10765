import BinaryCoding
import TestTraits
import Testing

/// Tests the checksum against published test vectors. Also tests this implementation's additions:
/// processing eight bytes at a time, seeding, and input from any sequence.
@Suite(.short) struct CRC32CTests {
    /// The vectors come from RFC 3720, appendix B.4, plus the check value from the CRC catalogue.
    @Test func crc32cKnownAnswers() {
        #expect(CRC32C.checksum("123456789".utf8) == 0xE306_9283)
        #expect(CRC32C.checksum([UInt8]()) == 0)
        #expect(CRC32C.checksum([UInt8](repeating: 0, count: 32)) == 0x8A91_36AA)
        #expect(CRC32C.checksum([UInt8](repeating: 0xFF, count: 32)) == 0x62A8_AB43)
        #expect(CRC32C.checksum((0..<32).map { UInt8($0) }) == 0x46DD_794E)
        #expect(CRC32C.checksum((0..<32).reversed().map { UInt8($0) }) == 0x113F_DB5C)
    }

    @Test(arguments: 0..<40)
    func crc32cCanBeComputedIncrementally(length: Int) {
        let bytes = (0..<length).map { UInt8(truncatingIfNeeded: $0 &* 37) }
        let whole = CRC32C.checksum(bytes)
        for cut in 0...length {
            let first = CRC32C.checksum(bytes[..<cut])
            #expect(CRC32C.checksum(bytes[cut...], seed: first) == whole)
        }
        // A sequence without contiguous storage takes a different code path.
        #expect(CRC32C.checksum(bytes.lazy.map { $0 }) == whole)
        #expect(bitwise(bytes) == whole)
    }

    private func bitwise(_ bytes: [UInt8]) -> UInt32 {
        var crc = UInt32.max
        for byte in bytes {
            crc ^= UInt32(byte)
            for _ in 0..<8 { crc = crc & 1 == 1 ? crc >> 1 ^ 0x82F6_3B78 : crc >> 1 }
        }
        return ~crc
    }
}
