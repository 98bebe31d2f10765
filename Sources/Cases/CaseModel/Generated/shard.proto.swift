// Written by Protocol/generate from casecluster/node/shard.proto. Do not edit.

import Primitives

/// A shard command with the timestamp that the shard's leader assigned.
package struct StampedShardCommand: Hashable, Sendable, ProtoMessage {
    /// The command's timestamp. If it is earlier than the shard's last timestamp, it is raised to that
    /// value when applied.
    package var at: Timestamp
    package var command: ShardCommand

    package init(
        at: Timestamp,
        command: ShardCommand
    ) {
        self.at = at
        self.command = command
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.command)
        writer.plain(1, self.at)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.at = try reader.plain(1)
        self.command = try reader.plain(2)
    }
}

/// A time before which all email to one of a queue's mailboxes has been imported.
package struct MailboxRead: Hashable, Sendable, ProtoMessage {
    package var queue: QueueID
    package var at: Timestamp

    package init(
        queue: QueueID,
        at: Timestamp
    ) {
        self.queue = queue
        self.at = at
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.at)
        writer.plain(1, self.queue)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queue = try reader.plain(1)
        self.at = try reader.plain(2)
    }
}

/// A piece of a stored file that has a digest of its own.
package enum FilePart: Hashable, Sendable, ProtoMessage {
    /// A chunk of an attachment.
    case chunk(file: SHA256Digest, number: UInt64)
    /// The raw message of an email, chat or call.
    case original(caseID: CaseID, digest: SHA256Digest)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .chunk: 1
        case .original: 2
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .chunk(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(1, since: end)
        case .original(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .chunk(file: try reader.plain(1), number: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .original(caseID: try reader.plain(1), digest: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }
}

/// A part of a file that has moved to the bucket.
package struct StoredObject: Hashable, Sendable, ProtoMessage {
    package var part: FilePart
    /// 16 random bytes. No two uploads share a name, so a deletion never hits a later upload.
    package var name: [UInt8]
    /// The digest and the size of the part's bytes, before encryption.
    package var digest: SHA256Digest
    package var size: UInt64

    package init(
        part: FilePart,
        name: [UInt8] = [],
        digest: SHA256Digest,
        size: UInt64 = 0
    ) {
        self.part = part
        self.name = name
        self.digest = digest
        self.size = size
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.size)
        writer.plain(3, self.digest)
        writer.plain(2, self.name)
        writer.plain(1, self.part)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.part = try reader.plain(1)
        self.name = try reader.plain(2)
        self.digest = try reader.plain(3)
        self.size = try reader.plain(4)
    }
}

/// A command of a shard's log.
package enum ShardCommand: Hashable, Sendable, ProtoMessage {
    /// A command on one case. Its result is stored under its idempotency key.
    ///
    /// The Swift enum case is `indirect` to make copies cheap. The command is copied several times
    /// before encoding, and each copy would otherwise retain about thirty references.
    indirect case onCase(CaseCommand, IdempotencyScope)
    /// Registers the key of an incoming email, chat or call, to detect duplicates. The key
    /// determines the shard. If the contact was already added to a case, returns that case.
    case claim(key: String, channel: UserID, contentHash: SHA256Digest)
    /// Records the case that an incoming email, chat or call was added to, under its deduplication
    /// key. Once stored, the case ID never changes.
    case recordClaim(key: String, channel: UserID, caseID: CaseID)
    /// Closes or resumes one batch of the cases that are due at `asOf`. Sent by the coordinator.
    case sweep(epoch: Epoch, asOf: Timestamp, limit: UInt32, heldThrough: Timestamp = .zero, reads: [MailboxRead] = [])
    /// Starts the archive run with this number, and advances the shard's clock to the run's cutoff
    /// time (`boundary`). Sent by the coordinator.
    case beginNight(epoch: Epoch, night: UInt64, boundary: Timestamp)
    /// Archives one batch of the cases that were closed before the archive run's cutoff time. Sent
    /// by the coordinator.
    case archivePage(epoch: Epoch, night: UInt64, boundary: Timestamp, limit: UInt32)
    /// Records that a user was removed from the directory, and releases one batch of their
    /// cases.
    case assigneeGone(epoch: Epoch, user: UserID, limit: UInt32)
    /// Records that a user is in the directory again.
    case assigneeBack(epoch: Epoch, user: UserID)
    /// Offers a waiting case to an agent, using capacity that the coordinator has reserved in its
    /// current epoch. Returns 1 if the agent now has the case.
    case offer(epoch: Epoch, CaseID, to: AgentInfo, reservation: UInt64, lasting: TimeSpan?)
    /// Cancels the coordinator's reservations of agent capacity, up to this sequence number.
    case endReservations(epoch: Epoch, through: UInt64)
    /// Stops a queue from accepting cases, in preparation for removing the queue. Returns the number
    /// of its cases that have not ended.
    ///
    /// The queue reopens automatically at `until`, because the node that is removing it may crash. A
    /// nil `until` reopens it immediately.
    case closeQueue(QueueID, until: Timestamp?)
    /// Requests the exclusive right to make the given attempt to send an email. Returns 1 if the
    /// node may send it. No other node makes an attempt until `lasting` has elapsed.
    case beginDelivery(CaseID, entry: UInt64, copy: UInt32, attempt: UInt32, lasting: TimeSpan)
    /// Records the result of a delivery attempt.
    case endDelivery(DeliveryResult)
    /// Schedules failed emails for an immediate retry: those of one case, or one batch across all
    /// cases. Returns the number of emails.
    case retryDeliveries(of: CaseID?, limit: UInt32)
    /// Sets the service rules of all queues. Ignored if the shard already has a newer directory
    /// version.
    case setService(version: UInt64, QueueServices)
    /// Rate-limits automatic email to an address. Returns 1 unless the address has already received
    /// `perHour` other such emails in this hour. A retry with the same key is not counted again; an
    /// empty key always counts.
    case allowAutomatic(address: String, perHour: UInt32, key: String)
    /// Adds an email that created no case to the list of refused emails. Returns 1 if its key is
    /// new.
    case rejectEmail(key: String, RejectedEmailRecord)
    /// Switches the shard to the format, rules and columns of this cluster version, starting at this
    /// entry. A lower version is ignored.
    case raiseVersion(ClusterVersion)
    /// Stores one chunk of a file. A file that no command attaches within a day is removed.
    /// Returns 0 if an upload exceeds the budget of its case.
    case putChunk(file: SHA256Digest, number: UInt64, bytes: [UInt8], upload: Upload? = nil)
    /// Keeps a stored file as an image of the knowledge base. Returns 0 if a chunk is missing.
    case addImage(SHA256Digest, size: UInt64)
    /// Records that an article names these images, so that they are kept. Returns the number of them
    /// that the shard has.
    case keepImages([SHA256Digest])
    /// Records that no article names these images, and removes those for which that was recorded a
    /// day ago or more. Returns the number of removed images.
    case releaseImages([SHA256Digest])
    /// Writes a good replica's content of a stored file over that of all replicas. Returns 0 if the
    /// file is gone.
    case repairFile(FilePart, content: [UInt8])
    /// Records the names of objects before their upload, so that none can be left behind.
    case reserveObjects([[UInt8]])
    /// Replaces parts of files by objects that have been read back. An object whose part is gone, or
    /// whose reservation has expired, becomes garbage. Returns the number of replaced parts.
    case moveFiles([StoredObject], lost: [[UInt8]])
    /// Records that this garbage has been deleted, and turns expired reservations into garbage.
    case forgetObjects([[UInt8]])
    /// Erases one batch of the archived cases whose retention period has ended. Sent by the
    /// coordinator.
    case erasePage(epoch: Epoch, closedBefore: Timestamp, limit: UInt32)
    /// Records that a chat's visitor has seen the entries up to `through`. This is no change of the
    /// case: it gets no new version and no history entry. Returns 1 if a reply is newly seen.
    case markSeen(CaseID, through: UInt64)
    /// A command on a customer's profile. Its result is stored under its idempotency key.
    indirect case onProfile(ProfileCommand, IdempotencyScope)
    /// Erases the profile with this ID. Returns 1 if it existed.
    case eraseProfile(CaseID)
    /// Ends a person's mention, if its note is at or before the entry `through`. This is no change of
    /// the case: it gets no new version and no history entry. Returns 1 if there was such a mention.
    case readMention(CaseID, by: UserID, through: UInt64)
    /// Gives no case number up to this one any more. Sent by a restore, and before an import.
    case skipNumbers(CaseNumber)
    /// These three load data from another help desk. They send no email, and run no trigger or webhook.
    indirect case importCase(CaseImport)
    indirect case importMessages(MessagesImport)
    indirect case importProfile(ProfileImport)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .onCase: 1
        case .claim: 2
        case .recordClaim: 3
        case .sweep: 4
        case .beginNight: 5
        case .archivePage: 6
        case .assigneeGone: 7
        case .assigneeBack: 8
        case .offer: 9
        case .endReservations: 10
        case .closeQueue: 11
        case .beginDelivery: 12
        case .endDelivery: 13
        case .retryDeliveries: 14
        case .setService: 15
        case .allowAutomatic: 16
        case .rejectEmail: 17
        case .raiseVersion: 18
        case .putChunk: 19
        case .addImage: 110
        case .keepImages: 111
        case .releaseImages: 112
        case .repairFile: 27
        case .reserveObjects: 28
        case .moveFiles: 29
        case .forgetObjects: 30
        case .erasePage: 21
        case .markSeen: 24
        case .onProfile: 130
        case .eraseProfile: 131
        case .readMention: 240
        case .skipNumbers: 233
        case .importCase: 160
        case .importMessages: 161
        case .importProfile: 162
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .onCase(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(1, since: end)
        case .claim(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        case .recordClaim(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(3, since: end)
        case .sweep(let value1, let value2, let value3, let value4, let value5):
            let end = writer.count
            writer.repeated(5, value5)
            writer.plain(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .beginNight(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(5, since: end)
        case .archivePage(let value1, let value2, let value3, let value4):
            let end = writer.count
            writer.plain(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(6, since: end)
        case .assigneeGone(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(7, since: end)
        case .assigneeBack(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(8, since: end)
        case .offer(let value1, let value2, let value3, let value4, let value5):
            let end = writer.count
            writer.optional(5, value5)
            writer.plain(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(9, since: end)
        case .endReservations(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(10, since: end)
        case .closeQueue(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(11, since: end)
        case .beginDelivery(let value1, let value2, let value3, let value4, let value5):
            let end = writer.count
            writer.plain(5, value5)
            writer.plain(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(12, since: end)
        case .endDelivery(let value13):
            writer.put(13, value13)
        case .retryDeliveries(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.optional(1, value1)
            writer.nest(14, since: end)
        case .setService(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(15, since: end)
        case .allowAutomatic(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(16, since: end)
        case .rejectEmail(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(17, since: end)
        case .raiseVersion(let value18):
            writer.put(18, value18)
        case .putChunk(let value1, let value2, let value3, let value4):
            let end = writer.count
            writer.optional(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(19, since: end)
        case .addImage(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(110, since: end)
        case .keepImages(let value1):
            let end = writer.count
            writer.repeated(1, value1)
            writer.nest(111, since: end)
        case .releaseImages(let value1):
            let end = writer.count
            writer.repeated(1, value1)
            writer.nest(112, since: end)
        case .repairFile(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(27, since: end)
        case .reserveObjects(let value1):
            let end = writer.count
            writer.repeated(1, value1)
            writer.nest(28, since: end)
        case .moveFiles(let value1, let value2):
            let end = writer.count
            writer.repeated(2, value2)
            writer.repeated(1, value1)
            writer.nest(29, since: end)
        case .forgetObjects(let value1):
            let end = writer.count
            writer.repeated(1, value1)
            writer.nest(30, since: end)
        case .erasePage(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(21, since: end)
        case .markSeen(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(24, since: end)
        case .onProfile(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(130, since: end)
        case .eraseProfile(let value131):
            writer.put(131, value131)
        case .readMention(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(240, since: end)
        case .skipNumbers(let value233):
            writer.put(233, value233)
        case .importCase(let value160):
            writer.put(160, value160)
        case .importMessages(let value161):
            writer.put(161, value161)
        case .importProfile(let value162):
            writer.put(162, value162)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .onCase(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .claim(key: try reader.plain(1), channel: try reader.plain(2), contentHash: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .recordClaim(key: try reader.plain(1), channel: try reader.plain(2), caseID: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .sweep(epoch: try reader.plain(1), asOf: try reader.plain(2), limit: try reader.plain(3), heldThrough: try reader.plain(4), reads: try reader.repeated(5))
            try reader.leave(outer)
            try reader.advance()
        case 5:
            let outer = try reader.enter()
            self = .beginNight(epoch: try reader.plain(1), night: try reader.plain(2), boundary: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 6:
            let outer = try reader.enter()
            self = .archivePage(epoch: try reader.plain(1), night: try reader.plain(2), boundary: try reader.plain(3), limit: try reader.plain(4))
            try reader.leave(outer)
            try reader.advance()
        case 7:
            let outer = try reader.enter()
            self = .assigneeGone(epoch: try reader.plain(1), user: try reader.plain(2), limit: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 8:
            let outer = try reader.enter()
            self = .assigneeBack(epoch: try reader.plain(1), user: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 9:
            let outer = try reader.enter()
            self = .offer(epoch: try reader.plain(1), try reader.plain(2), to: try reader.plain(3), reservation: try reader.plain(4), lasting: try reader.optional(5))
            try reader.leave(outer)
            try reader.advance()
        case 10:
            let outer = try reader.enter()
            self = .endReservations(epoch: try reader.plain(1), through: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 11:
            let outer = try reader.enter()
            self = .closeQueue(try reader.plain(1), until: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 12:
            let outer = try reader.enter()
            self = .beginDelivery(try reader.plain(1), entry: try reader.plain(2), copy: try reader.plain(3), attempt: try reader.plain(4), lasting: try reader.plain(5))
            try reader.leave(outer)
            try reader.advance()
        case 13:
            self = .endDelivery(try reader.take())
        case 14:
            let outer = try reader.enter()
            self = .retryDeliveries(of: try reader.optional(1), limit: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 15:
            let outer = try reader.enter()
            self = .setService(version: try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 16:
            let outer = try reader.enter()
            self = .allowAutomatic(address: try reader.plain(1), perHour: try reader.plain(2), key: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 17:
            let outer = try reader.enter()
            self = .rejectEmail(key: try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 18:
            self = .raiseVersion(try reader.take())
        case 19:
            let outer = try reader.enter()
            self = .putChunk(file: try reader.plain(1), number: try reader.plain(2), bytes: try reader.plain(3), upload: try reader.optional(4))
            try reader.leave(outer)
            try reader.advance()
        case 110:
            let outer = try reader.enter()
            self = .addImage(try reader.plain(1), size: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 111:
            let outer = try reader.enter()
            self = .keepImages(try reader.repeated(1))
            try reader.leave(outer)
            try reader.advance()
        case 112:
            let outer = try reader.enter()
            self = .releaseImages(try reader.repeated(1))
            try reader.leave(outer)
            try reader.advance()
        case 27:
            let outer = try reader.enter()
            self = .repairFile(try reader.plain(1), content: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 28:
            let outer = try reader.enter()
            self = .reserveObjects(try reader.repeated(1))
            try reader.leave(outer)
            try reader.advance()
        case 29:
            let outer = try reader.enter()
            self = .moveFiles(try reader.repeated(1), lost: try reader.repeated(2))
            try reader.leave(outer)
            try reader.advance()
        case 30:
            let outer = try reader.enter()
            self = .forgetObjects(try reader.repeated(1))
            try reader.leave(outer)
            try reader.advance()
        case 21:
            let outer = try reader.enter()
            self = .erasePage(epoch: try reader.plain(1), closedBefore: try reader.plain(2), limit: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 24:
            let outer = try reader.enter()
            self = .markSeen(try reader.plain(1), through: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 130:
            let outer = try reader.enter()
            self = .onProfile(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 131:
            self = .eraseProfile(try reader.take())
        case 240:
            let outer = try reader.enter()
            self = .readMention(try reader.plain(1), by: try reader.plain(2), through: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 233:
            self = .skipNumbers(try reader.take())
        case 160:
            self = .importCase(try reader.take())
        case 161:
            self = .importMessages(try reader.take())
        case 162:
            self = .importProfile(try reader.take())
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.onCase(let left1, let left2), .onCase(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.claim(let left1, let left2, let left3), .claim(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2 == right2 && left3 == right3
        case (.recordClaim(let left1, let left2, let left3), .recordClaim(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2 == right2 && left3 == right3
        case (.sweep(let left1, let left2, let left3, let left4, let left5), .sweep(let right1, let right2, let right3, let right4, let right5)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4 && left5 == right5
        case (.beginNight(let left1, let left2, let left3), .beginNight(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.archivePage(let left1, let left2, let left3, let left4), .archivePage(let right1, let right2, let right3, let right4)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4
        case (.assigneeGone(let left1, let left2, let left3), .assigneeGone(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.assigneeBack(let left1, let left2), .assigneeBack(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.offer(let left1, let left2, let left3, let left4, let left5), .offer(let right1, let right2, let right3, let right4, let right5)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4 && left5 == right5
        case (.endReservations(let left1, let left2), .endReservations(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.closeQueue(let left1, let left2), .closeQueue(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.beginDelivery(let left1, let left2, let left3, let left4, let left5), .beginDelivery(let right1, let right2, let right3, let right4, let right5)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4 && left5 == right5
        case (.endDelivery(let left13), .endDelivery(let right13)): return left13 == right13
        case (.retryDeliveries(let left1, let left2), .retryDeliveries(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.setService(let left1, let left2), .setService(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.allowAutomatic(let left1, let left2, let left3), .allowAutomatic(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2 == right2 && left3.hasSameBytes(as: right3)
        case (.rejectEmail(let left1, let left2), .rejectEmail(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.raiseVersion(let left18), .raiseVersion(let right18)): return left18 == right18
        case (.putChunk(let left1, let left2, let left3, let left4), .putChunk(let right1, let right2, let right3, let right4)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4
        case (.addImage(let left1, let left2), .addImage(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.keepImages(let left1), .keepImages(let right1)): return left1 == right1
        case (.releaseImages(let left1), .releaseImages(let right1)): return left1 == right1
        case (.repairFile(let left1, let left2), .repairFile(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.reserveObjects(let left1), .reserveObjects(let right1)): return left1 == right1
        case (.moveFiles(let left1, let left2), .moveFiles(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.forgetObjects(let left1), .forgetObjects(let right1)): return left1 == right1
        case (.erasePage(let left1, let left2, let left3), .erasePage(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.markSeen(let left1, let left2), .markSeen(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.onProfile(let left1, let left2), .onProfile(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.eraseProfile(let left131), .eraseProfile(let right131)): return left131 == right131
        case (.readMention(let left1, let left2, let left3), .readMention(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.skipNumbers(let left233), .skipNumbers(let right233)): return left233 == right233
        case (.importCase(let left160), .importCase(let right160)): return left160 == right160
        case (.importMessages(let left161), .importMessages(let right161)): return left161 == right161
        case (.importProfile(let left162), .importProfile(let right162)): return left162 == right162
        default: return true
        }
    }
}

/// The origin of an uploaded file, and the budgets that it must fit. The node supplies the budgets, so
/// a release can change them without a new cluster version.
package struct Upload: Hashable, Sendable, ProtoMessage {
    /// Nil if the case does not exist yet.
    package var caseID: CaseID?
    /// A keyed hash that identifies the uploader without naming them.
    package var holder: [UInt8]
    package var isCustomers: Bool
    /// The size that the whole file counts as.
    package var size: UInt64
    /// The limit for all unattached uploads in the shard. Customers and staff are counted separately.
    package var shardBytesMax: UInt64
    /// The limit for one customer's unattached uploads to one case.
    package var unattachedBytesMax: UInt64
    /// The limit for all of customers' uploads to one case, attached or not.
    package var caseBytesMax: UInt64

    package init(
        caseID: CaseID? = nil,
        holder: [UInt8] = [],
        isCustomers: Bool = false,
        size: UInt64 = 0,
        shardBytesMax: UInt64 = 0,
        unattachedBytesMax: UInt64 = 0,
        caseBytesMax: UInt64 = 0
    ) {
        self.caseID = caseID
        self.holder = holder
        self.isCustomers = isCustomers
        self.size = size
        self.shardBytesMax = shardBytesMax
        self.unattachedBytesMax = unattachedBytesMax
        self.caseBytesMax = caseBytesMax
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.caseBytesMax)
        writer.plain(6, self.unattachedBytesMax)
        writer.plain(5, self.shardBytesMax)
        writer.plain(4, self.size)
        writer.plain(3, self.isCustomers)
        writer.plain(2, self.holder)
        writer.optional(1, self.caseID)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseID = try reader.optional(1)
        self.holder = try reader.plain(2)
        self.isCustomers = try reader.plain(3)
        self.size = try reader.plain(4)
        self.shardBytesMax = try reader.plain(5)
        self.unattachedBytesMax = try reader.plain(6)
        self.caseBytesMax = try reader.plain(7)
    }
}

/// The full key under which a command's result is stored for retries.
package struct IdempotencyScope: Hashable, Sendable, ProtoMessage {
    package var user: UserID
    /// The full RPC name, for example `/casecluster.v1.Cases/Create`.
    package var method: String
    /// At most `CaseLimits.keyBytesMax` bytes.
    package var key: String
    /// SHA-256 of the canonical request. Reusing the key with a different hash is refused.
    package var requestHash: SHA256Digest

    package init(
        user: UserID,
        method: String = "",
        key: String = "",
        requestHash: SHA256Digest
    ) {
        self.user = user
        self.method = method
        self.key = key
        self.requestHash = requestHash
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.requestHash)
        writer.plain(3, self.key)
        writer.plain(2, self.method)
        writer.plain(1, self.user)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.user = try reader.plain(1)
        self.method = try reader.plain(2)
        self.key = try reader.plain(3)
        self.requestHash = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.user == right.user else { return false }
        guard left.method.hasSameBytes(as: right.method) else { return false }
        guard left.key.hasSameBytes(as: right.key) else { return false }
        guard left.requestHash == right.requestHash else { return false }
        return true
    }
}

/// The result of one attempt to send an email.
package struct DeliveryResult: Hashable, Sendable, ProtoMessage {
    package enum Outcome: Hashable, Sendable, ProtoMessage {
        /// The relay accepted the email.
        case arrived
        /// The relay permanently rejected the email. Holds the relay's response.
        case refused(String)
        /// The relay was unreachable or deferred the email. Holds the reason and the delay before the
        /// next attempt.
        case postponed(String, pause: TimeSpan)

        /// The number of the member that is set.
        package var fieldNumber: UInt8 {
            switch self {
            case .arrived: 1
            case .refused: 2
            case .postponed: 3
            }
        }

        package func writeFields(to writer: inout ProtoWriter) {
            switch self {
            case .arrived:
                let end = writer.count
                writer.nest(1, since: end)
            case .refused(let value2):
                writer.put(2, value2)
            case .postponed(let value1, let value2):
                let end = writer.count
                writer.plain(2, value2)
                writer.plain(1, value1)
                writer.nest(3, since: end)
            }
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            switch reader.field {
            case 1:
                let outer = try reader.enter()
                self = .arrived
                try reader.leave(outer)
                try reader.advance()
            case 2:
                self = .refused(try reader.take())
            case 3:
                let outer = try reader.enter()
                self = .postponed(try reader.plain(1), pause: try reader.plain(2))
                try reader.leave(outer)
                try reader.advance()
            default: throw reader.unexpected
            }
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.fieldNumber == right.fieldNumber else { return false }
            switch (left, right) {
            case (.refused(let left2), .refused(let right2)): return left2.hasSameBytes(as: right2)
            case (.postponed(let left1, let left2), .postponed(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
            default: return true
            }
        }
    }

    package var caseID: CaseID
    /// The number of the history entry that was emailed.
    package var entry: UInt64
    /// 0 for the customer's email, otherwise the position of a CC address. See
    /// `OutboundMessageID.copy`.
    package var copy: UInt32
    /// The attempt number.
    package var attempt: UInt32
    /// The recipient's address.
    package var recipient: String
    package var outcome: DeliveryResult.Outcome
    /// 16 random bytes that salt the content hashes.
    package var salt: [UInt8]

    package init(
        caseID: CaseID,
        entry: UInt64 = 0,
        copy: UInt32 = 0,
        attempt: UInt32 = 0,
        recipient: String = "",
        outcome: DeliveryResult.Outcome,
        salt: [UInt8] = []
    ) {
        self.caseID = caseID
        self.entry = entry
        self.copy = copy
        self.attempt = attempt
        self.recipient = recipient
        self.outcome = outcome
        self.salt = salt
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.salt)
        writer.plain(6, self.outcome)
        writer.plain(5, self.recipient)
        writer.plain(4, self.attempt)
        writer.plain(3, self.copy)
        writer.plain(2, self.entry)
        writer.plain(1, self.caseID)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseID = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.copy = try reader.plain(3)
        self.attempt = try reader.plain(4)
        self.recipient = try reader.plain(5)
        self.outcome = try reader.plain(6)
        self.salt = try reader.plain(7)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.caseID == right.caseID else { return false }
        guard left.entry == right.entry else { return false }
        guard left.copy == right.copy else { return false }
        guard left.attempt == right.attempt else { return false }
        guard left.recipient.hasSameBytes(as: right.recipient) else { return false }
        guard left.outcome == right.outcome else { return false }
        guard left.salt == right.salt else { return false }
        return true
    }
}

/// An email that created no case, recorded for the email administrator. The record may name an email
/// system, but must never name a person, because it is not deleted when a person's data is erased.
package struct RejectedEmailRecord: Hashable, Sendable, ProtoMessage {
    /// The sender's address. May be empty.
    package var from: String
    /// The reason for refusing the email.
    package var reason: String

    package init(
        from: String = "",
        reason: String = ""
    ) {
        self.from = from
        self.reason = reason
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.from)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.from = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.from.hasSameBytes(as: right.from) else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        return true
    }
}

/// The result of a shard command. It is stored if the command has an idempotency key.
package enum ShardResult: Hashable, Sendable, ProtoMessage {
    /// The command was applied.
    case accepted(CaseReceipt)
    /// A rule refused the command.
    case refused(CaseRefusal)
    /// The incoming message's deduplication key is registered. Holds the ID of the message's case,
    /// if already known.
    case claimed(caseID: CaseID?)
    /// A batch was processed. Holds the number of items, whether more are already due, and the next
    /// due time.
    case swept(count: UInt32, more: Bool, nextDueAt: Timestamp?)
    /// A profile was written.
    case profile(ProfileReceipt)
    /// An import's command was applied.
    case imported(ImportReceipt)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .accepted: 1
        case .refused: 2
        case .claimed: 3
        case .swept: 4
        case .profile: 130
        case .imported: 160
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .accepted(let value1):
            writer.put(1, value1)
        case .refused(let value2):
            writer.put(2, value2)
        case .claimed(let value1):
            let end = writer.count
            writer.optional(1, value1)
            writer.nest(3, since: end)
        case .swept(let value1, let value2, let value3):
            let end = writer.count
            writer.optional(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .profile(let value130):
            writer.put(130, value130)
        case .imported(let value160):
            writer.put(160, value160)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .accepted(try reader.take())
        case 2:
            self = .refused(try reader.take())
        case 3:
            let outer = try reader.enter()
            self = .claimed(caseID: try reader.optional(1))
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .swept(count: try reader.plain(1), more: try reader.plain(2), nextDueAt: try reader.optional(3))
            try reader.leave(outer)
            try reader.advance()
        case 130:
            self = .profile(try reader.take())
        case 160:
            self = .imported(try reader.take())
        default: throw reader.unexpected
        }
    }
}

/// The rules of all queues.
package struct QueueServices: Hashable, Sendable, ProtoMessage {
    package struct Item: Hashable, Sendable, ProtoMessage {
        package var queue: QueueID
        package var service: QueueService

        package init(
            queue: QueueID,
            service: QueueService
        ) {
            self.queue = queue
            self.service = service
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.service)
            writer.plain(1, self.queue)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.queue = try reader.plain(1)
            self.service = try reader.plain(2)
        }
    }

    /// Ascending by the bytes of the queue's name.
    package var items: [QueueServices.Item]

    package init(
        items: [QueueServices.Item] = []
    ) {
        self.items = items
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.items)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.items = try reader.repeated(1)
    }
}
