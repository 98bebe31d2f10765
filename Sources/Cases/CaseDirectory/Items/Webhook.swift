import CaseAPI
import CaseModel
import Primitives

extension WebhookRecord: DirectoryItem {
    package static let kind = DirectoryKind(
        subject: .webhook,
        nameField: "webhook.name",
        plural: "webhooks",
        countMax: SystemLimits.webhooksMax
    )
    package static var table: WritableKeyPath<SystemState, Table<TextKey, Self>> { \.webhookTable }
    package var record: SystemRecord { .webhook(self) }

    /// A chat room's URL is its password. The digest only shows that it has changed.
    package var withoutSecrets: Self {
        var webhook = self
        (webhook.secret, webhook.progress) = ([], WebhookProgress())
        let digest = SHA256Digest(hashing: Array(url.utf8)).description.prefix(6)
        webhook.url = "\(WebAddress(url)?.origin ?? "")/… (\(digest))"
        return webhook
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
        guard state.reader(of: self) != nil || known?.principal.hasSameBytes(as: principal) == true
        else {
            throw .invalid(
                field: "webhook.principal",
                reason: "takes the name of an agent, supervisor, reviewer or AI agent"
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
        if let known {
            (progress, lastSkipped) = (known.progress, known.lastSkipped)
            if secretRenewedAt == .zero {
                (secret, secretRenewedAt) = (known.secret, known.secretRenewedAt)
            }
        }
        // A command without positions was made for a webhook that has been removed since.
        guard progress.positions.count == state.shardCount else {
            throw .notFound(field: "webhook.name", id: name)
        }
    }
}

extension WebhookProgress {
    package static let latestMax = 20
    package static let failingMax = 32
    /// An event that has failed this often, over about seven seconds, is a problem.
    fileprivate static let attemptsOfProblem: UInt32 = 4

    package func eventID(shard: Int, position: UInt64) -> String {
        "evt_\(incarnation)_\(shard)_\(position)"
    }

    /// The shard whose next event the delivery is of. Nil if the webhook has moved on.
    package func shard(heldBy delivery: WebhookDelivery) -> Int? {
        guard
            let shard = delivery.eventID.split(separator: "_").dropFirst(2).first.flatMap({
                Int($0)
            }),
            positions.indices.contains(shard),
            delivery.eventID == eventID(shard: shard, position: positions[shard] &+ 1)
        else { return nil }
        return shard
    }
}

extension SystemState {
    package var webhooks: [WebhookRecord] { webhookTable.sorted }

    package func webhook(_ name: String) -> WebhookRecord? { webhookTable[TextKey(name)] }

    /// The actor whose rights decide what a webhook gets. Nil if its account can no longer read cases.
    package func reader(of webhook: WebhookRecord) -> Actor? {
        guard !webhook.principal.isEmpty else {
            return Actor(id: PrincipalID(""), role: .supervisor)
        }
        return actor(PrincipalID(webhook.principal)).flatMap {
            $0.role.readsCases ? $0 : nil
        }
    }

    /// The reason why a webhook's events wait, unless an admin has paused it.
    package func problem(of webhook: WebhookRecord) -> String? {
        guard !webhook.isPaused else { return nil }
        guard reader(of: webhook) != nil else {
            return
                "its account \(webhook.principal) is removed or may read no cases: choose another"
        }
        return webhook.progress.failing.first { $0.attempt >= WebhookProgress.attemptsOfProblem }?
            .problem
    }

    package var webhookProblems: [Problem] {
        webhooks.compactMap { webhook in
            problem(of: webhook).map { Problem(.webhook, of: webhook.name, $0) }
        }
    }

    /// Positions only rise, so a deposed coordinator's late report does no harm. The exception is the
    /// first report after a restore, which may have shortened the feeds.
    mutating func advance(
        webhook name: String,
        to new: WebhookProgress
    ) throws(SystemRefusal) -> String {
        guard var webhook = webhook(name) else { throw .notFound(field: "name", id: name) }
        var progress = webhook.progress
        if new.positions.count == shardCount, new.incarnation == cluster?.incarnation {
            let isRestored = progress.incarnation != new.incarnation
            progress.incarnation = new.incarnation
            progress.positions = zip(progress.positions, new.positions).map {
                isRestored ? min($0, $1) : max($0, $1)
            }
            progress.failing = new.failing.prefix(WebhookProgress.failingMax).filter {
                progress.shard(heldBy: $0) != nil
            }
        }
        progress.latest = Array((new.latest + progress.latest).prefix(WebhookProgress.latestMax))
        webhook.progress = progress
        store(webhook.record)
        return name
    }

    mutating func skip(event id: String, ofWebhook name: String) throws(SystemRefusal) -> String {
        guard var webhook = webhook(name) else { throw .notFound(field: "name", id: name) }
        guard
            let index = webhook.progress.failing.firstIndex(where: {
                $0.eventID.hasSameBytes(as: id)
            }),
            let shard = webhook.progress.shard(heldBy: webhook.progress.failing[index])
        else { throw .notFound(field: "event_id", id: "failing event with this ID") }
        webhook.progress.failing.remove(at: index)
        webhook.progress.positions[shard] += 1
        webhook.lastSkipped = id
        store(webhook.record)
        return name
    }
}
