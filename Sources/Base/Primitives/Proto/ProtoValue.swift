// The conformances below are documented by their protocols.
// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation

/// The Protobuf wire type, which is part of a field's tag.
@frozen public enum WireType: UInt64, Sendable {
    case varint = 0
    case fixed64 = 1
    case delimited = 2
    case fixed32 = 5
}

/// A type that a field of a message can have.
public protocol ProtoValue {
    static var wireType: WireType { get }
    /// The value of a missing field. Nil for types whose fields are required: messages, enums, case
    /// ids and digests.
    static var protoDefault: Self? { get }
    /// True if the value equals `protoDefault`.
    var isProtoDefault: Bool { get }
    /// Writes the value without its tag.
    func write(to writer: inout ProtoWriter)
    /// Reads the value. Its tag has already been read.
    init(from reader: inout ProtoReader) throws(ProtoDecodingError)
}

/// A message of a `.proto` file. `Protocol/generate` writes all conformances.
public protocol ProtoMessage: ProtoValue {
    /// Writes the fields in descending order of field number.
    func writeFields(to writer: inout ProtoWriter)
    /// Reads the fields in ascending order of field number.
    init(fields reader: inout ProtoReader) throws(ProtoDecodingError)
    /// The oldest cluster version that supports every field set in this value.
    var versionNeeded: ClusterVersion { get }
    /// Describes an invariant that this value violates, or is nil if the value is valid. Decoding
    /// rejects invalid values. Use it for rules that the field types can't express.
    var brokenInvariant: String? { get }
    /// The names of the fields by number, in the order of their declaration. Only the messages that
    /// clients see have names, for use in errors.
    static var fieldNames: KeyValuePairs<UInt64, String> { get }
    /// Throws for the first field that exceeds the limit which its `.proto` declares. Only the
    /// messages of clients' requests have limits.
    func checkLimits() throws(RequestFault)
}

/// A request or response that is never stored. Any of its fields may be missing.
public protocol CallMessage: ProtoMessage, Sendable {
    /// Creates a message with no field set.
    init()

    /// Passes every field that names a case to `visit`, as the text that was sent. Only the
    /// messages of clients' requests do so.
    mutating func visitCaseIDs(_ visit: (inout String) -> Void)
}

extension CallMessage {
    /// Does nothing, for a message that names no case.
    @inlinable public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {}

    /// Creates a message, and sets its fields in `fill`.
    @inlinable public static func with<Failure>(
        _ fill: (inout Self) throws(Failure) -> Void
    ) throws(Failure) -> Self {
        var message = Self()
        try fill(&message)
        return message
    }
}

/// An enumeration of a `.proto` file, without its zero value.
public protocol ProtoEnumeration: ProtoWrapper, CaseIterable, Hashable, Sendable
where RawValue == UInt8 {
    /// The value's English name in kebab case, such as `ai-agent`.
    var label: String { get }
}

extension ProtoEnumeration {
    @inlinable public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        guard let number = UInt8(exactly: try reader.varint()), let value = Self(rawValue: number)
        else {
            let problem = "has a value that is unknown to this program"
            throw reader.malformed(reader.field, problem, isUnknown: true)
        }
        self = value
    }

    /// Parses a label, also as JSON spells it: `ai_agent`. Returns nil if it is unknown.
    public init?(label: String) {
        let hyphenated = String(label.map { $0 == "_" ? "-" : $0 })
        let underscored = String(label.map { $0 == "-" ? "_" : $0 })
        guard
            let found = Self.allCases.first(where: {
                $0.label == hyphenated || $0.label == underscored
            })
        else { return nil }
        self = found
    }
}

extension Optional where Wrapped: ProtoEnumeration {
    /// The value's label. Empty if the field is unset, or has a value that is unknown here.
    public var label: String { self?.label ?? "" }
}

extension ProtoMessage {
    @inlinable public static var wireType: WireType { .delimited }
    @inlinable public static var protoDefault: Self? { nil }
    @inlinable public var isProtoDefault: Bool { false }
    @inlinable public var versionNeeded: ClusterVersion { .first }
    @inlinable public var brokenInvariant: String? { nil }
    @inlinable public static var fieldNames: KeyValuePairs<UInt64, String> { [:] }
    @inlinable public func checkLimits() throws(RequestFault) {}

    @inlinable public func write(to writer: inout ProtoWriter) {
        let end = writer.count
        writeFields(to: &writer)
        writer.varint(UInt64(writer.count - end))
    }

    @inlinable public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        let field = reader.field
        do throws(ProtoDecodingError) {
            let outer = try reader.enter()
            try self.init(whole: &reader)
            try reader.leave(outer)
        } catch {
            throw error.leaving(field: field)
        }
    }

    /// The canonical bytes.
    @inlinable public var encodedBytes: [UInt8] {
        var writer = ProtoWriter()
        writeFields(to: &writer)
        return writer.bytes
    }

    /// Decodes a message that spans all of `bytes`. An error names the field and its enclosing
    /// messages.
    @inlinable public init(
        decoding bytes: [UInt8],
        from origin: ProtoReader.Origin = .node
    ) throws(ProtoDecodingError) {
        self = try ProtoReader.read(bytes, from: origin) {
            reader throws(ProtoDecodingError) in
            try Self(whole: &reader)
        }
    }

    @inlinable init(whole reader: inout ProtoReader) throws(ProtoDecodingError) {
        do throws(ProtoDecodingError) {
            try self.init(fields: &reader)
            _ = try reader.reaches(.max)
            if let brokenInvariant { throw reader.malformed(brokenInvariant) }
        } catch {
            throw error.leaving(Self.self)
        }
    }
}

