import CaseModel
import CaseStore
import Primitives

/// Makes the commands that merge two customers' cases, and follows the committed ones with a model
/// of its own. These cases are in no other book.
///
/// Each text begins with a tag that says who may read it, such as `<ann>` or `<staff>`.
final class MergeBook {
    /// With few cases in play, merges meet each other: in chains, and in opposite directions.
    private static let hotCases = 5
    static let customers = ["ann", "ben"].map { Actor(id: UserID($0), role: .requester) }
    static let supervisor = Actor(id: UserID("boss"), role: .supervisor)

    struct Case {
        let customer: Actor
        var status: CaseStatus
        var target: CaseID?
        /// The cases that this one has a link to, each with the number of their customer's replies
        /// at the time of the link.
        var sources: [CaseID: Int] = [:]
        var comments = 0

        var takesComments: Bool { status.isLive || status == .resolved }
    }

    /// A customer's reply.
    struct Comment {
        /// The book's counts when it was sent.
        let reroutes: Int
        let undos: Int
        /// The cases that have got it.
        var cases: [CaseID] = []
    }

    unowned let world: World
    private(set) var caseIDs: [CaseID] = []
    private(set) var cases: [CaseID: Case] = [:]
    /// By their texts.
    private var comments: [String: Comment] = [:]
    /// The keys of merges and undos that took effect, and of those whose caller was told otherwise.
    private var doneKeys: Set<String> = []
    private var refusedKeys: Set<String> = []
    /// The number of changes so far that can send a reply another way, and of the undos and
    /// erasures among them.
    private var reroutes = 0
    private var undos = 0

    init(_ world: World) { self.world = world }

    static func tag(of reader: Actor) -> String { "<\(reader.id)>" }

    // MARK: Commands

    func next(words: String) -> CaseCommand {
        let hot = Array(caseIDs.suffix(Self.hotCases))
        let active = hot.count { cases[$0]?.takesComments == true }
        if active == 0 || active < 3 && world.chance(25) {
            let customer = world.pick(Self.customers)
            let text = Self.tag(of: customer) + words
            let new = NewCase(
                title: text,
                requester: Requester(identity: customer.id),
                channel: .api,
                firstMessage: CaseMessage(text: text),
                queue: Conversation.queue
            )
            return Conversation.make(customer, nil, .create(new), world)
        }
        var (id, actor) = (world.pick(hot), Self.supervisor)
        let customer = cases[id]?.customer ?? actor
        let comment = CaseAction.reply(CaseMessage(text: Self.tag(of: customer) + words))
        let action: CaseAction
        switch world.draw(0...99) {
        case 0..<30: action = .merge(MergeOrder(target: world.pick(hot)))
        case 30..<45:
            id = hot.filter { cases[$0]?.target != nil }.randomElement(using: &world.random) ?? id
            action = .undoMerge(defaultQueue: Conversation.queue)
        case 45..<80: (actor, action) = (customer, comment)
        case 80..<88: action = comment
        case 88..<92: action = .note(Self.tag(of: actor) + words)
        case 92..<95: action = .resolve(note: Self.tag(of: actor), message: "")
        case 95..<97: action = .close(notes: Self.tag(of: actor))
        default: action = world.pick([.delete(reason: "r"), .restore, .erase(reason: "r")])
        }
        return Conversation.make(actor, id, action, world)
    }

    func sent(_ command: CaseCommand) {
        guard command.actor.role == .requester, let text = command.action.words else { return }
        comments[text] = Comment(reroutes: reroutes, undos: undos)
    }

    // MARK: Responses

    /// Checks a response against what has been committed.
    func answered(_ command: CaseCommand, _ scope: IdempotencyScope, _ result: ShardResult) {
        guard let id = command.target else { return }
        if let text = command.action.words, let comment = comments[text] {
            return check(comment, by: command.actor, on: id, result)
        }
        guard [.merge, .undoMerge].contains(command.action.name) else { return }
        var isAccepted = true
        if case .refused(let refusal) = result {
            // A refusal that is not stored says nothing about another attempt with the same key.
            guard refusal.isRemembered else { return }
            isAccepted = false
            refusedKeys.insert(scope.key)
        }
        if isAccepted != doneKeys.contains(scope.key) {
            world.fail("case \(id): \(command.action.name) is wrongly answered with \(result)")
        }
    }

