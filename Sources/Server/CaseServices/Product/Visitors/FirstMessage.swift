import CaseAPI
import CaseDirectory
import CaseModel
import Mail
import Primitives
import Translations

/// A request of `Begin` whose fields have been checked. Its JWT has not.
struct FirstMessage {
    /// A key has at least 128 bits as hexadecimal digits.
    private static let keyBytes = 32...128

    let request: StartRequest
    let widget: WidgetRecord
    /// The visitor's id, made from a digest of their key. The key itself goes no further.
    let visitor: UserID
    private let text: String
    private let state: SystemState

    init(_ given: StartRequest, _ state: SystemState) throws(WireError) {
        let request = try state.masked(given)
        widget = try state.requiredWidget(request.widget)
        guard Self.keyBytes.contains(request.idempotencyKey.utf8.count),
            request.idempotencyKey.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else { throw .invalid("idempotency_key", "takes 32 to 128 random ASCII characters") }
        text = try state.visitorsText(request.text, "text", isForm: request.form)
        if request.identity.isEmpty, request.form || !request.email.isEmpty {
            try state.checkReplyAddress(request.email, "email")
        }
        // A form's key is no secret. It must not begin or find a chat, and another message with
        // that key must not take this one's place.
        let said = [request.name, request.email, request.subject, text].joined(separator: "\0")
        visitor =
            request.form
            ? UserID.visitor(named: "form \(widget.name) \(request.idempotencyKey) \(said)")
            : widget.holder(ofKey: request.idempotencyKey)
        (self.request, self.state) = (request, state)
    }

    var isEmpty: Bool { text.isEmpty && request.attachments.isEmpty }

    /// Identifies the creation, and selects the shard as `Upload` does. The JWT is no part of it,
    /// because a page that is loaded again has a new one.
    var scope: IdempotencyScope {
        var said = request
        (said.idempotencyKey, said.identity, said.language) = ("", "", "")
        return IdempotencyScope(
            user: visitor,
            method: CasesMethods.create.path,
            key: StartRequest.createKey,
            requestHash: SHA256Digest(hashing: said.encodedBytes)
        )
    }

    /// Returns the case to create. It has no acknowledgement, because the address may be anybody's.
    func newCase(signed identity: SignedIdentity?) throws(WireError) -> NewCase {
        var requester = Requester(
            identity: visitor,
            name: identity?.shownName(state)
                ?? TextHygiene.line(request.name, bytesMax: CaseLimits.nameBytesMax),
            email: identity?.email ?? request.email
        )
        if let identity {
            try identity.check(state)
            requester.identity = state.requester(forAddress: identity.email) ?? visitor
        }
        let subject = TextHygiene.line(request.subject, bytesMax: CaseLimits.titleBytesMax)
        let language = Language.forEmails(String(request.language.prefix(16)))?.code
        return try widget.newCase(
            saying: text,
            titled: subject.isEmpty ? nil : subject,
            of: requester,
            holder: visitor,
            signedAs: identity?.subject ?? "",
            language: language,
            page: TextHygiene.line(request.page, bytesMax: CaseLimits.nameBytesMax),
            isForm: request.form,
            state
        )
    }
}

extension UserID {
    fileprivate static func visitor(named name: String) -> UserID {
        let digest = SHA256Digest(hashing: Array(name.utf8))
        return UserID("visitor:" + Hex.encode(digest.bytes.prefix(16)))
    }
}

extension SignedIdentity {
    /// Refuses claims that no case can hold.
    func check(_ state: SystemState) throws(WireError) {
        try state.checkReplyAddress(email, "identity")
        guard subject.utf8.count <= CaseLimits.nameBytesMax else {
            throw .invalid("identity", "has a sub of more than \(CaseLimits.nameBytesMax) bytes")
        }
    }

    func shownName(_ state: SystemState) -> String {
        TextHygiene.line(state.masked(text: name), bytesMax: CaseLimits.nameBytesMax)
    }
}

extension WidgetRecord {
    /// The ID of the visitor who begins a chat with this key.
    func holder(ofKey key: String) -> UserID {
        .visitor(named: "chat \(name) \(generation) \(key)")
    }

    /// Returns a case that begins in this widget. Without `subject`, the title comes from the text.
    func newCase(
        saying text: String,
        titled subject: String? = nil,
        of requester: Requester,
        holder: UserID,
        signedAs: String,
        language: String? = nil,
        page: String = "",
        isForm: Bool = false,
        _ state: SystemState
    ) throws(WireError) -> NewCase {
        guard let queue = state.queueRef(queue) else { throw state.noWidget }
        let t = state.language(preferring: nil)
        let title = subject ?? ChatTitle.of(text)
        let who = requester.name.isEmpty ? requester.email : requester.name
        let usual =
            isForm
            ? t("Message from \(who)")
            : who.isEmpty ? t("Chat with a visitor") : t("Chat with \(who)")
        // The channel `chat` would mean a transcript, in which a visitor could write as an agent.
        let details = Interaction(
            channel: .api,
            info: language.map { [NamedValue("language", $0)] } ?? []
        )
        let hasDetails = language != nil || text.isEmpty
        var new = NewCase(
            title: title ?? usual,
            requester: requester,
            channel: isForm ? .webForm : .chat,
            channelInfo: [NamedValue("widget", name)]
                + (page.isEmpty ? [] : [NamedValue("page", page)]),
            firstMessage: CaseMessage(text: text, interaction: hasDetails ? details : nil),
            queue: queue,
            visitor: Visitor(
                widget: name,
                signedAs: signedAs,
                awaitsTitle: title == nil && !isForm
            ),
            chatWidget: isForm ? "" : name
        )
        if !isForm { new.chatHolder = holder }
        return new
    }
}

extension SystemState {
    func requiredWidget(_ name: String) throws(WireError) -> WidgetRecord {
        guard let widget = widget(name) else { throw noWidget }
        return widget
    }

    /// Returns a visitor's text without control characters. Throws if it is too long. A form's
    /// message may be as long as any reply.
    func visitorsText(
        _ text: String,
        _ field: String,
        isForm: Bool = false
    ) throws(WireError) -> String {
        let bytesMax = isForm ? CaseLimits.textBytesMax : Int(settings.visitorLineBytes)
        guard text.utf8.count <= bytesMax else {
            throw WireError(
                code: WireError.Code.invalidArgument,
                kind: .tooLong,
                field: field,
                message: "\(field): more than \(bytesMax) bytes"
            )
        }
        return TextHygiene.multiline(text, emptyLinesMax: IntakeLimits.emptyLinesMax)
    }

    /// Refuses an address that email cannot reach, and the help desk's own: a reply would come
    /// back as a case.
    func checkReplyAddress(_ address: String, _ field: String) throws(WireError) {
        _ = try AccessService.contact(address, field)
        guard !isOwn(address: address) else {
            throw .invalid(field, "is an address of the help desk")
        }
    }

    /// The message does not repeat the name, which is anybody's text.
    fileprivate var noWidget: WireError {
        WireError(
            code: WireError.Code.notFound,
            kind: .notFound,
            field: "widget",
            message: "no such widget"
        )
    }
}
