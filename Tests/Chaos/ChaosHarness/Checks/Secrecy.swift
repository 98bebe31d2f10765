/// Checks that responses to requesters contain no staff-only text.
enum Secrecy {
    /// Returns a violation for each text that contains `mark`. `texts` holds all responses to a
    /// requester, as text.
    static func violations(of id: String, _ texts: [String], mark: String) -> [Violation] {
        texts.filter { $0.contains(mark) }.map {
            Violation(
                check: "requesters see no notes",
                subject: "case \(id)",
                message: "a requester was shown what is for staff alone",
                operations: [String($0.prefix(300))]
            )
        }
    }
}
