// Written by Protocol/generate from casecluster/node/queries.proto. Do not edit.

import CaseAPI
import CaseCoordinator
import CaseModel
import CaseStore
import Primitives

/// One query. Its response holds either a QueryFailure (field 1) or the result (field 2). The
/// comment beside each query names the result type.
enum ShardQuestion {
    static let members: [UInt64: any ShardQuery.Type] = [
        1: GetCase.self,
        2: GetHistory.self,
        3: VerifyCase.self,
        4: GetOriginalEmail.self,
        5: ListCases.self,
        6: CountCases.self,
        8: ReadRecord.self,
        330: ReadNumbered.self,
        331: ReadNumbers.self,
        9: ReadKey.self,
        10: ReadClaim.self,
        170: ReadImported.self,
        171: ReadImportedProfile.self,
        11: ReadContactLines.self,
        12: ReadLatestMail.self,
        13: ListRejectedEmails.self,
        14: ReadFeed.self,
        15: ReadFeedBounds.self,
        16: ReadOutboundMessage.self,
        17: ListOutbox.self,
        18: ReadDispatch.self,
        193: ReadReport.self,
        215: ReadCounted.self,
        20: GetAttachment.self,
        21: ReadSecretKeys.self,
        22: CountHeld.self,
        82: ReadSuspendedSize.self,
        95: PassHint.self,
        110: ReadCreation.self,
        160: ReadLatestVersions.self,
        111: ReadImageChunk.self,
        112: ReadImagesSize.self,
        140: ReadFilePart.self,
        142: ReadOriginal.self,
        143: ReadFileUsage.self,
        144: UsesObject.self,
        146: ListObjects.self,
        141: CheckReplica.self,
        145: FindWords.self,
        130: ReadCustomer.self,
        131: ReadProfile.self,
        132: FindProfiles.self,
        226: ListProfiles.self,
        440: ListUpdatedProfiles.self,
        227: ReadNewestCases.self,
        127: SearchTexts.self,
        125: SearchParts.self,
        126: ReadHits.self,
        190: CountAssisted.self,
        191: ListAssisted.self,
        192: ReadOpenQuestions.self,
        240: ReadNotifications.self,
        155: ReadTriggerChanges.self,
        156: ReadDueCases.self,
        241: ReadWebhookEvent.self,
        242: ReadLatestErasure.self
    ]
}

extension GetCase { static let fieldNumber: UInt64 = 1 }
extension GetHistory { static let fieldNumber: UInt64 = 2 }
extension VerifyCase { static let fieldNumber: UInt64 = 3 }
extension GetOriginalEmail { static let fieldNumber: UInt64 = 4 }
extension ListCases { static let fieldNumber: UInt64 = 5 }
extension CountCases { static let fieldNumber: UInt64 = 6 }
extension ReadRecord { static let fieldNumber: UInt64 = 8 }
extension ReadNumbered { static let fieldNumber: UInt64 = 330 }
extension ReadNumbers { static let fieldNumber: UInt64 = 331 }
extension ReadKey { static let fieldNumber: UInt64 = 9 }
extension ReadClaim { static let fieldNumber: UInt64 = 10 }
extension ReadImported { static let fieldNumber: UInt64 = 170 }
extension ReadImportedProfile { static let fieldNumber: UInt64 = 171 }
extension ReadContactLines { static let fieldNumber: UInt64 = 11 }
extension ReadLatestMail { static let fieldNumber: UInt64 = 12 }
extension ListRejectedEmails { static let fieldNumber: UInt64 = 13 }
extension ReadFeed { static let fieldNumber: UInt64 = 14 }
extension ReadFeedBounds { static let fieldNumber: UInt64 = 15 }
extension ReadOutboundMessage { static let fieldNumber: UInt64 = 16 }
extension ListOutbox { static let fieldNumber: UInt64 = 17 }
extension ReadDispatch { static let fieldNumber: UInt64 = 18 }
extension ReadReport { static let fieldNumber: UInt64 = 193 }
extension ReadCounted { static let fieldNumber: UInt64 = 215 }
extension GetAttachment { static let fieldNumber: UInt64 = 20 }
extension ReadSecretKeys { static let fieldNumber: UInt64 = 21 }
extension CountHeld { static let fieldNumber: UInt64 = 22 }
extension ReadSuspendedSize { static let fieldNumber: UInt64 = 82 }
extension PassHint { static let fieldNumber: UInt64 = 95 }
extension ReadCreation { static let fieldNumber: UInt64 = 110 }
extension ReadLatestVersions { static let fieldNumber: UInt64 = 160 }
extension ReadImageChunk { static let fieldNumber: UInt64 = 111 }
extension ReadImagesSize { static let fieldNumber: UInt64 = 112 }
extension ReadFilePart { static let fieldNumber: UInt64 = 140 }
extension ReadOriginal { static let fieldNumber: UInt64 = 142 }
extension ReadFileUsage { static let fieldNumber: UInt64 = 143 }
extension UsesObject { static let fieldNumber: UInt64 = 144 }
extension ListObjects { static let fieldNumber: UInt64 = 146 }
extension CheckReplica { static let fieldNumber: UInt64 = 141 }
extension FindWords { static let fieldNumber: UInt64 = 145 }
extension ReadCustomer { static let fieldNumber: UInt64 = 130 }
extension ReadProfile { static let fieldNumber: UInt64 = 131 }
extension FindProfiles { static let fieldNumber: UInt64 = 132 }
extension ListProfiles { static let fieldNumber: UInt64 = 226 }
extension ListUpdatedProfiles { static let fieldNumber: UInt64 = 440 }
extension ReadNewestCases { static let fieldNumber: UInt64 = 227 }
extension SearchTexts { static let fieldNumber: UInt64 = 127 }
extension SearchParts { static let fieldNumber: UInt64 = 125 }
extension ReadHits { static let fieldNumber: UInt64 = 126 }
extension CountAssisted { static let fieldNumber: UInt64 = 190 }
extension ListAssisted { static let fieldNumber: UInt64 = 191 }
extension ReadOpenQuestions { static let fieldNumber: UInt64 = 192 }
extension ReadNotifications { static let fieldNumber: UInt64 = 240 }
extension ReadTriggerChanges { static let fieldNumber: UInt64 = 155 }
extension ReadDueCases { static let fieldNumber: UInt64 = 156 }
extension ReadWebhookEvent { static let fieldNumber: UInt64 = 241 }
extension ReadLatestErasure { static let fieldNumber: UInt64 = 242 }

/// The error that the client receives instead of a result.
package struct QueryFailure: Hashable, Sendable, ProtoMessage {
    /// gRPC's status code.
    package var code: Int
    package var message: String
    package var detail: ErrorDetail

    package init(
        code: Int,
        message: String = "",
        detail: ErrorDetail
    ) {
        self.code = code
        self.message = message
        self.detail = detail
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.detail)
        writer.plain(2, self.message)
        writer.plain(1, self.code)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.code = try reader.plain(1)
        self.message = try reader.plain(2)
        self.detail = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.code == right.code else { return false }
        guard left.message.hasSameBytes(as: right.message) else { return false }
        guard left.detail == right.detail else { return false }
        return true
    }
}

package struct GetCase: Hashable, Sendable, ProtoMessage {
    package var caller: Actor
    package var id: CaseID
    package var request: GetRequest

    package init(
        caller: Actor,
        id: CaseID,
        request: GetRequest
    ) {
        self.caller = caller
        self.id = id
        self.request = request
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.request)
        writer.plain(2, self.id)
        writer.plain(1, self.caller)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caller = try reader.plain(1)
        self.id = try reader.plain(2)
        self.request = try reader.plain(3)
    }
}

package struct GetHistory: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var caller: Actor
        internal var id: CaseID
        internal var request: ListEntriesRequest

        internal init(
            caller: Actor,
            id: CaseID,
            request: ListEntriesRequest
        ) {
            self.caller = caller
            self.id = id
            self.request = request
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(3, self.request)
            writer.plain(2, self.id)
            writer.plain(1, self.caller)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caller = try reader.plain(1)
            self.id = try reader.plain(2)
            self.request = try reader.plain(3)
        }
    }

    var box: Box<Fields>

    package var caller: Actor {
        get { box.value.caller }
        _modify { Box.makeUnique(&box); yield &box.value.caller }
    }
    package var id: CaseID {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    package var request: ListEntriesRequest {
        get { box.value.request }
        _modify { Box.makeUnique(&box); yield &box.value.request }
    }

    package init(
        caller: Actor,
        id: CaseID,
        request: ListEntriesRequest
    ) {
        box = Box(Fields(caller: caller, id: id, request: request))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

package struct VerifyCase: Hashable, Sendable, ProtoMessage {
    package var caller: Actor
    package var id: CaseID
    package var request: VerifyCaseAuditLogRequest

    package init(
        caller: Actor,
        id: CaseID,
        request: VerifyCaseAuditLogRequest
    ) {
        self.caller = caller
        self.id = id
        self.request = request
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.request)
        writer.plain(2, self.id)
        writer.plain(1, self.caller)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caller = try reader.plain(1)
        self.id = try reader.plain(2)
        self.request = try reader.plain(3)
    }
}

package struct GetOriginalEmail: Hashable, Sendable, ProtoMessage {
    package var caller: Actor
    package var id: CaseID
    package var request: GetOriginalEmailRequest

    package init(
        caller: Actor,
        id: CaseID,
        request: GetOriginalEmailRequest
    ) {
        self.caller = caller
        self.id = id
        self.request = request
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.request)
        writer.plain(2, self.id)
        writer.plain(1, self.caller)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caller = try reader.plain(1)
        self.id = try reader.plain(2)
        self.request = try reader.plain(3)
    }
}

