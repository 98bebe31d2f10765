import CaseClient
import Translations
import WebPages

/// A section's words for the changes of one kind in the audit log. Several sections may have words
/// for one kind, as they have for the settings: the first sentence and the first label count.
struct AuditDescriptions: Sendable {
    /// The things about a kind that depend on stored data.
    struct Details: Sendable {
        var labels: [AuditLabel] = []
        /// The names of the entries that exist. Nil if a removal can't be undone.
        var existing: [String]?
    }

    /// The protocol's name for the kind.
    let subject: String
    /// Returns nil for a change that another section describes.
    let sentence: @Sendable (AuditSentence) -> HTML?
    /// Runs only if the page of the log has a change of this kind.
    var details: @Sendable (SettingsCalls) async throws -> Details = { _ in Details() }
    /// True if the values stand below the sentence. A new entry's are mostly defaults.
    var showsValues: @Sendable (AuditEvent) -> Bool = { !$0.added && !$0.isNewSigningKey }
}

/// Describes a changed value with the label and the words of the form that changes it.
struct AuditLabel: Sendable {
    let isNamed: @Sendable (String) -> Bool
    let text: String
    let control: any Control

    init(_ name: String, _ text: String, _ control: any Control = TextControl()) {
        self.isNamed = { $0 == name }
        self.text = text
        self.control = control
    }

    init<Subject: Sendable>(_ property: Property<Subject>) {
        self.isNamed = { property.isNamed($0) }
        self.text = property.label
        self.control = property.control
    }
}

/// The parts of a sentence such as "Mia Ek changed the signature of the queue Support."
struct AuditSentence {
    let t: Language
    let change: AuditEvent
    let staff: [User]

    var who: HTML { person(change.author) }
    var what: HTML { bold(change.displayName.isEmpty ? change.name : change.displayName) }
    /// The name of the changed field, if there is only one.
    var field: String? { change.fields.count == 1 ? change.fields[0].name : nil }

    func choose(added: HTML, removed: HTML, changed: HTML) -> HTML {
        change.added ? added : change.removed ? removed : changed
    }

    func person(_ name: String) -> HTML { bold(staff.first { $0.name == name }?.title ?? name) }

    private func bold(_ name: String) -> HTML { #"<b translate="no">\#(name)</b>"# }
}

extension AuditEvent {
    var isNewSigningKey: Bool {
        [["key_created_at"], ["secret_renewed_at"]].contains(fields.map(\.name))
    }
}
