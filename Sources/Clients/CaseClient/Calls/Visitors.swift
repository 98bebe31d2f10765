import CaseAPI

// The calls that are more than one request and its response. Generated/Calls.swift has the others.
extension CaseClient.Visitors {
    /// Creates a case from a visitor's first message and its attachments. The request is checked and
    /// counted before any file is sent.
    ///
    /// - Parameters:
    ///   - request: the message, without `attachments`.
    ///   - attachments: each one's name and contents; at most 25 MiB in all.
    ///   - options: deadline of each call.
    /// - Returns: the case, and for a chat the visitor's token.
    /// - Throws: as ``begin(_:options:)`` does, and `attachmentCapacityExceeded`.
    public func start(
        _ request: StartRequest,
        attaching attachments: [(name: String, content: [UInt8])],
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> VisitorReceipt {
        var request = request
        if !attachments.isEmpty {
            var uploading = options
            uploading.token = try await client.read(
                VisitorsMethods.prepareUploads,
                request,
                options
            )
            .token
            uploading.idempotencyKey = StartRequest.createKey
            for (name, content) in attachments {
                request.attachments.append(
                    try await client.cases.upload(content, named: name, options: uploading)
                )
            }
        }
        return try await start(request, options: options)
    }
}
