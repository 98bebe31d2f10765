/// The version of the formats and rules that a cluster's replicas follow. `Protocol/versions.md` says how to add one.
///
/// An admin raises it once all nodes know the next one. Until then a new program writes and decides exactly as the old one does.
public struct ClusterVersion: Hashable, Comparable, Sendable, CustomStringConvertible,
    ExpressibleByIntegerLiteral, ProtoWrapper
{
    /// 1 and up.
    public let rawValue: UInt32

    /// Wraps a number.
    public init(rawValue: UInt32) { self.rawValue = rawValue }
    /// Wraps a number.
    public init(integerLiteral number: UInt32) { rawValue = number }

    /// The oldest version; every later program opens its data.
    public static var first: ClusterVersion { 1 }
    /// The newest version that this program knows.
    public static var newest: ClusterVersion { 3 }

    /// Orders by number.
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }

    /// The number, in decimal.
    public var description: String { String(rawValue) }
}
