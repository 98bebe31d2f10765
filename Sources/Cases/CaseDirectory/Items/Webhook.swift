import CaseAPI
import CaseModel
import Primitives

extension WebhookRecord: RenamableItem {
    package static let directoryKind = DirectoryKind(
        subject: .webhook,
        plural: "webhooks",
        countMax: SystemLimits.webhooksMax,
        isRestorable: false
    )

    /// A chat room's URL is its password. The digest only shows that it has changed.
    package var withoutSecrets: Self {
        var webhook = self
        (webhook.secret, webhook.formerSecret, webhook.headerValue) = ([], [], [])
        (webhook.progress, webhook.serial) = (WebhookProgress(), 0)
        let digest = SHA256Digest(hashing: Array(url.utf8)).description.prefix(6)
        webhook.url = "\(WebAddress(url)?.origin ?? "")/… (\(digest))"
        return webhook
    }

    /// True if a trigger may notify the webhook. An admin decides that, and supervisors write triggers.
    package var takesTriggers: Bool {
        events.isEmpty || events.contains(WebhookEventType.triggered.rawValue)
    }

    package func referrer(in state: SystemState) -> String? {
        state.trigger { $0.webhook.hasSameBytes(as: name) }
    }

    package func references(renamedTo newName: String, in state: SystemState) -> [SystemRecord] {
        state.triggerRows(with: \.webhook, name, renamedTo: newName)
    }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard !name.isEmpty else { throw .invalid(field: "webhook.name", reason: "is required") }
        try IDText.checkTitle(name, field: "webhook.name")
        guard WebAddress(url) != nil else {
            throw .invalid(
                field: "webhook.url",
                reason: "takes a URL such as https://crm.example.com/events"
            )
        }
        let known = state.webhook(name)
        guard state.reader(of: self) != nil || known?.user.hasSameBytes(as: user) == true
        else {
            throw .invalid(
                field: "webhook.user",
                reason: "takes the name of an integration, agent, supervisor, reviewer or AI agent"
            )
        }
        let types = WebhookEventType.allCases.map(\.rawValue)
        guard events.allSatisfy({ types.contains(where: $0.hasSameBytes) }) else {
            throw .invalid(
                field: "webhook.events",
                reason: "takes \(types.joined(separator: ", "))"
            )
        }
        events = types.filter(events.contains)
        if !takesTriggers, let trigger = referrer(in: state) {
            let reason = "must include case.triggered, because \(trigger) notifies the webhook"
            throw .invalid(field: "webhook.events", reason: reason)
        }
        try validateHeader(replacing: known)
        serial = known?.serial ?? state.directoryVersion + 1
        if let known {
            (progress, lastSkipped) = (known.progress, known.lastSkipped)
            if secretRenewedAt == .zero {
                (secret, secretRenewedAt) = (known.secret, known.secretRenewedAt)
                formerSecret = known.formerSecret
            }
        }
        // A command without positions was made for a webhook that has been removed since.
        guard progress.positions.count == state.shardCount else {
            throw .notFound(field: "webhook.name", id: name)
        }
    }

    /// The headers that carry the request or its signature.
    private static let reservedHeaders = [
        "connection", "content-encoding", "content-length", "content-type", "expect", "host",
        "keep-alive", "te", "trailer", "transfer-encoding", "upgrade", "user-agent", "webhook-id",
        "webhook-signature", "webhook-timestamp",
    ]

    /// True if the header may keep the value that `known` has. Otherwise an admin who may not read
    /// the value could have it sent to a server of their own.
    package func mayKeepHeader(of known: WebhookRecord) -> Bool {
        headerName.lowercased() == known.headerName.lowercased()
            && WebAddress(url)?.origin == WebAddress(known.url)?.origin
    }

    private mutating func validateHeader(replacing known: Self?) throws(SystemRefusal) {
        let isToken = headerName.utf8.allSatisfy {
            (0x61...0x7A).contains($0 | 0x20) || (0x30...0x39).contains($0)
                || "-_".utf8.contains($0)
        }
        guard isToken, !Self.reservedHeaders.contains(headerName.lowercased()) else {
            throw .invalid(
                field: "webhook.header_name",
                reason:
                    "takes a name such as Authorization, which the request does not have already"
            )
        }
        if headerName.isEmpty {
            guard headerValue.isEmpty else {
                throw .invalid(field: "webhook.header_name", reason: "is required")
            }
            headerUpdatedAt = .zero
        } else if headerValue.isEmpty {
            guard let known, mayKeepHeader(of: known) else {
                throw .invalid(
                    field: "webhook.header_value",
                    reason: "must be given for a new header, and again if the URL gets another host"
                )
            }
            (headerValue, headerUpdatedAt) = (known.headerValue, known.headerUpdatedAt)
        }
    }

    /// The encrypted secrets that sign a request. The replaced one gives the receiver a day to change.
    package func signingSecrets(at time: Timestamp) -> [[UInt8]] {
        let isRecent = !formerSecret.isEmpty && time < secretRenewedAt + TimeSpan.days(1)
        return isRecent ? [secret, formerSecret] : [secret]
    }
}

extension WebhookDelivery {
    /// The shard and the position in its feed that the event's ID names. Nil for a test.
    package var source: (shard: Int, position: UInt64)? {
        let parts = eventID.split(separator: "_")
        guard parts.count == 4, let shard = Int(parts[2]), let position = UInt64(parts[3]) else {
            return nil
        }
        return (shard, position)
    }
}

