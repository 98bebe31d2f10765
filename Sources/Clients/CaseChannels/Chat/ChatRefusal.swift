import CaseClient
import Hummingbird
import Translations

/// Tells the frame why a request failed. The status tells it what to do:
/// - 401: the token has ended; forget the chat. With the field `email`, it continues by email. With
///   `ended`, nothing of it may stay on the screen.
/// - 429: keep the line, and send it again after `Retry-After`.
/// - 503: the outcome is unknown; repeat the request with the same key.
/// - Any other: the request had no effect; give the text back to the visitor.
struct ChatRefusal: Encodable {
    /// A sentence for the visitor.
    let error: String
    let field: String
    /// The queue's email address, as another way to reach the company. May be empty.
    var email = ""

    init(_ cause: CaseClientError, _ t: Language) {
        // A chat that went on by email is not found, and names that field too.
        let isAddress = cause.field.hasSuffix("email") && cause.code != .notFound
        field = isAddress ? "address" : cause.fieldName
        error =
            switch cause.kind {
            case .visitorLimit where cause.field == "visitor-lines":
                t("That is a lot of messages at once. Yours will be sent in a moment.")
            case .visitorLimit where cause.field == "visitor-cases":
                t("Too many chats were started from your network. Try again in a few minutes.")
            case .visitorLimit where cause.field == "widget-cases":
                t("Your first message still waits for review. This one will be sent after that.")
            case .visitorLimit:
                t("Your message was not sent: our chat is very busy right now. Try again later.")
            case _ where isAddress: t("Enter an email address such as name@example.com.")
            case _ where cause.field == "identity":
                t("Your sign-in has expired. Reload the page, or send again to chat as a guest.")
            case .tooLong, .tooLarge: t("This is too long to send. Please shorten it.")
            case .quotaExceeded:
                t("There is no room for this attachment right now. Send your message without it.")
            case .wrongStatus, .alreadyDone: t("The conversation has moved on in the meantime.")
            case .rateLimited: t("Too many requests. Wait a minute and try again.")
            default: t("That could not be sent. Please try again.")
            }
    }

    static func status(of error: CaseClientError, hasToken: Bool) -> HTTPResponse.Status {
        guard !error.outcomeUnknown else { return .serviceUnavailable }
        return switch error.code {
        case _ where [.visitorLimit, .rateLimited].contains(error.kind): .tooManyRequests
        case .unauthenticated: .unauthorized
        // An attachment can be missing too, and that must not end the chat.
        case .notFound: hasToken && error.field != "attachment" ? .unauthorized : .notFound
        case .permissionDenied: .forbidden
        case .invalidArgument: .badRequest
        case .aborted, .failedPrecondition, .alreadyExists: .conflict
        case _ where error.refused || error.kind == .quotaExceeded: .conflict
        default: .serviceUnavailable
        }
    }
}
