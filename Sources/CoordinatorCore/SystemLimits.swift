import ClusterPrimitives

/// The limits of what the system group holds: all of it lives in every node's memory.
package enum SystemLimits {
    /// Bytes of a principal's, team's, queue's or token's id: room for any mail address with its
    /// scheme (RFC 5321: 254).
    package static let idBytesMax = 320
    /// Bytes of a display name.
    package static let titleBytesMax = 256
    /// Bytes of `host:port`: a DNS name (255) and a port.
    package static let addressBytesMax = 261
    /// Nodes that were ever members: removed ones stay, so that no id is used again.
    package static let membersEverMax = 1_024
    /// Nodes that are members now: heartbeats and learners of the system group grow with them.
    package static let membersActiveMax = 128
    /// Replicas of one shard, learners included: a joint change from three to three others, and one
    /// spare.
    package static let replicasMax = 7
    /// Replicas a shard gets where there are enough nodes: survives the loss of one.
    package static let replicasTarget = 3
    /// Voters of the system group: survives the loss of two.
    package static let systemVotersMax = 5
    /// Entries of the directory: about 400 bytes each, 40 MB.
    package static let principalsMax = 100_000
    /// Names of those who were removed: about 100 bytes each, 100 MB.
    package static let formerNamesMax = 1_000_000
    /// Staff that may own cases, present and removed: a removed one keeps a row, so that its return
    /// is told.
    package static let ownersEverMax = 20_000
    /// Teams: a list that people read.
    package static let teamsMax = 1_000
    /// Queues: a list that people read.
    package static let queuesMax = 1_000
    /// Teams of one agent: every read checks them.
    package static let teamsPerPrincipalMax = 64
    /// Queues of one AI agent: every read checks them.
    package static let queuesPerPrincipalMax = 64
    /// Skills of one agent, or required by one queue.
    package static let skillsMax = 32
    /// Supervisors whom a queue names to be called for help: more than a shift has.
    package static let helpersMax = 32
    /// Verified addresses and numbers of one requester: every read of its cases checks them.
    package static let contactsMax = 16
    /// Addresses, numbers and widgets that lead to one queue.
    package static let recipientsMax = 64
    /// Changes of directory and settings whose evidence is kept: ten a day for five years.
    package static let changesKept = 20_000
    /// Canned replies: a list that people choose from.
    package static let repliesMax = 500
    /// Bytes of a canned reply.
    package static let replyBytesMax = 8_192
    /// Bytes of a queue's signature.
    package static let signatureBytesMax = 4_096
    /// Bytes of what customers are told who don't answer: every shard keeps them for all queues.
    package static let silenceWordsBytesMax = 1_024
    /// How long an absent owner keeps a case whose customer waits, if nobody says so.
    package static let absentTimeDefault = TimeSpan.seconds(1_800)
    /// What customers of one queue are promised: each of three, for each priority and for the others.
    package static let serviceLevelsMax = 15
    /// How soon that can be.
    package static let promiseBounds = TimeSpan.seconds(1)...TimeSpan.days(90)
    /// Of one queue.
    package static let holidaysMax = 200
    /// Bytes of a queue's hours, as they are written.
    package static let hoursBytesMax = 1_024
    /// Stretches of one day in them.
    package static let openingsMax = 8
    /// Cases in hand that an agent may have where nobody said: more than a person can keep in mind, so that it only stops
    /// what goes wrong.
    package static let caseMaximumDefault: UInt32 = 20
    /// How long a call or chat rings at an agent where nobody said: longer, and the caller hangs up.
    package static let offerTimeDefault = TimeSpan.seconds(60)
    /// How long it may ring: a person needs some seconds to see it, and nothing rings for over a week.
    package static let offerTimeBounds = TimeSpan.seconds(5)...TimeSpan.days(7)
    /// Cases in hand that an agent's maximum may say.
    package static let caseMaximumMax: UInt32 = 1_000
    /// Tokens of one principal, dead ones included until room is needed: a few machines, and one to
    /// roll over.
    package static let tokensPerPrincipalMax = 16
    /// Tokens altogether, without sessions: about 200 bytes each, 20 MB.
    package static let tokensMax = 100_000
    /// Browsers in which one principal is signed in; one more ends the oldest.
    package static let sessionsPerPrincipalMax = 16
    /// Sessions altogether: as much memory as for tokens.
    package static let sessionsMax = 100_000
    /// How long a session lasts: whoever came by a link, which signs in once, needs a new one after that.
    package static let sessionLife = TimeSpan.days(30)
    /// The life that an admin's token must have left to count as a way in when another one is given up: a night's sleep.
    package static let adminTokenLifeMin = TimeSpan.days(1)
    /// Bytes of an idempotency key: the longest legal Message-ID line (RFC 5322: 998).
    package static let keyBytesMax = 1_000
    /// Bytes of a method's name.
    package static let methodBytesMax = 128
    /// Results remembered under keys: one per second for a day, with room; more are refused until
    /// some expire.
    package static let resultsMax = 100_000
    /// Expired results dropped by one command: more than one, so that they drain; few, so that
    /// apply stays short.
    package static let resultsDroppedPerCommandMax = 16
    /// Nights on record: two months of daily ones.
    package static let nightsKept = 64
    /// Settings in one command: every setting, several times over.
    package static let settingsPerCommandMax = 64
    /// Shards placed by one command: all of them.
    package static let placementsPerCommandMax = 1_024
}
