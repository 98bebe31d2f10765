import Foundation
import Glibc

/// A child process started with `posix_spawn`.
///
/// Foundation's `Process` has two problems. First, it reads past the end of a `/proc/self/fd` entry
/// when it scans the open descriptors, which crashes a harness that starts hundreds of nodes.
/// Second, it detects a child's exit through a socket, which other children inherit if they start
/// at the same time.
package final class ChildProcess: Sendable {
    /// The program to start, with its arguments, environment and standard streams.
    package struct Options: Sendable {
        /// A path, or a program name to look up in `PATH`.
        package var program: String
        package var arguments: [String]
        /// The child's complete environment. It is not merged with the parent's.
        package var environment: [String: String]
        /// The working directory, or nil to inherit the parent's.
        package var directory: String?
        /// The descriptor for standard input, or nil for /dev/null.
        package var input: Int32?
        /// The descriptor for standard output, or nil to inherit the parent's.
        package var output: Int32?
        package var errors: Int32?

        package init(
            _ program: String,
            _ arguments: [String],
            environment: [String: String] = ProcessInfo.processInfo.environment
        ) {
            self.program = program
            self.arguments = arguments
            self.environment = environment
        }
    }

    /// The operating system could not start the program.
    package struct NotStarted: Error, CustomStringConvertible {
        let program: String
        let code: Int32
        package var description: String {
            "\(program) could not be started: \(String(cString: strerror(code)))"
        }
    }

    /// The process ID. The system cannot give it to another process before `status` is set.
    package let pid: pid_t
    /// The exit code, or the negated signal number.
    private let status = Locked<Int32?>(nil)
    private let ended = DispatchGroup()

    /// A descriptor that discards output.
    package static let nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC)

    private init(pid: pid_t) {
        self.pid = pid
        ended.enter()
    }

    /// Starts a program in its own process group, with only the three standard descriptors and
    /// default signal handling.
    package static func start(_ options: Options) throws -> ChildProcess {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        if let input = options.input {
            posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO)
        } else {
            posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
        }
        // Call dup2 even if both descriptors are the same, because that clears close-on-exec.
        posix_spawn_file_actions_adddup2(&actions, options.output ?? STDOUT_FILENO, STDOUT_FILENO)
        posix_spawn_file_actions_adddup2(&actions, options.errors ?? STDERR_FILENO, STDERR_FILENO)
        GNUExtension.closeFrom(&actions, STDERR_FILENO + 1)
        if let directory = options.directory {
            GNUExtension.changeDirectory(&actions, directory)
        }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var (all, none) = (sigset_t(), sigset_t())
        sigfillset(&all)
        sigemptyset(&none)
        posix_spawnattr_setsigdefault(&attributes, &all)
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setpgroup(&attributes, 0)
        let flags = POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP
        posix_spawnattr_setflags(&attributes, Int16(flags))

        var arguments = ([options.program] + options.arguments).map { strdup($0) }
        var environment = options.environment.map { strdup("\($0.key)=\($0.value)") }
        defer { for word in arguments + environment { free(word) } }
        arguments.append(nil)
        environment.append(nil)
        var pid = pid_t()
        let code = posix_spawnp(
            &pid,
            options.program,
            &actions,
            &attributes,
            arguments,
            environment
        )
        guard code == 0 else { throw NotStarted(program: options.program, code: code) }
        let child = ChildProcess(pid: pid)
        Thread.detachNewThread { child.awaitEnd() }
        return child
    }

    /// Blocks until the child exits, then records its status. Runs on a dedicated thread.
    private func awaitEnd() {
        var information = siginfo_t()
        // Wait without reaping, so that the PID cannot be reused while `signal` may still send to
        // it.
        while waitid(P_PID, id_t(pid), &information, WEXITED | WNOWAIT) != 0 {
            precondition(errno == EINTR, "nobody else waits for this child")
        }
        status.withLock { status in
            var word: Int32 = 0
            while waitpid(pid, &word, 0) < 0 {
                precondition(errno == EINTR, "nobody else waits for this child")
            }
            status = word & 0x7F == 0 ? word >> 8 & 0xFF : -(word & 0x7F)
        }
        ended.leave()
    }

    /// True until the child's exit has been recorded.
    package var isRunning: Bool { status.value == nil }

    /// Sends a signal, unless the child has exited.
    package func signal(_ number: Int32) {
        status.withLock { if $0 == nil { Glibc.kill(pid, number) } }
    }

    /// Waits for the child to exit. Returns the exit code, or the negated signal number.
    package func end() async -> Int32 { await status.first { $0 } }

    /// Runs a program and blocks the calling thread until it exits.
    /// - Returns: the exit code, or the negated signal number.
    package static func run(_ options: Options) throws -> Int32 {
        let child = try start(options)
        child.ended.wait()
        return child.status.value ?? 0
    }
}
