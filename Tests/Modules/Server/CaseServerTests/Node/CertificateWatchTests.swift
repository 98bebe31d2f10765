import Foundation
import HTTP2Server
import HTTP2Transport
import Logging
import NIOEmbedded
import NIOPosix
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

/// A running node reloads renewed certificates and warns before a certificate expires.
@Suite(.short) struct CertificateWatchTests {
    private static let day: Int64 = 86_400

    private struct Log: LogHandler {
        private let kept = Locked<[String]>([])
        var lines: [String] { kept.value }
        var metadata = Logger.Metadata()
        var logLevel = Logger.Level.info

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            kept.withLock { $0.append("\(event.level): \(event.message)") }
        }
    }

    private struct Scene {
        let folder: TemporaryDirectory
        let log = Log()
        var certificate: String { folder.path + "/node.pem" }
        var key: String { folder.path + "/node.key" }

        init() throws { folder = try TemporaryDirectory() }

        func put(days: Int) throws {
            let authority = try CertificateAuthority.make(commonName: "a", days: days)
            let issued = try authority.issue(
                CertificateRequest(
                    commonName: "node",
                    dnsNames: ["node.test"],
                    usage: .both,
                    days: days
                )
            )
            try Data(issued.certificatePEM).write(to: URL(filePath: certificate))
            try Data(issued.keyPEM).write(to: URL(filePath: key))
        }

        func watch(daysFromNow days: Int64 = 0) throws -> CertificateWatch {
            let logger = Logger(label: "test") { _ in log }
            let now = Int64(Date().timeIntervalSince1970) + days * CertificateWatchTests.day
            let watch = CertificateWatch(logger: logger, now: { now })
            watch.add(
                try TLSContext(.server(certificate: .file(certificate), key: .file(key)))
            )
            return watch
        }

    }

    @Test(
        arguments: [
            (0, "good"), (300, "good"), (334, "good"), (336, "expiresSoon"), (364, "expiresSoon"),
            (366, "expired"), (-1, "notYetValid"),
        ] as [(Int64, String)]
    )
    func expiryStatusOfAOneYearCertificate(day: Int64, status: String) throws {
        let scene = try Scene()
        try scene.put(days: 365)
        let context = try TLSContext(
            .server(certificate: .file(scene.certificate), key: .file(scene.key))
        )
        let validity = try #require(context.validities.first)
        let now = validity.notAfter - (365 - day) * Self.day + 300
        let found = validity.status(at: day < 0 ? validity.notBefore - 1 : now)
        #expect("\(found)" == status)
    }

    @Test func certificateFromAClockThatWasHoursAheadIsValid() throws {
        let scene = try Scene()
        try scene.put(days: 365)
        let validity = try #require(try scene.watch().validities.first)
        #expect(validity.status(at: Int64(Date().timeIntervalSince1970) - 14 * 3_600) == .good)
    }

    /// Some CAs issue certificates that last only hours. These must not cause expiry warnings for
    /// their whole lifetime.
    @Test func shortLivedCertificateDoesNotWarnEarly() throws {
        let scene = try Scene()
        try scene.put(days: 1)
        try scene.watch().check()
        #expect(scene.log.lines.isEmpty)
        try scene.watch(daysFromNow: 2).check()
        #expect(
            scene.log.lines == [
                "error: a certificate has expired: new connections fail until it is renewed"
            ]
        )
    }

    /// The periodic check never comes here, because the test does not advance its loop's time.
    @Test func replacedFilesWakeTheWatch() async throws {
        let scene = try Scene()
        try scene.put(days: 50)
        let (watch, loop) = (try scene.watch(), NIOAsyncTestingEventLoop())
        watch.start(on: loop, files: NIOThreadPool.singleton)
        defer { watch.stop() }
        func renew(days: Int) async throws {
            let before = try #require(watch.validities.first).notAfter
            try scene.put(days: days)
            try await eventually { try #require(watch.validities.first).notAfter > before }
        }
        try await renew(days: 100)
        // After the whole folder is replaced, a check finds the new one.
        let former = try TemporaryDirectory()
        try FileManager.default.moveItem(atPath: scene.folder.path, toPath: former.path + "/old")
        try FileManager.default.createDirectory(
            atPath: scene.folder.path,
            withIntermediateDirectories: false
        )
        watch.check()
        try await renew(days: 300)
    }

    @Test func renewedFilesAreLoadedAndBrokenFilesLoggedOnce() throws {
        let scene = try Scene()
        try scene.put(days: 300)
        let watch = try scene.watch()
        watch.check()
        watch.check()
        #expect(scene.log.lines.isEmpty)
        try Data("half a file".utf8).write(to: URL(filePath: scene.certificate))
        watch.check()
        watch.check()
        #expect(
            scene.log.lines == [
                "error: failed to reload certificates: keeping the current ones"
            ]
        )
        try scene.put(days: 20)
        watch.check()
        watch.check()
        #expect(
            scene.log.lines.dropFirst() == [
                "notice: certificates were renewed: new connections use them"
            ]
        )
    }
}
