import CaseClient
import Synchronization
import Translations

extension Ring {
    /// Returns the strip of an incoming phone call. It has no tone, because the phone rings.
    static func call(_ record: Case, _ session: Session, from caller: CallerCases.Caller) -> Ring? {
        guard let call = record.call, !call.isOutbound else { return nil }
        let (t, me) = (session.t, session.me)
        let (name, count) = (caller.name ?? t.customer(of: record), caller.openCases)
        let number = [record.requester.phone, caller.company].filter { !$0.isEmpty && $0 != name }
            .joined(separator: " · ")
        let isOwn = record.assignee == me.name
        // Supervisors see every team's cases, but only their own teams' phones concern them.
        let isTeams = me.teams.contains(record.team) || me.role == .supervisor && me.teams.isEmpty
        let open = Button(label: t("Open", context: "verb"), effect: .open)
        let profile =
            caller.id.map { [Button(label: t("Customer profile"), effect: .profile($0))] } ?? []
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
            return Ring(record: record, title: title, detail: number, buttons: [open] + profile)
        // A colleague may have answered the call of an agent's case, or the other way round.
        case .answered where call.agent == me.name || isOwn && call.agent.isEmpty:
            var ring = Ring(record: record, title: t("On a call with \(name)"), detail: number)
            ring.buttons = [open] + profile
            ring.opensOnce = call.agent == me.name ? call.id : nil
            return ring
        case .answered where isTeams && record.assignee.isEmpty:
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

/// Looks a caller up once for all the desks of one role and the same teams, which see the same cases.
final class CallerCases: Sendable {
    struct Caller: Sendable {
        /// The customer's ID. Nil unless they have a profile or other cases.
        var id: String?
        /// The name in their profile.
        var name: String?
        var company = ""
        /// The number of their other cases that are not resolved, over all channels.
        var openCases = 0
    }

    /// The most calls that are remembered. The cache is cleared when it would exceed this.
    private static let callsMax = 256
    /// Open cases come first in the list, so only a count above this is too low.
    private static let casesMax: UInt32 = 50
    /// The strip must appear while the phone rings, so it goes without a lookup that takes longer.
    private static let timeout = Duration.seconds(2)

    private let client: CaseClient
    private let callers = Mutex<[String: Task<Caller, Never>]>([:])

    init(_ client: CaseClient) { self.client = client }

    /// Returns an empty value unless the case has an incoming call that rings or is answered.
    func caller(of record: Case, _ session: Session) async -> Caller {
        guard let call = record.call, call.state == .ringing || call.state == .answered,
            !call.isOutbound
        else { return Caller() }
        // Staff may correct the customer during the call.
        let customer = "\(record.requester.identity) \(record.requester.name)"
        let key = "\(record.id) \(call.id) \(session.me.role.label) \(session.me.teams) \(customer)"
        let reading = callers.withLock { callers in
            if let known = callers[key] { return known }
            if callers.count >= Self.callsMax { callers.removeAll() }
            let task = Task { await read(record, session) }
            callers[key] = task
            return task
        }
        return await reading.value
    }

    private func read(_ record: Case, _ session: Session) async -> Caller {
        let options = CaseCallOptions(deadline: Self.timeout, token: session.token)
        // A call must ring even if its customer can't be read, so an error only costs the details.
        let found = try? await client.customers.get(
            "\(record.id)",
            pageSize: Self.casesMax,
            options: options
        )
        guard let found else { return Caller() }
        let (customer, others) = (found.customer, found.cases.filter { $0.id != record.id })
        let hasProfile = customer.version > 0
        return Caller(
            id: customer.mayHaveProfile && (hasProfile || !others.isEmpty) ? customer.id : nil,
            name: hasProfile && !customer.name.isEmpty ? customer.name : nil,
            company: customer.company,
            openCases: others.count { $0.status.isLive }
        )
    }
}
