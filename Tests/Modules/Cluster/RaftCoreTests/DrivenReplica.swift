import Primitives

@_spi(StableStorage) @testable import RaftCore

/// A replica whose disk and state machine advance only when the test says so. Its outgoing messages
/// are recorded.
struct DrivenReplica {
    var core: RaftCore
    /// The sent messages that the test has not consumed yet.
    var sent: [Message] = []
    var reads: [ReadState] = []
    var toApply: [LogEntry] = []
    /// The confirmations that the disk will return for the pending writes, oldest first.
    var receipts: [StorageReceipt] = []

    /// Creates node 1 of a new group.
    init(
        voters: [UInt64] = [1, 2, 3],
        learners: [UInt64] = [],
        storage: MemoryLog? = nil,
        hardState: HardState = HardState(),
        applied: LogIndex = .zero,
        _ change: (inout RaftConfiguration) -> Void = { _ in }
    ) throws(RaftError) {
        var settings = RaftConfiguration(id: NodeID(1), group: .system, seed: 1)
        settings.preVote = false
        settings.checkQuorum = false
        change(&settings)
        let configuration = Configuration(
            voters: voters.map { NodeID($0) },
            learners: learners.map { NodeID($0) }
        )
        core = try RaftCore(
            configuration: settings,
            storage: storage ?? MemoryLog(configuration: configuration),
            hardState: hardState,
            applied: applied
        )
    }

    /// Takes all pending effects and writes them to the log without syncing.
    mutating func take() {
        while let effects = core.takeEffects() {
            if let snapshot = effects.snapshot { core.storage.applySnapshot(snapshot) }
            core.storage.append(effects.entries)
            if effects.needsReceipt {
                receipts.append(
                    StorageReceipt(
                        group: core.settings.group,
                        last: core.storage.last,
                        term: core.term
                    )
                )
            }
            sent += effects.messages
            reads += effects.readStates
            toApply += effects.committed
        }
    }

    /// Completes the oldest pending write.
    mutating func sync() {
        guard !receipts.isEmpty else { return }
        core.step(.persisted(receipts.removeFirst()))
        take()
    }

    /// Completes writes and applies entries until no work is left.
    mutating func settle() {
        take()
        while !receipts.isEmpty || !toApply.isEmpty {
            sync()
            if let last = toApply.last {
                toApply = []
                core.step(.applied(last.index))
                take()
            }
        }
    }

    /// Processes an event and all resulting work.
    @discardableResult
    mutating func run(_ event: Event) -> Refusal? {
        let refusal = core.step(event)
        settle()
        return refusal
    }

    /// Delivers a message to this node. The term defaults to the node's current term.
    @discardableResult
    mutating func receive(
        _ kind: Message.Kind,
        from: UInt64,
        term: UInt64? = nil,
        _ change: (inout Message) -> Void = { _ in }
    ) -> Refusal? {
        var message = Message(kind, from: NodeID(from), to: core.id)
        message.term = term.map { Term($0) } ?? core.term
        change(&message)
        return core.step(.received(message))
    }

    /// Delivers an append acknowledgement and processes all resulting work.
    mutating func acknowledge(_ index: UInt64, from: UInt64) {
        receive(.appendResponse, from: from) { $0.index = LogIndex(index) }
        settle()
    }

    /// Wins an election with node 2's vote. No follower has acknowledged the leader's first entry
    /// yet.
    mutating func lead() {
        run(.campaign)
        receive(.voteResponse, from: 2)
        settle()
        sent = []
    }

    /// Returns the sent messages of one kind and clears all sent messages.
    mutating func takeSent(_ kind: Message.Kind) -> [Message] {
        defer { sent = [] }
        return sent.filter { $0.kind == kind }
    }
}

extension LogEntry {
    /// A shorthand initializer for tests.
    init(_ term: UInt64, _ index: UInt64, _ payload: [UInt8] = []) {
        self.init(term: Term(term), index: LogIndex(index), payload: payload)
    }
}
