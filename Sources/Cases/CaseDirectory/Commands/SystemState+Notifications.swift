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
    package var notificationRecipients: [(person: UserRecord, mark: NotificationMark)] {
        markTable.sorted.compactMap { mark in
            guard let person = user(mark.user), person.hasEmailNotifications,
                !person.email.isEmpty
            else { return nil }
            return (person, mark)
        }
    }

    /// Starts a person's notifications at the present, so that no earlier event is emailed. The time
    /// of their last email stays, so that switching off and on does not get around the interval.
    mutating func startNotifications(of id: UserID) {
        var mark =
            markTable[TextKey(id.rawValue)] ?? NotificationMark(user: id, through: .zero)
        mark.through = meta.now
        store(.notificationMark(mark))
    }

    mutating func beginNotification(to id: UserID) throws(SystemRefusal) -> String {
        var mark = try mark(of: id)
        guard mark.allowsEmail(at: meta.now) else {
            throw .invalid(field: "user", reason: "has had an email too recently")
        }
        mark.attemptedAt = meta.now
        store(.notificationMark(mark))
        return id.rawValue
    }

    mutating func markNotified(
        _ id: UserID,
        through time: Timestamp
    ) throws(SystemRefusal) -> String {
        var mark = try mark(of: id)
        mark.through = max(mark.through, time)
        store(.notificationMark(mark))
        return id.rawValue
    }

    private func mark(of id: UserID) throws(SystemRefusal) -> NotificationMark {
        guard let mark = markTable[TextKey(id.rawValue)] else {
            throw .notFound(field: "user", id: id.rawValue)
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
