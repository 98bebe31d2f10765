import Primitives

extension ProfileEvent {
    /// The values of `field`.
    package enum Subject: String, Sendable {
        case profile, name, company, language, identity, note, merge
        case externalID = "external_id"
    }

    /// Stands for the identity of somebody who has been erased. No identity has brackets.
    package static let erased = "(erased)"

    fileprivate var isOfIdentity: Bool {
        field == Subject.identity.rawValue || field == Subject.merge.rawValue
    }
}

/// A profile's history: who changed what, and when.
///
/// A line has a note's number and never its text, so that a deleted note is gone. Of a merge it has
/// only the identities, so that an undo leaves no other detail of that person.
extension ProfileRecord {
    /// The identities that only the history still names. They may be somebody else's, whose erasure
    /// must find this profile.
    package var formerIdentities: [UserID] {
        var seen = Set(identities + [UserID(""), UserID(ProfileEvent.erased)])
        return history.filter(\.isOfIdentity).flatMap {
            [UserID($0.from), UserID($0.to)]
        }
        .filter { seen.insert($0).inserted }
    }

    /// Adds the lines for a command that has made this profile of `old`.
    mutating func record(_ command: ProfileCommand, since old: ProfileRecord, at time: Timestamp) {
        var lines: [ProfileEvent] = []
        func add(_ subject: ProfileEvent.Subject, from: String = "", to: String = "") {
            lines.append(
                ProfileEvent(field: subject.rawValue, from: from, to: to, by: command.by, at: time)
            )
        }
        func compare(_ subject: ProfileEvent.Subject, _ before: String, _ after: String?) {
            guard let after, !after.hasSameBytes(as: before) else { return }
            add(subject, from: before, to: after)
        }
        if old.version == 0 { add(.profile) }
        var ofIdentities = ProfileEvent.Subject.merge
        if case .change(let change) = command.action {
            ofIdentities = .identity
            compare(.name, old.details.name, change.name)
            compare(.company, old.details.company, change.company)
            compare(.language, old.details.language, change.language)
            compare(.externalID, old.details.externalID, change.externalID)
            let removed = change.removeNote == 0 ? "" : "\(change.removeNote)"
            compare(.note, removed, change.addNote.isEmpty ? "" : "\(lastNumber)")
        }
        for identity in old.identities where !identities.contains(identity) {
            add(ofIdentities, from: identity.rawValue)
        }
        for identity in identities where !old.identities.contains(identity) {
            add(ofIdentities, to: identity.rawValue)
        }
        for index in lines.indices { lines[index].version = version }
        history += lines
        trimHistory()
    }

    mutating func forget(_ erased: [UserID]) {
        let gone = Set(erased).subtracting(identities)
        for index in history.indices where history[index].isOfIdentity {
            for side in [\ProfileEvent.from, \ProfileEvent.to]
            where gone.contains(UserID(history[index][keyPath: side])) {
                history[index][keyPath: side] = ProfileEvent.erased
            }
        }
    }

    /// Drops the oldest lines, but none that added a present identity: a flood of edits must not
    /// hide who did that.
    private mutating func trimHistory() {
        let excess = history.count - ProfileLimits.historyMax
        guard excess > 0 else { return }
        let lines = history
        let kept = identities.compactMap { identity in
            lines.lastIndex { $0.isOfIdentity && UserID($0.to) == identity }
        }
        let dropped = Set(lines.indices.filter { !kept.contains($0) }.prefix(excess))
        history = lines.indices.filter { !dropped.contains($0) }.map { lines[$0] }
    }
}

extension UserID {
    /// The key under which a shard finds the profiles that once had this identity.
    package var asFormer: UserID { UserID("former:" + rawValue) }

    /// The key under which a shard finds the profiles with this external ID.
    package static func external(_ id: String) -> UserID { UserID("external:" + id) }
}
