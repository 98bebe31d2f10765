import CaseClient

/// An email, chat or call record to submit. Holds its display name, and either its bytes or the error
/// from reading it.
struct PendingContact: Sendable {
    /// The name shown to the user: a file path, or a description such as `inbox.mbox message 17`.
    let name: String
    let content: Result<[UInt8], Failure>
}

/// Reads emails, chats or call records from files, directories, mbox files and standard input. Only
/// one is in memory at a time.
///
/// Directories are read recursively in name order, so the order is repeatable. Hidden files are
/// skipped.
struct ContactSource {
    private var paths: [String]
    private let isMbox: Bool
    private var mbox: OpenMbox?

    private struct OpenMbox {
        let path: String
        let descriptor: Int32
        var splitter: MboxSplitter
        var items: ArraySlice<MboxSplitter.Item> = []
        var number = 0
        var isAtEnd = false
    }

    /// Creates a source that reads `paths` in the given order.
    init(_ paths: [String], isMbox: Bool) throws(Failure) {
        self.isMbox = isMbox
        var all: [String] = []
        for path in paths { all += try Self.expand(path) }
        self.paths = all.reversed()
    }

    /// Returns the next email, chat or call to submit, or nil at the end.
    mutating func next() -> PendingContact? {
        while true {
            if let contact = nextOfMbox() { return contact }
            guard let path = paths.popLast() else { return nil }
            guard isMbox else { return Self.whole(path) }
            do throws(Failure) {
                mbox = OpenMbox(
                    path: path,
                    descriptor: try Files.open(path),
                    splitter: MboxSplitter(bytesMax: SubmitRequest.Contact.bytesMax)
                )
            } catch {
                return PendingContact(name: Files.name(path), content: .failure(error))
            }
        }
    }

    private static func whole(_ path: String) -> PendingContact {
        do throws(Failure) {
            let bytes = try Files.read(path, bytesMax: SubmitRequest.Contact.bytesMax)
            return PendingContact(name: Files.name(path), content: .success(bytes))
        } catch {
            return PendingContact(name: Files.name(path), content: .failure(error))
        }
    }

    private mutating func nextOfMbox() -> PendingContact? {
        guard var open = mbox else { return nil }
        defer { mbox = open.isAtEnd && open.items.isEmpty ? nil : open }
        while open.items.isEmpty, !open.isAtEnd {
            do throws(Failure) {
                let chunk = try Files.next(open.descriptor, open.path)
                open.isAtEnd = chunk.isEmpty
                open.items =
                    (chunk.isEmpty ? open.splitter.finish() : open.splitter.take(chunk))[...]
            } catch {
                open.isAtEnd = true
                return PendingContact(name: Files.name(open.path), content: .failure(error))
            }
            if open.isAtEnd { Files.close(open.descriptor) }
        }
        guard let item = open.items.popFirst() else { return nil }
        open.number += 1
        let name = "\(Files.name(open.path)) message \(open.number)"
        switch item {
        case .message(let bytes): return PendingContact(name: name, content: .success(bytes))
        case .tooLong(let bytes):
            return PendingContact(
                name: name,
                content: .failure(
                    Failure(
                        .badInput,
                        "\(bytes) bytes, at most \(SubmitRequest.Contact.bytesMax) are allowed"
                    )
                )
            )
        case .noSeparator:
            return PendingContact(
                name: name,
                content: .failure(
                    Failure(.badInput, "the text before the first 'From ' line is not a message")
                )
            )
        }
    }

    private static func expand(_ path: String) throws(Failure) -> [String] {
        guard path != "-" else { return ["-"] }
        guard Files.exists(path) else {
            throw Failure(.notFound, "\(path): no such file or directory")
        }
        guard Files.isDirectory(path) else { return [path] }

        var all: [String] = []
        for name in try Files.names(in: path) where !name.hasPrefix(".") {
            all += try expand(path.hasSuffix("/") ? path + name : "\(path)/\(name)")
        }
        return all
    }
}
