// Written by Protocol/generate from casecluster/v1/triggers.proto. Do not edit.

import Primitives

/// The moment at which a trigger runs. A change that a trigger, an import, a delivery report or an
/// automatic reply makes runs no trigger.
public enum TriggerWhen: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// A case is created. Its first message is no reply, and its first values are no update.
    case created = 1
    /// The customer has replied.
    case customerReplied = 2
    /// An agent has replied to the customer.
    case agentReplied = 3
    /// One of the values in `changes` has changed.
    case updated = 4
    /// The customer has rated the case.
    case rated = 5
    /// The case has missed an SLA target.
    case overdue = 6
    /// The case has had its status for `hours`. The trigger acts once in each stay in a status.
    case timeInStatus = 7

    public var label: String {
        switch self {
        case .created: "created"
        case .customerReplied: "customer-replied"
        case .agentReplied: "agent-replied"
        case .updated: "updated"
        case .rated: "rated"
        case .overdue: "overdue"
        case .timeInStatus: "time-in-status"
        }
    }
}

/// A value of a case whose change can run a trigger.
public enum ChangedValue: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The status.
    case status = 1
    /// The queue.
    case queue = 2
    /// The assignee.
    case assignee = 3
    /// The priority.
    case priority = 4
    /// A tag is added or removed. If the conditions name tags, one of `tags` must be added, or one of
    /// `not_tags` removed.
    case tags = 5
    /// A custom field. If the conditions name fields, it must be one of those.
    case fields = 6

    public var label: String {
        switch self {
        case .status: "status"
        case .queue: "queue"
        case .assignee: "assignee"
        case .priority: "priority"
        case .tags: "tags"
        case .fields: "fields"
        }
    }
}

