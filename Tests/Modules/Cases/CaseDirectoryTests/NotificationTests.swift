import CaseDirectory
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

/// Tests the switch for email notifications, and the interval between two emails.
@Suite(.short) struct NotificationTests {
    private let anna = UserID("anna")
    private var cluster = TestCluster.founded()

    init() {
        var entry = UserRecord.agent("anna")
        entry.email = "anna@example.com"
        cluster.must(.putUser(entry), .putUser(.agent("bo")))
    }

    private func turn(_ isOn: Bool, _ name: String = "anna") -> SystemCommand {
        .setPreferences(UserID(name), Preferences(hasEmailNotifications: isOn))
    }

    @Test mutating func onlyThePersonAndAdminsTurnTheSwitchAndItNeedsAnAddress() {
        #expect(
            cluster.apply(turn(true), by: UserID("bo")).refusal == .forbidden(role: .agent)
        )
        #expect(cluster.apply(turn(true, "bo"), by: UserID("bo")).refusal != nil)
        #expect(cluster.apply(turn(true), by: anna).refusal == nil)
        #expect(cluster.state.notificationRecipients.map(\.mark.through) == [cluster.now])
        #expect(cluster.apply(turn(false), by: TestCluster.admin).refusal == nil)
        #expect(cluster.state.notificationRecipients.isEmpty)
    }

    @Test mutating func intervalSurvivesAReloadAndTheSwitch() throws {
        cluster.must(turn(true), .beginNotification(anna), turn(false), turn(true))
        #expect(try cluster.reloaded() == cluster.state)
        cluster.advance(.seconds(599))
        #expect(cluster.apply(.beginNotification(anna)).refusal != nil)
        cluster.advance(.seconds(1))
        cluster.must(.beginNotification(anna), .removeUser(anna))
        #expect(cluster.apply(.markNotified(anna, through: cluster.now)).refusal != nil)
    }
}
