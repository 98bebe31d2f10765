import CaseDirectory
import CaseModel
import Primitives

/// The proof that a customer reads the email of an address: first as the link that they asked for,
/// then as their session, which opens all cases of that address.
///
/// Both are sealed with the cluster's key and stored nowhere, so that strangers cannot fill the
/// directory. Staff links are not made this way: a stolen backup holds that key.
struct CustomerAccess: BinaryCodable {
    /// Distinguishes these bytes from everything else that the cluster seals.
    private static let tag = "customer"

    /// The address, as `mailto:…`.
    let contact: String
    let expiresAt: Timestamp
    /// The hash of the secret that the asking browser keeps. Nil in a session.
    let browser: SHA256Digest?

    init(contact: String, expiresAt: Timestamp, browser: SHA256Digest? = nil) {
        (self.contact, self.expiresAt, self.browser) = (contact, expiresAt, browser)
    }

    /// Decodes a link's secret or a session's token. Nil if it is neither.
    init?(token text: String, _ seal: TokenSeal) {
        guard text.hasPrefix(RequestedLink.prefix) || text.hasPrefix(CaseAccess.prefix),
            let bytes = PageToken.decode(String(text.dropFirst(CaseAccess.prefix.count)))
                .flatMap(seal.open)
        else { return nil }
        do {
            try self.init(decoding: bytes)
        } catch {
            return nil  // The token is genuine, but of another kind.
        }
    }

    /// Decodes a session's token from an `authorization` header. A link alone is no session.
    init?(sessionIn header: String, _ seal: TokenSeal) {
        guard let secret = BearerToken.secret(in: header) else { return nil }
        self.init(token: secret.text, seal)
        guard browser == nil else { return nil }
    }

    func token(_ seal: TokenSeal) -> String {
        (browser == nil ? CaseAccess.prefix : RequestedLink.prefix)
            + PageToken.encode(seal.seal(encodedBytes))
    }

    /// The customer in the directory who has the address, or else the address itself. It is never
    /// a staff member, because only customers have contacts.
    func actor(in state: SystemState) -> Actor {
        ContactURI.address(in: contact).flatMap(state.requester(forAddress:)).flatMap(state.actor)
            ?? Actor(id: PrincipalID(contact), role: .requester)
    }

    func encode(to writer: inout ByteWriter) {
        writer.write(Self.tag)
        writer.write(contact)
        writer.write(expiresAt)
        writer.write(browser ?? .zero)
    }

    init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard try reader.string() == Self.tag else { throw reader.malformed("another token") }
        contact = try reader.string()
        expiresAt = try reader.value()
        let hash: SHA256Digest = try reader.value()
        browser = hash == .zero ? nil : hash
    }
}
