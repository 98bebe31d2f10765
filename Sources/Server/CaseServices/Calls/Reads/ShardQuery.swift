import CaseAPI
import CaseRuntime
import CaseStore
import Primitives
import RPC
import ShardRuntime

/// A read of one shard, run against one snapshot on a node that has a replica. A remote query takes
/// one round trip. `queries.proto` declares and numbers the queries.
///
/// A query includes the caller's permissions. A `WireError` thrown by `read` is returned to the
/// caller.
protocol ShardQuery: ProtoMessage, Sendable {
    associatedtype Answer: Sendable

    /// The protobuf field number of this query in the `ShardQuestion` message.
    static var fieldNumber: UInt64 { get }

    /// True if `read` may throw `FileDamage`, after which the other replicas are asked.
    static var readsFile: Bool { get }

    /// Runs the query on a reader thread. Must not wait for other work.
    func read(_ shard: ShardReader) throws -> Answer

    /// Whether the answer lacks a file that has moved to the bucket. Only asked if `readsFile`.
    func needsBucket(for answer: Answer) -> Bool
    /// Fetches what the answer lacks. It runs on the asking node, and holds no reader thread.
    func fetch(
        into answer: inout Answer,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws

    /// Answers from the leader's memory, on its event loop. Nil if the query needs the file.
    func read(fromMemoryOf store: ShardStore, through index: LogIndex) -> Answer?

    /// Encodes a result for another node. Default implementations exist for single, optional and
    /// repeated values.
    static func write(_ answer: Answer, to writer: inout ProtoWriter)
    /// Decodes a result that `write` encoded.
    static func answer(from reader: inout ProtoReader) throws(ProtoDecodingError) -> Answer
}

/// The field numbers of a query's response message.
private let (failureField, answerField): (UInt64, UInt64) = (1, 2)

extension WireError {
    /// This error as the response to another node's query.
    var queryResponse: [UInt8] {
        var writer = ProtoWriter()
        writer.put(failureField, QueryFailure(code: code, message: message, detail: detail))
        return writer.bytes
    }
}

/// The file that a query reads is damaged on this replica.
struct FileDamage: Error {}

extension FileContent {
    /// Returns the bytes or their object, or nil if the shard has no such file.
    /// - Throws: `FileDamage`.
    func checked() throws -> StoredChunk? {
        switch self {
        case .intact(let bytes): StoredChunk(content: bytes)
        case .moved(let object): StoredChunk(content: [], object: object)
        case .damaged: throw FileDamage()
        case .missing: nil
        }
    }
}

extension ShardQuery {
    static var readsFile: Bool { false }

    func needsBucket(for answer: Answer) -> Bool { false }
    func fetch(
        into answer: inout Answer,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws {}

    func read(fromMemoryOf store: ShardStore, through index: LogIndex) -> Answer? { nil }

    static func write(_ answer: some ProtoValue, to writer: inout ProtoWriter) {
        writer.plain(answerField, answer)
    }
    static func write(_ answer: (some ProtoValue)?, to writer: inout ProtoWriter) {
        writer.optional(answerField, answer)
    }
    static func write(_ answer: [some ProtoValue], to writer: inout ProtoWriter) {
        writer.repeated(answerField, answer)
    }

    static func answer<Value: ProtoValue>(
        from reader: inout ProtoReader
    ) throws(ProtoDecodingError) -> Value { try reader.plain(answerField) }
    static func answer<Value: ProtoValue>(
        from reader: inout ProtoReader
    ) throws(ProtoDecodingError) -> Value? { try reader.optional(answerField) }
    static func answer<Value: ProtoValue>(
        from reader: inout ProtoReader
    ) throws(ProtoDecodingError) -> [Value] { try reader.repeated(answerField) }

    /// The query encoded as a `ShardQuestion`, for sending to another node.
    var question: [UInt8] {
        var writer = ProtoWriter()
        writer.put(Self.fieldNumber, self)
        return writer.bytes
    }

    /// Runs the query for another node, and returns the encoded result or `WireError`.
    fileprivate func encodedAnswer(_ shard: ShardReader) throws -> [UInt8] {
        var writer = ProtoWriter()
        do {
            Self.write(try read(shard), to: &writer)
        } catch let error as WireError {
            return error.queryResponse
        }
        return writer.bytes
    }

    /// Decodes another node's response, skipping unknown fields.
    /// - Throws: the other node's `WireError`, or a `ProtoDecodingError`.
    static func answer(in bytes: [UInt8]) throws -> Answer {
        try ProtoReader.read(bytes, from: .response) {
            reader throws(ProtoDecodingError) -> Result<Answer, WireError> in
            guard let failure: QueryFailure = try reader.optional(failureField) else {
                return .success(try answer(from: &reader))
            }
            return .failure(
                WireError(code: failure.code, message: failure.message, detail: failure.detail)
            )
        }.get()
    }
}

/// A query that came from another node.
struct ForwardedQuery: Sendable {
    let query: any ShardQuery

    /// Decodes a query.
    /// - Throws: a `ProtoDecodingError` that names the unknown query or field.
    init(_ question: [UInt8]) throws(ProtoDecodingError) {
        query = try ProtoReader.read(question, from: .node) {
            reader throws(ProtoDecodingError) in
            guard let type = ShardQuestion.members[reader.field] else { throw reader.unexpected }
            let query = try type.init(from: &reader)
            try reader.advance()
            return query
        }
    }

    /// Runs the query and returns the encoded result or error.
    func read(_ shard: ShardReader) throws -> [UInt8] { try query.encodedAnswer(shard) }
}
