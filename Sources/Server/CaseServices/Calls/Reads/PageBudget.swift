import CaseAPI
import CaseModel

/// Tracks the remaining capacity of a page, so that the response fits into one message regardless
/// of item sizes.
struct PageBudget {
    /// The maximum estimated size of a page's items, safely below the 4 MiB message limit. The
    /// first item is always accepted.
    static let bytesMax = 3 << 20

    private let itemsMax: Int
    private(set) var items = 0
    private var bytes = 0

    init(itemsMax: Int) {
        precondition(itemsMax > 0)
        self.itemsMax = itemsMax
    }

    /// Adds an item of the given size if it fits. Returns false if the page must end before it.
    mutating func take(_ itemBytes: Int) -> Bool {
        guard items < itemsMax, items == 0 || bytes + itemBytes <= Self.bytesMax else {
            return false
        }
        items += 1
        bytes += itemBytes
        return true
    }
}

extension Entry {
    /// The estimated encoded size: the text fields plus a fixed allowance.
    var pageBytes: Int {
        var bytes = 256 + text.utf8.count + oldValue.utf8.count + newValue.utf8.count
        bytes += field.utf8.count + messageID.utf8.count + author.name.utf8.count
        for address in to + cc + bcc { bytes += 8 + address.utf8.count }
        bytes += html.utf8.count + (plainText?.utf8.count ?? 0)
        for file in attachments {
            bytes += 256 + file.fileName.utf8.count + file.contentType.utf8.count
        }
        for pair in interaction { bytes += pair.pageBytes }
        return bytes
    }
}

extension NamedValue {
    /// The estimated encoded size.
    var pageBytes: Int { 16 + name.utf8.count + value.utf8.count }
}

extension CaseRecord {
    /// The estimated encoded size: the text fields plus a fixed allowance.
    var pageBytes: Int {
        var bytes = 2_048 + title.utf8.count + (parkedReason?.utf8.count ?? 0)
        bytes += requester.name.utf8.count + requester.email.utf8.count
        for pair in fields + channelInfo {
            bytes += 16 + pair.name.utf8.count + pair.value.utf8.count
        }
        for tag in tags { bytes += 8 + tag.utf8.count }
        bytes += links.count * 32 + (satisfactionRating?.text.utf8.count ?? 0)
        bytes += senders.count * CaseLimits.nameBytesMax + (review?.comment.utf8.count ?? 0)
        bytes += escalation?.reason.utf8.count ?? 0
        if case .external(let party, let reason) = pendingReason {
            bytes += party.utf8.count + reason.utf8.count
        }
        return bytes
    }
}
