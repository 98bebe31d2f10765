import Dispatch
import Glibc

/// Writes whole lines to standard output and standard error without buffering, so that a program
/// that reads `casectl watch` gets each line immediately.
enum Terminal {
    /// Writes text to standard output.
    static func write(_ text: String) throws(Failure) { try write(Array(text.utf8)) }

    /// Writes bytes to standard output.
    static func write(_ bytes: [UInt8]) throws(Failure) {
        guard !Files.write(bytes, to: STDOUT_FILENO) else { return }
        // A reader such as `head` may close the pipe, which needs no message.
        throw errno == EPIPE ? Failure(.outputClosed) : Files.failure("standard output")
    }

    /// Writes a line to standard error. Write errors are ignored.
    static func note(_ line: String) {
        complain(printable(line, keepLines: true) + "\n")
    }

    /// Rewrites the last line of standard error.
    static func overwrite(_ line: String) {
        complain("\r\u{1B}[K" + printable(line, keepLines: false))
    }

    private static func complain(_ text: String) {
        _ = Files.write(Array(text.utf8), to: STDERR_FILENO)
    }

    /// Calls `action` when the reader closes standard output, as `head` does. A command that rarely
    /// writes would otherwise not notice until its next write.
    static func whenOutputCloses(_ action: @escaping @Sendable () -> Void) {
        DispatchQueue(label: "output").async {
            // No events are requested, so `poll` returns only on an error or a hang-up of the pipe.
            var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
            while poll(&output, 1, -1) < 0 && errno == EINTR {}
            if output.revents & Int16(POLLERR) != 0 { action() }
        }
    }

    /// Asks the user for confirmation. Does nothing if standard input is not a terminal.
    /// - Throws: unless the user types "yes".
    static func confirm(_ question: String) throws(Failure) {
        guard canAsk else { return }
        complain(printable(question, keepLines: false) + " Type yes: ")
        guard readLine()?.lowercased() == "yes" else {
            throw Failure(.refused, "nothing was changed")
        }
    }

    /// Whether standard input is a terminal.
    static var canAsk: Bool { isatty(STDIN_FILENO) == 1 }

    /// Whether standard error is a terminal.
    static var isWatched: Bool { isatty(STDERR_FILENO) == 1 }
}
