import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import CaseStore
import Primitives
import Translations

/// Each attempt reads its event anew, so nothing is sent that has been erased or redacted since.
extension ReadWebhookEvent: ShardQuery {
    /// The pages that one query examines. The first change is usually wanted.
    private static let pageSizes = [1, 8, 64]

    func read(_ shard: ShardReader) throws -> Answer {
        let last = try shard.state().feedPosition
        var position = after
        for size in Self.pageSizes where position < last {
            for item in try shard.changes(after: position, limit: size) {
                position = item.position
                guard let event = try event(for: item, in: shard) else { continue }
                return Answer(position: position, hasMore: position < last, event: event)
            }
        }
        return Answer(position: position, hasMore: position < last, event: nil)
    }

    private func event(for item: FeedItem, in shard: ShardReader) throws -> WebhookEvent? {
        var event = WebhookEvent()
        event.timestamp = item.at.description
        (event.data.caseIDText, event.data.version) = (item.caseID.description, item.version)
        event.data.number = try shard.number(of: item.caseID) ?? .zero
        func typed(_ types: [WebhookEventType]) -> Bool {
            event.data.types = types.map(\.rawValue)
            event.type = event.data.types.first { events.isEmpty || events.contains($0) } ?? ""
            return !event.type.isEmpty
        }
        func isShown(_ outline: CaseOutline?) -> Bool {
            outline?.status != .deleted && outline?.isVisible(to: caller, as: item.caseID) == true
        }
        // The receiver may have a copy from a time when its account saw the case.
        if item.action == .erase { return typed([.erased]) ? event : nil }
        guard item.by != caller.id || item.role == .requester,
            ![.markRead, .delivered].contains(item.action)
        else { return nil }
        guard isShown(item.after) else {
            return isShown(item.before) && typed([.removed]) ? event : nil
        }
        guard let record = try shard.record(item.caseID), !record.isErased,
            CaseMachine.maySee(caller, record)
        else { return nil }
        let entries = try entries(of: item, record, in: shard)
        guard typed(Self.types(of: item, entries)) else { return nil }
        (event.data.action, event.data.actor) = (item.action.label, item.by.rawValue)
        (event.data.status, event.data.entries) = (item.after.status, entries)
        event.data.record = try GetCase(caller: caller, id: item.caseID, request: .init()).answer(
            about: record,
            in: shard
        )
        event.data.record?.actions = []
        return event
    }

    private func entries(
        of item: FeedItem,
        _ record: CaseRecord,
        in shard: ShardReader
    ) throws -> [CaseEntry] {
        guard item.entryCount > 0 else { return [] }
        let page = HistoryRequest.with {
            ($0.afterEntry, $0.pageSize) = (
                item.firstEntry - 1, min(item.entryCount, UInt32(CasesService.pageMax))
            )
        }
        return try GetHistory(caller: caller, id: item.caseID, request: page).answer(
            about: record,
            in: shard
        )
        .entries.filter { $0.version == item.version }
    }

    private static func types(of item: FeedItem, _ entries: [CaseEntry]) -> [WebhookEventType] {
        var found: Set<WebhookEventType> = item.version == 1 ? [.created] : []
        for entry in entries {
            switch entry.kind {
            case .comment where entry.role?.isStaff == true: found.insert(.agentReplied)
            case .comment where entry.role != .system: found.insert(.customerReplied)
            case .note: found.insert(.noteAdded)
            case .survey: found.insert(.rated)
            default: break
            }
        }
        if let before = item.before {
            if before.status != item.after.status { found.insert(.statusChanged) }
            if before.status != .resolved, item.after.status == .resolved {
                found.insert(.resolved)
            }
            if before.owner != item.after.owner || before.queue != item.after.queue {
                found.insert(.assigned)
            }
        }
        if found.isEmpty, !entries.isEmpty { found = [.updated] }
        return WebhookEventType.allCases.filter(found.contains)
    }
}

extension WebhookEvent {
    private static let titleScalarsMax = 120

    /// Adds the parts that need the directory, which shards do not have.
    mutating func finish(_ context: ServiceContext) {
        let state = context.system.machine.state
        let t = Language.named(state.settings.language) ?? .english
        let kind = WebhookEventType(rawValue: type)
        let headline = kind?.title(t) ?? type
        text = "\(headline): \(data.number)"
        guard var record = data.record else { return }
        var history = HistoryResponse.with { $0.entries = data.entries }
        GetCase.finish(&record, for: .supervisor, context)
        GetHistory.finish(&history, for: .supervisor, context)
        (data.record, data.entries) = (record, history.entries)
        let desk = state.settings.deskAddress
        if !desk.isEmpty { data.url = "\(desk)/desk/mine/\(data.caseIDText)" }
        let status = kind == .statusChanged ? data.status.map { " (\(t.word(for: $0)))" } : nil
        let link = desk.isEmpty ? "" : " \(data.url)"
        text = "\(headline)\(status ?? ""): “\(Self.inert(record.title))” \(data.number)\(link)"
    }

    /// Customers write titles. In a chat room, one must not call everybody or disguise a link.
    private static func inert(_ title: String) -> String {
        let replacements: [Unicode.Scalar: String] = [
            "<": "‹", ">": "›", "[": "(", "]": ")", "“": "'", "”": "'", "@": "@\u{200B}",
        ]
        let shown = title.unicodeScalars.prefix(titleScalarsMax).map {
            replacements[$0]
                ?? ($0.properties.isWhitespace || $0.properties.isBidiControl ? " " : String($0))
        }
        return shown.joined() + (title.unicodeScalars.count > titleScalarsMax ? "…" : "")
    }
}
