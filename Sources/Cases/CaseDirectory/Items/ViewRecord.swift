import CaseAPI
import CaseModel
import Primitives

extension ViewRecord: DirectoryItem {
    /// Views leave the directory's version alone, or an agent's would disturb an admin's edit.
    package static let directoryKind = DirectoryKind(
        subject: .view,
        plural: "views",
        countMax: SystemLimits.viewsMax,
        editors: [.supervisor],
        isVersioned: false,
        isRestorable: false
    )

    /// A line break stands in no person's id and no view's name, so the keys can't collide.
    package var name: String { person.map { "\($0.rawValue)\n\(view.name)" } ?? view.name }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard !view.name.isBlank else { throw .invalid(field: "view.name", reason: "is empty") }
        try IDText.checkTitle(view.name, field: "view.name")
        try IDText.checkTitle(view.query, field: "view.query")
        guard !view.statuses.contains(.deleted) else {
            throw .invalid(field: "view.statuses", reason: "can't include the trash")
        }
        guard view.order != .queue else {
            throw .invalid(field: "view.order", reason: "can't be that of a queue")
        }
        guard view.queue.isEmpty || state.queue(QueueID(view.queue)) != nil else {
            throw .unknown("queue", field: "view.queue")
        }
        let assignee = UserID(view.assignee)
        guard
            ["", "me"].contains(view.assignee) || state.hasKnown(assignee) || assignee == .assistant
        else {
            throw .unknown("user", field: "view.assignee")
        }
        let statuses = view.list.statuses
        view.statuses = CaseStatus.allCases.filter(statuses.contains)
        (view.shared, view.order) = (person == nil, view.order ?? .work)
    }

    /// Supervisors keep the shared views, and each staff member their own.
    func isEditable(by entry: UserRecord) -> Bool {
        guard let person else { return Self.directoryKind.editors.contains(entry.role) }
        return entry.role.hasViews && TextKey(person.rawValue) == TextKey(entry.name)
    }

    fileprivate func named(_ name: String) -> ViewRecord {
        ViewRecord(person: person, view: SavedView(name: name))
    }
}

extension Role {
    /// True for the roles that have lists of cases at the desk.
    package var hasViews: Bool { isStaff || self == .reviewer }
}

extension SystemState {
    /// Returns a person's own views, then the shared ones, each sorted by name.
    package func views(for person: UserID) -> [SavedView] {
        (views(of: person) + views(of: nil)).map(\.view)
    }

    /// Returns a person's own views, or the shared ones for nil.
    func views(of person: UserID?) -> [ViewRecord] {
        viewsByPerson[TextKey(person?.rawValue ?? "")]?.compactMap { viewTable[TextKey($0)] } ?? []
    }

    /// Returns no name, because the result is remembered, and a person's own view is private.
    mutating func put(_ new: ViewRecord, renaming oldName: String) throws(SystemRefusal) -> String {
        var new = new
        try new.validate(in: self)
        let known = item(ViewRecord.self, named: new.name)
        let old = oldName.isEmpty ? known : try existing(new.named(oldName), "rename_from")
        guard known == nil || known == old else {
            throw .exists(field: "view.name", id: new.view.name)
        }
        if let old {
            erase(old.record)
        } else {
            let limit = new.person == nil ? SystemLimits.sharedViewsMax : SystemLimits.ownViewsMax
            try Validation.count(views(of: new.person).count + 1, max: limit, field: "views")
            try checkCapacity(for: new)
        }
        store(new.record)
        return ""
    }

    mutating func remove(_ view: ViewRecord) throws(SystemRefusal) -> String {
        erase(try existing(view, "name").record)
        return ""
    }

    private func existing(_ wanted: ViewRecord, _ field: String) throws(SystemRefusal) -> ViewRecord
    {
        // A shared name with a line break would be the key of somebody's own view.
        try IDText.checkTitle(wanted.view.name, field: field)
        guard let found = item(ViewRecord.self, named: wanted.name) else {
            throw .notFound(field: field, id: wanted.view.name)
        }
        return found
    }

    /// Returns a shared view's row for the audit log. A renamed one is found under its former name
    /// before the command, and under its new name afterwards.
    func auditedRow(of view: ViewRecord, renaming oldName: String) -> AuditedRow? {
        guard view.person == nil else { return nil }
        let found = viewTable[TextKey(view.name)] ?? viewTable[TextKey(oldName)]
        return AuditedRow(subject: .view, name: view.name, record: found?.record)
    }

    mutating func setView(_ view: ViewRecord, isPresent: Bool) {
        setRow(of: view, isPresent: isPresent)
        let person = TextKey(view.person?.rawValue ?? "")
        let others = (viewsByPerson[person] ?? []).filter { !$0.hasSameBytes(as: view.name) }
        let names = isPresent ? (others + [view.name]).sortedOnce : others
        viewsByPerson[person] = names.isEmpty ? nil : names
    }
}