/// Finds the words to redact in the next few entries of a case. The caller has checked the rights.
package struct FindWords: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        package var entries: [EntryPlaces]
        /// See `v1.RedactionPreview` for these three.
        package var places: UInt32
        package var originals: UInt32
        package var excerpts: [RedactionExcerpt]
        /// The next query's `after`, or 0 at the end of the history.
        package var next: UInt64
        /// The raw messages that the asking node must fetch and search.
        package var moved: [FindWords.Moved]

        package init(
            entries: [EntryPlaces] = [],
            places: UInt32 = 0,
            originals: UInt32 = 0,
            excerpts: [RedactionExcerpt] = [],
            next: UInt64 = 0,
            moved: [FindWords.Moved] = []
        ) {
            self.entries = entries
            self.places = places
            self.originals = originals
            self.excerpts = excerpts
            self.next = next
            self.moved = moved
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(6, self.moved)
            writer.plain(5, self.next)
            writer.repeated(4, self.excerpts)
            writer.plain(3, self.originals)
            writer.plain(2, self.places)
            writer.repeated(1, self.entries)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.entries = try reader.repeated(1)
            self.places = try reader.plain(2)
            self.originals = try reader.plain(3)
            self.excerpts = try reader.repeated(4)
            self.next = try reader.plain(5)
            self.moved = try reader.repeated(6)
        }
    }

    package struct Moved: Hashable, Sendable, ProtoMessage {
        /// The result if the message has the words.
        package var places: EntryPlaces
        package var object: StoredObject
        package var isEmail: Bool

        package init(
            places: EntryPlaces,
            object: StoredObject,
            isEmail: Bool = false
        ) {
            self.places = places
            self.object = object
            self.isEmail = isEmail
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(3, self.isEmail)
            writer.plain(2, self.object)
            writer.plain(1, self.places)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.places = try reader.plain(1)
            self.object = try reader.plain(2)
            self.isEmail = try reader.plain(3)
        }
    }

    package var id: CaseID
    package var words: [String]
    /// The number of the last entry that has been searched.
    package var after: UInt64

    package init(
        id: CaseID,
        words: [String] = [],
        after: UInt64 = 0
    ) {
        self.id = id
        self.words = words
        self.after = after
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.after)
        writer.repeated(2, self.words)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.words = try reader.repeated(2)
        self.after = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.words.hasSameBytes(as: right.words) else { return false }
        guard left.after == right.after else { return false }
        return true
    }
}

/// Reads one shard's part of a case list.
package struct ListCases: Hashable, Sendable, ProtoMessage {
    package var query: CaseQuery
    package var search: ListSearch?

    package init(
        _ query: CaseQuery,
        search: ListSearch? = nil
    ) {
        self.query = query
        self.search = search
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(380, self.search)
        writer.plain(1, self.query)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
        self.search = try reader.optional(380)
    }
}

/// Reads a shard's profiles that have one of the identities, and its part of their cases. One query
/// does both, so that opening a case costs no extra round when its customer has no profile.
package struct ReadCustomer: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        /// Oldest first. Only the first has its notes, because no other can be the one that counts.
        package var profiles: [ProfileRecord]
        package var cases: CasePage

        package init(
            profiles: [ProfileRecord] = [],
            cases: CasePage
        ) {
            self.profiles = profiles
            self.cases = cases
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.cases)
            writer.repeated(1, self.profiles)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.profiles = try reader.repeated(1)
            self.cases = try reader.plain(2)
        }
    }

    package var identities: [UserID]
    package var cases: CaseQuery?

    package init(
        identities: [UserID] = [],
        cases: CaseQuery? = nil
    ) {
        self.identities = identities
        self.cases = cases
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.cases)
        writer.repeated(1, self.identities)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.identities = try reader.repeated(1)
        self.cases = try reader.optional(2)
    }
}

/// Reads a case's latest changes, in ascending order, to test a trigger.
package struct ReadLatestVersions: Hashable, Sendable, ProtoMessage {
    /// Always set.
    package var id: CaseID?
    /// The number of the last entry to read, so that the changes end where the caller's record does.
    package var lastEntry: UInt64

    package init(
        id: CaseID? = nil,
        lastEntry: UInt64 = 0
    ) {
        self.id = id
        self.lastEntry = lastEntry
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.lastEntry)
        writer.optional(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.optional(1)
        self.lastEntry = try reader.plain(2)
    }
}

/// Reads a case as it was created, to test a trigger. There is no answer for an erased case, or for
/// one that triggers do not run on.
package struct ReadCreation: Hashable, Sendable, ProtoMessage {
    package struct Creation: Hashable, Sendable, ProtoMessage {
        /// The case, in the queue that it had before any trigger acted.
        package var new: NewCase
        /// In a chat that began without a topic, the triggers that have acted so far.
        package var triggerNames: [String]
        /// Set in place of the raw email if that has moved. The asking node fetches it.
        package var original: StoredObject?

        package init(
            new: NewCase,
            triggerNames: [String] = [],
            original: StoredObject? = nil
        ) {
            self.new = new
            self.triggerNames = triggerNames
            self.original = original
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(155, self.triggerNames)
            writer.optional(2, self.original)
            writer.plain(1, self.new)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.new = try reader.plain(1)
            self.original = try reader.optional(2)
            self.triggerNames = try reader.repeated(155)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.new == right.new else { return false }
            guard left.triggerNames.hasSameBytes(as: right.triggerNames) else { return false }
            guard left.original == right.original else { return false }
            return true
        }
    }

    /// Always set.
    package var id: CaseID?
    /// True to include the raw email.
    package var withRaw: Bool

    package init(
        id: CaseID? = nil,
        withRaw: Bool = false
    ) {
        self.id = id
        self.withRaw = withRaw
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.withRaw)
        writer.optional(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.optional(1)
        self.withRaw = try reader.plain(2)
    }
}

package struct ReadProfile: Hashable, Sendable, ProtoMessage {
    /// Always set.
    package var id: CaseID?

    package init(
        id: CaseID? = nil
    ) {
        self.id = id
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.optional(1)
    }
}

/// Finds a shard's profiles by the beginnings of their words. The results have no notes.
package struct FindProfiles: Hashable, Sendable, ProtoMessage {
    package var words: String
    package var limit: Int
    /// True to look for whole words in the notes instead.
    package var inNotes: Bool

    package init(
        words: String = "",
        limit: Int,
        inNotes: Bool = false
    ) {
        self.words = words
        self.limit = limit
        self.inNotes = inNotes
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.inNotes)
        writer.plain(2, self.limit)
        writer.plain(1, self.words)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.words = try reader.plain(1)
        self.limit = try reader.plain(2)
        self.inNotes = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.words.hasSameBytes(as: right.words) else { return false }
        guard left.limit == right.limit else { return false }
        guard left.inNotes == right.inNotes else { return false }
        return true
    }
}

/// Lists a shard's profiles, newest first. The results have no notes.
package struct ListProfiles: Hashable, Sendable, ProtoMessage {
    /// Only IDs below this number are listed.
    package var below: Int64
    package var limit: Int

    package init(
        below: Int64 = 0,
        limit: Int
    ) {
        self.below = below
        self.limit = limit
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.limit)
        writer.plain(1, self.below)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.below = try reader.plain(1)
        self.limit = try reader.plain(2)
    }
}

/// Lists a shard's profiles by their last change and then their ID. The results have no notes.
package struct ListUpdatedProfiles: Hashable, Sendable, ProtoMessage {
    /// Only profiles after this time and ID are listed.
    package var afterTime: Int64
    package var afterID: Int64
    package var limit: Int

    package init(
        afterTime: Int64 = 0,
        afterID: Int64 = 0,
        limit: Int
    ) {
        self.afterTime = afterTime
        self.afterID = afterID
        self.limit = limit
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.limit)
        writer.plain(2, self.afterID)
        writer.plain(1, self.afterTime)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.afterTime = try reader.plain(1)
        self.afterID = try reader.plain(2)
        self.limit = try reader.plain(3)
    }
}

