import Primitives

/// A defect in a case's audit chain. Defects are never repaired: report them, and compare replicas
/// and backups.
package enum AuditError: Hashable, Sendable {
    /// An entry belongs to another case.
    case foreignEntry
    /// The versions are not 1, 2, 3, ...: an entry is missing, duplicated or modified.
    case wrongVersion(found: UInt64)
    /// The entry's hash does not fit into the chain, so the entry was modified.
    case brokenLink
    /// The entry's starting status differs from the previous entry's final status.
    case brokenStatus
    /// The entry's timestamp is earlier than the previous entry's.
    case timeRunsBack
    /// The contents do not match their digest.
    case changedContent
    /// The chain's last hash differs from the case's `auditHead`: entries are missing, or the last
    /// entry was modified.
    case wrongHead
}

/// The result of verifying an audit chain.
package enum AuditVerdict: Hashable, Sendable {
    /// The hash chain is valid. `checkedContents` is the number of entries whose contents were
    /// verified, which excludes erased entries.
    case intact(head: SHA256Digest, checkedContents: Int)
    /// The chain is invalid, starting at the entry with this version.
    case broken(version: UInt64, error: AuditError)
}

/// Checks chains of audit entries.
package enum AuditChain {
    /// Verifies all audit entries of one case in order, and reports the first invalid entry.
    ///
    /// If the link between two entries is broken, either could have been modified. The earlier
    /// entry is blamed if the later entry's hash matches its successor (or `head`). Otherwise the
    /// later entry is blamed.
    /// - Parameters:
    ///   - heads: the stored bytes of all entries, starting at version 1.
    ///   - head: the case's `auditHead`. Without it, a truncated chain or a modified last entry is
    ///     not detected.
    ///   - rewritten: by version, the digest that the latest redaction recorded for a row.
    ///   - row: reads the rest of an entry's row, or returns nil if it was erased.
    /// - Returns: `.intact` with the last hash, or `.broken` with the first invalid entry and the
    ///   reason.
    /// - Throws: any error that `row` throws.
    package static func verify<Failure>(
        _ heads: [[UInt8]],
        head: SHA256Digest? = nil,
        rewritten: [UInt64: SHA256Digest] = [:],
        row: (AuditEntry) throws(Failure) -> ChangeRow?
    ) throws(Failure) -> AuditVerdict {
        let entries = heads.map(decoded)
        var last: AuditEntry?
        var link = SHA256Digest.zero
        var checked = 0
        for (position, entry) in entries.enumerated() {
            let expected = UInt64(position) + 1
            guard let entry else { return .broken(version: expected, error: .brokenLink) }
            guard entry.version == expected else {
                return .broken(version: expected, error: .wrongVersion(found: entry.version))
            }
            let ownLink = SHA256Digest(hashing: heads[position])
            guard entry.previous == link else {
                let recorded = position + 1 < entries.count ? entries[position + 1]?.previous : head
                let earlierChanged = position > 0 && recorded == ownLink
                return .broken(
                    version: earlierChanged ? expected - 1 : expected,
                    error: .brokenLink
                )
            }
            if let last, let error = error(in: entry, after: last) {
                return .broken(version: expected, error: error)
            }
            if let row = try row(entry) {
                guard rewritten[expected].map({ $0 == row.rewrittenDigest }) ?? row.fits(entry)
                else {
                    return .broken(version: expected, error: .changedContent)
                }
                checked += 1
            }
            link = ownLink
            last = entry
        }
        guard head == nil || head == link else {
            return .broken(version: UInt64(entries.count), error: .wrongHead)
        }
        return .intact(head: link, checkedContents: checked)
    }

    /// Decodes an audit entry. Returns nil for corrupt bytes, which `verify` reports as
    /// `brokenLink`.
    private static func decoded(_ head: [UInt8]) -> AuditEntry? {
        do { return try AuditEntry(decoding: head) } catch { return nil }
    }

    /// Checks that an entry's case, status and time are consistent with the previous entry. This
    /// can reveal tampering even if the hashes were recomputed.
    private static func error(in entry: AuditEntry, after last: AuditEntry) -> AuditError? {
        guard entry.caseID == last.caseID else { return .foreignEntry }
        guard entry.from == last.to else { return .brokenStatus }
        guard entry.at >= last.at else { return .timeRunsBack }
        return nil
    }
}