/// A type that is encoded as its raw value, such as an id, a time or an enum. To give a `.proto`
/// field such a type, name the type in the field's `swift` option.
public protocol ProtoWrapper: ProtoValue {
    associatedtype RawValue: ProtoValue
    var rawValue: RawValue { get }
    init?(rawValue: RawValue)
}

extension ProtoWrapper {
    @inlinable public static var wireType: WireType { RawValue.wireType }
    @inlinable public static var protoDefault: Self? {
        RawValue.protoDefault.flatMap { Self(rawValue: $0) }
    }
    @inlinable public var isProtoDefault: Bool { rawValue.isProtoDefault }
    @inlinable public func write(to writer: inout ProtoWriter) { rawValue.write(to: &writer) }

    @inlinable public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        guard let value = Self(rawValue: try RawValue(from: &reader)) else {
            throw reader.malformed(reader.field, "is not valid")
        }
        self = value
    }
}

extension ProtoValue where Self: FixedWidthInteger {
    @inlinable public static var wireType: WireType { .varint }
    @inlinable public static var protoDefault: Self? { 0 }
    @inlinable public var isProtoDefault: Bool { self == 0 }
    @inlinable public func write(to writer: inout ProtoWriter) {
        writer.varint(UInt64(truncatingIfNeeded: self))
    }

    @inlinable public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        let bits = try reader.varint()
        self.init(truncatingIfNeeded: bits)
        guard UInt64(truncatingIfNeeded: self) == bits else {
            throw reader.malformed(reader.field, "is out of range")
        }
    }
}

extension UInt8: ProtoValue {}
extension UInt16: ProtoValue {}
extension UInt32: ProtoValue {}
extension UInt64: ProtoValue {}
extension Int32: ProtoValue {}
extension Int64: ProtoValue {}
extension Int: ProtoValue {}

extension Bool: ProtoValue {
    @inlinable public static var wireType: WireType { .varint }
    @inlinable public static var protoDefault: Bool? { false }
    @inlinable public var isProtoDefault: Bool { !self }
    @inlinable public func write(to writer: inout ProtoWriter) { writer.varint(self ? 1 : 0) }

    public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        let number = try reader.varint()
        guard number <= 1 else { throw reader.malformed(reader.field, "is neither 0 nor 1") }
        self = number == 1
    }
}

extension String: ProtoValue {
    @inlinable public static var wireType: WireType { .delimited }
    @inlinable public static var protoDefault: String? { "" }
    @inlinable public var isProtoDefault: Bool { isEmpty }

    public func write(to writer: inout ProtoWriter) {
        var text = self
        text.withUTF8 { writer.text($0) }
    }

    public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        let bytes = try reader.delimited()
        // Validate the UTF-8 by decoding it and checking that no bytes were replaced. This is
        // faster than `String(validating:)`, which looks up generic types at run time.
        self.init(decoding: bytes, as: UTF8.self)
        let isIntact = withUTF8 {
            UnsafeRawBufferPointer($0).hasSameBytes(as: UnsafeRawBufferPointer(bytes))
        }
        guard isIntact else { throw reader.malformed(reader.field, "is not UTF-8") }
        if reader.origin == .request { self = GraphemeClusters.shortened(self) }
    }
}

extension [UInt8]: ProtoValue {
    @inlinable public static var wireType: WireType { .delimited }
    @inlinable public static var protoDefault: [UInt8]? { [] }
    @inlinable public var isProtoDefault: Bool { isEmpty }
    public func write(to writer: inout ProtoWriter) {
        withUnsafeBufferPointer { writer.delimited($0) }
    }
    public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.init(try reader.delimited())
    }
}

/// The value of a `fixed32` field.
public struct Fixed32: Hashable, Sendable, ProtoValue {
    public let value: UInt32

    public init(_ value: UInt32) { self.value = value }

    public static var wireType: WireType { .fixed32 }
    public static var protoDefault: Fixed32? { Fixed32(0) }
    public var isProtoDefault: Bool { value == 0 }
    public func write(to writer: inout ProtoWriter) {
        UnsafeMutableRawPointer(writer.claim(4)).storeBytes(of: value.littleEndian, as: UInt32.self)
    }
    public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        value = try reader.fixed(4).reversed().reduce(0) { $0 << 8 | UInt32($1) }
    }
}

extension NodeID: ProtoWrapper {}
extension Term: ProtoWrapper {}
extension LogIndex: ProtoWrapper {}
extension Timestamp: ProtoWrapper {}

extension ShardID: ProtoWrapper {
    public init(from reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.init(try UInt16(from: &reader))
        guard rawValue < Self.countMax else { throw reader.malformed(reader.field, "is no shard") }
    }
}

extension CaseID: ProtoWrapper {
    @inlinable public static var protoDefault: CaseID? { nil }
    @inlinable public var isProtoDefault: Bool { false }
}

extension TimeSpan: ProtoWrapper {
    @inlinable public var rawValue: Int64 { milliseconds }
    @inlinable public init(rawValue: Int64) { self.init(milliseconds: rawValue) }
}

extension SHA256Digest: ProtoWrapper {
    @inlinable public var rawValue: [UInt8] { bytes }
    @inlinable public init?(rawValue: [UInt8]) { self.init(bytes: rawValue) }
}
