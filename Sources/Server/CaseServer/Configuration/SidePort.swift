/// The port setting of a secondary listener, which serves either health probes and metrics, or the
/// web UI.
package enum SidePort: Equatable, Sendable, LosslessStringConvertible {
    /// Uses the client port plus a fixed offset. If that port is in use, the node reports it and
    /// runs without this listener.
    case derived
    /// Disables the listener.
    case off
    /// Uses the given port, or a free one for 0. If the port is in use, the node fails to start.
    case port(Int)

    /// The offset from the client port to the port for probes and metrics (7400 to 7490). It is
    /// large enough to avoid collisions between nodes on adjacent ports of one machine.
    package static let operationsOffset = 90
    /// The offset from the client port to the peer port (7400 to 7410).
    package static let peerOffset = 10
    /// The offset from the client port to the port for admission (7400 to 7420).
    static let admissionOffset = 20
    /// The offset from the client port to the web UI's port (7400 to 7480).
    package static let consoleOffset = 80

    /// Parses `derived`, `off` or a port number.
    package init?(_ text: String) {
        switch text {
        case "derived": self = .derived
        case "off": self = .off
        default:
            guard let port = Int(text), (0...65_535).contains(port) else { return nil }
            self = .port(port)
        }
    }

    /// The text form that `init(_:)` parses.
    package var description: String {
        switch self {
        case .derived: "derived"
        case .off: "off"
        case .port(let port): String(port)
        }
    }

    /// Returns the port to bind: 0 for any free port, or nil if the listener is off.
    func number(beside listenPort: Int, offset: Int) -> Int? {
        switch self {
        case .off: return nil
        case .port(let port): return port
        case .derived:
            // A client port of 0 lets the operating system choose a free port. Do the same for this
            // port.
            guard listenPort > 0 else { return 0 }
            let port = listenPort + offset
            return port <= 65_535 ? port : listenPort - offset
        }
    }
}

extension NodeConfiguration {
    /// The port that probes and metrics are served on: 0 for any free one, nil for none.
    package var operationsPort: Int? {
        operationsListenPort.number(beside: listenPort, offset: SidePort.operationsOffset)
    }

    /// The port of the web UI: 0 for any free port, or nil if the web UI is disabled.
    package var consolePort: Int? {
        consoleListenPort.number(beside: listenPort, offset: SidePort.consoleOffset)
    }
}
