import Primitives
import Translations

/// Extracts the message IDs that link a thread, and the case ID in a subject.
enum MailThreading {
    /// An email without a Message-ID is identified by this prefix plus the hash of its bytes. An
    /// incoming Message-ID with this prefix is ignored, so that it cannot pose as such an email.
    static let digestPrefix = "sha256:"

    /// Returns the IDs in angle brackets, in order. If the field has no brackets, returns the words
    /// that contain `@`.
    static func ids(in field: [UInt8]) -> [String] {
        var ids: [String] = []
        var position = field.startIndex
        while let open = field[position...].firstIndex(of: UInt8(ascii: "<")) {
            // An ID without a closing bracket extends to the end of the field.
            let rest = field[(open + 1)...]
            let close = rest.firstIndex(of: UInt8(ascii: ">")) ?? field.endIndex
            if let id = normalised(field[(open + 1)..<close]) { ids.append(id) }
            position = min(close + 1, field.endIndex)
        }
        if !ids.isEmpty || field.contains(UInt8(ascii: "<")) { return ids }
        return field.split(whereSeparator: ASCII.isBlank)
            .filter { $0.contains(UInt8(ascii: "@")) }
            .compactMap(normalised)
    }

    /// Parses a Message-ID field. Returns the first ID, or failing that, the whole field if it is
    /// one word.
    static func messageID(in field: [UInt8]) -> String? {
        if let id = ids(in: field).first { return id }
        let words = field.split(whereSeparator: ASCII.isBlank)
        guard words.count == 1, !field.contains(UInt8(ascii: "<")), let word = words.first else {
            return nil
        }
        return normalised(word)
    }

    /// Returns the IDs from References, In-Reply-To and `further`, oldest first, without duplicates
    /// or the email's own ID. If there are too many, keeps the first (the thread's root) and the
    /// newest.
    static func references(
        of headers: HeaderBlock,
        further: [String],
        excluding own: String
    ) -> [String] {
        var seen: Set<String> = [own]
        var ordered: [String] = []
        let named = (headers.all("references") + headers.all("in-reply-to")).flatMap(ids)
        for id in named + further where seen.insert(id).inserted { ordered.append(id) }
        guard ordered.count > IntakeLimits.referencesMax else { return ordered }
        return Array(ordered.prefix(1) + ordered.suffix(IntakeLimits.referencesMax - 1))
    }

    /// The word of a case's tag in each language, in lower case, the longest first.
    private static let tagWords = Language.all.map { tagWord($0).lowercased() }
        .sorted { $0.count > $1.count }

    static func tagWord(_ t: Language) -> String { t("Case", context: "tag in emails") }

    /// Returns the last valid case ID in a tag such as `[Case 0123456789ABC]`, in any of our
    /// languages, anywhere in the subject.
    static func caseID(in subject: String) -> CaseID? {
        var found: CaseID?
        for piece in subject.split(separator: "[", omittingEmptySubsequences: false).dropFirst() {
            guard let end = piece.firstIndex(of: "]") else { continue }
            let tag = TextHygiene.trimmed(piece[..<end]).lowercased()
            guard let word = tagWords.first(where: tag.hasPrefix) else { continue }
            let id = tag.dropFirst(word.count).filter { !" #:".contains($0) }
            do {
                found = try CaseID(parsing: id)
            } catch {
                continue  // Ignore a mistyped ID or another system's ticket number.
            }
        }
        return found
    }

    /// Removes folding white space from an ID. Returns nil unless the result is a usable ID in
    /// printable ASCII.
    private static func normalised(_ bytes: ArraySlice<UInt8>) -> String? {
        let visible = bytes.filter { !ASCII.isBlank($0) }
        guard !visible.isEmpty, visible.count <= IntakeLimits.keyBytesMax,
            visible.allSatisfy({ (33...126).contains($0) })
        else { return nil }
        let id = String(decoding: visible, as: UTF8.self)
        return id.hasPrefix(digestPrefix) ? nil : id
    }
}
