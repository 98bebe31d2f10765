import Foundation

/// The source tree that the tests were built from, and their tools.
package enum Checkout {
    /// A Python with the packages that `Deploy/test` installs, if the environment names one.
    package static let python = ProcessInfo.processInfo.environment["CASECLUSTER_PYTHON"]

    /// The absolute path of a file in the tree.
    package static func path(_ name: String) -> String {
        URL(filePath: #filePath).appending(path: "../../../\(name)").standardized.path
    }

    package static func text(_ name: String) throws -> String {
        try String(contentsOfFile: path(name), encoding: .utf8)
    }
}
