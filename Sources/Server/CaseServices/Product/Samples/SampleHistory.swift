import CaseAPI
import CaseModel
import Mail
import Primitives

/// The first sample customer's call and chat, and the profile that joins them to her email.
///
/// Both cases are closed at once: they stand beside her email, and in no list of work.
struct SampleHistory: Sendable {
    /// The number is from a range that Sweden keeps for fiction.
    private static let number = "+46701740648"
    private static let address = Sample.all[0].address
    static let caller = UserID("tel:\(number)")

    /// True for the two cases of the history, among the samples.
    static func contains(_ sample: CaseRecord) -> Bool {
        sample.channel == .phone || sample.channel == .chat && sample.requester.email == address
    }

    let intake: IntakeService

    private var context: ServiceContext { intake.context }
    private var customers: CustomerService { CustomerService(context: context) }

    /// Submits the contacts that are missing from the `known` samples, and returns their cases. The
    /// same `batch` gives the same cases again.
    func write(batch: String, besides known: [CaseRecord]) async throws -> [CaseID] {
        let at = "2026-03-02T09:00:00Z"
        let call = """
            {"callID": "\(batch)", "direction": "inbound", "callerNumber": "\(Self.number)", "callerName": "Ann Berg",
             "dialledNumber": "+46701740600", "startedAt": "\(at)", "durationSeconds": 245, "subject": "Slow in the evenings",
             "summary": "Video calls freeze after six. We moved her router to another channel, which helped."}
            """
        let chat = """
            {"chatID": "\(batch)", "widget": "sample", "startedAt": "\(at)", "endedAt": "\(at)",
             "subject": "Invoices to my company", "visitor": {"email": "\(Self.address)", "name": "Ann Berg", "verified": true}, "messages": [
              {"at": "\(at)", "from": "visitor", "text": "Can my invoices say Berg Translations from now on?"},
              {"at": "\(at)", "from": "agent", "name": "Erik", "text": "Of course. It is changed from the next one."}]}
            """
        var written: [CaseID] = []
        let channels = known.filter(Self.contains).map(\.channel)
        for (text, way) in [(call, IncomingContact.Way.call), (chat, .chat)]
        where !channels.contains(way == .call ? .phone : .chat) {
            var (contact, kept) = try await intake.parse(Array(text.utf8), as: way)
            (contact.isSample, contact.sentAt) = (true, nil)
            let response = try await intake.take(contact, raw: kept, via: "samples")
            written.append(try CaseID(field: "case_id", response.idText))
        }
        return written
    }

    /// Writes the profile, unless one of its identities has one already.
    func writeProfile(batch: String, by actor: Actor) async throws {
        let all = [Self.caller] + context.system.machine.state.requesters(named: Self.address)
        guard try await context.profiles(of: all).isEmpty else { return }
        let request = UpdateCustomerRequest.with {
            ($0.idempotencyKey, $0.customer) = (batch, Self.address)
            ($0.name, $0.company) = ("Ann Berg", "Berg Translations")
            $0.addIdentities = [Self.caller.rawValue]
            $0.addNote = "Works from home. Don't call before ten."
        }
        _ = try await customers.change(request, by: actor)
    }

    /// Erases the profiles that began as a sample customer's. A real customer's profile stays, even
    /// if a sample was merged into it.
    func eraseProfiles(of samples: [UserID]) async throws {
        for profile in try await context.profiles(of: samples)
        where profile.identities.first.map(samples.contains) == true {
            try await customers.eraseProfile(profile.id)
        }
    }
}
