/// Writes Protocol Buffers in one canonical form. Fields are in ascending order, default values are
/// omitted, varints use their shortest form, and repeated numbers are packed.
///
/// The writer fills its buffer backwards, so callers write the last field first. A nested message
/// is thus written before its length prefix. This avoids moving a large mail once for each level of
/// nesting.
/// Source: protobuf.dev, "Encoding".
public struct ProtoWriter: ~Copyable {
    @usableFromInline var buffer: UnsafeMutablePointer<UInt8>
    /// The buffer's size in bytes. The initial size fits a typical command or record.
    @usableFromInline var capacity = 1_024
    /// Unused bytes at the buffer's front.
    @usableFromInline var free: Int
    /// Overwrites each text after it is written, and returns whether it changed a byte.
    private var rewrite: ((UnsafeMutableBufferPointer<UInt8>) -> Bool)?
    private var hasRewritten = false

    /// Creates an empty writer.
    public init() {
        buffer = .allocate(capacity: capacity)
        free = capacity
    }

    deinit { buffer.deallocate() }

    /// Bytes written so far.
    @inlinable public var count: Int { capacity &- free }

    /// A copy of the bytes written so far.
    public var bytes: [UInt8] { Array(UnsafeBufferPointer(start: buffer + free, count: count)) }

    /// Encodes a message, and lets `rewrite` overwrite the UTF-8 of each text in it, at any depth.
    /// - Returns: nil if `rewrite` always returned false, which says that it changed nothing.
    package static func bytes(
        of message: some ProtoMessage,
        rewritingTexts rewrite: @escaping (UnsafeMutableBufferPointer<UInt8>) -> Bool
    ) -> [UInt8]? {
        var writer = ProtoWriter()
        writer.rewrite = rewrite
        message.writeFields(to: &writer)
        return writer.hasRewritten ? writer.bytes : nil
    }

    /// Writes a field even if it has its default value, as a member of a `oneof` requires.
    @inlinable public mutating func put<Value: ProtoValue>(_ number: UInt64, _ value: Value) {
        value.write(to: &self)
        varint(number << 3 | Value.wireType.rawValue)
    }

    /// Writes a singular field, unless it has its default value.
    @inlinable public mutating func plain(_ number: UInt64, _ value: some ProtoValue) {
        if !value.isProtoDefault { put(number, value) }
    }

    /// Writes a nested message, unless none of its fields is set.
    @inlinable public mutating func unlessEmpty(_ number: UInt64, _ value: some ProtoMessage) {
        let end = count
        value.writeFields(to: &self)
        if count > end { nest(number, since: end) }
    }

    /// Writes an `optional` field, unless it is nil.
    @inlinable public mutating func optional(_ number: UInt64, _ value: (some ProtoValue)?) {
        if let value { put(number, value) }
    }

    /// Writes a `repeated` field.
    @inlinable public mutating func repeated<Value: ProtoValue>(_ number: UInt64, _ values: [Value])
    {
        guard !values.isEmpty else { return }
        let (end, isPacked) = (count, Value.wireType == .varint)
        for value in values.reversed() {
            if isPacked { value.write(to: &self) } else { put(number, value) }
        }
        if isPacked { nest(number, since: end) }
    }

    /// Wraps the most recently written bytes in one length-delimited field. `end` is the value of
    /// `count` before they were written.
    @inlinable public mutating func nest(_ number: UInt64, since end: Int) {
        varint(UInt64(count - end))
        varint(number << 3 | WireType.delimited.rawValue)
    }

    @inlinable mutating func varint(_ number: UInt64) {
        var cursor = claim(number < 0x80 ? 1 : (70 &- number.leadingZeroBitCount) / 7)
        var rest = number
        while rest >= 0x80 {
            cursor.pointee = UInt8(truncatingIfNeeded: rest) | 0x80
            cursor += 1
            rest &>>= 7
        }
        cursor.pointee = UInt8(truncatingIfNeeded: rest)
    }

    @inlinable mutating func delimited(_ bytes: UnsafeBufferPointer<UInt8>) {
        if let start = bytes.baseAddress {
            claim(bytes.count).update(from: start, count: bytes.count)
        }
        varint(UInt64(bytes.count))
    }

    mutating func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        let end = count
        delimited(bytes)
        guard let rewrite else { return }
        let start = buffer + capacity - end - bytes.count
        if rewrite(.init(start: start, count: bytes.count)) { hasRewritten = true }
    }

    /// Reserves `length` bytes in front of the written data and returns a pointer to them.
    @inlinable mutating func claim(_ length: Int) -> UnsafeMutablePointer<UInt8> {
        if length > free { grow(by: length) }
        free &-= length
        return buffer + free
    }

    @usableFromInline mutating func grow(by length: Int) {
        let more = capacity + length
        let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity + more)
        (larger + free + more).update(from: buffer + free, count: count)
        buffer.deallocate()
        buffer = larger
        capacity += more
        free += more
    }
}
