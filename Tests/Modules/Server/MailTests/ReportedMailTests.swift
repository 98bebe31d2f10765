import Foundation
import Mail
import TestTraits
import Testing

/// Regression tests for emails that were once parsed incorrectly.
@Suite(.short, .enabled(if: ReportedMail.isThere, "needs the folder that CASECLUSTER_SHARED names"))
struct ReportedMailTests {
    @Test(arguments: ReportedMail.texts)
    func text(file: String, text: String) throws {
        #expect(try ReportedMail.contact(file).text == text)
    }

    @Test func sendersAndAutomaticMailAreRecognized() throws {
        for file in ["01-answer-through-a-group", "02-answer-from-their-ticket-system"] {
            let contact = try ReportedMail.contact(file)
            #expect(contact.automatic == .none && !contact.allowsAutomaticAnswer, "\(file)")
        }
        #expect(try ReportedMail.contact("05-out-of-office-after-the-end").automatic == .autoReply)
        let form = try ReportedMail.contact("04-contact-form").sender
        #expect(form.displayName == "Karin Ek")
        #expect(form.address.value == "karin@kund.example")
        #expect(try ReportedMail.contact("43-from-with-a-blank").sender.displayName == "Karin Ek")
        let nobodys = try ReportedMail.contact("55-address-with-two-ats").sender.address.value
        #expect(nobodys == "foo@bar@kund.example", "no answer can go there")
        for file in ["41-no-from", "42-from-is-a-number"] {
            #expect(throws: IntakeError.noSender, "\(file)") { try ReportedMail.contact(file) }
        }
    }

    /// Every email in the folder, including a newly added one, must have an expected result in this
    /// file.
    @Test func everyFixtureHasAnExpectedResult() throws {
        let known = Set(ReportedMail.texts.map(\.0) + ReportedMail.others)
        let files = try FileManager.default.contentsOfDirectory(
            atPath: try #require(ReportedMail.folder).path
        )
        let mails = files.filter { $0.hasSuffix(".eml") }.map { String($0.dropLast(4)) }
        #expect(known.symmetricDifference(mails).isEmpty)
    }

    @Test func titlesAndFiles() throws {
        let unmarked = try ReportedMail.contact("52-russian-without-any-label")
        #expect(unmarked.title == "Лифт не работает")
        let russian = try ReportedMail.contact("30-russian-subject-unmarked")
        #expect(russian.title == "Лифт не работает")
        let files = try ReportedMail.contact("40-files-without-names").attachments
        #expect(files.map(\.fileName) == ["Skadan i trapphuset.jpg"])
        let invitation = try ReportedMail.contact("22-invitation")
        #expect(invitation.attachments.map(\.fileName) == ["invite.ics"])
    }
}

/// Loads the regression emails from a folder outside this repository.
enum ReportedMail {
    static let folder = Fixtures.sampleFolder?.deletingLastPathComponent()
        .appendingPathComponent("faults")

    static var isThere: Bool {
        folder.map { FileManager.default.fileExists(atPath: $0.path) } ?? false
    }

    static func contact(_ name: String) throws -> IncomingContact {
        let file = try #require(folder).appendingPathComponent("\(name).eml")
        return try MailParser.parse(
            [UInt8](try Data(contentsOf: file)),
            centre: MailSetup(domains: ["example.com"])
        )
    }

    static let texts = [
        ("01-answer-through-a-group", "Det är faktura 4711."),
        (
            "06-answers-between-the-questions",
            """
            > Vilken modell har du?

            X200

            > Blinkar den?

            Ja

            > Har du startat om den?

            Nej
            """
        ),
        (
            "07-forwarded-inside-an-answer",
            """
            Se vad banken skriver:

            ---------- Forwarded message ----------
            From: Banken <info@bank.example>
            Date: Mon, 2 Mar 2026 at 09:00
            Subject: Dragning
            To: karin@kund.example

            Beloppet drogs den 1 mars, referens 88.
            """
        ),
        (
            "08-norwegian-forward",
            """
            Se under.

            Fra: Banken <info@bank.example>
            Sendt: 2. mars 2026 09:00
            Til: karin@kund.example
            Emne: Trekk

            Beløpet ble trukket 1. mars, referanse 88.
            """
        ),
        ("09-french-outlook", "C’est la facture 4711."),
        ("12-norwegian-gmail", "Det er faktura 4711."),
        ("14-danish-phone", "Det er faktura 4711."),
        ("16-block-begins-with-the-date", "Det är faktura 4711."),
        ("20-plain-part-is-a-stub", "Vi vill ha fem linjer till."),
        (
            "22-invitation",
            "Möte om fakturan\n2026-03-05 09:00 UTC\nStorgatan 1\n\nTa med avtalet."
        ),
        ("23-boundary-not-folded", "Hissen står still."),
        (
            "24-entities",
            "Motstånd 10 Ω, kondensator 5 μF, vinkel α, längd Δl, pris ≤ 5 ✓, namn Čapek → klart"
        ),
        ("27-text-inside-the-signature", "Hissen står still på plan 3."),
        ("28-folded-boundary", "Hissen star still."),
        ("33-japanese-circled-digit", "①エレベーター"),
        ("26-blank-in-the-empty-line", "Hissen står still."),
        ("50-japanese-without-a-label", "エレベーターが止まっています。\n三階です。"),
        (
            "52-russian-without-any-label",
            "Добрый день! Лифт не работает со вчерашнего дня, помогите пожалуйста."
        ),
        (
            "53-plain-part-with-the-same-link",
            """
            Good morning,

            we need twelve new lines in Storgatan 5 by Friday, and the old contract ends then. \
            Please send an offer to both of us, with the price for installation.

            Show in the browser <https://post.kund.example/view/2026/12/order/4711/customer/88/page/a1/b2/c3>
            """
        ),
    ]

    /// The sample emails that have no expected text in `texts`. Tests check their sender, title or
    /// attachments instead, or use them as the earlier emails of a thread.
    static let others = [
        "00-question", "02-answer-from-their-ticket-system", "04-contact-form",
        "05-out-of-office-after-the-end", "30-russian-subject-unmarked", "40-files-without-names",
        "41-no-from", "42-from-is-a-number", "43-from-with-a-blank", "55-address-with-two-ats",
    ]
}
