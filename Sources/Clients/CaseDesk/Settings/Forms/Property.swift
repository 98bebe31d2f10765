import CaseClient
import Translations
import WebPages

/// One value of a queue, a person or the settings, as a form and the audit log show it.
struct Property<Subject>: Sendable {
    /// The form field's name.
    let name: String
    let label: String
    let control: any Control
    var hint = ""
    /// The names that the audit log and the cluster's refusals use, where they differ from `name`
    /// by more than `_` for `-`.
    var apiNames: [String] = []
    /// Better words than the general ones for the cluster's refusals.
    var refusals: [ErrorKind: String] = [:]
    /// The words for an invalid value that the node finds before the directory's rules see it.
    var earlyRefusal: String?
    /// Further attributes of the element around the field.
    var attributes: HTML?
    /// Returns the value as the text that `control` converts.
    let read: @Sendable (Subject) -> String
    let write: @Sendable (inout Subject, String) -> Void

    func isNamed(_ apiName: String) -> Bool {
        apiName.replacing("_", with: "-") == name || apiNames.contains(apiName)
    }

    /// The name of the hidden field with a digest of the value that the form began with.
    var baseline: String { "was.\(name)" }
}

extension Property {
    init(
        _ name: String,
        _ label: String,
        _ control: some Control,
        _ path: any WritableKeyPath<Subject, some StoredValue> & Sendable,
        hint: String = "",
        apiNames: [String] = [],
        refusals: [ErrorKind: String] = [:],
        earlyRefusal: String? = nil
    ) {
        self.init(
            name: name,
            label: label,
            control: control,
            hint: hint,
            apiNames: apiNames,
            refusals: refusals,
            earlyRefusal: earlyRefusal,
            read: { $0[keyPath: path].stored },
            write: { $0[keyPath: path] = .init(stored: $1) }
        )
    }

    init(
        _ name: String,
        _ label: String,
        _ path: any WritableKeyPath<Subject, Bool> & Sendable,
        hint: String = "",
        apiNames: [String] = []
    ) {
        self.init(name, label, Toggle(), path, hint: hint, apiNames: apiNames)
    }

    /// The name that people see. A new entry's identifier is derived from it.
    static func displayName(
        _ t: Language,
        read: @escaping @Sendable (Subject) -> String,
        write: @escaping @Sendable (inout Subject, String) -> Void
    ) -> Property {
        Property(
            name: "name",
            label: t("Name"),
            control: TextControl(isRequired: true),
            apiNames: ["display_name"],
            read: read,
            write: write
        )
    }
}

/// A value that has a stored text: the one that the audit log has for it.
protocol StoredValue: SendableMetatype {
    init(stored: String)
    var stored: String { get }
}

extension String: StoredValue {
    init(stored: String) { self = stored }
    var stored: String { self }
}

extension Bool: StoredValue {
    init(stored: String) { self = !stored.isEmpty }
    var stored: String { self ? "true" : "" }
}

extension [String]: StoredValue {
    init(stored: String) { self = stored.items }
    var stored: String { String(items: self) }
}

extension Form {
    /// Rejects a new name that another entry has, because people could not tell them apart.
    mutating func rejectDuplicate(_ name: String, was old: String?, among names: [String]) {
        let name = name.lowercased()
        let others = names.count { $0.lowercased() == name && $0 != old }
        guard name != old?.lowercased(), others > 0 else { return }
        reject("name", t("This name is taken."))
    }
}
