import Primitives
import RPC

/// One of the nodes that bootstrap a cluster together.
package struct InitialMember: Hashable, Sendable {
    /// The node's ID, starting at 1.
    package let id: NodeID
    /// The `host:port` at which other nodes reach this node.
    package let peerAddress: String
    /// The node's public key, if an admission has named it.
    var publicKey: [UInt8] = []
}

/// Parses and formats member lists of the form `1=host:port,2=host:port,3=host:port`.
enum InitialMembers {
    /// The allowed numbers of initial members. Two or four nodes would tolerate no more failures
    /// than one or three.
    static let counts: Set<Int> = [0, 1, 3, 5]

    /// The error for an invalid member list.
    struct ParseError: Error {
        let reason: String
    }

    /// Parses the initial members, sorted by ID, and checks their number.
    static func parse(_ text: String) throws(ParseError) -> [InitialMember] {
        let members = try list(text)
        guard counts.contains(members.count) else {
            throw ParseError(
                reason: "names \(members.count) nodes; a new cluster needs one, three or five"
            )
        }
        return members
    }

    /// Parses a comma-separated list of `ID=HOST:PORT` members and sorts it by ID. Does not check
    /// their number.
    static func list(_ text: String) throws(ParseError) -> [InitialMember] {
        var members: [InitialMember] = []
        for part in text.split(separator: ",") {
            let sides = part.split(separator: "=", maxSplits: 1)
            guard sides.count == 2, let id = UInt64(sides[0]), id > 0,
                let target = RPCTarget(String(sides[1]))
            else { throw ParseError(reason: "'\(part)' is not ID=HOST:PORT") }
            guard !target.isEverywhere else {
                throw ParseError(
                    reason: "'\(part)': others can't reach a node at \(target.host): write its name"
                )
            }
            members.append(InitialMember(id: NodeID(id), peerAddress: target.description))
        }
        guard Set(members.map(\.id)).count == members.count else {
            throw ParseError(reason: "names a node twice")
        }
        guard Set(members.map(\.peerAddress)).count == members.count else {
            throw ParseError(reason: "names an address twice")
        }
        let near = members.first { RPCTarget($0.peerAddress)?.isEachMachinesOwn == true }
        let far = members.first { RPCTarget($0.peerAddress)?.isEachMachinesOwn == false }
        if let near, let far {
            throw ParseError(
                reason:
                    """
                    node \(far.id) would look for node \(near.id) on its own machine, at \
                    \(near.peerAddress): use a host name that the other machines can reach
                    """
            )
        }
        return members.sorted { $0.id < $1.id }
    }

    static func render(_ members: [InitialMember]) -> String {
        members.map { "\($0.id)=\($0.peerAddress)" }.joined(separator: ",")
    }

    /// Derives the cluster ID from the cluster's name (`token`) and the member list, so that all
    /// initial members compute the same ID independently.
    static func clusterID(token: String, _ members: [InitialMember]) -> [UInt8] {
        var writer = ByteWriter()
        writer.write("casecluster founding 1")
        writer.write(token)
        writer.write(array: members) { writer, member in
            writer.write(member.id.rawValue)
            writer.write(member.peerAddress)
        }
        return Array(SHA256Digest(hashing: writer.bytes).bytes.prefix(16))
    }
}
