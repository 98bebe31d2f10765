import CaseAPI
import CaseModel
import RPC

/// Implements the calls of `casecluster.v1.Assistant` that match questions with articles.
struct SuggestionService: Sendable {
    static let name = "casecluster.v1.Assistant"

    let context: ServiceContext

    func register(in router: inout RPCRouter) {}
}

/// The readers of suggestions. It selects the articles from which everything is computed.
enum Readers: Sendable {
    /// Public articles alone.
    case customers
    /// All articles.
    case staff
}

extension ServiceContext {
    /// Suggests articles for a question. Any text is valid.
    func suggest(
        _ text: String,
        to audience: Readers,
        limit: Int = 3,
        withText: Bool = false
    ) async throws -> Suggestions {
        Suggestions()
    }
}
