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

    /// The words by which phone systems say that they have no number. Some carriers spell them on
    /// the keypad, which may give a number that exists.
    private static let withheldWords: Set<String> = [
        "", "anonymous", "withheld", "private", "unknown", "restricted", "unavailable", "blocked",
        "266696687", "8656696", "7378742833", "86282452253", "2562533",
    ]

    /// Reads `070-123 45 67`, `sip:eva@pbx`, `"Ann" <sip:+46701234567@pbx>` and the like.
    init(_ text: String?, countryCode: String?) {
        var text = Substring(TextHygiene.line(text ?? "", bytesMax: IntakeLimits.urlBytesMax))
        if let start = text.firstIndex(of: "<") { text = text[start...].dropFirst() }
        var user = text.prefix { $0 != "@" && $0 != ";" && $0 != ">" }.lowercased()
        for scheme in ["tel:", "sip:", "sips:"] where user.hasPrefix(scheme) {
            user.removeFirst(scheme.count)
        }
        if Self.withheldWords.contains(String(user.drop { $0 == "+" })) {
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

    /// The number, if it is a valid one. Any other party may be many people, or can't be called.
    var validNumber: String? {
        guard case .number(let number) = self, PhoneNumber.isValid(number) else { return nil }
        return number
    }

    /// The address of the help desk's end of a call.
    var recipient: ContactAddress? {
        self == .withheld ? nil : ContactAddress(kind: .phone, value: text)
    }

    /// The address of the customer's end. Without a valid number, it stands for this call alone.
    func sender(ofCall id: String) -> ContactAddress {
        validNumber.map { ContactAddress(kind: .phone, value: $0) }
            ?? ContactAddress(kind: .visitor, value: "call:" + id)
    }
}
