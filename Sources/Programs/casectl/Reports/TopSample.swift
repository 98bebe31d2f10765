import CaseClient

/// One sample of the whole cluster: the cluster status from any one node, and each node's own load
/// counters.
struct TopSample: Sendable {
    let status: StatusResponse
    /// The load counters by node ID. Nodes that did not respond are absent.
    let loads: [UInt64: LoadResponse]

    /// The timeout for each node's response, so that a stalled node does not block the display.
    static let answerMax = Duration.seconds(1)
}

/// Samples a cluster repeatedly, using one connection per node.
actor TopWatcher {
    private let configuration: CaseClientConfiguration
    private let client: CaseClient
    private var clients: [String: CaseClient] = [:]

    /// `client` fetches the cluster status from any node. Its configuration is reused for the
    /// per-node connections.
    init(_ client: CaseClient) {
        self.client = client
        configuration = client.configuration
    }

    /// Takes one sample.
    func poll() async throws -> TopSample {
        let status = try await client.cluster.status()
        var asked: [(UInt64, CaseClient)] = []
        for node in status.nodes where !node.address.isEmpty {
            asked.append((node.nodeID, try self.client(of: node.address)))
        }
        let loads = try await withThrowingTaskGroup(of: (UInt64, LoadResponse?).self) { group in
            for (id, client) in asked { group.addTask { (id, try await Self.load(client)) } }
            var loads: [UInt64: LoadResponse] = [:]
            for try await (id, load) in group { loads[id] = load }
            return loads
        }
        return TopSample(status: status, loads: loads)
    }

    /// Returns the node's load, or nil if the node does not respond. Throws authentication and
    /// permission errors, because the user must see them.
    private static func load(_ client: CaseClient) async throws -> LoadResponse? {
        do {
            return try await client.cluster.load(
                options: CaseCallOptions(deadline: TopSample.answerMax)
            )
        } catch  where [.permissionDenied, .unauthenticated].contains(error.code) {
            throw error
        } catch {
            return nil
        }
    }

    private func client(of address: String) throws -> CaseClient {
        if let known = clients[address] { return known }
        var configuration = configuration
        configuration.endpoints = [try CaseEndpoint(address)]
        let new = try CaseClient(configuration)
        clients[address] = new
        return new
    }

    /// Closes the per-node connections.
    func shutdown() async {
        for client in clients.values { await client.shutdown() }
        clients = [:]
    }
}
