import Glibc

/// Lets another thread interrupt `IMAPConnection.waitForMail`. A signal is kept until it is taken.
package final class WaitInterrupt: Sendable {
    /// Becomes readable with a signal.
    let descriptor: Int32
    private let sender: Int32

    package init() throws {
        var pair: [Int32] = [-1, -1]
        let kind = SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue
        guard socketpair(AF_UNIX, Int32(kind), 0, &pair) == 0 else {
            throw MailServerError("can't wait for email: \(String(cString: strerror(errno)))")
        }
        (descriptor, sender) = (pair[0], pair[1])
    }

    deinit { for end in [descriptor, sender] { close(end) } }

    /// The write fails only if the socket is full of signals already.
    package func signal() { write(sender, "!", 1) }

    /// Returns true if a signal was waiting.
    func take() -> Bool {
        var signals = [UInt8](repeating: 0, count: 256)
        return read(descriptor, &signals, signals.count) > 0
    }
}
