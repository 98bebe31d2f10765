import CaseAPI

extension CaseClient.Webhooks {
    /// Adds or replaces a webhook. A new one gets a secret, and the changes from now on.
    /// - Returns: The directory's new version.
    /// - Throws: The cluster's refusal, whose `field` names the invalid part, such as `webhook.url`.
    @discardableResult
    public func put(
        _ webhook: Webhook,
        if condition: DirectoryCondition = .always,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        var request = PutWebhookRequest()
        request.webhook = webhook
        (request.onlyNew, request.directoryVersion) = condition.fields
        return try await client.command(WebhooksMethods.put, request, options.slow).directoryVersion
    }
}
