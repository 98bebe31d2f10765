import Foundation
import TestTraits
import Testing

@testable import Translations

@Suite(.short) struct LanguageTests {
    static let polish = #"""
        # A comment.
        msgid ""
        msgstr ""
        "Plural-Forms: nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && "
        "(n%100<10 || n%100>=20) ? 1 : 2);\n"

        msgid "{1} case"
        msgid_plural "{1} cases"
        msgstr[0] "{1} sprawa"
        msgstr[1] "{1} sprawy"
        msgstr[2] "{1} spraw"

        msgid "{1} assigned it to {2}"
        msgstr "Do {2} "
        "przez \"{1}\""
        msgctxt "verb"
        msgid "Open"
        msgstr "Otwórz"

        #, fuzzy
        msgid "Park"
        msgstr "Guess"

        msgid "Close"
        msgstr ""
        """#

    let t: Language

    init() throws { t = Language(code: "pl", try Catalogue(po: Self.polish)) }

    @Test func aCatalogueChoosesItsOwnPluralForms() {
        let counts = [0, 1, 2, 5, 12, 22]
        #expect(
            counts.map { t("\($0) case", "\($0) cases", count: $0) }
                == ["0 spraw", "1 sprawa", "2 sprawy", "5 spraw", "12 spraw", "22 sprawy"]
        )
        #expect(
            [1, 2].map { Language.english("\($0) case", "\($0) cases", count: $0) }
                == ["1 case", "2 cases"]
        )
    }

    @Test func valuesMayChangePlacesAndKeepTheirBraces() {
        #expect(t("\("{2}") assigned it to \("Eva")") == #"Do Eva przez "{2}""#)
    }

    @Test func aTextWithoutAFinishedTranslationStaysEnglish() {
        #expect(
            [t("Open", context: "verb"), t("Open"), t("Park"), t("Close")] == [
                "Otwórz", "Open", "Park", "Close",
            ]
        )
    }

    @Test func theBrowsersFirstKnownLanguageWins() {
        #expect(Language.accepted("fi, sv-FI;q=0.8, en;q=0.5")?.code == "sv")
        #expect(Language.accepted("en-GB,sv")?.code == "en")
        #expect(Language.accepted("fi") == nil)
        // Only the header's start is read.
        #expect(Language.accepted(String(repeating: "fi,", count: 10_000) + "sv") == nil)
    }

    @Test func someLanguagesAreOnlyForEmails() throws {
        let t = try #require(Language.forEmails("de"))
        #expect(t("We have received your message") == "Ihre Nachricht ist angekommen")
        #expect(Language.named("de") == nil)
    }

    @Test(arguments: ["", "n ?", "(n", "n + 1", "n ? 1", String(repeating: "(", count: 100_000)])
    func aBrokenFormulaIsRefused(formula: String) {
        #expect(PluralRule(formula) == nil)
    }

    @Test func aBrokenFileIsNamedAndTheOthersLoad() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try Data(Self.polish.utf8).write(to: folder.appending(path: "pl.po"))
        try Data("msgid \"a\"\nmsgstr b".utf8).write(to: folder.appending(path: "de.po"))
        let (languages, errors) = Language.load(from: folder.path)
        #expect(languages.map(\.code) == ["en", "pl", "sv"])
        #expect(errors == ["\(folder.path)/de.po: line 2 is not a line of a .po file"])
    }
}
