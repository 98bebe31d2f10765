import Synchronization

/// A connection pool for the watch streams that keep browsers up to date. It grows on demand, and
/// the node closes its unused connections.
///
/// Page requests use separate connections. A connection carries at most 256 streams, so long-lived
/// watches could otherwise leave none for page requests.
package final class WatchConnections: Sendable {
    /// The maximum number of watches per connection. It leaves some of the 256 streams free,
    /// because a watch briefly uses two streams while it is reopened.
    static let watchesMax = 200

    private struct Line {
        let client: CaseClient
        var watches = 0
    }

    /// The cluster client that serves page requests. The watch connections reuse its TLS
    /// certificates.
    private let pages: CaseClient
    private let lines = Mutex<[Line]>([])

    package init(_ pages: CaseClient) { self.pages = pages }

    /// Returns a client for a new watch, and counts the watch against that client's limit. Opens a
    /// new connection if all existing ones are full.
    package func take() throws(CaseClientError) -> CaseClient {
        let result: Result<CaseClient, CaseClientError> = lines.withLock { lines in
            if let index = lines.firstIndex(where: { $0.watches < Self.watchesMax }) {
                lines[index].watches += 1
                return .success(lines[index].client)
            }
            do throws(CaseClientError) {
                let client = try CaseClient(beside: pages)
                lines.append(Line(client: client, watches: 1))
                return .success(client)
            } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }

    /// Records that a watch on `client` has ended, so that the connection has room for another
    /// watch.
    package func giveBack(_ client: CaseClient) {
        lines.withLock { lines in
            guard let index = lines.firstIndex(where: { $0.client === client }) else { return }
            lines[index].watches -= 1
        }
    }

    package func shutdown() async {
        let clients = lines.withLock { lines in
            defer { lines = [] }
            return lines.map(\.client)
        }
        for client in clients { await client.shutdown() }
    }
}
