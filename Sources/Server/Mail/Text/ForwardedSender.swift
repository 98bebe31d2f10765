/// The sender and subject of an email that is forwarded inside another one.
package struct ForwardedSender: Equatable, Sendable {
    /// The number of bytes that are searched. A forwarded email begins below a short remark.
    private static let searchedBytesMax = 32 << 10
    /// The length of the longest line that can be a header field, in bytes.
    private static let lineBytesMax = 600
    /// The number of lines after "From:" in which the other fields of its header block stand.
    private static let blockLines = 8

    package var address: String
    /// Empty if the header block gives none.
    package var name: String
    /// Empty if the header block gives none.
    package var subject: String

    /// Finds the first quoted header block whose sender is not in the help desk's domains. Returns
    /// nil if there is none, or if neither `subject` nor `text` says that the email is a forward.
    package init?(subject: String, text: String, centre: MailSetup) {
        let lines = text.utf8.prefix(Self.searchedBytesMax).split(separator: UInt8(ascii: "\n"))
            .filter { $0.count <= Self.lineBytesMax }
            .map { String(decoding: $0, as: UTF8.self).drop { $0 == ">" || $0 == " " } }
        guard
            lines.contains(where: History.isForwarded)
                || QuotePhrases.isForwardSubject(subject, text: lines.joined(separator: "\n"))
        else { return nil }
        let fields = lines.map(QuotePhrases.field)
        for index in lines.indices where fields[index] == .from {
            let block = lines.indices.dropFirst(index + 1).prefix(Self.blockLines)
            let from = Self.value(of: lines[index])
            guard block.contains(where: { fields[$0] != nil }),
                let word = from.split(whereSeparator: " <>[]():;,\"".contains)
                    .last(where: { $0.contains("@") }),
                let address = MailAddresses.normalised(String(word), needsDomain: true),
                !centre.isOwnDomain(of: address)
            else { continue }
            let name = from.prefix { !"<[(".contains($0) }.filter { $0 != "\"" }
            let topic = block.first { fields[$0] == .subject }.map { Self.value(of: lines[$0]) }
            self.address = address
            self.name =
                name.contains("@")
                ? "" : TextHygiene.line(name, bytesMax: IntakeLimits.nameBytesMax)
            self.subject = TextHygiene.line(topic ?? "", bytesMax: IntakeLimits.nameBytesMax)
            return
        }
        return nil
    }

    /// Returns the text after a field's name, without the asterisks that mark bold text.
    private static func value(of line: Substring) -> String {
        line.drop { $0 != ":" && $0 != "：" }.dropFirst().filter { $0 != "*" }
    }
}
