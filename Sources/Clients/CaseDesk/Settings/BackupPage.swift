import CaseClient
import Foundation
import Translations

/// Shows an admin how up to date the backup is, and when a restore was last tested.
struct BackupPage {
    /// The page reports a problem if the backup lags behind the cluster by more than this many
    /// seconds.
    private static let lagSecondsMax = 60.0

    let session: Session
    let status: BackupStatus
    private var t: Language { session.t }

    var html: HTML {
        let title = t("Backup")
        return Frame.page(
            t,
            in: .settings,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .backup).body(
                title,
                #"<main class="page narrow"><header><h1>\#(title)</h1></header>\#(status.target.map { [extent(at: $0.location), drill] } ?? [advice])</main>"#
            )
        )
    }

    private var advice: HTML {
        """
        <section>\(Frame.alert(t("There is no backup. A mistake or a lost machine room can't be undone.")))
        <p>\(t("Start one in a terminal:")) <code>casectl backup create s3://BUCKET/FOLDER --key-file backup.key</code></p></section>
        """
    }

    private func extent(at location: String) -> HTML {
        let isBehind =
            session.now.timeIntervalSince1970 - Double(status.restorableUntilMs) / 1_000
            > Self.lagSecondsMax
        let doubtful = max(status.gapUntilMs, status.damagedBeforeMs)
        let gap: HTML =
            doubtful == 0
            ? .nothing
            : #"<p class="soon">\#(t("Some times can't be restored before:")) \#(Frame.time(doubtful))</p>"#
        let times: HTML =
            status.restorableUntilMs == 0
            ? .nothing
            : "<p>\(t("Earliest time to restore:")) \(Frame.time(status.restorableFromMs))<br>\(t("Latest:")) \(Frame.time(status.restorableUntilMs))</p>"
        return """
            <section><h2>\(location)</h2><p class="soft">\(status.encrypted ? t("Encrypted") : t("Not encrypted"))</p>\(times)\(gap)
            \(Frame.alert(isBehind ? t("The latest changes are not in the backup.") : ""))
            \(status.problems.map { Frame.alert("\(t("Node")) \($0.node): \($0.reason)") })</section>
            """
    }

    private var drill: HTML {
        let last: HTML =
            status.verifiedAtMs == 0
            ? "\(t("No drill has passed yet."))"
            : "\(t("Last passed:")) \(Frame.time(status.verifiedAtMs))"
        let failure =
            status.drill.problem.isEmpty
            ? ""
            : "\(t("The last drill failed:")) \(status.drill.problem)"
        return """
            <section><h2>\(t("Drill"))</h2><p class="soft">\(t("Once a week the backup is restored on trial, and every case in it is checked."))</p>
            <p>\(last)</p>\(Frame.alert(failure))<form method="post" action="/backup" data-plain \(status.isDrilling ? "data-poll" : "")>\(Frame.hidden("step", status.isDrilling ? "wait" : "start"))
            <button>\(status.isDrilling ? t("Checking …") : t("Run a drill now"))</button></form></section>
            """
    }
}
