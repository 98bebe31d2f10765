import CCmark

extension Markdown {
    /// The target of a link or an image.
    package struct Destination: Hashable, Sendable {
        /// As its author means it, without escapes. It may be relative.
        package let address: String
        package let isImage: Bool
    }

    /// The destinations in an article's text, in their order: those in `[words](address)`, those of
    /// references that are used, and bare addresses with `http`. Code has none.
    package static func destinations(in text: String) -> [Destination] {
        var found: [Destination] = []
        _ = rewriting(text) {
            found.append($0)
            return nil
        }
        return found
    }

    /// Returns an article's text with other addresses. All other bytes stay.
    ///
    /// `change` gets each of `destinations(in:)`. It returns the new address, nil to keep the old one,
    /// or an empty one to keep only the words.
    package static func rewriting(_ text: String, _ change: (Destination) -> String?) -> String {
        let source = Array(text.utf8)
        let candidates = AddressScanner.candidates(in: source)
        let kinds = kinds(of: candidates, in: source)
        var edits: [(range: Range<Int>, text: String)] = []
        for (index, candidate) in candidates.enumerated() {
            guard let isImage = kinds[index] else { continue }
            let old = Escapes.unescaped(source[candidate.address])
            guard let new = change(Destination(address: old, isImage: isImage)), new != old
            else { continue }
            switch (candidate.form, new) {
            case (.bare, ""): break
            case (.bare, _):
                let words = Escapes.text(Array(old.unicodeScalars))
                edits.append((candidate.whole, "[\(words)](\(Escapes.address(new)))"))
            case (.inline(let opening?, let end?), ""):
                edits += [(opening, ""), (end, "")]
            default: edits.append((candidate.whole, Escapes.address(new)))
            }
        }
        return replacing(edits.sorted { $0.range.lowerBound < $1.range.lowerBound }, in: source)
    }

    /// Joins the lines of each paragraph, for a text whose author wraps them. In an article each line
    /// end is a break, but elsewhere only one after two spaces or a backslash is. A table
    /// that the parser takes for a paragraph, because its first two rows differ in width, is mended.
    package static func unwrapped(_ text: String) -> String {
        let source = Array(text.replacing("\r\n", with: "\n").utf8)
        let lines = source.split(separator: 10, omittingEmptySubsequences: false)
        let document = TokenReader.parse(ParserInput(text, isMessage: false))
        defer { cmark_node_free(document) }
        let walk = cmark_iter_new(document)
        defer { cmark_iter_free(walk) }
        var edits: [(range: Range<Int>, text: String)] = []
        while case let event = cmark_iter_next(walk), event != CMARK_EVENT_DONE {
            let node = cmark_iter_get_node(walk)
            guard event == CMARK_EVENT_ENTER, cmark_node_get_type(node) == CMARK_NODE_PARAGRAPH
            else { continue }
            // A paragraph directly above a table has no position, and keeps its lines.
            let first = max(1, Int(cmark_node_get_start_line(node)))
            let own = lines.prefix(Int(cmark_node_get_end_line(node))).dropFirst(first - 1)
                .drop { $0.drop(while: \.isBlank).first == 91 && $0.contains([93, 58]) }
            if let padding = tablePadding(of: own.prefix(2)) {
                edits.append(padding)
                continue
            }
            for (line, next) in zip(own, own.dropFirst()) {
                guard line.last != 92, !line.suffix(2).elementsEqual([32, 32]),
                    ParserInput.anchors(endingLine: line).isEmpty,
                    let last = line.lastIndex(where: { !$0.isBlank })
                else { continue }
                edits.append(((last + 1)..<next.drop { $0.isBlank || $0 == 62 }.startIndex, " "))
            }
        }
        return replacing(edits, in: source)
    }

    private static func tablePadding(
        of rows: ArraySlice<ArraySlice<UInt8>>
    ) -> (range: Range<Int>, text: String)? {
        guard rows.count == 2, let header = rows.first, let rule = rows.last,
            rows.allSatisfy({ row in
                row.first { !$0.isBlank } == 124 && row.last { !$0.isBlank } == 124
            }),
            rule.contains(45), rule.allSatisfy({ $0.isBlank || "|:-".utf8.contains($0) })
        else { return nil }
        let surplus =
            rule.count { $0 == 124 } - header.count { $0 == 124 }
            + header.ranges(of: [92, 124]).count
        let end = surplus > 0 ? header.endIndex : rule.endIndex
        return (end..<end, String(repeating: surplus > 0 ? " |" : " --- |", count: abs(surplus)))
    }

    /// Returns plain words as one line of Markdown that shows them.
    package static func escaped(text: String) -> String {
        var line = InlineText()
        line.append(text: text, InlineText.Style())
        return Escapes.line(line.markdown.joined())
    }

