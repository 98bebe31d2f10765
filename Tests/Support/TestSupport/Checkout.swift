import Foundation

/// Locates files in the source tree that the tests were built from, and tools that the tests need.
package enum Checkout {
    /// The Python that `Deploy/Scripts/prepare test` installs. Only long tests may use it.
    package static let python = path(".build/python/bin/python")

    /// The absolute path of a file in the tree.
    package static func path(_ name: String) -> String {
        URL(filePath: #filePath).appending(path: "../../../../\(name)").standardized.path
    }

    package static func text(_ name: String) throws -> String {
        try String(contentsOfFile: path(name), encoding: .utf8)
    }
}
