import WebPages

/// A choice that the customer has made by a link in a solution's email. The link only shows it on the
/// case's page, where a button confirms it, because mail scanners open links too.
enum EmailChoice: Equatable, Sendable {
    case works
    case fails
    /// From 1 to 5.
    case rating(Int)

    static let all: [EmailChoice] = [.works, .fails] + (1...5).map { EmailChoice.rating($0) }

    /// The path of the email's link.
    var path: String {
        switch self {
        case .works: "/case/works"
        case .fails: "/case/fails"
        case .rating(let number): "/case/rate/\(number)"
        }
    }

    /// The query of the case's page.
    var query: String {
        switch self {
        case .works: "answer=works"
        case .fails: "answer=fails"
        case .rating(let number): "rating=\(number)"
        }
    }

    init?(_ query: FormValues) {
        let given = ["answer=\(query["answer"])", "rating=\(query["rating"])"]
        guard let found = Self.all.first(where: { given.contains($0.query) }) else { return nil }
        self = found
    }
}
