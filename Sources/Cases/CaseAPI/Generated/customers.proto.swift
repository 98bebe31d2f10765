// Written by Protocol/generate from casecluster/v1/customers.proto. Do not edit.

import Primitives

/// A person who contacts the help desk, with or without a profile.
public struct Customer: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var id: String = ""
        internal var version: UInt64 = 0
        internal var name: String = ""
        internal var company: String = ""
        internal var language: String = ""
        internal var identities: [String] = []
        internal var emails: [String] = []
        internal var phones: [String] = []
        internal var notes: [CustomerNote] = []
        internal var merges: [CustomerMerge] = []
        internal var crmLink: String = ""
        internal var profileName: String = ""
        internal var history: [CustomerEvent] = []
        internal var externalID: String = ""
        internal var createdAtMs: Int64 = 0
        internal var updatedAtMs: Int64 = 0
        internal var caseCount: UInt64?
        internal var lastContactAtMs: Int64 = 0
        internal var isUnverified: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(445, self.isUnverified)
            writer.plain(444, self.lastContactAtMs)
            writer.optional(443, self.caseCount)
            writer.plain(442, self.updatedAtMs)
            writer.plain(441, self.createdAtMs)
            writer.plain(440, self.externalID)
            writer.repeated(350, self.history)
            writer.plain(320, self.profileName)
            writer.plain(11, self.crmLink)
            writer.repeated(10, self.merges)
            writer.repeated(9, self.notes)
            writer.repeated(8, self.phones)
            writer.repeated(7, self.emails)
            writer.repeated(6, self.identities)
            writer.plain(5, self.language)
            writer.plain(4, self.company)
            writer.plain(3, self.name)
            writer.plain(2, self.version)
            writer.plain(1, self.id)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.version = try reader.plain(2)
            self.name = try reader.plain(3)
            self.company = try reader.plain(4)
            self.language = try reader.plain(5)
            self.identities = try reader.repeated(6)
            self.emails = try reader.repeated(7)
            self.phones = try reader.repeated(8)
            self.notes = try reader.repeated(9)
            self.merges = try reader.repeated(10)
            self.crmLink = try reader.plain(11)
            self.profileName = try reader.plain(320)
            self.history = try reader.repeated(350)
            self.externalID = try reader.plain(440)
            self.createdAtMs = try reader.plain(441)
            self.updatedAtMs = try reader.plain(442)
            self.caseCount = try reader.optional(443)
            self.lastContactAtMs = try reader.plain(444)
            self.isUnverified = try reader.plain(445)
        }
    }

    var box: Box<Fields>

    /// Names the customer in other calls: `profile-` and 13 characters if they have a profile,
    /// otherwise their identity.
    public var id: String {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    /// The profile's version, which every change increases by one. 0 if there is no profile.
    public var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The profile's name, or else the name on the latest case.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The company.
    public var company: String {
        get { box.value.company }
        _modify { Box.makeUnique(&box); yield &box.value.company }
    }
    /// The language as a code, such as `sv` or `pt-BR`.
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// At most 16 identities, spelled as in `Requester.identity`, in the order of their addition.
    public var identities: [String] {
        get { box.value.identities }
        _modify { Box.makeUnique(&box); yield &box.value.identities }
    }
    /// The email addresses among the identities.
    public var emails: [String] {
        get { box.value.emails }
        _modify { Box.makeUnique(&box); yield &box.value.emails }
    }
    /// The phone numbers among the identities, in E.164 format.
    public var phones: [String] {
        get { box.value.phones }
        _modify { Box.makeUnique(&box); yield &box.value.phones }
    }
    /// The notes of staff, oldest first. `Search` leaves them out.
    public var notes: [CustomerNote] {
        get { box.value.notes }
        _modify { Box.makeUnique(&box); yield &box.value.notes }
    }
    /// The merges that can be undone, oldest first. `Search` leaves them out.
    public var merges: [CustomerMerge] {
        get { box.value.merges }
        _modify { Box.makeUnique(&box); yield &box.value.merges }
    }
    /// The customer's page in the CRM, by the setting `crm-link`. Null without that setting, or if the
    /// customer lacks a value that it needs.
    public var crmLink: String {
        get { box.value.crmLink }
        _modify { Box.makeUnique(&box); yield &box.value.crmLink }
    }
    /// The name that the profile itself has. Empty if `name` comes from a case.
    public var profileName: String {
        get { box.value.profileName }
        _modify { Box.makeUnique(&box); yield &box.value.profileName }
    }
    /// The profile's changes, oldest first: the latest 100, and always those that added its present
    /// identities. Only `Get` returns them.
    public var history: [CustomerEvent] {
        get { box.value.history }
        _modify { Box.makeUnique(&box); yield &box.value.history }
    }
    /// The customer's ID in another system. No two profiles have the same.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }
    /// The time at which the profile was created. Null if there is no profile.
    package var createdAtMs: Int64 {
        get { box.value.createdAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.createdAtMs }
    }
    /// The time of the profile's last change. Null if there is no profile.
    package var updatedAtMs: Int64 {
        get { box.value.updatedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.updatedAtMs }
    }
    /// The number of their cases that the caller may see, apart from deleted ones. Only `List` sets it.
    public var caseCount: UInt64? {
        get { box.value.caseCount }
        _modify { Box.makeUnique(&box); yield &box.value.caseCount }
    }
    /// The time of the last message or new case among their newest cases. Only `List` sets it.
    package var lastContactAtMs: Int64 {
        get { box.value.lastContactAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.lastContactAtMs }
    }
    /// True if there is no profile, and the email address was only typed in each of their newest cases.
    /// Only `List` sets it.
    public var isUnverified: Bool {
        get { box.value.isUnverified }
        _modify { Box.makeUnique(&box); yield &box.value.isUnverified }
    }

    public init(
    ) {
        box = Box(Fields())
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "version", 3: "name", 4: "company", 5: "language", 6: "identities", 7: "emails", 8: "phones", 9: "notes", 10: "merges", 11: "crm_link", 320: "profile_name", 350: "history", 440: "external_id", 441: "created_at", 442: "updated_at", 443: "case_count", 444: "last_contact_at", 445: "is_unverified"] }
}

