import BinaryCoding
import Foundation
import Glibc
import HTTP2Transport
import NIOCore
import NIOPosix
import Primitives
import RPC
import RaftCore
import Synchronization

/// Sends snapshots, each on a connection of its own, a few at a time.
package final class SnapshotSender: Sendable {
    private struct State {
        var running = 0
        var isStopped = false
        var tasks: [UInt64: Task<Void, Never>] = [:]
        var counter: UInt64 = 0
    }

    /// The receiver's check may first wait for other shards' copies, and its disk may be slow.
    private static let checkSecondsMin: Int64 = 600
    private static let checkBytesPerSecondMin: UInt64 = 2 << 20

    private let handshake: PeerHandshake
    private let tls: TLSContext
    private let group: any EventLoopGroup
    private let files: NIOThreadPool
    private let state = Mutex(State())

    package init(
        handshake: PeerHandshake,
        tls: TLSContext,
        group: any EventLoopGroup,
        files: NIOThreadPool
    ) {
        self.handshake = handshake
        self.tls = tls
        self.group = group
        self.files = files
    }

    /// Sends a snapshot file. `reply` receives nil on success, or the error.
    package func send(
        _ message: ReplicaMessage,
        group: GroupID,
        path: String,
        to targets: [RPCTarget],
        reply: @escaping @Sendable (RPCStatus?) -> Void
    ) {
        let hasCapacity = state.withLock { state in
            guard !state.isStopped, state.running < PeerLimits.snapshotsMax else { return false }
            state.running += 1
            return true
        }
        guard hasCapacity else {
            return reply(RPCStatus(.resourceExhausted, "others are being sent"))
        }
        let id = state.withLock { state in
            state.counter += 1
            return state.counter
        }
        let task = Task { [self] in
            var failure: RPCStatus?
            do {
                try await transfer(message, group: group, path: path, to: targets)
            } catch let status as RPCStatus {
                failure = status
            } catch {
                failure = RPCStatus(.internalError, "\(error)")
            }
            state.withLock { state in
                state.running -= 1
                state.tasks[id] = nil
            }
            reply(failure)
        }
        // Store the task so that `stop` can cancel it. Skip this if `running` is 0, which means
        // that the task has already finished.
        state.withLock { state in
            if state.running > 0 { state.tasks[id] = task }
        }
    }

    /// Cancels the transfers in flight and waits for them to end.
    package func stop() async {
        let tasks = state.withLock { state in
            state.isStopped = true
            defer { state.tasks = [:] }
            return Array(state.tasks.values)
        }
        for task in tasks { task.cancel() }
        for task in tasks { await task.value }
    }

    private func transfer(
        _ message: ReplicaMessage,
        group id: GroupID,
        path: String,
        to targets: [RPCTarget]
    ) async throws {
        let file = try SnapshotFile(reading: path)
        defer { file.close() }
        var configuration = RPCClient.Configuration(targets: targets, tls: tls)
        configuration.http2 = PeerLimits.http2
        configuration.rpc = PeerLimits.rpc
        configuration.connectTime = .seconds(PeerLimits.connectSeconds)
        let client = RPCClient(configuration, group: group)
        do {
            try await stream(file, message, id, client)
        } catch {
            await client.shutdown(within: .zero)
            throw error
        }
        await client.shutdown(within: .zero)
    }

    private func stream(
        _ file: SnapshotFile,
        _ message: ReplicaMessage,
        _ id: GroupID,
        _ client: RPCClient
    ) async throws {
        let call = client.stream(PeerMethods.snapshot.path)
        let stall = StallTimer(on: group.any(), timeout: .seconds(PeerLimits.snapshotStallSeconds))
        stall.onStall { call.cancel() }
        defer { stall.stop() }
        let head = SnapshotFrame.with {
            $0.head.hello = handshake.hello(to: message.to)
            $0.head.group = id.rawValue
            $0.head.message = message.encodedBytes
            $0.head.size = file.size
        }
        do {
            try await call.writer.send(head.encodedBytes)
            var offset: UInt64 = 0
            var checksum: UInt32 = 0
            while offset < file.size {
                let bytes = try await files.runIfActive {
                    try file.read(PeerLimits.chunkBytes)
                }
                guard !bytes.isEmpty else {
                    throw RPCStatus(.dataLoss, "the snapshot's file got shorter")
                }
                checksum = CRC32C.checksum(bytes, seed: checksum)
                let chunk = SnapshotFrame.with {
                    $0.offset = offset
                    $0.data = bytes
                    $0.checksum = Fixed32(checksum)
                }
                offset += UInt64(bytes.count)
                // `send` waits while the receiver is not reading, so each iteration implies real
                // progress.
                try await call.writer.send(chunk.encodedBytes)
                stall.progressed()
            }
            call.writer.finish()
        } catch {
            // Cancel the call, but throw the caught error instead of CANCELLED. It may hold the
            // receiver's reason for the failure.
            call.cancel()
            throw error
        }
        // The receiver now checks the file and reports no progress, so it gets time by the file's size.
        stall.stop()
        let seconds = Self.checkSecondsMin + Int64(file.size / Self.checkBytesPerSecondMin)
        let timeout = group.any().scheduleTask(in: .seconds(seconds)) { call.cancel() }
        defer { timeout.cancel() }
        for try await _ in call.messages { return }
        throw RPCStatus(.internalError, "the receiver did not say whether it took the snapshot")
    }
}

/// A snapshot file that is read or written sequentially.
///
/// `@unchecked Sendable`: only one task uses it at a time, although on different threads.
package final class SnapshotFile: @unchecked Sendable {
    private let descriptor: Int32
    private let path: String
    /// The file's size in bytes when it was opened. It is 0 for a file opened for writing.
    package let size: UInt64

    /// Opens a complete snapshot file for reading.
    package init(reading path: String) throws(RPCStatus) {
        self.path = path
        descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw Self.failure(path) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else {
            let failure = Self.failure(path)
            Glibc.close(descriptor)
            throw failure
        }
        size = UInt64(status.st_size)
    }

    package init(writing path: String) throws(RPCStatus) {
        self.path = path
        size = 0
        descriptor = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Self.failure(path) }
    }

    /// Reads up to `countMax` bytes. Returns an empty array at the end of the file.
    package func read(_ countMax: Int) throws(RPCStatus) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: countMax)
        while true {
            let count = Glibc.read(descriptor, &bytes, countMax)
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else { throw Self.failure(path) }
            bytes.removeLast(countMax - count)
            return bytes
        }
    }

    package func write(_ bytes: [UInt8]) throws(RPCStatus) {
        var offset = 0
        while offset < bytes.count {
            let count = bytes.withUnsafeBytes {
                Glibc.write(descriptor, $0.baseAddress.map { $0 + offset }, bytes.count - offset)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw Self.failure(path) }
            offset += count
        }
    }

    /// Syncs the file to disk.
    package func synchronize() throws(RPCStatus) {
        guard fsync(descriptor) == 0 else { throw Self.failure(path) }
    }

    package func close() { Glibc.close(descriptor) }

    private static func failure(_ path: String) -> RPCStatus {
        let code: RPCStatusCode = errno == ENOSPC ? .resourceExhausted : .unavailable
        return RPCStatus(code, "\(path): \(String(cString: strerror(errno)))")
    }
}
