/// Chooses the name under which an attachment is shown and saved.
package enum FileName {
    /// Returns the last path component of `name`, without anything that could disguise its
    /// extension: invisible characters, runs of blanks, and trailing dots, which Windows drops. A
    /// long name loses its middle, not its extension. The result may be empty.
    package static func safe(_ name: String) -> String {
        let last =
            name.unicodeScalars.split { $0 == "/" || $0 == "\\" }.last ?? "".unicodeScalars[...]
        var scalars = String.UnicodeScalarView()
        for scalar in last {
            // The blank Braille pattern and the Hangul fillers look like blanks.
            if [0x2800, 0x115F, 0x1160, 0x3164, 0xFFA0].contains(scalar.value) {
                scalars.append(" ")
            } else if scalar.isASCII || !scalar.properties.isDefaultIgnorableCodePoint {
                scalars.append(scalar)
            }
        }
        var bytes = Array(TextHygiene.line(String(scalars), bytesMax: .max).utf8)
        while bytes.last == UInt8(ascii: ".") || bytes.last == 32 { bytes.removeLast() }
        let dot = bytes.suffix(endingBytesMax).lastIndex(of: UInt8(ascii: ".")) ?? bytes.count
        let ending = String(decoding: bytes[dot...], as: UTF8.self)
        let stem = String(decoding: bytes[..<dot], as: UTF8.self)
        return TextHygiene.line(stem, bytesMax: IntakeLimits.nameBytesMax - ending.utf8.count)
            + ending
    }

    private static let endingBytesMax = 24

    /// Returns the declared name. If there is none, builds one from the part's description,
    /// location, subject or `number`. Adds the media type's extension to a name that has none.
    static func of(_ leaf: MIMELeaf, number: Int) -> String {
        let ending = FileEnding.byType[leaf.mediaType].map { ".\($0)" } ?? ""
        let name = safe(leaf.fileName ?? "")
        if !name.isEmpty {
            let isBare = !name.utf8.contains(UInt8(ascii: ".")) && leaf.mediaType != "text/plain"
            return isBare ? safe(name + ending) : name
        }
        let title = safe(withoutSlashes(leaf.title ?? ""))
        if title.contains(where: { $0.isLetter || $0.isNumber }) {
            return FileEnding.isThere(in: title) ? title : safe(title + ending)
        }
        if let location = leaf.location.map(safe), FileEnding.isThere(in: location) {
            return location
        }
        if leaf.isMail {
            let subject = HeaderBlock(parsing: leaf.content).first("subject").map {
                safe(withoutSlashes(EncodedWords.decode($0)))
            }
            if let subject, !subject.isEmpty { return safe("\(subject).eml") }
        }
        return leaf.isCalendar ? "invite.ics" : "attachment-\(number)\(ending)"
    }

    private static func withoutSlashes(_ text: String) -> String {
        let bytes = text.utf8.map { $0 == 47 || $0 == 92 ? UInt8(ascii: "-") : $0 }
        return String(decoding: bytes, as: UTF8.self)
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
        "audio/x-wav": "wav", "image/avif": "avif", "image/bmp": "bmp", "image/gif": "gif",
        "image/heic": "heic",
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