/// A change of a profile.
public struct CustomerEvent: Hashable, Sendable, CallMessage {
    /// `profile` for its creation, or `name`, `company`, `language`, `external_id`, `identity`, `note` or
    /// `merge`.
    public var field: String = ""
    /// The earlier value, the removed identity, the removed note's number, or an identity that left
    /// when a merge was undone. `(erased)` stands for the identity of somebody who has been erased.
    public var oldValue: String = ""
    /// The new value, the added identity, the added note's number, or an identity that a merge added.
    public var newValue: String = ""
    /// The user who made the change.
    public var author: Author = .init()
    /// The time of the change.
    package var createdAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.createdAtMs)
        writer.unlessEmpty(4, self.author)
        writer.plain(3, self.newValue)
        writer.plain(2, self.oldValue)
        writer.plain(1, self.field)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.field = try reader.plain(1)
        self.oldValue = try reader.plain(2)
        self.newValue = try reader.plain(3)
        if let value: Author = try reader.optional(4) { self.author = value }
        self.createdAtMs = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "field", 2: "old_value", 3: "new_value", 4: "author", 6: "created_at"] }
}

/// A note about a customer. Only staff can read it.
public struct CustomerNote: Hashable, Sendable, CallMessage {
    /// Identifies the note within its profile.
    public var number: UInt64 = 0
    /// The text.
    public var text: String = ""
    /// The user who wrote the note.
    public var author: Author = .init()
    /// The time at which the note was written.
    package var createdAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.createdAtMs)
        writer.unlessEmpty(3, self.author)
        writer.plain(2, self.text)
        writer.plain(1, self.number)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.text = try reader.plain(2)
        if let value: Author = try reader.optional(3) { self.author = value }
        self.createdAtMs = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "number", 2: "text", 3: "author", 5: "created_at"] }
}

/// The record of another customer who was merged into a profile.
public struct CustomerMerge: Hashable, Sendable, CallMessage {
    /// Identifies the merge within its profile.
    public var number: UInt64 = 0
    /// The other customer's name.
    public var name: String = ""
    /// The identities that the merge added, and that undoing it removes.
    public var identities: [String] = []
    /// The user who merged.
    public var author: Author = .init()
    /// The time of the merge.
    package var createdAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.createdAtMs)
        writer.unlessEmpty(4, self.author)
        writer.repeated(3, self.identities)
        writer.plain(2, self.name)
        writer.plain(1, self.number)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.name = try reader.plain(2)
        self.identities = try reader.repeated(3)
        if let value: Author = try reader.optional(4) { self.author = value }
        self.createdAtMs = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "number", 2: "name", 3: "identities", 4: "author", 6: "created_at"] }
}

