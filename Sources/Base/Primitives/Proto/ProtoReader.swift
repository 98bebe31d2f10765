/// Reads Protocol Buffers. Callers must read fields in ascending order.
///
/// Malformed input never causes a trap.
public struct ProtoReader: ~Copyable {
    /// The origin of the bytes, which decides how strictly they are read.
    public enum Origin: Sendable {
        /// A command, a row or a query of a node. Only the canonical form that `ProtoWriter` writes
        /// is accepted, so equal values have equal digests. An unknown field is an error.
        case node
        /// A request, which any protobuf library may have written. Fields may come in any order and
        /// spell out their defaults. An unknown field is an error.
        case request
        /// A node's response. An unknown field is skipped, because the node may be newer.
        case response
    }

    /// The maximum number of fields in a request, counting each item of a repeated field. It bounds
    /// the memory for decoding, since an item of two bytes can become a struct of hundreds.
    static let requestFieldsMax = 65_536

    /// The enclosing message's end offset and current field, saved while a nested message is read.
    public typealias Outer = (end: Int, field: UInt64)

    @usableFromInline let origin: Origin
    @usableFromInline var bytes: UnsafeBufferPointer<UInt8>
    /// The reader's own copy of the input, made when a request's fields must be sorted.
    private var copy: UnsafeMutableBufferPointer<UInt8>?
    private var requestFields = 0
    @usableFromInline var position = 0
    /// The end offset of the current message. Never exceeds `bytes.count`.
    @usableFromInline var end: Int
    @usableFromInline var wireType: UInt64 = 0
    /// The number of the field whose value comes next; `.max` at the message's end.
    public private(set) var field: UInt64 = 0

    private init(_ bytes: UnsafeBufferPointer<UInt8>, _ origin: Origin) {
        self.bytes = bytes
        self.origin = origin
        end = bytes.count
    }

    deinit { copy?.deallocate() }

    /// Reads one message that spans all of `bytes`. The `fields` closure reads the known fields.
    public static func read<Value>(
        _ bytes: [UInt8],
        from origin: Origin,
        _ fields: (inout ProtoReader) throws(ProtoDecodingError) -> Value
    ) throws(ProtoDecodingError) -> Value {
        try bytes.withUnsafeBufferPointer { bytes throws(ProtoDecodingError) in
            var reader = ProtoReader(bytes, origin)
            try reader.begin()
            let value = try fields(&reader)
            _ = try reader.reaches(.max)
            return value
        }
    }

    /// Creates a decoding error at the current offset.
    public func malformed(_ reason: String) -> ProtoDecodingError {
        ProtoDecodingError(offset: position, reason: reason)
    }

    /// Creates a decoding error about a field.
    public func malformed(
        _ field: UInt64,
        _ problem: String,
        isUnknown: Bool = false
    ) -> ProtoDecodingError {
        ProtoDecodingError(offset: position, field: field, problem, isUnknown: isUnknown)
    }

    /// The error to throw if the current field is not an expected one.
    public var unexpected: ProtoDecodingError {
        field == .max
            ? malformed("no field is set")
            : malformed(field, "is unknown to this program", isUnknown: true)
    }

    /// Reads the current field's value, for example a member of a `oneof`.
    @inlinable public mutating func take<Value: ProtoValue>() throws(ProtoDecodingError) -> Value {
        try expect(Value.wireType)
        let value = try Value(from: &self)
        try advance()
        return value
    }

    /// Reads a singular field. If the field is missing, returns the type's default, or throws if
    /// the type has none.
    @inlinable public mutating func plain<Value: ProtoValue>(
        _ number: UInt64
    ) throws(ProtoDecodingError) -> Value {
        guard try reaches(number) else {
            guard let value = Value.protoDefault else { throw malformed(number, "is required") }
            return value
        }
        let value: Value = try single(number)
        guard !value.isProtoDefault || origin == .request else {
            throw malformed(number, "spells out its default")
        }
        return value
    }

