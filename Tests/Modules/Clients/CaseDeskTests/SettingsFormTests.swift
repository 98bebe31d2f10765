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
        ($0.acceptTimeout, $0.unassignAfter, $0.remindAfter, $0.noReplyTimeout) = (
            "1m", "30m", "3d", "7d"
        )
        ($0.businessHours, $0.signature) = ("mon-fri 8:00-12:00 13:00-17:00", "Support")
        $0[.slaTargets] = "urgent first_response 90s, resolution 2d"
        $0.holidays = ["none"]
    }

    private let me = User.with { ($0.name, $0.role, $0.admin) = ("mia", .supervisor, true) }

    private var request: SettingsRequest {
        SettingsRequest(
            session: Session(token: "", me: me, t: .english, now: Date()),
            section: .general
        )
    }

    private var settings: SettingTexts {
        var all = Dictionary(ClusterSettings().rendered.map { ($0.name, $0.value) }) { $1 }
        all["default-queue"] = "support"
        (all["archive-time"], all["public-url"]) = ("every 5s", "https://a.example")
        return all
    }

    private var queues: QueuePages {
        QueuePages(request: request, settings: settings, queues: [support], teams: [], staff: [me])
    }

    private var hours: HoursPages {
        HoursPages(request: request, settings: settings, queues: [support])
    }

    @Test(arguments: ["eu-north-1", "eu-west-1"])
    func aChangedBucketSaysWhyItNeedsTheSecretAgain(region: String) {
        let stored = StorageTarget(location: "s3://a/b", region: "eu-north-1", accessKey: "id")
        var form = Form(.english, FormValues(["region": region, "access-key": "id"]))
        _ = S3Fields.read(&form, location: stored.location, stored: stored)
        #expect(form.isValid == (region == stored.region))
        #expect((form.errors["secret"]?.hasPrefix("Enter it again") == true) == !form.isValid)
    }

    private var slas: SLAPages {
        SLAPages(request: request, settings: settings, queues: [support], staff: [me])
    }

    private var automatic: AutomaticEmailPages {
        AutomaticEmailPages(request: request, settings: settings, queues: [support])
    }

    private var email: EmailPages {
        EmailPages(request: request, settings: settings, queues: [support])
    }
    private var retention: RetentionPages { RetentionPages(request: request, settings: settings) }

    private var queueEditors: [Editor<Queue>] {
        [
            queues.editor(of: support), hours.editor(of: support), slas.editor(of: support),
            automatic.editor(of: support),
        ]
    }

    /// Submits the form of `shown` with some inputs changed, while the cluster has `stored`.
    private func submit<Subject>(
        _ changes: [String: String],
        to shown: Editor<Subject>,
        stored: Editor<Subject>? = nil
    ) -> (entry: Subject, form: Form) {
        var form = shown.form(.english)
        for (name, value) in changes { form.values[name] = value }
        return ((stored ?? shown).apply(&form), form)
    }

    private func support(_ change: (inout Queue) -> Void) -> Queue {
        var queue = support
        change(&queue)
        return queue
    }

    @Test func everyFieldOfAQueueHasAFormField() {
        let labels = queueEditors.flatMap(\.auditLabels)
        // The form and the audit log show `no_sla` as a value of `sla_targets`.
        let fields = Queue.fieldNames.map(\.value).filter { $0 != "no_sla" }
        let missing = fields.filter { name in !labels.contains { $0.isNamed(name) } }
        #expect(missing == [])
    }

    @Test func aFormThatIsNotTouchedChangesNothing() {
        let general = GeneralPages(request: request, settings: settings, queues: [support])
        let editors = [
            general.editor, email.editor, retention.editor, hours.editor, slas.editor,
            automatic.editor,
        ]
        for editor in editors {
            let (entry, form) = submit([:], to: editor)
            #expect(entry == editor.subject && form.isValid)
        }
        for editor in queueEditors {
            let (entry, form) = submit([:], to: editor)
            #expect(entry == support && form.isValid)
        }
    }

    @Test func aColleaguesChangeSurvivesOrIsShownBeforeItIsReplaced() {
        var changed = support
        (changed.signature, changed.acceptTimeout) = ("Theirs", "45s")
        let (shown, stored) = (queues.editor(of: support), queues.editor(of: changed))
        let other = submit(["name": "Help"], to: shown, stored: stored)
        changed.displayName = "Help"
        #expect(other.entry == changed && other.form.isValid)

        var form = submit(["signature": "Mine"], to: shown, stored: stored).form
        #expect(form.errors["signature"]?.contains("“Theirs”") == true)
        form = Form(.english, form.values)
        let again = stored.apply(&form)
        #expect(
            again == support { ($0.signature, $0.acceptTimeout) = ("Mine", "45s") } && form.isValid
        )
    }

    @Test func aPartialFormLeavesTheOtherFieldsAlone() {
        var form = Form(.english, FormValues(["signature": "New"]))
        #expect(queues.editor(of: support).apply(&form) == support { $0.signature = "New" })
    }

    @Test(arguments: [
        (["business-hours": "always"], "always"), (["business-hours.source": "company"], ""),
        (
            ["business-hours.wed": ""],
            "mon-tue 08:00-12:00 13:00-17:00, thu-fri 08:00-12:00 13:00-17:00"
        ),
        (
            ["business-hours.mon.1.from": "12:00"],
            "mon 08:00-17:00, tue-fri 08:00-12:00 13:00-17:00"
        ),
        (
            ["business-hours.sun": "on", "business-hours.sun.0.to": "00:00"],
            "mon-fri 08:00-12:00 13:00-17:00, sun 08:00-24:00"
        ),
        (
            ["business-hours.fri.2.from": "06:00", "business-hours.fri.2.to": "07:00"],
            "mon-thu 08:00-12:00 13:00-17:00, fri 06:00-07:00 08:00-12:00 13:00-17:00"
        ),
    ])
    func theWeekGridWritesBusinessHours(changes: [String: String], hours: String) {
        let (entry, form) = submit(changes, to: self.hours.editor(of: support))
        #expect(entry == support { $0.businessHours = hours } && form.isValid)
    }

    @Test func targetsAreShownInHoursAndKeepTheirNeighbours() {
        let editor = slas.editor(of: support)
        let form = editor.form(.english)
        #expect(
            [form["sla-targets.all.resolution"], form["sla-targets.all.resolution.unit"]] == [
                "48", "h",
            ]
        )
        let entry = submit(
            ["sla-targets.low.next_response": "8", "sla-targets.all.resolution": ""],
            to: editor
        )
        .entry
        #expect(
            entry
                == support { $0[.slaTargets] = "urgent first_response 90s, low next_response 8h" }
        )
    }

    @Test func badInputIsRefusedAtItsFieldAndKept() {
        func refuse<Subject>(
            _ editor: Editor<Subject>,
            _ name: String,
            _ typed: String,
            at field: String? = nil
        ) {
            let (form, refused) = (submit([name: typed], to: editor).form, field ?? name)
            #expect(Array(form.errors.keys) == [refused] && form.values[name] == typed)
            #expect(editor.fields(form).text.contains(#"id="field-\#(refused)-error""#))
        }
        refuse(hours.editor(of: support), "business-hours.mon.0.to", "07:00")
        refuse(hours.editor(of: support), "business-hours.mon.1.from", "11:00")
        refuse(hours.editor(of: support), "holidays.0", "2027-02-29")
        refuse(slas.editor(of: support), "sla-targets.all.resolution", "1.5")
        refuse(slas.editor(of: support), "sla-targets.all.resolution", "2161")
        refuse(queues.editor(of: support), "addresses", "help@example.com\nhelp")
        refuse(queues.editor(of: support), "name", " ")
        refuse(queues.editor(of: nil), "name", "SUPPORT")
        refuse(retention.editor, "erase-after", "7", at: "erase-after.sure")
        refuse(email.editor, "email-relay", "smtp", at: "email-relay.host")
        refuse(email.editor, "signature", "{agent} {agnet}")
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
        var request = request
        request.query["back"] = path
        #expect(request.back == nil)
    }

    @Test func identifiersComeFromNames() {
        #expect(SettingsCalls.identifier("Kundtjänst / Syd", or: "queue", []) == "kundtjanst-syd")
        #expect(SettingsCalls.identifier("Счета", or: "queue", ["queue"]) == "queue-2")
    }

    @Test func theLargestFormsCostLinearTime() {
        let accents = String(repeating: "é, ", count: 100_000)
        let dates = (0..<1_900).map { ("holidays.\($0)", String(repeating: "1", count: 400)) }
        let time = ContinuousClock().measure {
            let typed = ["addresses": accents, "skills": accents, "accept-timeout": accents]
            #expect(!submit(typed, to: queues.editor(of: support)).form.isValid)
            let week = hours.editor(of: support)
            #expect(!week.fields(submit(Dictionary(dates) { $1 }, to: week).form).text.isEmpty)
        }
        #expect(time < .seconds(10))
    }
}
