import CaseClient
import Hummingbird
import WebPages

extension DeskRoutes {
    func addWidgets(to router: DeskRouter) {
        post(router, "\(SettingsSection.chat.path)/key", .chat) { calls, data, form in
            let name = try Self.found(data.widget).name
            // A reload of the page with the new key must not replace a key that a site now uses.
            guard data.widget.map({ "\($0.keyMadeAtMs)" }) == form["replaces"] else {
                return .redirect(to: data.url(of: .chat, named: name))
            }
            let key = try await client.directory.newSigningKey(for: name, options: calls.options)
            let data = try await calls.load(data)
            let page = WidgetPage(data: data, widget: try Self.found(data.widget), newKey: key)
            return html(page.page.html())
        }
    }
}