    /// Reads an `optional` field.
    @inlinable public mutating func optional<Value: ProtoValue>(
        _ number: UInt64
    ) throws(ProtoDecodingError) -> Value? {
        guard try reaches(number) else { return nil }
        return try single(number) as Value
    }

    /// Reads a field of a `CallMessage` that holds an enumeration, or a message with one. Returns nil
    /// if the field is unset, or if a response has a value that this program does not know.
    @inlinable public mutating func known<Value: ProtoValue>(
        _ number: UInt64
    ) throws(ProtoDecodingError) -> Value? {
        guard try reaches(number) else { return nil }
        let value: Value? = try takeIfKnown()
        guard field != number else { throw malformed(number, "is given twice") }
        return value
    }

    @inlinable mutating func takeIfKnown<Value: ProtoValue>() throws(ProtoDecodingError) -> Value? {
        let number = field
        let start = (position, end, wireType)
        let isZero = wireType == WireType.varint.rawValue && position < end && bytes[position] == 0
        do throws(ProtoDecodingError) {
            if !isZero || Value.wireType != .varint { return try take() as Value }
        } catch {
            guard origin == .response, error.isUnknown else { throw error }
        }
        try passOver(number, at: start)
        return nil
    }

    @usableFromInline mutating func passOver(
        _ number: UInt64,
        at start: (position: Int, end: Int, wireType: UInt64)
    ) throws(ProtoDecodingError) {
        (position, end, wireType) = start
        field = number
        try passValue()
        try advance()
    }

    /// Reads a `repeated` field, without the items for which `known` returns nil.
    @inlinable public mutating func allKnown<Value: ProtoValue>(
        _ number: UInt64
    ) throws(ProtoDecodingError) -> [Value] {
        var values: [Value] = []
        while try reaches(number) {
            if let value: Value = try takeIfKnown() { values.append(value) }
        }
        return values
    }

    /// Reads a `repeated` field.
    @inlinable public mutating func repeated<Value: ProtoValue>(
        _ number: UInt64
    ) throws(ProtoDecodingError) -> [Value] {
        var values: [Value] = []
        guard try reaches(number) else { return values }
        let isPacked = Value.wireType == .varint
        do throws(ProtoDecodingError) {
            repeat {
                if !isPacked || origin == .request && wireType == WireType.varint.rawValue {
                    values.append(try take())
                    continue
                }
                try expect(.delimited)
                let outer = try narrow()
                while position < end || values.isEmpty && origin != .request {
                    if origin == .request { try countField() }
                    values.append(try Value(from: &self))
                }
                end = outer.end
                try advance()
            } while field == number && (!isPacked || origin == .request)
        } catch {
            throw error.leaving(item: values.count)
        }
        return values
    }

    @inlinable mutating func single<Value: ProtoValue>(
        _ number: UInt64
    ) throws(ProtoDecodingError) -> Value {
        let value: Value = try take()
        guard field != number else { throw malformed(number, "is given twice") }
        return value
    }

    /// Throws if another of a `oneof`'s members follows the one that was read.
    public func endOneOf(_ members: @autoclosure () -> [UInt64]) throws(ProtoDecodingError) {
        guard field != .max, members().contains(field) else { return }
        throw malformed(field, "is given beside another member of its oneof")
    }

    /// Starts reading the nested message in the current field.
    public mutating func enter() throws(ProtoDecodingError) -> Outer {
        try expect(.delimited)
        let outer = try narrow()
        try begin()
        return outer
    }

    /// Finishes the nested message started by `enter` and returns to the enclosing message.
    public mutating func leave(_ outer: Outer) throws(ProtoDecodingError) {
        _ = try reaches(.max)
        (end, field) = outer
    }

    /// Moves on to the next field.
    public mutating func advance() throws(ProtoDecodingError) {
        guard position < end else { return field = .max }
        let tag = try varint()
        guard tag >= 8, tag &>> 3 >= field else { throw malformed(tag >> 3, "is out of order") }
        (field, wireType) = (tag &>> 3, tag & 7)
    }

    /// Treats all fields below `number` as unknown and moves past them. Returns true if field
    /// `number` is next.
    @inlinable public mutating func reaches(_ number: UInt64) throws(ProtoDecodingError) -> Bool {
        while field < number { try skip() }
        return field == number
    }

