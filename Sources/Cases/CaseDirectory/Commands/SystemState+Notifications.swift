import CaseModel
import Primitives

extension SystemLimits {
    /// The shortest time between two notification emails to one person.
    package static let notificationInterval = TimeSpan.seconds(600)
}

// Email notifications to staff. A person has a `NotificationMark` from the time that they first turn
// them on.
extension SystemState {
    /// The people who get email notifications, sorted by name.
    package var notificationRecipients: [(person: DirectoryEntry, mark: NotificationMark)] {
        markTable.sorted.compactMap { mark in
            guard let person = principal(mark.principal), person.hasEmailNotifications,
                !person.email.isEmpty
            else { return nil }
            return (person, mark)
        }
    }

    mutating func setEmailNotifications(
        of id: PrincipalID,
        isOn: Bool,
        language: String,
        index: LogIndex
    ) throws(SystemRefusal) -> String {
        guard var entry = principal(id) else { throw .notFound(field: "name", id: id.rawValue) }
        guard !isOn || !entry.email.isEmpty else {
            throw .invalid(
                field: "enabled",
                reason: "needs an email address, which an admin can add"
            )
        }
        entry.hasEmailNotifications = isOn
        // A customer gets no notifications. A change would only raise the directory's version, and so
        // let them make every admin's open form stale.
        guard entry.role != .requester else { return id.rawValue }
        if !language.isEmpty { entry.language = language }
        return try put(entry, index: index)
    }

    /// Starts a person's notifications at the present, so that no earlier event is emailed. The time
    /// of their last email stays, so that switching off and on does not get around the interval.
    mutating func startNotifications(of id: PrincipalID) {
        var mark =
            markTable[TextKey(id.rawValue)] ?? NotificationMark(principal: id, through: .zero)
        mark.through = meta.now
        store(.notificationMark(mark))
    }

    mutating func beginNotification(to id: PrincipalID) throws(SystemRefusal) -> String {
        var mark = try mark(of: id)
        guard mark.allowsEmail(at: meta.now) else {
            throw .invalid(field: "principal", reason: "has had an email too recently")
        }
        mark.attemptedAt = meta.now
        store(.notificationMark(mark))
        return id.rawValue
    }

    mutating func markNotified(
        _ id: PrincipalID,
        through time: Timestamp
    ) throws(SystemRefusal) -> String {
        var mark = try mark(of: id)
        mark.through = max(mark.through, time)
        store(.notificationMark(mark))
        return id.rawValue
    }

    private func mark(of id: PrincipalID) throws(SystemRefusal) -> NotificationMark {
        guard let mark = markTable[TextKey(id.rawValue)] else {
            throw .notFound(field: "principal", id: id.rawValue)
        }
        return mark
    }
}

extension NotificationMark {
    /// Whether the interval since the last email has passed.
    package func allowsEmail(at now: Timestamp) -> Bool {
        attemptedAt.map { $0 + SystemLimits.notificationInterval <= now } ?? true
    }
}
