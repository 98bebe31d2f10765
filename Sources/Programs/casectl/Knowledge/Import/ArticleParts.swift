import CaseClient

extension FoundArticle {
    /// Leaves room for the new addresses, which may be longer.
    private static let partBytesMax = Article.textBytesMax * 3 / 4

    /// The article, split before headings if it is too long for one. A part may still be too long.
    var parts: [FoundArticle] {
        guard let text = change.text, text.utf8.count > Article.textBytesMax, !isVerbatim else {
            return [self]
        }
        var (sections, definitions, fence) = ([""], "", Substring?.none)
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            let words = line.drop { $0 == " " }
            if let open = fence {
                if words.hasPrefix(open) { fence = nil }
            } else if words.hasPrefix("```") || words.hasPrefix("~~~") {
                fence = words.prefix { $0 == words.first }
            } else if line.first == "#", line.drop(while: { $0 == "#" }).first == " " {
                sections.append("")
            } else if line.first == "[", line.drop(while: { $0 != "]" }).hasPrefix("]: ") {
                // Any part may use a reference.
                definitions += "\n" + line
                continue
            }
            sections[sections.count - 1] += line + "\n"
        }
        var texts = [""]
        for section in sections {
            let size = texts[texts.count - 1].utf8.count
            if size > 0, size + section.utf8.count > Self.partBytesMax { texts.append("") }
            texts[texts.count - 1] += section
        }
        guard texts.count > 1, definitions.utf8.count < Self.partBytesMax else { return [self] }
        return texts.enumerated().map { index, text in
            var part = self
            part.change.text = text + definitions
            if index == 0 {
                part.losses.append("the text is too long for one article, and is split in several")
            } else {
                part.change.name =
                    "\(change.name.prefix(Article.nameBytesMax - 9))-part-\(index + 1)"
                part.change.title = "\(change.title ?? change.defaultTitle) (\(index + 1))"
                (part.change.externalID, part.change.questions, part.losses) = (nil, [], [])
            }
            return part
        }
    }
}
