import CaseModel
import Primitives

/// Checks that several kinds of items share. A refusal names `field`.
enum Validation {
    static func count(_ count: Int, max limit: Int, field: String) throws(SystemRefusal) {
        guard count <= limit else { throw .tooMany(field: field, limit: UInt32(limit)) }
    }

    static func size(
        _ bytes: some Collection<UInt8>,
        max limit: Int,
        field: String
    ) throws(SystemRefusal) {
        guard bytes.count <= limit else { throw .tooLong(field: field, limit: UInt32(limit)) }
    }

    /// Returns the contacts as normalized URIs, sorted and unique.
    static func contacts(
        _ texts: [String],
        max limit: Int,
        field: String
    ) throws(SystemRefusal) -> [String] {
        try count(texts.count, max: limit, field: field)
        return try texts.map { text throws(SystemRefusal) in
            guard let uri = ContactURI.normalized(text) else {
                throw .invalid(
                    field: field,
                    reason: "takes email addresses, numbers as +4681234567, and widget:name"
                )
            }
            return uri
        }.sortedOnce
    }

    /// Returns the skills, sorted and unique.
    static func skills(_ skills: [String], field: String) throws(SystemRefusal) -> [String] {
        for skill in skills { try IDText.check(skill, field: field) }
        return skills.sortedOnce
    }
}

extension SystemState {
    /// Checks that each name is that of an item. Returns the names, sorted and unique.
    func references<Item: DirectoryItem>(
        _ names: [String],
        to type: Item.Type,
        field: String
    ) throws(SystemRefusal) -> [String] {
        for name in names where item(type, named: name) == nil {
            throw .unknown(Item.directoryKind.subject.label, field: field)
        }
        return names.sortedOnce
    }
}
