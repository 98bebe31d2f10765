import ArgumentParser
import CaseClient
import FoundationEssentials
import Primitives

struct StorageCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "storage",
        abstract: "Keep older attachments and original emails in an S3 bucket.",
        discussion: """
            The nodes encrypt each file, move it to the bucket, and fetch it when it is opened. \
            Needs an admin's token.

            EXAMPLES
              export AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=...
              casectl storage set s3://files/cases
              casectl storage status
            """,
        subcommands: [SetBucket.self, Status.self, Stop.self]
    )

    struct SetBucket: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Test the bucket, and start moving files there.",
            discussion:
                "Run it again to change options or credentials. For the same location, options that you leave out keep their values; credentials don't. \(S3Options.credentialsHelp)"
        )

        @Argument(help: "s3://BUCKET/FOLDER.") var target: String
        @Option(help: "The age at which a file moves, such as 30d. Default: as before, or 1d.")
        var moveAfter: String?
        @Flag(help: "Accept another bucket although it lacks objects. Their files are lost.")
        var acceptMissing = false
        @OptionGroup var s3: S3Options
        @OptionGroup var global: GlobalOptions

        func validate() throws {
            if let moveAfter, TimeSpan(moveAfter)?.milliseconds ?? 0 == 0 {
                throw ValidationError("--move-after: '\(moveAfter)' is not a time: write 30d")
            }
        }

        func run() async throws {
            try await Session.run(global) { session in
                var request = SetStorageRequest()
                (request.target, request.secret, request.sessionToken) =
                    s3.access(to: target, after: try await session.client.storage.status().target)
                request.moveAfterMs = moveAfter.flatMap { TimeSpan($0) }?.milliseconds ?? 0
                request.acceptMissing = acceptMissing
                let status = try await session.client.storage.set(request)
                try session.show(status.json, status.text)
                Terminal.note(
                    "The bucket will have the only copy of these files: the backup leaves them out. Let it expire nothing."
                )
            }
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the bucket, how much has moved there, and any problem."
        )

        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global) { session in
                let status = try await session.client.storage.status()
                try session.show(status.json, status.text)
            }
        }
    }

    struct Stop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Stop moving files. Those in the bucket stay there, and are still read."
        )

        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global) { session in
                let status = try await session.client.storage.stop()
                try session.show(status.json, status.text)
            }
        }
    }
}

/// The server of an S3 bucket. The credentials come from the environment.
struct S3Options: ParsableArguments {
    static let credentialsHelp =
        "S3 takes AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN; without them, each node uses its own role."

    @Option(
        help:
            "The S3 server's URL. Default: as before for the same folder, or AWS_ENDPOINT_URL, else Amazon's."
    )
    var endpoint: String?
    @Option(
        help:
            "The S3 region. Default: as before for the same folder, or AWS_REGION, else us-east-1."
    ) var region: String?

    /// For the location of the `present` target, options that are left out keep their values.
    func access(
        to location: String,
        after present: StorageTarget?
    ) -> (StorageTarget, secret: String, sessionToken: String) {
        let isSame = present?.location.split(separator: "/") == location.split(separator: "/")
        let kept = isSame ? present : nil
        func variable(_ name: String) -> String {
            ProcessInfo.processInfo.environment["AWS_" + name] ?? ""
        }
        let target = StorageTarget(
            location: location,
            endpoint: endpoint ?? kept?.endpoint ?? variable("ENDPOINT_URL"),
            region: region ?? kept?.region ?? variable("REGION"),
            accessKey: variable("ACCESS_KEY_ID")
        )
        return (target, variable("SECRET_ACCESS_KEY"), variable("SESSION_TOKEN"))
    }
}

extension StorageStatus {
    fileprivate var text: String {
        var lines = FieldLines()
        lines.add("bucket", target?.location ?? "none: run casectl storage set s3://BUCKET/FOLDER")
        if let target {
            lines.add("endpoint", target.endpoint.isEmpty ? "Amazon" : target.endpoint)
            lines.add("region", target.region)
            let age = TimeSpan(milliseconds: moveAfterMs)
            lines.add("moving", moving ? "files older than \(age)" : "stopped")
            lines.add(
                "in the bucket",
                "\(TopMetrics.bytes(movedBytes)) in \(Self.text(objects: objects))"
            )
        }
        lines.add("on the nodes", TopMetrics.bytes(localBytes))
        if deletionsWaiting > 0 { lines.add("to delete", Self.text(objects: deletionsWaiting)) }
        if !problem.isEmpty { lines.add("PROBLEM", problem) }
        return lines.text
    }

    private static func text(objects: UInt64) -> String {
        objects == 1 ? "1 object" : "\(objects) objects"
    }
}
