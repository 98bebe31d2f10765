import CaseAPI
import Primitives

/// A request whose texts are masked, except in the fields that name a person or a record: two of
/// them must never become one because their IDs end alike.
package protocol MaskedRequest: ProtoMessage {
    /// Takes the identities back from the request as it was before masking.
    mutating func restoreIdentities(from given: Self)
}

extension CreateRequest: MaskedRequest {
    package mutating func restoreIdentities(from given: Self) {
        if let given = given.requester {
            if given.identity.rawValue.isIdentity { requester?.identity = given.identity }
            requester?.email.restore(given.email)
        }
        cc.restore(given.cc)
        bcc.restore(given.bcc)
        externalID = given.externalID
    }
}

extension ExecuteRequest: MaskedRequest {
    package mutating func restoreIdentities(from given: Self) {
        cc.restore(given.cc)
        bcc.restore(given.bcc)
        removeCc.restore(given.removeCc)
        switch (action, given.action) {
        case (.update(var update)?, .update(let given)?):
            if let address = given.requesterEmail { update.requesterEmail?.restore(address) }
            update.externalID = given.externalID
            action = .update(update)
        case (.forward(var forward)?, .forward(let given)?):
            forward.to.restore(given.to)
            action = .forward(forward)
        default: break
        }
    }
}

extension UpdateCustomerRequest: MaskedRequest {
    package mutating func restoreIdentities(from given: Self) {
        customer.restore(given.customer)
        externalID = given.externalID
        addIdentities.restore(given.addIdentities)
        removeIdentities.restore(given.removeIdentities)
    }
}

extension StartRequest: MaskedRequest {
    package mutating func restoreIdentities(from given: Self) {
        (idempotencyKey, identity) = (given.idempotencyKey, given.identity)
        email.restore(given.email)
    }
}

extension SendMessageRequest: MaskedRequest {
    package mutating func restoreIdentities(from given: Self) {}
}

extension String {
    /// False for free text, which some of these fields also take.
    fileprivate var isIdentity: Bool {
        (hasPrefix("visitor:") || hasPrefix("tel:+") || utf8.contains(UInt8(ascii: "@")))
            && !utf8.contains { $0 <= 32 }
    }

    fileprivate mutating func restore(_ given: String) {
        if given.isIdentity { self = given }
    }
}

extension [String] {
    fileprivate mutating func restore(_ given: [String]) {
        for index in indices { self[index].restore(given[index]) }
    }
}
