import CaseClient
import CaseDirectory
import Foundation
import TestTraits
import Testing
import Translations
import WebPages

@testable import CaseDesk

@Suite(.short) struct SettingsFormTests {
    private let support = Queue.with {
        ($0.name, $0.team, $0.displayName) = ("support", "support", "Support")
        ($0.offerTime, $0.absentTime, $0.remindAfter, $0.silenceAfter) = ("1m", "30m", "3d", "7d")
        ($0.hours, $0.signature) = ("mon-fri 8:00-12:00 13:00-17:00", "Support")
        $0.serviceLevels = ["urgent first-answer 90s", "solution 2d"]
        $0.holidays = ["none"]
    }

    private var data: SettingsData {
        let me = Principal.with { ($0.name, $0.role, $0.admin) = ("mia", .supervisor, true) }
        let session = Session(token: "", me: me, t: .english, now: Date())
        var data = SettingsData(session: session, section: .general)
        data.settings = Dictionary(ClusterSettings().rendered.map { ($0.name, $0.value) }) { $1 }
        (data.settings["default-queue"], data.queues, data.staff) = ("support", [support], [me])
        return data
    }

    /// Submits the form of `shown` with some inputs changed, while the cluster has `stored`.
    private func submit(
        _ changes: [String: String],
        to shown: any SettingsForm,
        stored: (any SettingsForm)? = nil
    ) -> (entry: SettingsEntry, form: Form) {
        var form = shown.form(.english)
        for (name, value) in changes { form.values[name] = value }
        return ((stored ?? shown).apply(&form), form)
    }

    private func support(_ change: (inout Queue) -> Void) -> SettingsEntry {
        var queue = support
        change(&queue)
        return .queue(queue)
    }

    @Test func everySettingAndEveryFieldOfAQueueHasAFormField() {
        let labels = AuditLabels(data)
        let settings = ClusterSettings.descriptions.map(\.name)
        #expect(settings.filter { labels.label(of: $0, in: "settings") == nil } == [])
        let fields = Queue.fieldNames.map(\.value)
        #expect(fields.filter { labels.label(of: $0, in: "queue") == nil } == [])
    }

    @Test func aFormThatIsNotTouchedChangesNothing() {
        var data = data
        (data.settings["night"], data.settings["desk-address"]) = ("every 5s", "https://a.example")
        let editors: [any SettingsForm] = [
            data.generalEditor, data.emailEditor, data.editor(of: support),
            data.rulesEditor(in: .hours, of: support), data.rulesEditor(in: .slas, of: support),
            data.rulesEditor(in: .automaticEmails, of: support), data.rulesEditor(in: .hours),
            data.rulesEditor(in: .slas), data.rulesEditor(in: .automaticEmails),
        ]
        for editor in editors {
            let (entry, form) = submit([:], to: editor)
            #expect(entry == editor.original && form.isValid)
        }
    }

    @Test func aColleaguesChangeSurvivesOrIsShownBeforeItIsReplaced() {
        var changed = support
        (changed.signature, changed.offerTime) = ("Theirs", "45s")
        let (shown, stored) = (data.editor(of: support), data.editor(of: changed))
        let other = submit(["name": "Help"], to: shown, stored: stored)
        changed.displayName = "Help"
        #expect(other.entry == .queue(changed) && other.form.isValid)

        var form = submit(["signature": "Mine"], to: shown, stored: stored).form
        #expect(form.errors["signature"]?.contains("“Theirs”") == true)
        form = Form(.english, form.values)
        let again = stored.apply(&form)
        #expect(again == support { ($0.signature, $0.offerTime) = ("Mine", "45s") } && form.isValid)
    }

    @Test func aPartialFormLeavesTheOtherFieldsAlone() {
        var form = Form(.english, FormValues(["signature": "New"]))
        #expect(data.editor(of: support).apply(&form) == support { $0.signature = "New" })
    }

