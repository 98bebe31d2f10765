import CaseDirectory
import CaseModel
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let retention = SettingsSection(
        "retention",
        in: .advanced,
        title: Phrase("Data retention"),
        summary: Phrase("Choose how long closed cases and technical records are kept."),
        RetentionPages.self
    )
}

/// The times after which data is archived and erased.
struct RetentionPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings())
    }

    var editor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            groups: [
                .init(title: t("Cases"), properties: cases),
                .init(title: t("API"), properties: api),
            ]
        )
    }

    private var cases: [Property<SettingTexts>] {
        [
            setting(
                "archive-time",
                t("Archive closed cases every night at"),
                TimeOfDay(),
                invalid: t("Enter a time of day.")
            ),
            setting(
                "erase-after",
                t("Erase closed cases after"),
                ErasureControl(),
                hint: t(
                    "Leave it empty to keep them. A new or shorter time first waits seven nights. Customers without a case left are erased too."
                )
            ),
        ]
    }

    private var api: [Property<SettingTexts>] {
        [
            setting(
                "key-retention",
                t("Recognize a repeated request for"),
                DurationControl(units: [.days, .hours], range: ClusterSettings.keyBounds)
            ),
            setting(
                "feed-retention",
                t("Keep the feed of changes for"),
                DurationControl(units: [.days, .hours], range: ClusterSettings.feedBounds)
            ),
        ]
    }
}

/// The time of the nightly run. A period, which tests set, stays until a time is entered.
struct TimeOfDay: Control {
    func inputs(for stored: String, named name: String) -> [String: String] {
        guard case .daily = ArchiveSchedule(stored) else { return [:] }
        return [name: stored]
    }

    func html(_ field: Field) -> HTML { TextControl(kind: .line("time")).html(field) }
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
