import ArgumentParser
import CaseClient

struct AttachmentOptions: ParsableArguments {
    @Option(
        name: .customLong("attach"),
        help: .init("A file to attach. Repeatable; 25 MiB in all.", valueName: "path"),
        completion: .file()
    )
    var paths: [String] = []
}

extension Session {
    /// Uploads files. Returns one token per file, which a command uses to attach that file.
    func upload(
        _ paths: [String],
        for caseID: String?,
        _ options: CaseCallOptions
    ) async throws -> [String] {
        var tokens: [String] = []
        for path in paths {
            let content = try Files.read(path, bytesMax: Attachment.bytesMax)
            if format == .table { Terminal.note("uploading \(path), \(content.count) bytes") }
            tokens.append(
                try await client.cases.upload(
                    content,
                    named: path,
                    for: self.caseID(ifGiven: caseID),
                    options: options
                )
            )
        }
        return tokens
    }
}

struct AttachmentCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "attachment",
        abstract: "Write an entry's attachment to standard output.",
        discussion: "EXAMPLES\n  casectl case attachment ID 1 2 > photo.jpg"
    )

    @Argument(help: "The case's number or id.") var caseID: String
    @Argument(help: "The entry's number, as case history shows it.") var entry: UInt64
    @Argument(help: "The attachment's position in the entry, from 1.") var attachment: UInt32 = 1
    @OptionGroup var global: GlobalOptions

    func validate() throws {
        guard attachment > 0 else { throw ValidationError("attachments count from 1") }
    }

    func run(_ session: Session) async throws {
        let id = try await session.caseID(caseID)
        for number in UInt32(0)... {
            let chunk = try await session.client.cases.attachment(
                id,
                entry: entry,
                attachment: attachment,
                chunk: number
            )
            try Terminal.write(chunk.content)
            guard chunk.more else { return }
        }
    }
}
