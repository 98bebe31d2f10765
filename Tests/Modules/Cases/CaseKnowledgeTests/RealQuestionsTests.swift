import CaseKnowledge
import Foundation
import TestTraits
import Testing

/// Measures the matcher on real customers' questions, and prints the results.
@Suite(
    .short,
    .enabled(if: QuestionSet.folder != nil, "needs the folder that CASECLUSTER_SHARED names")
)
struct RealQuestionsTests {
    @Test func aBankWithFiveQuestionsAnArticle() throws {
        #expect(try QuestionSet.bank(5).evaluate("bank, 5").percent(among: 3) >= 87)
    }

    @Test func theSameInsideEmails() throws {
        var set = try QuestionSet.bank(5)
        set.asked = stride(from: 0, to: set.asked.count, by: 4).map { number in
            let email = """
                Hello,

                I hope you are having a good week. I have been a customer of yours for several \
                years and have always been happy with the service.

                \(set.asked[number].text)

                Thank you in advance for your help. Anna Berg, Berg & Partners

                This email is confidential and intended only for the named recipient. If you \
                received it in error, please delete it.
                """
            return (set.asked[number].topic, email)
        }
        #expect(set.evaluate("bank, as emails").percent(among: 3) >= 80)
    }

    @Test(arguments: ["mattress", "fitness"])
    func aShopsQuestionsInsideOtherEmails(name: String) throws {
        var set = try QuestionSet(name)
        set.asked = set.asked.enumerated().map { number, asked in
            let email = String(politeEmails[number % politeEmails.count])
            return (asked.topic, email.replacing("{Q}", with: asked.text))
        }
        #expect(set.evaluate("\(name), as emails").percent(among: 3) >= 86)
    }

    @Test func aBankWithTwentyQuestionsAnArticle() throws {
        #expect(try QuestionSet.bank(20).evaluate("bank, 20").percent(among: 3) >= 93.5)
    }

    @Test(arguments: ["mattress", "fitness"])
    func aShopsChats(name: String) throws {
        #expect(try QuestionSet(name).evaluate(name).percent(among: 3) >= 88)
    }

    @Test func swedishAnswersWithoutQuestions() throws {
        #expect(try QuestionSet("swedish").evaluate("swedish").percent(among: 3) >= 73)
    }
}

private struct QuestionSet {
    static let folder = ProcessInfo.processInfo.environment["CASECLUSTER_SHARED"]
        .map { $0 + "/oracles/questions" }
        .flatMap { FileManager.default.fileExists(atPath: $0) ? $0 : nil }

    var known: [(topic: String, texts: [String])]
    var asked: [(topic: String, text: String)]

    init(_ name: String) throws {
        func rows(_ part: String) throws -> [(topic: String, text: String)] {
            let path = "\(Self.folder ?? "")/\(name)-\(part).tsv"
            return try String(contentsOfFile: path, encoding: .utf8).utf8.split(separator: 10)
                .dropFirst().map { line in
                    let cells = line.split(separator: 9, maxSplits: 1).map { String(Substring($0)) }
                    return (cells[0], cells[1])
                }
        }
        known = Dictionary(grouping: try rows("known"), by: \.topic).filter { $0.key != "-" }
            .map { ($0.key, $0.value.map(\.text)) }.sorted { $0.topic < $1.topic }
        asked = try rows("asked")
    }

    /// Every fourth topic gets no article, and the others `count` of their questions.
    static func bank(_ count: Int) throws -> QuestionSet {
        var set = try QuestionSet("bank")
        set.known = set.known.enumerated().filter { $0.offset % 4 != 3 }.map { _, known in
            (known.topic, (0..<count).map { known.texts[$0 * known.texts.count / count] })
        }
        return set
    }

    func evaluate(_ name: String) -> Evaluation {
        let matcher = Matcher(known.map { ArticleText(title: $0.topic, questions: $0.texts) })
        let evaluation = Evaluation(
            asked.map { topic, text in
                let ranking = Ranking(Question(text), by: matcher, limit: 3)
                let right = known.firstIndex { $0.topic == topic }
                let place = ranking.matches.firstIndex { $0.article == right }.map { $0 + 1 }
                let isOffered = !ranking.matches.isEmpty
                return .init(hasArticle: right != nil, place: place ?? 0, isOffered: isOffered)
            }
        )
        print(
            "\(name): first \(evaluation.percent(among: 1)), three \(evaluation.percent(among: 3));",
            "offered in vain \(evaluation.percentOfferedInVain)"
        )
        return evaluation
    }
}
