/// Finds the `@name`s in the text of a note. It uses Unicode tables, so replicated apply never runs
/// it.
package enum MentionText {
    /// One `@name`.
    package struct Match: Equatable, Sendable {
        /// The place of the name with its `@`.
        package let range: Range<String.Index>
        /// The name as it was typed, without the `@`.
        package let name: String
    }

    /// The signs that may stand before an `@`, besides white space. After anything else it is part
    /// of an email address or a URL.
    private static let openers = Set("([{<\"',;:*“‘".unicodeScalars)
    /// The signs that belong to a name if a letter or digit follows. With `@` among them, the whole
    /// of `@ann@example.com` is one unknown name.
    private static let joiners = Set(".-+@".unicodeScalars)

    /// Returns the matches in order. The time is linear in the text's length.
    package static func matches(in text: String) -> [Match] {
        guard text.utf8.contains(UInt8(ascii: "@")) else { return [] }
        let scalars = text.unicodeScalars
        var (found, index, mayBegin) = ([Match](), scalars.startIndex, true)
        while index < scalars.endIndex {
            let (start, scalar) = (index, scalars[index])
            index = scalars.index(after: index)
            defer { mayBegin = scalar.properties.isWhitespace || openers.contains(scalar) }
            guard scalar == "@", mayBegin else { continue }
            let name = index..<endOfName(from: index, in: scalars)
            guard !name.isEmpty else { continue }
            index = name.upperBound
            found.append(Match(range: start..<index, name: String(scalars[name])))
        }
        return found
    }

    /// Whether `@name` is read as this name. A name with other signs can't be mentioned.
    package static func canSpell(_ name: String) -> Bool {
        matches(in: "@" + name).first?.name == name
    }

    private static func endOfName(
        from start: String.Index,
        in scalars: String.UnicodeScalarView
    ) -> String.Index {
        var (end, index) = (start, start)
        while index < scalars.endIndex {
            let scalar = scalars[index]
            let isLetter =
                scalar.properties.isAlphabetic || ("0"..."9").contains(scalar) || scalar == "_"
            guard isLetter || joiners.contains(scalar) && end == index && end > start else { break }
            index = scalars.index(after: index)
            if isLetter { end = index }
        }
        return end
    }
}