/// Selects a customer and a page of their cases.
public struct GetCustomerRequest: Hashable, Sendable, CallMessage {
    /// The customer: an ID, an email address, a phone number, or the ID of one of their cases. Give
    /// either this or `external_id`.
    public var customer: String = ""
    /// The number of cases, from 1 to 500. The default is 50.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""
    /// If true, the cases in the trash are listed too. Supervisors only.
    public var withDeleted: Bool = false
    /// Finds the customer by `Customer.external_id`. That of a profile that was merged away leads to the
    /// one that took it in.
    public var externalID: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(440, self.externalID)
        writer.plain(4, self.withDeleted)
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.customer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customer = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
        self.withDeleted = try reader.plain(4)
        self.externalID = try reader.plain(440)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customer", 2: "page_size", 3: "page_token", 4: "with_deleted", 440: "external_id"] }
}

/// A customer and a page of their cases.
public struct CustomerResponse: Hashable, Sendable, CallMessage {
    /// The customer.
    public var customer: Customer = .init()
    /// Active cases, newest first, followed by ended ones. Only those that the caller may see.
    public var cases: [Case] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The number of cases on all pages.
    public var caseCount: UInt64 = 0
    /// The number of further cases, which belong to other teams. For agents only.
    public var otherTeamsCaseCount: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(350, self.otherTeamsCaseCount)
        writer.plain(4, self.caseCount)
        writer.plain(3, self.nextPageToken)
        writer.repeated(2, self.cases)
        writer.unlessEmpty(1, self.customer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Customer = try reader.optional(1) { self.customer = value }
        self.cases = try reader.repeated(2)
        self.nextPageToken = try reader.plain(3)
        self.caseCount = try reader.plain(4)
        self.otherTeamsCaseCount = try reader.plain(350)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customer", 2: "cases", 3: "next_page_token", 4: "case_count", 350: "other_teams_case_count"] }
}

/// A search for customers.
public struct SearchCustomersRequest: Hashable, Sendable, CallMessage {
    /// The text that was typed, at most 256 bytes. Letter case and accents are ignored.
    public var query: String = ""
    /// The most customers on the page, from 1 to 50. The default is 10.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""
    /// If true, only profiles are searched, which is much cheaper. Otherwise the customers of the
    /// cases that the caller may see fill the rest of the list.
    public var profilesOnly: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.pageToken)
        writer.plain(3, self.profilesOnly)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.query)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.profilesOnly = try reader.plain(3)
        self.pageToken = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "query", 2: "page_size", 4: "page_token", 3: "profiles_only"] }
}

/// The result of a search for customers.
public struct SearchCustomersResponse: Hashable, Sendable, CallMessage {
    /// The customers, those with a profile first. All pages together have at most 200.
    public var customers: [Customer] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.customers)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customers = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customers", 2: "next_page_token"] }
}

/// Selects a page of customers.
public struct ListCustomersRequest: Hashable, Sendable, CallMessage {
    /// If set, lists only the customers that match as in `Search`, unverified ones too. A search has
    /// one page.
    public var query: String = ""
    /// The number of customers, from 1 to 100. The default is 50.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""
    /// If set, lists the profiles that were created or changed at or after this time, and then the
    /// customers without a profile whose cases were. It does not go with a search.
    package var updatedSinceMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(440, self.updatedSinceMs)
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.query)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
        self.updatedSinceMs = try reader.plain(440)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "query", 2: "page_size", 3: "page_token", 440: "updated_since"] }
}

/// A page of customers. A customer whose new case arrives between two calls moves to the first page.
/// With `updated_since`, a customer may be on several pages, and a page before the last may be empty.
public struct ListCustomersResponse: Hashable, Sendable, CallMessage {
    /// The customers, without notes, merges and history. A page before the last may have fewer than
    /// were asked for.
    public var customers: [Customer] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.customers)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customers = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customers", 2: "next_page_token"] }
}

