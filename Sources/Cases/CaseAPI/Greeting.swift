/// The names by which a message may address a customer. Each is empty if there is any doubt, since
/// "Hi," offends nobody, and "Hi Dr.," does.
public struct Greeting: Hashable, Sendable {
    /// The name for `{customer}`, with the given name first. It may be a company's.
    public var name = ""
    /// The given name, for `{first_name}`.
    public var firstName = ""

    /// Longer names are messages.
    private static let bytesMax = 100
    private static let wordsMax = 5
    private static let firstNameLengthMax = 24

    /// Greets without a name.
    public init() {}

    /// Greets a case's customer by the name in their profile, or else by the name on the case.
    ///
    /// An unverified customer gets no name. A stranger may have typed the one on the case, and must
    /// not learn the one in the profile.
    public init(of record: Case, profileName: String) {
        let known = profileName.isEmpty ? record.requester.name : profileName
        self.init(record.isUnverified ? "" : known)
    }

    /// Reads a name as people and mail programs write it, such as "Berg, Ann (IT)", "Dr. Ann Berg"
    /// or "ANN BERG".
    ///
    /// Anybody can write a link as the name beside a stranger's address, and a bulk reply leaves
    /// unread. A name with markup, an address or a domain in it therefore counts as none.
    public init(_ written: String) {
        guard written.utf8.count <= Self.bytesMax,
            !written.contains(/[\[\]*@\/:<>{}]|\.\p{L}{2}/),
            let (words, isTurned) = Self.words(of: written)
        else { return }
        let keys = words.map(Self.key)
        guard !keys.contains(where: { Self.roles.contains($0) }) else { return }
        let isCompany = keys.contains { Self.companies.contains($0) } || written.contains("&")
        name = words.map { isCompany ? $0 : Self.calmed($0) }.joined(separator: " ")
        guard !isCompany, words.count <= Self.wordsMax else { return }
        firstName = Self.givenName(among: words, isTurned: isTurned) ?? ""
    }

    /// Returns the words of the name alone, and whether they were written as "Last, First". Nil if
    /// it is unclear which part is the name.
    private static func words(of written: String) -> (words: [String], isTurned: Bool)? {
        let plain = written.replacing(/\([^()]*\)/, with: " ")
        let sides = plain.split(separator: /\s(?:[-–—]|via|at|from|på|från|hos)\s|\|/)
        let parts: [[String]] = (sides.first ?? "").split(separator: ",").map { part in
            part.split(whereSeparator: { $0.isWhitespace }).map { trimmed($0) }
                .filter { word in word.contains { $0.isLetter } }
        }
        guard let first = parts.first, !first.isEmpty else { return nil }
        // A single word before a bar is as often a company as a person.
        if sides.count > 1, parts.count == 1, first.count == 1 { return nil }
        let rest = parts.dropFirst().filter { part in
            !part.isEmpty && !part.contains { isAddition(key($0)) }
        }
        guard let second = rest.first else {
            return parts.count > 1 && first.count == 1 ? nil : (first, false)
        }
        // "Garcia Lopez, Maria" and "Ann Berg, Tallvik" look alike.
        let family = first.filter { !particles.contains(key($0)) && !suffixes.contains(key($0)) }
        return family.count == 1 && rest.count == 1 ? (second + first, true) : nil
    }

    private static func givenName(among all: [String], isTurned: Bool) -> String? {
        var words = Array(all.drop { titles.contains(key($0)) })
        let hasTitle = words.count < all.count
        while words.count > 1, suffixes.contains(key(words[words.count - 1])) { words.removeLast() }
        guard var word = words.first, !words.contains(where: { joiners.contains(key($0)) })
        else { return nil }
        if words.count == 1 {
            // "Dr. Berg" is a family name, "IKEA" a company, and "jsmith" an account.
            guard !hasTitle, !isCapitals(word), word.first?.isUppercase == true else { return nil }
        } else if !isTurned {
            // "BERG Ann" marks the family name, and "JR Smith" has initials.
            if isCapitals(word), let other = words.first(where: { !isCapitals($0) }) {
                guard word.count > 3, !word.contains("."), words.count == 2 else { return nil }
                word = other
            } else if mayBeFamilyName(key(word)) {
                return nil
            }
        }
        // Scripts without capitals have other orders of names, and other forms of address.
        let isWord = word.allSatisfy { $0.isCased || "-'’".contains($0) }
        guard isWord, (2...firstNameLengthMax).contains(word.count), !particles.contains(key(word)),
            !word.hasSuffix("'s"), !word.hasSuffix("’s"),
            !isCapitals(word) || word.contains(where: { "AEIOUY".contains($0) || !$0.isASCII })
        else { return nil }
        return word == word.lowercased() || isCapitals(word) ? capitalized(word) : word
    }

