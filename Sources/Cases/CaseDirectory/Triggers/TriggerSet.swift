import CaseAPI
import CaseModel
import Primitives
import WordMatch

/// Triggers, compiled so that matching reads each fact once, however many there are.
package struct TriggerSet: Sendable {
    private struct Conditions: OptionSet {
        let rawValue: UInt8
        static let from = Self(rawValue: 1)
        static let to = Self(rawValue: 2)
        static let words = Self(rawValue: 4)
        static let header = Self(rawValue: 8)
    }

    /// The triggers that are switched on, in order. The tables below hold indexes into this list.
    package let triggers: [Trigger]
    /// The conditions of each trigger that the tables decide.
    private let needs: [Conditions]
    private var senders: [String: [Int]] = [:]
    private var recipients: [String: [Int]] = [:]
    private let words: PhraseSet
    private let headers: [String: (anyValue: [Int], values: PhraseSet)]

    /// The headers that a condition names, in lower case.
    package let headerNames: Set<String>
    /// True if a trigger can cause an acknowledgement that the addressed queue would not send.
    package let mayAcknowledge: Bool

    /// The moments at which a trigger runs.
    package let kinds: Set<TriggerWhen>
    /// False if no trigger runs after a change, so that the feed need not be read.
    package let followsChanges: Bool
    /// The waits of the triggers on time, in the triggers' order.
    package let waits: [TriggerWait]

    package var isEmpty: Bool { triggers.isEmpty }

    /// `all` must be validated, and in order.
    package init(_ all: [Trigger]) {
        triggers = all.filter { !$0.disabled }
        needs = triggers.map { trigger in
            var needed: Conditions = []
            if !trigger.from.isEmpty { needed.insert(.from) }
            if !trigger.to.isEmpty { needed.insert(.to) }
            if !trigger.words.isEmpty { needed.insert(.words) }
            if !trigger.header.isEmpty { needed.insert(.header) }
            return needed
        }
        var phrases: [(phrase: Phrase, owner: Int)] = []
        var values: [String: [(text: String, owner: Int)]] = [:]
        for (index, trigger) in triggers.enumerated() {
            for party in trigger.from { senders[party, default: []].append(index) }
            for party in trigger.to { recipients[party, default: []].append(index) }
            // A wrong match in the trash goes unnoticed, so such a trigger is stricter.
            let strictness: Phrase.Strictness = trigger.trash ? .endings : .safeStems
            for text in trigger.words {
                if let phrase = Self.phrase(text, strictness) { phrases.append((phrase, index)) }
            }
            guard !trigger.header.isEmpty else { continue }
            values[trigger.header.lowercased(), default: []].append((trigger.headerValue, index))
        }
        words = PhraseSet(phrases)
        headers = values.mapValues { wanted in
            let phrases = wanted.compactMap { text, owner in
                Self.phrase(text, .exact).map { (phrase: $0, owner: owner) }
            }
            return (wanted.filter(\.text.isEmpty).map(\.owner), PhraseSet(phrases))
        }
        headerNames = Set(values.keys)
        mayAcknowledge = triggers.contains {
            $0.runsOn == .created && !($0.savedReply.isEmpty && $0.queue.isEmpty)
        }
        kinds = Set(triggers.map(\.runsOn))
        followsChanges = !kinds.isSubset(of: [.created, .timeInStatus])
        waits = triggers.filter { $0.runsOn == .timeInStatus }.map(TriggerWait.init)
    }

    /// Reads a condition's words. Quotation marks around them ask for exactly these words, as in a
    /// search. Any other punctuation must stand in the text too.
    private static func phrase(_ typed: String, _ strictness: Phrase.Strictness) -> Phrase? {
        let isQuoted = [typed.first, typed.last].allSatisfy { $0.map("\"“”„«»".contains) == true }
        let text = isQuoted ? String(typed.dropFirst().dropLast()) : typed
        let isLiteral = Phrase.hasPunctuation(text)
        return Phrase(
            text,
            isQuoted || isLiteral ? .exact : strictness,
            keepsPunctuation: isLiteral
        )
    }

    /// Returns the triggers for a new case, in order, without looking at its values and its company.
    /// Pass the result through `matching(company:)`, and to `NewCase.apply`.
    package func candidates(for facts: TriggerInput) -> [Trigger] {
        matching(facts, among: triggers.indices.filter { triggers[$0].runsOn == .created })
    }

    /// Returns the triggers that a change runs, in order. Pass the result through `matching(company:)`.
    package func candidates(
        for change: TriggerEvent,
        of record: CaseRecord,
        _ state: SystemState
    ) -> [Trigger] {
        let found = triggers.indices.filter {
            triggers[$0].isRun(by: change) && triggers[$0].accepts(change.values)
        }
        let isClosed =
            found.contains { triggers[$0].outsideHours }
            && state.isOutsideHours(change.values.queue, at: change.at)
        return matching(record, saying: change.text, isOutsideHours: isClosed, among: found)
    }

    /// Returns the triggers whose wait a case has served, in order. Pass the result through
    /// `matching(company:)`.
    /// The case got its status at `since`, and `ran` has the IDs of the triggers that have run since.
    package func due(
        _ record: CaseRecord,
        since: Timestamp,
        ran: [UInt64],
        at now: Timestamp,
        _ state: SystemState
    ) -> [Trigger] {
        let (values, hours) = (TriggerValues(record), state.rules(of: record.queue).service.hours)
        let found = triggers.indices.filter { index in
            let trigger = triggers[index]
            guard trigger.runsOn == .timeInStatus, !ran.contains(trigger.id),
                trigger.accepts(values), TriggerWhen.timeInStatus.statuses.contains(values.status)
            else { return false }
            let end = TriggerWait(trigger).end(from: since, hours)
            return trigger.activeSince <= end && end <= now
        }
        return matching(record, saying: "", isOutsideHours: false, among: found)
    }

    private func matching(
        _ record: CaseRecord,
        saying text: String,
        isOutsideHours: Bool,
        among found: [Int]
    ) -> [Trigger] {
        guard !found.isEmpty else { return [] }
        let facts = TriggerInput(
            record.requester,
            record.channel,
            record.channelInfo,
            [text],
            isOutsideHours: isOutsideHours
        )
        return matching(facts, among: found).map { match in
            var trigger = match
            if record.isUnverified, trigger.favorsCustomer { trigger.priority = nil }
            return trigger
        }
    }

    private func matching(_ facts: TriggerInput, among found: [Int]) -> [Trigger] {
        var met = [Conditions](repeating: [], count: triggers.count)
        for party in facts.from {
            for index in senders[party] ?? [] { met[index].insert(.from) }
        }
        for party in facts.to {
            for index in recipients[party] ?? [] { met[index].insert(.to) }
        }
        if found.contains(where: { needs[$0].contains(.words) }) {
            words.search(facts.texts) { met[$0].insert(.words) }
        }
        for (name, given) in Dictionary(grouping: facts.headers, by: \.name) {
            guard let (anyValue, values) = headers[name] else { continue }
            for index in anyValue { met[index].insert(.header) }
            values.search(given.map(\.value)) { met[$0].insert(.header) }
        }
        return found.compactMap { index in
            guard met[index] == needs[index] else { return nil }
            let trigger = triggers[index]
            let fits = trigger.channels.isEmpty || trigger.channels.contains(facts.channel)
            return fits && (facts.isOutsideHours || !trigger.outsideHours) ? trigger : nil
        }
    }
}