/// Reads a shard's part of several customers' cases. Each query names the requesters of one.
package struct ReadNewestCases: Hashable, Sendable, ProtoMessage {
    /// The result of one query.
    package struct Cases: Hashable, Sendable, ProtoMessage {
        package var count: UInt64
        /// The first page.
        package var newest: [ReadNewestCases.Contact]

        package init(
            count: UInt64 = 0,
            newest: [ReadNewestCases.Contact] = []
        ) {
            self.count = count
            self.newest = newest
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(2, self.newest)
            writer.plain(1, self.count)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.count = try reader.plain(1)
            self.newest = try reader.repeated(2)
        }
    }

    /// The facts of a case that a list of customers needs.
    package struct Contact: Hashable, Sendable, ProtoMessage {
        package var id: CaseID
        /// Empty if the customer has no name on this case.
        package var name: String
        package var isUnverified: Bool
        /// The time of the last message, or else of the creation.
        package var at: Timestamp

        package init(
            id: CaseID,
            name: String = "",
            isUnverified: Bool = false,
            at: Timestamp
        ) {
            self.id = id
            self.name = name
            self.isUnverified = isUnverified
            self.at = at
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(4, self.at)
            writer.plain(3, self.isUnverified)
            writer.plain(2, self.name)
            writer.plain(1, self.id)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.name = try reader.plain(2)
            self.isUnverified = try reader.plain(3)
            self.at = try reader.plain(4)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.id == right.id else { return false }
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.isUnverified == right.isUnverified else { return false }
            guard left.at == right.at else { return false }
            return true
        }
    }

    package var queries: [CaseQuery]

    package init(
        _ queries: [CaseQuery] = []
    ) {
        self.queries = queries
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.queries)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queries = try reader.repeated(1)
    }
}

/// Asks one shard's index for a page of a full-text search.
package struct SearchTexts: Hashable, Sendable, ProtoMessage {
    package var query: TextQuery

    package init(
        _ query: TextQuery
    ) {
        self.query = query
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.query)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
    }
}

/// Finds parts of words in the titles and customers of one shard's latest cases.
package struct SearchParts: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        package var page: TextPage
        /// True if the shard has more cases than were scanned.
        package var isLimited: Bool

        package init(
            page: TextPage,
            isLimited: Bool = false
        ) {
            self.page = page
            self.isLimited = isLimited
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.isLimited)
            writer.plain(1, self.page)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.page = try reader.plain(1)
            self.isLimited = try reader.plain(2)
        }
    }

    /// The filters, the cursor and the page size. The terms are ignored.
    package var query: TextQuery
    package var words: SubstringFilter
    /// The maximum number of cases to scan.
    package var textsMax: Int

    package init(
        query: TextQuery,
        words: SubstringFilter,
        textsMax: Int
    ) {
        self.query = query
        self.words = words
        self.textsMax = textsMax
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.textsMax)
        writer.plain(2, self.words)
        writer.plain(1, self.query)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
        self.words = try reader.plain(2)
        self.textsMax = try reader.plain(3)
    }
}

/// Reads the cases that a search has found in one shard, with their passages. Leaves out a case
/// that the caller may not see, or that has neither all `terms` nor all `words`.
package struct ReadHits: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        package var hits: [SearchHit]
        /// The first of `ids` that was not read, because the work of one read is limited.
        package var unread: CaseID?

        package init(
            hits: [SearchHit] = [],
            unread: CaseID? = nil
        ) {
            self.hits = hits
            self.unread = unread
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.optional(2, self.unread)
            writer.repeated(1, self.hits)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.hits = try reader.repeated(1)
            self.unread = try reader.optional(2)
        }
    }

    package var caller: Actor
    package var ids: [CaseID]
    package var terms: [SearchTerm]
    package var words: SubstringFilter?
    /// A case with one of these terms is left out too.
    package var excluded: [SearchTerm]

    package init(
        caller: Actor,
        ids: [CaseID] = [],
        terms: [SearchTerm] = [],
        words: SubstringFilter? = nil,
        excluded: [SearchTerm] = []
    ) {
        self.caller = caller
        self.ids = ids
        self.terms = terms
        self.words = words
        self.excluded = excluded
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(5, self.excluded)
        writer.optional(4, self.words)
        writer.repeated(3, self.terms)
        writer.repeated(2, self.ids)
        writer.plain(1, self.caller)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caller = try reader.plain(1)
        self.ids = try reader.repeated(2)
        self.terms = try reader.repeated(3)
        self.words = try reader.optional(4)
        self.excluded = try reader.repeated(5)
    }
}

/// Counts the cases in one shard that match each query.
package struct CountCases: Hashable, Sendable, ProtoMessage {
    package var queries: [CaseQuery]
    /// Lists that have a search. Their counts follow those of `queries`.
    package var searches: [ListCases]

    package init(
        _ queries: [CaseQuery] = [],
        searches: [ListCases] = []
    ) {
        self.queries = queries
        self.searches = searches
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(380, self.searches)
        writer.repeated(1, self.queries)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queries = try reader.repeated(1)
        self.searches = try reader.repeated(380)
    }
}

/// Reads the case with a number, if the caller may.
package struct ReadNumbered: Hashable, Sendable, ProtoMessage {
    package var caller: Actor
    package var number: CaseNumber

    package init(
        caller: Actor,
        number: CaseNumber
    ) {
        self.caller = caller
        self.number = number
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.number)
        writer.plain(1, self.caller)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caller = try reader.plain(1)
        self.number = try reader.plain(2)
    }
}

/// Reads the numbers of cases, in the order of `ids`. An unknown case has 0.
package struct ReadNumbers: Hashable, Sendable, ProtoMessage {
    package var ids: [CaseID]

    package init(
        ids: [CaseID] = []
    ) {
        self.ids = ids
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.ids)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.ids = try reader.repeated(1)
    }
}

package struct ReadRecord: Hashable, Sendable, ProtoMessage {
    package var id: CaseID

    package init(
        _ id: CaseID
    ) {
        self.id = id
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
    }
}

/// Reads a part of a stored file, to repair another replica, or for the shard of a merge's target.
package struct ReadFilePart: Hashable, Sendable, ProtoMessage {
    package var part: FilePart

    package init(
        _ part: FilePart
    ) {
        self.part = part
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.part)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.part = try reader.plain(1)
    }
}

/// Reads an entry's raw message. The caller has checked the rights.
package struct ReadOriginal: Hashable, Sendable, ProtoMessage {
    package var id: CaseID
    package var entry: UInt64

    package init(
        id: CaseID,
        entry: UInt64 = 0
    ) {
        self.id = id
        self.entry = entry
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.entry)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.entry = try reader.plain(2)
    }
}

/// Reads the space that the shard's files take.
package struct ReadFileUsage: Hashable, Sendable, ProtoMessage {
    package init(
    ) {
    }

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// Reads the next page of the names of the shard's objects. It is empty at the end.
package struct ListObjects: Hashable, Sendable, ProtoMessage {
    package var after: [UInt8]

    package init(
        after: [UInt8] = []
    ) {
        self.after = after
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.after)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.after = try reader.plain(1)
    }
}

package struct ObjectNames: Hashable, Sendable, ProtoMessage {
    package var names: [[UInt8]]

    package init(
        names: [[UInt8]] = []
    ) {
        self.names = names
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.names)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.names = try reader.repeated(1)
    }
}

/// Asks whether a file of the shard is in the object with this name.
package struct UsesObject: Hashable, Sendable, ProtoMessage {
    package var name: [UInt8]

    package init(
        _ name: [UInt8] = []
    ) {
        self.name = name
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.name)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
    }
}

/// Reads a chunk of an article's image. It finds no other file, whatever its digest.
package struct ReadImageChunk: Hashable, Sendable, ProtoMessage {
    package var file: SHA256Digest
    package var number: UInt32

    package init(
        file: SHA256Digest,
        number: UInt32 = 0
    ) {
        self.file = file
        self.number = number
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.number)
        writer.plain(1, self.file)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.file = try reader.plain(1)
        self.number = try reader.plain(2)
    }
}

/// Reads the number of bytes that the shard's images of articles count as.
package struct ReadImagesSize: Hashable, Sendable, ProtoMessage {
    package init(
    ) {
    }

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// Checks the responding node's own replica of a group, which may be the system group.
package struct CheckReplica: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        /// The replica's applied index.
        package var index: LogIndex
        /// Nil if the replica is at another index, or can't be read.
        package var checksum: SHA256Digest?
        package var files: [DamagedFile]
        /// The error, if the store is too damaged to be read.
        package var failure: String

        package init(
            index: LogIndex = .zero,
            checksum: SHA256Digest? = nil,
            files: [DamagedFile] = [],
            failure: String = ""
        ) {
            self.index = index
            self.checksum = checksum
            self.files = files
            self.failure = failure
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(4, self.failure)
            writer.repeated(3, self.files)
            writer.optional(2, self.checksum)
            writer.plain(1, self.index)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.index = try reader.plain(1)
            self.checksum = try reader.optional(2)
            self.files = try reader.repeated(3)
            self.failure = try reader.plain(4)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.index == right.index else { return false }
            guard left.checksum == right.checksum else { return false }
            guard left.files == right.files else { return false }
            guard left.failure.hasSameBytes(as: right.failure) else { return false }
            return true
        }
    }

    package var group: UInt32
    /// Only a replica at exactly this applied index is read, so 0 asks for the index alone. Nil accepts
    /// any index.
    package var index: LogIndex?

    package init(
        group: UInt32 = 0,
        index: LogIndex? = nil
    ) {
        self.group = group
        self.index = index
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.index)
        writer.plain(1, self.group)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.index = try reader.optional(2)
    }
}

