import CaseAPI
import Primitives

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

// The parts of a customer's export. Each property is a key of the JSON document: add keys, but
// never rename one.

struct ExportedCustomer: Encodable {
    struct Note: Encodable {
        let text, by: String
        let at: Date
    }

    struct Change: Encodable {
        let field, from, to, by: String
        let at: Date
    }

    let id, name, company, language: String
    let identities: [String]
    let notes: [Note]
    /// The names of the customers who were merged into this one.
    let otherNames: [String]
    let history: [Change]

    init(_ customer: Customer) {
        (id, name, company) = (customer.id, customer.name, customer.company)
        (language, identities) = (customer.language, customer.identities)
        notes = customer.notes.map { Note(text: $0.text, by: $0.by, at: $0.at) }
        otherNames = customer.merges.map(\.name).filter { !$0.isEmpty }
        history = customer.history.map {
            Change(field: $0.field, from: $0.from, to: $0.to, by: $0.by, at: $0.at)
        }
    }
}

struct ExportedValue: Encodable {
    let name, value: String

    init(_ pair: NamedValue) { (name, value) = (pair.name, pair.value) }
}

struct ExportedCase: Encodable {
    let id, title, status, queue, owner: String
    let number: UInt64
    let channel: String?
    let requester: [String: String]
    /// True if somebody else may have given the address.
    let unverified: Bool
    let createdAt: Date
    let closedAt: Date?
    let tags: [String]
    let fields, channelInfo: [ExportedValue]
    let rating: UInt8?
    let ratingText: String?

    init(_ record: Case) {
        (id, title, status) = (record.id.description, record.title, record.status.label)
        number = record.number.rawValue
        (queue, owner, channel) = (record.queue, record.owner, record.channel?.label)
        let customer = record.requester
        requester = [
            "principal": customer.principal.rawValue, "name": customer.name,
            "address": customer.address, "phone": customer.phone,
        ]
        unverified = record.isUnverified
        (createdAt, closedAt, tags) = (record.createdAt, record.closedAt, record.tags)
        fields = record.fields.map(ExportedValue.init)
        channelInfo = record.channelInfo.map(ExportedValue.init)
        (rating, ratingText) = (record.survey?.rating, record.survey?.text)
    }
}

struct ExportedEntry: Encodable {
    struct File: Encodable {
        let fileName, mediaType: String
        var base64: Data?
    }

    let number: UInt64
    let at: Date
    let actor, text: String
    let kind, role, field, from, to: String?
    let staffOnly, unverified: Bool
    let interaction: [ExportedValue]
    var attachments: [File]

    init(_ entry: CaseEntry) {
        func given(_ text: String) -> String? { text.isEmpty ? nil : text }
        (number, at, actor, text) = (entry.number, entry.at, entry.author.id, entry.shownText)
        (kind, role, staffOnly) = (entry.kind?.label, entry.role?.label, entry.staffOnly)
        (field, from, to) = (given(entry.field), given(entry.oldValue), given(entry.newValue))
        unverified = entry.isUnverified
        interaction = entry.interaction.map(ExportedValue.init)
        attachments = entry.attachments.map { File(fileName: $0.fileName, mediaType: $0.mediaType) }
    }
}