    /// Says for each candidate that is an address whether an image has it. The parser tells no
    /// reliable position within a paragraph, so it reads a copy with a number in each one's place.
    private static func kinds(
        of candidates: [AddressScanner.Candidate],
        in source: [UInt8]
    )
        -> [Int: Bool]
    {
        let stem = "https://candidate.invalid/"
        let edits = candidates.enumerated().map { (range: $1.address, text: "\(stem)\($0)") }
        let document = TokenReader.parse(
            ParserInput(replacing(edits, in: source), isMessage: false)
        )
        defer { cmark_node_free(document) }
        let walk = cmark_iter_new(document)
        defer { cmark_iter_free(walk) }
        var kinds: [Int: Bool] = [:]
        while cmark_iter_next(walk) != CMARK_EVENT_DONE {
            let node = cmark_iter_get_node(walk)
            let address = ParserInput.restored(cmark_node_get_url(node))
            guard address.hasPrefix(stem), let index = Int(address.dropFirst(stem.count))
            else { continue }
            kinds[index] = kinds[index] == true || cmark_node_get_type(node) == CMARK_NODE_IMAGE
        }
        return kinds
    }

    private static func replacing(
        _ edits: [(range: Range<Int>, text: String)],
        in source: [UInt8]
    )
        -> String
    {
        var (result, position): ([UInt8], Int) = ([], 0)
        for edit in edits where edit.range.lowerBound >= position {
            result += source[position..<edit.range.lowerBound]
            result += edit.text.utf8
            position = edit.range.upperBound
        }
        return String(decoding: result + source[position...], as: UTF8.self)
    }
}

/// Finds everything that looks like an address in Markdown, also in code.
private enum AddressScanner {
    struct Candidate {
        enum Form {
            /// `opening` is the `[` or `![`, and `end` is `](address "title")`, if they were found.
            case inline(opening: Range<Int>?, end: Range<Int>?)
            case reference, bare
        }

        let form: Form
        let address: Range<Int>
        /// The address with its `<` and `>`.
        let whole: Range<Int>
    }

    private static let titleBytesMax = 512

    static func candidates(in source: [UInt8]) -> [Candidate] {
        var found: [Candidate] = []
        var openings: [Range<Int>] = []
        var index = 0
        while index < source.count {
            let (start, next) = (index, source[(index + 1)...].first)
            index += 1
            switch Unicode.Scalar(source[start]) {
            case "\\": index += 1
            case "!" where next == 91:
                index += 1
                openings.append(start..<index)
            case "[": openings.append(start..<index)
            case "]":
                let opening = openings.popLast()
                let before = source[..<(opening?.lowerBound ?? 0)].suffix(64).last {
                    !$0.isBlank && $0 != 62
                }
                guard next == 40 || next == 58 && opening != nil && before ?? 10 == 10,
                    let (address, whole) = destination(in: source[(index + 1)...])
                else { break }
                let close = source[whole.upperBound...].prefix(titleBytesMax).firstIndex(of: 41)
                let form: Candidate.Form =
                    next == 58
                    ? .reference : .inline(opening: opening, end: close.map { start..<($0 + 1) })
                found.append(Candidate(form: form, address: address, whole: whole))
                index = whole.upperBound
            case "h"
            where ["http://", "https://"].contains { source[start...].starts(with: $0.utf8) }:
                var word = source[start...].prefix { $0 > 32 && !"<>[]|`".utf8.contains($0) }
                index = word.endIndex
                let isQuoted = source[..<start].last == 60 && source[index...].first == 62
                let signs = word.contains(40) ? "?!.,:;*_~'\"" : "?!.,:;*_~'\")"
                while !isQuoted, let last = word.last, signs.utf8.contains(last) {
                    word.removeLast()
                }
                let whole = isQuoted ? (start - 1)..<(index + 1) : word.indices
                found.append(Candidate(form: .bare, address: word.indices, whole: whole))
            default: break
            }
        }
        return found
    }

    private static func destination(in text: ArraySlice<UInt8>) -> (Range<Int>, Range<Int>)? {
        let rest = text.drop { $0 <= 32 }
        let isQuoted = rest.first == 60
        let start = rest.startIndex + (isQuoted ? 1 : 0)
        var (index, depth) = (start, 0)
        while index < rest.endIndex {
            let byte = rest[index]
            // A backtick may end code, which must stay code in the copy.
            if byte == 96 { return nil }
            if isQuoted, byte == 62 { return (start..<index, (start - 1)..<(index + 1)) }
            if isQuoted ? byte == 10 || byte == 60 : byte <= 32 || byte == 41 && depth == 0 {
                break
            }
            depth += byte == 40 ? 1 : byte == 41 ? -1 : 0
            index += byte == 92 && rest[(index + 1)...].first?.isPunctuation == true ? 2 : 1
        }
        return isQuoted || index == start ? nil : (start..<index, start..<index)
    }
}
