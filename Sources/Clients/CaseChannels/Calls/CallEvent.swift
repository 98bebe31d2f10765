import Foundation
import Hummingbird
import NIOCore
import WebPages

/// An event of a phone system, in the dialect of sipgate.io and of Zammad's generic CTI.
package struct CallEvent: Sendable {
    /// The limit of a request without a file. Real events have a few hundred bytes.
    static let bytesMax = 16 << 10
    /// The cluster's limit for a name. A longer value is cut, because no call is refused for it.
    private static let valueBytesMax = 320

    /// `newCall`, `answer`, `hangup` or `voicemail`, unless the event is ignored or has a problem.
    package var name: String { self["event"] }
    package var from: String { self["from"] }
    package var to: String { self["to"] }
    /// The extension or name of the person who answered.
    package var answerer: String { first("answeringNumber", "user", "user[]") }

    private var fields: [String: String] = [:]
    var voicemail: FormPart?

    /// Decodes a URL-encoded, multipart or JSON body. Of a repeated field, the first value counts.
    /// - Throws: 400 if the body is malformed, or 413 if it is too long for an event without a file.
    init(_ body: ByteBuffer, contentType: String) throws {
        let isSmall = body.readableBytes <= Self.bytesMax
        guard isSmall || FormPart.isMultipart(contentType) else {
            throw HTTPError(.contentTooLarge)
        }
        // Some phone systems can't set the content type.
        if isSmall, body.readableBytesView.first(where: { $0 > 32 }) == UInt8(ascii: "{") {
            for (name, value) in try Self.object(in: body) { take(name, value.text) }
            return
        }
        for part in try FormPart.all(in: body, contentType: contentType) {
            if part.name == "file" {
                voicemail = voicemail ?? part
            } else {
                let start = part.content.readableBytesView.prefix(Self.bytesMax)
                take(part.name, String(decoding: start, as: UTF8.self))
            }
        }
        if name != "voicemail" { voicemail = nil }
    }

    /// An event of which nothing could be read.
    init() {}

    /// The reason why the event can't be filed, for the author of the phone system's setup.
    var problem: String? {
        guard ["newCall", "answer", "hangup", "voicemail", "dtmf"].contains(name) else {
            return "event: must be newCall, answer, hangup or voicemail"
        }
        guard !callID.isEmpty, callID.utf8.allSatisfy({ (33...126).contains($0) }) else {
            return "callId: is required, in visible ASCII characters"
        }
        guard direction != nil else { return "direction: must be in or out" }
        guard name != "voicemail" || (voicemail?.content.readableBytes ?? 0) > 0 else {
            return "file: is required, as a part of multipart/form-data"
        }
        return nil
    }

    /// True for the events that say nothing about the call's outcome. sipgate reports its voicemail
    /// box as an answer, and a forwarded call as a hangup, after which it rings elsewhere.
    var isIgnored: Bool {
        name == "dtmf" || name == "answer" && self["user"].lowercased() == "voicemail"
            || name == "hangup" && self["cause"] == "forwarded"
    }

    /// A text that the events of one customer's calls share, as far as the events show the customer.
    var customerKey: String {
        let number = direction == "outbound" ? to : from
        let digits = String(number.filter(\.isNumber).suffix(7))
        return digits.isEmpty ? callID : digits
    }

    /// Returns the event as a call record of `Protocol/Specs/intake.md`. The cluster reads the numbers.
    func record(receivedAt: Date) throws -> [UInt8] {
        // On an incoming call that still rings, `user[]` lists everybody whose phone rings.
        let knowsAgent = name == "answer" || direction == "outbound"
        let record: [String: String] = [
            "callID": callID, "event": name, "direction": direction ?? "",
            "at": receivedAt.formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true)),
            "callerNumber": from, "dialledNumber": to, "callerName": self["callerName"],
            "answeringNumber": self["answeringNumber"], "cause": self["cause"],
            "legID": self["callId"],
            "agent": knowsAgent ? first("user", "user[]") : "",
            "fileName": Self.cut(voicemail?.fileName ?? ""),
            "mediaType": Self.cut(voicemail?.mediaType ?? ""),
        ]
        return Array(try JSONEncoder().encode(record.filter { !$0.value.isEmpty }))
    }

    /// sipgate gives each leg of a transferred call a new ID, and names the first in `origCallId`.
    private var callID: String { first("origCallId", "callId") }

    private var direction: String? {
        switch self["direction"].lowercased() {
        case "", "in", "inbound": "inbound"
        case "out", "outbound": "outbound"
        case "internal": "internal"
        default: nil
        }
    }

    private subscript(name: String) -> String { fields[name] ?? "" }

    private func first(_ names: String...) -> String {
        names.map { self[$0] }.first { !$0.isEmpty } ?? ""
    }

    /// Keeps only the known fields, so that an event that waits needs little memory.
    private mutating func take(_ name: String, _ value: String) {
        let known = [
            "event", "callId", "origCallId", "from", "to", "direction", "answeringNumber", "cause",
            "user", "user[]", "callerName",
        ]
        guard known.contains(name), fields[name] == nil else { return }
        fields[name] = Self.cut(value).trimmingCharacters(in: .whitespacesAndNewlines)
    }

    private static func cut(_ text: String) -> String {
        var bytes = 0
        let kept = text.unicodeScalars.prefix {
            bytes += UTF8.width($0)
            return bytes <= valueBytesMax
        }
        return String(kept)
    }

    private static func object(in body: ByteBuffer) throws -> [String: Value] {
        do {
            return try JSONDecoder().decode(
                [String: Value].self,
                from: Data(body.readableBytesView)
            )
        } catch {
            throw HTTPError(.badRequest, message: "the body is not a JSON object")
        }
    }

    /// A JSON value as text. Phone systems send IDs and extensions as numbers, and users as lists.
    private struct Value: Decodable {
        let text: String

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            // Each failure only means another type. A required field that stays empty is refused.
            text =
                (try? value.decode(String.self)) ?? (try? value.decode(Decimal.self))?.description
                ?? (try? value.decode([String].self))?.first ?? ""
        }
    }
}
