import Foundation

/// Locates files in the source tree that the tests were built from, and tools that the tests need.
package enum Checkout {
    /// The path of a Python interpreter that has the packages from `Deploy/test`. Nil if
    /// `CASECLUSTER_PYTHON` is not set.
    package static let python = ProcessInfo.processInfo.environment["CASECLUSTER_PYTHON"]

    /// The absolute path of a file in the tree.
    package static func path(_ name: String) -> String {
        URL(filePath: #filePath).appending(path: "../../../../\(name)").standardized.path
    }

    package static func text(_ name: String) throws -> String {
        try String(contentsOfFile: path(name), encoding: .utf8)
    }
}
