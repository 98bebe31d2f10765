import CaseDirectory
import CaseModel
import CaseRuntime
import Mail
import Primitives
import ShardRuntime

/// Emails staff who are offline about their assignments, replies and mentions. Only the coordinator
/// works, because it knows who is offline.
///
/// The system group grants each email before it is sent, and records it afterwards. So no two
/// coordinators exceed the interval, and a crash in between repeats one email but loses no event.
struct StaffNotifications: Sendable {
    private static let roundPause = Duration.milliseconds(500)
    /// The time between two reads of the shards.
    private static let readInterval = TimeSpan.seconds(15)
    /// The age at which an event is emailed. By then every shard has committed what it has stamped
    /// earlier, so one time can mark the progress in all of them. A burst also makes one email.
    private static let settleTime = TimeSpan.seconds(30)
    /// The number of people in one read of a shard. It limits the size of the response.
    private static let peoplePerRead = 20

    /// Everything that a read's result depends on, apart from the time.
    private struct Inputs: Equatable {
        var people: [Actor] = []
        /// Each shard's applied index. Nil if this node does not know it.
        var applied: [UInt64?] = []
    }

    /// The time since which the inputs have been the same, and whether a read has found that they
    /// leave nothing to send. An idle cluster is then not read again.
    private typealias Rest = (inputs: Inputs, since: Timestamp, isDone: Bool)

    let accounts: MailAccounts
    let coordinator: CoordinatorHost
    let log: RateLimitedLogger

    private var context: ServiceContext { accounts.context }

    /// Runs until its task is cancelled.
    func run() async {
        var dueAt = Timestamp.zero
        var rest: Rest = (Inputs(), .zero, false)
        let alarm = JobAlarm()
        while await context.wait(for: alarm, after: Self.roundPause) {
            defer { alarm.ring(at: dueAt) }
            guard context.system.isLeader, context.clock.now() >= dueAt else { continue }
            dueAt = context.clock.now() + Self.readInterval
            do {
                try await notify(&rest)
            } catch {
                // The marks have not moved, so the next round finds the same events.
                log.notice("failed to notify staff by email", metadata: ["reason": "\(error)"])
            }
        }
    }

    private func notify(_ rest: inout Rest) async throws {
        let (state, now) = (context.system.machine.state, context.clock.now())
        let people = state.notificationRecipients
        guard !people.isEmpty, state.linkNotSentReason == nil, !context.isReadOnly,
            let presence = await coordinator.presenceBook()
        else { return }
        var due: [ReadNotifications.Recipient] = []
        for (person, mark) in people {
            guard let activeAt = presence.lastActivity(ofAbsent: person.id, state, at: now),
                let actor = state.actor(person.id)
            else { continue }
            // Presence is only in memory, and the next coordinator must know what they have seen.
            // Reports make the time waver, so a small step is not worth a command.
            if activeAt > mark.through + .seconds(1) {
                try await context.proposeSystem(.markNotified(person.id, through: activeAt))
            }
            guard mark.allowsEmail(at: now) else { continue }
            due.append(.init(actor: actor, after: max(activeAt, mark.through)))
        }
        let through = now + TimeSpan(milliseconds: -Self.settleTime.milliseconds)
        let inputs = Inputs(
            people: due.map(\.actor),
            applied: context.shards.map(\.currentIndex?.rawValue)
        )
        if inputs != rest.inputs || inputs.applied.contains(nil) { rest = (inputs, now, false) }
        guard !rest.isDone else { return }
        // The margin is for a shard whose clock is ahead.
        var isDone = rest.since + Self.readInterval <= through
        for start in stride(from: 0, to: due.count, by: Self.peoplePerRead) {
            let batch = Array(due[start...].prefix(Self.peoplePerRead))
            let read = ReadNotifications(recipients: batch, through: through)
            let found = try await context.queryAll(read).joined()
            for id in batch.map(\.actor.id) {
                let own = found.filter { $0.recipient == id }.sorted { $0.at < $1.at }
                guard !own.isEmpty else { continue }
                isDone = false
                guard try await send(own, to: id, through: through) else { return }
            }
        }
        rest.isDone = isDone
    }

    /// Returns false if the mail server takes no email now, so that the others keep their turns.
    private func send(
        _ cases: [StaffNotification],
        to id: UserID,
        through: Timestamp
    ) async throws -> Bool {
        let state = context.system.machine.state
        guard let person = state.user(id), person.hasEmailNotifications,
            var mail = accounts.automaticMail(to: person.email, mark: NotificationEmail.mark)
        else { return true }
        NotificationEmail(cases: cases, person: person, state: state).write(into: &mail.message)
        try await context.proposeSystem(.beginNotification(id))
        switch await accounts.sendAtOnce(mail) {
        case .taken: break
        // The address is wrong, so a retry would fail too. The server's words may repeat it.
        case .refused:
            log.notice("the mail server refused a notification", metadata: ["person": "\(id)"])
        case .postponed:
            log.notice("the mail server postponed a notification", metadata: ["person": "\(id)"])
            return true
        case .unavailable, .denied:
            log.notice("failed to reach the mail server for a notification")
            return false
        }
        try await context.proposeSystem(.markNotified(id, through: through))
        return true
    }
}
