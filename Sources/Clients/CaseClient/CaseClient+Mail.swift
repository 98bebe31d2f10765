import CaseAPI

extension CaseClient {
    /// Uploads a file and returns a token, which is valid for a day. Pass the token to
    /// `CaseOperation.attaching` or put it in `CreateRequest.files`.
    ///
    /// If the case does not exist yet, omit `caseID`. Instead, set the idempotency key in `options`
    /// to the key that you will use for `create`.
    public func upload(
        _ content: some Collection<UInt8>,
        named name: String,
        for caseID: String? = nil,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> String {
        let request = UploadRequest.with {
            ($0.caseID, $0.createKey) = (caseID ?? "", options.idempotencyKey ?? "")
            ($0.fileName, $0.content) = (name, .init(content))
        }
        return try await read(CasesMethods.upload, request, options.slow).token
    }

    /// Reads one chunk of a file attached to a history entry. `index` and `chunk` start at 0. The
    /// result's `more` is true if another chunk follows.
    public func file(
        _ caseID: String,
        entry: UInt64,
        index: UInt32,
        chunk: UInt32 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> GetFileResponse {
        let request = GetFileRequest.with {
            ($0.caseID, $0.number, $0.index, $0.chunk) = (caseID, entry, index, chunk)
        }
        return try await read(CasesMethods.getFile, request, options)
    }

    /// Lists mailboxes and OAuth providers. Only admins may list or manage mailboxes.
    public func mailboxes(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> (mailboxes: [Mailbox], providers: [MailProvider]) {
        let page = try await read(MailboxesMethods.list, .init(), options)
        return (page.mailboxes, page.providers)
    }

    /// Connects a mailbox by password. If the IMAP server refuses, the error says why and nothing is stored.
    ///
    /// Pass `smtpPassword` if sending has a password of its own. The first connection returns the
    /// number of emails in the inbox; `Mailbox.imports` says which of them become cases.
    @discardableResult
    public func connect(
        _ mailbox: Mailbox,
        password: String,
        smtpPassword: String = "",
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> InboxCounts {
        try await call(
            MailboxesMethods.put,
            .with {
                ($0.mailbox, $0.password, $0.smtpPassword) = (mailbox, password, smtpPassword)
            },
            options.slow
        ).value.inbox
    }

    /// Chooses which of the emails that were in an inbox at its first connection become cases:
    /// `all`, `unread` or `today`.
    public func importMail(
        _ imports: String,
        from address: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await call(
            MailboxesMethods.chooseImports,
            .with { ($0.address, $0.imports) = (address, imports) },
            options
        )
    }

    /// Returns the URL of the OAuth provider's sign-in page. After the admin signs in there, the
    /// provider sends the browser to `redirect`.
    public func authorizationURL(
        for mailbox: Mailbox,
        redirect: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> String {
        try await read(
            MailboxesMethods.put,
            .with { ($0.mailbox, $0.redirectUri) = (mailbox, redirect) },
            options
        ).authorizeURL
    }

    /// Connects a mailbox after an OAuth sign-in. `code` and `state` are the parameters that the
    /// provider added to the redirect URL.
    public func authorize(
        code: String,
        state: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await call(
            MailboxesMethods.authorize,
            .with { ($0.code, $0.state) = (code, state) },
            options.slow
        )
    }

    /// Stops reading a mailbox and deletes its stored credentials.
    public func removeMailbox(
        _ address: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await command(MailboxesMethods.remove, .with { $0.name = address }, options)
    }

    /// Adds or changes a provider; empty fields keep their values.
    public func put(
        _ provider: MailProvider,
        clientSecret: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) {
        _ = try await call(
            MailboxesMethods.putProvider,
            .with { ($0.provider, $0.clientSecret) = (provider, clientSecret) },
            options
        )
    }

    /// Sends a test mail, which creates a case with `replyTo` as the customer. To poll the
    /// progress, repeat the call with the same key until the result is `done`.
    public func testMailbox(
        _ address: String,
        replyTo: String,
        key: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> TestMailboxResponse {
        try await read(
            MailboxesMethods.test,
            .with { ($0.address, $0.replyTo, $0.key) = (address, replyTo, key) },
            options
        )
    }
}

extension TestStep {
    /// The display name of this test step, in English and Swedish.
    public var words: (english: String, swedish: String) {
        switch name {
        case "signed-in": ("Signed in to the mailbox", "Inloggad i brevlådan")
        case "sent": ("Sent", "Skickat")
        case "arrived": ("Arrived", "Framme")
        case "tags":
            (
                "Takes name+tag@ addresses, so all bounces find their case",
                "Tar emot namn+tagg@, så alla studsar hittar sitt ärende"
            )
        case "no-tags":
            (
                "Takes no name+tag@ addresses, so a few bounces may miss their case",
                "Tar inte emot namn+tagg@, så enstaka studsar kan missa sitt ärende"
            )
        case "case":
            (
                "Became a case: an agent's answer will reach you",
                "Blev ett ärende: handläggarens svar når dig"
            )
        default: (name, name)
        }
    }
}
