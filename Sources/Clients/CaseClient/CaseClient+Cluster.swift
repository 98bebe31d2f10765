import CaseAPI

/// Cluster administration and contact intake.
extension CaseClient {
    /// Returns the responding node's view of the cluster.
    public func clusterStatus(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> StatusResponse {
        try await read(ClusterMethods.status, StatusRequest(), options)
    }

    /// Confirms or rejects a forward jump of the responding node's clock. Needs an admin.
    /// - Parameters:
    ///   - isRight: if true, cluster time jumps immediately and all timers due by then fire. This
    ///     cannot be undone.
    ///   - step: the jump that `clusterStatus` reported.
    ///   - options: deadline and token of this call.
    /// - Returns: the resulting cluster time, in milliseconds since 1970.
    /// - Throws: `failedPrecondition` if the clock has no jump, or a different one.
    @discardableResult
    public func judgeClock(
        isRight: Bool,
        _ step: ClockJump,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Int64 {
        let request = JudgeClockRequest.with {
            $0.right = isRight
            $0.aheadMs = step.aheadMs
        }
        return try await call(ClusterMethods.judgeClock, request, options).value.time
    }

    /// Returns the responding node's metrics: counters, sizes and replica states. Needs an admin.
    public func nodeLoad(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> LoadResponse {
        try await read(ClusterMethods.load, LoadRequest(), options)
    }

    /// Returns checksums of the responding node's replicas. They are equal on all nodes at the same
    /// applied index. Reads every row. Needs an admin.
    /// - Parameters:
    ///   - shards: the shards to checksum; empty selects all.
    ///   - options: deadline and token of this call.
    /// - Returns: one checksum per shard.
    /// - Throws: the same errors as any other read.
    public func checksums(
        of shards: [UInt32] = [],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [ShardChecksum] {
        var request = ChecksumsRequest()
        request.shards = shards
        return try await read(ClusterMethods.checksums, request, options).shards
    }

    /// Raises the cluster version. Older binaries cannot start afterwards. Needs an admin.
    /// - Throws: `failedPrecondition` if a node does not respond or does not support `version`.
    public func upgrade(
        to version: UInt32,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await command(ClusterMethods.upgrade, .with { $0.version = version }, options)
    }

    /// All settings, sorted by name.
    public func settings(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Setting] {
        try await read(ClusterMethods.getSettings, GetSettingsRequest(), options).settings
    }

    /// Changes one setting and returns it.
    @discardableResult
    public func setSetting(
        _ name: String,
        to value: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Setting {
        let request = SetSettingRequest.with {
            $0.name = name
            $0.value = value
        }
        return try await command(ClusterMethods.setSetting, request, options).setting
    }

    /// Returns up to 100 past and upcoming runs of the nightly job that archives closed cases,
    /// newest first.
    public func nights(
        count: UInt32 = 10,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [Night] {
        var request = NightsRequest()
        request.count = count
        return try await read(ClusterMethods.nights, request, options).nights
    }

    /// Submits an incoming mail, chat or call (a contact). It creates a case or is added to an
    /// existing one.
    ///
    /// Retries need no idempotency key, because duplicates are recognised by Message-ID, chat ID or
    /// call ID.
    ///
    /// - Parameters:
    ///   - contact: the raw contact, at most `RawContact.bytesMax` bytes.
    ///   - queue: overrides the queue that the contact's address routes to.
    ///   - options: deadline and token of this call.
    /// - Returns: the contact's case and the outcome. A duplicate gets the same outcome as before.
    /// - Throws: `invalid-argument` if the contact cannot be parsed. A duplicate is not an error.
    public func submit(
        _ contact: RawContact,
        queue: String = "",
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> SubmitResponse {
        var request = SubmitRequest()
        request.queue = queue
        request.contact = contact.wire
        return try await call(IntakeMethods.submit, request, options).value
    }
}
