import CaseAPI
import CaseDirectory
import CaseJSON
import CaseLabels
import Primitives
import Translations

/// The bodies of an event, one for each `WebhookFormat`.
extension WebhookEvent {
    private static let titleScalarsMax = 120

    /// Writes `text`, which needs the directory's language and public URL.
    mutating func describe(_ state: SystemState) {
        guard let data else { return }
        let t = Language.named(state.settings.language) ?? .english
        let kind = WebhookEventType(rawValue: type)
        let triggers = data.triggers.map { Self.inert($0) }.joined(separator: ", ")
        let headline = triggers.isEmpty ? kind?.title(t) ?? type : triggers
        guard let record = data.case else {
            let customer = data.customer.map { $0.name.isEmpty ? $0.id : $0.name }
            text = "\(headline): \(customer.map { Self.inert($0) } ?? data.number.description)"
            return
        }
        let status = kind == .statusChanged ? data.status.map { " (\(t.word(for: $0)))" } : nil
        // Without a public URL, the case's is one that only the node's own network reaches.
        let link = state.settings.publicURL.isEmpty ? "" : " \(record.url)"
        text = "\(headline)\(status ?? ""): “\(Self.inert(record.title))” \(data.number)\(link)"
    }

    func body(as format: WebhookFormat, _ t: Language) -> [UInt8] {
        switch format {
        case .json: wholeJSON.bytes
        case .text: (["text": text] as JSONValue).bytes
        case .teams: teamsMessage(t).bytes
        }
    }

    /// The one JSON, in which `previous` keeps only the keys that changed.
    private var wholeJSON: JSONValue {
        guard let keys = data?.previous?.keys else { return json }
        return json.changing("data") { $0.changing("previous") { $0.keeping(keys) } }
    }

    /// The message that a workflow's trigger "When a Teams webhook request is received" takes.
    /// Source: adaptivecards.io, schema 1.4.
    private func teamsMessage(_ t: Language) -> JSONValue {
        var (line, actions) = (text, [JSONValue]())
        if let url = data?.case?.url, text.hasSuffix(" \(url)") {
            line.removeLast(url.count + 1)
            let title: String = t("Open case")
            let open: JSONValue = ["type": "Action.OpenUrl", "title": title, "url": url]
            actions = [open]
        }
        // Unlike a TextBlock, a TextRun has no Markdown. It still expands {{DATE()}} and {{TIME()}}.
        line = line.unicodeScalars.map { $0 == "{" ? "{\u{200B}" : String($0) }.joined()
        let run: JSONValue = ["type": "TextRun", "text": line]
        let block: JSONValue = ["type": "RichTextBlock", "inlines": JSONValue.array([run])]
        let card: JSONValue = [
            "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
            "type": "AdaptiveCard", "version": "1.4",
            "body": JSONValue.array([block]), "actions": JSONValue.array(actions),
        ]
        let attachment: JSONValue = [
            "contentType": "application/vnd.microsoft.card.adaptive",
            "contentUrl": JSONValue.null, "content": card,
        ]
        return ["type": "message", "attachments": JSONValue.array([attachment])]
    }

    /// Customers write titles and names. In a chat room, one must not call everybody or disguise a
    /// link.
    private static func inert(_ title: String) -> String {
        let replacements: [Unicode.Scalar: String] = [
            "<": "‹", ">": "›", "[": "(", "]": ")", "“": "'", "”": "'", "@": "@\u{200B}",
        ]
        let shown = title.unicodeScalars.prefix(titleScalarsMax).map {
            replacements[$0]
                ?? ($0.properties.isWhitespace || $0.properties.isBidiControl ? " " : String($0))
        }
        return shown.joined() + (title.unicodeScalars.count > titleScalarsMax ? "…" : "")
    }
}

extension JSONValue {
    fileprivate func changing(_ name: String, _ change: (JSONValue) -> JSONValue) -> JSONValue {
        .object(members.map { $0.name == name ? Member(name, change($0.value)) : $0 })
    }

    /// Keeps the members that the paths name, such as `status` and `requester.name`.
    fileprivate func keeping(_ paths: [String]) -> JSONValue {
        var kept: [Member] = []
        for member in members {
            let prefix = member.name + "."
            let inner = paths.filter { $0.hasPrefix(prefix) }.map {
                String($0.dropFirst(prefix.count))
            }
            if paths.contains(member.name) {
                kept.append(member)
            } else if !inner.isEmpty {
                kept.append(Member(member.name, member.value.keeping(inner)))
            }
        }
        return .object(kept)
    }
}
