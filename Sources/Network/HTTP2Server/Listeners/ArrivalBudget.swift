import NIOCore
import Synchronization

/// Limits the memory of request bodies, so that no sender can keep the others from sending.
///
/// Bytes count when they arrive, not when they are announced. Each holder has a share, and each
/// body a minimum speed. If the budget is full, a body that has stalled gives way. So does the
/// largest body of a holder who holds more than the newcomer will.
package final class ArrivalBudget: Sendable {
    /// A body makes progress each time that this many more bytes have arrived.
    package static let stepBytes = 64 << 10
    /// A body without progress for this long is cut off. The minimum speed is thus 52 kbit/s.
    package static let stepTimeMax = TimeAmount.seconds(10)
    /// A body without progress for this long gives way to others if the budget is full.
    package static let stallTime = TimeAmount.seconds(1)

    /// One request's claim on the budget. Its owner must call `end`.
    package struct Ticket: Sendable {
        fileprivate let number: UInt64
    }

    private struct Body {
        let holder: String
        var bytes = 0
        var progressAt: NIODeadline
        /// Nil once the body is complete: it is then neither timed nor displaced.
        var cut: (@Sendable () -> Void)?
    }

    private struct State {
        var bodies: [UInt64: Body] = [:]
        var bytesByHolder: [String: Int] = [:]
        var bytes = 0
        var lastNumber: UInt64 = 0

        mutating func count(_ change: Int, for holder: String) {
            bytes += change
            let held = bytesByHolder[holder, default: 0] + change
            bytesByHolder[holder] = held == 0 ? nil : held
        }

        @discardableResult mutating func remove(_ number: UInt64) -> Body? {
            guard let body = bodies.removeValue(forKey: number) else { return nil }
            count(-body.bytes, for: body.holder)
            return body
        }

        /// Returns the body that gives way to body `own`, whose holder will hold `needed` bytes.
        func victim(for own: UInt64, needing needed: Int, now: NIODeadline) -> UInt64? {
            var largest: (number: UInt64, size: (held: Int, bytes: Int))?
            for (number, body) in bodies where number != own && body.cut != nil && body.bytes > 0 {
                let size = (held: bytesByHolder[body.holder, default: 0], bytes: body.bytes)
                guard size.held > needed || body.progressAt + stallTime <= now else { continue }
                if largest.map({ $0.size < size }) ?? true { largest = (number, size) }
            }
            return largest?.number
        }
    }

    private let bytesMax: Int
    private let shareBytes: Int
    private let state = Mutex(State())

    /// `bytesMax` limits all bodies together, and `shareBytes` those of one holder.
    package init(bytesMax: Int, shareBytes: Int) {
        precondition(shareBytes <= bytesMax)
        (self.bytesMax, self.shareBytes) = (bytesMax, shareBytes)
    }

    /// Registers a body. `cut` must drop it; it is called at most once, on any thread.
    package func begin(
        for holder: String,
        now: NIODeadline,
        cut: @escaping @Sendable () -> Void
    ) -> Ticket {
        state.withLock { state in
            state.lastNumber += 1
            state.bodies[state.lastNumber] = Body(holder: holder, progressAt: now, cut: cut)
            return Ticket(number: state.lastNumber)
        }
    }

    /// Records that a body has `bytes` bytes now, of `expected` in the end. Returns false if there
    /// is no room for them, or the body was cut off. The caller must then drop the body.
    package func grow(_ ticket: Ticket, to bytes: Int, of expected: Int, now: NIODeadline) -> Bool {
        var cuts: [@Sendable () -> Void] = []
        defer { for cut in cuts { cut() } }
        return state.withLock { state in
            guard var body = state.bodies[ticket.number] else { return false }
            let others = state.bytesByHolder[body.holder, default: 0] - body.bytes
            guard others + bytes <= shareBytes else { return false }
            let needed = others + max(bytes, expected)
            while state.bytes - body.bytes + bytes > bytesMax {
                guard let victim = state.victim(for: ticket.number, needing: needed, now: now)
                else { return false }
                if let cut = state.remove(victim)?.cut { cuts.append(cut) }
            }
            if bytes / Self.stepBytes > body.bytes / Self.stepBytes { body.progressAt = now }
            state.count(bytes - body.bytes, for: body.holder)
            body.bytes = bytes
            state.bodies[ticket.number] = body
            return true
        }
    }

    /// Records the progress of a body whose further bytes are dropped.
    package func touch(_ ticket: Ticket, now: NIODeadline) {
        state.withLock { $0.bodies[ticket.number]?.progressAt = now }
    }

    /// Cuts a body off if it is too slow. Returns the time for the next check, or nil if none is
    /// needed.
    package func checkSpeed(_ ticket: Ticket, now: NIODeadline) -> NIODeadline? {
        var cut: (@Sendable () -> Void)?
        defer { cut?() }
        return state.withLock { state in
            guard let body = state.bodies[ticket.number], body.cut != nil else { return nil }
            let deadline = body.progressAt + Self.stepTimeMax
            guard deadline <= now else { return deadline }
            cut = state.remove(ticket.number)?.cut
            return nil
        }
    }

    /// Checks a body's speed on `loop` until the body is complete or has ended.
    package func watch(_ ticket: Ticket, on loop: any EventLoop) {
        guard let deadline = checkSpeed(ticket, now: loop.now) else { return }
        loop.scheduleTask(deadline: deadline) { self.watch(ticket, on: loop) }
    }

    /// Records that the whole body has arrived. Its bytes count until `end`.
    package func complete(_ ticket: Ticket) {
        state.withLock { $0.bodies[ticket.number]?.cut = nil }
    }

    /// Releases a body's bytes. Repeating it is harmless.
    package func end(_ ticket: Ticket) { state.withLock { _ = $0.remove(ticket.number) } }
}
