import Primitives

/// The text format in which a case stores a web chat. Each message is a line such as `[12:01:05]
/// Anna (visitor): Hej!`, with the time in UTC.
///
/// Continuation lines are indented and parentheses are removed from names, so a visitor cannot fake
/// another speaker's line.
package enum ChatTranscript {
    /// The roles in a chat. The raw values appear in transcripts.
    package enum Author: String, CaseIterable, Sendable {
        case visitor, agent, bot

        fileprivate var mark: String { " (\(rawValue)): " }
    }

    /// One chat message.
    package struct Line: Hashable, Sendable {
        /// Milliseconds since midnight, UTC.
        package var timeOfDay: Int64
        package var name: String
        package var speaker: Author
        package var text: String
    }

    /// Formats one message for a transcript.
    package static func line(
        at: Timestamp,
        _ name: String,
        _ speaker: Author,
        _ text: String
    ) -> String {
        let time = at.description.dropFirst(11).prefix(8)
        let name = String(name.map { "()".contains($0) ? " " : $0 })
        let text = text.split(separator: "\n", omittingEmptySubsequences: false)
            .joined(separator: "\n  ")
        return "[\(time)] \(name)\(speaker.mark)\(text)"
    }

    /// Parses a transcript written by `line`. Text before the first message is ignored.
    package static func lines(of text: String) -> [Line] {
        var lines: [Line] = []
        let newline = UInt8(ascii: "\n")
        for part in text.utf8.split(separator: newline, omittingEmptySubsequences: false) {
            if let line = Line(Array(part)) {
                lines.append(line)
            } else if let last = lines.indices.last {
                let rest = part.starts(with: "  ".utf8) ? part.dropFirst(2) : part
                lines[last].text += "\n" + String(decoding: rest, as: UTF8.self)
            }
        }
        return lines
    }

    /// Whether the transcript contains a message from the visitor.
    package static func hasVisitor(in text: String) -> Bool {
        lines(of: text).contains { $0.speaker == .visitor }
    }
}

extension ChatTranscript.Line {
    /// The length of the `[12:01:05] ` prefix.
    private static let timeBytes = 11

    /// Parses a transcript line byte by byte. Parsing by `Character` would be unsafe: if the
    /// message starts with a combining accent, Swift merges the accent with the preceding
    /// separator, which then no longer matches.
    fileprivate init?(_ line: [UInt8]) {
        guard line.count > Self.timeBytes, line[0] == UInt8(ascii: "["),
            line[9] == UInt8(ascii: "]"), line[10] == UInt8(ascii: " "),
            let bracket = line[Self.timeBytes...].firstIndex(of: UInt8(ascii: "("))
        else { return nil }
        let time = line[1..<9].split(separator: UInt8(ascii: ":"))
            .compactMap { Int64(String(decoding: $0, as: UTF8.self)) }
        let rest = line[bracket...]
        guard time.count == 3,
            let speaker = ChatTranscript.Author.allCases.first(where: {
                rest.starts(with: $0.mark.utf8.dropFirst())
            })
        else { return nil }
        timeOfDay = ((time[0] * 60 + time[1]) * 60 + time[2]) * 1_000
        name = String(decoding: line[Self.timeBytes..<bracket].dropLast(), as: UTF8.self)
        self.speaker = speaker
        text = String(decoding: rest.dropFirst(speaker.mark.utf8.count - 1), as: UTF8.self)
    }
}
