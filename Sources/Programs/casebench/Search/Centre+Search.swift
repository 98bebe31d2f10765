import CaseClient
import Primitives

/// Searches, and reads of customers.
extension Centre {
    private static let searchMs = 100.0
    /// The number of cases whose words and customers are looked for.
    private static let samplesMax = 30
    /// How long a word may stay unfound before the run fails.
    private static let wordTimeout = Duration.seconds(60)

    /// `count` is the number of cases on the node.
    func searchProbes(count: Int) -> [Probe] {
        // Recent cases may be deleted, so the samples are archived ones.
        let step = max(1, (count - count / 20) / Self.samplesMax)
        let samples = stride(from: 0, to: count - count / 20, by: step).map(SyntheticCase.init)
        let word = SyntheticCase.word
        let rare = word(SyntheticCase.wordCount - 1)
        let queries =
            [0, 1, 10, 100, 1_000, 10_000].map(word) + [
                rare, "nowhere", "\(word(0)) \(word(1))", "\(word(0)) \(rare)",
                "\(word(3_000)) \(word(4_000))", "\"\(word(0)) \(word(1))\"",
                "\"\(word(200)) \(word(0))\"", String(word(2_000).prefix(4)),
                "\(word(0)) queue:\(Self.queue(Self.rareQueue))", "\(word(0)) status:parked",
                "\(word(50)) tag:\(SyntheticCase.tag(SyntheticCase.tagCount - 1))",
                "\(word(1)) channel:api", "\(word(1)) priority:urgent",
                "tag:\(SyntheticCase.tag(0))",
            ]
        let words = [("supervisor", supervisor), ("agent", agent)].flatMap { role, actor in
            queries.map { query in
                Probe.Variant(name: "\(role), \(query)") {
                    let hits = try await client.cases.search(query, options: actor.call).hits
                    return query != "nowhere" || hits.isEmpty
                }
            }
        }
        let known = samples.flatMap { made in
            [made.orderNumber, Self.identity(of: made)].map { query in
                Probe.Variant(name: query) {
                    [title = made.request.title, order = made.orderNumber] in
                    let hits = try await client.cases.search(query, options: supervisor.call).hits
                    return query == order
                        ? hits.contains { $0.case.title == title } : !hits.isEmpty
                }
            }
        }
        let customers = samples.map { made in
            let (identity, call) = (Self.identity(of: made), agents[made.agent].call)
            return Probe.Variant(name: identity) {
                try await !client.customers.get(identity, options: call).cases.isEmpty
            }
        }
        let completions = samples.map { made in
            let beginning = String((made.request.requester?.name ?? "").prefix(4))
            return Probe.Variant(name: beginning) {
                _ = try await client.customers.search(beginning, options: agent.call)
                return true
            }
        }
        let lists = [word(0), rare].map { words in
            Probe.Variant(name: words) {
                _ = try await client.cases.list(.with { $0.query = words }, options: agent.call)
                return true
            }
        }
        return [
            Probe(name: "search for words", limitMs: Self.searchMs, variants: words),
            Probe(name: "search for an order or customer", limitMs: Self.searchMs, variants: known),
            Probe(name: "a customer's cases", limitMs: Self.searchMs, variants: customers),
            Probe(name: "completing a customer", limitMs: Self.searchMs, variants: completions),
            Probe(name: "a list with words", limitMs: nil, variants: lists),
        ]
    }

    /// Measures the time from writing a note to the first search that finds it.
    func freshWordProbe(on id: CaseID) -> Probe {
        let variant = Probe.Variant(name: "a note") {
            let word = "fresh\(String(UInt64.random(in: 0 ... .max), radix: 36))"
            try await client.cases.execute(.note(word), on: id, options: supervisor.call)
            let ends = ContinuousClock.now + Self.wordTimeout
            while try await client.cases.search(word, options: supervisor.call).hits.isEmpty {
                guard .now < ends else { return false }
                try await Task.sleep(for: .milliseconds(20))
            }
            return true
        }
        let variants = Array(repeating: variant, count: 5)
        return Probe(name: "until a word is found", limitMs: 1_000, variants: variants)
    }

    /// Returns when the search index has caught up with the cases.
    func waitForIndex(_ progress: (String) -> Void) async throws {
        while try await client.cases.search("nowhere", options: supervisor.call).incomplete {
            progress("the search index is catching up")
            try await Task.sleep(for: .seconds(2))
        }
    }

    private static func identity(of made: SyntheticCase) -> String {
        let requester = made.request.requester ?? Requester()
        return requester.email.isEmpty ? requester.phone : requester.email
    }
}
