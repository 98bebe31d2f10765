import CaseClient
import Foundation
import ProcessSupport
import TestTraits
import Testing

/// Goal: the whole case lifecycle follows the domain rules over the network, with all roles and the
/// coordinator's timers, even if the node is killed.
/// Method: run one node with a nightly job every second, and a one-second reopen window for cases
/// that must close. Send every command twice, and again after `kill -9`. Mark all staff-only text
/// and search for the marker in everything that a requester receives.
@Suite(.long, .timeLimit(.minutes(2)))
struct LifecycleProcessTests {
    /// A marker included in all text that requesters must never see.
    static let mark = "HEMLIGT"

    private func begin(night: String = "every 1s") async throws -> Cast {
        let cast = try await Cast(.init(["--shards", "4", "--checkpoint-entries", "16"]))
        try await cast.admin.cluster.setSetting("archive-time", to: night)
        return cast
    }

    // MARK: Every status, every action

    @Test func everyActionLeadsToItsStatus() async throws {
        var cast = try await begin()
        let script = Script()
        let long = try await wholeLife(cast, script)
        try await sideRoads(cast, script, related: long)
        let kinds = script.kinds
        #expect(kinds.count == 29, "\(kinds.sorted())")
        try await script.repeatAll()
        try await cast.restartNode()
        try await script.repeatAll()
        // The repeated commands left no trace in the case.
        #expect(try await cast.supervisor.cases.verifyAuditLog(long).valid)
        print("lifecycle: \(script.count) commands of \(kinds.count) kinds, each sent four times")
        try await noRequesterSeesWhatStaffWrite(cast)
        try await cast.node.stop()
    }

    /// Takes one case through all ten statuses.
    private func wholeLife(_ cast: Cast, _ script: Script) async throws -> CaseID {
        let (kim, anna, sven) = (cast.kim, cast.anna, cast.supervisor)
        let mark = Self.mark
        let id = try await script.create(.saying("the door is stuck"), by: kim)
        try await script.act(sven, .assign(to: "anna", reason: mark), on: id, to: .assigned)
        let accepted = try await script.act(anna, .accept, on: id, to: .open)
        // Park the case for three seconds, so that the next calls finish before it resumes, even on
        // a slow machine.
        let soon = accepted.createdAtMs + 3_000
        try await script.act(
            anna,
            .park(reason: mark, until: .init(milliseconds: soon)),
            on: id,
            to: .parked
        )
        let resumed = try await events(of: id, until: .open, version: 4, by: sven).last
        #expect(resumed?.action == "resume" && (resumed?.createdAtMs ?? 0) >= soon)
        try await script.act(anna, .requestInfo("which door?"), on: id, to: .pending)
        try await script.act(kim, .reply("the front door"), on: id, to: .open)
        let wait = CaseOperation.waitOnThirdParty(party: "smith@example.com", reason: mark)
        try await script.act(anna, wait, on: id, to: .pending)
        try await script.act(anna, .resume, on: id, to: .open)
        let escalate = CaseOperation.escalate(to: .supervisor, reason: mark, summary: mark)
        try await script.act(anna, escalate, on: id, to: .escalated)
        try await script.act(sven, .assignToMe, on: id, to: .open)
        try await script.act(sven, .reassign(to: "anna", reason: mark), on: id, to: .assigned)
        try await script.act(anna, .reply("I am on it", keepOpen: true), on: id, to: .open)
        try await script.act(anna, .reply("Does it squeak?"), on: id, to: .pending)
        let solution = CaseOperation.resolve(note: mark, message: "oiled")
        try await script.act(anna, solution, on: id, to: .resolved)
        try await script.act(kim, .rejectSolution(reason: "still stuck"), on: id, to: .open)
        // Shorten `reopen-window` only now. Otherwise the case could have closed automatically
        // before the customer rejected the first solution.
        try await cast.admin.cluster.setSetting("reopen-window", to: "1s")
        let resolved = try await script.act(anna, solution, on: id, to: .resolved)
        try await cast.admin.cluster.setSetting("reopen-window", to: "7d")
        let closed = try await events(of: id, until: .closed, by: sven).last
        #expect(closed?.action == "close_by_timer" && closed?.version == resolved.version + 1)
        let late = (closed?.createdAtMs ?? 0) - resolved.createdAtMs - 1_000
        // The cluster starts closing a case within a second of its due time. The rest is tolerance
        // for a busy machine.
        #expect((0...3_000).contains(late), "closed \(late) ms after it was due")
        let archived = try await events(of: id, until: .archived, by: sven).last
        #expect(archived?.action == "archive")
        try await script.act(kim, .rate(rating: 5, text: "good"), on: id, to: .archived)
        let all = try await events(
            of: id,
            until: .archived,
            version: resolved.version + 2,
            by: sven
        )
        #expect(all.map(\.version) == Array(1...UInt64(all.count)))
        for action in ["close_by_timer", "archive"] {
            #expect(all.count { $0.action == action } == 1, "\(action)")
        }
        print("lifecycle: closed \(late) ms after it was due")
        return id
    }

