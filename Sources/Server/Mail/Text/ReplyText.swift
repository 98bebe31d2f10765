/// Removes the quoted history from a reply, to make it quicker to read. The full text is stored
/// too.
///
/// Text is removed only at markers that mail programs write: quote marks, an attribution line, a
/// header block or a separator. Ambiguous text is kept, because hiding a customer's words is worse
/// than showing too much.
enum ReplyText {
    /// Returns `text` without its quoted history.
    ///
    /// - Parameters:
    ///   - text: the email's full text, with `\n` line endings.
    ///   - isReply: true if the email is a reply. Lines with `>` then count as quotes even without
    ///     an attribution.
    ///   - isForward: true if the email is a forward. Nothing is removed, because the forwarded text
    ///     is the content.
    /// - Returns: the new part. Returns all of `text` if nothing would remain, if replies appear
    ///   between the quotes, or if the new part refers to text below it.
    static func newPart(of text: String, isReply: Bool, isForward: Bool) -> String {
        guard !isForward else { return text }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        guard lines.count <= IntakeLimits.replyLinesMax,
            WorkBudget.pay(.headerLine, times: 2 * lines.count),
            WorkBudget.pay(.splitByte, times: 4 * text.utf8.count)
        else { return text }
        var kept: [Substring] = []
        var wasCut = false
        /// The index in `kept` of the first line after the last quote.
        var answerStart: Int?
        var index = 0
        while index < lines.count {
            if History.isForwarded(lines[index]) {
                // A forwarded email is content, so keep all remaining lines.
                kept.append(contentsOf: lines[index...])
                break
            }
            if History.begins(at: index, in: lines) {
                wasCut = true
                break
            }
            guard isQuoted(at: index, in: lines) else {
                kept.append(lines[index])
                index += 1
                continue
            }
            let end =
                lines[index...].firstIndex { !isQuoted($0) && !TextHygiene.isBlank($0) }
                ?? lines.count
            // Keep the quote if it is really a forwarded email. Apple Mail formats forwarded email as
            // a quote.
            let firstWords = lines[index..<end].lazy.map { $0.drop { $0 == ">" || $0 == " " } }
                .first { !TextHygiene.isBlank($0) }
            if let firstWords, History.isForwarded(firstWords) {
                kept.append(contentsOf: lines[index...])
                break
            }
            let attribution = Attribution.length(atEndOf: kept[(answerStart ?? 0)...])
            if isReply || attribution > 0 {
                // Text between two quotes is an inline reply. Keep everything, because it needs the
                // quote as context.
                if let answerStart,
                    kept[answerStart...].count(where: { !TextHygiene.isBlank($0) }) > attribution
                {
                    return TextHygiene.multiline(text)
                }
                dropAttribution(lines: attribution, from: &kept)
                wasCut = true
                answerStart = kept.count
            } else {
                kept.append(contentsOf: lines[index..<end])
            }
            index = end
        }
        guard wasCut else { return text }
        while let last = kept.last,
            isRule(last) || TextHygiene.isBlank(last)
                || last.contains(" ") && History.isSeparator(last)
        {
            kept.removeLast()
        }
        let reply = TextHygiene.multiline(kept.joined(separator: "\n"))
        // Do not remove the quoted email if the text outside it is blank, refers to the quote, or is
        // only a signature such as "Sent from my phone". The sender probably typed their answer
        // inside the quote.
        let isRest = TextHygiene.isBlank(reply) || QuotePhrases.isDevice(reply)
        return isRest || QuotePhrases.pointsBelow(reply) ? text : reply
    }

    /// Whether the line at `index` is quoted with `>`. A `>` is not a quote mark if it is the
    /// closing bracket of an `<address>` that began on the previous line.
    private static func isQuoted(at index: Int, in lines: [Substring]) -> Bool {
        guard isQuoted(lines[index]) else { return false }
        guard index > 0, !isQuoted(lines[index - 1]), QuotePhrases.endsWithColon(lines[index]),
            let open = lines[index - 1].lastIndex(of: "<")
        else { return true }
        return lines[index - 1][open...].contains(">")
    }

    private static func isQuoted(_ line: Substring) -> Bool {
        line.first == ">" || line.hasPrefix(" >")
    }

    /// Whether `line` is a horizontal rule of dashes or underscores, as found above a header block.
    static func isRule(_ line: Substring) -> Bool {
        let trimmed = TextHygiene.trimmed(line)
        return trimmed.utf8.count >= 3 && trimmed.allSatisfy { $0 == "_" || $0 == "-" }
    }

    private static func dropAttribution(lines count: Int, from kept: inout [Substring]) {
        guard count > 0 else { return }
        while let last = kept.last, TextHygiene.isBlank(last) { kept.removeLast() }
        kept.removeLast(count)
    }
}

