import CaseAPI
import CaseDirectory
import CaseModel
import Primitives

extension SealedToken {
    /// Lets secret scanners detect leaked tokens.
    private static let prefix = "ccl_"
    /// The lifetime of a case's link or chat. It covers the life of a case and some time
    /// afterwards.
    private static let caseLifetime = TimeSpan.days(90)
    private static let uploadLifetime = TimeSpan.seconds(600)
    /// The calls that a chat's token may make. Anybody can get such a token, so a new call stays
    /// closed to it until it is listed here.
    private static let chatPaths: Set<String> = [
        VisitorsMethods.send.path, DirectoryMethods.me.path, CasesMethods.get.path,
        CasesMethods.listEntries.path, CasesMethods.watch.path, CasesMethods.execute.path,
        CasesMethods.uploadAttachment.path, CasesMethods.getAttachment.path,
        CasesMethods.markSeen.path,
        CasesMethods.typing.path, VisitorsMethods.end.path,
    ]

    // MARK: Making tokens

    /// Returns the link for an email about a case. Nil if the case has no email address, or if its
    /// emails go to a different Reply-To address, which may not be the customer's.
    static func caseLink(to record: CaseRecord, from now: Timestamp) -> SealedToken? {
        guard record.mailAddress == record.requester.email,
            let address = ContactURI.mail(record.requester.email)
        else { return nil }
        return SealedToken(
            kind: .caseLink,
            holder: UserID(address),
            expiresAt: now + caseLifetime,
            caseID: record.id,
            requester: record.requester.identity
        )
    }

    /// Returns a sign-in link for a `mailto:` address.
    static func signInLink(
        for contact: String,
        until end: Timestamp,
        _ state: SystemState
    ) -> SealedToken {
        var link = SealedToken(kind: .signInLink, holder: UserID(contact), expiresAt: end)
        link.beginSession(in: state)
        return link
    }

    /// Opens a chat. Its age counts from the case's creation, so asking again does not renew it.
    static func chat(
        _ record: CaseRecord,
        of visitor: UserID,
        in widget: WidgetRecord
    ) -> SealedToken {
        var token = uploads(of: visitor, in: widget, from: record.createdAt)
        token.caseID = record.id
        if !record.isUnverified { token.requester = record.requester.identity }
        token.expiresAt = record.createdAt + caseLifetime
        return token
    }

    /// Permits the uploads for a visitor's first message.
    static func uploads(
        of visitor: UserID,
        in widget: WidgetRecord,
        from now: Timestamp
    ) -> SealedToken {
        SealedToken(
            kind: .visitor,
            holder: visitor,
            expiresAt: now + uploadLifetime,
            widget: widget.name,
            widgetGeneration: widget.generation
        )
    }

    /// Returns the session that a link starts. Any other token is returned as it is. A sign-in link
    /// always starts the same session, so that a repeated request can't undo a sign-out.
    func signedIn(at now: Timestamp, _ state: SystemState) -> SealedToken {
        var token = self
        let end = now + SystemLimits.customerSessionLife
        switch kind {
        case .session, .visitor: return self
        case .signInLink: token.expiresAt = end
        case .caseLink:
            token.expiresAt = min(expiresAt, end)
            token.beginSession(in: state)
        }
        token.kind = .session
        return token
    }

    private mutating func beginSession(in state: SystemState) {
        session = CustomerSession(
            id: UInt64.random(in: 1...UInt64.max),
            serial: state.sessionSerial
        )
        cluster = state.cluster?.id ?? []
    }

    // MARK: Text

    func text(_ seal: TokenSeal) -> String {
        Self.prefix + PageToken.encode(seal.seal(encodedBytes))
    }

    /// Decrypts a token. Nil if the text was not sealed with the current key.
    static func open(_ text: String, _ seal: TokenSeal) -> SealedToken? {
        guard text.hasPrefix(prefix),
            let bytes = PageToken.decode(String(text.dropFirst(prefix.count))).flatMap(seal.open)
        else { return nil }
        do {
            return try SealedToken(decoding: bytes)
        } catch {
            return nil  // A newer program has sealed it.
        }
    }

    // MARK: Rights

    /// False once the token has expired, its session has ended, or its widget has been removed.
    func isValid(at now: Timestamp, in state: SystemState) -> Bool {
        guard expiresAt > now else { return false }
        if kind == .visitor { return state.widget(widget)?.generation == widgetGeneration }
        guard let session else { return kind == .caseLink }
        return cluster == state.cluster?.id && !state.hasEnded(session, of: holder)
            && !state.hasEnded(session, of: signOutGroup)
    }

    /// The name under which a sign-out is remembered. Many sign-outs end all older sessions of
    /// that name, so the holder of a forwarded link must not reach those of the customer's address.
    var signOutGroup: UserID { caseID.map { UserID("case:\($0)") } ?? holder }

    /// The caller, who is always a customer.
    ///
    /// Only a session for all cases is looked up in the directory, where staff have no contacts. An
    /// email about a case may have been forwarded, so its link must grant no more than that case.
    func actor(in state: SystemState) -> Actor {
        if kind == .session, caseID == nil, let address = ContactURI.address(in: holder.rawValue),
            let id = state.requester(forAddress: address), let known = state.actor(id)
        {
            return known
        }
        var actor = Actor(
            id: holder,
            role: .requester,
            onlyCase: caseID,
            isVisitor: kind == .visitor
        )
        if let requester, requester != holder { actor.aliases = [requester] }
        return actor
    }

    /// Whether a visitor may call the method at `path`.
    static func permits(_ path: String, toVisitor actor: Actor) -> Bool {
        actor.onlyCase == nil
            ? path == CasesMethods.uploadAttachment.path : chatPaths.contains(path)
    }
}

extension ServiceContext {
    /// Decrypts the token in an `authorization` header, valid or not. Nil if it is no sealed token.
    func sealedToken(in header: String) -> SealedToken? {
        BearerToken.secret(in: header).flatMap { SealedToken.open($0.text, tokenSeal) }
    }
}
