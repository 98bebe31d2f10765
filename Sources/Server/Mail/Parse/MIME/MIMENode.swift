/// An email's MIME tree as Swift values, so that the MIME library's objects stay inside `MIMEReader`.
indirect enum MIMENode {
    /// A single part without children.
    case leaf(MIMELeaf)
    /// A multipart and its children. `reportType` is set only for `multipart/report`.
    case multipart(subtype: String, reportType: String?, [MIMENode])
    /// An attached email, as raw bytes.
    case message(MIMELeaf)
}

/// An email's MIME tree, with a record of any content that was not parsed.
struct MIMEStructure {
    var root: MIMENode
    /// The number of parts skipped because of `IntakeLimits.partsMax`.
    var omittedParts = 0
    /// True if the body is shown unparsed, because parsing it would be too expensive.
    var isOpaque = false
}

/// A single MIME part, with its transfer encoding decoded.
struct MIMELeaf {
    /// The lowercase media type. Defaults to `text/plain`.
    var mediaType: String
    /// The declared charset, if any.
    var charset: String?
    /// True for `format=flowed` (RFC 3676): a line that ends with a space continues on the next
    /// line.
    var isFlowed: Bool
    /// True for `delsp=yes` (RFC 3676): the trailing space of a flowed line is not part of the
    /// text.
    var deletesSpace: Bool
    /// The lowercase Content-Disposition, such as `attachment` or `inline`.
    var disposition: String?
    /// The declared file name, decoded.
    var fileName: String?
    /// The human-readable description from Content-Description.
    var title: String?
    /// The URL in the part's Content-Location header.
    var location: String?
    /// The Content-ID, by which an HTML body shows this part inline.
    var contentID: String?
    var content: [UInt8]

    /// Whether the part is message text rather than a file.
    var isBody: Bool { isText && fileName == nil }

    /// Whether the part is text and not marked as an attachment. It may still have a file name.
    var isText: Bool {
        guard disposition != "attachment" else { return false }
        return isHTML
            || ["text/plain", "text/enriched", "text/richtext", "text/markdown", "text"]
                .contains(mediaType)
    }

    /// Creates a plain text part without any metadata.
    static func plain(_ content: [UInt8]) -> MIMELeaf {
        MIMELeaf(
            mediaType: "text/plain",
            charset: nil,
            isFlowed: false,
            deletesSpace: false,
            disposition: nil,
            fileName: nil,
            title: nil,
            location: nil,
            contentID: nil,
            content: content
        )
    }

    /// Whether the part is an invitation or another calendar entry (RFC 5545).
    var isCalendar: Bool { mediaType == "text/calendar" || mediaType == "application/ics" }

    /// Whether the part is an S/MIME message (RFC 8551). The content must be parsed to tell whether
    /// it is signed or encrypted.
    var isCryptographic: Bool {
        mediaType.hasSuffix("pkcs7-mime")
            || mediaType == "application/octet-stream"
                && ASCII.lowercased(fileName ?? "").hasSuffix(".p7m")
    }

    /// Whether the part is a whole email. Web email often sends one as an `.eml` file of no type.
    var isMail: Bool {
        mediaType == "message/rfc822" || mediaType == "message/global"
            || ASCII.lowercased(fileName ?? "").hasSuffix(".eml")
    }

    /// The part with the media type that its first bytes prove, if it is a picture or a PDF. An
    /// unnamed text stays a text unless it has binary content.
    var withTrueType: MIMELeaf {
        guard let type = MailFile.viewableType(of: content),
            !isBody || content.prefix(32).contains(0)
        else { return self }
        var leaf = self
        leaf.mediaType = type
        return leaf
    }

    var isHTML: Bool { mediaType == "text/html" || mediaType == "application/xhtml+xml" }
}