    /// Performs the actions that `wholeLife` does not cover.
    private func sideRoads(_ cast: Cast, _ script: Script, related: CaseID) async throws {
        let (kim, anna, bert) = (cast.kim, cast.anna, cast.bert)
        let (sven, robot) = (cast.supervisor, cast.robot)
        let mark = Self.mark
        let second = try await script.create(.saying("the window too"), by: kim)
        try await script.act(sven, .assign(to: "anna"), on: second, to: .assigned)
        try await script.act(anna, .decline(reason: mark), on: second, to: .new)
        try await script.act(robot, .note("\(mark) looks like the door"), on: second, to: .new)
        try await script.act(robot, .draft("\(mark) oil it"), on: second, to: .new)
        try await script.act(anna, .assignToMe, on: second, to: .open)
        let transfer = CaseOperation.transfer(toAgent: "bert", reason: mark)
        try await script.act(anna, transfer, on: second, to: .assigned)
        try await script.act(bert, .accept, on: second, to: .open)
        var update = UpdateAction()
        update.title = "the window, stuck"
        try await cast.admin.directory.put(
            CustomField.with { ($0.name, $0.kind) = ("risk", .text) }
        )
        update.fields = [.init("risk", mark)]
        try await script.act(bert, .update(update), on: second, to: .open)
        try await script.act(bert, .addTag("\(mark)-tag"), on: second, to: .open)
        try await script.act(bert, .addTag("\(mark)-gone"), on: second, to: .open)
        try await script.act(bert, .removeTag("\(mark)-gone"), on: second, to: .open)
        try await script.act(bert, .link(.relatedTo, to: related), on: second, to: .open)
        let solution = CaseOperation.resolve(note: mark, message: "cleaned")
        try await script.act(bert, solution, on: second, to: .resolved)
        try await script.act(kim, .acceptSolution, on: second, to: .closed)

        var call = CreateRequest.saying("on the phone")
        call.requester = .init(identity: .init("kim"))
        call.channel = .phone
        call.assignToMe = true
        let third = try await script.create(call, by: anna)
        let move = CaseOperation.transfer(toQueue: Cast.queue, reason: mark)
        try await script.act(anna, move, on: third, to: .new)
        try await script.act(anna, .assignToMe, on: third, to: .open)
        try await script.act(anna, solution, on: third, to: .resolved)
        try await script.act(anna, .reopen(reason: mark), on: third, to: .open)
        try await script.act(anna, .close(notes: mark), on: third, to: .closed)
        let fourth = try await script.create(.saying("a mistake"), by: kim)
        try await script.act(anna, .delete(reason: mark), on: fourth, to: .deleted)
        try await script.act(sven, .restore, on: fourth, to: .new)
        try await script.act(sven, .erase(reason: "asked for"), on: fourth, to: .deleted)
        let fifth = try await script.create(.saying("it works again"), by: kim)
        try await script.act(anna, .assignToMe, on: fifth, to: .open)
        try await script.act(anna, solution, on: fifth, to: .resolved)
        try await script.act(kim, .withdraw, on: fifth, to: .closed)
    }

    // MARK: The requester's view

    private func noRequesterSeesWhatStaffWrite(_ cast: Cast) async throws {
        let staff = try await everything(cast.supervisor)
        // Control: the supervisor must see `mark`, which tags staff-only text. Otherwise its
        // absence from the requester's view would prove nothing.
        #expect(staff.count { $0.contains(Self.mark) } > 20)
        let seen = try await everything(cast.kim)
        #expect(seen.count > 30)
        for text in seen { #expect(!text.contains(Self.mark), "\(text)") }
        // The requester also cannot see the link that staff added between the cases.
        #expect(!seen.contains { $0.contains("relatedTo") })
        #expect(staff.contains { $0.contains("relatedTo") })
        // A different requester sees nothing of these cases.
        #expect(try await everything(cast.lou).allSatisfy { $0.contains("heartbeat: true") })
        print("requester: \(seen.count) messages without what staff wrote, of \(staff.count)")
    }

    /// Returns, as text, everything that a client can read about cases through list, get, history
    /// and the feed.
    private func everything(_ client: CaseClient) async throws -> [String] {
        var texts: [String] = []
        for found in try await client.cases.list(.everything).cases {
            texts.append(String(describing: found))
            texts.append(String(describing: try await client.cases.get(found.id)))
            for entry in try await client.cases.listEntries(found.id, pageSize: 500).entries {
                texts.append(String(describing: entry))
            }
        }
        var request = WatchRequest()
        request.fromStart = true
        // Create a case to mark the end of the feed: once it appears, all earlier events have been
        // delivered. This works whether `client` is a requester or staff.
        let end = try await client.cases.create(.entered("the end of the feed")).id
        for try await event in try client.cases.watch(request, includesHeartbeats: true) {
            if event.id == end { break }
            texts.append(String(describing: event))
        }
        return texts
    }

    // MARK: Versions, reopening, assignees who leave

    @Test func staleDecisionsAreRefusedAndReopeningRestartsTheClock() async throws {
        let cast = try await begin(night: "02:00")
        let (kim, anna) = (cast.kim, cast.anna)
        let id = try await kim.cases.create(.saying("again and again")).id
        let taken = try await anna.cases.execute(.assignToMe, on: id, expecting: 1)
        let stale = await refusal {
            try await anna.cases.execute(.close(notes: "too late"), on: id, expecting: 1)
        }
        #expect(stale?.kind == .staleVersion && stale?.code == .aborted)
        #expect(stale?.currentVersion == taken.version && stale?.refused == true)
        #expect(try await anna.cases.get(id).version == taken.version)
        let week: Int64 = 7 * 86_400_000
        var dues: Set<Int64> = []
        for round in 0..<10 {
            let solution = CaseOperation.resolve(note: "n", message: "try \(round)")
            let resolved = try await anna.cases.execute(solution, on: id)
            let found = try await anna.cases.get(id)
            #expect(
                found.resolvedAtMs == resolved.createdAtMs
                    && found.nextTimerAtMs == resolved.createdAtMs + week
            )
            dues.insert(found.nextTimerAtMs)
            switch round % 3 {
            case 0: try await kim.cases.execute(.rejectSolution(), on: id)
            case 1: try await kim.cases.execute(.reply("no"), on: id)
            default: try await anna.cases.execute(.reopen(reason: "r"), on: id)
            }
            let open = try await anna.cases.get(id)
            #expect(open.status == .open && open.nextTimerAtMs == 0 && open.resolvedAtMs == 0)
            // A customer's reply may be just a thank-you, so the case counts as reopened only
            // after staff reply to the reply.
            let counted = round % 3 == 1 ? round : round + 1
            #expect(open.assignee == "anna" && open.reopenCount == UInt32(counted))
        }
        #expect(dues.count == 10)
        #expect(try await anna.cases.verifyAuditLog(id).valid)
        try await cast.node.stop()
    }

