import CaseClient
import CaseModel
import Foundation
import Translations
import WebPages

/// "Send later" in the composer's menu. Its buttons submit the composer, with the time in their value.
struct SendLater: Component {
    private enum Choice: String, CaseIterable {
        case hour = "later-hour"
        case tomorrow = "later-tomorrow"
        case monday = "later-monday"
        /// The time is in the fields `until` and `time`.
        case typed = "later"
    }

    let form: Form
    let record: Case
    /// True if a reply sets the case to pending.
    let pends: Bool

    private var t: Language { form.t }

    var isOffered: Bool {
        record.allows(.sendLater) && record.scheduledReply?.isDraft != false
    }

    var html: HTML {
        let hour = ParkTime.morningHour
        let presets = [
            (Choice.hour, t("In 1 hour")), (.tomorrow, t("Tomorrow at \(hour):00")),
            (.monday, t("Next Monday at \(hour):00")),
        ].map { choice, label -> HTML in
            """
            <button name="step" value="\(choice.rawValue)" data-command="\(t("Send later: \(label)"))">\(Icon.clock.html())\(label)</button>
            """
        }
        var statuses: [Field.Option] = [("", pends ? t("Set to Pending") : t("Keep the status"))]
        if pends { statuses.append(("keep-open", t("Keep open"))) }
        if record.allows(.resolve) {
            statuses.append(("resolve", t("Resolve")))
        }
        var form = form
        if form["time"].isEmpty { form.values["time"] = ParkTime.morning }
        let label = t("Send later")
        let due = Frame.time(record.responseDueAtMs)
        let target: HTML? =
            record.responseDueAtMs > 0
            ? #"<small class="soon">\#(t.markup("SLA target for a response: \(due)"))</small>"#
            : nil
        return """
            <details class="move later no-steps"><summary data-command="\(label)" data-key="Alt Enter">\
            \(Icon.clock.html())\(label)<kbd aria-hidden="true">Alt Enter</kbd></summary><div>\(form.field("then", t("After sending"), .select(statuses)))\
            \(target)<div class="choices">\(presets)</div><div class="when">\(form.field("until", t("Another day"), .line("date")))\
            \(form.field("time", t("Time"), .line("time")))</div><small class="without-script">\(t("Times are in UTC."))</small>\
            \(Frame.hidden("zone", ""))<button name="step" value="\(Choice.typed.rawValue)">\(t("Schedule", context: "verb"))</button>\
            <small>\(t("If the customer writes first, it becomes a draft."))</small></div></details>
            """
    }

    // MARK: Submissions

    static func isChosen(in values: FormValues) -> Bool { Choice(rawValue: values["step"]) != nil }

    /// Returns the chosen time, in whole minutes, so that a form that is sent again names the same
    /// one. Rejects the form if it has no time, or a macro's steps.
    static func time(in form: inout Form, now: Date) -> Date {
        var values = form.values
        switch Choice(rawValue: values["step"]) {
        case .hour: values["until"] = "1"
        case .tomorrow: values["preset"] = ParkTime.tomorrow.rawValue
        case .monday: values["preset"] = ParkTime.monday.rawValue
        case .typed, nil: break
        }
        if !values["steps"].isEmpty {
            form.reject("", form.t("Remove the macro's steps to send later."))
        }
        // A time that does not parse gets the same words as a missing one.
        guard let time = try? ParkTime.end(values, now: now) else {
            form.reject("", form.t("Choose a date and time in the future."))
            return now
        }
        return Date(timeIntervalSince1970: (time.timeIntervalSince1970 / 60).rounded(.up) * 60)
    }

    static func operation(_ values: FormValues, at time: Date) -> CaseOperation {
        let then = values["then"]
        return .sendLater(
            values["text"],
            at: time,
            resolves: then == "resolve",
            keepOpen: then == "keep-open"
        )
    }
}
