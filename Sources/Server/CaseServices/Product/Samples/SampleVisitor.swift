import CaseModel

/// The script of a made-up visitor of the chat.
struct SampleVisitor: Sendable {
    /// Chats with a person from the start.
    static let tom = SampleVisitor(
        sample: Sample(name: "tom.okafor", age: nil),
        name: "Tom Okafor",
        title: "The technician never came",
        question: "The technician never came. I took the morning off, and nobody even called.",
        toAgent:
            "Thank you. I am at home all day on Thursday. Can the technician call half an hour ahead?"
    )

    /// The visitors whom the AI agent answers. It helps the first, and escalates the second's chat.
    static let ofAssistant = [
        SampleVisitor(
            sample: Sample(name: "nora.haddad", age: nil),
            name: "Nora Haddad",
            title: "Forgotten Wi-Fi password",
            question: "Hi! I have forgotten our wifi password. Where can I find it?",
            toAssistant: .acceptSolution()
        ),
        SampleVisitor(
            sample: Sample(name: "omar.silva", age: nil),
            name: "Omar Silva",
            title: "Weak signal upstairs",
            question: "The signal is weak upstairs, and my video calls freeze.",
            toAssistant: .reply(.init(text: "I have tried all that. Can I talk to a person?")),
            toAgent:
                "Thanks. The router is in the hall, and I work in the attic. I would like to borrow an extender."
        ),
    ]

    let sample: Sample
    let name: String
    let title: String
    let question: String
    /// The reaction to the AI agent's answer. Nil if the chat goes to people at once.
    var toAssistant: CaseAction?
    /// The answer to a person's first reply. Nil if the visitor is gone by then.
    var toAgent: String?
}
