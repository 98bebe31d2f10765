import CaseCoordinator
import CaseDirectory
import CaseModel
import NIOCore
import Primitives
import Synchronization

/// Says when a visitor can expect a reply.
struct ChatAvailability: Equatable, Sendable {
    /// True if the queue is open and an available agent has capacity.
    var repliesNow = false
    /// The queue's next opening time. Nil while it is open.
    var opensAt: Timestamp?
}

/// Works out the outlook of chats. Anybody may ask, so a node puts the question to the coordinator
/// at most once a second.
final class ChatAvailabilityCache: Sendable {
    /// The age up to which the coordinator's answer is used.
    static let ageMax = Duration.seconds(1)

    private let assignments: Assignments
    private let latest = Mutex<(at: ContinuousClock.Instant, board: Task<DispatchStatus?, Never>)?>(
        nil
    )

    init(_ assignments: Assignments) { self.assignments = assignments }

    /// Promises no reply if the queue is unknown, or if the coordinator can't be reached.
    func availability(for id: QueueID) async -> ChatAvailability {
        let context = assignments.context
        let (state, now) = (context.system.machine.state, context.clock.now())
        guard let queue = state.queue(id) else { return ChatAvailability() }
        let opening = state.rules(of: queue).service.hours.nextOpening(from: now)
        guard opening == now else { return ChatAvailability(opensAt: opening) }
        return ChatAvailability(
            repliesNow: await dispatchStatus()?.hasCapacity(forChatIn: queue, state) == true
        )
    }

    private func dispatchStatus() async -> DispatchStatus? {
        let task = latest.withLock { latest in
            if let latest, latest.at + Self.ageMax > .now { return latest.board }
            let task = Task { [assignments] () -> DispatchStatus? in
                await withCheckedContinuation { waiting in
                    assignments.dispatchStatus(by: .now()) { result in
                        switch result {
                        case .success(let board): waiting.resume(returning: board)
                        case .failure: waiting.resume(returning: nil)
                        }
                    }
                }
            }
            latest = (.now, task)
            return task
        }
        return await task.value
    }
}