/// Detects the lines that start a quoted earlier email. All text below such a line counts as quoted,
/// even without `>` marks.
enum History {
    static func begins(at index: Int, in lines: [Substring]) -> Bool {
        let line = TextHygiene.trimmed(lines[index])
        guard let first = line.first else { return false }
        if isMark(first), isSeparator(line) || Attribution.isFramed(label(of: line)) { return true }
        guard isHeaderBlock(at: index, in: lines) || Attribution.begins(at: index, in: lines) else {
            return false
        }
        // Keep an email that the sender pasted on purpose, after an introduction such as "This is
        // what the bank wrote:".
        let lead = lines[..<index].last { !TextHygiene.isBlank($0) }
        return lead.map { QuotePhrases.endsWithColon($0) && $0.split(separator: " ").count > 2 }
            != true
    }

    /// Matches `-----Original Message-----`, with or without the dashes.
    static func isSeparator(_ line: Substring) -> Bool {
        QuotePhrases.originalMessage.contains(label(of: line))
    }

    /// Matches `---------- Forwarded message ----------` and `Begin forwarded message:`, optionally
    /// with the sender's name.
    static func isForwarded(_ line: Substring) -> Bool {
        let trimmed = TextHygiene.trimmed(line)
        guard trimmed.utf8.count >= 10,
            trimmed.first.map(isMark) == true || QuotePhrases.endsWithColon(trimmed)
        else { return false }
        // Some programs write the marker in two languages: `--- Preposlaná správa --- Forwarded
        // Message ---`.
        return label(of: trimmed).split(separator: "--").contains { piece in
            let words = String(TextHygiene.trimmed(piece.drop { $0 == "-" }))
            return QuotePhrases.forwardedMessage.contains(words)
                || words.indices.contains {
                    words[$0] == " " && QuotePhrases.forwardedMessage.contains(String(words[..<$0]))
                }
        }
    }

    /// Returns the lowercase words of a separator line such as `-----Original Message-----`,
    /// without dashes or a colon.
    private static func label(of line: Substring) -> String {
        let line = TextHygiene.trimmed(line)
        // A line such as `* First item` is a list item, not a separator.
        let isItem = line.first.map(isMark) == true && line.dropFirst().first == " "
        guard line.utf8.count <= 200, !isItem else { return "" }
        var words = line.drop(while: isMark)
        while let last = words.last, isMark(last) { words.removeLast() }
        return words.lowercased().replacing("’", with: "'")
    }

    private static func isMark(_ character: Character) -> Bool {
        "-_=*: ：\u{A0}\u{2010}\u{2013}\u{2014}".contains(character)
    }

    /// Whether the headers of a quoted email start at `index`. They must include From, and at least
    /// two of Date, To and Subject, in any order.
    ///
    /// A travel itinerary also has From, To and Date. To exclude it, the block must also have a
    /// subject, an email address, or a horizontal rule above it.
    private static func isHeaderBlock(at index: Int, in lines: [Substring]) -> Bool {
        guard QuotePhrases.field(of: lines[index]) != nil else { return false }
        let block = lines[index...].prefix(9)
        let fields = Set(block.compactMap(QuotePhrases.field))
        guard fields.contains(.from), fields.subtracting([.copy]).count >= 3 else { return false }
        return fields.contains(.subject)
            || block.contains { QuotePhrases.field(of: $0) != nil && $0.contains("@") }
            || lines[..<index].last(where: { !TextHygiene.isBlank($0) }).map(ReplyText.isRule)
                == true
    }
}

/// The line that mail programs write above a quote: `On Mon, 2 Apr 2012 at 18:26, Anna wrote:`,
/// wrapped over up to `IntakeLimits.attributionLinesMax` lines.
enum Attribution {
    /// Returns how many of the last lines form an attribution ("On ..., Anna wrote:"). The text
    /// must end with a colon and contain a date, an address or a known verb. This lenient check
    /// works for any language, and is safe because a quote is known to follow.
    static func length(atEndOf lines: ArraySlice<Substring>) -> Int {
        guard let last = lines.lastIndex(where: { !TextHygiene.isBlank($0) }),
            lines.endIndex - last <= 3, QuotePhrases.endsWithColon(lines[last])
        else { return 0 }
        let first = max(lines.startIndex, last - IntakeLimits.attributionLinesMax + 1)
        for start in (first...last).reversed() {
            guard !TextHygiene.isBlank(lines[start]), start == last || !endsSentence(lines[start])
            else { break }
            let opens = QuotePhrases.opensAttribution(lines[start])
            guard hasDate(lines[start]) || opens && hasTime(lines[start]) else { continue }
            guard start > first else { return last - start + 1 }
            let above = lines[start - 1]
            let isWrapped =
                !endsSentence(above, mayAbbreviate: hasDate(above))
                && (!opens || !hasDate(lines[start]) && hasDate(above))
                && (QuotePhrases.opensAttribution(above) || hasMailbox(above)
                    || TextHygiene.trimmed(above).hasSuffix("<"))
            return last - start + (isWrapped ? 2 : 1)
        }
        return lines[last].contains("@") || QuotePhrases.saysWrote(lines[last]) ? 1 : 0
    }

