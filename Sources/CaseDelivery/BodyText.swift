import ClusterPrimitives

/// Extracts the text and the attachments, including attached mails, from a MIME tree.
struct BodyText {
    private(set) var text = ""
    private(set) var attachments: [MailAttachment] = []

    /// The first text part that has a file name. It becomes the message if there is no other body
    /// text.
    private var namedText = ""
    private var signedDepth = 0
    private var markupBytesLeft = IntakeLimits.markupBytesMax
    private var tagsLeft = IntakeLimits.tagsMax

    /// The attachments' bytes, by digest.
    private(set) var files: [SHA256Digest: [UInt8]] = [:]
    /// Maps each Content-ID to an index in `attachments`.
    private var pictures: [String: Int] = [:]
    private var hasSeveralTexts = false
    private var pages: [(source: String, text: String)] = []

    init(_ root: MIMENode) {
        text = TextHygiene.multiline(body(of: root))
        if text.isEmpty { text = TextHygiene.multiline(namedText) }
    }

    /// Returns the sanitized HTML body, with the quoted history after `newText` collapsed. Returns
    /// nil if showing the HTML instead of the plain text would hide any content.
    func html(newText: String) -> String? {
        guard pages.count == 1, !hasSeveralTexts,
            Wording(text).isContained(in: Wording(pages[0].text))
        else {
            return nil
        }
        let isWhole = newText.utf8.count >= text.utf8.count
        guard isWhole || text.utf8.starts(with: newText.utf8) else { return nil }
        return HTMLText.clean(
            pages[0].source,
            with: CleanHTML(pictures: pictures, newText: isWhole ? nil : newText)
        )
    }

    /// Returns the text to show for `node`, and adds any files in it to `attachments`.
    private mutating func body(of node: MIMENode) -> String {
        switch node {
        case .leaf(let leaf):
            if leaf.isCryptographic, let text = signedText(of: leaf) { return text }
            guard !leaf.isBody else { return text(of: leaf) }
            attach(leaf)
            if leaf.mediaType == "text/calendar" { return text(of: leaf) }
            if leaf.isText || leaf.isCalendar, TextHygiene.isBlank(namedText) {
                namedText = text(of: leaf)
            }
            return ""
        case .message(let leaf):
            attach(leaf)
            return ""
        case .multipart(let subtype, _, let children):
            switch subtype {
            case "alternative": return alternative(children)
            case "related", "signed", "report", "appledouble":
                return firstAndFiles(children)
            default:
                let texts = children.map { body(of: $0) }
                if texts.count(where: { !TextHygiene.isBlank($0) }) > 1 { hasSeveralTexts = true }
                return texts.filter { !TextHygiene.isBlank($0) }.joined(separator: "\n\n")
            }
        }
    }

    /// Returns the text inside a signed part. Nil if the part is encrypted or signatures are nested
    /// too deeply.
    private mutating func signedText(of leaf: MIMELeaf) -> String? {
        guard signedDepth < IntakeLimits.signedDepthMax,
            let content = SignedMail.content(of: leaf.content)
        else { return nil }
        signedDepth += 1
        defer { signedDepth -= 1 }
        let headers = HeaderBlock(parsing: content)
        let inner = MIMEReader.read(headers: headers, body: content[headers.bodyStart...])
        return body(of: inner.root)
    }

    /// Chooses the text of a `multipart/alternative`. Uses the plain text if it matches the HTML,
    /// and the HTML if the plain text is only a placeholder. Uses both if their content differs.
    /// For a calendar invitation, adds the subject, time and location.
    private mutating func alternative(_ children: [MIMENode]) -> String {
        var plain = ""
        var page = ""
        var other = ""
        for child in children {
            let text = body(of: child)
            guard !TextHygiene.isBlank(text) else { continue }
            switch child {
            case .leaf(let leaf) where leaf.isCalendar: if other.isEmpty { other = text }
            case .leaf(let leaf) where !leaf.isHTML: if plain.isEmpty { plain = text }
            default: if page.isEmpty { page = text }
            }
        }
        let text: String
        if plain.isEmpty || page.isEmpty {
            text = plain + page
        } else {
            switch Wording(plain).relation(to: Wording(page)) {
            case .same: text = plain
            case .stub: text = page
            case .other: text = plain + "\n\n" + page
            }
        }
        // If the mail has a calendar invitation (`other`) as well as text, keep only the
        // invitation's first paragraph. The rest is its description, which repeats the text.
        let facts =
            text.isEmpty ? nil : other.firstRange(of: "\n\n").map { other[..<$0.lowerBound] }
        return [String(facts ?? other[...]), text].filter { !$0.isEmpty }.joined(separator: "\n\n")
    }

    /// Treats the first part as the message and the others as attachments, such as images, a
    /// signature or a report's details.
    private mutating func firstAndFiles(_ children: [MIMENode]) -> String {
        guard let first = children.first else { return "" }
        let text = body(of: first)
        for child in children.dropFirst() {
            switch child {
            case .leaf(let leaf), .message(let leaf):
                attach(leaf)
            case .multipart:
                _ = body(of: child)
            }
        }
        return text
    }