    private func check(_ comment: Comment, by customer: Actor, on id: CaseID, _ result: ShardResult)
    {
        if case .accepted(let receipt) = result {
            if comment.cases.isEmpty {
                world.fail("case \(id): an acknowledged comment is nowhere")
            }
            if cases[receipt.id]?.customer != customer {
                world.fail("the receipt for \(customer.id) tells of another customer's case")
            }
        }
        // If nothing has changed since the reply was sent, it had exactly one way to go.
        let chain = chain(from: id)
        guard comment.reroutes == reroutes, let end = chain.last,
            !chain.contains(where: { cases[$0]?.status == .deleted })
        else { return }
        let expected = cases[end]?.takesComments == true ? [end] : []
        if comment.cases != expected {
            world.fail(
                "a comment on case \(id) went to \(comment.cases), not to \(expected): \(result)"
            )
        }
    }

    /// The case, and those that it is merged into. A cycle ends the list.
    private func chain(from id: CaseID) -> [CaseID] {
        var chain = [id]
        while let next = chain.last.flatMap({ cases[$0]?.target }), !chain.contains(next) {
            chain.append(next)
        }
        return chain
    }

    // MARK: Committed commands

    /// Follows a committed command, and returns its changes to the cases of other books.
    func applied(_ command: ShardCommand, _ changes: [FeedItem]) -> [FeedItem] {
        changes.filter { item in
            let id = item.caseID
            if cases[id] == nil {
                guard let customer = Self.customers.first(where: { $0.id == item.after.requester })
                else { return true }
                caseIDs.append(id)
                cases[id] = Case(customer: customer, status: item.after.status)
            }
            let before = cases[id]
            cases[id]?.status = item.after.status
            if item.action != .create, case .onCase(let inner, let scope) = command {
                follow(inner.action, scope, on: id)
            }
            if before?.takesComments != cases[id]?.takesComments
                || before?.target != cases[id]?.target
                || item.action == .delete || item.action == .restore
            {
                reroutes += 1
            }
            return false
        }
    }

    private func follow(_ action: CaseAction, _ scope: IdempotencyScope, on id: CaseID) {
        switch action {
        case .receiveMerge(let source):
            let comments = cases[source.id]?.comments
            cases[id]?.sources[source.id] = comments
        case .merge(let order):
            world.coverage[.merged] += 1
            checkMerge(of: id, into: order.target)
            tookEffect(scope, on: id)
            cases[id]?.target = order.target
        case .undoMerge:
            world.coverage[.mergeUndone] += 1
            tookEffect(scope, on: id)
            undos += 1
            cases[id]?.target = nil
        case .unlinkMerge(let source):
            if cases[source.id]?.target == id {
                world.fail("case \(id) loses its link to \(source.id), which is merged into it")
            }
            cases[id]?.sources[source.id] = nil
        case .erase:
            undos += 1
            cases[id]?.target = nil
        case .reply(let message):
            guard let comment = comments[message.text] else { return }
            // An attempt that took another way before an undo is unknown to the one after it.
            if !comment.cases.isEmpty, comment.undos == undos {
                world.fail("case \(id) gets a comment that \(comment.cases) has already")
            }
            comments[message.text]?.cases.append(id)
            cases[id]?.comments += 1
            if scope.user != cases[id]?.customer.id { world.coverage[.commentPassedOn] += 1 }
        default: break
        }
    }

    private func checkMerge(of id: CaseID, into target: CaseID) {
        guard let known = cases[target]?.sources[id] else {
            return world.fail("case \(id) is merged into \(target), which has no link to it")
        }
        if known != cases[id]?.comments {
            world.fail(
                "case \(id) is merged into \(target), which does not know of its last comment"
            )
        }
        if chain(from: target).contains(id) { world.fail("the merges of case \(id) form a cycle") }
    }

    private func tookEffect(_ scope: IdempotencyScope, on id: CaseID) {
        if !doneKeys.insert(scope.key).inserted || refusedKeys.contains(scope.key) {
            world.fail("case \(id): a merge or undo takes effect twice, or after it was refused")
        }
    }

    /// The texts of the customers' replies that a case has got, sorted.
    func comments(in id: CaseID) -> [String] {
        comments.flatMap { text, comment in comment.cases.filter { $0 == id }.map { _ in text } }
            .sorted()
    }
}
