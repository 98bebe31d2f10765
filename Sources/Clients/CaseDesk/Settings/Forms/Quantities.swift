import CaseClient
import CaseDirectory
import CaseLabels
import CaseModel
import Primitives
import Translations
import WebPages

/// A whole number. Its field is a text field, because a number field sends bad input as empty.
struct NumberControl: Control {
    let range: ClosedRange<Int>
    /// The stored text for an empty field. Nil if a number is required.
    let empty: String?
    let unit: String

    init(_ range: ClosedRange<Int>, empty: String? = nil, unit: String = "") {
        (self.range, self.empty, self.unit) = (range, empty, unit)
    }

    func inputs(for stored: String, named name: String) -> [String: String] {
        [name: words(for: stored, .english)]
    }

    func stored(from form: inout Form, named name: String) -> String {
        if let empty, form[name].isEmpty { return empty }
        if let number = Int(form.required(name)), range.contains(number) { return "\(number)" }
        let (least, most) = (range.lowerBound, range.upperBound)
        form.reject(name, form.t("Enter a whole number from \(least) to \(most)."))
        return ""
    }

    func html(_ field: Field) -> HTML {
        var field = field
        (field.attributes, field.suffix) = (#"inputmode="numeric" autocomplete="off""#, "\(unit)")
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String { stored == empty ? "" : stored }
}

/// A length of time, as a number and a unit.
struct DurationControl: Control {
    enum Unit: String, CaseIterable {
        case days = "d"
        case hours = "h"
        case minutes = "m"
        case seconds = "s"

        var milliseconds: Int64 { TimeSpan("1\(rawValue)")?.milliseconds ?? 1 }
    }

    /// The units to offer, the largest first.
    let units: [Unit]
    let range: ClosedRange<TimeSpan>
    /// The stored text for an empty field. Nil if a time is required.
    var empty: String?

    func inputs(for stored: String, named name: String) -> [String: String] {
        let (count, unit) = split(stored) ?? (0, units[0])
        return [name: count == 0 ? "" : "\(count)", "\(name).unit": unit.rawValue]
    }

    func stored(from form: inout Form, named name: String) -> String {
        if let empty, form[name].isEmpty { return empty }
        let (t, number) = (form.t, form.required(name))
        guard let span = TimeSpan(number) ?? TimeSpan(number + form["\(name).unit"]) else {
            form.reject(name, t("Enter a whole number."))
            return ""
        }
        if span < range.lowerBound {
            form.reject(name, t("Enter at least \(words(for: "\(range.lowerBound)", t))."))
        } else if span > range.upperBound {
            form.reject(name, t("Enter at most \(words(for: "\(range.upperBound)", t))."))
        }
        return "\(span)"
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (form, t, name) = (field.form, field.form.t, "\(field.name).unit")
        let offered = Unit.allCases.filter { units.contains($0) || $0.rawValue == form[name] }
        let options = offered.reversed().map { unit -> Field.Option in
            switch unit {
            case .days: (unit.rawValue, t("days"))
            case .hours: (unit.rawValue, t("hours"))
            case .minutes: (unit.rawValue, t("minutes"))
            case .seconds: (unit.rawValue, t("seconds"))
            }
        }
        var unit = form.field(name, t("Unit of “\(field.label)”"), .select(options))
        unit.isLabelHidden = true
        (field.attributes, field.suffix) = (#"inputmode="numeric" autocomplete="off""#, unit.html)
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String {
        guard let (count, unit) = split(stored) else { return "" }
        return switch unit {
        case .days: t("\(count) day", "\(count) days", count: count)
        case .hours: t("\(count) hour", "\(count) hours", count: count)
        case .minutes: t("\(count) minute", "\(count) minutes", count: count)
        case .seconds: t("\(count) second", "\(count) seconds", count: count)
        }
    }

    /// Expresses a stored time in the largest offered unit that gives a whole number.
    private func split(_ stored: String) -> (count: Int64, unit: Unit)? {
        guard let span = TimeSpan(stored)?.milliseconds else { return nil }
        let unit = (units + Unit.allCases).first { span % $0.milliseconds == 0 } ?? .seconds
        return (span / unit.milliseconds, unit)
    }
}

/// SLA targets: a time for each kind of target and priority.
struct SLAGrid: Control {
    private static let priorities: [Priority?] = [nil, .urgent, .high, .normal, .low]
    private static let targets: [SLATarget] = [.firstAnswer, .nextAnswer, .solution]
    /// Days are not offered, because the clock runs only during business hours.
    private static let time = DurationControl(
        units: [.hours, .minutes],
        range: SystemLimits.slaTargetBounds,
        empty: ""
    )

    func inputs(for stored: String, named name: String) -> [String: String] {
        let levels = stored.items.compactMap { ServiceLevel($0) }
        var inputs: [String: String] = [:]
        for priority in Self.priorities {
            for target in Self.targets {
                let level = levels.first { ($0.priority, $0.target) == (priority, target) }
                let cell = Self.cell(name, priority, target)
                let time = level.map { "\($0.within)" } ?? ""
                inputs.merge(Self.time.inputs(for: time, named: cell)) { $1 }
            }
        }
        return inputs
    }

    func stored(from form: inout Form, named name: String) -> String {
        var levels: [String] = []
        for priority in Self.priorities {
            for target in Self.targets {
                let time = Self.time.stored(from: &form, named: Self.cell(name, priority, target))
                guard let within = TimeSpan(time) else { continue }
                levels.append(ServiceLevel(target, priority, within: within).text)
            }
        }
        return String(items: levels)
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (form, t) = (field.form, field.form.t)
        let rows = Self.priorities.map { priority -> HTML in
            let cells = Self.targets.map { target in
                Self.time.html(
                    form.field(Self.cell(field.name, priority, target), Self.title(of: target, t))
                )
            }
            let title = priority == nil ? t("All priorities") : t.word(for: priority)
            return
                #"<div class="targets" role="group" aria-label="\#(title)"><b>\#(title)</b>\#(cells)</div>"#
        }
        field.kind = .group("\(rows)")
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String {
        let levels = stored.items.compactMap { ServiceLevel($0) }.map { level in
            let priority = level.priority.map { " (\(t.word(for: $0)))" } ?? ""
            let time = Self.time.words(for: "\(level.within)", t)
            return "\(Self.title(of: level.target, t))\(priority): \(time)"
        }
        return String(items: levels)
    }

    private static func cell(_ name: String, _ priority: Priority?, _ target: SLATarget) -> String {
        "\(name).\(priority?.label ?? "all").\(target.label)"
    }

    private static func title(of target: SLATarget, _ t: Language) -> String {
        switch target {
        case .firstAnswer: t("First response")
        case .nextAnswer: t("Next response")
        case .solution: t("Resolution")
        }
    }
}

/// The years after which closed cases are erased. Erasing can't be undone, so it must be confirmed.
struct ErasureControl: Control {
    private static let never = "never"

    private func years(_ t: Language) -> NumberControl {
        NumberControl(1...100, empty: Self.never, unit: t("years"))
    }

    func inputs(for stored: String, named name: String) -> [String: String] {
        [name: stored == Self.never ? "" : String(stored.dropLast())]
    }

    func stored(from form: inout Form, named name: String) -> String {
        let count = years(form.t).stored(from: &form, named: name)
        guard Int(count) != nil else { return count }
        if form["\(name).sure"].isEmpty {
            form.reject("\(name).sure", form.t("Tick the box to confirm."))
        }
        return "\(count)y"
    }

    func html(_ field: Field) -> HTML {
        let (form, name) = (field.form, "\(field.name).sure")
        let isAsked = form.errors[name] != nil || !form[name].isEmpty
        let label = form.t("I understand that erased cases can't be restored")
        let box: HTML? = isAsked ? form.field(name, label, .checkbox).html : nil
        return "\(years(form.t).html(field))\(box)"
    }

    func words(for stored: String, _ t: Language) -> String {
        guard let count = Int(stored.dropLast()) else { return t("Never") }
        return t("\(count) year", "\(count) years", count: count)
    }
}