package struct StoredChunk: Hashable, Sendable, ProtoMessage {
    package var content: [UInt8]
    /// Set in place of `content` if the part has moved. The asking node fetches it.
    package var object: StoredObject?

    package init(
        content: [UInt8] = [],
        object: StoredObject? = nil
    ) {
        self.content = content
        self.object = object
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.object)
        writer.plain(1, self.content)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.content = try reader.plain(1)
        self.object = try reader.optional(2)
    }
}

/// Reads the result stored under the idempotency key of an incoming email, chat or call.
package struct ReadKey: Hashable, Sendable, ProtoMessage {
    package var scope: IdempotencyScope
    /// If true, reads the key of a client's command instead.
    package var isClients: Bool

    package init(
        _ scope: IdempotencyScope,
        isClients: Bool = false
    ) {
        self.scope = scope
        self.isClients = isClients
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(130, self.isClients)
        writer.plain(1, self.scope)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.scope = try reader.plain(1)
        self.isClients = try reader.plain(130)
    }
}

/// Reads the ID of the case to which the email, chat or call with this key was added.
package struct ReadClaim: Hashable, Sendable, ProtoMessage {
    package var key: String
    package var channel: UserID

    package init(
        key: String = "",
        channel: UserID
    ) {
        self.key = key
        self.channel = channel
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.channel)
        writer.plain(1, self.key)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.key = try reader.plain(1)
        self.channel = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.key.hasSameBytes(as: right.key) else { return false }
        guard left.channel == right.channel else { return false }
        return true
    }
}

/// Reads what an import must know of a case before it adds messages.
package struct ReadImported: Hashable, Sendable, ProtoMessage {
    package struct Found: Hashable, Sendable, ProtoMessage {
        package var requester: Requester
        package var isDeleted: Bool
        /// Those of the IDs that the case has had.
        package var known: [String]
        /// For each of `hidden`, its entry if the customer can read it, and else 0.
        package var exposed: [UInt64]

        package init(
            requester: Requester,
            isDeleted: Bool = false,
            known: [String] = [],
            exposed: [UInt64] = []
        ) {
            self.requester = requester
            self.isDeleted = isDeleted
            self.known = known
            self.exposed = exposed
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(4, self.exposed)
            writer.repeated(3, self.known)
            writer.plain(2, self.isDeleted)
            writer.plain(1, self.requester)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.requester = try reader.plain(1)
            self.isDeleted = try reader.plain(2)
            self.known = try reader.repeated(3)
            self.exposed = try reader.repeated(4)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.requester == right.requester else { return false }
            guard left.isDeleted == right.isDeleted else { return false }
            guard left.known.hasSameBytes(as: right.known) else { return false }
            guard left.exposed == right.exposed else { return false }
            return true
        }
    }

    package var id: CaseID
    /// The IDs of messages in the source.
    package var messages: [String]
    /// Those of them that are now internal or redacted in the source.
    package var hidden: [String]

    package init(
        id: CaseID,
        messages: [String] = [],
        hidden: [String] = []
    ) {
        self.id = id
        self.messages = messages
        self.hidden = hidden
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.hidden)
        writer.repeated(2, self.messages)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.messages = try reader.repeated(2)
        self.hidden = try reader.repeated(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.messages.hasSameBytes(as: right.messages) else { return false }
        guard left.hidden.hasSameBytes(as: right.hidden) else { return false }
        return true
    }
}

/// Reads the ID of the profile that was imported under a key, even if it is erased.
package struct ReadImportedProfile: Hashable, Sendable, ProtoMessage {
    package var source: String
    package var id: String

    package init(
        source: String = "",
        id: String = ""
    ) {
        self.source = source
        self.id = id
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.id)
        writer.plain(1, self.source)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.source = try reader.plain(1)
        self.id = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.source.hasSameBytes(as: right.source) else { return false }
        guard left.id.hasSameBytes(as: right.id) else { return false }
        return true
    }
}

/// Reads the lines of a chat or call that a case has already stored. A transcript may arrive in
/// several parts.
package struct ReadContactLines: Hashable, Sendable, ProtoMessage {
    package var id: CaseID
    /// The ID of the chat or call.
    package var key: String

    package init(
        id: CaseID,
        key: String = ""
    ) {
        self.id = id
        self.key = key
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.key)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.key = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.key.hasSameBytes(as: right.key) else { return false }
        return true
    }
}

/// Reads the latest email sent from the cases of the given requesters.
package struct ReadLatestMail: Hashable, Sendable, ProtoMessage {
    /// The addresses to match, in lower case. Empty matches all.
    package var addresses: [String]
    package var requesters: [UserID]
    /// Restricts the search to one case. Nil searches all cases.
    package var id: CaseID?
    package var since: Timestamp

    package init(
        addresses: [String] = [],
        requesters: [UserID] = [],
        id: CaseID? = nil,
        since: Timestamp = .zero
    ) {
        self.addresses = addresses
        self.requesters = requesters
        self.id = id
        self.since = since
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.since)
        writer.optional(3, self.id)
        writer.repeated(2, self.requesters)
        writer.repeated(1, self.addresses)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.addresses = try reader.repeated(1)
        self.requesters = try reader.repeated(2)
        self.id = try reader.optional(3)
        self.since = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.addresses.hasSameBytes(as: right.addresses) else { return false }
        guard left.requesters == right.requesters else { return false }
        guard left.id == right.id else { return false }
        guard left.since == right.since else { return false }
        return true
    }
}

/// Lists one shard's refused emails, for which no case was created.
package struct ListRejectedEmails: Hashable, Sendable, ProtoMessage {
    package var limit: Int
    /// Leaves out the emails that arrived later.
    package var through: Timestamp

    package init(
        limit: Int,
        through: Timestamp
    ) {
        self.limit = limit
        self.through = through
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.through)
        writer.plain(1, self.limit)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.limit = try reader.plain(1)
        self.through = try reader.plain(2)
    }
}

/// Reads a page of a shard's feed.
package struct ReadFeed: Hashable, Sendable, ProtoMessage {
    /// The last position that the reader has received.
    package var after: UInt64

    package init(
        after: UInt64 = 0
    ) {
        self.after = after
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.after)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.after = try reader.plain(1)
    }
}

/// Reads the range of feed positions that a shard retains.
package struct ReadFeedBounds: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        /// The highest position that is no longer retained.
        package var floor: UInt64
        /// The newest position in the feed.
        package var last: UInt64

        package init(
            floor: UInt64 = 0,
            last: UInt64 = 0
        ) {
            self.floor = floor
            self.last = last
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.last)
            writer.plain(1, self.floor)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.floor = try reader.plain(1)
            self.last = try reader.plain(2)
        }
    }

    package init(
    ) {
    }

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// Reads the text to email to the customer for a history entry. Returns nil if the entry has no
/// outgoing email or was erased.
package struct ReadOutboundMessage: Hashable, Sendable, ProtoMessage {
    package var id: CaseID
    package var entry: UInt64
    package var copy: UInt32
    /// The staff member who wants a preview. Then entry 0 selects the latest reply, and a reply that
    /// was not emailed counts too.
    package var viewer: Actor?

    package init(
        id: CaseID,
        entry: UInt64 = 0,
        copy: UInt32 = 0,
        viewer: Actor? = nil
    ) {
        self.id = id
        self.entry = entry
        self.copy = copy
        self.viewer = viewer
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(55, self.viewer)
        writer.plain(3, self.copy)
        writer.plain(2, self.entry)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.copy = try reader.plain(3)
        self.viewer = try reader.optional(55)
    }
}

