import CaseModel
import ClusterPrimitives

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

    /// Creates the access for the link in a mail to the customer. Returns nil if the case has no
    /// mail address. Also returns nil if replies go to a different Reply-To address, because that
    /// address may not belong to the customer.
    init?(to record: CaseRecord, from now: Timestamp) {
        guard record.mailAddress == record.requester.address,
            let address = ContactURI.mail(record.requester.address)
        else { return nil }
        caseID = record.id
        requester = record.requester.principal
        sentTo = PrincipalID(address)
        expiresAt = now + Self.lifetime
    }

    /// Decodes an `authorization` header. Returns nil if it holds any other kind of token.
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
            // The cluster sealed this token for another purpose, such as resuming a watch.
            return nil
        }
    }

    func token(_ seal: TokenSeal) -> String {
        Self.prefix + PageToken.encode(seal.seal(encodedBytes))
    }

    /// The actor for a caller who uses the link. The actor is identified by mail address and is not
    /// looked up in the directory. This is because the mail may have been forwarded, or the address
    /// may belong to a staff member who wrote in as a customer.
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
