import CaseDirectory
import CaseModel
import Mail

/// One end of a phone call. A call is never refused for its numbers, so every text is one of these.
enum CallParty: Equatable {
    /// A number in E.164 format.
    case number(String)
    /// The digits of an extension.
    case inner(String)
    /// The user of a SIP address, or any other text, in lower case.
    case name(String)
    case withheld

    /// The words by which phone systems say that they have no number.
    private static let withheldWords: Set = [
        "", "anonymous", "withheld", "private", "unknown", "restricted", "unavailable",
    ]

    /// Reads `070-123 45 67`, `sip:eva@pbx`, `"Ann" <sip:+46701234567@pbx>` and the like.
    init(_ text: String?, countryCode: String?) {
        var text = Substring(TextHygiene.line(text ?? "", bytesMax: IntakeLimits.urlBytesMax))
        if let start = text.firstIndex(of: "<") { text = text[start...].dropFirst() }
        var user = text.prefix { $0 != "@" && $0 != ";" && $0 != ">" }.lowercased()
        for scheme in ["tel:", "sip:", "sips:"] where user.hasPrefix(scheme) {
            user.removeFirst(scheme.count)
        }
        if Self.withheldWords.contains(user) {
            self = .withheld
        } else if let number = PhoneNumber.normalized(user, countryCode: countryCode) {
            self = .number(number)
        } else if let digits = PhoneNumber.inner(user) {
            self = .inner(digits)
        } else {
            self = .name(TextHygiene.line(user, bytesMax: SystemLimits.staffPhoneBytesMax))
        }
    }

    /// The one spelling of the party. Empty if it is withheld.
    var text: String {
        switch self {
        case .number(let text), .inner(let text), .name(let text): text
        case .withheld: ""
        }
    }

    var address: ContactAddress? {
        switch self {
        case .number(let text), .inner(let text): ContactAddress(kind: .phone, value: text)
        case .name(let name): ContactAddress(kind: .visitor, value: "sip:" + name)
        case .withheld: nil
        }
    }
}
