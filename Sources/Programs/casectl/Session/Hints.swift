import CaseClient

// Hints tell the user what to do about a failed call.

extension Connection {
    /// Returns the hints that need no further call.
    func hints(for error: CaseClientError) -> [String] {
        let switching =
            profile.map {
                [
                    "profile \($0) is in use: see 'casectl profile list', or leave it with 'casectl logout'"
                ]
            } ?? []
        switch error.code {
        case .unauthenticated where settings.token == nil:
            return [
                "sign in with 'casectl login --token-file FILE'; a new cluster writes its first token to casenode-data/admin.token"
            ]
        case .unauthenticated:
            return ["the token is from \(tokenSource); give another with --token-file"] + switching
        case .aborted:
            return error.currentVersion.map {
                ["read it again with the command 'show', then repeat with --expect-version \($0)"]
            } ?? []
        case .unavailable, .deadlineExceeded:
            if error.outcomeUnknown, let key = error.idempotencyKey {
                return ["repeat the same command with --idempotency-key \(key)"]
            }
            // Only a node that runs names a kind.
            guard error.kindName.isEmpty else { return [] }
            let roots = """
                without certificates to trust, plain text was tried: pass them with --ca or \
                CASECTL_CA; a new node writes them to casenode-data/tls/ca.pem; for a node \
                installed as a service, use sudo
                """
            return ["is a node running at \(settings.server)? See --server, --ca and --timeout"]
                + (lacksRoots ? [roots] : []) + switching
        case .alreadyExists:
            return [
                error.kind == .exists
                    ? "use set to change an existing entry"
                    : "use another --idempotency-key for another request"
            ]
        case .outOfRange: return ["read the state again, and watch without --resume-token"]
        case .invalidArgument where error.message.contains("is not a case id"):
            return ["'casectl case list' shows the ids"]
        default: return []
        }
    }
}

extension Session {
    static let adminHint = """
        an admin manages the cluster, and can't work on cases. Add a supervisor and sign in:
          casectl agent add sam --role supervisor
          casectl login --as sam
        """

    /// Asks the cluster for what explains `error`: the caller's role, or the names that exist.
    func hints(for error: CaseClientError, arguments: [String]) async -> [String] {
        do {
            if error.kind == .wrongRole { return try await roleHints() }
            guard error.message.contains("there is no"),
                let (command, names) = try await names(for: error.fieldName)
            else { return [] }
            // Not every message repeats the name, so look for it among the option values first.
            let meant = arguments.dropFirst(2).reversed().lazy
                .filter { !$0.hasPrefix("-") && !names.contains($0) }
                .compactMap { Spelling.closest(to: $0, in: names) }.first
            let adding = command == "settings" ? "" : ", and 'casectl \(command) add' adds one"
            return (meant.map { ["did you mean '\($0)'?"] } ?? [])
                + ["'casectl \(command) list' shows the names\(adding)"]
        } catch {
            return []  // The first error is the one to report.
        }
    }

    private func roleHints() async throws -> [String] {
        let me = try await client.directory.me()
        let identity =
            "you are \(me.name) (\(me.role.label)), by the token from \(connection.tokenSource)"
        let others = try Profiles.load().saved.filter {
            $0.value.server == connection.settings.server
                && $0.value.token != connection.settings.token
        }
        let options = others.keys.sorted().map { "--profile \($0)" }.joined(separator: " or ")
        if !options.isEmpty { return [identity, "to act as somebody else, add \(options)"] }
        return [
            identity, me.role == .admin ? Self.adminHint : "give another token with --token-file",
        ]
    }

    /// Returns the names that a request's field can hold, and the command that lists them.
    private func names(for field: String) async throws -> (command: String, names: [String])? {
        switch field.split(separator: "-").last {
        case "team", "teams": ("team", try await client.directory.teams().map(\.name))
        case "queue", "queues": ("queue", try await client.directory.queues().map(\.name))
        case "setting": ("settings", try await client.cluster.settings().map(\.name))
        case "agent", "user", "assignee", "supervisors":
            ("agent", try await client.directory.users().map(\.name))
        default: nil
        }
    }
}
