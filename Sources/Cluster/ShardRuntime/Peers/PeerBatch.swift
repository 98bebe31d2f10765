import BinaryCoding
import Primitives
import RaftCore

/// An alias for Raft's `Message`, for files that also import the Protocol Buffers `Message`.
package typealias ReplicaMessage = Message

/// Encodes and decodes the batches of Raft messages sent over a peer link. Protocol/Specs/peer.md
/// specifies the format.
package enum PeerBatch {
    /// The protobuf tag of `PeerFrame` field 2 (length-delimited). Frames are encoded by hand,
    /// because the generated code would make an extra copy.
    private static let messagesTag: UInt8 = 2 << 3 | 2

    /// One message of a group.
    package struct Item: Equatable {
        package let group: GroupID
        package let message: Message
    }

    /// Encodes a message for the outbox: the group ID, the message length, then the message.
    package static func encode(_ message: Message, group: GroupID) -> [UInt8] {
        let bytes = message.encodedBytes
        var writer = ByteWriter(reserving: bytes.count + 16)
        writer.write(UInt64(group.rawValue))
        writer.write(bytes)
        return writer.bytes
    }

    /// Builds a serialized `PeerFrame` from messages that are already encoded.
    static func frame(_ messages: ArraySlice<[UInt8]>) -> [UInt8] {
        let count = messages.reduce(0) { $0 + $1.count }
        var writer = ByteWriter(reserving: count + 16)
        writer.write(byte: messagesTag)
        writer.write(UInt64(count))
        for message in messages { writer.write(raw: message) }
        return writer.bytes
    }

    /// Decodes the messages of a frame.
    /// - Throws: An error if any part is malformed. The whole frame is then discarded.
    package static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> [Item] {
        var reader = ByteReader(bytes)
        var items: [Item] = []
        while reader.remaining > 0 {
            let group = GroupID(rawValue: try reader.unsigned32())
            let message = try Message(decoding: try reader.data())
            items.append(Item(group: group, message: message))
        }
        return items
    }
}
