import CaseAPI
import CaseClient
import Foundation
import Testing

/// Sends each command twice with the same idempotency key, and records it for later replay.
final class Script {

    private var repeats: [() async throws -> Void] = []
    /// The protocol names of the actions performed so far.
    private(set) var kinds: Set<String> = []

    var count: Int { repeats.count }

    /// Sends a create request twice, then checks that a different request with the same key is
    /// refused.
    func create(_ new: CreateRequest, by client: CaseClient) async throws -> CaseID {
        var new = new
        new.idempotencyKey = client.makeKey()
        let receipt = try await client.cases.create(new)
        #expect(try await client.cases.create(new) == receipt)
        var other = new
        other.message += "!"
        let error = await refusal { try await client.cases.create(other) }
        #expect(error?.kind == .keyReused && error?.code == .alreadyExists)
        repeats.append { () async throws in #expect(try await client.cases.create(new) == receipt) }
        return receipt.id
    }

    /// Sends an action twice with one idempotency key. Then checks that a different action with
    /// that key is refused.
    @discardableResult
    func act(
        _ client: CaseClient,
        _ action: CaseOperation,
        on caseID: CaseID,
        to status: CaseStatus
    ) async throws -> Receipt {
        let options = CaseCallOptions(idempotencyKey: client.makeKey())
        let receipt = try await client.cases.execute(action, on: caseID, options: options)
        #expect(receipt.status == status, "\(action)")
        repeats.append {
            let again = try await client.cases.execute(action, on: caseID, options: options)
            #expect(again == receipt, "\(action)")
        }
        try await repeats.last?()
        let error = await refusal {
            try await client.cases.execute(.addTag("other"), on: caseID, options: options)
        }
        #expect(error?.kind == .keyReused, "\(action): \(String(describing: error))")
        let request = Mirror(reflecting: action).children.first?.value as? ExecuteRequest
        let wire = try #require(request?.action)
        kinds.formUnion(Mirror(reflecting: wire).children.compactMap(\.label))
        return receipt
    }

    /// Resends all commands. Each must get its original response, regardless of the case's current
    /// state.
    func repeatAll() async throws {
        for send in repeats { try await send() }
    }
}

/// Collects a case's feed events until the case reaches `status`. There is no timeout other than
/// the test suite's time limit.
func events(
    of caseID: CaseID,
    until status: CaseStatus,
    version: UInt64 = 0,
    by client: CaseClient
) async throws -> [WatchEvent] {
    var request = WatchRequest()
    request.fromStart = true
    request.caseID = caseID
    var events: [WatchEvent] = []
    for try await event in try client.cases.watch(request) {
        events.append(event)
        if event.status == status, event.version > version { break }
    }
    return events
}
