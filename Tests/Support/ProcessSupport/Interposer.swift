import Foundation

/// Builds the preload libraries that intercept a node's C library calls.
package enum Interposer {
    /// A built library. Its file is deleted when the last copy of this value is released.
    package struct Library: Sendable {
        let directory: TemporaryDirectory
        package let path: String
    }

    /// Compilation failed.
    package struct NotBuilt: Error, CustomStringConvertible {
        let name: String
        package var description: String { "clang could not build the interposer \(name)" }
    }

    /// Builds `Tests/Chaos/Interposer/<name>.c`.
    package static func build(_ name: String) throws -> Library {
        let directory = try TemporaryDirectory()
        let source = Checkout.path("Tests/Chaos/Interposer/\(name).c")
        let library = directory.path + "/lib\(name).so"
        let words = ["-shared", "-fPIC", "-O2", "-o", library, source, "-ldl", "-lpthread"]
        guard try ChildProcess.run(.init("clang", words)) == 0 else { throw NotBuilt(name: name) }
        return Library(directory: directory, path: library)
    }
}
