import CaseModel
import Primitives

/// Extracts the content of a delivery report. The status fields and the returned email may be
/// separate MIME parts, or they may be inline text that is indented, quoted or wrapped.
struct ReportContent {
    /// The report's status fields and the headers of returned emails.
    private var headers: [HeaderBlock] = []
    /// The lines of the report's own text, above the returned email.
    private var words: [Substring] = []
    /// The report's subject and text, in lowercase.
    private var lowered = ""
    private var returnsMail = false
    private var isComplaint = false
    private var bytesLeft = 1_024 * 1_024

    /// The number of bytes searched in each part. The start is enough, because a returned email
    /// begins with its headers.
    private static let partBytesMax = 128 * 1_024
    /// The maximum number of header blocks to read. Some mail servers put several copies of the
    /// bounced email into one report.
    private static let headersMax = 16
    /// The maximum number of fields of one name to read. A header block rarely has more than one.
    private static let fieldsMax = 4 * headersMax

    init(_ root: MIMENode, text: String, subject: String, body: ArraySlice<UInt8>) {
        read(text, isText: true)
        lowered = words.joined(separator: "\n").lowercased()
        walk(root)
        // Search the raw body too. Some systems write the bounced email's headers where the MIME
        // part's own headers should be.
        if !returnsMail { read(body) }
        if !TextHygiene.isBlank(lowered) { lowered += "\n\(subject)" }
    }

    // MARK: Taking it apart

    private mutating func walk(_ node: MIMENode) {
        switch node {
        case .multipart(_, _, let children): for child in children { walk(child) }
        case .message(let leaf): returns(leaf.content)
        case .leaf(let leaf):
            switch leaf.mediaType {
            case "text/rfc822-headers", "message/global", "message/global-headers":
                returns(leaf.content)
            case let type where type.hasPrefix("message/rfc822"): returns(leaf.content)
            case let type where type.hasPrefix("message/") || type == "text/plain":
                if type == "message/feedback-report" { isComplaint = true }
                if type == "text/plain" { read(leaf.content[...]) } else { keepAll(leaf.content) }
            default: break
            }
        }
    }

    private mutating func returns(_ mail: [UInt8]) {
        returnsMail = true
        keep(Array(mail.prefix(Self.partBytesMax)))
        // Scan the attached email's body too. That email may be another delivery report, which in
        // turn contains the email that bounced.
        if let header = headers.last { read(mail[min(header.bodyStart, mail.count)...]) }
    }

    private mutating func keep(_ header: [UInt8]) {
        if headers.count < Self.headersMax { headers.append(HeaderBlock(parsing: header)) }
    }

    /// Parses all blocks of status fields. Blank lines separate the per-message block from the
    /// per-recipient blocks.
    private mutating func keepAll(_ fields: [UInt8]) {
        var rest = fields.prefix(Self.partBytesMax)
        // Limit the iterations as well as `headers.count`. Empty blocks are not added to `headers`,
        // so a long run of them would otherwise keep the loop going.
        for _ in 0..<Self.headersMax where !rest.isEmpty && headers.count < Self.headersMax {
            let header = HeaderBlock(parsing: Array(rest))
            rest = rest.dropFirst(max(1, header.bodyStart))
            if !header.fields.isEmpty { headers.append(header) }
        }
    }

    private mutating func read(_ bytes: ArraySlice<UInt8>) {
        guard headers.count < Self.headersMax, bytesLeft > 0 else { return }
        let part = bytes.prefix(min(bytesLeft, Self.partBytesMax))
        bytesLeft -= part.count
        // Remove CR, because Swift treats CRLF as a single character that does not equal "\n".
        let text = String(decoding: part.filter { $0 != 13 }, as: UTF8.self)
        read(GraphemeClusters.shortened(text), isText: false)
    }