/// A message to a customer, with the case data needed to compose the email.
package struct OutboundMessage: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var record: CaseRecord
        internal var text: String
        internal var mail: Interaction
        internal var copy: UInt32
        internal var writtenTo: [String]
        internal var references: [String]
        internal var isAnswer: Bool
        internal var isAutomatic: Bool
        internal var isByAI: Bool
        internal var solves: Bool
        internal var language: String?
        internal var forwarded: ForwardedMessage?
        internal var subject: String
        internal var history: [ForwardedMessage]
        internal var by: UserID
        internal var answered: ForwardedMessage?
        internal var replies: [ForwardedMessage]
        internal var offered: [String]
        internal var entry: UInt64

        internal init(
            record: CaseRecord,
            text: String = "",
            mail: Interaction,
            copy: UInt32 = 0,
            writtenTo: [String] = [],
            references: [String] = [],
            isAnswer: Bool = false,
            isAutomatic: Bool = false,
            isByAI: Bool = false,
            solves: Bool = false,
            language: String? = nil,
            forwarded: ForwardedMessage? = nil,
            subject: String = "",
            history: [ForwardedMessage] = [],
            by: UserID = UserID(""),
            answered: ForwardedMessage? = nil,
            replies: [ForwardedMessage] = [],
            offered: [String] = [],
            entry: UInt64 = 0
        ) {
            self.record = record
            self.text = text
            self.mail = mail
            self.copy = copy
            self.writtenTo = writtenTo
            self.references = references
            self.isAnswer = isAnswer
            self.isAutomatic = isAutomatic
            self.isByAI = isByAI
            self.solves = solves
            self.language = language
            self.forwarded = forwarded
            self.subject = subject
            self.history = history
            self.by = by
            self.answered = answered
            self.replies = replies
            self.offered = offered
            self.entry = entry
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(370, self.offered)
            writer.plain(205, self.entry)
            writer.repeated(95, self.replies)
            writer.optional(56, self.answered)
            writer.plain(55, self.by)
            writer.repeated(14, self.history)
            writer.plain(13, self.subject)
            writer.optional(12, self.forwarded)
            writer.optional(11, self.language)
            writer.plain(10, self.solves)
            writer.plain(9, self.isByAI)
            writer.plain(8, self.isAutomatic)
            writer.plain(7, self.isAnswer)
            writer.repeated(6, self.references)
            writer.repeated(5, self.writtenTo)
            writer.plain(4, self.copy)
            writer.plain(3, self.mail)
            writer.plain(2, self.text)
            writer.plain(1, self.record)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.record = try reader.plain(1)
            self.text = try reader.plain(2)
            self.mail = try reader.plain(3)
            self.copy = try reader.plain(4)
            self.writtenTo = try reader.repeated(5)
            self.references = try reader.repeated(6)
            self.isAnswer = try reader.plain(7)
            self.isAutomatic = try reader.plain(8)
            self.isByAI = try reader.plain(9)
            self.solves = try reader.plain(10)
            self.language = try reader.optional(11)
            self.forwarded = try reader.optional(12)
            self.subject = try reader.plain(13)
            self.history = try reader.repeated(14)
            self.by = try reader.plain(55)
            self.answered = try reader.optional(56)
            self.replies = try reader.repeated(95)
            self.entry = try reader.plain(205)
            self.offered = try reader.repeated(370)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.record == right.record else { return false }
            guard left.text.hasSameBytes(as: right.text) else { return false }
            guard left.mail == right.mail else { return false }
            guard left.copy == right.copy else { return false }
            guard left.writtenTo.hasSameBytes(as: right.writtenTo) else { return false }
            guard left.references.hasSameBytes(as: right.references) else { return false }
            guard left.isAnswer == right.isAnswer else { return false }
            guard left.isAutomatic == right.isAutomatic else { return false }
            guard left.isByAI == right.isByAI else { return false }
            guard left.solves == right.solves else { return false }
            guard left.language.hasSameBytes(as: right.language) else { return false }
            guard left.forwarded == right.forwarded else { return false }
            guard left.subject.hasSameBytes(as: right.subject) else { return false }
            guard left.history == right.history else { return false }
            guard left.by == right.by else { return false }
            guard left.answered == right.answered else { return false }
            guard left.replies == right.replies else { return false }
            guard left.offered.hasSameBytes(as: right.offered) else { return false }
            guard left.entry == right.entry else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var record: CaseRecord {
        get { box.value.record }
        _modify { Box.makeUnique(&box); yield &box.value.record }
    }
    package var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    /// Message-ID, time and addresses.
    package var mail: Interaction {
        get { box.value.mail }
        _modify { Box.makeUnique(&box); yield &box.value.mail }
    }
    /// Identifies the recipient: 0 for the customer, otherwise a CC address. See `OutboundMessageID.copy`.
    package var copy: UInt32 {
        get { box.value.copy }
        _modify { Box.makeUnique(&box); yield &box.value.copy }
    }
    /// The addresses to which the customer sent the email that this one replies to. They are needed
    /// because a queue may have several addresses.
    package var writtenTo: [String] {
        get { box.value.writtenTo }
        _modify { Box.makeUnique(&box); yield &box.value.writtenTo }
    }
    /// The Message-IDs of the case's earlier emails that the customer knows, oldest first.
    package var references: [String] {
        get { box.value.references }
        _modify { Box.makeUnique(&box); yield &box.value.references }
    }
    /// True if the message is part of the conversation: staff wrote it, or a timer sent it on their
    /// behalf. False for an acknowledgement.
    package var isAnswer: Bool {
        get { box.value.isAnswer }
        _modify { Box.makeUnique(&box); yield &box.value.isAnswer }
    }
    /// True if the message was not sent by a human.
    package var isAutomatic: Bool {
        get { box.value.isAutomatic }
        _modify { Box.makeUnique(&box); yield &box.value.isAutomatic }
    }
    /// True if an AI agent wrote the email.
    package var isByAI: Bool {
        get { box.value.isByAI }
        _modify { Box.makeUnique(&box); yield &box.value.isByAI }
    }
    /// True if the message carries a solution that awaits the customer's response.
    package var solves: Bool {
        get { box.value.solves }
        _modify { Box.makeUnique(&box); yield &box.value.solves }
    }
    /// The customer's language, if their first contact indicates it.
    package var language: String? {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// The forwarded message, if this email forwards one to a third party.
    package var forwarded: ForwardedMessage? {
        get { box.value.forwarded }
        _modify { Box.makeUnique(&box); yield &box.value.forwarded }
    }
    /// The subject of the customer's first email. Empty if the case's title serves.
    package var subject: String {
        get { box.value.subject }
        _modify { Box.makeUnique(&box); yield &box.value.subject }
    }
    /// The earlier messages that a new Cc recipient gets, newest first.
    package var history: [ForwardedMessage] {
        get { box.value.history }
        _modify { Box.makeUnique(&box); yield &box.value.history }
    }
    /// The author of the message.
    package var by: UserID {
        get { box.value.by }
        _modify { Box.makeUnique(&box); yield &box.value.by }
    }
    /// The message that this one answers, if the recipient may read it.
    package var answered: ForwardedMessage? {
        get { box.value.answered }
        _modify { Box.makeUnique(&box); yield &box.value.answered }
    }
    /// The chat replies that `text` gathers, each with its own text and files.
    package var replies: [ForwardedMessage] {
        get { box.value.replies }
        _modify { Box.makeUnique(&box); yield &box.value.replies }
    }
    /// The IDs of the articles that an acknowledgement offers.
    package var offered: [String] {
        get { box.value.offered }
        _modify { Box.makeUnique(&box); yield &box.value.offered }
    }
    /// The number of the message's history entry.
    package var entry: UInt64 {
        get { box.value.entry }
        _modify { Box.makeUnique(&box); yield &box.value.entry }
    }

    package init(
        record: CaseRecord,
        text: String = "",
        mail: Interaction,
        copy: UInt32 = 0,
        writtenTo: [String] = [],
        references: [String] = [],
        isAnswer: Bool = false,
        isAutomatic: Bool = false,
        isByAI: Bool = false,
        solves: Bool = false,
        language: String? = nil,
        forwarded: ForwardedMessage? = nil,
        subject: String = "",
        history: [ForwardedMessage] = [],
        by: UserID = UserID(""),
        answered: ForwardedMessage? = nil,
        replies: [ForwardedMessage] = [],
        offered: [String] = [],
        entry: UInt64 = 0
    ) {
        box = Box(Fields(record: record, text: text, mail: mail, copy: copy, writtenTo: writtenTo, references: references, isAnswer: isAnswer, isAutomatic: isAutomatic, isByAI: isByAI, solves: solves, language: language, forwarded: forwarded, subject: subject, history: history, by: by, answered: answered, replies: replies, offered: offered, entry: entry))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// Lists one shard's emails that await delivery.
package struct ListOutbox: Hashable, Sendable, ProtoMessage {
    package var limit: Int
    /// The sort key of the last email of the previous page: its time, case, entry and recipient. Empty
    /// for the first page.
    package var after: [UInt64]

    package init(
        limit: Int,
        after: [UInt64] = []
    ) {
        self.limit = limit
        self.after = after
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.after)
        writer.plain(1, self.limit)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.limit = try reader.plain(1)
        self.after = try reader.repeated(2)
    }
}

/// Reads a shard's cases for the dispatcher, which assigns cases to agents.
package struct ReadDispatch: Hashable, Sendable, ProtoMessage {
    package var cursor: DispatchCursor

    package init(
        cursor: DispatchCursor
    ) {
        self.cursor = cursor
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.cursor)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cursor = try reader.plain(1)
    }
}

/// Reads one shard's part of a report, from one snapshot.
package struct ReadReport: Hashable, Sendable, ProtoMessage, CustomReflectable {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        package var series: [StatisticsRow]
        package var groups: [StatisticsRow]

        package init(
            series: [StatisticsRow] = [],
            groups: [StatisticsRow] = []
        ) {
            self.series = series
            self.groups = groups
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(2, self.groups)
            writer.repeated(1, self.series)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.series = try reader.repeated(1)
            self.groups = try reader.repeated(2)
        }
    }

    struct Fields: Hashable, Sendable {
        internal var series: StatisticsQuery
        internal var groups: StatisticsQuery?

        internal init(
            series: StatisticsQuery,
            groups: StatisticsQuery? = nil
        ) {
            self.series = series
            self.groups = groups
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(2, self.groups)
            writer.plain(1, self.series)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.series = try reader.plain(1)
            self.groups = try reader.optional(2)
        }
    }

    var box: Box<Fields>

    package var series: StatisticsQuery {
        get { box.value.series }
        _modify { Box.makeUnique(&box); yield &box.value.series }
    }
    package var groups: StatisticsQuery? {
        get { box.value.groups }
        _modify { Box.makeUnique(&box); yield &box.value.groups }
    }

    package init(
        series: StatisticsQuery,
        groups: StatisticsQuery? = nil
    ) {
        box = Box(Fields(series: series, groups: groups))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// Reads one shard's part of the list behind a count. The first page also has the count itself.
package struct ReadCounted: Hashable, Sendable, ProtoMessage, CustomReflectable {
    package struct Line: Hashable, Sendable, ProtoMessage {
        /// See `CountedFact.sortKey`.
        package var key: [Int64]
        package var shown: CountedCase

        package init(
            key: [Int64] = [],
            shown: CountedCase
        ) {
            self.key = key
            self.shown = shown
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.shown)
            writer.repeated(1, self.key)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.key = try reader.repeated(1)
            self.shown = try reader.plain(2)
        }
    }

    package struct Answer: Hashable, Sendable, ProtoMessage {
        package var lines: [ReadCounted.Line]
        package var total: UInt64

        package init(
            lines: [ReadCounted.Line] = [],
            total: UInt64 = 0
        ) {
            self.lines = lines
            self.total = total
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.total)
            writer.repeated(1, self.lines)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.lines = try reader.repeated(1)
            self.total = try reader.plain(2)
        }
    }

    struct Fields: Hashable, Sendable {
        internal var caller: Actor
        internal var query: CountedQuery

        internal init(
            caller: Actor,
            query: CountedQuery
        ) {
            self.caller = caller
            self.query = query
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.query)
            writer.plain(1, self.caller)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caller = try reader.plain(1)
            self.query = try reader.plain(2)
        }
    }

    var box: Box<Fields>

    package var caller: Actor {
        get { box.value.caller }
        _modify { Box.makeUnique(&box); yield &box.value.caller }
    }
    package var query: CountedQuery {
        get { box.value.query }
        _modify { Box.makeUnique(&box); yield &box.value.query }
    }

    package init(
        caller: Actor,
        query: CountedQuery
    ) {
        box = Box(Fields(caller: caller, query: query))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The statistics of one group.
package struct StatisticsRow: Hashable, Sendable, ProtoMessage {
    package var group: StatisticsGroup
    package var statistics: CaseStatistics

    package init(
        group: StatisticsGroup,
        statistics: CaseStatistics
    ) {
        self.group = group
        self.statistics = statistics
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.statistics)
        writer.plain(1, self.group)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.statistics = try reader.plain(2)
    }
}

