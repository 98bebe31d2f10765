/// The state of one TLS connection. Each event method returns whether the caller must act.
///
/// Invariants: the channel is announced as active once, plaintext flows only in `ready`, and
/// `closed` is final.
struct TLSStateMachine: Sendable {
    private enum Phase: Equatable {
        case waiting
        case handshaking
        case ready
        /// close_notify was sent. Further input is dropped.
        case closing
        case closed
    }

    private var phase = Phase.waiting

    /// Records that the socket is connected. Returns true if the caller must start the handshake.
    mutating func connected() -> Bool {
        guard phase == .waiting else { return false }
        phase = .handshaking
        return true
    }

    var isHandshaking: Bool { phase == .handshaking }
    var isReady: Bool { phase == .ready }

    /// Whether bytes from the socket should be processed.
    var wantsInput: Bool { phase == .handshaking || phase == .ready }

    /// Records that the handshake is complete. Returns true if the caller must announce the channel
    /// as active.
    mutating func handshakeDone() -> Bool {
        guard phase == .handshaking else { return false }
        phase = .ready
        return true
    }

    /// Records a close request. Returns true if the caller must send close_notify first.
    mutating func close() -> Bool {
        switch phase {
        case .ready:
            phase = .closing
            return true
        case .waiting, .handshaking, .closing:
            phase = .closed
            return false
        case .closed:
            return false
        }
    }

    /// Records an error or timeout. Returns true if the caller must report it.
    mutating func failed() -> Bool {
        guard phase != .closed, phase != .closing else { return false }
        phase = .closed
        return true
    }

    /// Records that the socket has closed. Returns true if it closed during the handshake.
    mutating func disconnected() -> Bool {
        defer { phase = .closed }
        return phase == .handshaking
    }
}
