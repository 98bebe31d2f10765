import Primitives

/// A name that is compared bytewise. `String` comparison normalises text with the build's Unicode
/// tables, so different builds could disagree with each other and with SQLite.
public protocol ByteName: Hashable, Comparable, Sendable, CustomStringConvertible, ProtoWrapper
where RawValue == String {
    /// Wraps at most `CaseLimits.nameBytesMax` bytes of UTF-8.
    init(_ rawValue: String)
}

extension ByteName {
    /// Wraps a name.
    public init(rawValue: String) { self.init(rawValue) }
    /// The name.
    public var description: String { rawValue }

    /// Compares the bytes.
    public static func == (left: Self, right: Self) -> Bool {
        left.rawValue.hasSameBytes(as: right.rawValue)
    }

    /// Orders by bytes.
    public static func < (left: Self, right: Self) -> Bool {
        left.rawValue.precedesByBytes(right.rawValue)
    }
}

/// An actor's ID: the name of a directory entry, or a `mailto:` or `tel:` URI.
public struct UserID: ByteName {
    /// The name.
    public let rawValue: String
    /// Wraps a name.
    public init(_ rawValue: String) { self.rawValue = rawValue }
}

/// A team's name.
public struct TeamID: ByteName {
    /// The name.
    public let rawValue: String
    /// Wraps a name.
    public init(_ rawValue: String) { self.rawValue = rawValue }
}

/// A work queue's name.
public struct QueueID: ByteName {
    /// The name.
    public let rawValue: String
    /// Wraps a name.
    public init(_ rawValue: String) { self.rawValue = rawValue }
}

extension Attachment {
    /// The maximum total size of the files attached to one message. Most mail servers reject larger
    /// emails.
    public static let bytesMax = RequestLimits.fileBytesMax
}
