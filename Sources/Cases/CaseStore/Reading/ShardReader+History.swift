import CaseModel
import Primitives
import ReplicaStore

/// Reads a case's history and audit chain from the `changes` table.
extension ShardReader {
    /// Returns a page of a case's history entries in ascending order.
    ///
    /// `after` is the number of the last entry already read, or 0 for the first page. `limit` is
    /// clamped to 1...`StoreLimits.readPageMax`. `StoreLimits.readPageBytesMax` can cut a page
    /// short, so keep reading until a page is empty. For a requester, pass false as `includeStaff`,
    /// so that staff-only text (the `staff` column) and entries from before their time are not
    /// read.
    package func entries(
        of id: CaseID,
        after: UInt64 = 0,
        limit: Int,
        includeStaff: Bool
    ) throws(StoreError) -> [HistoryEntry] {
        let after = includeStaff ? after : max(after, try record(id)?.publicAfter ?? 0)
        let select = try sql.statement(
            """
            SELECT head, names, public, \(includeStaff ? "staff" : "x''") FROM changes
            WHERE case_id = ? AND last_entry > ? ORDER BY last_entry
            """,
            [id, Int64(clamping: after)]
        )
        defer { select.reset() }
        var (found, bytes): ([HistoryEntry], Int) = ([], 0)
        while found.count < Self.page(limit), try select.step() {
            let size = select.byteCount(2) + select.byteCount(3)
            guard size > 0 else { continue }
            bytes += size
            guard bytes <= StoreLimits.readPageBytesMax || found.isEmpty else { break }
            found += try HistoryEntry.all(
                select.value(0),
                select.value(1),
                shown: select.value(2),
                inside: select.value(3)
            ).filter { $0.number > after }
        }
        return Array(found.prefix(Self.page(limit)))
    }

    /// Reads an entry's raw message. It is missing if there is none, it was erased, or it is
    /// staff-only and `includeStaff` is false.
    package func original(
        of id: CaseID,
        entry number: UInt64,
        includeStaff: Bool
    ) throws(StoreError) -> FileContent {
        guard number > 0 else { return .missing }
        let page = try entries(of: id, after: number - 1, limit: 1, includeStaff: includeStaff)
        guard let entry = page.first, entry.number == number, let digest = entry.rawDigest else {
            return .missing
        }
        return try content(of: .original(caseID: id, digest: digest))
    }

    /// A case's audit entries from version 1.
    package func audit(of id: CaseID) throws(StoreError) -> [AuditEntry] {
        try translating { try heads(of: id).map { try AuditEntry(decoding: $0) } }
    }

    private func heads(of id: CaseID) throws(StoreError) -> [[UInt8]] {
        try sql.all("SELECT head FROM changes WHERE case_id = ? ORDER BY last_entry, position", id)
        {
            $0.bytes(0)
        }
    }

    /// Verifies a case's whole audit chain. Also verifies the stored contents and raw messages,
    /// unless they were erased.
    /// - Returns: nil if the shard has no such case.
    package func verify(_ id: CaseID) throws(StoreError) -> AuditVerdict? {
        guard let record = try record(id) else { return nil }
        let select = try sql.statement(
            "SELECT names, salt, public, staff FROM changes WHERE case_id = ? ORDER BY last_entry, position",
            [id]
        )
        defer { select.reset() }
        let (heads, rewritten) = try (heads(of: id), rewrittenRows(of: id))
        let verdict = try AuditChain.verify(heads, head: record.auditHead, rewritten: rewritten) {
            _ throws(StoreError) in
            var row = ChangeRow()
            guard try select.step() else { return row }
            (row.names, row.salt) = (select.bytes(0), select.bytes(1))
            (row.publicContents, row.staffContents) = (select.bytes(2), select.bytes(3))
            // Erasing a case empties its rows, so return nil to skip the content check. If the case
            // was not erased, an empty row must be checked like any other.
            let isEmpty =
                row.salt.isEmpty && row.publicContents.isEmpty && row.staffContents.isEmpty
            return isEmpty && record.isErased ? nil : row
        }
        guard case .intact = verdict, let version = try firstChangedRaw(of: id) else {
            return verdict
        }
        return .broken(version: version, error: .changedContent)
    }

    /// Returns the first version of a case whose raw message is missing or does not match its
    /// digest.
    private func firstChangedRaw(of id: CaseID) throws(StoreError) -> UInt64? {
        var after: UInt64 = 0
        while true {
            let page = try entries(of: id, after: after, limit: .max, includeStaff: true)
            guard let last = page.last else { return nil }
            for entry in page {
                guard let digest = entry.rawDigest else { continue }
                switch try content(of: .original(caseID: id, digest: digest)) {
                case .damaged, .missing: return entry.version
                // Downloads and the backup's drill check an object.
                case .intact, .moved: continue
                }
            }
            after = last.number
        }
    }
}
