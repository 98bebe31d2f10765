import CaseAPI

/// Joins the pages of a customer's export into one JSON document. It has the form of a single page in
/// which every case and every attachment is whole. At most one attachment is held in memory.
package struct ExportFile: Sendable {
    /// The number of cases that have begun.
    package private(set) var caseCount: UInt64 = 0

    private var hasBegun = false
    /// The case whose lists are still open.
    private var openCase: String?
    private var isInAttachments = false
    private var isListEmpty = true
    /// The attachment that the next page may continue.
    private var pending: ExportedAttachment?
    private var bytes: [UInt8] = []

    package init() {}

    /// Returns the document's next bytes. After the last page they end it.
    package mutating func add(_ page: CustomerExport) -> [UInt8] {
        if !hasBegun {
            write("{\"customer\":", page.customer.json)
            write(",\"case_count\":\(page.caseCount),\"cases\":[")
            hasBegun = true
        }
        for exported in page.cases {
            if exported.case.idText != openCase {
                endCase()
                write(caseCount == 0 ? "\n{\"case\":" : ",\n{\"case\":", exported.case.json)
                write(",\"entries\":[")
                (openCase, isInAttachments, isListEmpty) = (exported.case.idText, false, true)
                caseCount += 1
            }
            for entry in exported.entries { writeItem(entry.json) }
            for part in exported.attachments {
                if part.offset > 0 {
                    pending?.content += part.content
                } else {
                    endAttachment()
                    pending = part
                }
            }
        }
        if page.nextPageToken.isEmpty {
            endCase()
            write("],\"next_page_token\":null}\n")
        }
        defer { bytes = [] }
        return bytes
    }

    /// Ends the list of entries if it is still open, and writes the pending attachment.
    private mutating func endAttachment() {
        if !isInAttachments {
            write("],\"attachments\":[")
            (isInAttachments, isListEmpty) = (true, true)
        }
        if let whole = pending { writeItem(whole.json) }
        pending = nil
    }

    private mutating func endCase() {
        guard openCase != nil else { return }
        endAttachment()
        write("]}")
    }

    private mutating func writeItem(_ value: JSONValue) {
        write(isListEmpty ? "\n" : ",\n", value)
        isListEmpty = false
    }

    private mutating func write(_ text: String) { bytes += text.utf8 }

    private mutating func write(_ text: String, _ value: JSONValue) {
        write(text)
        bytes += value.bytes
    }
}
