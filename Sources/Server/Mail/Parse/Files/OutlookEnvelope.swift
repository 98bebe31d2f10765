/// Reads `winmail.dat`, in which Outlook wraps an email's attachments and sometimes its text.
///
/// libytnef is not used: its time grows with the square of the number of attachments (more than
/// 30 s for 1 MB), and it prints to standard output. Source: [MS-OXTNEF], section 2.1.3.
struct OutlookEnvelope {
    /// The attachments.
    private(set) var files: [MIMELeaf] = []
    /// The text, as HTML or plain. Nil if there is none, or only RTF.
    private(set) var body: MIMELeaf?
    /// False if the envelope is damaged, or has more than this type reads.
    private(set) var isComplete = false
    private var charset: String?

    private static let signature: [UInt8] = [0x78, 0x9F, 0x3E, 0x22]

    /// Returns nil if `bytes` has another format.
    init?(_ bytes: [UInt8]) {
        guard bytes.starts(with: Self.signature),
            WorkBudget.pay(.scannedByte, times: bytes.count / 4)
        else { return nil }
        var cursor = ByteCursor(bytes.dropFirst(6))
        var isIntact = true
        // Exchange may append a line break.
        while cursor.rest.count > 2 {
            guard files.count <= IntakeLimits.attachmentsMax, WorkBudget.pay(.tag),
                cursor.take(1) != nil, let name = cursor.number(), let count = cursor.number(),
                let value = cursor.take(count), cursor.take(2) != nil
            else { return }
            if !read(attribute: name & 0xFFFF, value) { isIntact = false }
        }
        isComplete = isIntact
    }

    private mutating func read(attribute: Int, _ value: ArraySlice<UInt8>) -> Bool {
        switch attribute {
        case 0x9007:  // attOemCodepage
            var cursor = ByteCursor(value)
            charset = cursor.number().map { $0 == 65_001 ? "utf-8" : "cp\($0)" }
        case 0x9002:  // attAttachRendData, which begins an attachment
            var file = MIMELeaf.plain([])
            (file.mediaType, file.disposition) = ("application/octet-stream", "attachment")
            files.append(file)
        case 0x8010: change { [name = text(value)] in $0.fileName = $0.fileName ?? name }
        case 0x800F: change { $0.content = Array(value) }
        case 0x800C: body = body ?? .plain(Array(text(value).utf8))
        case 0x9003, 0x9005: return readProperties(value)
        default: break
        }
        return true
    }

    private mutating func readProperties(_ list: ArraySlice<UInt8>) -> Bool {
        var cursor = ByteCursor(list)
        guard let count = cursor.number() else { return false }
        for _ in 0..<count {
            guard let type = cursor.number(bytes: 2), let id = cursor.number(bytes: 2) else {
                return false
            }
            if id >= 0x8000 {
                guard cursor.take(16) != nil, let kind = cursor.number(),
                    let size = cursor.number(),
                    kind == 0 || cursor.take((size + 3) & ~3) != nil
                else { return false }
            }
            let fixedBytes = Self.fixedBytes[type & 0xFFF]
            guard let values = fixedBytes == nil || type & 0x1000 != 0 ? cursor.number() : 1 else {
                return false
            }
            for _ in 0..<values {
                guard WorkBudget.pay(.tag), let size = fixedBytes ?? cursor.number(),
                    let value = cursor.take((size + 3) & ~3)
                else { return false }
                read(property: id, type: type, value.prefix(size))
            }
        }
        return true
    }

    /// The sizes of the property types that have no length field.
    private static let fixedBytes = [
        2: 4, 3: 4, 4: 4, 5: 8, 6: 8, 7: 8, 0xA: 4, 0xB: 4, 0x14: 8, 0x40: 8, 0x48: 16,
    ]

    private mutating func read(property: Int, type: Int, _ value: ArraySlice<UInt8>) {
        let isWide = type == 0x1F
        switch property {
        case 0x3707: change { [name = text(value, isWide: isWide)] in $0.fileName = name }
        case 0x3712: change { [id = text(value, isWide: isWide)] in $0.contentID = id }
        // An attached message begins with the 16 bytes of its interface's ID.
        case 0x3701: change { $0.content = Array(value.dropFirst(type == 0xD ? 16 : 0)) }
        case 0x1000: body = body ?? .plain(Array(text(value, isWide: isWide).utf8))
        case 0x1013:
            body = .plain(isWide ? Array(text(value, isWide: true).utf8) : Array(value))
            body?.mediaType = "text/html"
        default: break
        }
    }

    private mutating func change(_ edit: (inout MIMELeaf) -> Void) {
        if let last = files.indices.last { edit(&files[last]) }
    }

    private func text(_ value: ArraySlice<UInt8>, isWide: Bool = false) -> String {
        let text = CharsetDecoder.decode(Array(value), charset: isWide ? "utf-16le" : charset)
        return String(decoding: text.utf8.prefix { $0 != 0 }, as: UTF8.self)
    }
}
