/// The version of the formats and rules that a cluster's replicas use. `Protocol/Specs/versions.md`
/// explains how to add one.
///
/// An admin raises the version once all nodes support the next one. Until then, a new program uses
/// exactly the old formats and rules.
public struct ClusterVersion: Hashable, Comparable, Sendable, CustomStringConvertible,
    ExpressibleByIntegerLiteral, ProtoWrapper
{
    /// The version number.
    public let rawValue: UInt32

    /// Wraps a number.
    public init(rawValue: UInt32) { self.rawValue = rawValue }
    /// Wraps a number.
    public init(integerLiteral number: UInt32) { rawValue = number }

    /// The version at which every log begins. Lower numbers were never released, and are refused.
    public static var first: ClusterVersion { 6 }
    /// The newest version that this program knows.
    public static var newest: ClusterVersion { first }

    /// Orders by number.
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }

    /// The number, in decimal.
    public var description: String { String(rawValue) }
}
