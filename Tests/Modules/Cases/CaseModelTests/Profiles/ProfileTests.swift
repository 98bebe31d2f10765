import Primitives
import TestTraits
import Testing

@testable import CaseModel

@Suite(.short) struct ProfileTests {
    private let home = UserID("mailto:ann@home")
    private let work = UserID("mailto:ann@work")
    private let phone = UserID("tel:+4681234567")

    private func run(
        _ actions: ProfileAction...,
        on start: ProfileRecord? = nil
    ) throws(CaseRefusal) -> ProfileRecord {
        var profile =
            start
            ?? ProfileRecord(id: .zero, details: ProfileDetails(name: "Ann"), identities: [home])
        for action in actions {
            let command = ProfileCommand(identity: home, by: UserID("eva"), action: action)
            profile = try profile.applying(command, at: Timestamp(rawValue: 9))
        }
        return profile
    }

    private var merge: ProfileAction {
        .merge(
            ProfileDetails(name: "A. Berg", company: "Bakery", language: "sv"),
            identities: [work, phone],
            notes: [
                ProfileNote(
                    number: 1,
                    text: "theirs",
                    by: UserID("bo"),
                    at: Timestamp(rawValue: 1)
                )
            ]
        )
    }

    @Test func undoRemovesWhatTheMergeAddedAndKeepsLaterChanges() throws {
        let merged = try run(.change(ProfileChange(addNote: "before")), merge)
        #expect(merged.details == ProfileDetails(name: "Ann", company: "Bakery", language: "sv"))
        #expect(merged.identities == [home, work, phone])
        #expect(merged.notes.map(\.text) == ["theirs", "before"])
        let later = ProfileChange(language: "en", addNote: "after")
        let undone = try run(.change(later), .undoMerge(0), on: merged)
        #expect(undone.details == ProfileDetails(name: "Ann", language: "en"))
        #expect(undone.identities == [home] && undone.merges.isEmpty && undone.version == 4)
        #expect(undone.notes.map(\.text) == ["before", "after"])
    }

    @Test func theLastIdentityOfAMergeTakesItsNotesAlong() throws {
        let part = try run(merge, .change(ProfileChange(removeIdentities: [work])))
        #expect(part.notes.count == 1 && part.merges.map(\.identities) == [[phone]])
        let none = try run(.change(ProfileChange(removeIdentities: [phone])), on: part)
        #expect(none.notes.isEmpty && none.merges.isEmpty && none.details.company.isEmpty)
    }

    @Test func aChangeThatChangesNothingKeepsTheProfileAsItIs() throws {
        var change = ProfileChange(name: "Ann B", addIdentities: [work], removeIdentities: [phone])
        change.externalID = "c-1"
        let first = try run(.change(change))
        #expect(first.version == 1 && first.updatedAt.rawValue == 9)
        #expect(try run(.change(change), on: first) == first)
    }

    @Test func theHistoryHasEachChangeAndNoNotesText() throws {
        let change = ProfileChange(name: "Ann B", company: "", addNote: "secret")
        let profile = try run(.change(change), merge, .undoMerge(0))
        #expect(
            profile.history.map { "\($0.field) \($0.from)>\($0.to)" } == [
                "profile >", "name Ann>Ann B", "note >1", "merge >mailto:ann@work",
                "merge >tel:+4681234567", "merge mailto:ann@work>", "merge tel:+4681234567>",
            ]
        )
        #expect(profile.history.allSatisfy { $0.by.rawValue == "eva" && $0.at.rawValue == 9 })
        #expect(try run(.forget([work]), on: profile).formerIdentities == [phone])
    }

    @Test func aFloodOfEditsDoesNotHideWhoAddedAnIdentity() throws {
        var profile = try run(.change(ProfileChange(addIdentities: [work])))
        for number in 0..<ProfileLimits.historyMax {
            profile = try run(.change(ProfileChange(company: "\(number)")), on: profile)
        }
        #expect(profile.history.count == ProfileLimits.historyMax)
        #expect(profile.history.first?.to == work.rawValue)
    }

    @Test func aProfileKeepsOneToSixteenIdentities() throws {
        let noneLeft = CaseRefusal.invalid(field: "remove_identities", reason: "one must remain")
        let leave = ProfileAction.change(ProfileChange(removeIdentities: [home]))
        #expect(throws: noneLeft) { try run(leave) }
        #expect(throws: noneLeft) { try run(merge, leave, .undoMerge(0)) }
        let many = (1...15).map { UserID("visitor:\($0)") }
        let full = try run(.change(ProfileChange(addIdentities: many + many)))
        #expect(throws: CaseRefusal.tooLong(field: "identities", limit: 16)) {
            try run(merge, on: full)
        }
        #expect(throws: CaseRefusal.sameCustomer) { try run(merge, merge) }
    }

    @Test(arguments: [
        ProfileChange(name: "two\nlines"), ProfileChange(language: "swedish"),
        ProfileChange(language: "sv-"), ProfileChange(removeNote: 7),
    ])
    func aBadValueIsRefused(change: ProfileChange) {
        #expect(throws: CaseRefusal.self) { try run(.change(change)) }
    }
}
