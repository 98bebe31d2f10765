/// A customer's own words, bounded and split into sentences. Any text is valid.
package struct Question: Equatable, Sendable {
    /// The bytes that count, from the start of a text: about 350 words. People ask before they
    /// explain, and a longer text takes longer to score.
    package static let bytesMax = 2_048
    /// The most sentences that are scored by themselves. Later ones still count in the whole.
    static let sentencesMax = 32
    /// A closing begins the signature only after this many words.
    private static let wordsBeforeClosingMin = 3
    /// A message with fewer words is no question by itself.
    private static let messageWordsMin = 4
    /// A line of at least this many bytes is taken to be wrapped, so its sentence goes on.
    private static let wrappedBytesMin = 60

    /// Lines that begin a signature, in lower case and without punctuation.
    private static let closings: Set<String> = [
        "regards", "best regards", "kind regards", "warm regards", "with kind regards",
        "best wishes", "sincerely", "yours sincerely", "yours faithfully", "cheers",
        "sent from my iphone", "mvh", "hälsningar", "vänliga hälsningar", "vänligen",
        "med vänlig hälsning", "med vänliga hälsningar", "skickat från min iphone",
    ]

    /// The text without quoted lines and signature.
    package let text: String
    /// The whole text, and then, if it has several, its sentences that name a topic.
    package let passages: [Substring]

    /// False for a text that has only a greeting, thanks, or words such as "can you help me".
    package var namesTopic: Bool { !TopicWords.of(text[...]).isEmpty }

    package init(_ message: String) {
        let lines = message.prefix(bytes: Self.bytesMax).utf8
            .split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .map { Substring($0).trimmed }
        var own: [Substring] = []
        var wordCount = 0
        for line in lines where line.first != ">" {
            if wordCount >= Self.wordsBeforeClosingMin, Self.endsOwnWords(line) { break }
            own.append(line)
            wordCount += line.wordCount
        }
        if wordCount == 0 { own = lines }
        text = String(own.joined(separator: "\n")[...].trimmed)
        let sentences = Self.sentences(of: text)
        let topical = sentences.filter { sentences.count > 1 && !TopicWords.of($0).isEmpty }
        passages = text.isEmpty ? [] : [text[...]] + topical.prefix(Self.sentencesMax)
    }

    /// Returns the question that ends a customer's messages, which are given oldest first.
    ///
    /// A message of a few words, such as "Any news?", is read with the ones before it. Greetings,
    /// thanks and a bare request for a person say nothing about the matter and are skipped.
    package init(lastOf messages: [String]) {
        var kept: [String] = []
        var wordCount = 0
        for message in messages.reversed() where wordCount < Self.messageWordsMin {
            let question = Question(message)
            let own = question.text
            let count = own[...].wordCount
            let isBare = count < 2 * Self.messageWordsMin && HandOverRequest(in: own) == .person
            if isBare || !question.namesTopic || AgentConversation.isThanks(own) { continue }
            kept.insert(own, at: 0)
            wordCount += count
        }
        self.init(kept.joined(separator: "\n"))
    }

    /// Intake has removed most quoted emails already. This also serves texts that were pasted.
    private static func endsOwnWords(_ line: Substring) -> Bool {
        let words = line.lowercased().split { !$0.isLetter }.joined(separator: " ")
        return line == "--" || closings.contains(words) || words == "original message"
            || line.hasPrefix("On ") && line.hasSuffix(" wrote:")
    }

    private static func sentences(of text: String) -> [Substring] {
        let scalars = text.unicodeScalars
        var sentences: [Substring] = []
        var (start, lineStart) = (scalars.startIndex, scalars.startIndex)
        for index in scalars.indices {
            let next = scalars.index(after: index)
            var ends = next == scalars.endIndex
            switch scalars[index] {
            case ".", "?", "!": ends = ends || scalars[next].properties.isWhitespace
            case "。", "？", "！": ends = true
            case "\n":
                ends = ends || text.utf8.distance(from: lineStart, to: index) < wrappedBytesMin
                lineStart = next
            default: break
            }
            guard ends else { continue }
            let sentence = Substring(scalars[start..<next]).trimmed
            if !sentence.isEmpty { sentences.append(sentence) }
            start = next
        }
        return sentences
    }
}

extension StringProtocol where SubSequence == Substring {
    /// The longest beginning that has at most `bytes` bytes, and ends between two code points.
    func prefix(bytes: Int) -> Substring {
        let utf8 = self[...].utf8
        guard var end = utf8.index(utf8.startIndex, offsetBy: bytes, limitedBy: utf8.endIndex)
        else { return self[...] }
        while end < utf8.endIndex, UTF8.isContinuation(utf8[end]) { end = utf8.index(before: end) }
        return Substring(utf8[..<end])
    }
}

extension Substring {
    fileprivate var trimmed: Substring {
        var scalars = unicodeScalars.drop { $0.properties.isWhitespace }
        while scalars.last?.properties.isWhitespace == true { scalars = scalars.dropLast() }
        return Substring(scalars)
    }

    fileprivate var wordCount: Int { Pieces([self]).wordCount }
}
