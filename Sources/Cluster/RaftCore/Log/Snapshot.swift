import BinaryCoding
import Primitives

/// A state machine snapshot that replaces the log up to `id.index`.
package struct Snapshot: Hashable, Sendable {
    /// The index and term of the last entry that the snapshot includes.
    package var id: SnapshotID
    /// The membership at `id.index`.
    package var configuration: Configuration
    /// The location of the snapshot data, or the data itself if it is small. The core does not
    /// interpret it.
    package var reference: [UInt8]

    package init(id: SnapshotID, configuration: Configuration, reference: [UInt8] = []) {
        self.id = id
        self.configuration = configuration
        self.reference = reference
    }
}

extension SnapshotID {
    /// The position before the first log entry.
    package static let zero = SnapshotID(index: .zero, term: .zero)
}

extension SnapshotID: BinaryCodable {
    /// Writes the index, then the term.
    public func encode(to writer: inout ByteWriter) {
        writer.write(index)
        writer.write(term)
    }

    /// Decodes a value written by `encode(to:)`.
    public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(index: try reader.value(), term: try reader.value())
    }
}

extension Snapshot: BinaryCodable {
    package func encode(to writer: inout ByteWriter) {
        writer.write(id)
        writer.write(configuration)
        writer.write(reference)
    }

    package init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(
            id: try reader.value(),
            configuration: try reader.value(),
            reference: try reader.data()
        )
    }
}