package struct ForwardedMessage: Hashable, Sendable, ProtoMessage {
    /// The number of the message's history entry, or 0 if the case has no such message.
    package var entry: UInt64
    package var text: String
    package var attachments: [Attachment]
    /// The sanitized HTML, or empty.
    package var html: String
    /// The author's name and address. Empty if staff wrote the message.
    package var from: String
    package var by: UserID
    package var at: Timestamp

    package init(
        entry: UInt64 = 0,
        text: String = "",
        attachments: [Attachment] = [],
        html: String = "",
        from: String = "",
        by: UserID = UserID(""),
        at: Timestamp = .zero
    ) {
        self.entry = entry
        self.text = text
        self.attachments = attachments
        self.html = html
        self.from = from
        self.by = by
        self.at = at
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.at)
        writer.plain(6, self.by)
        writer.plain(5, self.from)
        writer.plain(4, self.html)
        writer.repeated(3, self.attachments)
        writer.plain(2, self.text)
        writer.plain(1, self.entry)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.text = try reader.plain(2)
        self.attachments = try reader.repeated(3)
        self.html = try reader.plain(4)
        self.from = try reader.plain(5)
        self.by = try reader.plain(6)
        self.at = try reader.plain(7)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.entry == right.entry else { return false }
        guard left.text.hasSameBytes(as: right.text) else { return false }
        guard left.attachments == right.attachments else { return false }
        guard left.html.hasSameBytes(as: right.html) else { return false }
        guard left.from.hasSameBytes(as: right.from) else { return false }
        guard left.by == right.by else { return false }
        guard left.at == right.at else { return false }
        return true
    }
}

/// Reads a chunk of a file that is attached to a history entry.
package struct GetAttachment: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var caller: Actor
        internal var id: CaseID
        internal var request: GetAttachmentRequest

        internal init(
            caller: Actor,
            id: CaseID,
            request: GetAttachmentRequest
        ) {
            self.caller = caller
            self.id = id
            self.request = request
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(3, self.request)
            writer.plain(2, self.id)
            writer.plain(1, self.caller)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caller = try reader.plain(1)
            self.id = try reader.plain(2)
            self.request = try reader.plain(3)
        }
    }

    var box: Box<Fields>

    package var caller: Actor {
        get { box.value.caller }
        _modify { Box.makeUnique(&box); yield &box.value.caller }
    }
    package var id: CaseID {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    package var request: GetAttachmentRequest {
        get { box.value.request }
        _modify { Box.makeUnique(&box); yield &box.value.request }
    }

    package init(
        caller: Actor,
        id: CaseID,
        request: GetAttachmentRequest
    ) {
        box = Box(Fields(caller: caller, id: id, request: request))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// Requests the keys that a node uses to encrypt mailbox credentials. The node responds without
/// reading a shard's store.
package struct ReadSecretKeys: Hashable, Sendable, ProtoMessage {
    package var asker: NodeID

    package init(
        asker: NodeID
    ) {
        self.asker = asker
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.asker)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.asker = try reader.plain(1)
    }
}

/// The contents of a node's file `secret.keys`.
package struct SecretKeyList: Hashable, Sendable, ProtoMessage {
    package var keys: [[UInt8]]

    package init(
        keys: [[UInt8]] = []
    ) {
        self.keys = keys
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.keys)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.keys = try reader.repeated(1)
    }
}

/// An OAuth sign-in in progress. It is encrypted and passed in the OAuth `state` parameter.
package struct PendingSignIn: Hashable, Sendable, ProtoMessage {
    package var admin: UserID
    package var request: PutMailboxRequest
    /// The PKCE code verifier (RFC 7636).
    package var verifier: String
    package var expiresAt: Timestamp

    package init(
        admin: UserID,
        request: PutMailboxRequest,
        verifier: String = "",
        expiresAt: Timestamp
    ) {
        self.admin = admin
        self.request = request
        self.verifier = verifier
        self.expiresAt = expiresAt
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.expiresAt)
        writer.plain(3, self.verifier)
        writer.plain(2, self.request)
        writer.plain(1, self.admin)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.admin = try reader.plain(1)
        self.request = try reader.plain(2)
        self.verifier = try reader.plain(3)
        self.expiresAt = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.admin == right.admin else { return false }
        guard left.request == right.request else { return false }
        guard left.verifier.hasSameBytes(as: right.verifier) else { return false }
        guard left.expiresAt == right.expiresAt else { return false }
        return true
    }
}

/// A single sign-on that has begun. It is encrypted into the parameter `state`, and stored nowhere.
package struct PendingSingleSignOn: Hashable, Sendable, ProtoMessage {
    package var nonce: String
    /// The PKCE code verifier (RFC 7636).
    package var verifier: String
    /// SHA-256 of the secret in the browser's cookie.
    package var browser: SHA256Digest
    package var returnTo: String
    package var expiresAt: Timestamp
    /// The admin who tests the provider. Nil for an ordinary sign-in.
    package var tester: UserID?

    package init(
        nonce: String = "",
        verifier: String = "",
        browser: SHA256Digest,
        returnTo: String = "",
        expiresAt: Timestamp,
        tester: UserID? = nil
    ) {
        self.nonce = nonce
        self.verifier = verifier
        self.browser = browser
        self.returnTo = returnTo
        self.expiresAt = expiresAt
        self.tester = tester
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(6, self.tester)
        writer.plain(5, self.expiresAt)
        writer.plain(4, self.returnTo)
        writer.plain(3, self.browser)
        writer.plain(2, self.verifier)
        writer.plain(1, self.nonce)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nonce = try reader.plain(1)
        self.verifier = try reader.plain(2)
        self.browser = try reader.plain(3)
        self.returnTo = try reader.plain(4)
        self.expiresAt = try reader.plain(5)
        self.tester = try reader.optional(6)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.nonce.hasSameBytes(as: right.nonce) else { return false }
        guard left.verifier.hasSameBytes(as: right.verifier) else { return false }
        guard left.browser == right.browser else { return false }
        guard left.returnTo.hasSameBytes(as: right.returnTo) else { return false }
        guard left.expiresAt == right.expiresAt else { return false }
        guard left.tester == right.tester else { return false }
        return true
    }
}

