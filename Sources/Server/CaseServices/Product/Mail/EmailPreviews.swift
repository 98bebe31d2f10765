import CaseAPI
import CaseDirectory
import CaseModel
import Foundation
import Mail
import Primitives
import RPC
import RPCServer
import Translations

/// Implements `casecluster.v1.Cases/PreviewEmail`. A preview is composed as an email is, but its
/// links hold no secret, because staff must not act as the customer.
struct EmailPreviews: Sendable {
    /// The settings that a caller may try.
    private static let triable = [
        "company-name", "brand-color", "website", "sender-name", "signature", "language",
        "satisfaction-question",
    ]
    /// Further pictures are only their descriptions, so that the preview fits into one response.
    private static let pictureBytesMax = 2 << 20
    private static let exampleSite = "https://help.example.com"

    let cases: CasesService

    private var context: ServiceContext { cases.context }

    func register(in router: inout RPCRouter) {
        context.serve(&router, CasesMethods.previewEmail, preview)
    }

    @Sendable
    private func preview(
        _ request: PreviewEmailRequest,
        _ actor: Actor
    ) async throws -> EmailPreview {
        guard actor.role.isStaff || actor.role == .reviewer || actor.role == .admin else {
            throw WireError.forbidden(actor.role, needs: "staff, a reviewer or an admin")
        }
        let state = context.system.machine.state
        let settings = try Self.settings(state.settings, trying: request.settings)
        let isSample = request.caseIDText.isEmpty
        let message =
            try await isSample
            ? sample(request, by: actor, state, settings) : read(request, by: actor)
        var composer = EmailComposer(message, state, now: message.mail.sentAt)
        composer.settings = settings
        if request.settings.contains(where: { $0.name == "signature" }) {
            composer.ownSignature = ""
        }
        // An email that never left shows the buttons that it will have once email is set up.
        let isMailed = !message.mail.externalKey.isEmpty
        let site =
            settings.publicURL.isEmpty && !isMailed ? Self.exampleSite : settings.publicURL
        composer.logoSite = site
        let hasAccess = SealedToken.caseLink(to: message.record, from: .zero) != nil
        if !site.isEmpty, message.isForCustomer, hasAccess {
            composer.link = "\(site)/case#preview"
        }
        var email = composer.email.withoutLinkSecrets()
        if !isSample { try await embedPictures(of: message, in: &email) }
        return .with {
            ($0.fromName, $0.fromEmail) = (email.sender.name, email.sender.address)
            ($0.toName, $0.toEmail) = (email.recipient.name, email.recipient.address)
            ($0.subject, $0.text, $0.html) = (email.subject, email.text, email.html ?? "")
            $0.attachments = message.mail.attachments + (message.forwarded?.attachments ?? [])
        }
    }

    /// Puts the email's pictures into its HTML, because a preview has no other parts.
    private func embedPictures(
        of message: OutboundMessage,
        in email: inout OutgoingMail
    ) async throws {
        let id = message.record.id
        guard !email.pictures.isEmpty, var html = email.html, let shard = context.shard(of: id)
        else { return }
        var (position, bytes) = (0, 0)
        for part in message.parts {
            for (index, file) in part.attachments.enumerated() where !file.isRedacted {
                defer { position += 1 }
                let source = "src=\"cid:\(OutgoingMail.contentID(ofFile: position))\""
                let size = Int(file.size) * (html.components(separatedBy: source).count - 1)
                guard size > 0, file.isPicture, bytes + size <= Self.pictureBytesMax else {
                    continue
                }
                bytes += size
                let content = try await context.content(
                    of: file,
                    at: index,
                    of: id,
                    entry: part.entry,
                    in: shard
                )
                let address =
                    "data:\(file.contentType);base64,\(Data(content).base64EncodedString())"
                html = html.replacingOccurrences(of: source, with: "src=\"\(address)\"")
            }
        }
        email.html = html
    }

    private static func settings(
        _ saved: ClusterSettings,
        trying values: [NamedValue]
    ) throws(WireError) -> ClusterSettings {
        var settings = saved
        for pair in values {
            guard triable.contains(pair.name) else {
                throw .invalid("settings", "takes only \(triable.joined(separator: ", "))")
            }
            do throws(SystemRefusal) {
                try settings.set(pair.name, to: pair.value)
            } catch { throw WireError(error) }
        }
        return settings
    }

    private func read(
        _ request: PreviewEmailRequest,
        by actor: Actor
    ) async throws -> OutboundMessage {
        try CasesService.requireReader(actor)
        let (id, shard) = try cases.locate(request.caseIDText)
        let query = ReadOutboundMessage(id: id, entry: request.entry, viewer: actor)
        guard let message = try await context.query(query, of: shard) else {
            throw WireError(
                code: WireError.Code.notFound,
                kind: .notFound,
                field: "entry",
                message: "there is no such reply"
            )
        }
        return await context.inProfilesLanguage(message)
    }

    /// Returns a made-up solution by the caller, or an acknowledgement, in the company's language.
    private func sample(
        _ request: PreviewEmailRequest,
        by actor: Actor,
        _ state: SystemState,
        _ settings: ClusterSettings
    ) throws(WireError) -> OutboundMessage {
        let isCompanys = request.queue.isEmpty
        guard let queue = state.queue(isCompanys ? settings.defaultQueue : QueueID(request.queue))
        else {
            throw WireError(SystemRefusal.unknown("queue", field: "queue"))
        }
        let (t, now) = (settings.language(preferring: nil), context.clock.now())
        let (name, address) = ("Ann Berg", "ann@example.net")
        let customer = UserID("mailto:\(address)")
        var message = OutboundMessage(
            record: CaseRecord(
                id: .zero,
                requester: Requester(identity: customer, name: name, email: address),
                queue: queue.id,
                team: queue.team,
                at: now
            ),
            text: t("Hello Ann,") + "\n\n"
                + t("Your order left us today and arrives **tomorrow**."),
            mail: Interaction(channel: .email, sentAt: now, sentTo: address),
            references: ["question@example.net"],
            isAnswer: true,
            solves: true,
            subject: t("Where is my order?"),
            by: actor.id,
            answered: ForwardedMessage(
                text: t("I ordered last week. When will it arrive?"),
                from: "\(name) <\(address)>",
                at: now - .seconds(3_600)
            )
        )
        message.record.number = .first
        guard request.acknowledgement else { return message }
        let company = settings.rules.acknowledgement
        let saved = isCompanys ? company : queue.overrides[.acknowledgementText]
        let tried = request.acknowledgementText ?? saved
        message.text = AutomaticText.acknowledgementText(
            tried.isEmpty && !isCompanys ? company : tried,
            to: Greeting(name),
            from: state.companyName(for: queue.id),
            t
        ).replacing("{number}", with: CaseNumber.first.digits)
        (message.isAnswer, message.solves, message.isAutomatic) = (false, false, true)
        message.answered = nil
        return message
    }
}
