/// Finds card numbers and their security codes in a text that `CardNumbers` has simplified.
///
/// One in ten arbitrary numbers passes the Luhn check, and every Swedish payment reference does. A
/// masked number is lost, so a card also needs an issuer's prefix and length, must stand alone on
/// one line, and must be grouped as on a card or have a card word or an expiry date nearby. Each
/// attempt reads a bounded number of characters.
struct CardScan {
    private static let digitsMax = 19
    /// The distances from a number within which a word, a date or a security code belongs to it.
    private static let beforeMax = 60
    private static let wordAfterMax = 40
    private static let afterMax = 120
    private static let labelDistanceMax = 24

    /// The words for a card. They may end a compound, as in "Kreditkarte".
    private static let cardWords: PackedWords = [
        "card", "kort", "kortti", "kortin", "kortilla", "karte", "karta", "karty", "kaart", "carte",
        "carta", "cartao", "tarjeta",
    ]
    /// These count only as whole words: "redovisa" and "Lovisa" are no cards.
    private static let wholeCardWords: PackedWords = [
        "visa", "amex", "american", "maestro", "diners", "cvv", "cvc", "exp", "expiry", "expires",
    ]
    /// The words that name a number as something else. Of a longer word, eight letters count.
    private static let otherLabels: PackedWords = [
        "ocr", "kid", "viite", "ref", "reference", "referens", "referenz", "tracking", "kolli",
        "imei", "serial",
    ]
    /// These are labels too, but also that which a card pays for.
    private static let purchases: PackedWords = [
        "order", "invoice", "faktura", "rechnung", "bestell",
    ]
    /// Either kind of word may go on with one of these, as in "kortet" and "Kartennummer".
    private static let wordEndings: PackedWords = [
        "", "s", "et", "no", "nr", "num", "number", "nummer", "numret", "nnummer", "snummer",
        "numero",
    ]
    /// These may stand between a label and its number. The Swedish "är" reads as "r".
    private static let fillers: PackedWords = [
        "no", "nr", "number", "nummer", "numret", "id", "is", "ist", "er", "r",
    ]
    private static let codeLabels: PackedWords = [
        "cvv", "cvc", "cvn", "ccv", "csc", "cid", "cv", "security",
    ]
    /// Endings of words that also label other numbers. They count only before a code of the card's
    /// own length.
    private static let looseLabels: PackedWords = [
        "code", "kod", "kode", "koodi", "digo", "back", "fnummer",
    ]
    private static let expiryWords: PackedWords = [
        "exp", "expiry", "expires", "date", "valid", "thru",
    ]
    private static let currencies: PackedWords = [
        "kr", "sek", "nok", "dkk", "eur", "euro", "usd", "gbp",
    ]

    let text: UnsafePointer<UInt8>
    let count: Int
    /// The search for card words and dates only moves forward, so that it reads no character twice.
    private var searched = 0
    private var lastHint = Int.min

    init(text: UnsafePointer<UInt8>, count: Int) { (self.text, self.count) = (text, count) }

    /// Returns the indexes of the digits to hide, in no particular order and perhaps twice.
    mutating func hiddenDigits() -> [Int] {
        var (hidden, digits): ([Int], [Int]) = ([], [])
        var (index, lastEnd, hasHost, isInLink) = (0, 0, false, false)
        // The open brackets of a Markdown link's address, which ends without a space.
        var brackets = 0
        while index < count {
            let character = text[index]
            guard character &- 48 < 10 else {
                if character <= 32 || character == 41 && brackets == 1 {
                    (hasHost, isInLink, brackets) = (false, false, 0)
                } else if character == 40, brackets > 0 || self[index - 1] == 93 {
                    brackets &+= 1
                } else if character == 41, brackets > 0 {
                    brackets &-= 1
                } else if character == 47 || character == 63 {
                    // A link's path or query begins at the / or ? after a scheme or a host.
                    isInLink = isInLink || hasHost || self[index - 1] == 58
                } else if character == 46, isLetter(index + 1) {
                    hasHost = true
                }
                index &+= 1
                continue
            }
            // Every issuer's prefix begins with 2 to 6.
            guard !isInLink, character &- 50 < 5, let end = card(at: index, &digits) else {
                index = endOfDigits(at: index)
                continue
            }
            let length = digits.count == 15 ? 4 : 3
            hidden += digits.dropLast(4)
            hidden += codes(in: max(lastEnd, index - Self.beforeMax)..<index, length, false)
            hidden += codes(in: end..<min(count, end + Self.afterMax), length, true)
            (index, lastEnd) = (end, end)
        }
        return hidden
    }

