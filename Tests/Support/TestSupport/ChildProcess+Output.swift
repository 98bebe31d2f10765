import Foundation

extension ChildProcess {
    package struct Outcome: Sendable {
        package let status: Int32
        package let output: String
        package let errors: String
    }

    /// A generous timeout. When it expires, the program is killed and the test fails.
    private static let timeLimit: DispatchTimeInterval = .seconds(60)

    /// Starts a program with its standard output on a pipe.
    package static func piped(_ options: Options) throws -> (ChildProcess, output: FileHandle) {
        let pipe = Pipe()
        var options = options
        options.output = pipe.fileHandleForWriting.fileDescriptor
        defer { pipe.fileHandleForWriting.closeFile() }
        return (try start(options), pipe.fileHandleForReading)
    }

    /// Runs a program to its end and collects its output.
    package static func outcome(_ options: Options) async throws -> Outcome {
        let errors = Pipe()
        var options = options
        options.errors = errors.fileHandleForWriting.fileDescriptor
        let (process, output) = try piped(options)
        // Close the parent's write ends, so that the pipes reach EOF when the child exits.
        errors.fileHandleForWriting.closeFile()
        DispatchQueue.global().asyncAfter(deadline: .now() + timeLimit) { process.signal(SIGKILL) }
        async let said = output.rest()
        async let complained = errors.fileHandleForReading.rest()
        return await Outcome(status: process.end(), output: said, errors: complained)
    }
}

/// Async read helpers. Each runs its blocking read on a separate thread.
extension FileHandle {
    /// Reads the next line. Returns an empty string at the end of the file.
    package func nextLine() async -> String {
        await awaitCallback { done in
            Thread.detachNewThread {
                var line = Data()
                while let byte = self.readData(ofLength: 1).first, byte != UInt8(ascii: "\n") {
                    line.append(byte)
                }
                done(String(decoding: line, as: UTF8.self))
            }
        }
    }

    /// Reads until EOF. After each chunk, calls `heard` with all text read so far.
    package func rest(_ heard: (@Sendable (String) -> Void)? = nil) async -> String {
        await awaitCallback { done in
            Thread.detachNewThread {
                var bytes = Data()
                while case let piece = self.availableData, !piece.isEmpty {
                    bytes += piece
                    heard?(String(decoding: bytes, as: UTF8.self))
                }
                done(String(decoding: bytes, as: UTF8.self))
            }
        }
    }
}
