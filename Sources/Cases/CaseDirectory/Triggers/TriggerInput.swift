import CaseAPI
import CaseModel
import Primitives

/// The facts of a case and its message that triggers' conditions ask about, except ``TriggerValues``
/// and the customer's company, which takes a read of all shards.
///
/// A new case's come from the `NewCase` alone, which the history keeps. A test of a trigger therefore
/// sees what the real run saw.
package struct TriggerInput: Sendable {
    /// The customer's address and number, and the recipients, with the domains of each.
    let from: [String]
    let to: [String]
    let channel: CaseChannel
    /// A new case's title and text, or a later message.
    let texts: [String]
    /// The email's headers, with names in lower case. Only those of `TriggerSet.headerNames` matter.
    package var headers: [NamedValue] = []
    let isOutsideHours: Bool

    /// - Parameters:
    ///   - new: the case before any trigger has acted.
    ///   - ownText: an email's text without its quoted history. Nil for the whole first message.
    ///   - at: the time of the creation.
    ///   - state: supplies the queue's business hours.
    package init(_ new: NewCase, saying ownText: String?, at: Timestamp, _ state: SystemState) {
        // An email that staff send is not the customer's word, and the creation does not keep it.
        let texts = [new.shownTitle, new.sendsMessage ? "" : ownText ?? new.firstMessage.text]
        let isClosed = state.isOutsideHours(new.queue.id, at: at)
        self.init(new.requester, new.channel, new.channelInfo, texts, isOutsideHours: isClosed)
    }

    init(
        _ requester: Requester,
        _ channel: CaseChannel,
        _ details: [NamedValue],
        _ texts: [String],
        isOutsideHours: Bool
    ) {
        func parties(_ texts: [String]) -> [String] {
            texts.compactMap { ContactURI.normalized($0) }.flatMap(Self.spellings)
        }
        from = parties([requester.email, requester.phone])
        to = parties(
            details.compactMap { detail in
                switch detail.name {
                case "to": ContactURI.recipient(detail.value, on: channel)
                case "widget": ContactURI.widget(detail.value)
                default: nil
                }
            }
        )
        (self.channel, self.texts, self.isOutsideHours) = (channel, texts, isOutsideHours)
    }

    /// Returns a normalized URI as a trigger spells it: an address or a number without its scheme.
    static func party(_ uri: String) -> String {
        guard uri.utf8.starts(with: "tel:".utf8) else { return ContactURI.address(in: uri) ?? uri }
        return String(decoding: uri.utf8.dropFirst(4), as: UTF8.self)
    }

    /// Returns each spelling by which a trigger may name a party: as it is, without a `+tag`, by
    /// its domain, and by every domain above that.
    private static func spellings(of uri: String) -> [String] {
        var all = ([uri] + [ContactURI.withoutTag(uri)].compactMap(\.self)).map(party)
        guard let address = ContactURI.address(in: uri)?.utf8,
            let at = address.lastIndex(of: UInt8(ascii: "@"))
        else { return all }
        for index in address[at...].indices where index == at || address[index] == 0x2E {
            all.append(String(decoding: address[index...].dropFirst(), as: UTF8.self))
        }
        return all
    }
}

extension SystemState {
    func isOutsideHours(_ queue: QueueID, at time: Timestamp) -> Bool {
        rules(of: queue).service.hours.nextOpening(from: time) != time
    }
}
