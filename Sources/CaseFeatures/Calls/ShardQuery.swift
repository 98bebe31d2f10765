import CaseProtocol
import CaseStore
import ClusterPrimitives
import RPC
import SwiftProtobuf

/// A read of one shard: a function over one snapshot, run at a node that has a replica. The question and its answer are
/// all that travels, in one round trip. `queries.proto` declares and numbers the questions.
///
/// The caller's rights are part of the question. A `WireError` that `read` throws is the caller's answer.
protocol ShardQuery: ProtoMessage, Sendable {
    associatedtype Answer: Sendable

    /// The query's number in `ShardQuestion`.
    static var fieldNumber: UInt64 { get }

    /// Reads on a thread for readers; must not wait for anything.
    func read(_ shard: ShardReader) throws -> Answer

    /// Writes an answer for another node. Provided for single, optional and repeated values.
    static func write(_ answer: Answer, to writer: inout ProtoWriter)
    /// Reads the answer that `write` wrote.
    static func answer(from reader: inout ProtoReader) throws(DecodingFault) -> Answer
}

/// The fields of the message that answers a question.
private let (failureField, answerField): (UInt64, UInt64) = (1, 2)

extension ShardQuery {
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
    ) throws(DecodingFault) -> Value { try reader.plain(answerField) }
    static func answer<Value: ProtoValue>(
        from reader: inout ProtoReader
    ) throws(DecodingFault) -> Value? { try reader.optional(answerField) }
    static func answer<Value: ProtoValue>(
        from reader: inout ProtoReader
    ) throws(DecodingFault) -> [Value] { try reader.repeated(answerField) }

    /// The query as another node gets it: a `ShardQuestion`.
    var question: [UInt8] {
        var writer = ProtoWriter()
        writer.put(Self.fieldNumber, self)
        return writer.bytes
    }

    /// Reads for another node, and returns the bytes of the answer or of the caller's error.
    fileprivate func encodedAnswer(_ shard: ShardReader) throws -> [UInt8] {
        var writer = ProtoWriter()
        do {
            Self.write(try read(shard), to: &writer)
        } catch let error as WireError {
            writer.put(
                failureField,
                QueryFailure(code: error.code, message: error.message, detail: error.detail)
            )
        }
        return writer.bytes
    }

    /// Reads another node's answer, without the fields that this program does not know.
    /// - Throws: the other node's `WireError`, or a `DecodingFault`.
    static func answer(in bytes: [UInt8]) throws -> Answer {
        try ProtoReader.read(bytes, unknownFields: .skip) {
            reader throws(DecodingFault) -> Result<Answer, WireError> in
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
struct ForeignQuery: Sendable {
    private let query: any ShardQuery

    /// - Throws: a fault that names the query or the field that this program does not know.
    init(_ question: [UInt8]) throws(DecodingFault) {
        query = try ProtoReader.read(question, unknownFields: .refuse) {
            reader throws(DecodingFault) in
            guard let type = ShardQuestion.members[reader.field] else { throw reader.unexpected }
            let query = try type.init(from: &reader)
            try reader.advance()
            return query
        }
    }

    /// The answer's bytes, or the error's.
    func read(_ shard: ShardReader) throws -> [UInt8] { try query.encodedAnswer(shard) }
}

/// Clients' messages within the nodes' own.
extension ProtoValue where Self: SwiftProtobuf.Message {
    /// Length-delimited, as every message.
    public static var wireType: WireType { .delimited }
    /// None: the field must be there.
    public static var protoDefault: Self? { nil }
    /// Never.
    public var isProtoDefault: Bool { false }

    /// Writes the bytes that SwiftProtobuf makes.
    public func write(to writer: inout ProtoWriter) {
        do {
            (try serializedBytes() as [UInt8]).write(to: &writer)
        } catch {
            preconditionFailure("a proto3 message under 2 GB can be written: \(error)")
        }
    }

    /// Refuses unknown fields if the reader does.
    public init(from reader: inout ProtoReader) throws(DecodingFault) {
        let bytes = try [UInt8](from: &reader)
        do throws(RPCStatus) {
            self =
                reader.unknownFields == .refuse
                ? try MessageCoding.request(Self.self, bytes)
                : try MessageCoding.decode(Self.self, bytes)
        } catch {
            throw reader.fault(error.message)
        }
    }
}

extension PBCase: ProtoValue {}
extension PBErrorDetail: ProtoValue {}
extension PBGetRawResponse: ProtoValue {}
extension PBHistoryResponse: ProtoValue {}
extension PBMailsResponse: ProtoValue {}
extension PBRefusedResponse: ProtoValue {}
extension PBVerifyResponse: ProtoValue {}
