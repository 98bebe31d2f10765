/// Heap storage that the copies of a large message share until one of them is changed.
///
/// Sendable, because `value` is changed only through the sole reference to its box, which
/// `makeUnique` ensures.
public final class Box<Value: Sendable>: @unchecked Sendable {
    /// The stored value. The compiler checks exclusive access on the struct that holds the box.
    @exclusivity(unchecked) public var value: Value

    /// Moves a value to the heap.
    @inlinable public init(_ value: consuming Value) { self.value = value }

    /// Replaces a shared box with a copy. Call it before each change of `value`.
    @inlinable public static func makeUnique(_ box: inout Box) {
        if !isKnownUniquelyReferenced(&box) { box = Box(box.value) }
    }
}
