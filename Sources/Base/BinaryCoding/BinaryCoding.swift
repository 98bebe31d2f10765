import Primitives

/// Writes a positional binary format for data that never gains fields: Raft messages, log records,
/// sealed tokens and hash inputs. Commands, rows and queries use `ProtoWriter`.
///
/// Each value has exactly one encoding. Integers are LEB128 varints (zigzag if signed). Strings and
/// bytes start with a varint length, optionals with a presence byte, and arrays with a count. The
/// methods are inlinable so that other modules can specialise them.
@frozen public struct ByteWriter: Sendable {
    @usableFromInline var buffer: [UInt8] = []

    /// The bytes written so far.
    @inlinable public var bytes: [UInt8] { buffer }

    /// Creates an empty writer.
    @inlinable public init(reserving capacity: Int = 0) { buffer.reserveCapacity(capacity) }

    /// Writes one byte.
    @inlinable public mutating func write(byte: UInt8) { buffer.append(byte) }

    /// Writes a flag as one byte, 0 or 1.
    @inlinable public mutating func write(_ flag: Bool) { buffer.append(flag ? 1 : 0) }

    /// Writes an LEB128 varint.
    @inlinable public mutating func write(_ number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            buffer.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        buffer.append(UInt8(rest))
    }

    /// Writes a zigzag LEB128 varint.
    @inlinable public mutating func write(_ number: Int64) {
        write(UInt64(bitPattern: number << 1 ^ number >> 63))
    }

    /// Writes a 4-byte little-endian integer.
    @inlinable public mutating func write(fixed number: UInt32) {
        for shift in stride(from: 0, to: 32, by: 8) {
            buffer.append(UInt8(truncatingIfNeeded: number >> UInt32(shift)))
        }
    }

    /// Writes an 8-byte little-endian integer.
    @inlinable public mutating func write(fixed number: UInt64) {
        for shift in stride(from: 0, to: 64, by: 8) {
            buffer.append(UInt8(truncatingIfNeeded: number >> UInt64(shift)))
        }
    }

    /// Writes the length, followed by the bytes.
    @inlinable public mutating func write(_ data: [UInt8]) {
        write(UInt64(data.count))
        buffer.append(contentsOf: data)
    }

    /// Writes bytes without a length prefix. The reader must know the length.
    @inlinable public mutating func write(raw data: some Sequence<UInt8>) {
        buffer.append(contentsOf: data)
    }

    /// Writes the length in bytes, followed by the UTF-8 bytes.
    @inlinable public mutating func write(_ text: String) {
        write(UInt64(text.utf8.count))
        // Native Swift strings have contiguous storage; bridged strings may not.
        if text.utf8.withContiguousStorageIfAvailable({ buffer.append(contentsOf: $0) }) == nil {
            buffer.append(contentsOf: text.utf8)
        }
    }

    /// Writes a value using its `encode(to:)` method.
    @inlinable public mutating func write(_ value: some BinaryCodable) { value.encode(to: &self) }

    /// Writes a presence byte, followed by the value if there is one.
    @inlinable public mutating func write<Value>(
        optional value: Value?,
        _ body: (inout ByteWriter, Value) -> Void
    ) {
        write(value != nil)
        if let value { body(&self, value) }
    }

    /// Writes the count, followed by the elements.
    @inlinable public mutating func write<Value>(
        array values: [Value],
        _ body: (inout ByteWriter, Value) -> Void
    ) {
        write(UInt64(values.count))
        for value in values { body(&self, value) }
    }
}

/// Reads the output of `ByteWriter`. Malformed input never causes a trap, and lengths are checked
/// against the input's size before allocating.
@frozen
public struct ByteReader: Sendable {
    @usableFromInline let bytes: ArraySlice<UInt8>
    @usableFromInline var position: Int

    /// Bytes read so far.
    @inlinable public var offset: Int { position - bytes.startIndex }

    /// Reads from the front of `bytes`.
    @inlinable public init(_ bytes: [UInt8]) { self.init(bytes[...]) }

    /// Reads from the front of `bytes`.
    @inlinable public init(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        position = bytes.startIndex
    }

    /// Bytes not read yet.
    @inlinable public var remaining: Int { bytes.endIndex - position }

    /// Creates a decoding error at the current offset.
    @inlinable public func malformed(_ reason: String) -> ProtoDecodingError {
        ProtoDecodingError(offset: offset, reason: reason)
    }

    /// Reads one byte.
    @inlinable public mutating func byte() throws(ProtoDecodingError) -> UInt8 {
        guard remaining >= 1 else { throw malformed("ends where a byte was expected") }
        defer { position += 1 }
        return bytes[position]
    }

    /// Reads a flag from one byte, which must be 0 or 1.
    @inlinable public mutating func bool() throws(ProtoDecodingError) -> Bool {
        switch try byte() {
        case 0: return false
        case 1: return true
        default: throw malformed("a flag is neither 0 nor 1")
        }
    }

