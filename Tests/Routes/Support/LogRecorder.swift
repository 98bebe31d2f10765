import Logging
import TestSupport

/// Keeps a node's log for the test to read.
struct LogRecorder: LogHandler {
    let text = Locked("")
    var logLevel = Logger.Level.info
    var metadata: Logger.Metadata = [:]

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        text.withLock {
            $0 += "\(event.level) \(event.message) \(metadata) \(event.metadata ?? [:])\n"
        }
    }
}
