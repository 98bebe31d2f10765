import CaseAPI
import CaseModel
import CommonMark
import Foundation

extension CaseAction {
    /// Refuses a message of staff's that shows an image without having its file. The reader would
    /// otherwise get a gap where the author saw a picture.
    func requireImages(among files: [Attachment], by actor: Actor) throws(WireError) {
        for (field, text) in messages(by: actor) where text.hasBytes(of: Markdown.imageScheme) {
            guard let name = Markdown(message: text, images: files.imageNames).missingImage
            else { continue }
            throw .invalid(
                field,
                "shows \(name.prefix(100)), which is no picture among its attachments"
            )
        }
    }

    /// The texts in Markdown that can have the command's files, each with its field in the request.
    func messages(by actor: Actor) -> [(field: String, text: String)] {
        guard actor.role.speaksForCompany, !isFromCustomer else { return [] }
        if actor.role == .integration, case .create = self { return [] }
        return messages
    }

    /// Changes each of `messages`.
    mutating func rewriteMessages(_ change: (String) -> String) {
        switch self {
        case .create(var new):
            new.firstMessage.text = change(new.firstMessage.text)
            self = .create(new)
        case .reply(var message):
            message.text = change(message.text)
            self = .reply(message)
        case .note(let text): self = .note(change(text))
        case .forward(let address, let text, let entry):
            self = .forward(to: address, text: change(text), entry: entry)
        case .sendLater(let text, let time, let resolves):
            self = .sendLater(text: change(text), sendAt: time, resolves: resolves)
        case .requestInfo(let question): self = .requestInfo(question: change(question))
        case .resolve(let note, let message):
            self = .resolve(note: change(note), message: change(message))
        default: break
        }
    }

    private var messages: [(field: String, text: String)] {
        switch self {
        case .create(let new): [("message", new.firstMessage.text)]
        case .reply(let message): [("reply.text", message.text)]
        case .note(let text): [("note.text", text)]
        case .forward(_, let text, _): [("forward.text", text)]
        case .sendLater(let text, _, _): [("send_later.text", text)]
        case .requestInfo(let question): [("request_info.text", question)]
        case .resolve(let note, let message):
            [("resolve.note", note), ("resolve.message", message)]
        default: []
        }
    }
}

extension LastMessageRecord {
    /// The preview on one line, without markup.
    var shownText: String { isMarkdown ? Self.shown(text) : text }

    fileprivate static func shown(_ start: String) -> String {
        // The cut comes before a character of up to four bytes, and the space before it.
        let isCut = start.utf8.count > textBytesMax - 5
        return (isCut ? Markdown(startOfMessage: start) : Markdown(message: start)).excerpt()
    }
}

extension CaseRecord {
    /// The title for staff. One that is the first line of their own note loses its markup.
    var shownTitle: String {
        isTitleInternal && publicAfter == 1 ? LastMessageRecord.shown(title) : title
    }
}

extension String {
    /// Searches for a short literal. Foundation's `contains` compares characters through `NSString`,
    /// which cost 3 % of all the work for a reply.
    func hasBytes(of literal: String) -> Bool {
        var (text, literal) = (self, literal)
        return text.withUTF8 { text in
            literal.withUTF8 { literal in
                text.indices.contains { text[$0...].starts(with: literal) }
            }
        }
    }
}
