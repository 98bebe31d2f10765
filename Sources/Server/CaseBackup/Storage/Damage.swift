import Primitives
import Synchronization

/// An object of a backup is missing or was changed.
package struct Damage: Error, CustomStringConvertible {
    package let description: String
    /// The group whose copy can't be used, or nil if the damage is elsewhere.
    package let group: GroupID?
    let isMissing: Bool

    init(_ description: String, group: GroupID? = nil, isMissing: Bool = false) {
        (self.description, self.group, self.isMissing) = (description, group, isMissing)
    }

    /// Runs `body`, which reads a copy of `group`, and adds the group to any damage that it finds.
    static func inCopy<Value>(of group: GroupID, _ body: () throws -> Value) throws -> Value {
        do { return try body() } catch let damage as Damage {
            throw Damage(damage.description, group: group)
        }
    }
}

/// A backup has stored files that do not match their digests. Unlike after `Damage`, a new copy would
/// not help, and older ones may have the files intact.
package struct DamagedFiles: Error, CustomStringConvertible {
    package let description: String
}

/// Collects damage from several threads, for a report.
package final class Findings: Sendable {
    /// The number of objects that a report names.
    private static let namedMax = 16

    private let found = Mutex<[String: String]>([:])

    package init() {}

    var names: [String] { found.withLock { $0.keys.sorted() } }

    func add(_ damage: Damage, of name: String) {
        found.withLock { if $0.count <= Self.namedMax { $0[name] = damage.description } }
    }

    /// Returns a sentence for each object, and forgets them.
    package func take() -> [String] {
        let all = found.withLock { exchange(&$0, with: [:]) }.values.sorted()
        return all.count > Self.namedMax ? all.dropLast() + ["and more"] : all
    }
}
