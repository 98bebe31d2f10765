import CaseAPI
import CaseModel
import Primitives

/// The SLA, business hours and automatic emails of the company or of a queue.
package struct QueueRules: Hashable, Sendable {
    /// The rules that a shard follows.
    package internal(set) var service = QueueService(hours: OpeningHours(timeZone: "Etc/UTC"))
    /// Whether an email that opens a case is acknowledged.
    package internal(set) var acknowledges = false
    /// The acknowledgement's text, with placeholders. Empty for the standard one.
    package internal(set) var acknowledgement = ""

    /// The name of the value that a node adds to each zone. Replicas must agree on the zone's UTC
    /// offsets, so they can't read their own zone databases.
    package static let offsetsName = "zone-offsets"

    /// Returns the value named `offsetsName` for a zone.
    package static func offsets(of zone: ZoneRules, now: Timestamp) -> NamedValue {
        value(of: OpeningHours.offsets(zone, from: now))
    }

    var offsets: NamedValue { Self.value(of: service.hours.offsets) }

    private static func value(of offsets: [OpeningHours.Offset]) -> NamedValue {
        let pairs = offsets.map { "\($0.from.rawValue):\($0.ahead.milliseconds)" }
        return NamedValue(offsetsName, pairs.joined(separator: " "))
    }

    mutating func setOffsets(_ text: String) {
        service.hours.offsets = text.split(separator: " ").compactMap { pair in
            let numbers: [Int64] = pair.split(separator: ":").compactMap { Int64($0) }
            guard numbers.count == 2 else { return nil }
            return OpeningHours.Offset(
                from: Timestamp(millisecondsSince1970: numbers[0]),
                ahead: TimeSpan(milliseconds: numbers[1])
            )
        }
    }

    /// Returns a rule's value in the format that `set` accepts.
    func text(of rule: QueueRule) -> String {
        func list(_ items: [String]) -> String {
            items.isEmpty ? "none" : items.joined(separator: ", ")
        }
        switch rule {
        case .slaTargets: return list(service.levels.map(\.text))
        case .alertWhenOverdue: return service.alertWhenOverdue ? "on" : "off"
        case .businessHours: return service.hours.week.isEmpty ? "always" : service.hours.text
        case .holidays: return list(service.hours.holidayTexts)
        case .timeZone: return service.hours.timeZone
        case .sendAcknowledgement: return acknowledges ? "on" : "off"
        case .acknowledgementText: return acknowledgement
        case .remindAfter: return service.noReply.remindsAfter?.description ?? "never"
        case .reminderText: return service.noReply.reminder
        case .noReplyTimeout: return service.noReply.endsAfter.description
        }
    }

    /// Parses a rule's value. "none" turns off every rule that can be off.
    /// - Throws: `.invalid` with a field of `Queue`, such as `queue.holidays[1]`.
    mutating func set(_ rule: QueueRule, to text: String) throws(SystemRefusal) {
        let (field, isNone) = ("queue.\(rule.field)", text == "none")
        switch rule {
        case .slaTargets: service.levels = try Self.levels(isNone ? [] : Self.items(text))
        case .alertWhenOverdue: service.alertWhenOverdue = try Self.flag(text, field)
        case .businessHours:
            let given = try Self.short(text, RequestLimits.lineBytesMax, field)
            let week = isNone || text == "always" ? "" : given
            let parsed = try OpeningHours(week, holidays: [], zone: "", .utc, now: .zero)
            service.hours.text = parsed.week.isEmpty ? "" : week
            service.hours.week = parsed.week
        case .holidays:
            let days = isNone ? [] : Self.items(text)
            guard days.count <= RequestLimits.holidaysMax else {
                throw .tooMany(field: field, limit: UInt32(RequestLimits.holidaysMax))
            }
            let parsed = try OpeningHours("", holidays: days, zone: "", .utc, now: .zero)
            service.hours.holidays = parsed.holidays
        case .timeZone:
            guard let name = ClusterSettings.timeZoneName(text) else {
                let reason = "takes a name of the zone database, as Europe/Stockholm"
                throw .invalid(field: field, reason: reason)
            }
            service.hours.timeZone = name
            service.hours.offsets = []
        case .sendAcknowledgement: acknowledges = try Self.flag(text, field)
        case .acknowledgementText:
            acknowledgement = try Self.short(text, RequestLimits.valueBytesMax, field)
        case .remindAfter:
            service.noReply.remindsAfter = nil
            if !isNone, text != "never" {
                service.noReply.remindsAfter = try Self.time(text, field)
            }
        case .reminderText:
            service.noReply.reminder = try Self.short(text, RequestLimits.lineBytesMax, field)
        case .noReplyTimeout: service.noReply.endsAfter = try Self.time(text, field)
        }
    }

    fileprivate mutating func take(_ rule: QueueRule, from other: QueueRules) {
        let theirs = other.service
        switch rule {
        case .slaTargets: service.levels = theirs.levels
        case .alertWhenOverdue: service.alertWhenOverdue = theirs.alertWhenOverdue
        case .businessHours:
            service.hours.text = theirs.hours.text
            service.hours.week = theirs.hours.week
        case .holidays: service.hours.holidays = theirs.hours.holidays
        case .timeZone:
            service.hours.timeZone = theirs.hours.timeZone
            service.hours.offsets = theirs.hours.offsets
        case .sendAcknowledgement: acknowledges = other.acknowledges
        case .acknowledgementText: acknowledgement = other.acknowledgement
        case .remindAfter: service.noReply.remindsAfter = theirs.noReply.remindsAfter
        case .reminderText: service.noReply.reminder = theirs.noReply.reminder
        case .noReplyTimeout: service.noReply.endsAfter = theirs.noReply.endsAfter
        }
    }

    private static func items(_ text: String) -> [String] {
        text.split(separator: ",").map { $0.split(separator: " ").joined(separator: " ") }
    }

    private static func levels(_ texts: [String]) throws(SystemRefusal) -> [ServiceLevel] {
        var levels: [ServiceLevel] = []
        for (position, text) in texts.enumerated() {
            let field = "queue.sla_targets[\(position)]"
            guard let level = ServiceLevel(text) else {
                let reason = """
                    takes first_response, next_response or resolution and a time, such as \
                    'urgent first_response 30m', or none
                    """
                throw .invalid(field: field, reason: reason)
            }
            if levels.contains(where: { $0.metric == level.metric && $0.priority == level.priority }
            ) {
                throw .invalid(field: field, reason: "has the target '\(level.text)' twice")
            }
            levels.append(level)
        }
        return levels
    }

    private static func flag(_ text: String, _ field: String) throws(SystemRefusal) -> Bool {
        guard ["on", "off", "none"].contains(text) else {
            throw .invalid(field: field, reason: "takes on or off")
        }
        return text == "on"
    }

    private static func time(_ text: String, _ field: String) throws(SystemRefusal) -> TimeSpan {
        guard let time = ClusterSettings.span(text, in: SystemLimits.slaTargetBounds) else {
            throw .invalid(field: field, reason: "takes 1s to 90d, as 3d or 12h")
        }
        return time
    }

    private static func short(
        _ text: String,
        _ bytesMax: Int,
        _ field: String
    ) throws(SystemRefusal) -> String {
        guard text.utf8.count <= bytesMax else {
            throw .invalid(field: field, reason: "takes at most \(bytesMax) bytes")
        }
        return text
    }
}