/// Reads the sum of the cases' `suspended_size`.
package struct ReadSuspendedSize: Hashable, Sendable, ProtoMessage {
    package init(
    ) {
    }

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// Counts the emails and timers that are paused after the cluster was restored from a backup.
package struct CountHeld: Hashable, Sendable, ProtoMessage {
    /// Emails created up to this time were written before the restore.
    package var latest: Timestamp
    package var now: Timestamp

    package init(
        latest: Timestamp,
        now: Timestamp
    ) {
        self.latest = latest
        self.now = now
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.now)
        writer.plain(1, self.latest)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.latest = try reader.plain(1)
        self.now = try reader.plain(2)
    }
}

/// Gives a node a hint for its watches of a live chat. The node responds without reading a store.
package struct PassHint: Hashable, Sendable, ProtoMessage {
    package var id: CaseID
    /// Determines who may get the hint.
    package var outline: CaseOutline
    package var hint: ChatHint
    /// The member of staff who is typing. Nil for a hint about the visitor.
    package var by: UserID?

    package init(
        id: CaseID,
        outline: CaseOutline,
        hint: ChatHint,
        by: UserID? = nil
    ) {
        self.id = id
        self.outline = outline
        self.hint = hint
        self.by = by
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(4, self.by)
        writer.plain(3, self.hint)
        writer.plain(2, self.outline)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.outline = try reader.plain(2)
        self.hint = try reader.plain(3)
        self.by = try reader.optional(4)
    }
}

/// Counts the cases with each `AssistanceMark`.
package struct CountAssisted: Hashable, Sendable, ProtoMessage {
    package struct Row: Hashable, Sendable, ProtoMessage {
        package var kind: UInt8
        package var name: String
        package var count: UInt64

        package init(
            kind: UInt8,
            name: String = "",
            count: UInt64 = 0
        ) {
            self.kind = kind
            self.name = name
            self.count = count
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(3, self.count)
            writer.plain(2, self.name)
            writer.plain(1, self.kind)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.kind = try reader.plain(1)
            self.name = try reader.plain(2)
            self.count = try reader.plain(3)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.kind == right.kind else { return false }
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.count == right.count else { return false }
            return true
        }
    }

    /// The first day of creation, in days since 1970. Never 0.
    package var firstDay: Int64

    package init(
        firstDay: Int64 = 0
    ) {
        self.firstDay = firstDay
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.firstDay)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.firstDay = try reader.plain(1)
    }
}

/// Lists the cases with one `AssistanceMark`, newest first, for a supervisor.
package struct ListAssisted: Hashable, Sendable, ProtoMessage {
    /// The first day of creation, in days since 1970. Never 0.
    package var firstDay: Int64
    package var kind: UInt8
    package var name: String
    /// Only cases with a lower ID are listed.
    package var before: CaseID?
    package var limit: UInt32

    package init(
        firstDay: Int64 = 0,
        kind: UInt8,
        name: String = "",
        before: CaseID? = nil,
        limit: UInt32 = 0
    ) {
        self.firstDay = firstDay
        self.kind = kind
        self.name = name
        self.before = before
        self.limit = limit
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.limit)
        writer.optional(4, self.before)
        writer.plain(3, self.name)
        writer.plain(2, self.kind)
        writer.plain(1, self.firstDay)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.firstDay = try reader.plain(1)
        self.kind = try reader.plain(2)
        self.name = try reader.plain(3)
        self.before = try reader.optional(4)
        self.limit = try reader.plain(5)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.firstDay == right.firstDay else { return false }
        guard left.kind == right.kind else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.before == right.before else { return false }
        guard left.limit == right.limit else { return false }
        return true
    }
}

/// Reads the questions of the newest cases that no article has answered, for a supervisor.
package struct ReadOpenQuestions: Hashable, Sendable, ProtoMessage {
    /// The first day of creation, in days since 1970. Never 0.
    package var firstDay: Int64
    package var limit: UInt32

    package init(
        firstDay: Int64 = 0,
        limit: UInt32 = 0
    ) {
        self.firstDay = firstDay
        self.limit = limit
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.limit)
        writer.plain(1, self.firstDay)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.firstDay = try reader.plain(1)
        self.limit = try reader.plain(2)
    }
}

/// Finds the cases of one shard that people have to be emailed about.
package struct ReadNotifications: Hashable, Sendable, ProtoMessage {
    package struct Recipient: Hashable, Sendable, ProtoMessage {
        package var actor: Actor
        /// Only later events count.
        package var after: Timestamp

        package init(
            actor: Actor,
            after: Timestamp
        ) {
            self.actor = actor
            self.after = after
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.after)
            writer.plain(1, self.actor)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.actor = try reader.plain(1)
            self.after = try reader.plain(2)
        }
    }

    package var recipients: [ReadNotifications.Recipient]
    /// Only events up to this time count.
    package var through: Timestamp

    package init(
        recipients: [ReadNotifications.Recipient] = [],
        through: Timestamp
    ) {
        self.recipients = recipients
        self.through = through
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.through)
        writer.repeated(1, self.recipients)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.recipients = try reader.repeated(1)
        self.through = try reader.plain(2)
    }
}

/// One case in an email to a member of staff.
package struct StaffNotification: Hashable, Sendable, ProtoMessage {
    package enum Reason: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        case mentioned = 1
        case assigned = 2
        case replied = 3

        package var label: String {
            switch self {
            case .mentioned: "mentioned"
            case .assigned: "assigned"
            case .replied: "replied"
            }
        }
    }

    package var recipient: UserID
    package var caseID: CaseID
    package var title: String
    package var reason: StaffNotification.Reason
    /// The time of the event.
    package var at: Timestamp
    /// True if the case's customer is unverified.
    package var isUnverified: Bool
    package var number: CaseNumber

    package init(
        recipient: UserID,
        caseID: CaseID,
        title: String = "",
        reason: StaffNotification.Reason,
        at: Timestamp,
        isUnverified: Bool = false,
        number: CaseNumber
    ) {
        self.recipient = recipient
        self.caseID = caseID
        self.title = title
        self.reason = reason
        self.at = at
        self.isUnverified = isUnverified
        self.number = number
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(350, self.isUnverified)
        writer.plain(330, self.number)
        writer.plain(5, self.at)
        writer.plain(4, self.reason)
        writer.plain(3, self.title)
        writer.plain(2, self.caseID)
        writer.plain(1, self.recipient)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.recipient = try reader.plain(1)
        self.caseID = try reader.plain(2)
        self.title = try reader.plain(3)
        self.reason = try reader.plain(4)
        self.at = try reader.plain(5)
        self.number = try reader.plain(330)
        self.isUnverified = try reader.plain(350)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.recipient == right.recipient else { return false }
        guard left.caseID == right.caseID else { return false }
        guard left.title.hasSameBytes(as: right.title) else { return false }
        guard left.reason == right.reason else { return false }
        guard left.at == right.at else { return false }
        guard left.isUnverified == right.isUnverified else { return false }
        guard left.number == right.number else { return false }
        return true
    }
}

