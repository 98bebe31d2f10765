import BinaryCoding
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import RaftCore
import Synchronization

/// Receives snapshots from other nodes, a few at a time. Each is written to a file chosen by the
/// target replica.
package final class SnapshotIntake: Sendable {
    private let receivers: ReceiverTable
    private let files: NIOThreadPool
    private let running = Mutex(0)

    /// Checks whether a caller may send snapshots of a group.
    package typealias Check = @Sendable (PeerHello, GroupID) throws(RPCStatus) -> NodeID

    package init(receivers: ReceiverTable, files: NIOThreadPool) {
        self.receivers = receivers
        self.files = files
    }

    /// Handles a `Snapshot` call.
    package func take(_ call: StreamCall, check: @escaping Check) {
        let hasCapacity = running.withLock { running in
            guard running < PeerLimits.snapshotsMax else { return false }
            running += 1
            return true
        }
        guard hasCapacity else {
            return call.writer.finish(RPCStatus(.resourceExhausted, "others are coming in"))
        }
        let timeout = TimeAmount.seconds(PeerLimits.snapshotStallSeconds)
        let stall = StallTimer(on: call.context.eventLoop, timeout: timeout)
        let task = Task { [self] in
            defer { stall.stop() }
            do {
                try await receive(call, check, stall)
                try await call.writer.send(SnapshotReceipt().encodedBytes)
                call.writer.finish()
            } catch let status as RPCStatus {
                call.writer.finish(status)
            } catch {
                call.writer.finish(RPCStatus(.internalError, "\(error)"))
            }
            running.withLock { $0 -= 1 }
        }
        call.context.onCancel { task.cancel() }
        stall.onStall { task.cancel() }
    }

    private func receive(_ call: StreamCall, _ check: Check, _ stall: StallTimer) async throws {
        var frames = call.messages.makeAsyncIterator()
        guard let first = try await frames.next() else {
            throw RPCStatus(.invalidArgument, "head: is missing")
        }
        let head = try SnapshotFrame(request: first).head
        let group = GroupID(rawValue: head.group)
        let from = try check(head.hello, group)
        let message: ReplicaMessage
        do {
            message = try ReplicaMessage(decoding: [UInt8](head.message))
        } catch {
            throw RPCStatus(.invalidArgument, "head.message: \(error)")
        }
        guard message.kind == .snapshot, message.from == from, message.to.rawValue == head.hello.to
        else {
            throw RPCStatus(
                .invalidArgument,
                "head.message: is no snapshot from its sender to here"
            )
        }
        guard let receiver = receivers.receiver(of: group) else {
            throw RPCStatus(.notFound, "head.group: no replica of \(head.group) here")
        }
        guard let path = receiver.beginSnapshot() else {
            throw RPCStatus(.aborted, "a snapshot of this group is coming in already")
        }
        do {
            try await write(&frames, to: path, size: head.size, stall)
        } catch {
            receiver.abandonSnapshot()
            throw error
        }
        do {
            // Check the sending node again, because it may have been removed from the cluster
            // during the transfer.
            _ = try check(head.hello, group)
        } catch {
            receiver.abandonSnapshot()
            throw error
        }
        let isTaken = await withCheckedContinuation { continuation in
            receiver.receivedSnapshot(message) { continuation.resume(returning: $0) }
        }
        guard isTaken else { throw RPCStatus(.aborted, "the replica did not take it") }
    }

    private func write(
        _ frames: inout RPCMessages.AsyncIterator,
        to path: String,
        size: UInt64,
        _ stall: StallTimer
    ) async throws {
        let file = try SnapshotFile(writing: path)
        defer { file.close() }
        var offset: UInt64 = 0
        var checksum: UInt32 = 0
        while let bytes = try await frames.next() {
            let chunk = try SnapshotFrame(request: bytes)
            let data = chunk.data
            checksum = CRC32C.checksum(data, seed: checksum)
            guard chunk.offset == offset, chunk.checksum.value == checksum,
                data.count <= PeerLimits.chunkBytes
            else { throw RPCStatus(.dataLoss, "byte \(offset): the snapshot is damaged") }
            offset += UInt64(data.count)
            guard offset <= size else {
                throw RPCStatus(.invalidArgument, "more than the \(size) bytes announced")
            }
            try await files.runIfActive { try file.write(data) }
            stall.progressed()
        }
        stall.stop()
        guard offset == size else {
            throw RPCStatus(.dataLoss, "ended after \(offset) of \(size) bytes")
        }
        try await files.runIfActive { try file.synchronize() }
    }
}
