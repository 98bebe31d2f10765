import CaseClient
import CaseProtocol
import Foundation
import SwiftProtobuf
import Testing

/// Sends each command twice with the same idempotency key, and records it for later replay.
final class Script {
    private struct Line {
        let client: CaseClient
        let action: CaseOperation
        let caseID: String
        let key: String
        let receipt: CommandReceipt
    }

    private var lines: [Line] = []
    private var creations: [(client: CaseClient, new: CaseDraft, receipt: CommandReceipt)] = []

    /// The kinds of actions done so far, by their names in the protocol.
    var kinds: Set<String> {
        Set(
            lines.compactMap { line in
                let wire = Mirror(reflecting: line.action).children.first?.value
                let action = (wire as? PBExecuteRequest)?.action
                return action.flatMap { Mirror(reflecting: $0).children.first?.label }
            }
        )
    }

    var count: Int { lines.count + creations.count }

    /// Sends a create request twice, then checks that a different request with the same key is
    /// refused.
    func create(_ new: CaseDraft, by client: CaseClient) async throws -> String {
        var new = new
        new.idempotencyKey = client.makeKey()
        let receipt = try await client.create(new)
        #expect(try await client.create(new) == receipt)
        var other = new
        other.message += "!"
        let error = await refusal { () async throws(CaseClientError) in
            try await client.create(other)
        }
        #expect(error?.kind == "key-reused" && error?.code == .alreadyExists)
        creations.append((client, new, receipt))
        return receipt.caseID
    }

    /// Sends an action twice, then checks that a different action with the same key is refused.
    @discardableResult
    func act(
        _ client: CaseClient,
        _ action: CaseOperation,
        on caseID: String,
        to status: CaseState
    ) async throws -> CommandReceipt {
        let options = CaseCallOptions(idempotencyKey: client.makeKey())
        let receipt = try await client.execute(action, on: caseID, options: options)
        #expect(receipt.status == status, "\(action)")
        let again = try await client.execute(action, on: caseID, options: options)
        #expect(again == receipt, "\(action)")
        let error = await refusal { () async throws(CaseClientError) in
            try await client.execute(.addTag("other"), on: caseID, options: options)
        }
        #expect(error?.kind == "key-reused", "\(action): \(String(describing: error))")
        lines.append(
            Line(
                client: client,
                action: action,
                caseID: caseID,
                key: options.idempotencyKey ?? "",
                receipt: receipt
            )
        )
        return receipt
    }

    /// Resends all commands. Each must get its original response, regardless of the case's current
    /// state.
    func repeatAll() async throws {
        for line in lines {
            let again = try await line.client.execute(
                line.action,
                on: line.caseID,
                options: CaseCallOptions(idempotencyKey: line.key)
            )
            #expect(again == line.receipt, "\(line.action)")
        }
        for creation in creations {
            #expect(try await creation.client.create(creation.new) == creation.receipt)
        }
    }
}

/// Collects a case's feed events until it reaches `status`. Only the suite's time limit bounds the
/// wait.
func events(
    of caseID: String,
    until status: CaseState,
    version: UInt64 = 0,
    by client: CaseClient
) async throws -> [WatchEvent] {
    var request = WatchRequest()
    request.fromStart = true
    request.caseID = caseID
    var events: [WatchEvent] = []
    for try await event in try client.watch(request) {
        events.append(event)
        if event.status == status, event.version > version { break }
    }
    return events
}
