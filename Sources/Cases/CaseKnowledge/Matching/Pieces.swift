/// The pieces of a text, with their counts.
///
/// A word in lower case, with a blank on both sides, is cut into all runs of 3, 4 and 5 letters.
/// Each two neighbouring words are a piece too, a *pair*. A piece is known by a hash of 22 bits, so
/// that no vocabulary is needed, and one article can't change the pieces of another.
struct Pieces {
    /// The hashes from this one on belong to pairs.
    static let firstPair: UInt32 = 3 << 20

    /// The distinct pieces, in the order of their first occurrence.
    private(set) var hashes: [UInt32] = []
    private(set) var counts: [UInt32] = []
    /// The number of distinct pieces that the first text has.
    private(set) var leadingCount = 0
    private(set) var wordCount = 0

    /// Cuts some texts, in linear time. The caller bounds their size.
    init(_ texts: [Substring]) {
        // A letter has at least one byte, and ends at most three pieces, or two and a pair.
        let capacity = texts.reduce(0) { $0 + 3 * $1.utf8.count + 4 }
        var cutter = PieceCounter(capacity: capacity)
        defer { cutter.deallocate() }
        for (number, text) in texts.enumerated() {
            var scalars = text.unicodeScalars.makeIterator()
            while let scalar = scalars.next() { cutter.read(scalar) }
            cutter.endWord()
            if number == 0 { leadingCount = cutter.count }
        }
        hashes = Array(UnsafeBufferPointer(start: cutter.hashes, count: cutter.count))
        counts = Array(UnsafeBufferPointer(start: cutter.counts, count: cutter.count))
        wordCount = cutter.wordCount
    }
}

/// Counts pieces in a hash table. It uses pointers because it runs for each letter of 8 MB, also in
/// debug builds.
private struct PieceCounter {
    private static var factor: UInt64 { 0x9E37_79B9_7F4A_7C15 }

    let hashes: UnsafeMutablePointer<UInt32>
    let counts: UnsafeMutablePointer<UInt32>
    private(set) var count = 0
    private(set) var wordCount = 0
    /// Positions in `hashes`, plus one. At most half of the slots are in use.
    private let slots: UnsafeMutablePointer<UInt32>
    private let mask: Int
    /// The hashes of the last one to four letters.
    private var tails: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)
    /// The letters of the current word, with the blank before it. 0 between words.
    private var length = 0
    private var word: UInt64 = 0
    private var previousWord: UInt64 = 0

    init(capacity: Int) {
        let slotCount = 2 << (Int.bitWidth - capacity.leadingZeroBitCount)
        hashes = .allocate(capacity: capacity)
        counts = .allocate(capacity: capacity)
        slots = .allocate(capacity: slotCount)
        UnsafeMutableRawPointer(slots).initializeMemory(
            as: UInt32.self,
            repeating: 0,
            count: slotCount
        )
        mask = slotCount - 1
    }

    func deallocate() {
        hashes.deallocate()
        counts.deallocate()
        slots.deallocate()
    }

    mutating func read(_ scalar: Unicode.Scalar) {
        let value = scalar.value
        if value < 0x80 {
            let small = value | 0x20
            if small >= 0x61 && small <= 0x7A { return append(small) }
            return value >= 0x30 && value <= 0x39 ? append(value) : endWord()
        }
        let properties = scalar.properties
        guard properties.isAlphabetic || properties.isDiacritic || properties.numericType != nil
        else { return endWord() }
        switch value {
        case 0xE00...0xEFF, 0x3040...0x30FF, 0x3400...0x9FFF, 0x20000...0x3FFFF:
            // Thai, Lao, Japanese and Chinese have no blanks, so each sign counts as a word.
            endWord()
            append(value)
            endWord()
        default:
            let small = properties.isUppercase ? properties.lowercaseMapping : ""
            append(small.unicodeScalars.first?.value ?? value)
        }
    }

    mutating func endWord() {
        guard length > 0 else { return }
        let finished = word
        shift(0x20)
        if wordCount > 0 {
            let pair = ((previousWord &* 31) ^ finished) &* Self.factor
            add(Pieces.firstPair + UInt32(pair >> 44))
        }
        (previousWord, word, length) = (finished, 0, 0)
        wordCount += 1
    }

    private mutating func append(_ letter: UInt32) {
        if length == 0 { shift(0x20) }
        shift(letter)
    }

    private mutating func shift(_ letter: UInt32) {
        let (letter, factor) = (UInt64(letter), Self.factor)
        let five = (tails.3 ^ letter) &* factor
        tails = (
            letter &* factor, (tails.0 ^ letter) &* factor, (tails.1 ^ letter) &* factor,
            (tails.2 ^ letter) &* factor
        )
        word = (word ^ letter) &* factor
        length += 1
        if length >= 3 { addRun(tails.2) }
        if length >= 4 { addRun(tails.3) }
        if length >= 5 { addRun(five) }
    }

    private mutating func addRun(_ hash: UInt64) {
        let mixed = (hash ^ (hash >> 32)) &* Self.factor
        add(UInt32(((mixed >> 32) &* 3) >> 12))
    }

    private mutating func add(_ hash: UInt32) {
        var slot = Int(hash) & mask
        while slots[slot] != 0 {
            let position = Int(slots[slot]) - 1
            if hashes[position] == hash { return counts[position] += 1 }
            slot = (slot + 1) & mask
        }
        (hashes[count], counts[count]) = (hash, 1)
        count += 1
        slots[slot] = UInt32(count)
    }
}