extension WebhookProgress {
    package static let latestMax = 20
    package static let failingMax = 32
    /// With this many events set aside, the receiver is broken, and later events wait for its repair.
    package static let setAsideMax = 100
    /// An event that has failed this often, over about seven seconds, is a problem.
    fileprivate static let attemptsOfProblem: UInt32 = 4

    /// Positions only rise, so a deposed coordinator's late report does no harm. The exception is the
    /// first report after a restore, which may have shortened the feeds.
    fileprivate mutating func move(to new: WebhookProgress) {
        let isRestored = incarnation != new.incarnation
        incarnation = new.incarnation
        positions = zip(positions, new.positions).map { isRestored ? min($0, $1) : max($0, $1) }
    }

    package func eventID(shard: Int, position: UInt64) -> String {
        "evt_\(incarnation)_\(shard)_\(position)"
    }

    /// The shard whose next event the delivery is of. Nil if the webhook has moved on.
    package func shard(heldBy delivery: WebhookDelivery) -> Int? {
        guard let shard = delivery.source?.shard, positions.indices.contains(shard),
            delivery.eventID == eventID(shard: shard, position: positions[shard] &+ 1)
        else { return nil }
        return shard
    }

    /// True if the position of the event's shard has reached the event.
    package func hasPassed(_ delivery: WebhookDelivery) -> Bool {
        guard let source = delivery.source, positions.indices.contains(source.shard) else {
            return false
        }
        return source.position <= positions[source.shard]
    }
}

extension SystemState {
    package var webhooks: [WebhookRecord] { webhookTable.sorted }

    package func webhook(_ name: String) -> WebhookRecord? { webhookTable[TextKey(name)] }

    /// The actor whose rights decide what a webhook gets. Nil if its user can no longer read cases.
    package func reader(of webhook: WebhookRecord) -> Actor? {
        guard !webhook.user.isEmpty else {
            return Actor(id: UserID(""), role: .supervisor)
        }
        return actor(UserID(webhook.user)).flatMap {
            $0.role.readsCases ? $0 : nil
        }
    }

    /// The reason why a webhook's events wait, unless an admin has paused it.
    package func problem(of webhook: WebhookRecord) -> String? {
        guard !webhook.isPaused else { return nil }
        guard reader(of: webhook) != nil else {
            return
                "its user \(webhook.user) is removed or may read no cases: choose another"
        }
        return webhook.progress.failing.first { $0.attempt >= WebhookProgress.attemptsOfProblem }?
            .error
    }

    package var webhookProblems: [Problem] {
        webhooks.compactMap { webhook in
            if let reason = problem(of: webhook) {
                return Problem(.webhook, of: webhook.name, reason)
            }
            guard !webhook.isPaused, let last = webhook.progress.setAside.last else { return nil }
            let reason = "\(webhook.progress.setAside.count) set aside: \(last.error)"
            return Problem(.webhookSetAside, of: webhook.name, reason)
        }
    }

    /// The positions up to which triggers have answered the feeds.
    package var triggerProgress: WebhookProgress {
        savedTriggerProgress
            ?? WebhookProgress(
                incarnation: cluster?.incarnation ?? 0,
                positions: shardMap.map { _ in 0 }
            )
    }

    mutating func advanceTriggers(to new: WebhookProgress) -> String {
        guard new.positions.count == shardCount, new.incarnation == cluster?.incarnation else {
            return ""
        }
        var progress = triggerProgress
        progress.move(to: new)
        store(.triggerProgress(progress))
        return ""
    }

    mutating func advance(
        webhook name: String,
        to new: WebhookProgress
    ) throws(SystemRefusal) -> String {
        guard var webhook = webhook(name) else { throw .notFound(field: "name", id: name) }
        var progress = webhook.progress
        if new.positions.count == shardCount, new.incarnation == cluster?.incarnation {
            // An event that the positions had passed before has been resent or skipped since.
            let added = new.setAside.filter { !progress.hasPassed($0) }
            progress.move(to: new)
            progress.failing = new.failing.prefix(WebhookProgress.failingMax).filter {
                progress.shard(heldBy: $0) != nil
            }
            // After a restore, the positions may have fallen below an event.
            progress.setAside = (progress.setAside + added).filter { progress.hasPassed($0) }
            progress.overtakes = new.overtakes
        } else if new.positions.isEmpty {
            progress.setAside = progress.setAside.filter { !new.settled.contains($0.eventID) }.map {
                old in new.latest.first { $0.eventID == old.eventID } ?? old
            }
        }
        progress.latest = Array((new.latest + progress.latest).prefix(WebhookProgress.latestMax))
        webhook.progress = progress
        store(webhook.record)
        return name
    }

    mutating func skip(event id: String, ofWebhook name: String) throws(SystemRefusal) -> String {
        guard var webhook = webhook(name) else { throw .notFound(field: "name", id: name) }
        var progress = webhook.progress
        if let index = progress.setAside.firstIndex(where: { $0.eventID.hasSameBytes(as: id) }) {
            progress.setAside.remove(at: index)
        } else {
            guard
                let index = progress.failing.firstIndex(where: { $0.eventID.hasSameBytes(as: id) }),
                let shard = progress.shard(heldBy: progress.failing[index])
            else {
                throw .notFound(field: "event_id", id: "failing or set-aside event with this ID")
            }
            progress.failing.remove(at: index)
            progress.positions[shard] += 1
        }
        webhook.progress = progress
        webhook.lastSkipped = id
        store(webhook.record)
        return name
    }
}