/// Changes to a profile. They take effect together or not at all. A key that is left out keeps its
/// value.
public struct UpdateCustomerRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The customer: an ID, an email address, a phone number, or the ID of one of their cases. Leave it
    /// out to change the profile that has the `external_id`. If there is none, the call gets `not-found`.
    public var customer: String = ""
    /// The `Customer.version` that the caller last read. If the profile has another one now, the call
    /// fails with `stale-version`. Leave it out to skip the check.
    public var expectedVersion: UInt64?
    /// The name, at most 320 bytes.
    public var name: String?
    /// The company, at most 320 bytes.
    public var company: String?
    /// The language as a code, such as `sv`. Null clears it.
    public var language: String?
    /// Addresses, numbers or other identities to add. One that belongs to another profile is refused
    /// with the kind `other-customer`: merge the two instead.
    public var addIdentities: [String] = []
    /// The identities to remove. One must remain.
    public var removeIdentities: [String] = []
    /// A note to add, at most 2,000 bytes. A profile holds 50 notes.
    public var addNote: String = ""
    /// The number of a note to remove. To edit a note, remove it and add the new text.
    public var removeNote: UInt64 = 0
    /// The customer's ID in another system. One that another profile has is refused with the kind
    /// `other-customer`. So is replacing or clearing the present one, unless `customer` is the profile's
    /// present ID: a merge may have made two of your contacts one customer.
    public var externalID: String?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(440, self.externalID)
        writer.plain(10, self.removeNote)
        writer.plain(9, self.addNote)
        writer.repeated(8, self.removeIdentities)
        writer.repeated(7, self.addIdentities)
        writer.optional(6, self.language)
        writer.optional(5, self.company)
        writer.optional(4, self.name)
        writer.optional(3, self.expectedVersion)
        writer.plain(2, self.customer)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.customer = try reader.plain(2)
        self.expectedVersion = try reader.optional(3)
        self.name = try reader.optional(4)
        self.company = try reader.optional(5)
        self.language = try reader.optional(6)
        self.addIdentities = try reader.repeated(7)
        self.removeIdentities = try reader.repeated(8)
        self.addNote = try reader.plain(9)
        self.removeNote = try reader.plain(10)
        self.externalID = try reader.optional(440)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "customer", 3: "expected_version", 4: "name", 5: "company", 6: "language", 7: "add_identities", 8: "remove_identities", 9: "add_note", 10: "remove_note", 440: "external_id"] }
}

/// Two customers who are the same person.
public struct MergeCustomersRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// One customer.
    public var customer: String = ""
    /// The other customer.
    public var other: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.other)
        writer.plain(2, self.customer)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.customer = try reader.plain(2)
        self.other = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "customer", 3: "other"] }
}

/// Identifies a merge of two customers.
public struct UndoCustomerMergeRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The customer.
    public var customer: String = ""
    /// The merge's `CustomerMerge.number`. Leave it out for the latest.
    public var number: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.number)
        writer.plain(2, self.customer)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.customer = try reader.plain(2)
        self.number = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "customer", 3: "number"] }
}

/// The result of a change to a profile.
public struct CustomerReceipt: Hashable, Sendable, CallMessage {
    /// The `Customer.id` of the profile that was written.
    public var id: String = ""
    /// The profile's version after the change.
    public var version: UInt64 = 0
    /// True if the profile was already as the call asked for. It then has no new version or event.
    public var unchanged: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.unchanged)
        writer.plain(2, self.version)
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.version = try reader.plain(2)
        self.unchanged = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "version", 3: "unchanged"] }
}

/// Selects a page of a customer's export.
public struct ExportCustomerRequest: Hashable, Sendable, CallMessage {
    /// The customer: an ID, an email address, a phone number, or the ID of one of their cases.
    public var customer: String = ""
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""
    /// The most cases on the page, from 1 to 50. The default is 20. A page also ends at about 3 MiB.
    public var pageSize: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pageSize)
        writer.plain(2, self.pageToken)
        writer.plain(1, self.customer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customer = try reader.plain(1)
        self.pageToken = try reader.plain(2)
        self.pageSize = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customer", 2: "page_token", 3: "page_size"] }
}

/// A page of a customer's export.
public struct CustomerExport: Hashable, Sendable, CallMessage {
    /// The customer, as `Get` gives them.
    public var customer: Customer = .init()
    /// The number of cases on all pages.
    public var caseCount: UInt64 = 0
    /// The cases, oldest first. A case that does not fit is also the first of the next page, with the
    /// rest of its entries and attachments.
    public var cases: [ExportedCase] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.nextPageToken)
        writer.repeated(3, self.cases)
        writer.plain(2, self.caseCount)
        writer.unlessEmpty(1, self.customer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Customer = try reader.optional(1) { self.customer = value }
        self.caseCount = try reader.plain(2)
        self.cases = try reader.repeated(3)
        self.nextPageToken = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customer", 2: "case_count", 3: "cases", 4: "next_page_token"] }
}