/// The wait of a trigger on time.
package struct TriggerWait: Hashable, Sendable {
    /// The trigger's ID.
    package let id: UInt64
    package let statuses: [CaseStatus]
    package let span: TimeSpan
    /// True if only business hours count.
    package let isBusiness: Bool
    /// Waits that ended earlier are left out.
    package let activeSince: Timestamp

    init(_ trigger: Trigger) {
        (id, statuses, activeSince) = (trigger.id, trigger.possibleStatuses, trigger.activeSince)
        (span, isBusiness) = (.seconds(Int64(trigger.hours) * 3_600), trigger.businessHours)
    }

    /// Returns the end of a wait that began at `since`, in a queue with these business hours.
    package func end(from since: Timestamp, _ hours: OpeningHours) -> Timestamp {
        isBusiness ? hours.adding(span, to: since) : since + span
    }
}

extension [Trigger] {
    /// True if the customer's company decides about one of these triggers.
    package var needCompany: Bool { contains { !$0.companies.isEmpty || !$0.notCompanies.isEmpty } }

    /// Returns the triggers that accept a customer of this company, which is empty if unknown.
    package func matching(company: String) -> [Trigger] {
        let company = company.lowercased()
        return filter { trigger in
            let wanted = trigger.companies.map { $0.lowercased() }
            return Trigger.holds(wanted, trigger.notCompanies.map { $0.lowercased() }, for: company)
        }
    }
}
