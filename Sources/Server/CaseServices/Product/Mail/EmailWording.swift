import CaseDirectory
import CaseModel
import Primitives
import Translations

extension Language {
    /// Writes out a date that has the form 2026-12-31.
    func day(_ date: some StringProtocol) -> String {
        let numbers = date.split(separator: "-").compactMap { Int($0) }
        guard numbers.count == 3 else { return String(date) }
        let (t, year, day) = (self, String(numbers[0]), String(numbers[2]))
        // Each month has its own phrase, because some languages inflect the name.
        return switch numbers[1] {
        case 1: t("\(day) January \(year)")
        case 2: t("\(day) February \(year)")
        case 3: t("\(day) March \(year)")
        case 4: t("\(day) April \(year)")
        case 5: t("\(day) May \(year)")
        case 6: t("\(day) June \(year)")
        case 7: t("\(day) July \(year)")
        case 8: t("\(day) August \(year)")
        case 9: t("\(day) September \(year)")
        case 10: t("\(day) October \(year)")
        case 11: t("\(day) November \(year)")
        default: t("\(day) December \(year)")
        }
    }
}

extension ClusterSettings {
    /// The language with `code` if there is a translation, else the company's language.
    func language(preferring code: String?) -> Language {
        code.flatMap(Language.forEmails) ?? .named(language) ?? .english
    }
}

extension SystemState {
    /// The language of an email to a person whose own language has `code`, if that is known.
    func language(preferring code: String?) -> Language { settings.language(preferring: code) }
}

/// The texts that customers get without anybody typing them.
enum AutomaticText: String, CaseIterable {
    /// Confirms the email that created a case.
    case acknowledgement
    /// Is sent once while the case waits for the customer, unless the queue has its own.
    case reminder
    /// Follows an AI agent's reply that no person has reviewed.
    case aiDisclosure

    static func acknowledgementSubject(_ t: Language) -> String {
        t("We have received your message")
    }

    /// True if a subject repeats that of an acknowledgement, as an autoresponder's often does.
    static func echoesAcknowledgement(_ subject: String) -> Bool {
        var isFound = false
        acknowledgementSubjects.search([subject]) { _ in isFound = true }
        return isFound
    }

    private static let acknowledgementSubjects = PhraseSet(
        Language.allForEmails.map { (acknowledgementSubject($0), 0) }
    )

    func text(_ t: Language) -> String {
        switch self {
        case .acknowledgement:
            t("Thank you for your message. We have received it and will reply as soon as we can.")
                + "\n\n" + t("If you want to add something, reply to this email.")
        case .reminder:
            t("We are waiting for your reply before we can continue. Just reply to this email.")
        case .aiDisclosure:
            t("An AI agent wrote this reply, not a person. To reach a person, reply to this email.")
        }
    }
}

/// The names in an email: its sender, and the placeholders of its signature.
struct EmailNames {
    /// The author's display name. Empty if no person wrote the email.
    var agent: String
    var company: String
    var queue: String

    /// The name in From. `template` is the setting `sender-name`.
    func sender(_ template: String, _ t: Language) -> String {
        let isPersonal = template.isEmpty || template.contains("{agent}")
        guard !agent.isEmpty || !isPersonal else { return company }
        guard template.isEmpty else { return filling(template) }
        let firstName = String(agent.prefix { $0 != " " })
        return company.isEmpty ? agent : t("\(firstName) at \(company)")
    }

    /// Replaces `{agent}`, `{company}` and `{queue}`. Without an agent, the company stands for all
    /// from `{agent}` to the next `{company}`, so that it signs once.
    func filling(_ template: String) -> String {
        var (text, rest) = ("", template[...])
        while let start = rest.firstIndex(of: "{") {
            text += rest[..<start]
            rest = rest[start...]
            let values = [("{agent}", agent), ("{company}", company), ("{queue}", queue)]
            guard let (name, value) = values.first(where: { rest.hasPrefix($0.0) }) else {
                text.append(rest.removeFirst())
                continue
            }
            rest = rest.dropFirst(name.count)
            guard name == "{agent}", agent.isEmpty else {
                text += value
                continue
            }
            text += company
            if let next = rest.firstRange(of: "{company}") { rest = rest[next.upperBound...] }
        }
        text += rest
        while text.last?.isWhitespace == true { text.removeLast() }
        return text
    }
}

extension SystemState {
    /// The name under which customers know a staff member: the display name, else the capitalized
    /// id. Empty for anybody else.
    func publicName(of id: PrincipalID) -> String {
        guard let person = principal(id) else { return "" }
        guard person.title.isEmpty else { return person.title }
        let name = id.rawValue.prefix { $0 != "@" }
        return name.prefix(1).uppercased() + name.dropFirst()
    }
}