    /// Whether an attribution ("On ..., Anna wrote:") starts at `index` and introduces a quote
    /// without `>` marks. The check is strict: it requires a date, an address, and either a known
    /// verb or a time of day.
    static func begins(at index: Int, in lines: [Substring]) -> Bool {
        let line = lines[index]
        guard QuotePhrases.opensAttribution(line) || hasMailbox(line) || hasDate(line) else {
            return false
        }
        var joined = ""
        for (offset, next) in lines[index...].prefix(IntakeLimits.attributionLinesMax).enumerated()
        {
            guard !TextHygiene.isBlank(next), next.utf8.count <= 500 else { return false }
            joined += " " + TextHygiene.trimmed(next)
            guard QuotePhrases.endsWithColon(joined) else { continue }
            guard hasDate(joined[...]), hasMailbox(joined[...]) || QuotePhrases.isAOL(joined),
                QuotePhrases.saysWrote(joined) || hasTime(joined[...])
            else { return false }
            let following = lines[(index + offset + 1)...].first { !TextHygiene.isBlank($0) }
            // Return false if the quote is marked with `>`, because the sender may have written a
            // reply below it. `length(atEndOf:)` handles such quotes.
            return following?.first != ">" && following?.hasPrefix(" >") != true
        }
        return false
    }

    /// Matches `---- On Mon, 2 Mar 2026 Anna <anna@example.com> wrote ----`. The dashes must
    /// already be removed from `label`.
    static func isFramed(_ label: String) -> Bool {
        hasMailbox(label[...]) && QuotePhrases.saysWrote(label)
    }

    /// Whether `line` ends a sentence. The dot of a short abbreviation such as Swedish `kl.` does
    /// not count, because an "On ..., Anna wrote:" line may wrap there.
    private static func endsSentence(_ line: Substring, mayAbbreviate: Bool = true) -> Bool {
        let words = TextHygiene.trimmed(line).split(separator: " ")
        guard let last = words.last, let end = last.last, ".!?".contains(end) else { return false }
        let word = last.dropLast()
        return end != "." || !mayAbbreviate || word.count > 4 || !word.allSatisfy(\.isLetter)
    }

    /// Whether `line` contains an address such as `<anna@example.com>`, even if one bracket wrapped
    /// to another line.
    private static func hasMailbox(_ line: Substring) -> Bool {
        line.contains("@") && (line.contains("<") || line.contains(">") || line.contains("["))
    }

    private static func hasDate(_ line: Substring) -> Bool {
        let line = withWesternDigits(line)
        return hasYear(line) || numbers(in: line, separatedBy: ["/", ".", "-"])
    }

    /// Converts Arabic, Persian and Indic digits to ASCII, because localised mail programs use them
    /// in dates.
    private static func withWesternDigits(_ line: Substring) -> Substring {
        let own: ClosedRange<UInt32> = 0x0660...0x0E59
        guard line.unicodeScalars.contains(where: { own.contains($0.value) }) else { return line }
        let scalars = line.unicodeScalars.map { scalar in
            guard own.contains(scalar.value), scalar.properties.numericType == .decimal,
                let value = scalar.properties.numericValue
            else { return scalar }
            return Unicode.Scalar(48 + UInt8(value))
        }
        return Substring(String(String.UnicodeScalarView(scalars)))
    }

    /// Whether `line` contains a four-digit number from 1990 to 2099.
    private static func hasYear(_ line: Substring) -> Bool {
        line.utf8.prefix(500).split { !ASCII.isDigit($0) }.contains {
            $0.count == 4 && (1990...2099).contains(Int(String(decoding: $0, as: UTF8.self)) ?? 0)
        }
    }

    private static func hasTime(_ line: Substring) -> Bool {
        let bytes = Array(withWesternDigits(line).utf8.prefix(500))
        return bytes.indices.dropFirst().dropLast(2).contains {
            (bytes[$0] == UInt8(ascii: ":") || bytes[$0] == UInt8(ascii: "."))
                && ASCII.isDigit(bytes[$0 - 1]) && ASCII.isDigit(bytes[$0 + 1])
                && ASCII.isDigit(bytes[$0 + 2])
        }
    }

    /// Whether `line` contains three short numbers joined by a separator, such as `04/02/12`.
    private static func numbers(in line: Substring, separatedBy separators: [Character]) -> Bool {
        line.prefix(500).split { $0 == " " || $0 == "," }.contains { word in
            separators.contains { separator in
                let parts = word.split(separator: separator)
                return parts.count >= 3
                    && parts.prefix(3).allSatisfy { $0.count <= 4 && $0.allSatisfy(\.isNumber) }
            }
        }
    }
}
