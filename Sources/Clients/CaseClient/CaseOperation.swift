import CaseAPI

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// An action on a case. The server decides whether the action is allowed for the case and the
/// caller.
///
/// Texts have at most 262,144 bytes; see `ExecuteRequest` in Protocol/casecluster/v1/cases.proto.
public struct CaseOperation: Sendable, Hashable {
    /// The protobuf request that holds the action, its attachments and any changes to the Cc list.
    let wire: ExecuteRequest

    init(_ wire: ExecuteRequest.Action) { self.wire = .with { $0.action = wire } }

    private init(_ wire: ExecuteRequest) { self.wire = wire }
}

extension CaseOperation {
    /// The same action with files attached to its text. The tokens come from `CaseClient.Cases.upload`.
    public func attaching(_ tokens: [String]) -> CaseOperation {
        var wire = wire
        wire.attachments = tokens
        return CaseOperation(wire)
    }

    /// Changes the Cc list of a reply, question or solution. The customer's Cc recipients are
    /// included by default.
    /// - Parameters:
    ///   - added: the email addresses to add.
    ///   - removed: the email addresses to remove.
    /// - Returns: a copy of the action with these Cc changes.
    public func withCc(_ added: [String], removing removed: [String] = []) -> CaseOperation {
        var wire = wire
        wire.cc = added
        wire.removeCc = removed
        return CaseOperation(wire)
    }

    /// Sends a reply, question or solution to these addresses in Bcc too. Only staff can read
    /// them, and later replies do not go to them. Cc and Bcc together have at most 20 addresses.
    public func withBcc(_ addresses: [String]) -> CaseOperation {
        var wire = wire
        wire.bcc = addresses
        return CaseOperation(wire)
    }

    /// Records with a reply, question or solution the article that it quotes, and those that were
    /// suggested for it. The reports on the AI agent count these records.
    public func using(_ articles: ArticleUse?) -> CaseOperation {
        var wire = wire
        wire.articles = articles
        return CaseOperation(wire)
    }

    /// Copies a reply, question or solution only to the addresses that `withCc` added. Use it to
    /// send to exactly the recipients that a person has seen, whatever arrived meanwhile.
    public func replacingCc() -> CaseOperation {
        var wire = wire
        wire.replaceCc = true
        return CaseOperation(wire)
    }
}

// The actions not defined here are generated from cases.proto.
extension CaseOperation {
    /// Takes a case from its queue and starts work on it.
    public static let assignToMe = takeOver(from: "")

    /// Replies to the customer. With `keepOpen`, the case stays open instead of becoming pending.
    public static func reply(_ text: String, keepOpen: Bool) -> CaseOperation {
        var wire = reply(text).wire
        wire.keepOpen = keepOpen
        return CaseOperation(wire)
    }

    /// Replies to the customer at `time`, which must be in the future and at most 90 days away. With
    /// `resolves` the reply resolves the case, and with `keepOpen` it leaves the case open. Files, Cc
    /// and Bcc are added as to any reply. `Case.scheduledReply` tells whether it still waits.
    public static func sendLater(
        _ text: String,
        at time: Date,
        resolves: Bool = false,
        keepOpen: Bool = false
    ) -> CaseOperation {
        let reply = SendLaterAction.with {
            ($0.text, $0.sendAt, $0.resolves) = (text, time, resolves)
        }
        var wire = CaseOperation(.sendLater(reply)).wire
        wire.keepOpen = keepOpen
        return CaseOperation(wire)
    }

    /// As a supervisor, permanently overwrites words or phrases in every text of a case, and of the
    /// cases that are merged with it. `CaseClient.Cases.previewRedaction` shows where they are.
    public static func redact(words: [String]) -> CaseOperation {
        CaseOperation(.redact(.with { $0.words = words }))
    }

    /// Accepts the solution without a reply.
    public static let acceptSolution = acceptSolution(saying: "")

    /// Changes the fields that are set in `update`.
    public static func update(_ update: UpdateAction) -> CaseOperation {
        CaseOperation(.update(update))
    }

    /// Sends a reply and runs steps, all or nothing. With `keepOpen`, a reply without a status leaves
    /// the case open. Files, Cc and Bcc are added as to any reply.
    public static func macro(_ macro: MacroAction, keepOpen: Bool = false) -> CaseOperation {
        var wire = CaseOperation(.macro(macro)).wire
        wire.keepOpen = keepOpen
        return CaseOperation(wire)
    }

    /// Escalates the case. `summary` is stored as an internal note.
    public static func escalate(
        to target: EscalationTarget,
        reason: String = "",
        summary: String = ""
    ) -> CaseOperation {
        CaseOperation(
            .escalate(
                .with {
                    $0.reason = reason
                    $0.target = target
                    $0.summary = summary
                }
            )
        )
    }
}
