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
        mayAcknowledge = triggers.contains { !$0.acknowledgement.isEmpty || !$0.queue.isEmpty }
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

    /// Returns the triggers whose conditions hold, in order, without looking at `companies`. Pass
    /// the result through `matching(company:)`.
    package func candidates(for facts: TriggerInput) -> [Trigger] {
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
