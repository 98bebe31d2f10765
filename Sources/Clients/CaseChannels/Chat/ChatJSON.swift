import CaseClient
import CommonMark
import Foundation
import Hummingbird
import NIOCore

/// An event of the frame's stream.
protocol ChatEvent: Encodable {
    var type: String { get }
}

/// An event without content: `typing`, or `ping`, which shows that the connection is alive.
struct ChatSignal: ChatEvent {
    let type: String
    /// The name under which customers know the person who types.
    var name: String?
}

/// A line of the visitor's or of staff.
struct ChatLineEvent: ChatEvent {
    struct File: Encodable {
        let name: String
        let bytes: UInt64
        let isPicture: Bool
    }

    /// A larger picture is offered as a file, because the frame fetches each picture at once.
    private static let pictureBytesMax = 5 << 20

    let type = "line"
    let number: UInt64
    let version: UInt64
    /// Milliseconds since 1970.
    let at: Int64
    let mine: Bool
    /// The name of a member of staff. Empty if they have none, since their user name is internal.
    let name: String
    let isAI: Bool
    /// True for a line of the built-in AI agent's, which is never the reply that the visitor waits for.
    let isBuiltIn: Bool
    let text: String
    /// A formatted reply, as HTML that is safe to embed. Otherwise empty. An `img` has the position
    /// of its file, starting at 1, in `data-attachment`.
    let html: String
    let files: [File]
    /// The article that an AI agent quotes. `html` is its text.
    var article: ChatArticle?
    /// The articles that an AI agent offers. They open in the frame.
    var offered: [ChatArticle] = []

    /// Nil for an entry that is no message.
    init?(_ entry: Entry) {
        guard [.created, .reply].contains(entry.kind),
            !entry.text.isEmpty || !entry.attachments.isEmpty
        else { return nil }
        (number, version, at, text) = (
            entry.number, entry.version, entry.createdAtMs, entry.shownText
        )
        mine = entry.role == .requester || entry.kind == .created
        isAI = entry.role == .aiAgent
        isBuiltIn = entry.author.id == UserID.assistant.rawValue
        name = mine ? "" : isBuiltIn ? "" : entry.author.name
        if isAI, !entry.isRedacted, let use = entry.articles {
            article = use.article.map { ChatArticle(id: $0.slug, title: $0.title) }
            offered = use.offered.map { ChatArticle(id: $0.slug, title: $0.title) }
        }
        html = mine ? "" : article == nil ? entry.html : ChatArticle.html(of: entry.text)
        files = entry.attachments.map {
            let isPicture = $0.contentType.hasPrefix("image/") && $0.size <= Self.pictureBytesMax
            return File(name: $0.fileName, bytes: $0.size, isPicture: isPicture)
        }
    }
}

/// A public article, as the frame lists or shows it.
struct ChatArticle: Encodable {
    let id: String
    let title: String
    /// The path of its page in the help center.
    let path: String
    /// Its text as HTML that is safe to embed, if the visitor has asked to read it.
    let html: String?

    init(id: String, title: String, html: String? = nil) {
        (self.id, self.title, path) = (id, title, HelpLink.path(of: id))
        self.html = html
    }

    /// The article's title is the frame's second level of headings.
    static func html(of markdown: String) -> String { Markdown(markdown).html(topHeading: 3) }
}

/// The facts of a case that decide which questions the frame asks.
struct ChatStateEvent: ChatEvent {
    let type = "state"
    /// The case's number as people read it, such as `#104217`.
    let caseNumber: String
    let hasEnded: Bool
    let isMerged: Bool
    /// True if a later case continues this one. Another device may have begun it.
    let hasFollowUp: Bool
    /// The number of the last entry that the visitor has seen, on any device.
    let seenThrough: UInt64
    let hasAddress: Bool
    /// True while the built-in AI agent has the chat.
    let isWithAI: Bool
    /// True if the chat has an assignee, or somebody is available to take it. Nil if unknown.
    var isStaffed: Bool?
    /// The visitor's possible actions, as in `Case.actions`.
    let actions: [String]

    init(_ record: Case) {
        caseNumber = record.number.description
        hasEnded = record.status == .closed || record.status == .archived
        isMerged = record.isMerged
        hasFollowUp = record.links.contains { $0.kind == .followedUpBy }
        seenThrough = record.chat?.seenThrough ?? 0
        hasAddress = record.chat?.hasEmail == true
        isWithAI = !hasEnded && record.assignee == UserID.assistant.rawValue
        isStaffed = record.assignee.isEmpty ? nil : true
        // The chat asks once for each resolution.
        actions = record.actions.filter { $0 != "rate" || record.satisfactionRating == nil }
    }
}

/// The response to a line, or to the question for a person's chat. `token` is set if the line began a
/// case, or the person has a chat.
struct ChatReceipt: Encodable {
    let `case`: String
    let version: UInt64
    let token: String?
    /// True if that case waits for review.
    let suspended: Bool
    /// The site's ID of the user, or empty for a guest.
    let signedAs: String

    init(_ receipt: VisitorReceipt) {
        (self.case, version) = (receipt.idText, receipt.version)
        token = receipt.token.isEmpty ? nil : receipt.token
        (suspended, signedAs) = (receipt.suspended, receipt.signedAs)
    }
}

extension Encodable {
    /// Encodes the value as JSON on one line.
    func json() throws -> ByteBuffer {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .withoutEscapingSlashes
        return ByteBuffer(bytes: try encoder.encode(self))
    }
}

extension Response {
    init(json value: some Encodable, status: HTTPResponse.Status = .ok) throws {
        self.init(
            status: status,
            headers: [.contentType: "application/json"],
            body: ResponseBody(byteBuffer: try value.json())
        )
    }
}
