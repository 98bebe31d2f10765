import CaseDirectory
import DirectorySupport
import Primitives
import TestSupport
import TestTraits
import Testing

/// Goal: however machines start, crash and lose their disks, with `--bootstrap` left on, no cluster
/// is founded beside another, and no two disks get one id.
/// Method: the server's rules decide. Each greeting, request and response is a step of its own, and
/// the machines take their steps in random order.
@Suite(.short) struct FoundingTests {
    @Test func lostDisksFoundNoSecondCluster() {
        var (refounded, rejoined) = (0, 0)
        for seed in Seeds.scaled(1...150) {
            var world = FoundingWorld(seed: seed)
            for _ in 0..<300 { world.step(hasFaults: true) }
            for _ in 0..<300 { world.step(hasFaults: false) }
            let members = world.machines.count { $0.record != nil }
            // A single survivor has no quorum, and waits for its operator.
            #expect(members == 3 || members == 1, "seed \(seed)")
            refounded += world.foundings > 1 ? 1 : 0
            rejoined += world.machines.count { $0.record?.isFounder == false }
        }
        #expect(refounded > 0 && rejoined > 0)
    }

    @Test func nothingIsFoundedWithoutBootstrap() {
        var world = FoundingWorld(seed: 1, mayBootstrap: false)
        for _ in 0..<300 { world.step(hasFaults: false) }
        #expect(world.foundings == 0)
    }
}

private struct FoundingWorld {
    struct Machine {
        var own: Introduction
        var record: AdmissionRecord?
        var isUp = false
        // The process's memory.
        var ungreeted: [Int] = []
        var answers: [Introduction] = []
        var unasked: [Int] = []
        var response: AdmissionRecord?
    }

    private static let names = ["a:1", "b:1", "c:1"]
    private let seed: UInt64
    private var random: SeededGenerator
    private var clusters: [[UInt8]: TestCluster] = [:]
    /// The key of the disk that has had each cluster's id.
    private var holders: [String: [UInt8]] = [:]
    private(set) var machines: [Machine]
    private(set) var foundings: UInt8 = 0

    init(seed: UInt64, mayBootstrap: Bool = true) {
        (self.seed, random) = (seed, SeededGenerator(seed: seed))
        machines = Self.names.map {
            Machine(
                own: Introduction(
                    address: $0,
                    publicKey: Array($0.utf8),
                    peers: Self.names,
                    mayBootstrap: mayBootstrap
                )
            )
        }
    }

    mutating func step(hasFaults: Bool) {
        let (index, draw) = (
            Int.random(in: 0..<3, using: &random), Int.random(in: 0..<100, using: &random)
        )
        var machine = machines[index]
        if hasFaults, draw < 4 {
            machine = Machine(own: machine.own, record: draw < 2 ? nil : machine.record)
            if draw < 2 { machine.own.publicKey.append(0) }
        } else if !machine.isUp {
            machine.isUp = draw < 40
        } else if let record = machine.record {
            runSystemGroup(record)
        } else {
            join(&machine, at: index)
        }
        machine.own.cluster = machine.record?.cluster ?? []
        machine.own.isJoining = !machine.unasked.isEmpty || machine.response != nil
        machines[index] = machine
    }

    private mutating func join(_ machine: inout Machine, at index: Int) {
        if let record = machine.response.take() {
            let holder = holders.updateValue(
                machine.own.publicKey,
                forKey: "\(record.cluster) \(record.node)"
            )
            #expect(holder == nil, "seed \(seed): an id is used twice")
            #expect(
                machines.allSatisfy { [nil, record.cluster].contains($0.record?.cluster) },
                "seed \(seed): two clusters"
            )
            (machine.record, machine.unasked) = (record, [])
        } else if let member = machine.unasked.popLast() {
            machine.response = admit(machine.own, by: machines[member])
        } else if let other = machine.ungreeted.popLast() {
            if machines[other].isUp { machine.answers.append(machines[other].own) }
        } else {
            switch JoinStep(machine.own, answers: machine.answers) {
            case .wait: break
            case .ask(let members): machine.unasked = members.compactMap(Self.names.firstIndex)
            case .found(let members):
                foundings += 1
                machine.response = AdmissionRecord(
                    cluster: Array(repeating: foundings, count: 16),
                    node: members[0].id,
                    members: members,
                    isFounder: true
                )
            }
            (machine.answers, machine.ungreeted) = (
                [], (0..<3).filter { $0 != index }.shuffled(using: &random)
            )
        }
    }

    private func alive(in cluster: [UInt8]) -> [NodeID] {
        machines.filter { $0.isUp && $0.record?.cluster == cluster }.compactMap(\.record?.node)
    }

    private mutating func admit(_ candidate: Introduction, by member: Machine) -> AdmissionRecord? {
        guard member.isUp, let own = member.record else { return nil }
        let alive = alive(in: own.cluster)
        switch AdmissionDecision(
            on: candidate,
            own: own,
            clusters[own.cluster]?.state,
            isAlive: alive.contains
        ) {
        case .admitted(let record): return record
        case .propose(let command) where alive.count > 1: clusters[own.cluster]?.must(command)
        case .propose, .wait: break
        }
        return nil
    }

    /// With a quorum, the group begins its log, and moves the replicas at once.
    private mutating func runSystemGroup(_ record: AdmissionRecord) {
        let alive = alive(in: record.cluster)
        guard alive.count > 1 else { return }
        var cluster = clusters[record.cluster] ?? TestCluster()
        if cluster.state.cluster == nil {
            var founding = TestCluster.founding(shards: 1)
            (founding.clusterID, founding.members) = (record.cluster, record.members)
            cluster.must(.initialize(founding))
        }
        let voters = Set(cluster.state.nodesForReplicas)
        if voters != Set(cluster.state.shardMap[0].voters) {
            cluster.must(
                .reportShard(
                    shard: ShardID(0),
                    voters: voters.sorted(),
                    learners: [],
                    configurationIndex: cluster.index
                )
            )
        }
        clusters[record.cluster] = cluster
    }
}
