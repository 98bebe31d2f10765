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