/// A rule that acts at the moment `when`, if all of its conditions hold. A condition that is a list
/// holds if one item does, and one that begins with `not_` if none does. Only tags can have both. Of
/// several triggers that set the same value, the first wins. Comparisons of addresses, words, tags,
/// companies and fields' values ignore case. No trigger resolves or closes a case.
public struct Trigger: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String
        internal var position: UInt32
        internal var disabled: Bool
        internal var id: UInt64
        internal var when: TriggerWhen?
        internal var changes: [ChangedValue]
        internal var hours: UInt32
        internal var businessHours: Bool
        internal var includeDue: Bool
        internal var activeSince: Timestamp
        internal var from: [String]
        internal var to: [String]
        internal var channels: [CaseChannel]
        internal var words: [String]
        internal var header: String
        internal var headerValue: String
        internal var companies: [String]
        internal var outsideHours: Bool
        internal var statuses: [CaseStatus]
        internal var notStatuses: [CaseStatus]
        internal var queues: [String]
        internal var notQueues: [String]
        internal var assignees: [String]
        internal var notAssignees: [String]
        internal var priorities: [Priority]
        internal var notPriorities: [Priority]
        internal var tags: [String]
        internal var notTags: [String]
        internal var fieldValues: [NamedValue]
        internal var notFieldValues: [NamedValue]
        internal var notCompanies: [String]
        internal var ratings: [UInt32]
        internal var notRatings: [UInt32]
        internal var queue: String
        internal var priority: Priority?
        internal var addTags: [String]
        internal var fields: [NamedValue]
        internal var savedReply: String
        internal var noAcknowledgement: Bool
        internal var noAIAgent: Bool
        internal var trash: Bool
        internal var removeTags: [String]
        internal var assignee: String
        internal var note: String
        internal var alertSupervisors: Bool
        internal var webhook: String

        internal init(
            name: String = "",
            position: UInt32 = 0,
            disabled: Bool = false,
            id: UInt64 = 0,
            when: TriggerWhen? = nil,
            changes: [ChangedValue] = [],
            hours: UInt32 = 0,
            businessHours: Bool = false,
            includeDue: Bool = false,
            activeSince: Timestamp = .zero,
            from: [String] = [],
            to: [String] = [],
            channels: [CaseChannel] = [],
            words: [String] = [],
            header: String = "",
            headerValue: String = "",
            companies: [String] = [],
            outsideHours: Bool = false,
            statuses: [CaseStatus] = [],
            notStatuses: [CaseStatus] = [],
            queues: [String] = [],
            notQueues: [String] = [],
            assignees: [String] = [],
            notAssignees: [String] = [],
            priorities: [Priority] = [],
            notPriorities: [Priority] = [],
            tags: [String] = [],
            notTags: [String] = [],
            fieldValues: [NamedValue] = [],
            notFieldValues: [NamedValue] = [],
            notCompanies: [String] = [],
            ratings: [UInt32] = [],
            notRatings: [UInt32] = [],
            queue: String = "",
            priority: Priority? = nil,
            addTags: [String] = [],
            fields: [NamedValue] = [],
            savedReply: String = "",
            noAcknowledgement: Bool = false,
            noAIAgent: Bool = false,
            trash: Bool = false,
            removeTags: [String] = [],
            assignee: String = "",
            note: String = "",
            alertSupervisors: Bool = false,
            webhook: String = ""
        ) {
            self.name = name
            self.position = position
            self.disabled = disabled
            self.id = id
            self.when = when
            self.changes = changes
            self.hours = hours
            self.businessHours = businessHours
            self.includeDue = includeDue
            self.activeSince = activeSince
            self.from = from
            self.to = to
            self.channels = channels
            self.words = words
            self.header = header
            self.headerValue = headerValue
            self.companies = companies
            self.outsideHours = outsideHours
            self.statuses = statuses
            self.notStatuses = notStatuses
            self.queues = queues
            self.notQueues = notQueues
            self.assignees = assignees
            self.notAssignees = notAssignees
            self.priorities = priorities
            self.notPriorities = notPriorities
            self.tags = tags
            self.notTags = notTags
            self.fieldValues = fieldValues
            self.notFieldValues = notFieldValues
            self.notCompanies = notCompanies
            self.ratings = ratings
            self.notRatings = notRatings
            self.queue = queue
            self.priority = priority
            self.addTags = addTags
            self.fields = fields
            self.savedReply = savedReply
            self.noAcknowledgement = noAcknowledgement
            self.noAIAgent = noAIAgent
            self.trash = trash
            self.removeTags = removeTags
            self.assignee = assignee
            self.note = note
            self.alertSupervisors = alertSupervisors
            self.webhook = webhook
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(174, self.notRatings)
            writer.repeated(173, self.ratings)
            writer.repeated(172, self.notCompanies)
            writer.repeated(171, self.notFieldValues)
            writer.repeated(170, self.fieldValues)
            writer.repeated(169, self.notTags)
            writer.repeated(168, self.tags)
            writer.repeated(167, self.notPriorities)
            writer.repeated(166, self.priorities)
            writer.repeated(165, self.notAssignees)
            writer.repeated(164, self.assignees)
            writer.repeated(163, self.notQueues)
            writer.repeated(162, self.queues)
            writer.repeated(161, self.notStatuses)
            writer.repeated(160, self.statuses)
            writer.plain(42, self.webhook)
            writer.plain(41, self.alertSupervisors)
            writer.plain(40, self.note)
            writer.plain(39, self.assignee)
            writer.repeated(38, self.removeTags)
            writer.plain(37, self.trash)
            writer.plain(36, self.noAIAgent)
            writer.plain(35, self.noAcknowledgement)
            writer.plain(34, self.savedReply)
            writer.repeated(33, self.fields)
            writer.repeated(32, self.addTags)
            writer.optional(31, self.priority)
            writer.plain(30, self.queue)
            writer.plain(18, self.activeSince)
            writer.plain(17, self.outsideHours)
            writer.repeated(16, self.companies)
            writer.plain(15, self.headerValue)
            writer.plain(14, self.header)
            writer.repeated(13, self.words)
            writer.repeated(12, self.channels)
            writer.repeated(11, self.to)
            writer.repeated(10, self.from)
            writer.plain(9, self.includeDue)
            writer.plain(8, self.businessHours)
            writer.plain(7, self.hours)
            writer.repeated(6, self.changes)
            writer.optional(5, self.when)
            writer.plain(4, self.id)
            writer.plain(3, self.disabled)
            writer.plain(2, self.position)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.position = try reader.plain(2)
            self.disabled = try reader.plain(3)
            self.id = try reader.plain(4)
            self.when = try reader.optional(5)
            self.changes = try reader.repeated(6)
            self.hours = try reader.plain(7)
            self.businessHours = try reader.plain(8)
            self.includeDue = try reader.plain(9)
            self.from = try reader.repeated(10)
            self.to = try reader.repeated(11)
            self.channels = try reader.repeated(12)
            self.words = try reader.repeated(13)
            self.header = try reader.plain(14)
            self.headerValue = try reader.plain(15)
            self.companies = try reader.repeated(16)
            self.outsideHours = try reader.plain(17)
            self.activeSince = try reader.plain(18)
            self.queue = try reader.plain(30)
            self.priority = try reader.optional(31)
            self.addTags = try reader.repeated(32)
            self.fields = try reader.repeated(33)
            self.savedReply = try reader.plain(34)
            self.noAcknowledgement = try reader.plain(35)
            self.noAIAgent = try reader.plain(36)
            self.trash = try reader.plain(37)
            self.removeTags = try reader.repeated(38)
            self.assignee = try reader.plain(39)
            self.note = try reader.plain(40)
            self.alertSupervisors = try reader.plain(41)
            self.webhook = try reader.plain(42)
            self.statuses = try reader.repeated(160)
            self.notStatuses = try reader.repeated(161)
            self.queues = try reader.repeated(162)
            self.notQueues = try reader.repeated(163)
            self.assignees = try reader.repeated(164)
            self.notAssignees = try reader.repeated(165)
            self.priorities = try reader.repeated(166)
            self.notPriorities = try reader.repeated(167)
            self.tags = try reader.repeated(168)
            self.notTags = try reader.repeated(169)
            self.fieldValues = try reader.repeated(170)
            self.notFieldValues = try reader.repeated(171)
            self.notCompanies = try reader.repeated(172)
            self.ratings = try reader.repeated(173)
            self.notRatings = try reader.repeated(174)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.position == right.position else { return false }
            guard left.disabled == right.disabled else { return false }
            guard left.id == right.id else { return false }
            guard left.when == right.when else { return false }
            guard left.changes == right.changes else { return false }
            guard left.hours == right.hours else { return false }
            guard left.businessHours == right.businessHours else { return false }
            guard left.includeDue == right.includeDue else { return false }
            guard left.activeSince == right.activeSince else { return false }
            guard left.from.hasSameBytes(as: right.from) else { return false }
            guard left.to.hasSameBytes(as: right.to) else { return false }
            guard left.channels == right.channels else { return false }
            guard left.words.hasSameBytes(as: right.words) else { return false }
            guard left.header.hasSameBytes(as: right.header) else { return false }
            guard left.headerValue.hasSameBytes(as: right.headerValue) else { return false }
            guard left.companies.hasSameBytes(as: right.companies) else { return false }
            guard left.outsideHours == right.outsideHours else { return false }
            guard left.statuses == right.statuses else { return false }
            guard left.notStatuses == right.notStatuses else { return false }
            guard left.queues.hasSameBytes(as: right.queues) else { return false }
            guard left.notQueues.hasSameBytes(as: right.notQueues) else { return false }
            guard left.assignees.hasSameBytes(as: right.assignees) else { return false }
            guard left.notAssignees.hasSameBytes(as: right.notAssignees) else { return false }
            guard left.priorities == right.priorities else { return false }
            guard left.notPriorities == right.notPriorities else { return false }
            guard left.tags.hasSameBytes(as: right.tags) else { return false }
            guard left.notTags.hasSameBytes(as: right.notTags) else { return false }
            guard left.fieldValues == right.fieldValues else { return false }
            guard left.notFieldValues == right.notFieldValues else { return false }
            guard left.notCompanies.hasSameBytes(as: right.notCompanies) else { return false }
            guard left.ratings == right.ratings else { return false }
            guard left.notRatings == right.notRatings else { return false }
            guard left.queue.hasSameBytes(as: right.queue) else { return false }
            guard left.priority == right.priority else { return false }
            guard left.addTags.hasSameBytes(as: right.addTags) else { return false }
            guard left.fields == right.fields else { return false }
            guard left.savedReply.hasSameBytes(as: right.savedReply) else { return false }
            guard left.noAcknowledgement == right.noAcknowledgement else { return false }
            guard left.noAIAgent == right.noAIAgent else { return false }
            guard left.trash == right.trash else { return false }
            guard left.removeTags.hasSameBytes(as: right.removeTags) else { return false }
            guard left.assignee.hasSameBytes(as: right.assignee) else { return false }
            guard left.note.hasSameBytes(as: right.note) else { return false }
            guard left.alertSupervisors == right.alertSupervisors else { return false }
            guard left.webhook.hasSameBytes(as: right.webhook) else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// A unique name. Only `Triggers/Test` does without one.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The place in the list, from 1. The other triggers make room. With 0, a new trigger comes last,
    /// and another stays where it is.
    public var position: UInt32 {
        get { box.value.position }
        _modify { Box.makeUnique(&box); yield &box.value.position }
    }
    /// If true, the trigger does not run.
    public var disabled: Bool {
        get { box.value.disabled }
        _modify { Box.makeUnique(&box); yield &box.value.disabled }
    }
    /// Identifies the trigger in a case's record. It outlives a change of the name.
    public var id: UInt64 {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    /// The moment at which the trigger runs. The default is `created`, which needs a condition.
    public var when: TriggerWhen? {
        get { box.value.when }
        _modify { Box.makeUnique(&box); yield &box.value.when }
    }
    /// For `updated`, which requires it: the values of which one must have changed.
    public var changes: [ChangedValue] {
        get { box.value.changes }
        _modify { Box.makeUnique(&box); yield &box.value.changes }
    }
    /// For `time-in-status`, which requires it: the length of the wait, from 1 to 8,760 hours.
    public var hours: UInt32 {
        get { box.value.hours }
        _modify { Box.makeUnique(&box); yield &box.value.hours }
    }
    /// If true, `hours` counts only the business hours of the case's queue.
    public var businessHours: Bool {
        get { box.value.businessHours }
        _modify { Box.makeUnique(&box); yield &box.value.businessHours }
    }
    /// For `time-in-status`: if true, the trigger also acts on the cases that have waited for `hours`
    /// already. It applies to this one call, and is false in every response.
    public var includeDue: Bool {
        get { box.value.includeDue }
        _modify { Box.makeUnique(&box); yield &box.value.includeDue }
    }
    /// The time at which the trigger was added or switched on, or last got another `when` or other
    /// conditions. It leaves out earlier changes, and waits that ended earlier. 0 after `include_due`.
    public var activeSince: Timestamp {
        get { box.value.activeSince }
        _modify { Box.makeUnique(&box); yield &box.value.activeSince }
    }
    /// Condition: the customer's email address, its domain, or the phone number, such as
    /// `anna@example.com`, `example.com` (with its subdomains) or `+46701234567`. At most 100.
    public var from: [String] {
        get { box.value.from }
        _modify { Box.makeUnique(&box); yield &box.value.from }
    }
    /// Condition: the address or number that the customer first wrote to or called, or `widget:NAME`. At
    /// most 100.
    public var to: [String] {
        get { box.value.to }
        _modify { Box.makeUnique(&box); yield &box.value.to }
    }
    /// Condition: the channel by which the case came.
    public var channels: [CaseChannel] {
        get { box.value.channels }
        _modify { Box.makeUnique(&box); yield &box.value.channels }
    }
    /// Condition: words or phrases in the new reply or the rating's comment, without quoted history. For
    /// `created` they are in the title or the first message; in a chat, the first line that is no
    /// greeting. Other forms of a word match too, unless it is in quotes. Punctuation, as in `[SPAM]`,
    /// must be there. At most 100, of 100 bytes each.
    public var words: [String] {
        get { box.value.words }
        _modify { Box.makeUnique(&box); yield &box.value.words }
    }
    /// Condition, for `created`: the email has this header, such as `X-Spam-Flag`.
    public var header: String {
        get { box.value.header }
        _modify { Box.makeUnique(&box); yield &box.value.header }
    }
    /// Whole words that the value of `header` must contain, such as `YES`. Null accepts any value.
    public var headerValue: String {
        get { box.value.headerValue }
        _modify { Box.makeUnique(&box); yield &box.value.headerValue }
    }
    /// Condition: the company in the customer's profile. At most 100.
    public var companies: [String] {
        get { box.value.companies }
        _modify { Box.makeUnique(&box); yield &box.value.companies }
    }
    /// Condition: the case's queue is outside its business hours. For `created`, that is the queue that
    /// the case is addressed to. It does not go with `time-in-status`.
    public var outsideHours: Bool {
        get { box.value.outsideHours }
        _modify { Box.makeUnique(&box); yield &box.value.outsideHours }
    }
    /// Condition: the status is one of these. Like the conditions below, it sees the case as the change
    /// left it, and a new case as the triggers before this one left it.
    public var statuses: [CaseStatus] {
        get { box.value.statuses }
        _modify { Box.makeUnique(&box); yield &box.value.statuses }
    }
    /// Condition: the status is none of these.
    public var notStatuses: [CaseStatus] {
        get { box.value.notStatuses }
        _modify { Box.makeUnique(&box); yield &box.value.notStatuses }
    }
    /// Condition: the queue is one of these.
    public var queues: [String] {
        get { box.value.queues }
        _modify { Box.makeUnique(&box); yield &box.value.queues }
    }
    /// Condition: the queue is none of these.
    public var notQueues: [String] {
        get { box.value.notQueues }
        _modify { Box.makeUnique(&box); yield &box.value.notQueues }
    }
    /// Condition: the assignee is one of these users. `none` stands for an unassigned case.
    public var assignees: [String] {
        get { box.value.assignees }
        _modify { Box.makeUnique(&box); yield &box.value.assignees }
    }
    /// Condition: the assignee is none of these users. `none` stands for an unassigned case.
    public var notAssignees: [String] {
        get { box.value.notAssignees }
        _modify { Box.makeUnique(&box); yield &box.value.notAssignees }
    }
    /// Condition: the priority is one of these.
    public var priorities: [Priority] {
        get { box.value.priorities }
        _modify { Box.makeUnique(&box); yield &box.value.priorities }
    }
    /// Condition: the priority is none of these.
    public var notPriorities: [Priority] {
        get { box.value.notPriorities }
        _modify { Box.makeUnique(&box); yield &box.value.notPriorities }
    }
    /// Condition: the case has one of these tags.
    public var tags: [String] {
        get { box.value.tags }
        _modify { Box.makeUnique(&box); yield &box.value.tags }
    }
    /// Condition: the case has none of these tags.
    public var notTags: [String] {
        get { box.value.notTags }
        _modify { Box.makeUnique(&box); yield &box.value.notTags }
    }
    /// Condition: each of these custom fields has its value. An empty value stands for a field that is
    /// not set.
    public var fieldValues: [NamedValue] {
        get { box.value.fieldValues }
        _modify { Box.makeUnique(&box); yield &box.value.fieldValues }
    }
    /// Condition: none of these custom fields has its value. With an empty value, the field must be set.
    public var notFieldValues: [NamedValue] {
        get { box.value.notFieldValues }
        _modify { Box.makeUnique(&box); yield &box.value.notFieldValues }
    }
    /// Condition: the company in the customer's profile is none of these.
    public var notCompanies: [String] {
        get { box.value.notCompanies }
        _modify { Box.makeUnique(&box); yield &box.value.notCompanies }
    }
    /// Condition: the satisfaction rating is one of these, from 1 to 5.
    public var ratings: [UInt32] {
        get { box.value.ratings }
        _modify { Box.makeUnique(&box); yield &box.value.ratings }
    }
    /// Condition: the case has none of these ratings, or no rating.
    public var notRatings: [UInt32] {
        get { box.value.notRatings }
        _modify { Box.makeUnique(&box); yield &box.value.notRatings }
    }
    /// Action: puts the case into this queue.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// Action: sets the priority. A sender who failed verification gets none above normal.
    public var priority: Priority? {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// Action: adds these tags. At most 10.
    public var addTags: [String] {
        get { box.value.addTags }
        _modify { Box.makeUnique(&box); yield &box.value.addTags }
    }
    /// Action: sets these custom fields, which must be defined. At most 10.
    public var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// Action: emails the saved reply of this name to the customer, as an automatic email. For a new
    /// case, it replaces the acknowledgement.
    public var savedReply: String {
        get { box.value.savedReply }
        _modify { Box.makeUnique(&box); yield &box.value.savedReply }
    }
    /// Action, for `created`: sends no acknowledgement.
    public var noAcknowledgement: Bool {
        get { box.value.noAcknowledgement }
        _modify { Box.makeUnique(&box); yield &box.value.noAcknowledgement }
    }
    /// Action, for `created`: keeps the case from the built-in AI agent.
    public var noAIAgent: Bool {
        get { box.value.noAIAgent }
        _modify { Box.makeUnique(&box); yield &box.value.noAIAgent }
    }
    /// Action, for `created`: treats the case as spam, which begins in the trash.
    public var trash: Bool {
        get { box.value.trash }
        _modify { Box.makeUnique(&box); yield &box.value.trash }
    }
    /// Action: removes these tags. At most 10.
    public var removeTags: [String] {
        get { box.value.removeTags }
        _modify { Box.makeUnique(&box); yield &box.value.removeTags }
    }
    /// Action: assigns the case to this agent or supervisor.
    public var assignee: String {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// Action: adds this internal note, of at most 2,000 bytes. `@name` notifies a teammate.
    public var note: String {
        get { box.value.note }
        _modify { Box.makeUnique(&box); yield &box.value.note }
    }
    /// Action: raises a supervisor alert.
    public var alertSupervisors: Bool {
        get { box.value.alertSupervisors }
        _modify { Box.makeUnique(&box); yield &box.value.alertSupervisors }
    }
    /// Action: sends the event `case.triggered` to the webhook of this name, whose `events` must
    /// include it or be empty.
    public var webhook: String {
        get { box.value.webhook }
        _modify { Box.makeUnique(&box); yield &box.value.webhook }
    }

    public init(
        name: String = "",
        position: UInt32 = 0,
        disabled: Bool = false,
        id: UInt64 = 0,
        when: TriggerWhen? = nil,
        changes: [ChangedValue] = [],
        hours: UInt32 = 0,
        businessHours: Bool = false,
        includeDue: Bool = false,
        activeSince: Timestamp = .zero,
        from: [String] = [],
        to: [String] = [],
        channels: [CaseChannel] = [],
        words: [String] = [],
        header: String = "",
        headerValue: String = "",
        companies: [String] = [],
        outsideHours: Bool = false,
        statuses: [CaseStatus] = [],
        notStatuses: [CaseStatus] = [],
        queues: [String] = [],
        notQueues: [String] = [],
        assignees: [String] = [],
        notAssignees: [String] = [],
        priorities: [Priority] = [],
        notPriorities: [Priority] = [],
        tags: [String] = [],
        notTags: [String] = [],
        fieldValues: [NamedValue] = [],
        notFieldValues: [NamedValue] = [],
        notCompanies: [String] = [],
        ratings: [UInt32] = [],
        notRatings: [UInt32] = [],
        queue: String = "",
        priority: Priority? = nil,
        addTags: [String] = [],
        fields: [NamedValue] = [],
        savedReply: String = "",
        noAcknowledgement: Bool = false,
        noAIAgent: Bool = false,
        trash: Bool = false,
        removeTags: [String] = [],
        assignee: String = "",
        note: String = "",
        alertSupervisors: Bool = false,
        webhook: String = ""
    ) {
        box = Box(Fields(name: name, position: position, disabled: disabled, id: id, when: when, changes: changes, hours: hours, businessHours: businessHours, includeDue: includeDue, activeSince: activeSince, from: from, to: to, channels: channels, words: words, header: header, headerValue: headerValue, companies: companies, outsideHours: outsideHours, statuses: statuses, notStatuses: notStatuses, queues: queues, notQueues: notQueues, assignees: assignees, notAssignees: notAssignees, priorities: priorities, notPriorities: notPriorities, tags: tags, notTags: notTags, fieldValues: fieldValues, notFieldValues: notFieldValues, notCompanies: notCompanies, ratings: ratings, notRatings: notRatings, queue: queue, priority: priority, addTags: addTags, fields: fields, savedReply: savedReply, noAcknowledgement: noAcknowledgement, noAIAgent: noAIAgent, trash: trash, removeTags: removeTags, assignee: assignee, note: note, alertSupervisors: alertSupervisors, webhook: webhook))
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "position", 3: "disabled", 4: "id", 5: "when", 6: "changes", 7: "hours", 8: "business_hours", 9: "include_due", 18: "active_since", 10: "from", 11: "to", 12: "channels", 13: "words", 14: "header", 15: "header_value", 16: "companies", 17: "outside_hours", 160: "statuses", 161: "not_statuses", 162: "queues", 163: "not_queues", 164: "assignees", 165: "not_assignees", 166: "priorities", 167: "not_priorities", 168: "tags", 169: "not_tags", 170: "field_values", 171: "not_field_values", 172: "not_companies", 173: "ratings", 174: "not_ratings", 30: "queue", 31: "priority", 32: "add_tags", 33: "fields", 34: "saved_reply", 35: "no_acknowledgement", 36: "no_ai_agent", 37: "trash", 38: "remove_tags", 39: "assignee", 40: "note", 41: "alert_supervisors", 42: "webhook"] }
}

/// A page of triggers.
public struct ListTriggersResponse: Hashable, Sendable, CallMessage {
    /// In the order in which they run.
    public var triggers: [Trigger] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.triggers)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.triggers = try reader.allKnown(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "triggers", 2: "next_page_token", 3: "directory_version"] }
}

