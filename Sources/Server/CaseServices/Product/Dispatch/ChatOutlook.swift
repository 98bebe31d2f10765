import CaseCoordinator
import CaseDirectory
import CaseModel
import NIOCore
import Primitives
import Synchronization

/// Says when a visitor can expect a reply.
struct ChatOutlook: Equatable, Sendable {
    /// True if the queue is open and an available agent has capacity.
    var repliesNow = false
    /// The queue's next opening time. Nil while it is open.
    var opensAt: Timestamp?
}

/// Works out the outlook of chats. Anybody may ask, so a node puts the question to the coordinator
/// at most once a second.
final class ChatOutlooks: Sendable {
    /// The age up to which the coordinator's answer is used.
    static let ageMax = Duration.seconds(1)

    private let assignments: Assignments
    private let latest = Mutex<(at: ContinuousClock.Instant, board: Task<DispatchBoard?, Never>)?>(
        nil
    )

    init(_ assignments: Assignments) { self.assignments = assignments }

    /// Promises no reply if the queue is unknown, or if the coordinator can't be reached.
    func outlook(for id: QueueID) async -> ChatOutlook {
        let context = assignments.context
        let (state, now) = (context.system.machine.state, context.clock.now())
        guard let queue = state.queue(id) else { return ChatOutlook() }
        let opening = state.rules(of: queue).service.hours.nextOpening(from: now)
        guard opening == now else { return ChatOutlook(opensAt: opening) }
        return ChatOutlook(repliesNow: await board()?.hasCapacity(forChatIn: queue, state) == true)
    }

    private func board() async -> DispatchBoard? {
        let task = latest.withLock { latest in
            if let latest, latest.at + Self.ageMax > .now { return latest.board }
            let task = Task { [assignments] () -> DispatchBoard? in
                await withCheckedContinuation { waiting in
                    assignments.board(by: .now()) { result in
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