    // MARK: Numbers

    /// Returns the end of the card number at `start`, and leaves the indexes of its digits in
    /// `digits`.
    private mutating func card(at start: Int, _ digits: inout [Int]) -> Int? {
        var end = endOfDigits(at: start, limit: start + Self.digitsMax + 1)
        let isSpaced = self[end] == 32 && end - start < CardNumbers.digitsMin
        // A group of four before it makes the number part of a longer one, such as an IBAN. A
        // shorter group may also be a date or a count.
        let before = isSpaced ? sizeOfGroup(before: start) : 0
        guard beginsRun(at: start), before != 4 || isExpiry(at: start - 8) else { return nil }
        digits.removeAll(keepingCapacity: true)
        // `sizes` has one hexadecimal digit for each group, and is 0 after an unusual size.
        var (index, sizes) = (start, 1)
        while digits.count + end - index <= Self.digitsMax {
            sizes =
                sizes > 0 && sizes < 0x10_0000 && end - index < 7 ? sizes << 4 | (end - index) : 0
            while index < end {
                digits.append(index)
                index &+= 1
            }
            if digits.count >= CardNumbers.digitsMin, isValid(digits), endsRun(at: end) {
                let isGrouped = [0x14444, 0x1465, 0x1464, 0x14443, 0x144443].contains(sizes)
                let next = isSpaced && self[end] == 32 ? end + 1 : end
                let more = next..<endOfDigits(at: next, limit: next + 7)
                let isLast = more.isEmpty || isExpiry(at: next)
                // A security code or a date without a slash may follow, but so may a longer number.
                let mayBeLast = isLast || more.count < 4 || isBareExpiry(more)
                let isAlone = isLast && (before == 0 || before > 4)
                if mayBeLast, isGrouped && isAlone || hasHint(around: start..<end) {
                    let isSure = isGrouped && hasHint(around: start..<end)
                    return hasOtherLabel(before: start, mayBePurchase: isSure) ? nil : end
                }
            }
            index = endOfSeparator(at: end)
            guard isDigit(index) else { return nil }
            end = endOfDigits(at: index, limit: index + Self.digitsMax + 1)
        }
        return nil
    }

    /// Checks the issuer's prefix, the length and the Luhn digit (ISO/IEC 7812).
    private func isValid(_ digits: [Int]) -> Bool {
        var (prefix, luhn, position) = (0, 0, 0)
        while position < digits.count {
            let digit = Int(text[digits[position]] &- 48)
            let isSecond = (digits.count - position) % 2 == 0
            if position < 4 { prefix = prefix * 10 + digit }
            luhn += isSecond ? digit * 2 - (digit > 4 ? 9 : 0) : digit
            position &+= 1
        }
        guard luhn % 10 == 0 else { return false }
        switch (digits.count, prefix) {
        // Old Visa cards.
        case (13, 4000...4899): return true
        // Diners Club, and American Express.
        case (14, 3000...3059), (14, 3600...3699), (14, 3800...3999): return true
        case (15, 3400...3499), (15, 3700...3799): return true
        // Mir, Mastercard, Diners Club, JCB, Visa, Maestro, Dankort, Discover, UnionPay and others.
        case (16, 2200...2204), (16, 2221...2720), (16, 3000...3059), (16, 3528...3699): return true
        case (16, 4000...5899), (16, 6000...6799): return true
        case (17...19, 6200...6299), (18...19, 6759...6763): return true
        case (19, 3528...3589), (19, 4000...4999), (19, 6011), (19, 6440...6599): return true
        default: return false
        }
    }

    /// False if the digits continue a word, a phone number, a fraction or a longer number.
    private func beginsRun(at start: Int) -> Bool {
        let before = self[start - 1]
        if isLetter(start - 1) || before == 43 || before == 95 { return false }
        return !(before == 45 && isLetter(start - 2) || before &- 45 < 3 && isDigit(start - 2))
    }

