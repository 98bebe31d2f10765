/// Finds card numbers and their security codes in a text that `CardNumbers` has simplified.
///
/// One in ten arbitrary numbers passes the Luhn check. So a card also needs an issuer's prefix, one
/// of that issuer's lengths, and a grouping in which people write cards. Each attempt reads a
/// bounded number of characters.
struct CardScan {
    private static let digitsMax = 19
    /// The longest separator between two groups, as in " - ".
    private static let gapMax = 3
    /// The distances from a number within which a word or a security code belongs to it.
    private static let beforeMax = 60
    private static let afterMax = 120
    private static let labelDistanceMax = 24
    /// An IBAN has at most this many groups of four before its last 13 digits.
    private static let ibanGroupsMax = 5

    /// Parts of the words for a card, in the languages of our emails.
    private static let cardWords: ShortWords = [
        "card", "kort", "kart", "cart", "kaart", "tarjeta", "visa", "amex", "maestro",
    ]
    private static let codeLabels: ShortWords = [
        "cvv", "cvc", "cvn", "ccv", "csc", "cid", "cv", "security",
    ]
    /// Endings of words that also label other numbers. They count only before a code of the card's
    /// own length.
    private static let looseLabels: ShortWords = [
        "code", "kod", "kode", "koodi", "digo", "back", "fnummer",
    ]
    private static let expiryWords: ShortWords = [
        "exp", "expiry", "expires", "date", "valid", "thru",
    ]
    private static let currencies: ShortWords = [
        "kr", "sek", "nok", "dkk", "eur", "euro", "usd", "gbp",
    ]

    let text: UnsafePointer<UInt8>
    let count: Int
    /// The search for words for a card only moves forward, so that it reads no character twice.
    private var searched = 0
    private var cardWordEnd = Int.min

    init(text: UnsafePointer<UInt8>, count: Int) { (self.text, self.count) = (text, count) }

    /// Returns the indexes of the digits to hide, in no particular order and perhaps twice.
    mutating func hiddenDigits() -> [Int] {
        var (hidden, digits): ([Int], [Int]) = ([], [])
        var (index, lastEnd) = (0, 0)
        while index < count {
            guard text[index] &- 48 < 10 else {
                index &+= 1
                continue
            }
            // Every issuer's prefix begins with 2 to 6.
            guard text[index] &- 50 < 5, let end = card(at: index, &digits, after: lastEnd) else {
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
    /// `digits`. `floor` is the end of the previous card.
    private mutating func card(at start: Int, _ digits: inout [Int], after floor: Int) -> Int? {
        var end = endOfDigits(at: start)
        let first = end - start
        let beginsRun = start == floor || !isDigit(skippingGap(from: start - 1, by: -1))
        guard beginsRun || first == 4 || first >= 8 else { return nil }
        digits.removeAll(keepingCapacity: true)
        var (index, groups, isInFours) = (start, 0, true)
        while digits.count + end - index <= Self.digitsMax {
            let (size, before) = (end - index, digits.count)
            while index < end {
                digits.append(index)
                index &+= 1
            }
            groups += 1
            let next = skippingGap(from: end, by: 1)
            if digits.count >= CardNumbers.digitsMin, isValid(digits) {
                let isUsual =
                    isInFours || groups == 3 && first == 4 && before == 10
                    || groups == 2 && self[start + first] == 10
                let isSpelledOut = groups == digits.count && !isDigit(next)
                // Lists of sizes and dates have other groupings too, but follow no word for a card.
                let isCard = isUsual || beginsRun && (isSpelledOut || followsCardWord(start))
                if isCard, standsAlone(start..<end, digits.count, after: floor) { return end }
            }
            guard isDigit(next) else { return nil }
            isInFours = isInFours && size % 4 == 0
            (index, end) = (next, endOfDigits(at: next, limit: next + Self.digitsMax + 1))
        }
        return nil
    }

    /// Checks the issuer's prefix, the length and the Luhn digit (ISO/IEC 7812).
    private func isValid(_ digits: [Int]) -> Bool {
        var (prefix, luhn, barcode, position) = (0, 0, 0, 0)
        while position < digits.count {
            let digit = Int(text[digits[position]] &- 48)
            let isSecond = (digits.count - position) % 2 == 0
            if position < 4 { prefix = prefix * 10 + digit }
            luhn += isSecond ? digit * 2 - (digit > 4 ? 9 : 0) : digit
            barcode += isSecond ? digit * 3 : digit
            position &+= 1
        }
        guard luhn % 10 == 0 else { return false }
        switch (digits.count, prefix) {
        // Old Visa cards. Article numbers (EAN-13) and German phone numbers look the same.
        case (13, 4000...4899): return barcode % 10 != 0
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

    /// False if the digits are part of an address, a phone number, a fraction or a longer code.
    private mutating func standsAlone(_ range: Range<Int>, _ digits: Int, after floor: Int) -> Bool
    {
        let (start, end) = (range.lowerBound, range.upperBound)
        if self[end] == 64 || self[start - 1] == 43 && digits <= 15 { return false }
        if self[start - 1] == 46, isDigit(start - 2), start - 1 > floor, range.count == digits {
            guard isListItem(start) || followsCardWord(start) else { return false }
        }
        if isLetter(start - 1) || isLetter(end) {
            let isLabelled = has("exp", at: end) || has("cv", at: end) || followsCardWord(start)
            guard isLabelled else { return false }
        }
        // An IBAN such as "DE89 3704 …", and a US tracking number such as "9400 1118 …".
        var group = start - 5
        for _ in 0..<Self.ibanGroupsMax where endOfDigits(at: start) == start + 4 {
            guard group >= floor, self[group + 4] == 32, isDigit(group + 2), isDigit(group + 3),
                !isDigit(group - 1), !isLetter(group - 1)
            else { break }
            if isLetter(group), isLetter(group + 1) { return false }
            if self[group] == 57, self[group + 1] &- 50 < 4 { return false }
            group -= 5
        }
        return true
    }

    /// Whether the digits and the dot before `start` begin a line, as "1." to "99." do in a list.
    private func isListItem(_ start: Int) -> Bool {
        let number = isDigit(start - 3) ? start - 3 : start - 2
        let before = self[number - 1] == 32 && number == 1 ? 0 : self[number - 1]
        return self[number] != 48 && (before == 0 || before == 10)
    }

    private mutating func followsCardWord(_ start: Int) -> Bool {
        // No word is split here, because every search ends at a digit.
        var letters: UInt64 = 0
        searched = max(searched, start - Self.beforeMax)
        while searched < start {
            letters = letters &<< 8 | UInt64(text[searched])
            searched &+= 1
            if isLetter(searched - 1), Self.cardWords.containsEnding(of: letters) {
                cardWordEnd = searched
            }
        }
        return cardWordEnd > start - Self.beforeMax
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

    /// The letters at `start`, at most `labelDistanceMax`, packed as in `ShortWords`.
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

    /// Steps over white space, dashes, dots, slashes and underscores.
    private func skippingGap(from start: Int, by step: Int) -> Int {
        var (index, skipped) = (start, 0)
        while skipped < Self.gapMax {
            let character = self[index]
            guard character == 32 || character == 10 || character &- 45 < 3 || character == 95
            else { break }
            (index, skipped) = (index &+ step, skipped &+ 1)
        }
        return index
    }
}
