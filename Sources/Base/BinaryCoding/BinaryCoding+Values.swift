import Primitives

// Canonical encodings of the primitive types, and default encodings for `RawRepresentable` ids and
// enums.

extension BinaryCodable where Self: RawRepresentable, RawValue == UInt8 {
    /// Writes the raw value as one byte. Raw values must therefore never be renumbered.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(byte: rawValue) }

    /// Reads the raw value. Throws if this program does not know the value.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        let raw = try reader.byte()
        guard let value = Self(rawValue: raw) else {
            throw reader.malformed("\(raw) is no \(Self.self)")
        }
        self = value
    }
}

extension BinaryCodable where Self: RawRepresentable, RawValue == UInt64 {
    /// Writes the raw value as an LEB128 varint.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(rawValue) }

    /// Reads the raw value. Throws if it is invalid for the type.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard let value = Self(rawValue: try reader.unsigned()) else {
            throw reader.malformed("a number is no \(Self.self)")
        }
        self = value
    }
}

extension CaseID: BinaryCodable {}
extension NodeID: BinaryCodable {}
extension Term: BinaryCodable {}
extension LogIndex: BinaryCodable {}

extension ShardID: BinaryCodable {
    /// Writes the shard number as an LEB128 varint.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(UInt64(rawValue)) }

    /// Reads the shard number. Throws if it is `ShardID.countMax` or more.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        let number = try reader.unsigned()
        guard number < UInt64(ShardID.countMax) else {
            throw reader.malformed("a shard above 1023")
        }
        self.init(UInt16(number))
    }
}

extension UInt64: BinaryCodable {
    /// Writes the value as an LEB128 varint.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(self) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self = try reader.unsigned()
    }
}

extension Int64: BinaryCodable {
    /// Writes the value as a zigzag LEB128 varint.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(self) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self = try reader.signed()
    }
}

extension String: BinaryCodable {
    /// Writes the length, followed by the UTF-8 bytes.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(self) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self = try reader.string()
    }
}

extension Array: BinaryCodable where Element: BinaryCodable {
    /// Writes the count, followed by the elements.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(array: self) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self = try reader.array()
    }
}

extension Timestamp: BinaryCodable {
    /// Writes the milliseconds as a zigzag LEB128 varint.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(rawValue) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(rawValue: try reader.signed())
    }
}

extension TimeSpan: BinaryCodable {
    /// Writes the milliseconds as a zigzag LEB128 varint.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(milliseconds) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(milliseconds: try reader.signed())
    }
}

extension SHA256Digest: BinaryCodable {
    /// Writes the digest's 32 bytes.
    @inlinable public func encode(to writer: inout ByteWriter) { writer.write(raw: bytes) }

    /// Reads what `encode` wrote.
    @inlinable public init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard let digest = SHA256Digest(bytes: Array(try reader.raw(32))) else {
            throw reader.malformed("a digest has not 32 bytes")
        }
        self = digest
    }
}

extension ByteWriter {
    /// Writes a presence byte, followed by the value if there is one.
    @inlinable public mutating func write(optional value: (some BinaryCodable)?) {
        write(value != nil)
        if let value { value.encode(to: &self) }
    }

    /// Writes the count, followed by the elements.
    @inlinable public mutating func write(array values: [some BinaryCodable]) {
        write(UInt64(values.count))
        for value in values { value.encode(to: &self) }
    }
}

extension ByteReader {
    /// Reads a presence byte, followed by the value if there is one.
    @inlinable public mutating func optional<Value: BinaryCodable>(
        _ type: Value.Type = Value.self
    ) throws(ProtoDecodingError) -> Value? {
        guard try bool() else { return nil }
        return try Value(from: &self)
    }

    /// Reads the count, followed by the elements.
    @inlinable public mutating func array<Value: BinaryCodable>(
        of type: Value.Type = Value.self
    ) throws(ProtoDecodingError) -> [Value] {
        try array { (reader: inout ByteReader) throws(ProtoDecodingError) -> Value in
            try Value(from: &reader)
        }
    }

    /// Reads an LEB128 varint of at most 32 bits.
    @inlinable public mutating func unsigned32() throws(ProtoDecodingError) -> UInt32 {
        guard let number = UInt32(exactly: try unsigned()) else {
            throw malformed("a number has more than 32 bits")
        }
        return number
    }

}