    private mutating func attach(_ leaf: MIMELeaf) {
        guard attachments.count < IntakeLimits.attachmentsMax else { return }
        let digest = SHA256Digest(hashing: leaf.content)
        files[digest] = leaf.content
        if let id = leaf.contentID, pictures.count < IntakeLimits.inlinePicturesMax {
            pictures[id] = attachments.count
        }
        attachments.append(
            MailAttachment(
                fileName: fileName(of: leaf),
                mediaType: leaf.mediaType,
                byteCount: leaf.content.count,
                digest: digest
            )
        )
    }

    /// Returns the last component of the declared file name, to prevent path traversal. If there is
    /// no name, builds one from the part's description and media type.
    private func fileName(of leaf: MIMELeaf) -> String {
        let given = leaf.fileName ?? ""
        let last = given.split(whereSeparator: { $0 == "/" || $0 == "\\" }).last ?? ""
        let name = TextHygiene.line(String(last), bytesMax: IntakeLimits.nameBytesMax)
        if !name.isEmpty, name != ".", name != ".." { return name }
        let ending = FileEnding.byType[leaf.mediaType].map { ".\($0)" } ?? ""
        let title = TextHygiene.line(
            (leaf.title ?? "").filter { $0 != "/" && $0 != "\\" },
            bytesMax: IntakeLimits.nameBytesMax - 8
        )
        if title.contains(where: { $0.isLetter || $0.isNumber }) {
            return FileEnding.isThere(in: title) ? title : title + ending
        }
        if let location = leaf.location.flatMap({ $0.split(separator: "/").last }),
            FileEnding.isThere(in: String(location))
        {
            return TextHygiene.line(String(location), bytesMax: IntakeLimits.nameBytesMax)
        }
        if leaf.mediaType == "message/rfc822" {
            let subject = HeaderBlock(parsing: leaf.content).first("subject").map {
                EncodedWords.decode($0)
            }
            let safe = (subject ?? "").filter { $0 != "/" && $0 != "\\" }
            let line = TextHygiene.line(safe, bytesMax: IntakeLimits.nameBytesMax - 4)
            if !line.isEmpty { return "\(line).eml" }
        }
        if leaf.isCalendar { return "invite.ics" }
        return "attachment-\(attachments.count + 1)\(ending)"
    }

    private mutating func text(of leaf: MIMELeaf) -> String {
        var leaf = leaf
        let limit = leaf.isHTML ? markupBytesLeft : IntakeLimits.plainBytesMax
        if leaf.content.count > limit { leaf.content = Array(leaf.content.prefix(limit)) }
        if leaf.isCalendar {
            var unfolded = leaf
            unfolded.content = CalendarText.unfolded(leaf.content)
            return CalendarText.plain(Self.decoded(unfolded))
        }
        if leaf.isHTML {
            markupBytesLeft -= leaf.content.count
            let source = Self.decoded(leaf)
            let text = HTMLText.plain(source, tagsLeft: &tagsLeft)
            if leaf.isBody { pages.append((source, text)) }
            return text
        }
        let text = SignedMail.withoutArmour(Self.decoded(leaf))
        return leaf.isFlowed ? FlowedText.joined(text, deletesSpace: leaf.deletesSpace) : text
    }

    private static func decoded(_ leaf: MIMELeaf) -> String {
        let charset =
            leaf.charset ?? (leaf.isHTML ? HTMLText.declaredCharsets(in: leaf.content).first : nil)
        return CharsetDecoder.decode(leaf.content, charset: charset)
    }
}

/// The words and adjacent word pairs of a text. Used to check whether two texts have the same
/// content, in any language.
private struct Wording {
    /// The number of leading bytes of each text to compare. It is generous, because a mail's HTML
    /// version may be longer than its plain text.
    private static let bytesMax = 64 * 1_024

    private let words: [String]

    init(_ text: String) {
        var words: [String] = []
        var word = ""
        // Ignore URLs, because two different texts can contain the same URL.
        let text = TextHygiene.prefix(of: text, bytesMax: Self.bytesMax)
            .split(whereSeparator: \.isWhitespace)
            .filter { !$0.contains("://") && !$0.contains("www.") }.joined(separator: " ")
        for scalar in text.unicodeScalars {
            // Chinese and Japanese have no spaces between words, so treat each character as a word.
            let standsAlone = scalar.value >= 0x2E80
            if !word.isEmpty, standsAlone || !Self.isInWord(scalar) {
                words.append(word.lowercased())
                word = ""
            }
            if Self.isInWord(scalar) { word.unicodeScalars.append(scalar) }
        }
        if !word.isEmpty { words.append(word.lowercased()) }
        self.words = words
    }

    private static func isInWord(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isAlphabetic || scalar.properties.numericType != nil
    }

    private var pairs: [String] { zip(words, words.dropFirst()).map { "\($0) \($1)" } }

