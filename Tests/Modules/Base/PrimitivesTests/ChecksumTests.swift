import Primitives
import TestTraits
import Testing

/// Tests digests, hexadecimal and the seeded generator against known answers.
@Suite(.short) struct ChecksumTests {
    /// The vectors come from FIPS 180-2, appendix B.
    @Test func sha256KnownAnswers() {
        #expect(
            SHA256Digest(hashing: Array("abc".utf8)).description
                == "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        )
        #expect(
            SHA256Digest(hashing: []).description
                == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
        )
        #expect(SHA256Digest(hashing: Array("abc".utf8)).prefix64 == 0xBA78_16BF_8F01_CFEA)
        #expect(SHA256Digest(bytes: [1, 2]) == nil)
        #expect(SHA256Digest(bytes: [UInt8](repeating: 0, count: 32)) == .zero)
    }

    @Test func hexadecimal() {
        #expect(Hex.encode([0, 0x1F, 0xFF] as [UInt8]) == "001fff")
        #expect(Hex.decode("001fFF") == [0, 0x1F, 0xFF])
        for wrong in ["0", "0g", "+1", "-1", " 1", "\u{11}1", "åå"] {
            #expect(Hex.decode(wrong) == nil, "\(wrong)")
        }
    }

    /// The generator's output must never change, because stored data and replays from seeds depend
    /// on it.
    @Test func seededGeneratorOutputIsStable() {
        var generator = SeededGenerator(seed: 1_234_567)
        #expect(generator.next() == 6_457_827_717_110_365_317)
        #expect(generator.next() == 3_203_168_211_198_807_973)
        #expect(generator.next() == 9_817_491_932_198_370_423)
    }
}
