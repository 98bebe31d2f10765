import CaseChannels
import CaseClient
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import Translations
import WebPages

extension SettingsSection {
    static let brand = SettingsSection(
        "brand",
        in: .company,
        title: Phrase("Brand"),
        summary: Phrase(
            "Customers see it in emails, the help center, forms, chats and on their own pages."
        ),
        BrandPages.self
    )
}

/// The company's name, website, color and logo.
struct BrandPages: SettingsFormPages {
    /// The start of a submitted form that is kept: the largest logo, and the fields before it.
    private static let keptBytesMax = RequestLimits.logoBytesMax + (64 << 10)

    let request: SettingsRequest
    let settings: SettingTexts
    let brand: Brand

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            brand: calls.client.access.welcome().brand
        )
    }

    var page: EditPage<SettingTexts> {
        var page = formPage
        page.isMultipart = true
        return page
    }

    var editor: SettingsEditor {
        let link = TextControl(kind: .line("url"), bytesMax: RequestLimits.urlBytesMax)
        let properties: [Property<SettingTexts>] = [
            setting("company-name", t("Company name"), TextControl()),
            setting(
                "website",
                t("Website"),
                link,
                hint: t("The logo and the company name link to it."),
                invalid: t("Enter a link such as \("https://www.example.com").")
            ),
            setting(
                "brand-color",
                t("Brand color"),
                ColorControl(),
                hint: t("Any color will do: texts get a shade that can be read.")
            ),
            setting(
                "logo",
                t("Logo"),
                LogoControl(brand: brand),
                hint: t("It is shown on white. A PNG shows in every mail program."),
                invalid: t("Choose a PNG, JPEG, GIF or WebP image of at most 256 kB.")
            ),
        ]
        return SettingsEditor(
            subject: settings,
            groups: [.init(properties: properties, footer: preview)]
        )
    }

    private var preview: HTML {
        let needsAddress = !brand.logo.isEmpty && settings["public-url", default: ""].isEmpty
        let general: HTML =
            #"<a class="link" href="\#(SettingsSection.general.path)">\#(SettingsSection.general.title(t))</a>"#
        let warning: HTML =
            #"<p class="soon">\#(t.markup("Emails show the logo once the public URL is set under \(general)."))</p>"#
        return
            "\(needsAddress ? warning : HTML.nothing)\(EmailPreview.frame(t, isAcknowledgement: true))"
    }

    // MARK: The audit log

    static func sentence(_ said: AuditSentence) -> HTML? {
        said.field == "brand-color" ? said.t.markup("\(said.who) changed the brand color.") : nil
    }

    static var audit: [AuditDescriptions] {
        let logo = AuditDescriptions(
            subject: "logo",
            sentence: { said in
                let (t, who) = (said.t, said.who)
                return said.change.removed
                    ? t.markup("\(who) removed the logo.") : t.markup("\(who) changed the logo.")
            }
        )
        return [settingsAudit, logo]
    }

    // MARK: Routes

    static func add(_ routes: SectionRoutes) {
        routes.get { calls, _ in Response(try await Self.load(calls).page.html()) }
        let (desk, section) = (routes.desk, routes.section)
        routes.router.post(RouterPath(section.path)) { request, _ in
            try await desk.signedIn(request) { session in
                let calls = try await desk.calls(in: section, desk.withSidebar(session), request)
                return try await Self.submit(Self.parts(of: request), calls)
            }
        }
    }

    /// Reads the form. A photo that was chosen by mistake is cut off, so that the page can say so.
    private static func parts(of request: Request) async throws -> [FormPart] {
        let length = request.headers[.contentLength].flatMap { Int($0) } ?? 0
        return try await HTTP1Connection.withBody(
            of: request,
            upTo: Attachment.bytesMax,
            keeping: keptBytesMax
        ) { body in
            try FormPart.all(
                in: body,
                contentType: request.headers[.contentType] ?? "",
                isCut: length > keptBytesMax
            )
        }
    }

    private static func submit(_ parts: [FormPart], _ calls: SettingsCalls) async throws -> Response
    {
        var typed = FormValues()
        for part in parts where part.fileName == nil { typed[part.name] = part.text }
        let file = parts.first { $0.name == "logo" && $0.fileName?.isEmpty == false }
        let content = file.map { Array($0.content.readableBytesView) }
        let removesLogo = !typed["remove-logo"].isEmpty
        return try await calls.submit(typed) {
            try await Self.load(calls).page
        } save: { new, page, _ in
            if let content {
                try await Self.setLogo(content, calls)
            } else if removesLogo, try await !calls.client.access.welcome().brand.logo.isEmpty {
                try await calls.directory.setLogo([], options: calls.options)
            }
            try await calls.save(new, replacing: page.editor.subject)
            return page.done
        }
    }

    /// - Throws: `invalid` at the field `logo` if the file is unfit.
    private static func setLogo(_ content: [UInt8], _ calls: SettingsCalls) async throws {
        let unfit = CaseClientError(
            code: .invalidArgument,
            kind: ErrorKind.invalid.rawValue,
            field: "logo",
            message: "the file can't be a logo"
        )
        guard (1...RequestLimits.logoBytesMax).contains(content.count) else { throw unfit }
        do throws(CaseClientError) {
            try await calls.directory.setLogo(content, options: calls.options)
        } catch {
            throw error.field == "content" ? unfit : error
        }
    }
}

/// A color as `#rrggbb`, typed or picked.
private struct ColorControl: Control {
    func stored(from form: inout Form, named name: String) -> String {
        if let color = Brand.canonicalColor(form.required(name)) { return color }
        form.reject(name, form.t("Enter a color such as \("#2257c4")."))
        return ""
    }

    func html(_ field: Field) -> HTML {
        var field = field
        field.attributes = #"autocomplete="off" spellcheck="false""#
        field.suffix =
            #"<input type="color" data-picks="\#(field.name)" aria-label="\#(field.form.t("Pick a color"))">"#
        return field.html
    }
}

/// The present logo, and the input for a new one. The file is no setting, so the route stores it.
private struct LogoControl: Control {
    let brand: Brand

    func stored(from form: inout Form, named name: String) -> String { "" }

    func html(_ field: Field) -> HTML {
        var field = field
        let t = field.form.t
        field.kind = .line("file")
        field.attributes = #"accept="\#(Brand.logoTypes.joined(separator: ","))""#
        guard let image = brand.logoImage(alt: t("The present logo")) else { return field.html }
        let removal = field.form.field("remove-logo", t("Remove the logo"), .checkbox)
        return #"\#(field)<div class="row" id="present-logo">\#(image)\#(removal)</div>"#
    }
}
