import CaseAPI

extension CaseClient.Cases {
    /// The maximum number of cases in one bulk action.
    public static let bulkCasesMax = 10_000

    /// Performs one action on many cases, a few at a time.
    ///
    /// Each case gets its own commands, under `key` and the case's ID. A repeated call with the same
    /// key, action and targets therefore does nothing twice, on any node, for at least 24 hours. The
    /// call waits out rate limits and elections. If the cluster stays silent, or the task is
    /// cancelled, the remaining cases get an error without being tried.
    ///
    /// - Parameters:
    ///   - action: the change to make.
    ///   - targets: at most `bulkCasesMax` cases. A case that is named twice counts once.
    ///   - key: the idempotency key, of 1 to 500 bytes. See `CaseClient.makeKey`.
    ///   - options: deadline and token of each call.
    ///   - progress: called after each case, in the order of completion.
    /// - Returns: one outcome for each case, in the order of `targets`.
    /// - Throws: only before any command is sent: for bad arguments, or an unknown caller.
    public func bulk(
        _ action: BulkAction,
        on targets: [BulkTarget],
        key: String,
        options: CaseCallOptions = CaseCallOptions(),
        progress: (BulkOutcome) -> Void = { _ in }
    ) async throws(CaseClientError) -> [BulkOutcome] {
        guard (1...BulkRun.keyBytesMax).contains(key.utf8.count) else {
            throw .misconfigured(
                "the key must have 1 to \(BulkRun.keyBytesMax) bytes",
                field: "key"
            )
        }
        guard targets.count <= Self.bulkCasesMax else {
            throw .misconfigured("at most \(Self.bulkCasesMax) cases at once", field: "cases")
        }
        var named = Set<CaseID>()
        let targets = targets.filter { named.insert($0.id).inserted }
        let me = try await client.directory.me(options: options)
        let run = BulkRun(cases: self, action: action, key: key, me: me, options: options)
        return await run.perform(on: targets, progress: progress)
    }
}

/// The commands of one bulk action.
struct BulkRun: Sendable {
    /// Leaves room for the parts that are appended to the key.
    static let keyBytesMax = 500
    /// The number of cases in flight.
    static let concurrency = 8
    /// The number of times that a case is tried while no node answers, each with the client's retries.
    private static let roundsMax = 2
    /// The number of times that a case waits for a rate limit after the client's own retries.
    private static let waitsMax = 60
    /// The number of unanswered cases in a row after which the cluster counts as down.
    private static let silentMax = concurrency
    /// The number of harmless changes that one case may have while it is tried.
    private static let changesMax = 5

    let cases: CaseClient.Cases
    let action: BulkAction
    let key: String
    let me: Principal
    let options: CaseCallOptions

    func perform(on targets: [BulkTarget], progress: (BulkOutcome) -> Void) async -> [BulkOutcome] {
        var outcomes = targets.map { BulkOutcome(target: $0, error: .notTried) }
        await withTaskGroup(of: (Int, BulkOutcome).self) { group in
            var (next, running, silent) = (0, 0, 0)
            while true {
                while next < targets.count, running < Self.concurrency, silent < Self.silentMax,
                    !Task.isCancelled
                {
                    group.addTask { [next] in (next, await outcome(for: targets[next])) }
                    (next, running) = (next + 1, running + 1)
                }
                guard let (index, outcome) = await group.next() else { break }
                running -= 1
                silent = outcome.error?.isSilence == true ? silent + 1 : 0
                outcomes[index] = outcome
                progress(outcome)
            }
            outcomes[next...].forEach(progress)
        }
        return outcomes
    }

    private func outcome(for target: BulkTarget) async -> BulkOutcome {
        var (rounds, waits, isOpen) = (1, 0, false)
        while true {
            do throws(CaseClientError) {
                return BulkOutcome(target: target, refusedSteps: try await attempt(target))
            } catch {
                var error = error
                // Only a stored result settles a command that an earlier round left open.
                isOpen = (isOpen || error.outcomeUnknown) && !error.refused
                error.outcomeUnknown = isOpen
                let failed = BulkOutcome(target: target, error: error)
                if let pause = error.retryAfter, error.code == .resourceExhausted,
                    waits < Self.waitsMax
                {
                    waits += 1
                    do {
                        try await Task.sleep(for: min(pause, CaseRetryPolicy.advisedPauseMax))
                    } catch { return failed }
                } else if error.isSilence, rounds < Self.roundsMax {
                    rounds += 1
                } else {
                    return failed
                }
            }
        }
    }

