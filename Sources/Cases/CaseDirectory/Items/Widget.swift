import CaseAPI
import CaseModel
import Primitives

extension WidgetRecord: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .widget,
        plural: "widgets",
        countMax: SystemLimits.widgetsMax,
        fixedNameReason: "sites and cases refer to it: add another widget instead"
    )
    package var name: String { definition.name }
    package var queue: QueueID { QueueID(definition.queue) }

    package var withoutSecrets: Self {
        var widget = self
        widget.signingKey = []
        return widget
    }

    // Pages and response headers repeat these values, so each allows only the characters it needs.
    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard !name.isEmpty, name.utf8.allSatisfy({ $0.isOfHostLabel || $0 == UInt8(ascii: "_") })
        else {
            throw .invalid(field: "widget.name", reason: "takes a to z, digits, - and _")
        }
        if definition.queue.isEmpty { definition.queue = state.settings.defaultQueue.rawValue }
        guard state.queue(queue) != nil else {
            throw .unknown("queue", field: "widget.queue")
        }
        definition.sites = try definition.sites.map(Self.origin).sortedOnce
        guard definition.privacyLink.isEmpty || Self.isWebAddress(definition.privacyLink) else {
            throw .invalid(field: "widget.privacy_link", reason: "takes a link with https://")
        }
        let known = state.widget(name)
        generation = known?.generation ?? state.directoryVersion
        if signingKey.isEmpty {
            signingKey = known?.signingKey ?? []
            definition.keyCreatedAtMs = known?.definition.keyCreatedAtMs ?? 0
        }
    }

    private static let schemes = ["https://", "http://"]

    static func isWebAddress(_ text: String) -> Bool {
        text.utf8.allSatisfy { $0 > 0x20 && $0 != 0x7F }
            && schemes.contains { text.utf8.starts(with: $0.utf8) && text != $0 }
    }

    /// Returns `SCHEME://HOST[:PORT]` as a browser sends it. The host may begin with `*.`.
    private static func origin(_ site: String) throws(SystemRefusal) -> String {
        let text = lowercased(site).utf8
        let scheme = schemes.first { text.starts(with: $0.utf8) }
        let authority = text.dropFirst(scheme?.utf8.count ?? 0).prefix { $0 != UInt8(ascii: "/") }
        let parts = authority.split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
        var labels = parts[0].split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        // `*.com` would let nearly any site in.
        if labels.count > 2, labels[0].elementsEqual("*".utf8) { labels.removeFirst() }
        let port = parts.count == 2 ? UInt16(String(decoding: parts[1], as: UTF8.self)) : nil
        guard authority.count <= SystemLimits.addressBytesMax, parts.count == 1 || port != nil,
            labels.allSatisfy({ !$0.isEmpty && $0.allSatisfy(\.isOfHostLabel) })
        else {
            throw .invalid(
                field: "widget.sites",
                reason: "takes sites such as https://shop.example.com or https://*.example.com"
            )
        }
        let usualPort: UInt16 = scheme == "http://" ? 80 : 443
        return (scheme ?? "https://") + String(decoding: parts[0], as: UTF8.self)
            + (port.flatMap { $0 == usualPort ? nil : ":\($0)" } ?? "")
    }

    /// Changes only ASCII letters, because nodes may have different Unicode tables.
    private static func lowercased(_ text: String) -> String {
        String(
            decoding: text.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 },
            as: UTF8.self
        )
    }
}

extension UInt8 {
    /// True for a lower-case ASCII letter, a digit or `-`.
    fileprivate var isOfHostLabel: Bool {
        (0x61...0x7A).contains(self) || (0x30...0x39).contains(self) || self == 0x2D
    }
}

extension SystemState {
    /// All widgets, sorted by name.
    package var widgets: [WidgetRecord] { widgetTable.sorted }

    package func widget(_ name: String) -> WidgetRecord? { widgetTable[TextKey(name)] }
}