    private static func isAddition(_ key: String) -> Bool {
        suffixes.contains(key) || companies.contains(key) || roles.contains(key)
            || jobs.contains(key)
    }

    /// True for family names that their bearers often write first.
    private static func mayBeFamilyName(_ key: String) -> Bool {
        leadingFamilyNames.contains(key) || familyEndings.contains { key.hasSuffix($0) }
    }

    /// Removes quotation marks and ornaments around a word.
    private static func trimmed(_ word: Substring) -> String {
        var word = word.drop { !$0.isLetter && !$0.isNumber }
        while let last = word.last, !last.isLetter, !last.isNumber, last != "." {
            word.removeLast()
        }
        return String(word)
    }

    private static func key(_ word: String) -> String { word.lowercased().filter { $0 != "." } }

    private static func isCapitals(_ word: String) -> Bool {
        word.contains { $0.isUppercase } && !word.contains { $0.isLowercase }
    }

    /// Takes a word out of capitals, unless it may be initials.
    private static func calmed(_ word: String) -> String {
        let isWord = word.count > 2 && !word.contains(".") && !suffixes.contains(key(word))
        return isWord && isCapitals(word) ? capitalized(word) : word
    }

    private static func capitalized(_ word: String) -> String {
        var (text, isStart) = ("", true)
        for letter in word {
            text += isStart ? letter.uppercased() : letter.lowercased()
            isStart = !letter.isLetter
        }
        return text
    }

    // MARK: Words that are no given names

    private static func list(_ text: String) -> Set<String> {
        Set(text.split(whereSeparator: { $0.isWhitespace }).map { String($0) })
    }

    private static let titles = list(
        """
        mr mrs ms miss mx mister madam madame dr doctor doktor prof professor sir dame lord lady rev
        reverend fr father pastor rabbi imam sister capt captain col maj lt sgt gen hon judge herr
        frau fru fröken hr mme mlle monsieur sr sra srta señor señora sig dott dottssa ing dipl-ing
        mag med drs ir dhr mevr pan pani mgr adv advokat eng engr shri smt
        """
    )
    private static let suffixes = list(
        "jr sr ii iii iv phd md dds esq mba msc bsc cpa rn pmp cfa llm obe mbe"
    )
    private static let jobs = list(
        """
        ceo cfo cto coo vd vp it hr manager director president founder assignee chef engineer
        consultant assistant head marketing
        """
    )
    private static let particles = list(
        "van von der den de del della di da dos du la le af av ten ter al el bin abu st the"
    )
    private static let joiners = list("and och und et og family familjen familie")
    private static let companies = list(
        """
        ab hb kb aps asa oy oyj gmbh ag kg bv nv sarl sas srl spa ltd limited llc llp plc inc corp
        corporation co company group gruppen holding holdings partners solutions services systems
        technologies consulting studio agency bank shop store hotel restaurant clinic university
        universitet school skola council kommun region förening brf foundation ооо
        """
    )
    private static let roles = list(
        """
        info information support help helpdesk desk service customer customers kund kundtjänst
        kundservice kundenservice sales billing accounts accounting account invoice invoices faktura
        finance payroll ekonomi order orders purchasing inköp admin administrator administration
        office kontor reception contact kontakt team department dept staff noreply no-reply reply
        donotreply do-not-reply notification notifications newsletter mail mailer-daemon email
        postmaster webmaster root system test user guest gäst visitor besökare caller nobody none
        null unknown okänd anonymous anonym private withheld hi hello hej iphone ipad
        """
    )
    private static let leadingFamilyNames = list(
        """
        wang li zhang liu chen yang huang zhao wu zhou xu zhu wong chan park choi nguyen nguyễn tran
        trần pham phạm lê hoang hoàng huynh huỳnh nagy kovács tóth szabó horváth sato suzuki tanaka
        takahashi watanabe yamada yamamoto
        """
    )
    private static let familyEndings = [
        "ов", "ев", "ёв", "ин", "ова", "ева", "ёва", "кина", "ский", "ская", "енко", "чук", "sson",
    ]
}