    @usableFromInline mutating func skip() throws(ProtoDecodingError) {
        guard origin == .response else { throw unexpected }
        try passValue()
        try advance()
    }

    private mutating func passValue() throws(ProtoDecodingError) {
        switch WireType(rawValue: wireType) {
        case .varint: _ = try varint()
        case .delimited: _ = try delimited()
        case .fixed32: _ = try fixed(4)
        case .fixed64: _ = try fixed(8)
        case nil: throw malformed("a field has an unknown wire type")
        }
    }

    /// Moves to the first field of the message that begins here.
    private mutating func begin() throws(ProtoDecodingError) {
        if origin == .request { try sortFields() }
        field = 0
        try advance()
    }

    /// Puts the fields of the message that begins here into ascending order. Items of a repeated
    /// field keep their order.
    private mutating func sortFields() throws(ProtoDecodingError) {
        let start = position
        var (last, isSorted): (UInt64, Bool) = (0, true)
        while position < end {
            try countField()
            let number = try passField()
            (last, isSorted) = (number, isSorted && number >= last)
        }
        position = start
        if isSorted { return }

        var fields: [(number: UInt64, start: Int, end: Int)] = []
        while position < end {
            let start = position
            fields.append((try passField(), start, position))
        }
        position = start
        var sorted: [UInt8] = []
        for field in fields.sorted(by: { ($0.number, $0.start) < ($1.number, $1.start) }) {
            sorted += bytes[field.start..<field.end]
        }
        let own = copy ?? .allocate(capacity: bytes.count)
        if copy == nil { _ = own.initialize(fromContentsOf: bytes) }
        _ = own[start..<end].update(fromContentsOf: sorted)
        (copy, bytes) = (own, UnsafeBufferPointer(own))
    }

    @usableFromInline mutating func countField() throws(ProtoDecodingError) {
        requestFields += 1
        guard requestFields <= Self.requestFieldsMax else {
            throw malformed("has more than \(Self.requestFieldsMax) fields and items")
        }
    }

    /// Moves past a tag and its value. Returns the field's number.
    private mutating func passField() throws(ProtoDecodingError) -> UInt64 {
        let tag = try varint()
        wireType = tag & 7
        try passValue()
        return tag &>> 3
    }

    @inlinable func expect(_ type: WireType) throws(ProtoDecodingError) {
        guard wireType == type.rawValue else { throw malformed(field, "has the wrong wire type") }
    }

    @usableFromInline mutating func varint() throws(ProtoDecodingError) -> UInt64 {
        var (value, shift): (UInt64, UInt64) = (0, 0)
        while position < end {
            let byte = bytes[position]
            position &+= 1
            guard shift < 63 || byte <= 1 else { throw malformed("a number has more than 64 bits") }
            guard byte != 0 || shift == 0 || origin == .request else {
                throw malformed("a number is longer than needed")
            }
            value |= UInt64(byte & 0x7F) &<< shift
            if byte < 0x80 { return value }
            shift &+= 7
        }
        throw malformed("ends within a number")
    }

    @usableFromInline mutating func delimited() throws(ProtoDecodingError) -> UnsafeBufferPointer<
        UInt8
    > {
        try fixed(try varint())
    }

    mutating func fixed(_ count: UInt64) throws(ProtoDecodingError) -> UnsafeBufferPointer<UInt8> {
        let length = try fitting(count)
        defer { position += length }
        return UnsafeBufferPointer(rebasing: bytes[position..<position + length])
    }

    /// Reads a value's length prefix, and limits further reading to that value by moving `end`.
    /// Returns the previous `end` and `field`.
    @usableFromInline mutating func narrow() throws(ProtoDecodingError) -> Outer {
        let length = try fitting(try varint())
        defer { end = position + length }
        return (end, field)
    }

    private func fitting(_ length: UInt64) throws(ProtoDecodingError) -> Int {
        guard length <= UInt64(end - position) else { throw malformed("a length passes the end") }
        return Int(length)
    }
}
