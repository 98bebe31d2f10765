import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC

extension NodesService {
    private var state: SystemState { context.system.machine.state }

    @Sendable
    func decommission(
        _ request: DecommissionRequest,
        _ actor: Actor
    ) async throws -> DecommissionResponse {
        let record = try member(named: request.node)
        let id = record.member.id
        if !record.isDecommissioned {
            guard !request.watchOnly else { throw WireError.invalid("node", "was readmitted") }
            if let down = state.nodesForReplicas.first(where: { $0 != id && !context.isAlive($0) })
            {
                throw WireError.invalid(
                    "node",
                    "can't leave while node \(down) is down: first start or decommission that one"
                )
            }
            try await context.proposeSystem(.decommissionMember(id), by: actor)
        }
        return departure(of: id)
    }

    @Sendable
    func readmit(_ request: ReadmitRequest, _ actor: Actor) async throws -> DecommissionResponse {
        let id = try member(named: request.node).member.id
        try await context.proposeSystem(.readmitMember(id), by: actor)
        return departure(of: id)
    }

    private func departure(of id: NodeID) -> DecommissionResponse {
        let state = state
        return .with {
            $0.nodeID = id.rawValue
            $0.replicas = UInt32(state.shardMap.count { state.belongs(id, to: $0) })
            $0.removed = state.member(id)?.isActive == false
        }
    }

    /// Returns the member with this ID, or the newest one with this name.
    private func member(named name: String) throws(WireError) -> MemberRecord {
        guard !name.isEmpty else { throw .invalid("node", "is required") }
        let name = name.prefix(SystemLimits.addressBytesMax).lowercased()
        let found = state.members.filter { record in
            let member = record.member
            if let id = UInt64(name) { return member.id.rawValue == id }
            let host = RPCTarget(member.peerAddress)?.host ?? ""
            return [
                member.peerAddress, member.clientAddress, host, String(host.prefix { $0 != "." }),
            ].contains(name)
        }
        guard let newest = found.last else {
            throw WireError(SystemRefusal.notFound(field: "node", id: name))
        }
        guard found.allSatisfy({ $0.member.peerAddress == newest.member.peerAddress }) else {
            throw .invalid("node", "names several nodes: give an id from casectl cluster status")
        }
        return newest
    }
}
