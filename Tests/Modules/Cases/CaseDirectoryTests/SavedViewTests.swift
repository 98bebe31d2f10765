import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct SavedViewTests {
    private var cluster = TestCluster.founded()
    private let eva = UserID("eva")
    private let bo = UserID("bo")
    private let sam = UserID("sam")

    init() {
        cluster.must(
            .putUser(.agent("eva")),
            .putUser(.agent("bo")),
            .putUser(UserRecord(id: sam, role: .supervisor))
        )
    }

    private func put(
        _ name: String,
        of person: UserID?,
        replacing old: String = ""
    ) -> SystemCommand {
        .putView(ViewRecord(person: person, view: SavedView(name: name)), renameFrom: old)
    }

    private func names(for person: UserID) throws -> [String] {
        #expect(try cluster.reloaded().views(for: person) == cluster.state.views(for: person))
        return cluster.state.views(for: person).map(\.name)
    }

    @Test mutating func ownViewsArePrivateAndGoWithTheirOwner() throws {
        let changes = cluster.state.lastChange.number
        #expect(cluster.apply(put("Mine", of: eva), by: eva).refusal == nil)
        #expect(cluster.state.lastChange.number == changes, "the audit log would show it to admins")
        #expect(cluster.apply(put("All", of: nil), by: sam).refusal == nil)
        #expect(try names(for: eva) == ["Mine", "All"] && names(for: sam) == ["All"])
        for (command, person) in [
            (put("A", of: nil), eva), (put("A", of: eva), bo), (put("A", of: eva), sam),
        ] {
            guard case .forbidden? = cluster.apply(command, by: person).refusal else {
                Issue.record("\(person) was allowed to \(command)")
                continue
            }
        }
        // A shared view's name must not reach the key of an own one.
        let forged = ViewRecord(view: SavedView(name: "eva\nMine"))
        for command in [.removeView(forged), put("Taken", of: nil, replacing: forged.view.name)] {
            #expect(cluster.apply(command, by: sam).refusal != nil)
        }
        cluster.must(.removeUser(eva))
        #expect(try cluster.reloaded().all(ViewRecord.self).map(\.name) == ["All"])
    }

    @Test mutating func aRenameNeedsAFreeNameAndNoRoom() throws {
        for number in 1...SystemLimits.ownViewsMax { cluster.must(put("\(number)", of: eva)) }
        #expect(cluster.apply(put("More", of: eva)).refusal == .tooMany(field: "views", limit: 20))
        #expect(
            cluster.apply(put("1", of: eva, replacing: "2")).refusal
                == .exists(field: "view.name", id: "1")
        )
        #expect(
            cluster.apply(put("1", of: eva), condition: .isNew).refusal
                == .exists(field: "view.name", id: "1")
        )
        cluster.must(put("Z", of: eva, replacing: "2"), put("1", of: bo))
        let renamed = try names(for: eva)
        #expect(renamed.count == 20 && renamed.last == "Z" && !renamed.contains("2"))
    }

    @Test mutating func aViewThatCouldNotBeListedIsRefusedForItsField() {
        let views = [
            ("name", SavedView(name: " ")),
            ("statuses", SavedView(name: "A", statuses: [.deleted])),
            ("queue", SavedView(name: "A", queue: "none")),
            ("assignee", SavedView(name: "A", assignee: "none")),
            ("query", SavedView(name: "A", query: String(repeating: "a", count: 257))),
            ("order", SavedView(name: "A", order: .queue)),
        ]
        for (field, view) in views {
            let refusal = cluster.apply(
                .putView(ViewRecord(person: eva, view: view), renameFrom: "")
            )
            .refusal
            #expect(refusal?.description.contains("view.\(field)") == true, "\(field)")
        }
    }
}
