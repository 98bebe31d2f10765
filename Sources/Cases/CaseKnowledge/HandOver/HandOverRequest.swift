/// The reason for which a customer's own words send a case to a person.
///
/// The phrases are generous. A false hit costs an agent one question that the AI agent could have
/// answered, while a miss keeps a customer from the person whom they asked for.
package enum HandOverRequest: Sendable, Hashable, CaseIterable {
    /// The customer asks for a person or a call, or objects to a program.
    case person
    /// The customer threatens with a lawyer, a court or an authority.
    case legal
    /// The customer calls the matter urgent.
    case urgent

    /// Only the start of a message is read, so that the cost is bounded.
    package static let readBytesMax = 16 << 10
    /// In a message of at most this many words, "Support" or "Manager" alone is a request. In a
    /// longer one it is a greeting or a signature.
    private static let shortWordsMax = 8

    /// Returns the first reason that an English or Swedish message gives, or nil. The caller leaves
    /// out quoted emails.
    package init?(in message: String) {
        guard let first = Self.all(in: message).first else { return nil }
        self = first
    }

    /// Returns each reason that the message gives, in the order of the cases.
    package static func all(in message: String) -> [HandOverRequest] {
        let bytes = message.utf8.prefix(Self.readBytesMax)
        let found = Self.spelling.clauses(of: bytes)
        // In one line of a chat, "Feel free to call me" is meant.
        let isLetter = bytes.split(separator: 0x0A, maxSplits: 2).count > 2
        let clauses = found.filter {
            Self.unmistakable.occur(in: $0)
                || !Self.asides.occur(in: $0) && !(isLetter && Self.courtesies.occur(in: $0))
        }
        let isShort = found.reduce(0) { $0 + $1.count } <= Self.shortWordsMax
        func asks(_ clause: [String]) -> Bool {
            Self.asking.occur(in: clause) || isShort && Self.askingTersely.occur(in: clause)
                || Self.mentioning.occur(in: clause) && !Self.dealings.occur(in: clause)
        }
        return allCases.filter { request in
            switch request {
            case .person: clauses.contains(where: asks)
            case .legal: clauses.contains(where: Self.threatening.occur)
            case .urgent: clauses.contains(where: Self.hurrying.occur)
            }
        }
    }
}