/// A case in a customer's export.
public struct ExportedCase: Hashable, Sendable, CallMessage {
    /// The case, as `Cases/Get` gives it, but without the message of a scheduled reply.
    public var `case`: Case = .init()
    /// The case's entries, with their quoted text. A reply that is only scheduled is left out, and so are
    /// the email addresses of agents.
    public var entries: [Entry] = []
    /// The contents of the entries' attachments, except redacted ones. They follow the last entry.
    public var attachments: [ExportedAttachment] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.attachments)
        writer.repeated(2, self.entries)
        writer.unlessEmpty(1, self.case)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Case = try reader.optional(1) { self.case = value }
        self.entries = try reader.repeated(2)
        self.attachments = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case", 2: "entries", 3: "attachments"] }
}

/// The contents of an attachment, or a part of them. A page has parts of at most 1 MiB, in their order.
public struct ExportedAttachment: Hashable, Sendable, CallMessage {
    /// The entry's number.
    public var entry: UInt64 = 0
    /// The attachment's position in the entry, from 1.
    public var attachment: UInt32 = 0
    /// The attachment's name.
    public var fileName: String = ""
    /// The position of this part's first byte in the attachment.
    public var offset: UInt64 = 0
    /// The bytes.
    public var content: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.content)
        writer.plain(4, self.offset)
        writer.plain(3, self.fileName)
        writer.plain(2, self.attachment)
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.attachment = try reader.plain(2)
        self.fileName = try reader.plain(3)
        self.offset = try reader.plain(4)
        self.content = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry", 2: "attachment", 3: "file_name", 4: "offset", 5: "content"] }
}

/// Identifies the customer to erase.
public struct EraseCustomerRequest: Hashable, Sendable, CallMessage {
    /// The customer.
    public var customer: String = ""
    /// The reason, which each erased case keeps: leave names out.
    public var reason: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.customer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customer = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customer", 2: "reason"] }
}

/// The progress of erasing a customer. Backups and the mailboxes at the email provider are always
/// out of its reach.
public struct CustomerErasure: Hashable, Sendable, CallMessage {
    /// Names the customer in the next call. A case's ID no longer does once that case is erased.
    public var customer: String = ""
    /// The number of cases that were erased.
    public var erased: UInt64 = 0
    /// The number of cases that remain.
    public var remaining: UInt64 = 0
    /// True if all cases and the profile are gone. The fields below are set only then.
    public var done: Bool = false
    /// Up to 100 cases of other customers that hold one of the addresses or numbers.
    public var otherCases: [String] = []
    /// The connected mailboxes, whose folders may hold the customer's emails.
    public var mailboxes: [String] = []
    /// True if the cluster has a backup, which holds the data until its copies expire.
    public var hasBackup: Bool = false
    /// The names of the customer's users in the directory. An admin removes them.
    public var requesters: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(8, self.requesters)
        writer.plain(7, self.hasBackup)
        writer.repeated(6, self.mailboxes)
        writer.repeated(5, self.otherCases)
        writer.plain(4, self.done)
        writer.plain(3, self.remaining)
        writer.plain(2, self.erased)
        writer.plain(1, self.customer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customer = try reader.plain(1)
        self.erased = try reader.plain(2)
        self.remaining = try reader.plain(3)
        self.done = try reader.plain(4)
        self.otherCases = try reader.repeated(5)
        self.mailboxes = try reader.repeated(6)
        self.hasBackup = try reader.plain(7)
        self.requesters = try reader.repeated(8)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "customer", 2: "erased", 3: "remaining", 4: "done", 5: "other_cases", 6: "mailboxes", 7: "has_backup", 8: "requesters"] }
}

/// The methods of `casecluster.v1.Customers`.
package enum CustomersMethods {
    package static let get = ProtocolMethod<GetCustomerRequest, CustomerResponse>(path: "/casecluster.v1.Customers/Get")
    package static let search = ProtocolMethod<SearchCustomersRequest, SearchCustomersResponse>(path: "/casecluster.v1.Customers/Search")
    package static let list = ProtocolMethod<ListCustomersRequest, ListCustomersResponse>(path: "/casecluster.v1.Customers/List")
    package static let update = ProtocolMethod<UpdateCustomerRequest, CustomerReceipt>(path: "/casecluster.v1.Customers/Update")
    package static let merge = ProtocolMethod<MergeCustomersRequest, CustomerReceipt>(path: "/casecluster.v1.Customers/Merge")
    package static let undoMerge = ProtocolMethod<UndoCustomerMergeRequest, CustomerReceipt>(path: "/casecluster.v1.Customers/UndoMerge")
    package static let export = ProtocolMethod<ExportCustomerRequest, CustomerExport>(path: "/casecluster.v1.Customers/Export")
    package static let erase = ProtocolMethod<EraseCustomerRequest, CustomerErasure>(path: "/casecluster.v1.Customers/Erase")
}
