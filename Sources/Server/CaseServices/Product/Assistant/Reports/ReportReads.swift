import CaseAPI
import CaseModel
import CaseStore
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
    func read(_ shard: ShardReader) throws -> [OpenQuestion] { [] }
}
