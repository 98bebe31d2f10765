import CaseProtocol

/// The cluster itself, and contacts from channels.
extension CaseClient {
    /// What the answering node knows of the cluster.
    public func clusterStatus(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> ClusterStatus {
        try await read(ClusterMethods.status, PBStatusRequest(), options)
    }

    /// Says whether the answering node's clock is right, which has stepped ahead. Needs an admin.
    /// - Parameters:
    ///   - isRight: time goes on from that clock at once; what is due by then is done, which can't be taken back.
    ///   - step: as `clusterStatus` has shown it.
    ///   - options: deadline and token of this call.
    /// - Returns: the time from now on, in milliseconds since 1970.
    /// - Throws: `failedPrecondition` where the clock shows no such step, or another one by now.
    @discardableResult
    public func judgeClock(
        isRight: Bool,
        _ step: ClockStep,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Int64 {
        let request = PBJudgeClockRequest.with {
            $0.right = isRight
            $0.aheadMs = step.aheadMs
        }
        return try await call(ClusterMethods.judgeClock, request, options).value.time
    }

    /// What the answering node itself does and has: counters, sizes, its replicas. Needs an admin.
    public func nodeLoad(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> NodeLoad {
        try await read(ClusterMethods.load, PBLoadRequest(), options)
    }

    /// What the answering node's own replicas hold: equal on all nodes at the same applied index. Needs
    /// an admin; reads every row.
    /// - Parameters:
    ///   - shards: of these; empty for all.
    ///   - options: deadline and token of this call.
    /// - Returns: by shard.
    /// - Throws: as every read.
    public func checksums(
        of shards: [UInt32] = [],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [ShardChecksum] {
        var request = PBChecksumsRequest()
        request.shards = shards
        return try await read(ClusterMethods.checksums, request, options).shards
    }

    /// Raises the cluster's version. Older programs don't start afterwards. Needs an admin.
    /// - Throws: `failedPrecondition` if a node does not answer, or does not know `version`.
    public func upgrade(
        to version: UInt32,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await command(ClusterMethods.upgrade, .with { $0.version = version }, options)
    }

    /// All settings, sorted by name.
    public func settings(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [ClusterSetting] {
        try await read(ClusterMethods.getSettings, PBGetSettingsRequest(), options).settings
    }

    /// Changes one setting and returns it.
    @discardableResult
    public func setSetting(
        _ name: String,
        to value: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> ClusterSetting {
        let request = PBSetSettingRequest.with {
            $0.name = name
            $0.value = value
        }
        return try await command(ClusterMethods.setSetting, request, options).setting
    }

    /// Past and coming nights, the latest first; at most 100.
    public func nights(
        count: UInt32 = 10,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [ClusterNight] {
        var request = PBNightsRequest()
        request.count = count
        return try await read(ClusterMethods.nights, request, options).nights
    }

    /// Takes one contact in: it becomes a case, or a message on one.
    ///
    /// Its own key (Message-ID, chat id, call id) makes it safe to hand in again, so it takes no
    /// other.
    ///
    /// - Parameters:
    ///   - contact: its bytes, at most `RawContact.bytesMax`.
    ///   - queue: overrides the queue that the contact's address would choose.
    ///   - options: deadline and token of this call.
    /// - Returns: its case, and what was done the first time.
    /// - Throws: `invalid-argument` for what can't be read; never for what was taken before.
    public func submit(
        _ contact: RawContact,
        queue: String = "",
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> IntakeReceipt {
        var request = PBSubmitRequest()
        request.queue = queue
        request.contact = contact.wire
        return try await call(IntakeMethods.submit, request, options).value
    }
}
