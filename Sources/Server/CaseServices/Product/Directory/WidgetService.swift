import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements the calls of `casecluster.v1.Directory` that manage widgets.
struct WidgetService: Sendable {
    /// RFC 7518, 3.2: a key for HS256 has at least the size of the hash.
    private static let signingKeyBytes = 32

    let directory: DirectoryService

    private var context: ServiceContext { directory.context }

    func register(in router: inout RPCRouter) {
        directory.put(&router, DirectoryMethods.putWidget) { WidgetRecord($0) }
        directory.remove(&router, DirectoryMethods.removeWidget, .widget)
        directory.list(&router, DirectoryMethods.listWidgets, WidgetRecord.self, into: \.widgets)
        context.serveAdmin(&router, DirectoryMethods.newSigningKey, newSigningKey)
    }

    @Sendable private func newSigningKey(
        _ request: NewSigningKeyRequest,
        _ actor: Actor
    ) async throws -> NewSigningKeyResponse {
        let state = context.system.machine.state
        guard var widget = state.widget(try named(request.widget, "widget")) else {
            throw WireError(SystemRefusal.notFound(field: "widget", id: request.widget))
        }
        let key = Hex.encode(ServiceContext.randomBytes(Self.signingKeyBytes))
        widget.signingKey = try context.secretKeys.seal(key)
        widget.definition.keyCreatedAtMs = context.clock.now().rawValue
        _ = try await withCheckedThrowingContinuation { continuation in
            // The condition keeps this copy of the widget from undoing another admin's change.
            context.proposeSystem(
                .put(widget),
                by: actor,
                scope: nil,
                condition: .directoryVersion(state.directoryVersion)
            ) { continuation.resume(with: $0) }
        }
        return .with { $0.key = key }
    }
}

extension WidgetRecord: PublishedItem {
    var message: Widget { definition }
}
