import CaseClient
import Synchronization
import Translations

extension Ring {
    /// Returns the strip of an incoming phone call. It has no tone, because the phone rings.
    /// `openCases` counts the caller's other cases that are not resolved.
    static func call(_ record: Case, _ session: Session, openCases count: Int) -> Ring? {
        guard let call = record.call, !call.isOutbound else { return nil }
        let (t, me) = (session.t, session.me)
        let name = t.customer(of: record)
        let number = record.requester.phone == name ? "" : record.requester.phone
        let isOwn = record.owner == me.name
        // Supervisors see every team's cases, but only their own teams' phones concern them.
        let isTeams = me.teams.contains(record.team) || me.role == .supervisor && me.teams.isEmpty
        let open = Button(label: t("Open", context: "verb"), effect: .open)
        switch call.state {
        case .ringing where isOwn || isTeams:
            let title =
                count == 0
                ? t("\(name) is calling")
                : t(
                    "\(name) is calling, \(count) open case",
                    "\(name) is calling, \(count) open cases",
                    count: count
                )
            return Ring(record: record, title: title, detail: number, buttons: [open])
        case .answered where isOwn:
            var ring = Ring(record: record, title: t("On a call with \(name)"), detail: number)
            ring.buttons = [open]
            ring.opensOnce = call.agent == me.name ? call.id : nil
            return ring
        case .answered where isTeams && record.owner.isEmpty:
            return Ring(
                record: record,
                title: t("Call from \(name)"),
                detail: call.answeringNumber.isEmpty
                    ? "" : t("Answered at \(call.answeringNumber)"),
                buttons: [Button(label: t("Assign to me"), effect: .take("assign-to-me"))]
            )
        default: return nil
        }
    }
}

/// Counts a caller's open cases once for all the desks on which the call rings.
///
/// The count is the same for everybody who sees the call: the list of a customer's cases has
/// outlines of those in other teams.
final class CallerCases: Sendable {
    /// The most calls that are remembered. The cache is cleared when it would exceed this.
    private static let callsMax = 256
    /// Open cases come first in the list, so only a count above this is too low.
    private static let casesMax: UInt32 = 50
    /// The strip must appear while the phone rings, so it goes without a count that takes longer.
    private static let timeout = Duration.seconds(2)

    private let client: CaseClient
    private let counts = Mutex<[String: Task<Int, Never>]>([:])

    init(_ client: CaseClient) { self.client = client }

    /// Returns the number of the caller's other open cases, or 0 unless the phone rings.
    func count(beside record: Case, _ session: Session) async -> Int {
        guard let call = record.call, call.state == .ringing, !call.isOutbound else { return 0 }
        let key = "\(record.id) \(call.id)"
        let counting = counts.withLock { counts in
            if let known = counts[key] { return known }
            if counts.count >= Self.callsMax { counts.removeAll() }
            let task = Task { await read(beside: record, session) }
            counts[key] = task
            return task
        }
        return await counting.value
    }

    private func read(beside record: Case, _ session: Session) async -> Int {
        let list = ListRequest.with {
            ($0.requester, $0.pageSize) = (record.requester.principal.rawValue, Self.casesMax)
        }
        let options = CaseCallOptions(deadline: Self.timeout, token: session.token)
        let page = try? await client.cases.desk(.with { $0.lists = [list] }, options: options)
        return page?.lists.flatMap(\.cases).count { $0.id != record.id && $0.status.isLive } ?? 0
    }
}
