import CaseAPI
import CaseDirectory
import Foundation
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import Synchronization

/// Watches certificate files while the node runs. Reloads renewed certificates without a restart,
/// and warns before they expire.
///
/// If a new file is unusable, the node logs the error once and keeps the old certificate. The error
/// may be temporary: a check can run after the certificate was replaced but before its key was.
final class CertificateWatch: Sendable {
    /// The interval between checks for expiry, and for changes that `FileWatch` has missed.
    private static let checkInterval = TimeAmount.minutes(1)
    /// How long before expiry the warnings begin, in seconds. It is long because the people who
    /// renew certificates may be away.
    static let warningSeconds: Int64 = 30 * 86_400
    /// For a short-lived certificate, warnings begin in the last `1 / warningPart` of its lifetime.
    static let warningPart: Int64 = 3
    /// The time after which a warning is repeated, in seconds.
    private static let repeatSeconds: Int64 = 12 * 3_600

    private struct State {
        var contexts: [TLSContext] = []
        var task: RepeatedTask?
        var watch: FileWatch?
        var warnedAt: Int64?
        /// The hour since 1970 in which `renewOwn` last ran.
        var renewalHour: Int64?
        /// The last error logged about certificate files that could not be loaded.
        var complaint = ""
    }

    private let logger: Logger
    private let now: @Sendable () -> Int64
    private let ownFolder: String?
    private let state = Mutex(State())
    /// Held during a check, because the timer and a changed file may both start one.
    private let checking = Mutex(())

    /// `now` is the wall clock's time in seconds since 1970. The node's own certificates in
    /// `ownFolder` are renewed.
    init(
        logger: Logger,
        ownFolder: String? = nil,
        now: @escaping @Sendable () -> Int64 = { Int64(Date().timeIntervalSince1970) }
    ) {
        self.logger = logger
        self.now = now
        self.ownFolder = ownFolder
    }

    /// Adds a TLS context to watch. Ignores nil.
    func add(_ context: TLSContext?) {
        guard let context else { return }
        state.withLock { state in
            state.contexts.append(context)
            state.watch?.follow(context.files)
        }
    }

    /// The validity periods of the certificates in use. If several certificates have the same file
    /// and subject, only the one that expires last is included.
    var validities: [CertificateValidity] {
        var seen: Set<[String]> = []
        return state.withLock { $0.contexts }.flatMap(\.validities).sorted {
            $0.notAfter > $1.notAfter
        }
        .filter { seen.insert([$0.file, $0.subject]).inserted }
    }

    /// Returns a problem for each certificate that needs attention. Reads no file.
    func problems(on node: NodeID) -> [Problem] {
        let now = now()
        let dated = validities.sorted { $0.file < $1.file }.compactMap { certificate -> Problem? in
            let words: String
            switch certificate.status(at: now) {
            case .good: return nil
            case .notYetValid: words = "it is not valid before \(Self.text(certificate.notBefore))"
            case .expiresSoon: words = "it expires at \(Self.text(certificate.notAfter)): renew it"
            case .expired: words = "it expired at \(Self.text(certificate.notAfter)): renew it"
            }
            return Problem(.certificate, of: certificate.file, on: node, words)
        }
        let complaint = state.withLock { $0.complaint }
        return dated + (complaint.isEmpty ? [] : [Problem(.certificate, on: node, complaint)])
    }

