import CaseClient
import CaseModel
import Translations
import WebPages

/// Shows the @mentions of an internal note.
struct NoteMentions {
    let entry: Entry
    /// Returns a colleague's display name, given their user.
    let name: (String) -> String

    /// The note's text or HTML with its mentions highlighted. Nil if it has none.
    var text: HTML? {
        let mentioned = entry.mentioned
        guard !mentioned.isEmpty else { return nil }
        guard !entry.html.isEmpty else {
            return marking(mentioned, in: entry.text, MessageBody.blocks)
        }
        // The renderer has escaped the text, so each `<` begins a tag, and the next `>` ends it.
        let pieces = entry.html.utf8.split(separator: UInt8(ascii: "<")).map { piece -> HTML in
            let end =
                piece.firstIndex(of: UInt8(ascii: ">")).map(piece.index(after:)) ?? piece.endIndex
            let tag = HTML(stringLiteral: "<" + String(decoding: piece[..<end], as: UTF8.self))
            let words = String(decoding: piece[end...], as: UTF8.self)
            let marked = marking(mentioned, in: words) { HTML(stringLiteral: $0) }
            return "\(tag)\(marked)"
        }
        return "\(pieces)"
    }

    private func marking(_ mentioned: [String], in text: String, _ html: (String) -> HTML) -> HTML {
        let scalars = text.unicodeScalars
        var (parts, start) = ([HTML](), scalars.startIndex)
        for match in MentionText.matches(in: text) {
            guard
                let person = [match.name, match.name.lowercased()].first(where: mentioned.contains)
            else { continue }
            guard match.range.lowerBound >= start else { continue }
            parts.append(html(String(scalars[start..<match.range.lowerBound])))
            parts.append(#"<mark class="mention" translate="no">@\#(name(person))</mark>"#)
            start = match.range.upperBound
            // In "@Eva Lind" the mention is "@Eva", and its mark has the surname already.
            let surname = name(person).unicodeScalars.drop { $0 != " " }
            let after = scalars[start...].dropFirst(surname.count)
            if scalars[start...].starts(with: surname), after.first?.properties.isAlphabetic != true
            {
                start = after.startIndex
            }
        }
        parts.append(html(String(scalars[start...])))
        return "\(parts)"
    }

    /// Tells the author whom the note has not reached.
    func warning(_ t: Language) -> HTML? {
        let missed = entry.notMentioned.map(name).joined(separator: ", ")
        guard !missed.isEmpty else { return nil }
        let words = t("Not notified, because they can't see this case: \(missed)")
        return #"<small class="late">\#(Icon.warning.html()) \#(words)</small>"#
    }
}

/// The form that takes the open case out of the user's mentions. `mentions.js` sends it as soon as
/// the page is in sight.
struct MentionReceipt: Component {
    let session: Session
    let record: Case

    var html: HTML {
        guard let mention = record.mention(of: session.me.name) else { return .nothing }
        return """
            <li class="entry event without-script"><form id="mention" method="post" action="/cases/\(record.id)/mention">\
            \(Frame.hidden("through", "\(mention.entry)"))<button>\(session.t("Mark mention as read"))</button></form></li>
            """
    }
}

extension Case {
    /// Returns a person's unread mention, if there is one.
    func mention(of name: String) -> Mention? { mentions.first { $0.name == name } }
}