    /// Acts on one case, and passes over changes that are no messages.
    ///
    /// The cluster stores a refusal with the version that caused it, and the history up to that
    /// version is fixed. A repetition thus derives the same keys, and ends at the stored result.
    private func attempt(
        _ target: BulkTarget
    ) async throws(CaseClientError) -> [MacroResult.Refusal] {
        var call = options
        var key = target.key(under: key)
        var version = action.needsReading ? target.version : nil
        var changes = 0
        while true {
            call.idempotencyKey = key
            do throws(CaseClientError) {
                return try await send(to: target.id, expecting: version, call)
            } catch {
                guard error.kind == .staleVersion, let seen = version,
                    let now = error.currentVersion,
                    changes < Self.changesMax,
                    try await !hasMessage(target.id, after: seen, through: now)
                else { throw error }
                (version, changes) = (now, changes + 1)
                key += " \(now)"
            }
        }
    }

    private func hasMessage(
        _ id: CaseID,
        after seen: UInt64,
        through now: UInt64
    ) async throws(CaseClientError) -> Bool {
        var entries = cases.entries(of: id, options: options).makeAsyncIterator()
        while let entry = try await entries.next(), entry.version <= now {
            if entry.version > seen, entry.mustBeRead { return true }
        }
        return false
    }

    private func send(
        to id: CaseID,
        expecting version: UInt64?,
        _ call: CaseCallOptions
    ) async throws(CaseClientError) -> [MacroResult.Refusal] {
        let operation: CaseOperation
        switch action {
        case .macro(let text, let steps, let keepOpen):
            let text = try await filled(text, for: id)
            return try await cases.run(
                steps,
                saying: text,
                on: id,
                expecting: version,
                keepOpen: keepOpen,
                options: call
            )
            .refusals
        case .note(let text): operation = .note(text)
        case .assignToMe: operation = .assignToMe
        case .assign(let agent):
            operation = me.role == .supervisor ? .reassign(to: agent) : .transfer(toAgent: agent)
        case .close(let notes): operation = .close(notes: notes)
        case .markSpam: operation = .markSpam
        case .delete: operation = .delete()
        case .restore: operation = .restore
        }
        do throws(CaseClientError) {
            try await cases.execute(operation, on: id, expecting: version, options: call)
        } catch {
            // A case that its assignee has already is no failure.
            guard error.refused, let assignee,
                try await cases.get(id, options: options).owner == assignee
            else { throw error }
        }
        return []
    }

    private var assignee: String? {
        switch action {
        case .assignToMe: me.name
        case .assign(let agent): agent
        default: nil
        }
    }

    private func filled(_ text: String, for id: CaseID) async throws(CaseClientError) -> String {
        guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
        let reply = SavedReply.with { $0.text = text }
        let record = try await cases.get(id, options: options)
        var customer = Greeting()
        if reply.namesCustomer {
            customer = try await cases.client.customers.greeting(for: record, options: options)
        }
        let agent = me.displayName.isEmpty ? me.name : me.displayName
        return reply.text(customer: customer, agent: agent, number: record.number)
    }
}

extension CaseEntry {
    /// True for a public message other than an automatic acknowledgement, and for a change of the
    /// customer. The caller's own replies count too, so that a second bulk action on the same
    /// selection can't answer twice.
    fileprivate var mustBeRead: Bool {
        let isAutomatic = author.type == .system
        return kind == .comment && !isAutomatic || kind == .field && field == "requester"
    }
}

extension CaseClientError {
    /// The error of a case for which this call sent no command.
    fileprivate static let notTried = CaseClientError(
        code: .unavailable,
        kind: ErrorKind.cancelled.rawValue,
        message: "not tried, because the cluster does not answer or the call was cancelled"
    )

    fileprivate var isSilence: Bool { code == .unavailable || code == .deadlineExceeded }
}
