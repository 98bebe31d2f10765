/// Converts a calendar invitation (RFC 5545) to readable text.
enum CalendarText {
    /// Returns the subject, time, location and description of the first event, one per line. Empty
    /// if there is no event. `source` must already be unfolded.
    static func plain(_ source: String) -> String {
        var properties: [String: Property] = [:]
        var components: [String] = []
        let source = TextHygiene.prefix(of: source, bytesMax: IntakeLimits.textBytesMax)
        guard WorkBudget.pay(.splitByte, times: source.utf8.count) else { return "" }
        for line in source.split(whereSeparator: \.isNewline) {
            guard let property = Property(line) else { continue }
            let value = ASCII.lowercased(property.value)
            if property.name == "begin" {
                components.append(value)
            } else if property.name == "end" {
                if components.popLast() == "vevent" { break }
            } else if property.name == "method" || components.last == "vevent" {
                // Use only the event's own properties. An alarm nested in the event has a
                // description too, which must not be taken for the event's.
                if names.contains(property.name), properties[property.name] == nil {
                    properties[property.name] = property
                }
            }
        }
        return text(properties)
    }

    private static let names = ["method", "summary", "dtstart", "dtend", "location", "description"]

    private static func text(_ properties: [String: Property]) -> String {
        var lines = ["summary", "time", "location"].compactMap { name in
            name == "time" ? time(properties) : properties[name].map { unescaped($0.value) }
        }
        // Label cancellations and replies so that they do not look like invitations.
        if let method = properties["method"].map({ ASCII.lowercased($0.value) }),
            ["cancel", "reply", "counter", "declinecounter"].contains(method)
        {
            lines.insert("[\(method)]", at: 0)
        }
        if let description = properties["description"] {
            lines += ["", unescaped(description.value)]
        }
        return lines.joined(separator: "\n")
    }

    /// Formats the event's time in the invitation's own zone, such as `2026-03-05 09:00-10:00 UTC`.
    private static func time(_ properties: [String: Property]) -> String? {
        guard let start = properties["dtstart"], let (day, clock) = start.instant else {
            return nil
        }
        var text = clock.isEmpty ? day : "\(day) \(clock)"
        if let (lastDay, lastClock) = properties["dtend"]?.instant, !clock.isEmpty {
            text += lastDay == day ? "-\(lastClock)" : " - \(lastDay) \(lastClock)"
        }
        return start.zone.map { "\(text) \($0)" } ?? text
    }

    private struct Property {
        let name: String
        let parameters: Substring
        let value: Substring

        /// Parses a line such as `DTSTART;TZID=Europe/Stockholm:20260305T090000`. A colon inside
        /// quotes is not a separator.
        init?(_ line: Substring) {
            var isQuoted = false
            let colon = line.firstIndex { character in
                if character == "\"" { isQuoted.toggle() }
                return character == ":" && !isQuoted
            }
            guard let colon else { return nil }
            let head = line[..<colon]
            name = ASCII.lowercased(head.prefix { $0 != ";" })
            parameters = head.drop { $0 != ";" }
            value = line[line.index(after: colon)...]
        }

        /// The date and the time of day. The time is empty for an all-day event.
        var instant: (day: String, clock: String)? {
            let digits = value.filter(\.isNumber)
            guard digits.count >= 8 else { return nil }
            func part(_ start: Int, _ count: Int) -> Substring {
                digits.dropFirst(start).prefix(count)
            }
            let day = "\(part(0, 4))-\(part(4, 2))-\(part(6, 2))"
            return (day, digits.count >= 12 ? "\(part(8, 2)):\(part(10, 2))" : "")
        }

        var zone: String? {
            if value.hasSuffix("Z") { return "UTC" }
            return parameters.split(separator: ";")
                .first { ASCII.lowercased($0).hasPrefix("tzid=") }
                .map { String($0.dropFirst(5).filter { $0 != "\"" }) }
        }
    }

    /// Joins folded lines. Works on bytes because some programs fold in the middle of a multi-byte
    /// character.
    static func unfolded(_ bytes: [UInt8]) -> [UInt8] {
        var output: [UInt8] = []
        output.reserveCapacity(bytes.count)
        for byte in bytes {
            if byte == 32 || byte == 9, output.last == 10 {
                output.removeLast()
                if output.last == 13 { output.removeLast() }
            } else {
                output.append(byte)
            }
        }
        return output
    }

    private static func unescaped(_ value: Substring) -> String {
        var text = ""
        var isEscaped = false
        for character in value {
            if isEscaped {
                text.append(character == "n" || character == "N" ? "\n" : character)
                isEscaped = false
            } else if character == "\\" {
                isEscaped = true
            } else {
                text.append(character)
            }
        }
        return text
    }
}