/// Finds the next change that a webhook wants.
package struct ReadWebhookEvent: Hashable, Sendable, ProtoMessage, CustomReflectable {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        /// The event's position, or without an event the last one that was examined.
        package var position: UInt64
        /// True if the feed goes on after `position`.
        package var hasMore: Bool
        /// Without the parts that need the directory or other shards.
        package var event: WebhookEvent?
        /// The ID of the event's case or profile.
        package var subject: String

        package init(
            position: UInt64 = 0,
            hasMore: Bool = false,
            event: WebhookEvent? = nil,
            subject: String = ""
        ) {
            self.position = position
            self.hasMore = hasMore
            self.event = event
            self.subject = subject
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(4, self.subject)
            writer.optional(3, self.event)
            writer.plain(2, self.hasMore)
            writer.plain(1, self.position)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.position = try reader.plain(1)
            self.hasMore = try reader.plain(2)
            self.event = try reader.optional(3)
            self.subject = try reader.plain(4)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.position == right.position else { return false }
            guard left.hasMore == right.hasMore else { return false }
            guard left.event == right.event else { return false }
            guard left.subject.hasSameBytes(as: right.subject) else { return false }
            return true
        }
    }

    struct Fields: Hashable, Sendable {
        internal var caller: Actor
        internal var after: UInt64
        internal var events: [String]
        internal var isForPeople: Bool
        internal var held: String
        internal var heldThrough: UInt64
        internal var skipsHeld: Bool
        internal var isResend: Bool
        internal var webhook: UInt64

        internal init(
            caller: Actor,
            after: UInt64 = 0,
            events: [String] = [],
            isForPeople: Bool = false,
            held: String = "",
            heldThrough: UInt64 = 0,
            skipsHeld: Bool = false,
            isResend: Bool = false,
            webhook: UInt64 = 0
        ) {
            self.caller = caller
            self.after = after
            self.events = events
            self.isForPeople = isForPeople
            self.held = held
            self.heldThrough = heldThrough
            self.skipsHeld = skipsHeld
            self.isResend = isResend
            self.webhook = webhook
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(9, self.webhook)
            writer.plain(8, self.isResend)
            writer.plain(7, self.skipsHeld)
            writer.plain(6, self.heldThrough)
            writer.plain(5, self.held)
            writer.plain(4, self.isForPeople)
            writer.repeated(3, self.events)
            writer.plain(2, self.after)
            writer.plain(1, self.caller)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caller = try reader.plain(1)
            self.after = try reader.plain(2)
            self.events = try reader.repeated(3)
            self.isForPeople = try reader.plain(4)
            self.held = try reader.plain(5)
            self.heldThrough = try reader.plain(6)
            self.skipsHeld = try reader.plain(7)
            self.isResend = try reader.plain(8)
            self.webhook = try reader.plain(9)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.caller == right.caller else { return false }
            guard left.after == right.after else { return false }
            guard left.events.hasSameBytes(as: right.events) else { return false }
            guard left.isForPeople == right.isForPeople else { return false }
            guard left.held.hasSameBytes(as: right.held) else { return false }
            guard left.heldThrough == right.heldThrough else { return false }
            guard left.skipsHeld == right.skipsHeld else { return false }
            guard left.isResend == right.isResend else { return false }
            guard left.webhook == right.webhook else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var caller: Actor {
        get { box.value.caller }
        _modify { Box.makeUnique(&box); yield &box.value.caller }
    }
    /// A position of the feed.
    package var after: UInt64 {
        get { box.value.after }
        _modify { Box.makeUnique(&box); yield &box.value.after }
    }
    /// See `v1.Webhook.events`.
    package var events: [String] {
        get { box.value.events }
        _modify { Box.makeUnique(&box); yield &box.value.events }
    }
    /// True for a chat room, which gets no changes that only keep a copy exact.
    package var isForPeople: Bool {
        get { box.value.isForPeople }
        _modify { Box.makeUnique(&box); yield &box.value.isForPeople }
    }
    /// The ID of a case or profile whose events are refused. See `WebhookOvertake`.
    package var held: String {
        get { box.value.held }
        _modify { Box.makeUnique(&box); yield &box.value.held }
    }
    /// Up to this position, only the events of `held` count.
    package var heldThrough: UInt64 {
        get { box.value.heldThrough }
        _modify { Box.makeUnique(&box); yield &box.value.heldThrough }
    }
    /// If true, the events of `held` don't count instead.
    package var skipsHeld: Bool {
        get { box.value.skipsHeld }
        _modify { Box.makeUnique(&box); yield &box.value.skipsHeld }
    }
    /// If true, only the next position is examined, for an event that is sent out of order.
    package var isResend: Bool {
        get { box.value.isResend }
        _modify { Box.makeUnique(&box); yield &box.value.isResend }
    }
    /// See `Webhook.serial`.
    package var webhook: UInt64 {
        get { box.value.webhook }
        _modify { Box.makeUnique(&box); yield &box.value.webhook }
    }

    package init(
        caller: Actor,
        after: UInt64 = 0,
        events: [String] = [],
        isForPeople: Bool = false,
        held: String = "",
        heldThrough: UInt64 = 0,
        skipsHeld: Bool = false,
        isResend: Bool = false,
        webhook: UInt64 = 0
    ) {
        box = Box(Fields(caller: caller, after: after, events: events, isForPeople: isForPeople, held: held, heldThrough: heldThrough, skipsHeld: skipsHeld, isResend: isResend, webhook: webhook))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// Finds the next changes on which a trigger may run.
package struct ReadTriggerChanges: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        /// The last position that was examined.
        package var position: UInt64
        package var hasMore: Bool
        /// In the feed's order, and at most one of each case.
        package var changes: [ReadTriggerChanges.Change]

        package init(
            position: UInt64 = 0,
            hasMore: Bool = false,
            changes: [ReadTriggerChanges.Change] = []
        ) {
            self.position = position
            self.hasMore = hasMore
            self.changes = changes
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(3, self.changes)
            writer.plain(2, self.hasMore)
            writer.plain(1, self.position)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.position = try reader.plain(1)
            self.hasMore = try reader.plain(2)
            self.changes = try reader.repeated(3)
        }
    }

    package struct Change: Hashable, Sendable, ProtoMessage {
        package var position: UInt64
        /// The case as it is now.
        package var record: CaseRecord
        /// The change itself, and then the later ones without their messages.
        package var versions: [CaseVersion]

        package init(
            position: UInt64 = 0,
            record: CaseRecord,
            versions: [CaseVersion] = []
        ) {
            self.position = position
            self.record = record
            self.versions = versions
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(3, self.versions)
            writer.plain(2, self.record)
            writer.plain(1, self.position)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.position = try reader.plain(1)
            self.record = try reader.plain(2)
            self.versions = try reader.repeated(3)
        }
    }

    /// A position of the feed.
    package var after: UInt64
    /// Earlier changes are passed over without being read.
    package var since: Timestamp
    package var kinds: [TriggerWhen]

    package init(
        after: UInt64 = 0,
        since: Timestamp,
        kinds: [TriggerWhen] = []
    ) {
        self.after = after
        self.since = since
        self.kinds = kinds
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.kinds)
        writer.plain(2, self.since)
        writer.plain(1, self.after)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.after = try reader.plain(1)
        self.since = try reader.plain(2)
        self.kinds = try reader.repeated(3)
    }
}

/// The events of one command on a case.
package struct CaseVersion: Hashable, Sendable, ProtoMessage {
    package var number: UInt64
    package var at: Timestamp
    package var role: Role
    package var events: [CaseEvent]

    package init(
        number: UInt64 = 0,
        at: Timestamp,
        role: Role,
        events: [CaseEvent] = []
    ) {
        self.number = number
        self.at = at
        self.role = role
        self.events = events
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.events)
        writer.plain(3, self.role)
        writer.plain(2, self.at)
        writer.plain(1, self.number)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.at = try reader.plain(2)
        self.role = try reader.plain(3)
        self.events = try reader.repeated(4)
    }
}

/// Reads a page of the cases for which a time trigger may be due. A case may come more than once.
package struct ReadDueCases: Hashable, Sendable, ProtoMessage {
    /// The cases that got this status between the two times, both included.
    package struct Stays: Hashable, Sendable, ProtoMessage {
        package var status: CaseStatus
        package var from: Timestamp
        package var through: Timestamp

        package init(
            status: CaseStatus,
            from: Timestamp,
            through: Timestamp
        ) {
            self.status = status
            self.from = from
            self.through = through
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(3, self.through)
            writer.plain(2, self.from)
            writer.plain(1, self.status)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.status = try reader.plain(1)
            self.from = try reader.plain(2)
            self.through = try reader.plain(3)
        }
    }

    package struct Answer: Hashable, Sendable, ProtoMessage {
        package var records: [CaseRecord]
        /// The query for the next page. Nil on the last.
        package var rest: ReadDueCases?

        package init(
            records: [CaseRecord] = [],
            rest: ReadDueCases? = nil
        ) {
            self.records = records
            self.rest = rest
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.optional(2, self.rest)
            writer.repeated(1, self.records)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.records = try reader.repeated(1)
            self.rest = try reader.optional(2)
        }
    }

    package var ranges: [ReadDueCases.Stays]
    /// If set, also the cases that have changed from this time on.
    package var updatedSince: Timestamp?
    /// Also these cases.
    package var ids: [CaseID]
    /// The last case of the page before, if that ended within the first range, or within the changed
    /// cases. The range then begins at that case's time.
    package var afterID: UInt64

    package init(
        ranges: [ReadDueCases.Stays] = [],
        updatedSince: Timestamp? = nil,
        ids: [CaseID] = [],
        afterID: UInt64 = 0
    ) {
        self.ranges = ranges
        self.updatedSince = updatedSince
        self.ids = ids
        self.afterID = afterID
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.afterID)
        writer.repeated(3, self.ids)
        writer.optional(2, self.updatedSince)
        writer.repeated(1, self.ranges)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.ranges = try reader.repeated(1)
        self.updatedSince = try reader.optional(2)
        self.ids = try reader.repeated(3)
        self.afterID = try reader.plain(4)
    }
}

/// Reads the time at which a shard last recorded the erasure of a customer.
package struct ReadLatestErasure: Hashable, Sendable, ProtoMessage {
    package struct Answer: Hashable, Sendable, ProtoMessage {
        /// Zero if it has recorded none.
        package var at: Timestamp

        package init(
            at: Timestamp
        ) {
            self.at = at
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(1, self.at)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.at = try reader.plain(1)
        }
    }

    package init(
    ) {
    }

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}
