import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import Translations
import WordMatch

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
        Language.allForEmails.compactMap { Phrase(acknowledgementSubject($0), .exact) }.map {
            ($0, 0)
        }
    )

    /// Fills in an acknowledgement's template. An empty one selects the standard text.
    static func acknowledgementText(
        _ template: String,
        to customer: Greeting,
        from company: String,
        _ t: Language
    ) -> String {
        guard !template.isEmpty else { return acknowledgement.text(t) }
        return SavedReply.with { $0.text = template }.text(customer: customer, agent: company)
    }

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

    /// Refuses a template with a word in braces that customers would get as it is written.
    static func check(_ template: String, field: String) throws(WireError) {
        let unknown = /\{(?!(?:agent|company|queue)\})[\w\-]{1,40}\}/
        guard let found = template.firstMatch(of: unknown) else { return }
        throw .invalid(
            field,
            "has the unknown placeholder \(found.output): use {agent}, {company} or {queue}"
        )
    }

    /// The name in From. `template` is the setting `sender-name`.
    func sender(_ template: String, _ t: Language) -> String {
        let isPersonal = template.isEmpty || template.contains("{agent}")
        guard !agent.isEmpty || !isPersonal else { return company }
        guard template.isEmpty else { return filling(template) }
        let given = Greeting(agent).firstName
        let firstName = given.isEmpty ? agent : given
        return company.isEmpty ? agent : t("\(firstName) at \(company)")
    }

    /// Fills a signature in. Without an agent the company signs, and only once: every other line
    /// stays. `team` signs if the company has no name either. The template and the result are
    /// Markdown, to which a name adds no markup.
    func signature(_ template: String, team: String) -> String {
        let names = EmailNames(
            agent: agent.escapedAsMarkdown,
            company: company.escapedAsMarkdown,
            queue: queue.escapedAsMarkdown
        )
        return names.signing(template, team: team)
    }

    private func signing(_ template: String, team: String) -> String {
        guard agent.isEmpty, template.contains("{agent}") else { return filling(template) }
        let signer = company.isEmpty ? team : company
        let names = EmailNames(
            agent: signer,
            company: signer,
            queue: queue.isEmpty ? signer : queue
        )
        func isCompanys(_ line: String) -> Bool { names.filling(line).contains(signer) }
        // Markup around the agent's name goes with it, and markup before the next name stays.
        func isMark(_ character: Character) -> Bool { "*_~[".contains(character) }
        let bare = template.replacing(/([*_~]{1,3})\{agent\}\1/, with: "{agent}")
        var lines = bare.split(omittingEmptySubsequences: false) { $0.isNewline }
            .map { String($0) }
        // The company's own line moves up to where a reader expects the name.
        if let own = lines.firstIndex(of: "{agent}"),
            let later = lines[(own + 1)...].firstIndex(where: { names.filling($0) == signer })
        {
            lines.swapAt(own, later)
        }
        let isNamed = lines.contains { isCompanys($0.replacing("{agent}", with: "")) }
        let kept = lines.compactMap { line -> String? in
            guard isNamed, let own = line.firstRange(of: "{agent}") else { return line }
            let (before, after) = (String(line[..<own.lowerBound]), String(line[own.upperBound...]))
            // The words between the two only join them, as in "{agent} at {company}".
            let rest = names.filling(after)
            if let next = rest.firstRange(of: signer) {
                let marks = rest[..<next.lowerBound].reversed().prefix(while: isMark).reversed()
                return before + String(marks) + String(rest[next.lowerBound...])
            }
            // "Your contact: {agent}" needs a name. "Regards, {agent}" and "{agent}, {queue}" don't.
            let endsInComma = before.last(where: { !$0.isWhitespace }) == ","
            if !endsInComma, before.contains(where: { $0.isLetter }) { return line }
            let next = after.drop { !$0.isLetter && !$0.isNumber && $0 != "{" && !isMark($0) }
            let left = before + String(next)
            return left.contains { $0.isLetter } ? left : nil
        }
        return names.filling(kept.joined(separator: "\n"))
    }

    /// Replaces `{agent}`, `{company}` and `{queue}`.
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
            text += value
        }
        text += rest
        while text.last?.isWhitespace == true { text.removeLast() }
        return text
    }
}

extension SystemState {
    /// The name under which customers know a staff member: the display name, else the capitalized
    /// id. Empty for anybody else.
    func publicName(of id: UserID) -> String {
        guard let person = user(id) else { return "" }
        guard person.title.isEmpty else { return person.title }
        let name = id.rawValue.prefix { $0 != "@" }
        return name.prefix(1).uppercased() + name.dropFirst()
    }
}