    /// Whether the mail's HTML version (`page`) contains at least 95% of this plain text's words.
    /// Ignores the markers that mail programs add to plain text for lists, images and links.
    func isContained(in page: Wording) -> Bool {
        let known = Set(page.words + ["image", "cid", "mailto", "png", "jpg"])
        return words.count { !known.contains($0) && UInt8($0) == nil } * 20 <= words.count
    }

    enum Relation {
        /// The plain text has the same content as the HTML.
        case same
        /// The plain text holds only part of the HTML version's content, or only a notice that the
        /// mail is in HTML.
        case stub
        /// The plain text and the HTML each have content that the other lacks.
        case other
    }

    func relation(to page: Wording) -> Relation {
        let own = words.count > 1 ? pairs : words
        let theirs = words.count > 1 ? page.pairs : page.words
        guard !own.isEmpty, !theirs.isEmpty else { return theirs.isEmpty ? .same : .stub }
        let ownInPage = own.count(where: Set(theirs).contains) * 100 / own.count
        let pageInOwn = theirs.count(where: Set(own).contains) * 100 / theirs.count
        // Treat the plain text as a stub if it is only a part of the HTML version. For example, it
        // may hold just the footer that a mail gateway added.
        if ownInPage >= 90, pageInOwn < 80 { return .stub }
        if max(ownInPage, pageInOwn) >= 50 { return .same }
        let isNotice = words.contains { $0 == "html" || $0 == "mime" }
        return isNotice || page.words.count * 2 >= words.count ? .stub : .other
    }
}

/// File name extensions for media types.
enum FileEnding {
    static let byType = [
        "application/gzip": "gz", "application/json": "json", "application/msword": "doc",
        "application/ogg": "ogg", "application/pdf": "pdf", "application/pgp-signature": "asc",
        "application/pkcs7-mime": "p7m", "application/pkcs7-signature": "p7s",
        "application/rtf": "rtf", "application/vnd.ms-excel": "xls",
        "application/vnd.ms-outlook": "msg", "application/vnd.ms-powerpoint": "ppt",
        "application/vnd.oasis.opendocument.spreadsheet": "ods",
        "application/vnd.oasis.opendocument.text": "odt",
        "application/vnd.openxmlformats-officedocument.presentationml.presentation": "pptx",
        "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": "xlsx",
        "application/vnd.openxmlformats-officedocument.wordprocessingml.document": "docx",
        "application/x-pkcs7-mime": "p7m", "application/x-pkcs7-signature": "p7s",
        "application/xml": "xml", "application/zip": "zip", "audio/amr": "amr",
        "audio/mp4": "m4a", "audio/mpeg": "mp3", "audio/ogg": "ogg", "audio/wav": "wav",
        "audio/x-m4a": "m4a",
        "audio/x-wav": "wav", "image/bmp": "bmp", "image/gif": "gif", "image/heic": "heic",
        "image/jpeg": "jpg", "image/jpg": "jpg", "image/pjpeg": "jpg", "image/png": "png",
        "image/svg+xml": "svg",
        "image/tiff": "tif", "image/webp": "webp", "message/rfc822": "eml", "text/calendar": "ics",
        "text/csv": "csv", "text/html": "html", "text/plain": "txt", "text/vcard": "vcf",
        "text/x-vcard": "vcf", "text/xml": "xml", "video/3gpp": "3gp", "video/mp4": "mp4",
        "video/quicktime": "mov", "video/webm": "webm",
    ]

    static func isThere(in name: String) -> Bool {
        guard let last = name.split(separator: ".").dropFirst().last else { return false }
        return (2...5).contains(last.count) && last.first?.isLetter == true
            && last.allSatisfy { $0.isLetter || $0.isNumber }
    }
}

/// Decodes `format=flowed` (RFC 3676): a line that ends with a space continues on the next line of
/// the same quote depth.
enum FlowedText {
    static func joined(_ text: String, deletesSpace: Bool) -> String {
        // Return the text unchanged if it far exceeds the storage limit, because processing each
        // line is expensive.
        guard text.utf8.count <= 4 * IntakeLimits.textBytesMax else { return text }
        var lines: [String] = []
        var openDepth: Int?
        let source = text.utf8.split(separator: 10, omittingEmptySubsequences: false)
        for raw in source {
            let line = raw.last == 13 ? raw.dropLast() : raw
            let depth = line.prefix { $0 == UInt8(ascii: ">") }.count
            var content = line.dropFirst(depth)
            if content.first == 32 { content = content.dropFirst() }  // Undo space-stuffing.
            let isSignature = content.elementsEqual("-- ".utf8)
            let flows = content.last == 32 && !isSignature
            var piece = String(decoding: content, as: UTF8.self)
            if flows, deletesSpace { piece.removeLast() }
            if let openDepth, openDepth == depth, !isSignature, let last = lines.indices.last {
                lines[last] += piece
            } else {
                let mark = depth > 0 ? String(repeating: ">", count: depth) + " " : ""
                lines.append(mark + piece)
            }
            openDepth = flows ? depth : nil
        }
        return lines.joined(separator: "\n")
    }
}
