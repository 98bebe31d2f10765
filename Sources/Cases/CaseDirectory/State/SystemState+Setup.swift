import CaseAPI
import CaseModel
import Primitives

extension SystemState {
    /// The steps of the setup checklist that are done. Scans all users.
    ///
    /// Nil if an admin has dismissed the checklist.
    package var setupProgress: SetupProgress? {
        guard settings.showsChecklist else { return nil }
        let queues = self.queues
        let services = [settings.rules.service] + queues.map { rules(of: $0).service }
        return .with { done in
            done.mailbox = mailContext != nil
            done.signature =
                !(settings.signature + settings.senderName).isEmpty
                || queues.contains { !$0.signature.isEmpty }
            done.publicURL = !settings.publicURL.isEmpty
            done.businessHours = services.contains { !$0.hours.week.isEmpty }
            done.sla = services.contains { !$0.levels.isEmpty }
            // The account of an API token has no team, and is no teammate.
            done.teammates =
                userTable.count { $0.role.isPerson && ($0.isAdmin || !$0.teams.isEmpty) } > 1
            done.backup = backup != nil
            done.chat = widgetTable.count { !$0.definition.sites.isEmpty } > 0
            done.form = widgetTable.count > 0
            done.articles = articleTable.count { $0.isPublic && !$0.isSample } > 0
        }
    }
}
