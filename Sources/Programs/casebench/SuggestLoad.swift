import ArgumentParser
import CaseClient

struct SuggestLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "suggest",
        abstract: "The time of a suggestion, and the node's memory, with many long articles.",
        discussion: """
            Give it a new node of its own: the run adds public articles, and compares the node's \
            memory before and after. A line says MISSES if a time or size is above its limit. \
            The exit status is 1 only if a response was wrong.
            """
    )

    @OptionGroup var target: TargetOptions

    @Option(help: "The number of articles.")
    var articles: Int = 2_000

    @Option(help: "The size of each article's text, in bytes.")
    var bytes: Int = 16_000

    @Option(help: "Seconds to wait before memory is read, so that freed pages are returned.")
    var settle: Int = 15

    private static let limitMs = 50.0
    private static let memoryBytesMax: Int64 = 120_000_000

    func validate() throws {
        guard (1...2_000).contains(articles) else { throw ValidationError("--articles: 1 to 2000") }
        guard (100...16_000).contains(bytes) else { throw ValidationError("--bytes: 100 to 16000") }
        guard (0...600).contains(settle) else { throw ValidationError("--settle: 0 to 600") }
    }

    func run() async throws {
        let clients = try target.clients()
        do {
            let isRight = try await measure(clients[0])
            for client in clients { await client.shutdown() }
            guard isRight else { throw ExitCode(1) }
        } catch let error as CaseClientError {
            throw BenchOptions.exit(after: error)
        }
    }

    private func measure(_ client: CaseClient) async throws -> Bool {
        _ = try await client.cluster.setSetting("staff-rate", to: "1000000")
        let before = Int64(try await client.cluster.load().residentBytes)
        for number in 0..<articles { try await client.articles.put(article(number)) }
        var isRight = true
        for probe in [
            probe("the first question after the import", client, around: 0, count: 1, limit: nil),
            probe("a question", client, around: 0),
            probe("an email of 500 bytes", client, around: 500),
            probe("an email of 100 kB", client, around: 100_000),
        ] {
            let result = try await probe.measure(repeats: probe.limitMs == nil ? 1 : 3)
            print(result.line)
            for name in result.wrong { BenchOptions.say("wrong response: \(probe.name): \(name)") }
            isRight = isRight && result.wrong.isEmpty
        }
        let atOnce = Int64(try await client.cluster.load().residentBytes) - before
        try await Task.sleep(for: .seconds(settle))
        let grown = Int64(try await client.cluster.load().residentBytes) - before
        let verdict = grown > Self.memoryBytesMax ? "; MISSES 120 MB" : ""
        print(
            "the node's memory with \(articles) articles: \(atOnce / 1_000_000) MB more at once, "
                + "\(grown / 1_000_000) MB after \(settle) s\(verdict)"
        )
        return isRight
    }

    private func article(_ number: Int) -> Article {
        .with {
            ($0.slug, $0.title, $0.public) = ("bench-\(number)", Self.title(number), true)
            $0.text = Self.text(bytes: bytes, seed: number)
        }
    }

    /// Asks for articles by their titles, followed by `around` bytes of other words.
    private func probe(
        _ name: String,
        _ client: CaseClient,
        around: Int,
        count: Int = 50,
        limit: Double? = limitMs
    ) -> Probe {
        let variants = (0..<count).map { turn in
            let number = turn * 37 % articles
            let text = Self.title(number) + "? " + Self.text(bytes: around, seed: -1 - turn)
            return Probe.Variant(name: "bench-\(number)") {
                let found = try await client.assistant.suggest(.with { $0.text = text })
                // The other words of an email rightly match other articles as well.
                return around > 0
                    ? found.articles.count > 0 : found.articles.first?.slug == "bench-\(number)"
            }
        }
        return Probe(name: name, limitMs: limit, variants: variants)
    }

    // MARK: Made-up words

    /// Eight words that no other article has.
    private static func title(_ number: Int) -> String {
        (0..<8).map { word(100_000 + 8 * number + $0) }.joined(separator: " ")
    }

    /// Sentences of words that are as unevenly frequent as a language's: each doubling of the rank
    /// is equally likely.
    static func text(bytes: Int, seed: Int) -> String {
        var (text, state) = ("", UInt64(truncatingIfNeeded: seed) &* 1_000_003)
        while text.utf8.count + 16 < bytes {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            let base = 1 << Int((state >> 56) % 14)
            text += word(base + Int(state >> 32) % base) + ((state >> 20) % 12 == 0 ? ". " : " ")
        }
        return text
    }

    /// A word that can be pronounced. Rarer words are longer.
    static func word(_ rank: Int) -> String {
        let (consonants, vowels) = (Array("bcdfghklmnprstvw"), Array("aeiouy"))
        var digits = (UInt64(rank) &* 0x9E37_79B9_7F4A_7C15) >> 16
        return String(
            (0..<2 + (Int.bitWidth - rank.leadingZeroBitCount) / 2).map { place in
                let letters = place.isMultiple(of: 2) ? consonants : vowels
                defer { digits /= UInt64(letters.count) }
                return letters[Int(digits % UInt64(letters.count))]
            }
        )
    }
}