/// The rules in which a queue differs from the company.
package struct RuleOverrides: Hashable, Sendable {
    /// The overridden rules, in the order of `QueueRule.allCases`.
    package private(set) var rules: [QueueRule] = []
    fileprivate private(set) var values = QueueRules()

    /// Overrides nothing.
    package init() {}

    /// Parses values that are named as the settings are. An empty one overrides nothing.
    /// - Throws: `.invalid` with a field of `Queue`.
    package init(_ pairs: [NamedValue]) throws(SystemRefusal) {
        for rule in QueueRule.allCases {
            guard let pair = pairs.last(where: { $0.name == rule.rawValue }), !pair.value.isEmpty
            else { continue }
            try values.set(rule, to: pair.value)
            rules.append(rule)
        }
        if rules.contains(.timeZone) {
            values.setOffsets(pairs.last { $0.name == QueueRules.offsetsName }?.value ?? "")
        }
    }

    /// The queue's own value, or an empty text if the rule is the company's.
    package subscript(rule: QueueRule) -> String {
        rules.contains(rule) ? values.text(of: rule) : ""
    }
}

extension RuleOverrides: ProtoWrapper {
    package var rawValue: SettingValues {
        let pairs = rules.map { NamedValue($0.rawValue, values.text(of: $0)) }
        return SettingValues(values: rules.contains(.timeZone) ? pairs + [values.offsets] : pairs)
    }

    /// Returns nil if a value is invalid.
    package init?(rawValue: SettingValues) {
        do {
            self = try RuleOverrides(rawValue.values)
        } catch {
            return nil
        }
    }
}

extension SystemState {
    /// Returns the rules that hold in a queue: the company's, except those that it overrides.
    package func rules(of queue: WorkQueue) -> QueueRules {
        var rules = settings.rules
        for rule in queue.overrides.rules { rules.take(rule, from: queue.overrides.values) }
        rules.service.hours.complete()
        rules.service.team = queue.team
        rules.service.keepsOpen = queue.keepsOpen
        return rules
    }

    /// Returns the rules that hold in a queue, or the company's if there is no such queue.
    package func rules(of id: QueueID) -> QueueRules {
        if let queue = queue(id) { return rules(of: queue) }
        var company = settings.rules
        company.service.hours.complete()
        return company
    }

    /// The team and the rules of each queue. Every shard stores a copy.
    package var service: [QueueID: QueueService] {
        let all = queues.map { (id: $0.id, service: rules(of: $0).service) }
        let choices: [[ServiceLevel]] =
            [settings.rules.service.levels] + all.map { $0.service.levels }
        let standIns = choices.first { !$0.isEmpty } ?? []
        var byQueue: [QueueID: QueueService] = [:]
        for (id, own) in all {
            var service = own
            if service.levels.isEmpty { service.standInLevels = standIns }
            byQueue[id] = service
        }
        return byQueue
    }
}
