import CaseDirectory
import CaseModel
import Foundation
import Primitives
import Translations
import WebPages

/// Business hours as a week: a box for each day, and the times at which it opens and closes.
struct WeekGrid: Control {
    private typealias Opening = OpeningHours.Opening

    private static let days: [(name: String, title: Phrase)] = [
        ("mon", Phrase("Monday")), ("tue", Phrase("Tuesday")), ("wed", Phrase("Wednesday")),
        ("thu", Phrase("Thursday")), ("fri", Phrase("Friday")), ("sat", Phrase("Saturday")),
        ("sun", Phrase("Sunday")),
    ]
    private static let midnight: UInt16 = 1_440
    /// The times of a day that is about to be opened.
    private static let proposal = Opening(from: 8 * 60, to: 17 * 60)

    func inputs(for stored: String, named name: String) -> [String: String] {
        let week = Self.week(stored)
        var inputs = [name: week.isEmpty ? "always" : "weekly"]
        for (index, day) in Self.days.enumerated() {
            let openings = week.isEmpty ? (index < 5 ? [Self.proposal] : []) : week[index]
            inputs["\(name).\(day.name)"] = openings.isEmpty ? "" : "on"
            for (number, opening) in (openings.isEmpty ? [Self.proposal] : openings).enumerated() {
                // A time field has no 24:00.
                inputs["\(name).\(day.name).\(number).from"] = Self.time(opening.from)
                inputs["\(name).\(day.name).\(number).to"] = Self.time(opening.to % Self.midnight)
            }
        }
        return inputs
    }

    func stored(from form: inout Form, named name: String) -> String {
        guard form[name] != "always" else { return "" }
        let names = Self.days.map { "\(name).\($0.name)" }
        if names.allSatisfy({ form[$0].isEmpty }) {
            form.reject(name, form.t("Choose at least one day."))
        }
        let week = names.map { form[$0].isEmpty ? [] : Self.openings(from: &form, day: $0) }
        return Self.text(of: week, dash: "-") { Self.days[$0].name }
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (form, t) = (field.form, field.form.t)
        field.kind = .select([("always", t("Always open")), ("weekly", t("Open at set hours"))])
        let days = Self.days.map { day -> HTML in
            let (name, title) = ("\(field.name).\(day.name)", t(day.title))
            let rows = (0..<SystemLimits.openingsMax).map { "\(name).\($0)" }
            let used = rows.filter { $0 == rows[0] || !Self.isBlank($0, in: form) }
            let spare = rows.first { !used.contains($0) }.map { row -> HTML in
                #"<details><summary class="button bare">\#(Icon.plus.html())\#(t("Add hours"))</summary>\#(Self.html(row, of: title, form))</details>"#
            }
            return """
                <div class="day" role="group" aria-label="\(title)">\(form.field(name, title, .checkbox))\
                <span class="soft">\(t("Closed", context: "business hours"))</span>\
                <div>\(used.map { Self.html($0, of: title, form, isRemovable: $0 != rows[0]) })\(spare)</div></div>
                """
        }
        return #"\#(field)<div class="week">\#(days)</div>"#
    }

    func words(for stored: String, _ t: Language) -> String {
        let week = Self.week(stored)
        return week.isEmpty
            ? t("Always open") : Self.text(of: week, dash: "–") { t(Self.days[$0].title) }
    }

    private static func html(
        _ row: String,
        of day: String,
        _ form: Form,
        isRemovable: Bool = true
    ) -> HTML {
        let t = form.t
        var from = form.field("\(row).from", t("Opening time on \(day)"), .line("time"))
        var to = form.field("\(row).to", t("Closing time on \(day)"), .line("time"))
        (from.isLabelHidden, to.isLabelHidden) = (true, true)
        let remove = isRemovable ? Holidays.removeButton(t("Remove these hours")) : nil
        return #"<div class="entry-row">\#(from)<span>–</span>\#(to)\#(remove)</div>"#
    }

    private static func isBlank(_ row: String, in form: Form) -> Bool {
        form["\(row).from"].isEmpty && form["\(row).to"].isEmpty
    }