    @Test func removedAgentsCasesAreReleased() async throws {
        var cast = try await begin(night: "02:00")
        let (kim, bert, sven) = (cast.kim, cast.bert, cast.supervisor)
        var ids: [CaseID] = []
        for number in 0..<6 {
            let id = try await kim.cases.create(.saying("case \(number)")).id
            try await bert.cases.execute(.assignToMe, on: id)
            ids.append(id)
        }
        try await cast.admin.directory.removeUser("bert")
        // Kill the node while the cases are being released.
        try await cast.restartNode()
        for id in ids {
            let released = try await events(of: id, until: .new, version: 2, by: sven)
            #expect(released.last?.action == "release" && released.last?.assignee == "")
            #expect(released.count { $0.action == "release" } == 1)
            let found = try await sven.cases.get(id)
            #expect(found.status == .new && found.assignee.isEmpty && found.queue == Cast.queue)
        }
        let stranger = await refusal { try await bert.cases.get(ids[0]) }
        #expect(stranger?.code == .unauthenticated)
        try await cast.node.stop()
    }

    // MARK: The feed

    /// The feed delivers every change once and in order across three kills. Tests both a watch that
    /// reconnects automatically and a series of watches that resume from a token, as a restarted
    /// consumer would.
    @Test func theFeedHasNoGapAndNoRepeatOverKills() async throws {
        var cast = try await begin(night: "02:00")
        let (kim, sven) = (cast.kim, cast.supervisor)
        var ids: [CaseID] = []
        for number in 0..<3 {
            ids.append(try await kim.cases.create(.saying("case \(number)")).id)
        }
        let perRound = 20
        let rounds = 4
        let total = ids.count * (1 + rounds * perRound)
        let steady = Task {
            var seen: [WatchEvent] = []
            var request = WatchRequest()
            request.fromStart = true
            for try await event in try sven.cases.watch(request) {
                seen.append(event)
                if seen.count == total { break }
            }
            return seen
        }
        var pieces: [WatchEvent] = []
        var token = ""
        for round in 0..<rounds {
            for number in 0..<perRound {
                for id in ids {
                    try await kim.cases.execute(.reply("\(round) \(number)"), on: id)
                }
            }
            var request = WatchRequest()
            request.resumeToken = token
            request.fromStart = token.isEmpty
            // Leave the last seven events unread. The next watch must deliver them after the node
            // has been killed and restarted.
            let wanted = (round + 1) * perRound * ids.count - 7
            for try await event in try sven.cases.watch(request) where pieces.count < wanted {
                pieces.append(event)
                token = event.resumeToken
                if pieces.count == wanted { break }
            }
            if round < rounds - 1 { try await cast.restartNode() }
        }
        var request = WatchRequest()
        request.resumeToken = token
        for try await event in try sven.cases.watch(request) {
            pieces.append(event)
            if pieces.count == total { break }
        }
        for (name, seen) in [("steady", try await steady.value), ("resumed", pieces)] {
            for id in ids {
                let versions = seen.filter { $0.id == id }.map(\.version)
                #expect(versions == Array(1...UInt64(1 + rounds * perRound)), "\(name) \(id)")
            }
        }
        print("feed: \(total) changes over \(rounds - 1) kills, twice without gap or repeat")
        try await cast.node.stop()
    }
}