    /// The size, up to 5, of the letters and digits that end in a digit and a space before `start`.
    private func sizeOfGroup(before start: Int) -> Int {
        guard self[start - 1] == 32, isDigit(start - 2) else { return 0 }
        var size = 1
        while size < 5, isDigit(start - 2 - size) || isLetter(start - 2 - size) { size += 1 }
        return size
    }

    /// False if the digits go on as a word, an address or a longer number.
    private func endsRun(at end: Int) -> Bool {
        let after = self[end]
        if isLetter(end) || after == 64 || after == 95 { return false }
        return !(after == 45 && isLetter(end + 1) || after &- 45 < 2 && isDigit(end + 1))
    }

    /// Whether a card word or an expiry date is near. Later calls must ask about later numbers.
    private mutating func hasHint(around number: Range<Int>) -> Bool {
        searched = max(searched, number.lowerBound - Self.beforeMax)
        while searched < min(count, number.upperBound + Self.wordAfterMax) {
            let start = searched
            if isLetter(start) {
                let (packed, end) = word(at: start)
                searched = end
                if Self.wholeCardWords.contains(packed) || isWord(start..<end, of: Self.cardWords) {
                    lastHint = start
                }
            } else {
                searched &+= 1
                if isDigit(start), isExpiry(at: start) { lastHint = start }
            }
        }
        return lastHint >= number.lowerBound - Self.beforeMax
    }

    /// Whether the number has a label such as "OCR number:", which outweighs all signs of a card.
    /// With `mayBePurchase`, a bare "order" or "invoice" does not count.
    private func hasOtherLabel(before start: Int, mayBePurchase: Bool) -> Bool {
        var (index, isBare) = (start, self[start - 1] != 35)
        while index > max(0, start - Self.labelDistanceMax), !isDigit(index - 1) {
            guard isLetter(index - 1) else {
                // A comma, a line without a colon or a sentence ends a label. "No." does not.
                let mark = self[index - 1]
                if mark == 44 || mark == 33 || mark == 10 && self[index - 2] != 58 { return false }
                if mark == 46, (index - 5..<index - 1).allSatisfy(isLetter) { return false }
                index &-= 1
                continue
            }
            let end = index
            while index > end - Self.labelDistanceMax, isLetter(index - 1) { index &-= 1 }
            guard Self.fillers.contains(word(at: index).packed) else {
                let isPurchase =
                    mayBePurchase && isBare && Self.purchases.contains(word(at: index).packed)
                return isWord(index..<end, of: Self.otherLabels)
                    || !isPurchase && isWord(index..<end, of: Self.purchases)
            }
            isBare = false
        }
        return false
    }

    /// Whether the letters end in one of `words`, or in one of them and one of `wordEndings`.
    private func isWord(_ letters: Range<Int>, of words: PackedWords) -> Bool {
        var (index, packed) = (letters.lowerBound, UInt64(0))
        while index < letters.upperBound {
            (index, packed) = (index &+ 1, packed &<< 8 | UInt64(text[index]))
            if letters.upperBound - index <= 8, words.containsEnding(of: packed),
                Self.wordEndings.contains(word(at: index).packed)
            {
                return true
            }
        }
        return false
    }

    /// Whether a date such as 12/29 or 03/2029 begins at `start`, and is no part of a longer one.
    private func isExpiry(at start: Int) -> Bool {
        guard isDigit(start), isDigit(start + 1), self[start + 2] == 47, !isDigit(start - 1),
            self[start - 1] != 47, let end = endOfExpiry(at: start)
        else { return false }
        let month = (text[start] - 48) * 10 + (text[start + 1] - 48)
        return (1...12).contains(month) && self[end - 2] &- 50 < 3 && self[end] != 47
    }

    // MARK: Security codes