/// Adds, replaces or moves a trigger.
public struct PutTriggerRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete trigger.
    public var trigger: Trigger = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The trigger's present name, to rename it. It must exist, and the new name must be free.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.trigger)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Trigger = try reader.optional(2) { self.trigger = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "trigger", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A request to try a trigger on the latest cases.
public struct TestTriggerRequest: Hashable, Sendable, CallMessage {
    /// The trigger. Only its conditions count, and it need not be saved.
    public var trigger: Trigger = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.trigger)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Trigger = try reader.optional(1) { self.trigger = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "trigger"] }
}

/// The cases on which a trigger would have acted.
public struct TestTriggerResponse: Hashable, Sendable, CallMessage {
    /// Newest first.
    public var matches: [TriggerMatch] = []
    /// The number of cases that were tried.
    public var tested: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.tested)
        writer.repeated(1, self.matches)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.matches = try reader.repeated(1)
        self.tested = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "matches", 2: "tested"] }
}

/// The number of cases that a trigger on time finds due already.
public struct CountDueResponse: Hashable, Sendable, CallMessage {
    /// The number of cases.
    public var count: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.count)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.count = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "count"] }
}

/// A request for the names of the webhooks.
public struct WebhookNamesRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The webhooks that a trigger can notify.
public struct WebhookNamesResponse: Hashable, Sendable, CallMessage {
    /// Sorted.
    public var names: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.names)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.names = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "names"] }
}

