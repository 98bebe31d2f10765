import CaseAPI

extension CaseClient.Triggers {
    /// Adds or replaces a trigger, and moves it to its `position` unless that is 0.
    /// - Returns: The directory's new version.
    /// - Throws: The cluster's refusal, whose `field` names the invalid part, such as
    ///   `trigger.words`.
    @discardableResult
    public func put(
        _ trigger: Trigger,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        var request = PutTriggerRequest()
        request.trigger = trigger
        (request.onlyNew, request.directoryVersion) = condition.fields
        return try await client.command(TriggersMethods.put, request, options).directoryVersion
    }
}
