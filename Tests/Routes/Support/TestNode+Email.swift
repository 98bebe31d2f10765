import CaseClient
import CaseServer
import Foundation
import ProcessSupport
import Testing

extension TestNode {
    /// Takes in an email, as the user `door` with the role intake.
    @discardableResult
    func receive(email: String, queue: String = "") async throws -> SubmitResponse {
        if intakeToken.value == nil {
            let token = try await admin.add("door", .intake)
            intakeToken.withLock { $0 = token }
        }
        let response = try await client(#require(intakeToken.value)).intake
            .submit(.email(Array(email.utf8)), queue: queue)
        // Tests count on the next case being the newer one, also in another shard.
        try await leaveTick(of: response.id, at: node.time)
        return response
    }

    /// Makes the node write its email to a folder. A queue sends only if it has an address.
    @discardableResult
    func openOutbox() async throws -> Outbox {
        let path = directory.path + "/outbox"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        try await set("email-relay", to: path)
        try await set("public-url", to: address)
        return Outbox(path: path)
    }
}

/// The folder with the email that a node has sent.
struct Outbox: Sendable {
    let path: String

    /// The emails so far, one for each recipient, by their dates.
    func emails() throws -> [SentEmail] {
        try FileManager.default.contentsOfDirectory(atPath: path).filter { $0.hasSuffix(".eml") }
            .sorted().map { SentEmail(Array(try Data(contentsOf: URL(filePath: "\(path)/\($0)")))) }
    }

    /// Waits for the first email that matches.
    @discardableResult
    func email(
        sourceLocation: SourceLocation = #_sourceLocation,
        where matches: (SentEmail) -> Bool
    ) async throws -> SentEmail {
        try await until("an email", sourceLocation: sourceLocation) {
            try emails().first(where: matches)
        }
    }
}
