import CaseClient
import CaseModel
import Foundation
import WebPages

/// A submitted form of a case, as an action for the cluster.
struct ActionRequest {
    /// The action's `ActionName.slug`.
    let name: String
    private var form: FormValues

    /// `name` is the last part of the form's URL.
    init(_ name: String, _ values: FormValues) {
        form = values
        switch name {
        // One list offers queues and teammates, as `queue.NAME`, `agent.NAME` or `assign.NAME`.
        case "transfer":
            let parts = values["to"].split(separator: ".", maxSplits: 1).map(String.init)
            let kind = parts.first == "queue" ? "queue" : "agent"
            form[kind] = parts.dropFirst().first ?? ""
            self.name = parts.first == "assign" ? "reassign" : "transfer-to-\(kind)"
        // A text marked as a note is saved as a note, regardless of the button pressed.
        case ActionName.reply.slug, "request-info":
            self.name = values["kind"] == "note" ? "note" : name
        default: self.name = name
        }
    }

    /// Returns nil for an unknown action. Form fields have the names of the action's fields, with
    /// the exceptions below.
    /// - Throws: `invalid` for a value that only the desk can check.
    func operation(now: Date) throws(CaseClientError) -> CaseOperation? {
        var form = form
        switch name {
        case "update", "add-address":
            guard form["address"].isEmpty || ContactURI.mail(form["address"]) != nil else {
                throw .invalid("requester.email")
            }
            return .update(
                .with {
                    $0.title = form.given("title")
                    $0.requesterName = form.given("name")
                    $0.requesterEmail = form.given("address")
                    $0.requesterPhone = form.customersPhone
                    $0.priority = Priority(label: form["priority"])
                    $0.fields = form.given("field").map { [NamedValue($0, form["value"])] } ?? []
                }
            )
        case "escalate":
            let team = form["target"]
            return .escalate(
                to: team.isEmpty ? .supervisor : .team(.init(team)),
                reason: form["reason"]
            )
        case "park":
            return .park(reason: form["reason"], until: try ParkTime.end(form, now: now))
        // A browser enforces the checkbox by itself, but the desk's forms turn its checks off.
        case "erase" where form.given("part") != nil && form["sure"].isEmpty:
            throw .invalid("sure")
        case "mark-sender": (form["kind"], form["email"]) = (form["as"], form["address"])
        case "close": form["notes"] = form["note"]
        case "add-tag", "remove-tag": form["tag"] = form["text"]
        default: break
        }
        let action = CaseOperation(named: name) { form[$0] }?.attaching(form.files)
        return [ActionName.reply.slug, "request-info", ActionName.resolve.slug].contains(
            name
        )
            ? action?.copying(form) : action
    }
}

/// The time at which a parked case comes back.
enum ParkTime: String, CaseIterable {
    case later, tomorrow, monday

    static let laterHours = 4
    /// The hour at which a case comes back on another day, in the user's zone.
    static let morningHour = 8
    static let morning = "0\(morningHour):00"

    /// Reads the fields `preset`, `until`, `time` and `zone`. `until` is a day such as 2030-01-31,
    /// or a number of hours. The zone is UTC unless the script has named one.
    /// - Returns: nil if the form sets no time.
    static func end(_ form: FormValues, now: Date) throws(CaseClientError) -> Date? {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = zone(named: form["zone"])
        if let preset = ParkTime(rawValue: form["preset"]) { return preset.end(now, calendar) }
        let text = form["until"]
        guard !text.isEmpty else {
            // The user would believe that the case comes back at the time that they chose.
            guard form["time"].isEmpty || form["time"] == morning else { throw .invalid("until") }
            return nil
        }
        if let hours = UInt16(text) { return now + Double(hours) * 3_600 }
        let local = "\(text)T\(form["time"].isEmpty ? morning : form["time"])"
        let parts = local.utf8.prefix(16).split { !(48...57).contains($0) }
            .compactMap { Int(String(decoding: $0, as: UTF8.self)) }
        guard parts.count == 5 else { throw .invalid("until") }
        let time = DateComponents(
            year: parts[0],
            month: parts[1],
            day: parts[2],
            hour: parts[3],
            minute: parts[4]
        )
        guard let end = calendar.date(from: time), calendar.component(.month, from: end) == parts[1]
        else { throw .invalid("until") }
        return end
    }

    private static func zone(named name: String) -> TimeZone {
        let nameBytesMax = 64
        let isName = !name.isEmpty && name.utf8.count <= nameBytesMax && !name.contains(".")
        return (isName ? TimeZone(identifier: name) : nil) ?? .gmt
    }

    private func end(_ now: Date, _ calendar: Calendar) -> Date? {
        guard self != .later else { return now + Double(Self.laterHours) * 3_600 }
        // Sunday is weekday 1.
        let days = self == .tomorrow ? 1 : 7 - (calendar.component(.weekday, from: now) + 5) % 7
        return calendar.date(byAdding: .day, value: days, to: now).flatMap {
            calendar.date(bySettingHour: Self.morningHour, minute: 0, second: 0, of: $0)
        }
    }
}

extension CaseClientError {
    /// The error that the cluster would give for a bad value in this field.
    fileprivate static func invalid(_ field: String) -> CaseClientError {
        CaseClientError(
            code: .invalidArgument,
            kind: ErrorKind.invalid.rawValue,
            field: field,
            message: "\(field): is not valid"
        )
    }
}
