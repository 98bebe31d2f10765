import CaseModel
import Primitives
import ReplicaStore

/// Decides a search index's next transaction from the store. It reads the store, and never the
/// index's file, so that a caller can tell whose error it gets.
struct IndexWriter {
    /// The limits of one step, which takes about 30 ms.
    static let changesMax = 4_096
    static let casesMax = 128
    static let bytesMax = 256 * 1_024

    var progress: IndexFile.Progress
    private(set) var backlog: IndexBacklog
    /// The time of the first change since the index last had nothing due.
    private(set) var behindSince: Timestamp?

    /// Continues from a file's progress.
    init(_ progress: IndexFile.Progress) {
        self.progress = progress
        backlog = IndexBacklog(followed: progress.position)
    }

    /// Begins a rebuild of all cases that the store has now.
    init(rebuilding store: ShardReader) throws(StoreError) {
        let state = try store.state()
        self.init(
            IndexFile.Progress(
                position: state.feedPosition,
                anchor: try store.anchor(at: state.feedPosition),
                rebuiltTo: state.lastCaseID.flatMap { CaseID(rawValue: $0.rawValue + 1) }
            )
        )
    }

    /// Returns when the next step has work, in the milliseconds of `advance`, or nil if it has none.
    func dueAt(_ state: ShardState) -> Int64? {
        let follows = state.feedPosition > backlog.followed && backlog.count < IndexBacklog.casesMax
        return follows || progress.rebuiltTo != nil ? 0 : backlog.dueAt
    }

    /// Reads new changes, and returns the rows to write with `progress`: changed cases first, then
    /// the rebuild's. The caller drops this value if it can't write them.
    mutating func advance(_ store: ShardStore, now: Int64) throws(StoreError) -> [IndexRow] {
        var last: UInt64 = 0
        let cases = try store.read { reader throws(StoreError) in
            last = try reader.state().feedPosition
            try follow(reader, to: last)
            return try read(reader, now: now)
        }
        // The words are split outside the read, which keeps the store's log from being reused.
        let rows = cases.map(IndexRow.init)
        let erasedAt = backlog.remove(rows, now: now)
        progress.erasedAt = [progress.erasedAt, erasedAt].compactMap { $0 }.min()
        if backlog.followed == last, backlog.dueAt ?? .max > now { behindSince = nil }
        let indexed = backlog.indexed
        if indexed != progress.position {
            progress.position = indexed
            progress.anchor = try store.read { reader throws(StoreError) in
                try reader.anchor(at: indexed)
            }
        }
        return rows
    }

    /// The table of changes only grows, so this also works below the feed's floor.
    private mutating func follow(_ store: ShardReader, to last: UInt64) throws(StoreError) {
        let isFarBehind = last > backlog.followed + UInt64(Self.changesMax)
        let select = try store.sql.statement(
            "SELECT position, case_id, at, head FROM changes WHERE position > ? ORDER BY position LIMIT ?",
            [backlog.followed, Self.changesMax]
        )
        defer { select.reset() }
        while backlog.count < IndexBacklog.casesMax, try select.step() {
            // The index has no profiles.
            guard select.bits(1) != 0 else {
                backlog.followed = select.bits(0)
                continue
            }
            let head = try translating {
                try ProtoReader.read(select.bytes(3), from: .response) {
                    reader throws(ProtoDecodingError) in try AuditAction(fields: &reader)
                }
            }
            let change = IndexBacklog.Change(
                position: select.bits(0),
                id: try select.caseID(1),
                at: select.instant(2),
                isErasure: head.action.erasesText
            )
            behindSince = behindSince ?? change.at
            backlog.followed = change.position
            // Far behind, a case waits for its last change, so that it is written only once.
            if isFarBehind, !change.isErasure, !backlog.contains(change.id),
                try store.lastChange(of: change.id) > change.position
            {
                continue
            }
            backlog.add(change)
        }
    }

    private mutating func read(
        _ store: ShardReader,
        now: Int64
    ) throws(StoreError) -> [(CaseRecord, [CaseText])] {
        var (cases, bytes): ([(CaseRecord, [CaseText])], Int) = ([], 0)
        func add(_ id: CaseID) throws(StoreError) -> Bool {
            guard cases.count < Self.casesMax, bytes < Self.bytesMax else { return false }
            guard let record = try store.record(id) else {
                throw .corrupt(detail: "case \(id) has changes but no record")
            }
            let texts = try store.texts(of: record)
            bytes += texts.reduce(0) { $0 + $1.text.utf8.count }
            cases.append((record, texts))
            return true
        }
        for id in backlog.due(now: now) {
            guard try add(id) else { return cases }
        }
        guard let below = progress.rebuiltTo else { return cases }
        let select = """
            SELECT id FROM cases WHERE id < ?1 UNION ALL SELECT id FROM archived WHERE id < ?1
            ORDER BY id DESC LIMIT ?2
            """
        let older = try store.sql.all(select, below, Self.casesMax) { try $0.caseID(0) }
        for id in older {
            guard try add(id) else { return cases }
            progress.rebuiltTo = id
        }
        if older.count < Self.casesMax { progress.rebuiltTo = nil }
        return cases
    }
}

extension ShardReader {
    /// Returns the digest of the change at a position; empty if there is none.
    func anchor(at position: UInt64) throws(StoreError) -> [UInt8] {
        try sql.first("SELECT head FROM changes WHERE position = ?", position) {
            SHA256Digest(hashing: $0.bytes(0)).bytes
        } ?? []
    }

    fileprivate func lastChange(of id: CaseID) throws(StoreError) -> UInt64 {
        let select =
            "SELECT position FROM changes WHERE case_id = ? ORDER BY last_entry DESC, position DESC LIMIT 1"
        return try sql.first(select, id) { $0.bits(0) } ?? 0
    }
}
