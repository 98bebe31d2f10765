import CaseClient
import Hummingbird
import Translations
import WebPages

/// A section that lists entries of one kind, and adds, changes, removes and restores them.
protocol EntryPages: SectionPages {
    associatedtype Entry: SettingsEntry

    var entries: [Entry] { get }
    /// The section's own page. The default is `list` below the button that adds an entry.
    func overview(notice: HTML) -> HTML
    var list: HTML { get }
    var addLabel: String { get }
    /// Returns the form for an entry, or for a new one.
    func editor(of entry: Entry?) -> Editor<Entry>
    func page(of entry: Entry) -> EditPage<Entry>
    var newPage: EditPage<Entry> { get }
    /// Returns the response to the form that has added `entry`.
    static func added(_ entry: Entry, _ calls: SettingsCalls) async throws -> Response
    /// Says what still uses an entry, which the cluster therefore did not remove.
    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String?

    var auditLabels: [AuditLabel] { get }
    static func sentence(_ said: AuditSentence) -> HTML?
}

extension EntryPages {
    /// A removal that was just made is among this many of the newest changes.
    private static var recentChangesMax: UInt32 { 20 }

    /// The entry that the URL names.
    var entry: Entry? { entries.first { $0.name == query["name"] } }

    // MARK: Pages

    func overview(notice: HTML) -> HTML {
        let add = addButton(look: "button primary")
        return SettingsPage(request: request, actions: add, notice: notice, content: list).html
    }

    func addButton(look: String) -> HTML {
        #"<a class="\#(look)" href="\#(url("\(section.path)/new"))" data-command>\#(Icon.plus.html())\#(addLabel)</a>"#
    }

    var newPage: EditPage<Entry> { newPage(title: addLabel, submit: t("Add")) }

    func newPage(title: String?, submit: String) -> EditPage<Entry> {
        EditPage(
            request: request,
            editor: editor(of: nil),
            address: url("\(section.path)/new"),
            saved: url(nil, ["saved": "yes"]),
            title: title,
            submit: submit
        )
    }

    /// Returns an entry's page, which leads back to the list. `remove` labels its last button.
    func entryPage(
        _ entry: Entry,
        title: String?,
        remove: String?,
        before: HTML = .nothing,
        after: HTML = .nothing
    ) -> EditPage<Entry> {
        let button = remove.map { label -> HTML in
            #"<section class="apart">\#(removeButton(label, for: entry))</section>"#
        }
        return EditPage(
            request: request,
            editor: editor(of: entry),
            address: url(nil, ["name": entry.name]),
            saved: url(nil, ["saved": "yes"]),
            title: title,
            before: before,
            after: "\(after)\(button)"
        )
    }

    func removeButton(_ label: String, for entry: Entry) -> HTML {
        let action = url("\(section.path)/remove", ["name": entry.name])
        return SettingsPage.button(label, action: action, ["key": key], look: "danger")
    }

    // MARK: Routes

    static func add(_ routes: SectionRoutes) { addEntries(routes) }

    static func addEntries(_ routes: SectionRoutes) {
        routes.get { calls, _ in
            let pages = try await Self.load(calls)
            guard calls.query["name"].isEmpty else {
                return Response(try pages.namedPage().html())
            }
            return Response(pages.overview(notice: try await Self.removalNotice(calls)))
        }
        routes.post { calls, typed in
            try await calls.submit(typed) {
                try await Self.load(calls).namedPage()
            } save: { new, page, condition in
                try await calls.save(new, replacing: page.editor.subject, if: condition)
                // The entry's page, to which some sections return, has moved with its name.
                guard new.name != page.editor.subject.name else { return page.done }
                return .redirect(to: calls.request.back ?? calls.url(nil, ["saved": "yes"]))
            }
        }
        routes.get("/new") { calls, _ in Response(try await Self.load(calls).newPage.html()) }
        routes.post("/new") { calls, typed in
            let pages = try await Self.load(calls)
            return try await calls.submit(typed) {
                pages.newPage
            } save: { new, _, _ in
                try await Self.added(calls.add(new, among: pages.entries), calls)
            }
        }
        routes.post("/remove") { calls, form in try await Self.remove(form, calls) }
        routes.post("/restore") { calls, form in try await calls.restore(Entry.subject, form) }
    }

    /// The page of the entry that the URL names.
    /// - Throws: `notFound` if the section has no such entry.
    func namedPage() throws -> EditPage<Entry> { page(of: try DeskRoutes.found(entry)) }

    static func added(_ entry: Entry, _ calls: SettingsCalls) async throws -> Response {
        .redirect(to: calls.request.back ?? calls.url(nil, ["saved": "yes"]))
    }

    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String? { nil }

    private static func remove(_ form: FormValues, _ calls: SettingsCalls) async throws -> Response
    {
        let name = calls.query["name"]
        let error = try await DeskRoutes.failure {
            try await Entry.remove(name, on: calls.client, options: calls.options(key: form["key"]))
        }
        guard let error else { return .redirect(to: calls.url(nil, ["removed": name])) }
        let pages = try await load(calls)
        var reason: String?
        if error.kind == .inUse { reason = try await pages.obstacle(toRemoving: name, calls) }
        let notice = SettingsPage.failure(reason ?? calls.t.refusal(error))
        return Response(try pages.namedPage().html(notice: notice), after: error)
    }

    /// Tells of the removal that the user has just made, and offers to undo it.
    private static func removalNotice(_ calls: SettingsCalls) async throws -> HTML {
        guard let name = calls.query.given("removed") else { return .nothing }
        var change = AuditEvent()
        (change.subject, change.name) = (Entry.subject, name)
        // The audit log has the display name. Supervisors can't read it, and their entries have none.
        if !calls.section.isForSupervisors {
            let recent = try await calls.directory.listAuditLog(
                pageSize: recentChangesMax,
                options: calls.options
            ).events
            let newest = recent.first { $0.subject == Entry.subject && $0.name == name }
            guard let newest, newest.removed else { return .nothing }
            change = newest
        }
        let (t, title) = (calls.t, change.displayName.isEmpty ? name : change.displayName)
        let restore: HTML? = Entry.isRestorable ? calls.restoreButton(for: change) : nil
        return SettingsPage.success(t("“\(title)” was removed."), restore)
    }

    // MARK: Audit log

    static var audit: [AuditDescriptions] { [entryAudit] }

    static var entryAudit: AuditDescriptions {
        AuditDescriptions(
            subject: Entry.subject,
            sentence: { Self.sentence($0) },
            details: { calls in
                let pages = try await Self.load(calls)
                let names: [String]? = Entry.isRestorable ? pages.entries.map { $0.name } : nil
                return AuditDescriptions.Details(labels: pages.auditLabels, existing: names)
            }
        )
    }
}

/// The parts of the lists.
extension SettingsContent {

    func table(_ titles: [String], _ rows: [[HTML]], empty: String = "") -> Table {
        Table(
            label: section.title(t),
            columns: titles.map { Table.Column(title: $0) },
            rows: rows,
            empty: empty
        )
    }

    func link(_ title: String, _ section: SettingsSection, _ name: String) -> HTML {
        #"<a class="opens" href="\#(url(of: section, named: name))" translate="no">\#(title)</a>"#
    }

    func names(_ ids: [String], _ options: [Field.Option]) -> HTML {
        SettingsPage.name(Choices(options: options).words(for: String(items: ids), t))
    }
}
