import CaseAPI
import CaseModel
import Mail
import Primitives

/// A made-up customer. The folder `Emails` holds their first email and their reply.
struct Sample: Sendable {
    /// The samples in the order in which they have arrived. The first is 20 minutes from
    /// overdue, by the samples' SLA of four hours.
    static let all = [
        Sample(name: "ann.berg", age: .seconds(220 * 60)),
        Sample(name: "kofi.mensah", age: .seconds(128 * 60)),
        Sample(name: "elin.akesson", age: .seconds(83 * 60)),
        Sample(name: "priya.nair", age: .seconds(47 * 60)),
        Sample(name: "lucia.romero", age: .seconds(4 * 60)),
        SampleVisitor.tom.sample,
    ]
    /// The customers who reply to an email of ours.
    static let replying = all + SampleVisitor.ofAssistant.filter { $0.toAgent != nil }.map(\.sample)

    /// The name of the customer's files, and the start of their address.
    let name: String
    /// How long the first email has waited when it becomes a case. Nil for the chat, which has none.
    let age: TimeSpan?

    /// The customer's address, in a domain that belongs to no person (RFC 2606).
    var address: String { "\(name)@example.com" }

    /// Submits the customer's first email. The same `batch` gives the same case again.
    func write(batch: String, to intake: IntakeService) async throws -> SubmitResponse {
        try await submit("\(name).eml", "Message-ID: <\(batch).\(address)>", age: age, to: intake)
    }

    /// Submits the customer's reply to one of our emails. A case gets it only once.
    func reply(to messageID: String, on id: CaseID, to intake: IntakeService) async throws {
        let fields = "Message-ID: <reply-\(id).\(address)>\nIn-Reply-To: <\(messageID)>"
        _ = try await submit("\(name).reply.eml", fields, age: nil, to: intake)
    }

    private func submit(
        _ file: String,
        _ fields: String,
        age: TimeSpan?,
        to intake: IntakeService
    ) async throws -> SubmitResponse {
        guard let text = embeddedFiles["Product/Samples/Emails/\(file)"] else {
            preconditionFailure("the build embeds \(file)")
        }
        var (contact, kept) = try await intake.parse(Array("\(fields)\n\(text)".utf8), as: .email)
        contact.isSample = true
        contact.origin?.proof = .proved
        contact.arrivedAt = age.map { intake.context.clock.now() - $0 }
        return try await intake.take(contact, raw: kept, via: "samples")
    }
}
