import CaseClient
import Foundation

/// Shows an admin how up to date the backup is, and when a restore was last tested.
struct BackupPage {
    /// The page reports a problem if the backup lags behind the cluster by more than this many
    /// seconds.
    private static let lagSecondsMax = 60.0

    let session: Session
    let status: BackupStatus
    private var phrases: Phrases { session.phrases }

    var html: HTML {
        let title = phrases("Backup", "Säkerhetskopia")
        return Frame.page(
            phrases,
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
        <section>\(Frame.alert(phrases("There is no backup. A mistake or a lost machine room can't be undone.", "Det finns ingen säkerhetskopia. Ett misstag eller en förlorad serverhall går inte att ångra.")))
        <p>\(phrases("Start one in a terminal:", "Starta en i en terminal:")) <code>casectl backup create s3://BUCKET/FOLDER --key-file backup.key</code></p></section>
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
            : #"<p class="soon">\#(phrases("Some times can't be restored before:", "Vissa tidpunkter kan inte återställas före:")) \#(Frame.time(doubtful))</p>"#
        let times: HTML =
            status.restorableUntilMs == 0
            ? .nothing
            : "<p>\(phrases("Earliest time to restore:", "Tidigaste tidpunkt att återställa:")) \(Frame.time(status.restorableFromMs))<br>\(phrases("Latest:", "Senaste:")) \(Frame.time(status.restorableUntilMs))</p>"
        return """
            <section><h2>\(location)</h2><p class="soft">\(status.encrypted ? phrases("Encrypted", "Krypterad") : phrases("Not encrypted", "Inte krypterad"))</p>\(times)\(gap)
            \(Frame.alert(isBehind ? phrases("The latest changes are not in the backup.", "De senaste ändringarna finns inte i säkerhetskopian.") : ""))
            \(status.problems.map { Frame.alert("\(phrases("Node", "Nod")) \($0.node): \($0.reason)") })</section>
            """
    }

    private var drill: HTML {
        let last: HTML =
            status.verifiedAtMs == 0
            ? "\(phrases("No drill has passed yet.", "Ingen övning har lyckats än."))"
            : "\(phrases("Last passed:", "Senast lyckad:")) \(Frame.time(status.verifiedAtMs))"
        let failure =
            status.drill.problem.isEmpty
            ? ""
            : "\(phrases("The last drill failed:", "Den senaste övningen misslyckades:")) \(status.drill.problem)"
        return """
            <section><h2>\(phrases("Drill", "Övning"))</h2><p class="soft">\(phrases("Once a week the backup is restored on trial, and every case in it is checked.", "En gång i veckan provåterställs säkerhetskopian, och varje ärende i den kontrolleras."))</p>
            <p>\(last)</p>\(Frame.alert(failure))<form method="post" action="/backup" data-plain \(status.isDrilling ? "data-poll" : "")>\(Frame.hidden("step", status.isDrilling ? "wait" : "start"))
            <button>\(status.isDrilling ? phrases("Checking …", "Kontrollerar …") : phrases("Run a drill now", "Öva nu"))</button></form></section>
            """
    }
}
