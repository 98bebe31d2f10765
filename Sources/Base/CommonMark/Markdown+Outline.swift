extension Markdown {
    package struct Heading: Equatable, Sendable {
        /// As written, from 1 to 6.
        package let level: Int
        package let text: String
        /// Unique in the text: a slug that is taken gets `-1`, `-2` and so on.
        package let anchor: String
    }

    package var headings: [Heading] {
        var taken = explicitAnchors
        var repeats: [String: Int] = [:]
        var found: [Heading] = []
        var words: String?
        for token in tokens {
            switch token {
            case .open(.heading): words = ""
            case .text(let text), .code(let text): words? += text
            case .lineBreak: words? += " "
            case .close(.heading(let level)):
                let slug = Self.slug(ofHeading: words ?? "")
                var anchor = slug
                while anchor.isEmpty || !taken.insert(anchor).inserted {
                    repeats[slug, default: 0] += 1
                    anchor = "\(slug)-\(repeats[slug, default: 0])"
                }
                found.append(Heading(level: level, text: words ?? "", anchor: anchor))
                words = nil
            default: break
            }
        }
        return found
    }

    /// The ids that a link can name after `#`: those of the headings, and each `{#id}`.
    package var anchors: Set<String> { explicitAnchors.union(headings.map(\.anchor)) }

    private var explicitAnchors: Set<String> {
        var ids: Set<String> = []
        for case .anchor(let id) in tokens { ids.insert(id) }
        return ids
    }

    /// GitHub's anchor for a heading's words: lowercase, with `-` for each space, and without
    /// symbols and punctuation other than `-` and `_`.
    package static func slug(ofHeading words: String) -> String {
        var slug = ""
        for scalar in words.lowercased().unicodeScalars {
            switch scalar.properties.generalCategory {
            case .decimalNumber, .nonspacingMark, .spacingMark, .connectorPunctuation:
                slug.unicodeScalars.append(scalar)
            case _ where scalar == " " || scalar == "-": slug += "-"
            default: if scalar.properties.isAlphabetic { slug.unicodeScalars.append(scalar) }
            }
        }
        return slug
    }

    package var hasTables: Bool {
        tokens.contains { if case .open(.table) = $0 { true } else { false } }
    }

    package var hasImages: Bool { !imageDigests.isEmpty }

    /// The articles' images that the text shows, each once, in their order.
    package var imageDigests: [String] {
        var (digests, seen): ([String], Set<String>) = ([], [])
        for case .articleImage(let digest, _) in tokens where seen.insert(digest).inserted {
            digests.append(digest)
        }
        return digests
    }

    /// The words of the first paragraph that has some outside links, and is in no list or quote:
    /// a table of contents, a call-out and an image are skipped. Plain text on one line, or empty.
    package var firstParagraph: String {
        var (words, lists, isInLink, isProse) = ("", 0, false, false)
        for token in tokens {
            switch token {
            case .open(.list), .open(.quotation): lists += 1
            case .close(.list), .close(.quotation): lists -= 1
            case .open(.link): isInLink = true
            case .close(.link): isInLink = false
            case .open(.paragraph): (words, isProse) = ("", false)
            case .text(let text), .code(let text):
                words += text
                isProse =
                    isProse
                    || !isInLink && text.unicodeScalars.contains { $0.properties.isAlphabetic }
            case .lineBreak: words += " "
            case .close(.paragraph) where isProse && lists == 0:
                return words.utf8.split(separator: 32).map { Substring($0) }.joined(separator: " ")
            default: break
            }
        }
        return ""
    }
}