/// A case that meets a trigger's conditions.
public struct TriggerMatch: Hashable, Sendable, CallMessage {
    /// The case.
    package var idText: String = ""
    /// The case's title.
    public var title: String = ""
    /// The customer's address, else their number or name.
    public var from: String = ""
    /// The time at which the case was created.
    package var createdAtMs: Int64 = 0
    /// The case's number.
    public var number: CaseNumber = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.number)
        writer.plain(4, self.createdAtMs)
        writer.plain(3, self.from)
        writer.plain(2, self.title)
        writer.plain(1, self.idText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idText = try reader.plain(1)
        self.title = try reader.plain(2)
        self.from = try reader.plain(3)
        self.createdAtMs = try reader.plain(4)
        self.number = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "title", 3: "from", 4: "created_at", 5: "number"] }

    /// The case.
    public var id: CaseID {
        get { CaseID(idText) ?? .zero }
        set { idText = newValue.description }
    }
}

/// The methods of `casecluster.v1.Triggers`.
package enum TriggersMethods {
    package static let list = ProtocolMethod<ListDirectoryRequest, ListTriggersResponse>(path: "/casecluster.v1.Triggers/List")
    package static let put = ProtocolMethod<PutTriggerRequest, DirectoryReceipt>(path: "/casecluster.v1.Triggers/Put")
    package static let remove = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Triggers/Remove")
    package static let test = ProtocolMethod<TestTriggerRequest, TestTriggerResponse>(path: "/casecluster.v1.Triggers/Test")
    package static let countDue = ProtocolMethod<TestTriggerRequest, CountDueResponse>(path: "/casecluster.v1.Triggers/CountDue")
    package static let webhookNames = ProtocolMethod<WebhookNamesRequest, WebhookNamesResponse>(path: "/casecluster.v1.Triggers/WebhookNames")
}
