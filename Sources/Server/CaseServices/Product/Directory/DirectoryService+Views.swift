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
            return SystemChange(
                command: .putView(view, renameFrom: request.renameFrom),
                answer: DirectoryReceipt.init
            )
        }
        context.change(&router, DirectoryMethods.removeView) { request, actor throws(WireError) in
            let view = SavedView(name: try named(request.name, "name"), shared: request.shared)
            return SystemChange(
                command: .removeView(ViewRecord(view, by: actor)),
                answer: DirectoryReceipt.init
            )
        }
        context.lookUp(&router, DirectoryMethods.listViews) { request, actor throws(WireError) in
            guard actor.role.hasViews else { throw .forbidden(actor.role, needs: "staff") }
            let page = try ItemPage(DirectoryMethods.listViews.path, request)
            return { state in
                page.cut(
                    state.views(for: actor.id),
                    of: state,
                    into: \ListViewsResponse.views,
                    name: { $0.name },
                    key: { ($0.shared ? "shared " : "own ") + $0.name },
                    render: { $0 }
                )
            }
        }
    }
}

extension ViewRecord {
    fileprivate init(_ view: SavedView, by actor: Actor) {
        self.init(person: view.shared ? nil : actor.id, view: view)
    }
}
