import CaseAPI
import CaseKnowledge
import CaseModel
import CaseStore
import Mail
import Primitives

extension CountAssisted: ShardQuery {
    func read(_ shard: ShardReader) throws -> [Row] {
        try shard.assistanceCounts(since: firstDay).map {
            Row(kind: $0.mark.kind.rawValue, name: $0.mark.name, count: $0.count)
        }
    }
}

extension ListAssisted: ShardQuery {
    func read(_ shard: ShardReader) throws -> [Case] {
        guard let kind = AssistanceMark.Kind(rawValue: kind) else { return [] }
        let mark = AssistanceMark(kind, name)
        return try shard.cases(marked: mark, since: firstDay, before: before, limit: Int(limit))
            .map { Case($0, forStaff: true) }
    }
}

extension ReadOpenQuestions: ShardQuery {
    /// The number of history entries in which a case's question is sought.
    private static let entriesMax = 24

    func read(_ shard: ShardReader) throws -> [OpenQuestion] {
        let mark = AssistanceMark(.unanswered)
        return try shard.cases(marked: mark, since: firstDay, limit: Int(limit)).map { record in
            // A case without a question stays in the answer, so that the caller sees a full page.
            var question = OpenQuestion.with {
                ($0.caseID, $0.createdAtMs) = (record.id, record.createdAt.rawValue)
                $0.wasAnswered = record.assistance?.offered.isEmpty == false
            }
            let entries = try shard.entries(
                of: record.id,
                after: record.publicAfter,
                limit: Self.entriesMax,
                includeStaff: true
            )
            for entry in entries {
                guard let text = entry.question else { continue }
                (question.entry, question.text) = (entry.number, text)
                break
            }
            return question
        }
    }
}

extension HistoryEntry {
    /// The size limit of a question in a list.
    private static let questionBytesMax = 300
    /// A clause of at most this many words that asks for a person holds no question besides.
    private static let requestWordsMax = 12

    /// The customer's words from their first line that names a topic, on one line.
    fileprivate var question: String? {
        let message: CaseMessage
        switch event {
        case .created(let new) where !role.isStaff: message = new.firstMessage
        case .commentAdded(let added, false) where role == .requester: message = added
        default: return nil
        }
        guard message.interaction?.channel != .phone else { return nil }
        let start = Question(message.text).text
        let spoken = message.interaction?.channel == .chat ? ChatTranscript.lines(of: start) : []
        let lines =
            spoken.isEmpty
            ? start.split(whereSeparator: \.isNewline).map(String.init)
            : spoken.filter { $0.speaker == .visitor }.map(\.text)
        let asked = lines.drop { line in
            ChatTitle.of(line) == nil
                || line.split { ".,;!?".contains($0) }.map(String.init).allSatisfy {
                    ChatTitle.of($0) == nil
                        || $0.split(separator: " ").count <= Self.requestWordsMax
                            && HandOverRequest(in: $0) == .person
                }
        }
        guard !asked.isEmpty else { return nil }
        return TextHygiene.line(asked.joined(separator: " "), bytesMax: Self.questionBytesMax)
    }
}
