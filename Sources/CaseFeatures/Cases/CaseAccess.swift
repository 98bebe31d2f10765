import CaseModel
import ClusterPrimitives
import CoordinatorCore

/// Access that the link in a mail gives to whoever signs in with its code: one case, for the customer whom the mail was sent
/// to, until it ends.
///
/// Naming an address gives no access; who has the link has got the mail. It holds all that there is to know, sealed with the
/// cluster's key, so that nothing is kept of it and any node can read it. Should the case get another requester, the link
/// opens it no more. A mail that is passed on passes the one case on with it, and no other.
struct CaseAccess: BinaryCodable {
    /// Lets secret scanners find it where it should not be.
    static let prefix = "ccl_"
    /// For how long a link is good: a case and its end, with room for a late look.
    static let lifetime = TimeSpan.days(90)
    private static let formatVersion: UInt8 = 2

    let caseID: CaseID
    let requester: PrincipalID
    /// The mail's address, as `mailto:…`.
    let sentTo: PrincipalID
    var expiresAt: Timestamp

    /// The link for a mail to the customer; nil where the case has no mail address, and where answers go to another one, as a
    /// mail's Reply-To asked: whoever reads there is not proved to be the customer.
    init?(to record: CaseRecord, from now: Timestamp) {
        guard record.mailAddress == record.requester.address,
            let address = ContactURI.mail(record.requester.address)
        else { return nil }
        caseID = record.id
        requester = record.requester.principal
        sentTo = PrincipalID(address)
        expiresAt = now + Self.lifetime
    }

    /// Nil for a header with any other token.
    init?(header: String, _ seal: TokenSeal) {
        guard let start = header.firstIndex(of: " ") else { return nil }
        let text = header[header.index(after: start)...]
        guard text.hasPrefix(Self.prefix),
            let bytes = PageToken.decode(String(text.dropFirst(Self.prefix.count)))
                .flatMap(seal.open)
        else { return nil }
        do {
            try self.init(decoding: bytes)
        } catch {
            // Another of the cluster's tokens, such as a watch's.
            return nil
        }
    }

    func token(_ seal: TokenSeal) -> String {
        Self.prefix + PageToken.encode(seal.seal(encodedBytes))
    }

    /// The bearer of the mail, and no entry of the directory: the mail may have been passed on, and a colleague may
    /// have written from outside.
    var actor: Actor {
        let aliases = requester == sentTo ? [] : [requester]
        var actor = Actor(id: sentTo, role: .requester, aliases: aliases)
        actor.onlyCase = caseID
        return actor
    }

    func encode(to writer: inout ByteWriter) {
        writer.write(byte: Self.formatVersion)
        writer.write(caseID)
        writer.write(requester.rawValue)
        writer.write(sentTo.rawValue)
        writer.write(expiresAt)
    }

    init(from reader: inout ByteReader) throws(DecodingFault) {
        guard try reader.byte() == Self.formatVersion else {
            throw reader.fault("an unknown format of a link")
        }
        caseID = try reader.value()
        requester = PrincipalID(try reader.string())
        sentTo = PrincipalID(try reader.string())
        expiresAt = try reader.value()
    }
}
