import CaseClient
import FoundationEssentials

/// The lists and counts that the desk and the API offer: each view with each filter, in each order,
/// for each role.
extension Centre {
    private typealias Change = (name: String, apply: (inout ListRequest) -> Void)

    private static let listMs = 20.0
    private static let live: [CaseStatus] = [.new, .escalated, .assigned, .open, .parked, .pending]

    /// An agent of the smallest team, who may see the fewest cases.
    var agent: BenchDirectory.Actor { agents[Self.teamCount - 1] }

    /// `lastChange` is the time of the newest change of a case.
    func listProbes(lastChange: Date) -> [Probe] {
        let (statuses, filters) = (Self.live + [.resolved, .closed], filters(lastChange))
        let views: [(name: String, request: ListRequest)] = [
            ("all", .with { $0.statuses = statuses + [.archived] }),
            ("live", .with { $0.statuses = Self.live }),
            ("unassigned", .with { $0.statuses = [.new, .escalated] }),
            ("parked", .with { $0.statuses = [.parked] }),
            ("resolved", .with { $0.statuses = [.resolved, .closed] }),
            ("archived", .with { $0.statuses = [.archived] }),
            ("deleted", .with { $0.statuses = [.deleted] }),
            ("due", .with { $0.order = .due }),
            ("waiting", .with { $0.order = .queue }),
            ("alerted", .with { $0.alerted = supervisor.name }),
            (
                "unread",
                .with { ($0.statuses, $0.hasUnreadFeedback) = ([.closed, .archived], true) }
            ),
            ("ringing", .with { $0.inCall = true }),
        ]
        let orders: [ListOrder] = [
            .work, .newest, .oldest, .updated, .activeFirst,
        ]
        var (probes, counts) = ([Probe](), [Probe.Variant]())
        for view in views {
            var lists: [Probe.Variant] = []
            for (role, actor) in [
                ("supervisor", supervisor), ("agent", agent), ("reviewer", reviewer),
            ] where role == "supervisor" || !["deleted", "alerted"].contains(view.name) {
                for filter in filters {
                    var request = view.request
                    filter.apply(&request)
                    let name = "\(role), \(filter.name)"
                    if !request.statuses.contains(.archived), request.statuses != [.deleted] {
                        counts.append(count(request, "\(view.name), \(name)", by: actor))
                    }
                    for order in view.request.order.map({ [$0] }) ?? orders {
                        request.order = order
                        lists.append(list(request, "\(name), \(order)", by: actor))
                    }
                }
            }
            probes.append(Probe(name: "\(view.name) cases", limitMs: Self.listMs, variants: lists))
        }
        let (client, call) = (client, supervisor.call)
        let statistics = Probe.Variant(name: "a week") {
            try await !client.cases.report(options: call).series.isEmpty
        }
        return probes + [
            Probe(name: "counts", limitMs: Self.listMs, variants: counts),
            Probe(
                name: "sidebar",
                limitMs: Self.listMs,
                variants: [supervisor, agent].map(sidebar)
            ),
            Probe(name: "statistics", limitMs: nil, variants: [statistics]),
        ]
    }

    private func filters(_ lastChange: Date) -> [Change] {
        [
            ("no filter", { _ in }),
            ("large queue", { $0.queue = Self.queue(0) }),
            ("rare queue", { $0.queue = Self.queue(Self.rareQueue) }),
            ("team", { $0.team = Self.team(Self.teamCount - 2) }),
            ("assignee", { $0.assignee = agent.name }),
            ("rare channel", { $0.channel = SyntheticCase.rareChannel }),
            ("urgent", { $0.priorities = [.urgent] }),
            ("common tag", { $0.tag = SyntheticCase.tag(0) }),
            ("rare tag", { $0.tag = SyntheticCase.tag(SyntheticCase.tagCount - 1) }),
            ("just changed", { $0.updatedSince = lastChange - 2 }),
            (
                "common tag, small queue, calls",
                { ($0.tag, $0.queue, $0.channel) = (SyntheticCase.tag(0), Self.queue(14), .phone) }
            ),
        ]
    }

    private func list(
        _ query: ListRequest,
        _ name: String,
        by actor: BenchDirectory.Actor
    ) -> Probe.Variant {
        Probe.Variant(name: name) {
            let page = try await client.cases.list(query, options: actor.call)
            return page.cases.allSatisfy { record in
                (query.statuses.isEmpty || query.statuses.contains { $0 == record.status })
                    && (query.queue.isEmpty || query.queue == record.queue)
                    && (query.assignee.isEmpty || query.assignee == record.assignee)
                    && (query.tag.isEmpty || record.tags.contains(query.tag))
                    && (query.channel == nil || query.channel == record.channel)
            }
        }
    }

    private func count(
        _ query: ListRequest,
        _ name: String,
        by actor: BenchDirectory.Actor
    ) -> Probe.Variant {
        Probe.Variant(name: name) {
            try await client.cases.count([query], options: actor.call).count == 1
        }
    }

    /// The counts that each page of the desk asks for.
    private func sidebar(_ actor: BenchDirectory.Actor) -> Probe.Variant {
        var request = DeskRequest()
        request.counts = [
            .with { ($0.assignee, $0.statuses) = ("me", [.assigned, .open, .parked, .pending]) },
            .with { $0.statuses = [.new, .escalated] },
        ]
        request.perQueue = .with { $0.statuses = Self.live }
        return Probe.Variant(name: actor.name) { [request] in
            try await !client.cases.desk(request, options: actor.call).unassigned.isEmpty
        }
    }
}
