import CaseAPI
import CaseModel
import Primitives

/// A visitor's token. It opens one chat, or before that lets them upload the first message's files.
///
/// The token is sealed with the cluster's key and stored nowhere, so any node accepts it. The
/// case's record ends it: see `CaseRecord.isLiveChat`.
struct VisitorAccess: BinaryCodable {
    /// Distinguishes these bytes from everything else that the cluster seals.
    private static let tag = "visitor"
    private static let uploadLifetime = TimeSpan.seconds(600)
    /// The calls that a chat's token may make. Anybody can get such a token, so a new call stays
    /// closed to it until it is listed here.
    private static let chatPaths: Set<String> = [
        VisitorsMethods.send.path, DirectoryMethods.me.path, CasesMethods.get.path,
        CasesMethods.history.path, CasesMethods.watch.path, CasesMethods.execute.path,
        CasesMethods.upload.path, CasesMethods.getFile.path, CasesMethods.markSeen.path,
        CasesMethods.typing.path,
    ]

    let widget: String
    /// `visitor:` and a digest of the visitor's key. It stays the same in follow-ups.
    let visitor: PrincipalID
    /// The chat's case and its customer, who differs from `visitor` if the site has signed for
    /// them. Nil before the first message.
    let chat: (id: CaseID, requester: PrincipalID)?
    let expiresAt: Timestamp

    /// Opens a chat. Its age counts from the case's creation, so asking again does not renew it.
    init(widget: String, visitor: PrincipalID, to record: CaseRecord) {
        (self.widget, self.visitor) = (widget, visitor)
        chat = (record.id, record.requester.principal)
        expiresAt = record.createdAt + CaseAccess.lifetime
    }

    /// Permits the uploads for a first message.
    init(widget: String, visitor: PrincipalID, uploadingFrom now: Timestamp) {
        (self.widget, self.visitor, chat) = (widget, visitor, nil)
        expiresAt = now + Self.uploadLifetime
    }

    /// Decodes the token in an `authorization` header. Nil if it is not a visitor's.
    init?(header: String, _ seal: TokenSeal) {
        guard let text = BearerToken.secret(in: header)?.text, text.hasPrefix(CaseAccess.prefix),
            let bytes = PageToken.decode(String(text.dropFirst(CaseAccess.prefix.count)))
                .flatMap(seal.open)
        else { return nil }
        do {
            try self.init(decoding: bytes)
        } catch {
            return nil  // The token is genuine, but of another kind.
        }
    }

    func token(_ seal: TokenSeal) -> String {
        CaseAccess.prefix + PageToken.encode(seal.seal(encodedBytes))
    }

    var actor: Actor {
        var actor = Actor(id: visitor, role: .requester, onlyCase: chat?.id, isVisitor: true)
        if let chat, chat.requester != visitor { actor.aliases = [chat.requester] }
        return actor
    }

    /// Whether a visitor may call the method at `path`.
    static func permits(_ path: String, to actor: Actor) -> Bool {
        actor.onlyCase == nil ? path == CasesMethods.upload.path : chatPaths.contains(path)
    }

    func encode(to writer: inout ByteWriter) {
        writer.write(Self.tag)
        writer.write(widget)
        writer.write(visitor.rawValue)
        writer.write(expiresAt)
        writer.write(chat?.requester.rawValue ?? "")
        if let chat { writer.write(chat.id) }
    }

    init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard try reader.string() == Self.tag else { throw reader.malformed("another token") }
        widget = try reader.string()
        visitor = PrincipalID(try reader.string())
        expiresAt = try reader.value()
        let requester = try reader.string()
        chat = requester.isEmpty ? nil : (try reader.value(), PrincipalID(requester))
    }
}
