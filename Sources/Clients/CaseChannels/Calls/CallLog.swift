import CaseClient
import Foundation
import Synchronization

/// The latest events that phone systems have sent to this node, for the settings page.
package final class CallLog: Sendable {
    package static let linesMax = 20

    package enum Outcome: Sendable {
        /// The cluster has not stored the event yet.
        case waiting
        case filed(CaseID, CaseNumber)
        /// The event is valid, but no case needs it.
        case ignored
        /// The reason is English, like all messages for programs.
        case refused(String)
    }

    package struct Line: Sendable {
        fileprivate let number: Int
        package let at: Date
        package let event: CallEvent
        package fileprivate(set) var outcome: Outcome
    }

    private struct State {
        var lines: [Line] = []
        var wrongTokenAt: Date?
    }

    private let state = Mutex(State())

    /// The events, newest first.
    package var lines: [Line] { state.withLock { $0.lines.reversed() } }

    /// The time of the latest request with a wrong token. Such requests get no line, because anybody
    /// could push the real ones out with them.
    package var wrongTokenAt: Date? { state.withLock { $0.wrongTokenAt } }

    /// Returns the new line's number.
    @discardableResult func add(_ event: CallEvent, at: Date, _ outcome: Outcome) -> Int {
        var event = event
        event.voicemail = nil
        return state.withLock { state in
            let number = (state.lines.last?.number ?? 0) + 1
            state.lines.append(Line(number: number, at: at, event: event, outcome: outcome))
            state.lines = state.lines.suffix(Self.linesMax)
            return number
        }
    }

    func settle(_ number: Int, as outcome: Outcome) {
        state.withLock { state in
            guard let index = state.lines.firstIndex(where: { $0.number == number }) else { return }
            state.lines[index].outcome = outcome
        }
    }

    func noteWrongToken(at: Date) { state.withLock { $0.wrongTokenAt = at } }
}
