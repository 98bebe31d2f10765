import Dispatch
import Foundation
import Glibc
import Logging
import Synchronization

/// Tells soon after a file may have changed, through inotify.
///
/// A network file system announces no change by another machine, and a user's inotify instances can
/// run out. So the owner must also read its files once a minute.
final class FileWatch: Sendable {
    /// The time in which changes are gathered, so that a certificate and its key are read together.
    private static let gatherTime = DispatchTimeInterval.seconds(1)
    private static let changes = UInt32(
        IN_CLOSE_WRITE | IN_CREATE | IN_MOVED_TO | IN_DELETE | IN_ATTRIB | IN_MOVE_SELF
    )

    private struct State {
        /// Nil after `stop`, and without inotify.
        var source: (any DispatchSourceRead)?
        var isGathering = false
    }

    private let descriptor: Int32
    private let queue = DispatchQueue(label: "file-watch")
    private let onChange: @Sendable () -> Void
    private let state = Mutex(State())

    init(logger: Logger, onChange: @escaping @Sendable () -> Void) {
        self.onChange = onChange
        descriptor = inotify_init1(Int32(IN_NONBLOCK | IN_CLOEXEC))
        guard descriptor >= 0 else {
            logger.notice(
                "inotify is not available: a replaced certificate or cluster secret takes up to a minute",
                metadata: ["reason": "\(String(cString: strerror(errno)))"]
            )
            return
        }
        state.withLock { state in
            let source = DispatchSource.makeReadSource(fileDescriptor: descriptor, queue: queue)
            source.setEventHandler { [weak self] in self?.gather() }
            source.setCancelHandler { [descriptor] in close(descriptor) }
            source.activate()
            state.source = source
        }
    }

    deinit { stop() }

    /// Watches what the paths lead to now. Call it before each reading, because a file or its folder
    /// may have been replaced.
    func follow(_ paths: [String]) {
        state.withLock { state in
            guard state.source != nil else { return }
            // The folder tells of a new file or link, as Kubernetes and certbot make them. The file
            // tells of a write through a link or a bind mount. A missing one is left to its folder.
            for path in paths {
                inotify_add_watch(descriptor, path, Self.changes)
                let folder = URL(filePath: path).deletingLastPathComponent().path
                inotify_add_watch(descriptor, folder, Self.changes)
            }
        }
    }

    func stop() {
        state.withLock { $0.source.take()?.cancel() }
    }

    private func gather() {
        // Which file has changed does not matter. The source fires again for what is left unread.
        var events = [UInt8](repeating: 0, count: 4_096)
        guard read(descriptor, &events, events.count) > 0,
            !state.withLock({ exchange(&$0.isGathering, with: true) })
        else { return }
        queue.asyncAfter(deadline: .now() + Self.gatherTime) { [self] in
            let isStopped = state.withLock { state in
                state.isGathering = false
                return state.source == nil
            }
            if !isStopped { onChange() }
        }
    }
}
