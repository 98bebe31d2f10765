// Written by Protocol/generate from casecluster/node/sealed_token.proto. Do not edit.

import CaseDirectory
import CaseModel
import Primitives

/// A customer's or a visitor's token. It is encrypted with the token key and stored nowhere, so that
/// strangers cannot fill the directory. Staff tokens are not made this way: a backup holds that key.
package struct SealedToken: Hashable, Sendable, ProtoMessage {
    package enum Kind: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        /// The link in an email about a case. It opens that case, any number of times.
        case caseLink = 1
        /// The link that a customer has asked for. It only starts a session, once.
        case signInLink = 2
        /// Opens what the link that started it stands for: one case, or all cases of an address.
        case session = 3
        /// Opens one chat, or before that permits the uploads for the first message.
        case visitor = 4

        package var label: String {
            switch self {
            case .caseLink: "case-link"
            case .signInLink: "sign-in-link"
            case .session: "session"
            case .visitor: "visitor"
            }
        }
    }

    package var kind: SealedToken.Kind
    /// The address that got the link, as `mailto:…`, or `visitor:` and a digest of the visitor's key.
    package var holder: UserID
    package var expiresAt: Timestamp
    /// The only case that the token opens, and its customer. The token fails once the case has
    /// another. An unverified visitor's token names no customer, and ends with the live chat.
    package var caseID: CaseID?
    package var requester: UserID?
    /// A session, or the session that a sign-in link starts.
    package var session: CustomerSession?
    /// The ID of that session's cluster. A restore changes it, and so ends the sessions, because it
    /// forgets which have ended and which links were used.
    package var cluster: [UInt8]
    /// A visitor's widget, and its generation.
    package var widget: String
    package var widgetGeneration: UInt64

    package init(
        kind: SealedToken.Kind,
        holder: UserID,
        expiresAt: Timestamp,
        caseID: CaseID? = nil,
        requester: UserID? = nil,
        session: CustomerSession? = nil,
        cluster: [UInt8] = [],
        widget: String = "",
        widgetGeneration: UInt64 = 0
    ) {
        self.kind = kind
        self.holder = holder
        self.expiresAt = expiresAt
        self.caseID = caseID
        self.requester = requester
        self.session = session
        self.cluster = cluster
        self.widget = widget
        self.widgetGeneration = widgetGeneration
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.widgetGeneration)
        writer.plain(8, self.widget)
        writer.plain(7, self.cluster)
        writer.optional(6, self.session)
        writer.optional(5, self.requester)
        writer.optional(4, self.caseID)
        writer.plain(3, self.expiresAt)
        writer.plain(2, self.holder)
        writer.plain(1, self.kind)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.kind = try reader.plain(1)
        self.holder = try reader.plain(2)
        self.expiresAt = try reader.plain(3)
        self.caseID = try reader.optional(4)
        self.requester = try reader.optional(5)
        self.session = try reader.optional(6)
        self.cluster = try reader.plain(7)
        self.widget = try reader.plain(8)
        self.widgetGeneration = try reader.plain(9)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.kind == right.kind else { return false }
        guard left.holder == right.holder else { return false }
        guard left.expiresAt == right.expiresAt else { return false }
        guard left.caseID == right.caseID else { return false }
        guard left.requester == right.requester else { return false }
        guard left.session == right.session else { return false }
        guard left.cluster == right.cluster else { return false }
        guard left.widget.hasSameBytes(as: right.widget) else { return false }
        guard left.widgetGeneration == right.widgetGeneration else { return false }
        return true
    }
}
