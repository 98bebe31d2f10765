import CaseClient
import Synchronization

/// A connection pool for browsers' watches. It grows on demand and is separate from the connections
/// for page requests.
///
/// A connection carries at most 256 streams, so watches on a shared connection could block all page
/// requests. The node closes unused connections.
final class WatchConnections: Sendable {
    /// The maximum number of watches per connection. It is below the limit of 256 streams, because
    /// a reopened watch briefly overlaps the one it replaces.
    static let watchesMax = 200

    private struct Line {
        let client: CaseClient
        var watches = 0
    }

    /// The client for page requests. The pool's connections share its certificates.
    private let pages: CaseClient
    private let lines = Mutex<[Line]>([])

    init(_ pages: CaseClient) { self.pages = pages }

    /// Reserves a slot for a watch on the first connection with spare capacity, or on a new
    /// connection.
    func take() throws(CaseClientError) -> CaseClient {
        let result: Result<CaseClient, CaseClientError> = lines.withLock { lines in
            if let place = lines.firstIndex(where: { $0.watches < Self.watchesMax }) {
                lines[place].watches += 1
                return .success(lines[place].client)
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

    /// Releases the slot of a watch that has ended.
    func giveBack(_ client: CaseClient) {
        lines.withLock { lines in
            guard let place = lines.firstIndex(where: { $0.client === client }) else { return }
            lines[place].watches -= 1
        }
    }

    func shutdown() async {
        let clients = lines.withLock { lines in
            defer { lines = [] }
            return lines.map(\.client)
        }
        for client in clients { await client.shutdown() }
    }
}
