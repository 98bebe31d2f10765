import CaseClient
import Dispatch
import Glibc
import Synchronization

/// A full-screen terminal display. It uses the alternate screen, hides the cursor and reads keys
/// unbuffered. `restore` resets the terminal on every exit, unless the process is killed.
final class Screen: Sendable {
    /// The number of bytes per keyboard read, which is enough for one escape sequence.
    private static let keyBytesMax = 16

    private let before: termios
    private let isRestored = Mutex(false)

    /// Whether standard input and standard output are both terminals.
    static var isPossible: Bool { isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 }

    /// Switches the terminal to full-screen mode.
    /// - Throws: if the terminal can't be configured.
    init() throws(Failure) {
        var settings = termios()
        guard tcgetattr(STDIN_FILENO, &settings) == 0 else {
            throw Failure(
                .internalError,
                "the terminal can't be read: \(String(cString: strerror(errno)))"
            )
        }
        before = settings
        // Turn off line buffering and echo, and deliver Ctrl-C as a key instead of a signal.
        settings.c_lflag &= ~tcflag_t(ICANON | ECHO | ISIG)
        guard tcsetattr(STDIN_FILENO, TCSANOW, &settings) == 0 else {
            throw Failure(
                .internalError,
                "the terminal can't be set: \(String(cString: strerror(errno)))"
            )
        }
        try Terminal.write("\u{1B}[?1049h\u{1B}[?25l")
    }

    /// Restores the terminal's previous state. Later calls do nothing.
    func restore() {
        let isFirst = isRestored.withLock { restored in
            defer { restored = true }
            return !restored
        }
        guard isFirst else { return }
        do {
            try Terminal.write("\u{1B}[?25h\u{1B}[?1049l")
        } catch {
            // The output is closed, so there is no screen to restore.
        }
        var settings = before
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
    }

    /// Draws a page, truncated to the terminal's height and width.
    func draw(_ page: String) throws(Failure) {
        let (rows, columns) = Self.size
        let lines = page.split(separator: "\n", omittingEmptySubsequences: false).prefix(rows)
        // Overwrite the old page instead of clearing it first, to avoid flicker.
        let text = lines.map { String($0.prefix(columns)) + "\u{1B}[K" }.joined(separator: "\r\n")
        try Terminal.write("\u{1B}[H" + text + "\u{1B}[J")
    }

    /// Redraws a page periodically, until the user quits or the page has been drawn `count` times.
    static func follow(
        every pause: Duration,
        count: Int? = nil,
        _ page: @escaping @Sendable () async throws -> String
    ) async throws {
        let screen = try Screen()
        defer { screen.restore() }
        let drawing = Task {
            var drawn = 0
            while count.map({ drawn < $0 }) ?? true {
                do {
                    try screen.draw(try await page())
                } catch let error as CaseClientError where error.code == .unavailable {
                    // Show the error and keep polling. The user may be waiting for the cluster to
                    // recover.
                    try screen.draw("! \(error)\n")
                }
                drawn += 1
                try await Task.sleep(for: pause)
            }
        }
        let signals = screen.whenLeft { drawing.cancel() }
        defer { for source in signals { source.cancel() } }
        do {
            try await drawing.value
        } catch is CancellationError {
            // The user quit.
        } catch let error as CaseClientError where error.code == .cancelled && drawing.isCancelled {
            // The user quit while a request was in flight.
        }
    }

    private static var size: (rows: Int, columns: Int) {
        var size = winsize()
        guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_row > 0, size.ws_col > 0
        else { return (24, 80) }
        return (Int(size.ws_row), Int(size.ws_col))
    }

    /// Calls `action` when the user presses q or Ctrl-C, the terminal closes, or a termination
    /// signal arrives.
    func whenLeft(_ action: @escaping @Sendable () -> Void) -> [any DispatchSourceSignal] {
        DispatchQueue(label: "keyboard").async {
            var keys = [UInt8](repeating: 0, count: Self.keyBytesMax)
            while true {
                let count = read(STDIN_FILENO, &keys, keys.count)
                if count < 0, errno == EINTR { continue }
                let pressed = keys.prefix(max(0, count))
                let leaves = pressed.contains {
                    [UInt8(ascii: "q"), UInt8(ascii: "Q"), 3, 4].contains($0)
                }
                if count <= 0 || leaves { return action() }
            }
        }
        return [SIGTERM, SIGHUP, SIGINT].map { number in
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler(handler: action)
            source.activate()
            return source
        }
    }
}
