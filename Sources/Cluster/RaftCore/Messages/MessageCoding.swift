import BinaryCoding
import Primitives

extension PayloadKind: BinaryCodable {}
extension Message.Kind: BinaryCodable {}

extension LogEntry: BinaryCodable {
    package func encode(to writer: inout ByteWriter) {
        writer.write(term)
        writer.write(index)
        writer.write(kind)
        writer.write(payload)
    }

    package init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(
            term: try reader.value(),
            index: try reader.value(),
            kind: try reader.value(),
            payload: try reader.data()
        )
    }
}

extension LogEntry {
    /// The encoded size of an entry without its payload: up to ten bytes each for term and index,
    /// plus the kind and the payload length. It is an upper bound, so that size limits never
    /// undercount.
    static let overheadBytes: UInt64 = 26

    /// The entry's size as counted against message and batch limits.
    var costBytes: UInt64 { UInt64(payload.count) + Self.overheadBytes }
}

extension Sequence<LogEntry> {
    /// The entries' total size as counted against message and batch limits.
    var costBytes: UInt64 { reduce(0) { $0 + $1.costBytes } }

    /// The total size of the payloads, without per-entry overhead. An empty entry thus counts as
    /// zero and passes any size limit. This matters because a leader must always be able to append
    /// an empty entry, for example after its election or to end joint consensus.
    var payloadBytes: UInt64 { reduce(0) { $0 + UInt64($1.payload.count) } }
}

extension Message: BinaryCodable {
    /// Writes all fields in declaration order.
    package func encode(to writer: inout ByteWriter) {
        writer.write(kind)
        writer.write(from)
        writer.write(to)
        writer.write(term)
        writer.write(logTerm)
        writer.write(index)
        writer.write(commit)
        writer.write(array: entries)
        writer.write(optional: snapshot)
        writer.write(reject)
        writer.write(rejectHint)
        writer.write(context)
    }

    package init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(
            try reader.value(),
            from: try reader.value(),
            to: try reader.value(),
            term: try reader.value(),
            logTerm: try reader.value(),
            index: try reader.value(),
            commit: try reader.value(),
            entries: try reader.array(),
            snapshot: try reader.optional(),
            reject: try reader.bool(),
            rejectHint: try reader.value(),
            context: try reader.data()
        )
    }
}
