import TestTraits
import Testing

@testable import CaseServer

/// The listeners together never get more file descriptors than the node can spare.
@Suite(.short) struct DescriptorLimitsTests {
    @Test(arguments: [512, 1_024, 4_096, 20_000, 524_288], [1, 16, 64, 1_024])
    func sharesFitTheFileDescriptorLimit(descriptors: Int, shards: Int) {
        let shares = DescriptorLimits(descriptors: descriptors, shards: shards, loops: 8)
        let listeners = shares.peers + shares.calls + shares.desk + DescriptorLimits.probes
        let stores = (shards + 1) * DescriptorLimits.replicaMax + shards * DescriptorLimits.indexMax
        #expect(shares.isTight || listeners + stores + DescriptorLimits.othersMax <= descriptors)
        #expect(min(shares.peers, shares.calls, shares.desk) >= DescriptorLimits.listenerMin)
    }

    /// A node must have enough connections with 1,024 file descriptors, the default limit under
    /// service managers.
    @Test func defaultLimitOf1024DescriptorsIsEnough() {
        let shares = DescriptorLimits(descriptors: 1_024, shards: 16, loops: 8)
        #expect(!shares.isTight)
        #expect(shares.desk >= 250)
        #expect(shares.calls >= 250)
    }
}
