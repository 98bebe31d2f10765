import CaseClient

/// The messages between the customer and the contact centre. Internal notes are excluded so that
/// they can't leak into a reply.
struct Conversation {
    /// The maximum number of characters per message in a summary.
    private static let wordsMax = 300
    /// The maximum number of messages sent to the language model. The most recent ones are sent.
    private static let messagesMax = 20
    /// The maximum number of characters per message sent to the language model.
    private static let messageCharactersMax = 4_000

    private struct Message {
        let isCustomers: Bool
        let author: String
        let text: String
    }

    private let title: String
    private var messages: [Message] = []
    /// All past and present owners of the case.
    private(set) var owners: Set<String> = []

    init(of record: Case, _ client: CaseClient) async throws {
        title = record.title
        for try await entry in client.cases.entries(of: record.id) {
            if entry.kind == .assignment, entry.field == "owner" { owners.insert(entry.to) }
            guard entry.kind == .created || entry.kind == .comment, !entry.staffOnly,
                entry.role != .intake || entry.kind == .created
            else { continue }
            let isCustomers = entry.role == .requester || entry.kind == .created
            messages.append(
                Message(isCustomers: isCustomers, author: entry.actor, text: entry.text)
            )
        }
    }

    /// The title, followed by the customer's messages since the last reply.
    var question: String {
        let since = messages.lastIndex { !$0.isCustomers }.map { $0 + 1 } ?? 0
        return ([title] + messages[since...].map(\.text)).joined(separator: "\n")
    }

    /// The conversation formatted as input for a language model.
    var text: String {
        let latest = messages.suffix(Self.messagesMax).map { message in
            "\(message.isCustomers ? "Customer" : "Centre"): \(message.text.prefix(Self.messageCharactersMax))"
        }
        return (["Subject: \(title)"] + latest).joined(separator: "\n\n")
    }

    /// A summary for the person who takes over the case.
    var summary: String {
        messages.map { message in
            "\(message.isCustomers ? "Customer" : message.author): \(message.text.prefix(Self.wordsMax))"
        }.joined(separator: "\n")
    }
}