    /// Finds the headers within a text.
    private mutating func read(_ text: String, isText: Bool) {
        let text = TextHygiene.prefix(of: text, bytesMax: Self.partBytesMax)
        guard WorkBudget.pay(.splitByte, times: (isText ? 4 : 1) * text.utf8.count) else { return }
        var header: [UInt8] = []
        var isBelow = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            let bare = Array(line.utf8.drop { " \t>|".utf8.contains($0) })
            let name = HeaderBlock.endOfName(in: bare[...]).map { end in
                ASCII.lowercased(String(decoding: bare[..<end], as: UTF8.self))
            }
            if header.isEmpty {
                guard let name, Self.firstFields.contains(name) else {
                    if isText, !isBelow { words.append(line) }
                    continue
                }
            } else if bare.isEmpty {
                keep(header)
                header = []
                continue
            }
            if let name, Self.mailFields.contains(name) { (returnsMail, isBelow) = (true, true) }
            // A line without a field name continues the previous field. Indent it with a space,
            // because some mail systems omit the required indentation.
            header += (name == nil ? [32] : []) + bare + [10]
        }
        if !header.isEmpty { keep(header) }
    }

    /// Header fields whose presence in an email's text indicates a bounce. A mail server includes
    /// them when it returns an email, but a person who quotes an email does not.
    private static let mailFields: Set<String> = [
        "received", "return-path", "message-id", "delivered-to", "dkim-signature", "mime-version",
    ]
    /// The fields that can start a header block embedded in text.
    private static let firstFields = mailFields.union([
        "reporting-mta", "final-recipient", "original-recipient", "action", "diagnostic-code",
        "original-message-id", "x-original-message-id", ASCII.lowercased(OutgoingMail.nameField),
    ])

    // MARK: Its words

    /// Returns the values of the first fields called `name`, which must be lowercase.
    func fields(_ name: String) -> [[UInt8]] {
        headers.flatMap { $0.all(name) }.prefix(Self.fieldsMax)
            .filter { WorkBudget.pay(.splitByte, times: $0.count) }
    }

    private func texts(_ name: String) -> [String] {
        fields(name).map { TextHygiene.line(String(decoding: $0, as: UTF8.self), bytesMax: 1_024) }
    }

    /// Whether the content has technical evidence of a report, such as a returned email or status
    /// codes.
    var hasEvidence: Bool {
        returnsMail || isComplaint || !fields("action").isEmpty || event != nil
            || words.contains { Self.hasStatus($0) && Self.hasReplyCode($0) }
    }

    /// Whether the text contains a typical bounce phrase, such as "unable to deliver". This is weak
    /// evidence, because a customer could write the same about a parcel.
    var saysFailed: Bool { Self.failures.contains { lowered.includes($0) } }

    var returnsMailOfOurs: Bool {
        returnsMail
            && fields("message-id").compactMap(MailThreading.messageID)
                .contains { OutboundMessageID(messageID: $0) != nil }
    }

    /// The Message-IDs of our own emails that appear in the report's text.
    var mailsOfOurs: [String] {
        tokens.filter { $0.contains("@") && OutboundMessageID(messageID: $0) != nil }
    }

    var outcome: MailReport.Outcome {
        if isComplaint { return .other }
        let actions = texts("action").map { $0.lowercased() }
        if actions.contains(where: { $0.hasPrefix("failed") }) { return .failed }
        if actions.contains(where: { $0.hasPrefix("delayed") }) { return .delayed }
        guard actions.isEmpty, !TextHygiene.isBlank(lowered) else { return .other }
        if let event {
            return ["Bounce": .failed, "DeliveryDelay": .delayed][event] ?? .other
        }
        return Self.warnings.contains { lowered.includes($0) } ? .delayed : .failed
    }

    /// The addresses that this delivery report may be about. Addresses in the status fields come
    /// first, then addresses in the text, then the recipients of the bounced email.
    var recipients: [String] {
        // These fields have the form `rfc822; ann@example.com`.
        let named = (texts("final-recipient") + texts("original-recipient"))
            .compactMap { $0.split(separator: ";").last }
        let fields = named.map(String.init) + texts("original-rcpt-to")
        return fields.flatMap(Self.tokens) + tokens + texts("to").flatMap(Self.tokens)
    }

    var reason: String {
        if let diagnosis = texts("diagnostic-code").first(where: { !$0.isEmpty }) {
            return diagnosis
        }
        let lines = words.filter { !TextHygiene.isBlank($0) }
        guard
            let index = lines.firstIndex(where: Self.hasStatus)
                ?? lines.firstIndex(where: { $0.contains("@") }) ?? lines.indices.first
        else { return "" }
        // Some systems write the recipient and a colon, with the reason on the next line.
        let count = lines[index].last == ":" ? 2 : 1
        let reason = lines[index...].prefix(count).joined(separator: " ")
        return TextHygiene.line(reason, bytesMax: IntakeLimits.titleBytesMax)
    }

    /// The event type of an Amazon SES JSON notification, or nil for any other report.
    private var event: String? {
        let text = words.joined()
        for name in ["notificationType", "eventType"] {
            guard let range = text.firstRange(of: name) else { continue }
            return Self.tokens(String(text[range.upperBound...].prefix(64))).first
        }
        return nil
    }

    private var tokens: [String] { words.flatMap { Self.tokens(String($0)) } }

    private static func tokens(_ text: String) -> [String] {
        text.split { $0.isWhitespace || "<>()[]{},;:\\\"'=|".contains($0) }
            // Drop the full stop after an address that ends a sentence.
            .map { $0.last == "." ? String($0.dropLast()) : String($0) }
    }

    /// Whether `line` contains an enhanced status code (RFC 3463), such as 5.1.1.
    private static func hasStatus(_ line: Substring) -> Bool {
        line.split { !$0.isNumber && $0 != "." }.contains { word in
            let parts = word.split(separator: ".", omittingEmptySubsequences: false)
            return parts.count == 3 && ["4", "5"].contains(parts[0])
                && parts.dropFirst().allSatisfy { (1...3).contains($0.count) }
        }
    }

    /// Whether `line` contains a three-digit SMTP error code, such as 550. Used to confirm that a
    /// number like 5.1.1 on the same line is a status code and not a date.
    private static func hasReplyCode(_ line: Substring) -> Bool {
        line.split { !$0.isNumber }.contains { $0.count == 3 && "45".contains($0.prefix(1)) }
    }

    /// Phrases that identify a bounce even if it has no status code and no copy of the failed email.
    /// "Can not be reached" is omitted because out-of-office replies use it.
    private static let failures = [
        "undeliverable", "not be delivered", "unable to deliver", "did not reach", "delivery fail",
        "delivery error", "failure notice", "returned mail", "rejected by", "user unknown",
        "unknown user", "no such user",
    ]
    /// Phrases that mean delivery is still being retried. A report without these and without an
    /// `Action` field is a permanent failure.
    private static let warnings = [
        "warning: ", "delayed", "still being retried", "will be retried", "keep trying",
        "will continue", "not yet been delivered",
    ]
}
