import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer

/// Serves the saved views. A request can't name a person, so it reaches only the caller's own.
extension DirectoryService {
    func registerViews(in router: inout RPCRouter) {
        context.change(&router, DirectoryMethods.putView) { request, actor throws(WireError) in
            let view = ViewRecord(request.view, by: actor)
            var change = SystemChange(
                command: .putView(view, replaces: request.replaces),
                answer: DirectoryReceipt.init
            )
            if request.onlyNew { change.condition = .isNew }
            return change
        }
        context.change(&router, DirectoryMethods.removeView) { request, actor throws(WireError) in
            let view = SavedView(name: try named(request.name, "name"), shared: request.shared)
            return SystemChange(
                command: .removeView(ViewRecord(view, by: actor)),
                answer: DirectoryReceipt.init
            )
        }
        context.lookUp(&router, DirectoryMethods.listViews) { _, actor throws(WireError) in
            guard actor.role.hasViews else { throw .forbidden(actor.role, needs: "staff") }
            return { state in .with { $0.views = state.views(for: actor.id) } }
        }
    }
}

extension ViewRecord {
    fileprivate init(_ view: SavedView, by actor: Actor) {
        self.init(person: view.shared ? nil : actor.id, view: view)
    }
}
