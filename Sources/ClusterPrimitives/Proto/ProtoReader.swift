/// Reads the canonical form that `ProtoWriter` writes. Callers must read fields in ascending order.
///
/// Malformed input never causes a trap. With `.refuse`, the reader accepts only the canonical
/// encoding, so equal values have equal digests.
public struct ProtoReader: ~Copyable {
    /// The policy for fields that this program does not know.
    public enum UnknownFields: Sendable {
        /// Throws an error. Used for requests, commands and rows, which must be understood
        /// completely.
        case refuse
        /// Skips the field. Used for responses, because a newer node may send additional fields.
        case skip
    }

    /// The enclosing message's end offset and current field, saved while a nested message is read.
    public typealias Outer = (end: Int, field: UInt64)

    /// This reader's policy for unknown fields.
    public let unknownFields: UnknownFields
    @usableFromInline let bytes: UnsafeBufferPointer<UInt8>
    @usableFromInline var position = 0
    /// The end offset of the current message. Never exceeds `bytes.count`.
    @usableFromInline var end: Int
    @usableFromInline var wireType: UInt64 = 0
    /// The number of the field whose value comes next; `.max` at the message's end.
    public private(set) var field: UInt64 = 0

    private init(_ bytes: UnsafeBufferPointer<UInt8>, _ unknownFields: UnknownFields) {
        self.bytes = bytes
        self.unknownFields = unknownFields
        end = bytes.count
    }

    /// Reads one message that spans all of `bytes`. The `fields` closure reads the known fields.
    public static func read<Value>(
        _ bytes: [UInt8],
        unknownFields: UnknownFields,
        _ fields: (inout ProtoReader) throws(DecodingFault) -> Value
    ) throws(DecodingFault) -> Value {
        try bytes.withUnsafeBufferPointer { bytes throws(DecodingFault) in
            var reader = ProtoReader(bytes, unknownFields)
            try reader.advance()
            let value = try fields(&reader)
            _ = try reader.reaches(.max)
            return value
        }
    }

    /// Creates a decoding error at the current offset.
    public func fault(_ reason: String) -> DecodingFault {
        DecodingFault(offset: position, reason: reason)
    }

    /// The error to throw if the current field is not an expected one.
    public var unexpected: DecodingFault {
        fault(field == .max ? "no field is set" : "field \(field) is unknown to this program")
    }

    /// Reads the current field's value, for example a member of a `oneof`.
    @inlinable public mutating func take<Value: ProtoValue>() throws(DecodingFault) -> Value {
        try expect(Value.wireType)
        let value = try Value(from: &self)
        try advance()
        return value
    }

    /// Reads a singular field. If the field is missing, returns the type's default, or throws if
    /// the type has none.
    @inlinable public mutating func plain<Value: ProtoValue>(
        _ number: UInt64
    ) throws(DecodingFault) -> Value {
        guard try reaches(number) else {
            guard let value = Value.protoDefault else { throw fault(number, "is missing") }
            return value
        }
        let value: Value = try take()
        guard !value.isProtoDefault else { throw fault(number, "spells out its default") }
        return value
    }

    /// Reads an `optional` field.
    @inlinable public mutating func optional<Value: ProtoValue>(
        _ number: UInt64
    ) throws(DecodingFault) -> Value? {
        guard try reaches(number) else { return nil }
        return try take() as Value
    }

    /// Reads a `repeated` field.
    @inlinable public mutating func repeated<Value: ProtoValue>(
        _ number: UInt64
    ) throws(DecodingFault) -> [Value] {
        var values: [Value] = []
        guard try reaches(number) else { return values }
        guard Value.wireType == .varint else {
            while field == number { values.append(try take()) }
            return values
        }
        try expect(.delimited)
        let outer = try narrow()
        repeat { values.append(try Value(from: &self)) } while position < end
        end = outer.end
        try advance()
        return values
    }

    /// Starts reading the nested message in the current field.
    public mutating func enter() throws(DecodingFault) -> Outer {
        try expect(.delimited)
        let outer = try narrow()
        field = 0
        try advance()
        return outer
    }

    /// Finishes the nested message started by `enter` and returns to the enclosing message.
    public mutating func leave(_ outer: Outer) throws(DecodingFault) {
        _ = try reaches(.max)
        (end, field) = outer
    }

    /// Moves on to the next field.
    public mutating func advance() throws(DecodingFault) {
        guard position < end else { return field = .max }
        let tag = try varint()
        guard tag >= 8, tag &>> 3 >= field else { throw fault(tag >> 3, "is out of order") }
        (field, wireType) = (tag &>> 3, tag & 7)
    }

    /// Treats all fields below `number` as unknown and moves past them. Returns true if field
    /// `number` is next.
    @inlinable mutating func reaches(_ number: UInt64) throws(DecodingFault) -> Bool {
        while field < number { try skip() }
        return field == number
    }

    @usableFromInline mutating func skip() throws(DecodingFault) {
        guard unknownFields == .skip else { throw unexpected }
        switch WireType(rawValue: wireType) {
        case .varint: _ = try varint()
        case .delimited: _ = try delimited()
        case .fixed32: position += try fitting(4)
        case .fixed64: position += try fitting(8)
        case nil: throw fault(field, "has an unknown wire type")
        }
        try advance()
    }

    @inlinable func expect(_ type: WireType) throws(DecodingFault) {
        guard wireType == type.rawValue else { throw fault(field, "has the wrong wire type") }
    }

    @usableFromInline func fault(_ field: UInt64, _ reason: StaticString) -> DecodingFault {
        fault("field \(field) \(reason)")
    }

    @usableFromInline mutating func varint() throws(DecodingFault) -> UInt64 {
        var (value, shift): (UInt64, UInt64) = (0, 0)
        while position < end {
            let byte = bytes[position]
            position &+= 1
            guard shift < 63 || byte <= 1 else { throw fault("a number has more than 64 bits") }
            guard byte != 0 || shift == 0 else { throw fault("a number is longer than needed") }
            value |= UInt64(byte & 0x7F) &<< shift
            if byte < 0x80 { return value }
            shift &+= 7
        }
        throw fault("ends within a number")
    }

    @usableFromInline mutating func delimited() throws(DecodingFault) -> UnsafeBufferPointer<UInt8>
    {
        let length = try fitting(try varint())
        defer { position += length }
        return UnsafeBufferPointer(rebasing: bytes[position..<position + length])
    }

    /// Reads a value's length prefix, and limits further reading to that value by moving `end`.
    /// Returns the previous `end` and `field`.
    @usableFromInline mutating func narrow() throws(DecodingFault) -> Outer {
        let length = try fitting(try varint())
        defer { end = position + length }
        return (end, field)
    }

    private func fitting(_ length: UInt64) throws(DecodingFault) -> Int {
        guard length <= UInt64(end - position) else { throw fault("a length passes the end") }
        return Int(length)
    }
}
