import CaseAPI
import Primitives
import RPC

/// The result of a read, with a bound on its staleness.
public struct StaleResult<Value: Sendable>: Sendable {
    /// The value that was read.
    public var value: Value
    /// The time since the responding node was last up to date with the shard's leader. Writes
    /// acknowledged within this time may be missing. Zero means that the value includes every write
    /// acknowledged before the call.
    public var age: Duration

    /// Creates a result from a value and its age.
    public init(value: Value, age: Duration) {
        self.value = value
        self.age = age
    }
}

/// Stale reads, which any node serves from its own replica without contacting the shard's leader.
/// They work without a quorum and reduce the leader's load. The returned age bounds their
/// staleness.
///
/// If a result is older than `ageMax`, the client discards it and performs a linearizable read. A
/// nil `ageMax` accepts any age.
extension CaseClient.Cases {
    /// Reads one case.
    public func getStale(
        _ caseID: CaseID,
        ageMax: Duration? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> StaleResult<Case> {
        var request = GetRequest()
        request.caseID = caseID
        return try await stale(CasesMethods.get, request, ageMax, options)
    }

    /// Reads one page of a list. The page's age is that of its stalest shard.
    public func listStale(
        _ query: ListRequest = ListRequest(),
        ageMax: Duration? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> StaleResult<ListResponse> {
        try await stale(CasesMethods.list, query, ageMax, options)
    }

    /// Reads one page of history entries after `number`. `pageSize` is at most 500, and zero
    /// selects 100.
    public func listEntriesStale(
        _ caseID: CaseID,
        after number: UInt64 = 0,
        pageSize: UInt32 = 0,
        includeQuoted: Bool = false,
        ageMax: Duration? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> StaleResult<ListEntriesResponse> {
        var request = ListEntriesRequest()
        request.caseID = caseID
        request.afterEntry = number
        request.pageSize = pageSize
        request.includeQuoted = includeQuoted
        return try await stale(CasesMethods.listEntries, request, ageMax, options)
    }

    private func stale<In: CallMessage, Out: CallMessage>(
        _ method: ProtocolMethod<In, Out>,
        _ request: In,
        _ ageMax: Duration?,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> StaleResult<Out> {
        let encoded = EncodedRequest(method, request, isRead: true)
        let answer = try await client.call(encoded, options, staleness: StaleReads.request)
        let age = StaleReads.age(answer.trailers)
        if let ageMax, age > ageMax {
            return StaleResult(value: try await client.read(method, request, options), age: .zero)
        }
        return StaleResult(value: try CaseClient.decode(answer.message), age: age)
    }
}

/// The RPC header that requests a stale read, and the trailer that gives the result's age. See
/// `Protocol/Specs/wire.md`.
enum StaleReads {
    static let request: RPCMetadata = ["casecluster-stale": "1"]
    static let trailer = "casecluster-age-ms"

    /// Returns the response's age. A missing trailer means that the read was linearizable. A
    /// malformed trailer is treated as extremely old.
    static func age(_ metadata: RPCMetadata) -> Duration {
        guard let text = metadata[trailer] else { return .zero }
        guard let milliseconds = Int64(text), milliseconds >= 0 else {
            return .milliseconds(Int64.max / 1_000_000)
        }
        return .milliseconds(milliseconds)
    }
}
