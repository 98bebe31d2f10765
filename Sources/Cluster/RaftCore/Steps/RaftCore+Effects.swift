import Primitives

/// Selects how the core orders writing, applying and sending: as in production, or as etcd's test
/// scripts expect.
enum EffectsOrder {
    /// The production mode. Entries are applied only once they are durable. The core waits for a
    /// confirmation from storage only if there is something to persist.
    case product
    /// The mode that etcd's asynchronous Raft test scripts expect. A vote or acknowledgement always
    /// triggers a storage write, even if there is nothing new to persist.
    case asynchronous
    /// The synchronous mode of etcd's Raft test scripts. The driver writes everything before it
    /// applies entries or sends messages.
    case inStep

    var beyondDurable: Bool { self == .inStep }
}

extension RaftCore {
    /// Returns the pending effects, or nil if there are none. Each effect is returned only once.
    package mutating func takeEffects() -> Effects? {
        releaseIfDurable()
        let mayWrite = self.mayWrite
        guard hasEffects(.product, mayWrite: mayWrite) else { return nil }
        return take(.product, mayWrite: mayWrite)
    }

    private var mayWrite: Bool { settings.asyncStorageWrites || writes.isEmpty }

    /// Whether any new state must be made durable. A new commit index alone does not count.
    private var mustPersist: Bool {
        term != takenHardState.term || vote != takenHardState.vote
            || log.unstable.nextSnapshot != nil || !log.unstable.nextEntries.isEmpty
    }

    func hasEffects(_ form: EffectsOrder, mayWrite: Bool) -> Bool {
        if softState != takenSoftState || !messages.isEmpty || !readStates.isEmpty { return true }
        if wantsSnapshot || !loads.isEmpty, form == .product { return true }
        if log.hasNextCommitted(beyondDurable: form.beyondDurable) { return true }
        guard mayWrite else { return false }
        // Votes and acknowledgements (`messagesAfterWrite`) are sent only after a storage write. In
        // production they need no write of their own, because they wait for the one in flight. The
        // test modes issue a separate write for them.
        return mustPersist || hardState != takenHardState
            || (form != .product && !messagesAfterWrite.isEmpty)
    }

    mutating func take(_ form: EffectsOrder, mayWrite: Bool) -> Effects {
        var effects = Effects()
        if softState != takenSoftState {
            effects.softState = softState
            takenSoftState = softState
        }
        swap(&effects.messages, &messages)
        swap(&effects.readStates, &readStates)
        swap(&effects.wantsSnapshot, &wantsSnapshot)
        swap(&effects.loads, &loads)
        effects.committed = log.nextCommitted(beyondDurable: form.beyondDurable)
        if mayWrite { takeWrite(into: &effects, form) }
        log.accept(committed: effects.committed, beyondDurable: form.beyondDurable)
        changesApplying += effects.committed.filter { $0.kind == .configurationChange }
        assert(
            form.beyondDurable
                || effects.committed.allSatisfy { $0.index < log.unstable.offset },
            "nothing is applied that the own disk could still lose"
        )
        return effects
    }

    private mutating func takeWrite(into effects: inout Effects, _ form: EffectsOrder) {
        let mustPersist = self.mustPersist
        effects.entries = Array(log.unstable.nextEntries)
        effects.snapshot = log.unstable.nextSnapshot
        effects.mustSync =
            !effects.entries.isEmpty || term != takenHardState.term || vote != takenHardState.vote
        let changesHardState = hardState != takenHardState
        if changesHardState {
            effects.hardState = hardState
            takenHardState = hardState
        }
        let attests = !log.unstable.entries.isEmpty
        effects.needsReceipt =
            switch form {
            case .product: mustPersist
            case .asynchronous, .inStep:
                mustPersist || !messagesAfterWrite.isEmpty || (changesHardState && attests)
            }
        guard effects.needsReceipt else { return }
        writes.append(
            StorageWrite(
                last: log.last,
                term: term,
                attestsEntries: attests,
                snapshot: effects.snapshot?.id.index,
                held: messagesAfterWrite
            )
        )
        messagesAfterWrite = []
        log.takeUnstable()
    }

    /// Sends the messages that were held until the replica's state became durable. A loop is needed
    /// because a replica also sends messages to itself, and handling one can produce more held
    /// messages.
    private mutating func releaseIfDurable() {
        while !messagesAfterWrite.isEmpty, !mustPersist {
            if !writes.isEmpty {
                // These messages depend on state that is still being written. Send them when the
                // last in-flight write completes.
                writes[writes.count - 1].held += messagesAfterWrite
                messagesAfterWrite = []
                return
            }
            assert(
                log.unstable.entries.isEmpty && log.unstable.snapshot == nil,
                "with no write under way everything is durable"
            )
            let held = messagesAfterWrite
            messagesAfterWrite = []
            release(held)
        }
    }

    mutating func release(_ held: [Message]) {
        for message in held {
            if message.to == id {
                _ = accept(message)
            } else {
                messages.append(message)
            }
        }
    }
}