    /// Checks the certificates at once, after a change of their files, and periodically, on the
    /// `files` thread pool.
    func start(on eventLoop: any EventLoop, files: NIOThreadPool) {
        let submit: @Sendable () -> Void = { [weak self] in
            guard let self else { return }
            files.submit { state in
                if case .active = state { self.check() }
            }
        }
        state.withLock { state in
            state.watch = FileWatch(logger: logger, onChange: submit)
            state.watch?.follow(state.contexts.flatMap(\.files))
        }
        let task = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: Self.checkInterval) {
            _ in submit()
        }
        state.withLock { $0.task = task }
    }

    func stop() {
        state.withLock { $0.task.take() }?.cancel()
        state.withLock { $0.watch.take() }?.stop()
    }

    /// Checks the certificates once. Blocks on file I/O.
    func check() {
        checking.withLock { _ in
            let (contexts, warnedAt) = state.withLock { ($0.contexts, $0.warnedAt) }
            state.withLock { $0.watch }?.follow(contexts.flatMap(\.files))
            let isDue = warnedAt.map { abs(now() - $0) >= Self.repeatSeconds } ?? true
            guard reload(contexts) || isDue else { return }
            state.withLock { $0.warnedAt = now() }
            warn(contexts)
        }
    }

    /// Renews the node's own certificates if they are due. Returns the error, which `check` reports.
    @discardableResult func renewOwn() -> String {
        do { try ownFolder.map(NodeTLS.renewIfDue) } catch { return "\(error)" }
        return ""
    }

    private func reload(_ contexts: [TLSContext]) -> Bool {
        var isRenewed = false
        // Renewal parses keys, which is slow, and it begins months before the expiry.
        let hour = now() / 3_600
        let isDue = state.withLock {
            exchange(&$0.renewalHour, with: hour) != hour || !$0.complaint.isEmpty
        }
        var complaint = isDue ? renewOwn() : ""
        // Reload servers before clients, and do not let a client load a file that a server failed
        // to load (for example, because the private key is not renewed yet). Otherwise the web UI's
        // RPC client would trust only the node's new certificate, while the server still presents
        // the old one.
        var unusable: Set<String> = []
        for role in [HTTP2Handler.Role.server, .client] {
            for context in contexts where context.role == role {
                let files = context.validities.map(\.file)
                guard unusable.isDisjoint(with: files) else { continue }
                do {
                    if try context.reload() { isRenewed = true }
                } catch {
                    complaint = "\(error)"
                    unusable.formUnion(files)
                }
            }
        }
        let isChanged = state.withLock { state in
            defer { state.complaint = complaint }
            return state.complaint != complaint
        }
        if isChanged, !complaint.isEmpty {
            logger.error(
                "failed to reload certificates: keeping the current ones",
                metadata: ["reason": "\(complaint)"]
            )
        }
        if isRenewed { logger.notice("certificates were renewed: new connections use them") }
        return isRenewed
    }

    private func warn(_ contexts: [TLSContext]) {
        let now = now()
        let certificates = Set(contexts.flatMap(\.validities))
        for certificate in certificates.sorted(by: { $0.file < $1.file }) {
            let metadata: Logger.Metadata = [
                "file": "\(certificate.file)", "subject": "\(certificate.subject)",
                "until": "\(Self.text(certificate.notAfter))",
            ]
            switch certificate.status(at: now) {
            case .good: break
            case .notYetValid:
                logger.error("a certificate is not valid yet", metadata: metadata)
            case .expiresSoon:
                logger.warning("a certificate expires soon: renew it", metadata: metadata)
            case .expired:
                logger.error(
                    "a certificate has expired: new connections fail until it is renewed",
                    metadata: metadata
                )
            }
        }
    }

    private static func text(_ seconds: Int64) -> String {
        Date(timeIntervalSince1970: TimeInterval(seconds)).formatted(.iso8601)
    }
}

extension TLSContext {
    /// The paths of the files that `reload` reads.
    fileprivate var files: [String] {
        [configuration.certificate, configuration.key, configuration.roots].compactMap {
            if case .file(let path) = $0 { path } else { nil }
        }
    }
}

extension CertificateValidity {
    /// A certificate's validity at a given time.
    enum Status: Equatable {
        case notYetValid
        case good
        case expiresSoon
        case expired
    }

    /// Returns the validity at `now`, which is in seconds since 1970.
    func status(at now: Int64) -> Status {
        if now > notAfter { return .expired }
        if now < notBefore { return .notYetValid }
        let early = min(
            CertificateWatch.warningSeconds,
            (notAfter - notBefore) / CertificateWatch.warningPart
        )
        return now > notAfter - early ? .expiresSoon : .good
    }
}