    /// Returns the digits of the codes in `range` that follow a label. If the range follows the
    /// card, a code of `length` digits needs none when at most an expiry date stands between them.
    private func codes(in range: Range<Int>, _ length: Int, _ followsCard: Bool) -> [Int] {
        var found: [Int] = []
        var (index, isAdjacent, isNewClause) = (range.lowerBound, followsCard, false)
        var label: (end: Int, isLoose: Bool)?
        var hasExpiry = false
        while index < range.upperBound {
            if isLetter(index) {
                let (word, end) = word(at: index)
                index = end
                isAdjacent = isAdjacent && Self.expiryWords.contains(word)
                if Self.codeLabels.contains(word) {
                    label = (index, false)
                } else if Self.looseLabels.containsEnding(of: word) {
                    label = (index, label.map(\.isLoose) ?? true)
                }
            } else if let end = endOfExpiry(at: index) {
                (index, hasExpiry) = (end, true)
            } else if isDigit(index) {
                let code = index..<endOfDigits(at: index, limit: index + CardNumbers.digitsMin)
                index = code.upperBound
                guard code.count < CardNumbers.digitsMin else { break }
                // The digit of "CVV2" belongs to the label.
                if code.count == 1, code.lowerBound == label?.end { continue }
                let isLabelled = label.map {
                    code.lowerBound - $0.end <= Self.labelDistanceMax
                        && ($0.isLoose ? code.count == length : code.count == 3 || code.count == 4)
                }
                let next = self[index] == 32 ? word(at: index + 1).packed : 0
                let isAmount =
                    Self.currencies.contains(next) || isNewClause && !hasExpiry && next != 0
                    || (self[index] == 44 || self[index] == 46) && isDigit(index + 1)
                if isLabelled == true || isAdjacent && code.count == length && !isAmount {
                    found += code
                }
                isAdjacent = isAdjacent && !hasExpiry && isBareExpiry(code)
                (hasExpiry, label) = (hasExpiry || isAdjacent, nil)
            } else {
                // A currency sign, a number sign, or a comma or full stop.
                if self[index] == 36 || self[index] == 35 || self[index] >= 0x80 {
                    isAdjacent = false
                }
                isNewClause = isNewClause || self[index] == 44 || self[index] == 46
                index += 1
            }
        }
        return found
    }

    /// Returns the end of a date such as 12/27 or 1-2027.
    private func endOfExpiry(at start: Int) -> Int? {
        let month = endOfDigits(at: start, limit: start + 3)
        guard month > start, month < start + 3 else { return nil }
        var year = self[month] == 32 ? month + 1 : month
        if self[year] &- 45 < 3 { year += self[year + 1] == 32 ? 2 : 1 }
        let end = endOfDigits(at: year, limit: year + 5)
        return end == year + 2 || end == year + 4 && has("20", at: year) ? end : nil
    }

    /// Whether the digits may be a date such as 1227 or 122027. Four may also be a security code.
    private func isBareExpiry(_ digits: Range<Int>) -> Bool {
        let start = digits.lowerBound
        guard digits.count == 4 || digits.count == 6 && has("20", at: start + 2) else {
            return false
        }
        return (1...12).contains((text[start] - 48) * 10 + (text[start + 1] - 48))
    }

    // MARK: Characters

    /// The character at `index`, or 0 outside the text.
    private subscript(index: Int) -> UInt8 { index >= 0 && index < count ? text[index] : 0 }

    private func isDigit(_ index: Int) -> Bool { self[index] &- 48 < 10 }

    private func isLetter(_ index: Int) -> Bool { self[index] &- 97 < 26 }

    private func has(_ word: StaticString, at start: Int) -> Bool {
        var index = 0
        while index < word.utf8CodeUnitCount, self[start + index] == word.utf8Start[index] {
            index &+= 1
        }
        return index == word.utf8CodeUnitCount
    }

    /// The letters at `start`, at most `labelDistanceMax`, packed as in `PackedWords`.
    private func word(at start: Int) -> (packed: UInt64, end: Int) {
        var (packed, end) = (UInt64(0), start)
        while end < start + Self.labelDistanceMax, isLetter(end) {
            (packed, end) = (packed &<< 8 | UInt64(text[end]), end &+ 1)
        }
        return (packed, end)
    }

    private func endOfDigits(at start: Int, limit: Int = .max) -> Int {
        var end = start
        while end < count, end < limit, text[end] &- 48 < 10 { end &+= 1 }
        return end
    }

    /// Steps over a space, a dot, a dash, or a dash between spaces.
    private func endOfSeparator(at start: Int) -> Int {
        if has(" - ", at: start) { return start + 3 }
        return self[start] == 32 || self[start] &- 45 < 2 ? start + 1 : start
    }
}