    @Test(arguments: [
        (["hours": "always"], "always"), (["hours.source": "company"], ""),
        (["hours.wed": ""], "mon-tue 08:00-12:00 13:00-17:00, thu-fri 08:00-12:00 13:00-17:00"),
        (["hours.mon.1.from": "12:00"], "mon 08:00-17:00, tue-fri 08:00-12:00 13:00-17:00"),
        (
            ["hours.sun": "on", "hours.sun.0.to": "00:00"],
            "mon-fri 08:00-12:00 13:00-17:00, sun 08:00-24:00"
        ),
        (
            ["hours.fri.2.from": "06:00", "hours.fri.2.to": "07:00"],
            "mon-thu 08:00-12:00 13:00-17:00, fri 06:00-07:00 08:00-12:00 13:00-17:00"
        ),
    ])
    func theWeekGridWritesBusinessHours(changes: [String: String], hours: String) {
        let (entry, form) = submit(changes, to: data.rulesEditor(in: .hours, of: support))
        #expect(entry == support { $0.hours = hours } && form.isValid)
    }

    @Test func targetsAreShownInHoursAndKeepTheirNeighbours() {
        let editor = data.rulesEditor(in: .slas, of: support)
        let form = editor.form(.english)
        #expect([form["sla.all.solution"], form["sla.all.solution.unit"]] == ["48", "h"])
        let entry = submit(["sla.low.next-answer": "8", "sla.all.solution": ""], to: editor).entry
        #expect(
            entry
                == support { $0.serviceLevels = ["urgent first-answer 90s", "low next-answer 8h"] }
        )
    }

    @Test func badInputIsRefusedAtItsFieldAndKept() {
        let data = data
        let attempts: [(any SettingsForm, name: String, typed: String, refused: String?)] = [
            (data.rulesEditor(in: .hours, of: support), "hours.mon.0.to", "07:00", nil),
            (data.rulesEditor(in: .hours, of: support), "hours.mon.1.from", "11:00", nil),
            (data.rulesEditor(in: .hours, of: support), "holidays.0", "2027-02-29", nil),
            (data.rulesEditor(in: .slas, of: support), "sla.all.solution", "1.5", nil),
            (data.rulesEditor(in: .slas, of: support), "sla.all.solution", "2161", nil),
            (data.editor(of: support), "addresses", "help@example.com\nhelp", nil),
            (data.editor(of: support), "name", " ", nil),
            (data.editor(of: Queue?.none), "name", "SUPPORT", nil),
            (data.generalEditor, "erase-after", "7", "erase-after.sure"),
            (data.emailEditor, "mail-relay", "smtp", "mail-relay.host"),
            (data.emailEditor, "signature", "{agent} {agnet}", nil),
        ]
        for (editor, name, typed, refused) in attempts {
            let form = submit([name: typed], to: editor).form
            #expect(Array(form.errors.keys) == [refused ?? name] && form.values[name] == typed)
            #expect(editor.fields(form).text.contains(#"id="field-\#(refused ?? name)-error""#))
        }
    }

    @Test(arguments: [
        "", "/var/mail/out", "smtp://[::1]:25", "smtps://a@b.example@mail.example:465",
    ])
    func theRelaysFieldsGiveBackItsURL(url: String) {
        var form = Form(.english, FormValues(RelayControl().inputs(for: url, named: "relay")))
        #expect(RelayControl().stored(from: &form, named: "relay") == url && form.isValid)
    }

    @Test(arguments: [
        "//evil.example", "/\\evil.example", "/\t/evil.example", "https://evil.example",
    ])
    func theWayBackStaysOnThisSite(path: String) {
        var data = data
        data.query["back"] = path
        #expect(data.back == nil)
    }

    @Test func identifiersComeFromNames() {
        #expect(SettingsCalls.identifier("Kundtjänst / Syd", or: "queue", []) == "kundtjanst-syd")
        #expect(SettingsCalls.identifier("Счета", or: "queue", ["queue"]) == "queue-2")
    }

    @Test func theLargestFormsCostLinearTime() {
        let accents = String(repeating: "é, ", count: 100_000)
        let dates = (0..<1_900).map { ("holidays.\($0)", String(repeating: "1", count: 400)) }
        let time = ContinuousClock().measure {
            let typed = ["addresses": accents, "skills": accents, "offer-time": accents]
            #expect(!submit(typed, to: data.editor(of: support)).form.isValid)
            let hours = data.rulesEditor(in: .hours, of: support)
            #expect(!hours.fields(submit(Dictionary(dates) { $1 }, to: hours).form).text.isEmpty)
        }
        #expect(time < .seconds(10))
    }
}
