// Text labels for enum values, used in the protocol, the command line, the audit log and the UI.
// English labels are in kebab case. Swedish labels use the terms of Swedish contact centres. Stored
// data always uses raw values, not labels.

extension CaseStatus {
    private static let labels = Labels<CaseStatus>()

    /// The status's label, such as `new` or `escalated`.
    package var label: String { Self.labels[self] }

    /// Parses a label. Returns nil if it is unknown.
    package init?(label: String) { self.init(label, \.label) }

    /// The term used in Swedish contact centres.
    package var swedish: String {
        switch self {
        case .new: "Nytt"
        case .escalated: "Eskalerat"
        case .assigned: "Tilldelat"
        case .open: "Öppet"
        case .parked: "Parkerat"
        case .pending: "Väntar"
        case .resolved: "Löst"
        case .closed: "Stängt"
        case .archived: "Arkiverat"
        case .deleted: "Raderat"
        }
    }
}

extension Role {
    private static let labels = Labels<Role>()

    /// The role's label, such as `requester` or `ai-agent`.
    package var label: String { Self.labels[self] }

    /// Parses a label. Returns nil if it is unknown.
    package init?(label: String) { self.init(label, \.label) }

    /// The term used in Swedish contact centres.
    package var swedish: String {
        switch self {
        case .requester: "Begärande"
        case .agent: "Agent"
        case .supervisor: "Supervisor"
        case .reviewer: "Granskare"
        case .aiAgent: "AI-agent"
        case .admin: "Administratör"
        case .system: "System"
        case .intake: "Kanal"
        }
    }
}

extension Priority {
    private static let labels = Labels<Priority>()

    /// The priority's label: `low`, `normal`, `high` or `urgent`.
    package var label: String { Self.labels[self] }

    /// Parses a label. Returns nil if it is unknown.
    package init?(label: String) { self.init(label, \.label) }

    /// The term used in Swedish contact centres.
    package var swedish: String {
        switch self {
        case .low: "Låg"
        case .normal: "Normal"
        case .high: "Hög"
        case .urgent: "Brådskande"
        }
    }
}

extension Channel {
    private static let labels = Labels<Channel>()

    /// The channel's label: `email`, `chat`, `call` or `api`.
    package var label: String { Self.labels[self] }

    /// The term used in Swedish contact centres.
    package var swedish: String {
        switch self {
        case .email: "E-post"
        case .chat: "Chatt"
        case .call: "Samtal"
        case .api: "API"
        }
    }
}

extension ServicePromise {
    private static let labels = Labels<ServicePromise>()

    /// The service level's label: `first-answer`, `next-answer` or `solution`.
    package var label: String { Self.labels[self] }

    /// Parses a label. Returns nil if it is unknown.
    package init?(label: String) { self.init(label, \.label) }
}

extension LinkKind {
    private static let labels = Labels<LinkKind>()

    /// The link kind's label: `follow-up-of`, `related-to` or `followed-up-by`.
    package var label: String { Self.labels[self] }

    /// Parses a label. Returns nil if it is unknown.
    package init?(label: String) { self.init(label, \.label) }
}

extension CaseIterable {
    /// Finds the enum case with the given label.
    init?(_ label: String, _ labelOf: (Self) -> String) {
        guard let found = Self.allCases.first(where: { labelOf($0) == label }) else { return nil }
        self = found
    }
}

/// Caches the labels of an enum's values. Every response needs labels, and computing them by
/// reflection is slow.
struct Labels<Value: CaseIterable & Hashable & Sendable>: Sendable {
    private let texts = Dictionary(
        uniqueKeysWithValues: Value.allCases.map { ($0, kebab("\($0)")) }
    )

    subscript(_ value: Value) -> String { texts[value] ?? "" }
}

/// Converts camel case to kebab case: `aiAgent` becomes `ai-agent`.
private func kebab(_ camel: String) -> String {
    var text = ""
    for character in camel {
        if character.isUppercase { text += "-" }
        text += character.lowercased()
    }
    return text
}
