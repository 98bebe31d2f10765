import CCurl
import CaseAPI
import CaseDirectory
import Curl
import FoundationEssentials
import Primitives
import Synchronization
import Translations

/// Signs and sends events. Source: standardwebhooks.com, version 1.0.0.
struct WebhookClient: Sendable {
    /// The most requests to one receiver at a time.
    static let requestsMax = 16
    private static let timeout = Duration.seconds(15)
    /// The time to look a name up when a webhook is saved. It is below a client's wait.
    private static let lookupTime = Duration.milliseconds(1_500)
    /// A longer response is not read to its end. Only its status counts.
    private static let responseBytesMax = 64 << 10
    private static let secretPrefix = "whsec_"

    /// The refusals of the addresses that libcurl wanted to connect to; nil for an allowed one.
    private final class Verdicts: Sendable {
        let all = Mutex<[String?]>([])

        var refusal: String? { all.withLock { $0.contains(nil) ? nil : $0.first ?? nil } }
    }

    let accounts: MailAccounts
    /// Fixed, because open connections are not checked again.
    let allowsPrivate: Bool
    /// A request that has timed out may keep its thread while a name server is silent.
    private let connections = EndpointConnections(requestsMax: 2 * requestsMax)

    init(_ accounts: MailAccounts) {
        self.accounts = accounts
        allowsPrivate = accounts.context.system.machine.state.settings.allowsPrivateWebhooks
    }

    static func newSecret() -> String {
        secretPrefix + Data(ServiceContext.randomBytes(32)).base64EncodedString()
    }

    /// Makes one attempt. `last` is the same event's attempt before, if it had one.
    func send(
        _ event: WebhookEvent,
        to webhook: WebhookRecord,
        after last: WebhookDelivery? = nil
    ) async -> WebhookDelivery {
        let data = event.data ?? WebhookChange()
        var delivery = WebhookDelivery(eventID: event.id, type: event.type, caseID: data.caseIDText)
        (delivery.caseNumber, delivery.attempt) = (data.number, (last?.attempt ?? 0) + 1)
        delivery.refusals = last?.refusals ?? 0
        // A customer without a profile is named by their identity, which no erasure would reach here.
        if data.caseIDText.isEmpty, let id = data.customer?.id, id.hasPrefix(KnownCustomer.idPrefix)
        {
            delivery.customerID = id
        }
        let language = accounts.context.system.machine.state.settings.language
        let body = event.body(as: webhook.format, Language.named(language) ?? .english)
        let verdicts = Verdicts()
        do {
            var request = request(to: webhook.url, body, verdicts)
            request.headers = try await headers(event.id, body, for: webhook)
            let status = try await connections.send(request).status
            // Otherwise any customer could have an event set aside with one long message.
            if status == 413, webhook.format == .json, data.case != nil || data.profile != nil {
                var (short, rest) = (event, data)
                (rest.case, rest.entries, rest.profile, rest.previous) = (nil, [], nil, nil)
                rest.truncated = true
                short.data = rest
                return await send(short, to: webhook, after: last)
            }
            delivery.status = UInt32(clamping: status)
            if delivery.isRefusal { delivery.refusals += 1 }
            if status / 100 != 2 {
                delivery.error =
                    "the receiver answered with HTTP \(status)"
                    + (status / 100 == 3 ? ", and redirects are not followed" : "")
            }
        } catch let error as EndpointError {
            delivery.error = verdicts.refusal.map { "the URL \($0)" } ?? error.description
        } catch {
            delivery.error =
                "no running node can decrypt the signing secret or the header's value: replace them"
        }
        delivery.createdAt = accounts.context.clock.now().rawValue
        return delivery
    }

    /// Says why a URL can't be used, without connecting. A name without an address passes, because it
    /// may get one; each connection is checked anyway.
    func refusal(of url: String) async -> String? {
        let verdicts = Verdicts()
        do {
            _ = try await connections.send(request(to: url, nil, verdicts))
        } catch {
            if error == .unreachable(Curl.reason(CURLE_URL_MALFORMAT)) {
                return "has an invalid host or port"
            }
        }
        return verdicts.refusal
    }

    /// Without a body, no address is permitted.
    private func request(
        to url: String,
        _ body: [UInt8]?,
        _ verdicts: Verdicts
    ) -> EndpointConnections.Request {
        let isLookup = body == nil
        return .init(
            url: url,
            body: body ?? [],
            timeout: isLookup ? Self.lookupTime : Self.timeout,
            responseBytesMax: Self.responseBytesMax
        ) {
            [allowsPrivate] address in
            let refusal = AddressClass(address).refusal(allowsPrivate: allowsPrivate)
            verdicts.all.withLock { $0.append(refusal) }
            return refusal == nil && !isLookup
        }
    }

    private func headers(
        _ id: String,
        _ body: [UInt8],
        for webhook: WebhookRecord
    ) async throws -> [String] {
        // The receiver compares with its machine's clock, from which the cluster's may differ.
        let seconds = Int(Date().timeIntervalSince1970)
        let signed = Array("\(id).\(seconds).".utf8) + body
        var signatures: [String] = []
        for sealed in webhook.signingSecrets(at: accounts.context.clock.now()) {
            let secret = try await accounts.open(sealed)
            let key = Data(base64Encoded: String(secret.dropFirst(Self.secretPrefix.count)))
            let signature = SHA256Digest(authenticating: signed, key: Array(key ?? Data()))
            signatures.append("v1,\(Data(signature.bytes).base64EncodedString())")
        }
        var lines = [
            "user-agent: CaseCluster", "webhook-id: \(id)", "webhook-timestamp: \(seconds)",
            "webhook-signature: \(signatures.joined(separator: " "))",
        ]
        guard !webhook.headerName.isEmpty else { return lines }
        let value = try await accounts.open(webhook.headerValue)
        lines.append("\(webhook.headerName): \(value)")
        return lines
    }
}
