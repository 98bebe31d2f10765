import CaseAPI
import CaseModel
import Primitives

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
    private let triggers: [Trigger]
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
        var phrases: [(text: String, owner: Int)] = []
        var values: [String: [(text: String, owner: Int)]] = [:]
        for (index, trigger) in triggers.enumerated() {
            for party in trigger.from { senders[party, default: []].append(index) }
            for party in trigger.to { recipients[party, default: []].append(index) }
            phrases += trigger.words.map { ($0, index) }
            guard !trigger.header.isEmpty else { continue }
            values[trigger.header.lowercased(), default: []].append((trigger.headerValue, index))
        }
        words = PhraseSet(phrases)
        headers = values.mapValues { ($0.filter(\.text.isEmpty).map(\.owner), PhraseSet($0)) }
        headerNames = Set(values.keys)
        mayAcknowledge = triggers.contains { !$0.acknowledgement.isEmpty || !$0.queue.isEmpty }
    }

    /// Returns the triggers whose conditions hold, in order, without looking at `companies`. Pass
    /// the result through `matching(company:)`.
    package func candidates(for facts: TriggerFacts) -> [Trigger] {
        var met = [Conditions](repeating: [], count: triggers.count)
        for party in facts.from {
            for index in senders[party] ?? [] { met[index].insert(.from) }
        }
        for party in facts.to {
            for index in recipients[party] ?? [] { met[index].insert(.to) }
        }
        words.search(facts.texts) { met[$0].insert(.words) }
        for (name, found) in Dictionary(grouping: facts.headers, by: \.name) {
            guard let (anyValue, values) = headers[name] else { continue }
            for index in anyValue { met[index].insert(.header) }
            values.search(found.map(\.value)) { met[$0].insert(.header) }
        }
        return triggers.indices.compactMap { index in
            guard met[index] == needs[index] else { return nil }
            let trigger = triggers[index]
            let fits = trigger.channels.isEmpty || trigger.channels.contains(facts.channel)
            return fits && (facts.isOutsideHours || !trigger.outsideHours) ? trigger : nil
        }
    }
}

extension [Trigger] {
    /// True if the customer's company decides about one of these triggers.
    package var needCompany: Bool { contains { !$0.companies.isEmpty } }

    /// Returns the triggers that accept a customer of this company, which is empty if unknown.
    package func matching(company: String) -> [Trigger] {
        let company = company.lowercased()
        return filter {
            $0.companies.isEmpty || $0.companies.contains { $0.lowercased() == company }
        }
    }
}
