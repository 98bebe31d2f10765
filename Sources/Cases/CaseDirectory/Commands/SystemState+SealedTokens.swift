import CaseModel
import Primitives

extension EndedSessions {
    /// Returns the name of the row for a `mailto:` address. It is a hash, so that no address
    /// outlives an erasure. Plus addresses share a row, because they cost their holder nothing.
    package static func customer(_ contact: UserID) -> SHA256Digest {
        SHA256Digest(hashing: Array(ContactURI.quotaName(contact.rawValue).utf8))
    }
}

// Customers' tokens are sealed and not stored. The directory holds their key, and the sessions that
// have ended early. To make room it ends more sessions, so it never refuses to end one, and never
// lets an ended one work again.
extension SystemState {
    /// The current key of sealed tokens. Empty before bootstrap.
    package var tokenKey: [UInt8] { rotatedKey?.key ?? cluster?.secret ?? [] }

    /// The serial of a customer's session that starts now.
    package var sessionSerial: UInt64 { meta.sessionSerial }

    /// True if the session of the customer with this `mailto:` address has been ended.
    package func hasEnded(_ session: CustomerSession, of contact: UserID) -> Bool {
        if session.serial < meta.sessionFloor { return true }
        guard let row = endedSessionTable[TextKey("\(EndedSessions.customer(contact))")] else {
            return false
        }
        return session.serial < row.floor || row.signedOut.contains(session)
    }

    mutating func rotateTokenKey(to key: [UInt8]) throws(SystemRefusal) -> String {
        guard key.count == cluster?.secret.count else {
            throw .invalid(field: "key", reason: "has the wrong length")
        }
        store(.tokenKey(TokenKey(key: key, rotations: (rotatedKey?.rotations ?? 0) + 1)))
        return ""
    }

    mutating func endSessions(of customer: SHA256Digest, only session: CustomerSession?) -> String {
        let known = endedSessionTable[TextKey("\(customer)")]
        if known == nil { makeRoomForEndedSessions() }
        var row = known ?? EndedSessions(customer: customer)
        meta.sessionSerial += 1
        (row.serial, row.updatedAt) = (meta.sessionSerial, meta.now)
        if let session {
            if !row.signedOut.contains(session) { row.signedOut.append(session) }
            if row.signedOut.count > SystemLimits.signOutsPerCustomerMax {
                let first = row.signedOut.removeFirst()
                row.floor = max(row.floor, min(first.serial, row.serial - 1) + 1)
            }
        } else {
            (row.floor, row.signedOut) = (row.serial, [])
        }
        store(.endedSessions(row))
        return ""
    }

    /// Deletes the rows whose sessions have all expired by themselves.
    mutating func forgetExpiredCustomerSessions() {
        let now = meta.now
        let expired = endedSessionTable.sorted {
            $0.updatedAt + SystemLimits.endedSessionLife <= now
        }
        for row in expired { erase(.endedSessions(row)) }
    }

    /// Deletes the older half of a full table, and ends all sessions that are as old instead.
    private mutating func makeRoomForEndedSessions() {
        guard endedSessionTable.count >= SystemLimits.endedSessionsMax else { return }
        let rows = endedSessionTable.sorted.sorted { $0.serial < $1.serial }
        for row in rows.prefix(rows.count / 2) {
            meta.sessionFloor = max(meta.sessionFloor, row.serial)
            erase(.endedSessions(row))
        }
    }
}
