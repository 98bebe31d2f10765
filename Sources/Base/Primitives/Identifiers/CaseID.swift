/// A 60-bit case id. It contains the shard, so any node can route by it. It increases over time, so
/// rows are inserted in key order.
///
/// From the most significant bit, it has 40 bits of time (10 ms units since 2000-01-01 UTC, enough
/// until 2348), 10 bits of shard and 10 bits of sequence. Its text form is 12 Crockford base-32
/// characters and a check character.
public struct CaseID: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The id as a number below 2^60.
    public let rawValue: UInt64

    /// The origin of the time field, 2000-01-01T00:00:00Z, so that an imported case can keep its date.
    public static let epoch = Timestamp(millisecondsSince1970: 946_684_800_000)
    /// The resolution of the timestamp in a case id, in milliseconds.
    public static let tickMilliseconds: Int64 = 10
    /// The maximum number of ids that a shard can create per 10 ms tick. Further ids use the next
    /// tick.
    public static let sequenceCount: UInt64 = 1 << 10

    /// The id in a message that was created without one. It precedes the id of every case.
    public static let zero = CaseID(tick: 0, shard: ShardID(0), sequence: 0)

    /// Returns nil if the number needs more than 60 bits.
    public init?(rawValue: UInt64) {
        guard rawValue < 1 << 60 else { return nil }
        self.rawValue = rawValue
    }

    /// Creates an id from its fields.
    /// - Precondition: `tick` is below 2^40 and `sequence` is below 2^10.
    public init(tick: UInt64, shard: ShardID, sequence: UInt64) {
        precondition(tick < 1 << 40 && sequence < Self.sequenceCount)
        precondition(Int(shard.rawValue) < ShardID.countMax)
        rawValue = tick << 20 | UInt64(shard.rawValue) << 10 | sequence
    }

    /// Ticks since the epoch.
    public var tick: UInt64 { rawValue >> 20 }
    /// The time when the id was assigned, rounded down to a tick.
    public var madeAt: Timestamp {
        Self.epoch + TimeSpan(milliseconds: Int64(tick) * Self.tickMilliseconds)
    }
    /// The shard that holds the case.
    public var shard: ShardID { ShardID(UInt16(rawValue >> 10 & 1023)) }
    /// The sequence number within the tick.
    public var sequence: UInt64 { rawValue & 1023 }

    /// Returns a shard's next id. It is greater than `last`, and its tick is not earlier than the
    /// tick of `time`.
    public static func next(after last: CaseID?, at time: Timestamp, in shard: ShardID) -> CaseID {
        let elapsed = max(0, time.rawValue - epoch.rawValue) / tickMilliseconds
        let tick = UInt64(elapsed)
        guard let last, last.tick >= tick else {
            return CaseID(tick: tick, shard: shard, sequence: 0)
        }
        return last.sequence + 1 < sequenceCount
            ? CaseID(tick: last.tick, shard: shard, sequence: last.sequence + 1)
            : CaseID(tick: last.tick + 1, shard: shard, sequence: 0)
    }

    /// Orders by creation time, then by shard.
    public static func < (left: CaseID, right: CaseID) -> Bool { left.rawValue < right.rawValue }

    /// The text form: 12 base-32 characters and a check character.
    public var description: String {
        String(unsafeUninitializedCapacity: 13) { characters in
            var fold = UInt8(0)
            for cursor in 0..<12 {
                let digit = UInt8(truncatingIfNeeded: rawValue >> UInt64(55 - 5 * cursor)) & 31
                fold = Damm32.fold(fold, digit)
                characters[cursor] = Crockford.alphabet[Int(digit)]
            }
            characters[12] = Crockford.alphabet[Int(Damm32.check(after: fold))]
            return 13
        }
    }

    /// Parses the text form like `init(parsing:)`. Returns nil if the text is not an id.
    public init?(_ text: String) {
        do { try self.init(parsing: text) } catch { return nil }
    }

    /// Parses the text form. Because people may type an id, it accepts lower case, reads I and
    /// L as 1 and O as 0, and skips hyphens and spaces.
    public init(parsing text: String) throws(CaseIDError) {
        // Avoid allocating an array, because every call on a case parses an id.
        var (value, count, fold) = (UInt64(0), 0, UInt8(0))
        for byte in text.utf8 where byte != UInt8(ascii: "-") && byte != UInt8(ascii: " ") {
            guard let digit = Crockford.value(of: byte) else { throw .badCharacter }
            count += 1
            guard count <= 13 else { throw .badLength }
            fold = Damm32.fold(fold, digit)
            if count < 13 { value = value << 5 | UInt64(digit) }
        }
        guard count == 13 else { throw .badLength }
        guard fold == 0 else { throw .badCheckCharacter }
        rawValue = value
    }
}

/// The reason why a string is not a valid case id. The user should check the id and enter it again.
public enum CaseIDError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The text does not have 13 characters.
    case badLength
    /// A character outside Crockford's base 32.
    case badCharacter
    /// One character is wrong, or two neighbours are swapped.
    case badCheckCharacter

    /// An error message for the user.
    public var description: String {
        switch self {
        case .badLength: "a case id has 13 characters"
        case .badCharacter: "a case id has only digits and letters (without U)"
        case .badCheckCharacter: "the check character does not match: one character is mistyped"
        }
    }
}

/// Crockford's base 32: no I, L, O, U.
enum Crockford {
    static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ".utf8)

    /// The digit value of each byte, or 255 if the byte is not a digit.
    private static let values: [UInt8] = (0...UInt8.max).map { find($0) ?? .max }

    static func value(of byte: UInt8) -> UInt8? {
        let value = values[Int(byte)]
        return value == .max ? nil : value
    }

    private static func find(_ byte: UInt8) -> UInt8? {
        let upper = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) ? byte - 32 : byte
        switch upper {
        case UInt8(ascii: "I"), UInt8(ascii: "L"): return 1
        case UInt8(ascii: "O"): return 0
        default: return alphabet.firstIndex(of: upper).map { UInt8($0) }
        }
    }
}

/// The Damm check digit over 32 symbols. It detects any single wrong digit and any swap of adjacent
/// digits.
///
/// The quasigroup is `x * y = 2(x + y)` over GF(32) with the polynomial x^5 + x^2 + 1. The checksum
/// of the digits d1...dn is therefore the sum of 2^(n-i+1) * di.
///
/// A single error e adds 2^k * e to the checksum. This is never zero, because 2 has an inverse.
/// Swapping adjacent digits a and b adds 2^k * (2 + 1)(a + b). This is zero only if a = b, because
/// 2 + 1 is not zero in GF(32). Appending the check digit c gives 2(checksum + c), which is zero
/// only if c equals the checksum.
/// Source: H. M. Damm, "Total anti-symmetrische Quasigruppen", 2004.
enum Damm32 {
    static func double(_ value: UInt8) -> UInt8 {
        let shifted = value << 1
        return shifted & 32 != 0 ? (shifted ^ 0b100101) & 31 : shifted
    }

    /// Adds one digit to the running checksum.
    static func fold(_ before: UInt8, _ digit: UInt8) -> UInt8 { double(before ^ digit) }

    /// Returns the check digit, which makes the running checksum zero when it is appended.
    static func check(after fold: UInt8) -> UInt8 { fold }
}
