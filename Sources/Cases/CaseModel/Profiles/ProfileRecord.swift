import Primitives

/// The limits on a profile's contents. Together they keep a profile below 200 kB.
package enum ProfileLimits {
    /// The maximum number of identities. A list of the customer's cases asks for each of them.
    package static let identitiesMax = RequestLimits.contactsMax
    package static let notesMax = 50
    /// The number of lines that a history keeps. It is well above `identitiesMax`, whose lines stay.
    package static let historyMax = 100
}

/// The rules of a customer's profile.
///
/// Invariants: a profile has 1 to `identitiesMax` distinct identities. Each merge lists at least
/// one of them, and no two merges list the same.
extension ProfileRecord {
    /// Returns the profile as `command` finds it if there is none yet. Its version is 0.
    package init(_ id: CaseID, for command: ProfileCommand) {
        self.init(
            id: id,
            details: ProfileDetails(name: command.name),
            identities: [command.identity]
        )
    }

    /// Returns the profile after the command, one version later. A change that changes nothing
    /// returns the profile as it is.
    package func applying(
        _ command: ProfileCommand,
        at time: Timestamp
    ) throws(CaseRefusal) -> ProfileRecord {
        if let expected = command.expectedVersion, expected != version {
            throw .staleVersion(current: version)
        }
        var next = self
        switch command.action {
        case .change(let change):
            try next.apply(change, by: command.by, at: time)
            if version > 0, next == self { return self }
        case .merge(let details, let identities, let notes):
            try next.merge(details, identities, notes, by: command.by, at: time)
        case .undoMerge(let number):
            guard let merge = merges.last(where: { number == 0 || $0.number == number }) else {
                throw .invalid(field: "number", reason: "is no merge of this customer")
            }
            next.undo(merge)
        case .forget(let identities): next.forget(identities)
        case .reappear, .reportErasure: break
        }
        next.version += 1
        next.updatedAt = time
        next.record(command, since: self, at: time)
        guard !next.identities.isEmpty else {
            throw .invalid(field: "remove_identities", reason: "one must remain")
        }
        try Self.require(next.identities.count, "identities", max: ProfileLimits.identitiesMax)
        try Self.require(next.notes.count, "notes", max: ProfileLimits.notesMax)
        return next
    }

    private mutating func apply(
        _ change: ProfileChange,
        by author: UserID,
        at time: Timestamp
    ) throws(CaseRefusal) {
        try change.check()
        for identity in change.removeIdentities { remove(identity) }
        for identity in change.addIdentities where !identities.contains(identity) {
            identities.append(identity)
        }
        details.name = change.name ?? details.name
        details.company = change.company ?? details.company
        details.language = change.language ?? details.language
        details.externalID = change.externalID ?? details.externalID
        if change.removeNote > 0 {
            guard let index = notes.firstIndex(where: { $0.number == change.removeNote }) else {
                throw .invalid(field: "remove_note", reason: "is no note of this customer")
            }
            notes.remove(at: index)
        }
        guard !change.addNote.isEmpty else { return }
        lastNumber += 1
        notes.append(ProfileNote(number: lastNumber, text: change.addNote, by: author, at: time))
    }

    /// Removes an identity. The last one of a merge takes the rest of that merge with it, so that
    /// no note stays behind about somebody who has left the profile.
    private mutating func remove(_ identity: UserID) {
        identities.removeAll { $0 == identity }
        guard let index = merges.firstIndex(where: { $0.identities.contains(identity) }) else {
            return
        }
        merges[index].identities.removeAll { $0 == identity }
        if merges[index].identities.isEmpty { undo(merges[index]) }
    }

    private mutating func merge(
        _ other: ProfileDetails,
        _ otherIdentities: [UserID],
        _ otherNotes: [ProfileNote],
        by author: UserID,
        at time: Timestamp
    ) throws(CaseRefusal) {
        let added = otherIdentities.filter { !identities.contains($0) }
        guard !added.isEmpty else { throw .sameCustomer }
        var filled = ProfileDetails()
        for value in Self.values where details[keyPath: value].isEmpty {
            details[keyPath: value] = other[keyPath: value]
            filled[keyPath: value] = other[keyPath: value]
        }
        lastNumber += 1
        let merge = ProfileMerge(
            number: lastNumber,
            name: other.name,
            identities: added,
            filled: filled,
            by: author,
            at: time
        )
        merges.append(merge)
        identities += added
        for var note in otherNotes {
            lastNumber += 1
            (note.number, note.merge) = (lastNumber, merge.number)
            notes.append(note)
        }
        notes.sort { ($0.at, $0.number) < ($1.at, $1.number) }
    }

    /// Removes what a merge added. A value that staff have changed since then stays.
    private mutating func undo(_ merge: ProfileMerge) {
        merges.removeAll { $0.number == merge.number }
        identities.removeAll(where: merge.identities.contains)
        notes.removeAll { $0.merge == merge.number }
        for value in Self.values
        where details[keyPath: value].utf8.elementsEqual(merge.filled[keyPath: value].utf8) {
            details[keyPath: value] = ""
        }
    }

    private static var values: [WritableKeyPath<ProfileDetails, String>] {
        [\.name, \.company, \.language, \.externalID]
    }

    fileprivate static func require(_ count: Int, _ field: String, max: Int) throws(CaseRefusal) {
        guard count <= max else { throw .tooLong(field: field, limit: UInt32(max)) }
    }
}

extension ProfileChange {
    /// Checks the values by themselves. A node does so too, to keep bad ones out of the log.
    package func check() throws(CaseRefusal) {
        for (text, field) in [(name, "name"), (company, "company"), (externalID, "external_id")]
        where text?.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) == true {
            throw .invalid(field: field, reason: "must be one line")
        }
        guard let language, !language.isEmpty else { return }
        let parts = language.utf8.split(
            separator: UInt8(ascii: "-"),
            omittingEmptySubsequences: false
        )
        let isCode = parts.allSatisfy { part in
            !part.isEmpty
                && part.allSatisfy {
                    (0x61...0x7A).contains($0 | 0x20) || (0x30...0x39).contains($0)
                }
        }
        guard isCode, (2...3).contains(parts[0].count) else {
            throw .invalid(field: "language", reason: "is no code such as sv or pt-BR")
        }
    }
}

extension CaseRefusal {
    /// The refusal to merge a customer with themselves.
    package static var sameCustomer: CaseRefusal {
        .invalid(field: "other", reason: "is the same customer")
    }
}