    /// Reads a day's times in any order. Hours that touch are joined.
    private static func openings(from form: inout Form, day: String) -> [Opening] {
        let t = form.t
        var typed: [(row: String, opening: Opening)] = []
        let rows = (0..<SystemLimits.openingsMax).map { "\(day).\($0)" }
        let used = rows.filter { !isBlank($0, in: form) }
        for row in used.isEmpty ? [rows[0]] : used {
            let ends = ["\(row).from", "\(row).to"].map { name -> UInt16? in
                if case .daily(let minute) = ArchiveSchedule(form[name]) { return UInt16(minute) }
                form.reject(name, t("Enter a time of day."))
                return nil
            }
            guard let from = ends[0], let to = ends[1].map({ $0 == 0 ? midnight : $0 }) else {
                continue
            }
            if to <= from { form.reject("\(row).to", t("The end must be after the start.")) }
            typed.append((row, Opening(from: from, to: to)))
        }
        var openings: [Opening] = []
        for (row, opening) in typed.sorted(by: { $0.opening.from < $1.opening.from }) {
            guard let last = openings.last, opening.from <= last.to else {
                openings.append(opening)
                continue
            }
            if opening.from < last.to { form.reject("\(row).from", t("These hours overlap.")) }
            openings[openings.count - 1].to = opening.to
        }
        return openings
    }

    /// The openings of each day from Monday on. Empty if the queue is always open.
    private static func week(_ stored: String) -> [[Opening]] {
        // The cluster has accepted the text with the same parser.
        let hours = try? OpeningHours(stored, holidays: [], zone: "", .utc, now: .zero)
        return hours?.week.map(\.openings) ?? []
    }

    /// Writes a week with equal neighbours as a range, such as `mon-fri 08:00-17:00`.
    private static func text(of week: [[Opening]], dash: String, day: (Int) -> String) -> String {
        let firsts = week.indices.filter { $0 == 0 || week[$0] != week[$0 - 1] }
        let parts = zip(firsts, firsts.dropFirst() + [week.count]).compactMap { first, end in
            let days = end - first == 1 ? day(first) : day(first) + dash + day(end - 1)
            let times = week[first].map { time($0.from) + dash + time($0.to) }
            return times.isEmpty ? nil : ([days] + times).joined(separator: " ")
        }
        return String(items: parts)
    }

    private static func time(_ minute: UInt16) -> String {
        "\(ArchiveSchedule.daily(minute: Int(minute)))"
    }
}

/// The days on which a queue is closed. An emptied field removes its day.
struct Holidays: Control {
    func inputs(for stored: String, named name: String) -> [String: String] {
        Dictionary(uniqueKeysWithValues: stored.items.enumerated().map { ("\(name).\($0)", $1) })
    }

    func stored(from form: inout Form, named name: String) -> String {
        let rows = Self.rows(of: name, in: form).map { "\(name).\($0)" }
        let limit = RequestLimits.holidaysMax
        if rows.count > limit {
            form.reject(name, form.t("Enter at most \(limit) holidays."))
        }
        for row in rows where CivilDay(form[row]) == nil {
            form.reject(row, form.t("Enter a date."))
        }
        return String(items: Set(rows.map { form[$0] }).sorted())
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (form, t) = (field.form, field.form.t)
        let used = Self.rows(of: field.name, in: form)
        let rows = (used + [(used.last ?? -1) + 1]).map { number -> HTML in
            var date = form.field("\(field.name).\(number)", t("Holiday"), .line("date"))
            date.isLabelHidden = true
            return
                #"<div class="entry-row">\#(date)\#(Self.removeButton(t("Remove this holiday")))</div>"#
        }
        field.kind = .group(#"<div class="dates" data-grows>\#(rows)</div>"#)
        return field.html
    }

    /// A button that empties the fields of its row. It shows only where the script runs.
    static func removeButton(_ label: String) -> HTML? {
        #"<button type="button" class="icon bare" data-clears aria-label="\#(label)" title="\#(label)">\#(Icon.close.html())</button>"#
    }

    /// The numbers of the fields that have a value, ascending.
    private static func rows(of name: String, in form: Form) -> [Int] {
        form.values.parts(of: name).filter { !$0.value.isEmpty }.keys
            .compactMap { UInt16($0.dropFirst(name.count + 1)).map(Int.init) }.sorted()
    }
}

extension Choice {
    /// The time zones of this machine's zone database. A slim container has only UTC.
    static let zones: Choice = {
        let folder = ProcessInfo.processInfo.environment["TZDIR"] ?? "/usr/share/zoneinfo"
        let table = FileManager.default.contents(atPath: "\(folder)/zone.tab") ?? Data()
        let names = String(decoding: table, as: UTF8.self).split(separator: "\n")
            .filter { !$0.hasPrefix("#") }
            .compactMap { $0.split(separator: "\t").dropFirst(2).first.map(String.init) }
        return Choice(
            options: [("Etc/UTC", "UTC")]
                + names.sorted().map { ($0, $0.replacing("_", with: " ")) }
        )
    }()
}
