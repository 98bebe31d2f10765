import CaseDirectory
import CaseRuntime
import Primitives
import ShardRuntime

/// Loses disks, and adds and decommissions machines. No admin picks ids: the members decide as a
/// server does, each from its own replica, which may be stale.
extension World {
    /// The pause between two requests for admission, in microseconds.
    private static var askTime: Int64 { 300_000 }

    func changeMachines(_ directory: SystemState) {
        // One lost disk at a time leaves every shard a quorum.
        guard unfinishedPlacement == nil, leader(of: .system)?.view.configuration.isJoint == false
        else { return }
        let (chosen, number) = (pick(directory.activeMembers), nodes.count + 1)
        if directory.activeMembers.count > SystemLimits.replicasTarget, chance(50) {
            isChangingMachines = true
            return change(.decommissionMember(chosen.id)) { [unowned self] in
                isChangingMachines = false
            }
        }
        guard nodes.count < Self.nodesMax, let victim = node(chosen.id) else { return }
        let isLoss = nodes.count == founders.count || chance(40)
        if isLoss {
            killed(victim)
            victim.state = .lost
            checks.forget(victim.id)
        }
        isChangingMachines = true
        ask(
            Introduction(
                address: isLoss ? chosen.peerAddress : "n\(number):1",
                publicKey: [UInt8(number)]
            )
        )
    }

    private func ask(_ candidate: Introduction) {
        let system = pick(nodes).process?.system
        switch AdmissionDecision(
            on: candidate,
            own: nil,
            system?.machine.state,
            isAlive: { node($0)?.state == .up }
        ) {
        case .wait: break
        case .propose(let command):
            system?.ask(StampedSystemCommand(at: .zero, command: command)) { _ in }
        case .admitted(let record):
            addNode()
            guard !record.isFounder, record.node == nodes.last?.id, var member = record.members.last
            else {
                return fail("an empty node was admitted as node \(record.node)")
            }
            if member.peerAddress != "n\(record.node):1" { coverage[.lostNodeReplaced] += 1 }
            member.clientAddress = "n\(record.node):2"
            return change(.updateMember(member)) { [unowned self] in isChangingMachines = false }
        }
        plan(after: Self.askTime) { [unowned self] in ask(candidate) }
    }
}
