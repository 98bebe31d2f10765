import CaseClient
import HTTPTypes
import Hummingbird
import NIOCore
import WebPages

extension Area {
    /// The stream of events.
    static let live = Area(loads: [], routes: DeskRoutes.addLive)
}

extension DeskRoutes {
    fileprivate func addLive(to router: DeskRouter) { addEvents(to: router, at: "events") }

    func addEvents(to router: DeskRouter, at path: RouterPath) {
        page(router, path) { session, request, _ in try events(session, request) }
    }

    /// Streams the changes that the user may see. Each event ID is a resume token that works on any
    /// node after a lost connection. `views` names the lists that the browser shows.
    private func events(_ session: Session, _ request: Request) throws -> Response {
        let name = HTTPField.Name("Last-Event-ID")
        let last = name.flatMap { request.headers[$0] } ?? ""
        let views = try FormValues(query: request)["views"].split(separator: " ")
            .prefix(LiveView.countMax).compactMap { DeskView(String($0)) }
            .map { LiveView($0, for: session.me) }
        return Response(
            status: .ok,
            headers: [.contentType: "text/event-stream"],
            body: ResponseBody { [live] writer in
                try await writer.write(ByteBuffer(string: "retry: 1000\n\n"))
                // Cancel the watch as soon as the browser disconnects, even if no events are being
                // sent.
                try await request.body.consumeWithCancellationOnInboundClose { _ in
                    try await live.follow(session, views, after: last, &writer)
                }
                try await writer.finish(nil)
            }
        )
    }
}
