import CaseClient
import CaseDirectory
import Primitives
import Translations
import WebPages

/// The forms for a site's chat and web form, and for the limits on their visitors.
extension SettingsData {
    /// Returns the form for a widget, or for a new one.
    func editor(of widget: Widget?) -> Editor<Widget> {
        let taken = Set(widgets.map(\.name))
        let new = Widget.with {
            ($0.name, $0.queue) = (
                SettingsCalls.identifier("support", or: "", taken), defaultQueue?.name ?? ""
            )
        }
        let name = Property<Widget>(
            "name",
            t("Name"),
            TextControl(isRequired: true),
            \.name,
            hint: t("It becomes part of the links, and can't be changed later.")
        )
        let shared: HTML =
            #"<p class="soft">\#(t("The chat and the web form share these settings."))</p>"#
        return Editor(
            subject: widget ?? new,
            entry: SettingsEntry.widget,
            isNew: widget == nil,
            groups: widget == nil
                ? [.init(properties: placement + [name])]
                : [
                    .init(title: t("Appearance"), properties: appearance, footer: shared),
                    .init(title: t("Sites and queue"), properties: placement),
                ]
        )
    }

    private var placement: [Property<Widget>] {
        [
            Property(
                "sites",
                t("Your websites"),
                LineList(),
                \.sites,
                hint: t(
                    "Only these may show the chat and the form. One on each line, such as \("https://www.example.com"), exactly as in the browser's address bar. \("https://*.example.com") covers all subdomains."
                ),
                refusals: [
                    .invalid: t(
                        "Enter addresses such as \("https://www.example.com"), one on each line."
                    )
                ]
            ),
            Property(
                "queue",
                t("Queue"),
                Choice(options: queueOptions),
                \.queue,
                hint: t("It gets the chats and the form's messages.")
            ),
        ]
    }

    private var appearance: [Property<Widget>] {
        let bytesMax = RequestLimits.lineBytesMax
        return [
            Property("colour", t("Brand color"), ColourControl(), \.colour),
            Property(
                "greeting",
                t("Greeting"),
                TextControl(kind: .paragraphs, bytesMax: bytesMax),
                \.greeting,
                hint: t("Leave it empty for a greeting in each visitor's language.")
            ),
            Property(
                "privacy-link",
                t("Link to your privacy policy"),
                TextControl(kind: .line("url"), bytesMax: bytesMax),
                \.privacyLink,
                refusals: [
                    .invalid: t("Enter a link such as \("https://www.example.com/privacy").")
                ]
            ),
        ]
    }

    var visitorEditor: SettingsEditor {
        func count(_ unit: String) -> NumberControl { NumberControl(1...1_000_000, unit: unit) }
        let sizes = ClusterSettings.lineBounds
        let limits = [
            setting(
                "visitor-cases",
                t("Limit for each network address"),
                count(t("new cases in 10 minutes")),
                hint: t("Visitors in one office or school often share an address.")
            ),
            setting(
                "widget-cases",
                t("Limit for each widget"),
                count(t("new cases an hour, on each node")),
                hint: t(
                    "Further ones wait in the Trash for review. Signed-in customers don't count."
                )
            ),
            setting(
                "suspended-cases",
                t("Limit for messages that wait for review"),
                count(t("suspended cases")),
                hint: t("Further ones are refused. Each 64 kB of a message counts as one more.")
            ),
            setting("visitor-lines", t("Limit for each chat"), count(t("messages a minute"))),
            setting(
                "visitor-line-bytes",
                t("Longest chat message"),
                NumberControl(Int(sizes.lowerBound)...Int(sizes.upperBound), unit: t("bytes")),
                hint: t("An English letter is one byte. Other letters take two or three.")
            ),
        ]
        let proxies = setting(
            "trusted-proxies",
            t("Trusted proxies"),
            LineList(separator: " ") {
                $0
            } check: { text, t in
                AddressRange(text) == nil ? t("“\(text)” is not a network address.") : nil
            },
            hint: t(
                "One address or range on each line, such as \("10.0.0.0/8"). Each must pass on the visitor's address, as the guide describes."
            )
        )
        let seen: HTML = """
            <p class="soft">\(t.markup("The server sees you at \("<code>\(browserAddress)</code>" as HTML). If that is your load balancer's address, all visitors share one limit until you list it here."))</p>
            """
        return SettingsEditor(
            subject: settings,
            entry: SettingsEntry.settings,
            groups: [
                .init(properties: limits),
                .init(title: t("Behind a load balancer"), properties: [proxies], footer: seen),
            ]
        )
    }
}

/// A colour as `#rrggbb`, typed or picked. People copy it from a style guide, with or without `#`.
struct ColourControl: Control {
    func stored(from form: inout Form, named name: String) -> String {
        let digits = form.required(name).lowercased().utf8.drop { $0 == UInt8(ascii: "#") }
        let full = digits.count == 3 ? digits.flatMap { [$0, $0] } : Array(digits)
        if full.count != 6 || !full.allSatisfy("0123456789abcdef".utf8.contains) {
            form.reject(name, form.t("Enter a color such as \("#2257c4")."))
        }
        return "#" + String(decoding: full, as: UTF8.self)
    }

    func html(_ field: Field) -> HTML {
        var field = field
        field.attributes = #"autocomplete="off" spellcheck="false""#
        field.suffix =
            #"<input type="color" data-picks="\#(field.name)" aria-label="\#(field.form.t("Pick a color"))">"#
        return field.html
    }
}
