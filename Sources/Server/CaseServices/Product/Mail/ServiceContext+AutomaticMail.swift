import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Mail
import Primitives
import ShardRuntime

extension ServiceContext {
    /// The attempts to count an acknowledgement, whose outcome a change of leader can hide.
    private static let countAttemptsMax = 3

    /// Returns the text of a new case's acknowledgement to the `mailto:` address `uri`, or an empty
    /// string if none should be sent. `choice` is the triggers'. Counts it against the hourly limits.
    /// - Throws: if a shard that counts is unavailable. The sender's retry then creates the case.
    func acknowledgement(
        of new: NewCase,
        _ choice: TriggerOutcome.Acknowledgement?,
        to uri: String,
        key: String,
        greeting: Greeting,
        language: String?
    ) async throws -> String {
        var template: String?
        switch choice {
        case .withheld: return ""
        case .savedReply(let text): template = text
        case nil:
            let rules = system.machine.state.rules(of: new.queue.id)
            guard rules.acknowledges || new.offersArticles else { return "" }
        }
        guard try await allowsAcknowledgement(to: uri, key: key) else { return "" }
        return await acknowledgementText(template, for: new, greeting: greeting, language: language)
    }

    /// Counts an acknowledgement to the `mailto:` address `uri`, and returns whether it is within the
    /// hourly limits for one mailbox and for the whole company. They end a loop with an autoresponder
    /// that does not declare itself, and a flood in strangers' names. The incoming email's `key`
    /// makes it count once, however often the email is submitted. Without `forAll`, only the
    /// mailbox's limit applies.
    func allowsAcknowledgement(
        to uri: String,
        key: String,
        forAll: Bool = true
    ) async throws -> Bool {
        let settings = system.machine.state.settings
        let limits = [
            (ContactURI.inbox(uri), settings.automaticEmails),
            ("all", settings.acknowledgements),
        ]
        for (name, limit) in limits.prefix(forAll ? 2 : 1) {
            let counter = IdempotencyScope(
                user: UserID(name),
                method: "automatic",
                key: "",
                requestHash: .zero
            )
            let take = ShardRequest.allowAutomatic(
                address: name,
                perHour: UInt32(clamping: limit),
                key: key
            )
            if try await grants(take, in: shard(of: counter)) { continue }
            if name == "all" {
                log.notice("reached the hourly limit of acknowledgements for all addresses")
            }
            return false
        }
        return true
    }

    private func grants(
        _ take: ShardRequest<QuotaDecision>,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> Bool {
        for _ in 1..<Self.countAttemptsMax {
            do {
                return try await propose(take, to: shard) == .success(.granted)
            } catch let error as WireError where error.detail.outcomeUnknown {
                continue
            }
        }
        return try await propose(take, to: shard) == .success(.granted)
    }
}

extension ContactURI {
    /// Returns the name under which emails to the `mailto:` address `uri` are counted. Plus
    /// addresses, quoted names and Unicode spellings of a domain all reach one inbox.
    static func inbox(_ uri: String) -> String {
        guard let address = address(in: uri) else { return uri }
        let bare = address.utf8.filter { !#""\"#.utf8.contains($0) }
        return quotaName(mail(OutgoingMail.ascii(String(decoding: bare, as: UTF8.self))) ?? uri)
    }
}
