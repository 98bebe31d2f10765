import CaseModel
import Primitives

/// The access granted by the link in a mail: the holder can open one case as its customer until the
/// link expires.
///
/// Holding the link proves receipt of the mail, while merely knowing the address grants nothing.
/// The token is self-contained and encrypted with the cluster's key, so any node can verify it
/// without stored state. The link stops working if the case's requester changes. Forwarding the
/// mail shares this case only.
struct CaseAccess: BinaryCodable {
    /// The token prefix, which lets secret scanners detect leaked tokens.
    static let prefix = "ccl_"
    /// How long a link is valid. This covers the life of a case and some time afterwards.
    static let lifetime = TimeSpan.days(90)
    private static let formatVersion: UInt8 = 2

    let caseID: CaseID
    let requester: PrincipalID
    /// The address that the mail was sent to, as `mailto:…`.
    let sentTo: PrincipalID
    var expiresAt: Timestamp

    /// Grants access to a case through a link that is mailed to the customer. Returns nil if the
    /// case has no mail address. Also returns nil if mail goes to a different Reply-To address,
    /// which may not be the customer's.
    init?(to record: CaseRecord, from now: Timestamp) {
        guard record.mailAddress == record.requester.address,
            let address = ContactURI.mail(record.requester.address)
        else { return nil }
        caseID = record.id
        requester = record.requester.principal
        sentTo = PrincipalID(address)
        expiresAt = now + Self.lifetime
    }

    /// Decodes the token of a case link from an `authorization` header. Returns nil if the header
    /// has no such token.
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
            // The token is genuine but is not a link token. It may be the resume token of a watch,
            // for example.
            return nil
        }
    }

    func token(_ seal: TokenSeal) -> String {
        Self.prefix + PageToken.encode(seal.seal(encodedBytes))
    }

    /// The actor for a caller who opens the link in a mail. The actor is always a customer,
    /// identified only by mail address.
    ///
    /// The address is not looked up in the directory, because that could grant too many rights. The
    /// mail may have been forwarded, or the address may belong to a staff member.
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

    init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard try reader.byte() == Self.formatVersion else {
            throw reader.malformed("an unknown format of a link")
        }
        caseID = try reader.value()
        requester = PrincipalID(try reader.string())
        sentTo = PrincipalID(try reader.string())
        expiresAt = try reader.value()
    }
}