    /// Reads an LEB128 varint of at most ten bytes. Rejects overlong forms, so that each value has
    /// one encoding.
    @inlinable public mutating func unsigned() throws(ProtoDecodingError) -> UInt64 {
        var value: UInt64 = 0
        var shift: UInt64 = 0
        while true {
            let next = try byte()
            guard shift < 63 || next <= 1 else { throw malformed("a number has more than 64 bits") }
            guard next != 0 || shift == 0 else { throw malformed("a number is longer than needed") }
            value |= UInt64(next & 0x7F) << shift
            if next & 0x80 == 0 { return value }
            shift += 7
        }
    }

    /// Reads a zigzag LEB128 varint.
    @inlinable public mutating func signed() throws(ProtoDecodingError) -> Int64 {
        let raw = try unsigned()
        return Int64(bitPattern: raw >> 1) ^ -Int64(bitPattern: raw & 1)
    }

    /// Reads a 4-byte little-endian integer.
    @inlinable public mutating func fixed32() throws(ProtoDecodingError) -> UInt32 {
        try raw(4).reversed().reduce(0) { $0 << 8 | UInt32($1) }
    }

    /// Reads an 8-byte little-endian integer.
    @inlinable public mutating func fixed64() throws(ProtoDecodingError) -> UInt64 {
        try raw(8).reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Reads exactly `count` bytes.
    @inlinable public mutating func raw(
        _ count: Int
    ) throws(ProtoDecodingError) -> ArraySlice<UInt8> {
        guard count >= 0, count <= remaining else {
            throw malformed("ends \(count) bytes too early")
        }
        defer { position += count }
        return bytes[position..<position + count]
    }

    /// Reads length-prefixed bytes.
    @inlinable public mutating func data() throws(ProtoDecodingError) -> [UInt8] {
        Array(try raw(try count()))
    }

    /// Reads a length-prefixed UTF-8 string.
    @inlinable public mutating func string() throws(ProtoDecodingError) -> String {
        let raw = try raw(try count())
        // Most strings are ASCII and need no validation. `String(validating:)` is slow because it
        // looks up generic types at run time.
        let ascii = raw.withUnsafeBufferPointer { bytes in
            bytes.allSatisfy { $0 < 0x80 } ? String(decoding: bytes, as: UTF8.self) : nil
        }
        guard let text = ascii ?? String(validating: raw, as: UTF8.self) else {
            throw malformed("a text is not UTF-8")
        }
        return text
    }

    /// Reads a value using its `init(from:)`.
    @inlinable public mutating func value<Value: BinaryCodable>(
        _ type: Value.Type = Value.self
    ) throws(ProtoDecodingError) -> Value {
        try Value(from: &self)
    }

    /// Reads a presence byte, followed by the value if there is one.
    @inlinable public mutating func optional<Value>(
        _ body: (inout ByteReader) throws(ProtoDecodingError) -> Value
    ) throws(ProtoDecodingError) -> Value? {
        try bool() ? try body(&self) : nil
    }

    /// Reads the count, followed by the elements.
    @inlinable public mutating func array<Value>(
        _ body: (inout ByteReader) throws(ProtoDecodingError) -> Value
    ) throws(ProtoDecodingError) -> [Value] {
        let count = try count()
        var values: [Value] = []
        for _ in 0..<count { values.append(try body(&self)) }
        return values
    }

    /// Reads a count or length. It must not exceed the remaining bytes, because each item takes at
    /// least one byte.
    @inlinable mutating func count() throws(ProtoDecodingError) -> Int {
        let count = try unsigned()
        guard count <= UInt64(remaining) else { throw malformed("a length passes the end") }
        return Int(count)
    }

    /// Fails unless everything was read.
    @inlinable public func finish() throws(ProtoDecodingError) {
        guard remaining == 0 else { throw malformed("\(remaining) bytes too many") }
    }
}

/// A value with one canonical encoding.
public protocol BinaryCodable {
    /// Writes the value's canonical encoding.
    func encode(to writer: inout ByteWriter)
    /// Reads what `encode` wrote.
    init(from reader: inout ByteReader) throws(ProtoDecodingError)
}

extension BinaryCodable {
    /// The value's canonical encoding.
    @inlinable public var encodedBytes: [UInt8] {
        // Reserve enough capacity for most values, to avoid reallocation.
        var writer = ByteWriter(reserving: 512)
        encode(to: &writer)
        return writer.bytes
    }

    /// Reads a value that takes up all of `bytes`.
    @inlinable public init(decoding bytes: [UInt8]) throws(ProtoDecodingError) {
        var reader = ByteReader(bytes)
        try self.init(from: &reader)
        try reader.finish()
    }
}
