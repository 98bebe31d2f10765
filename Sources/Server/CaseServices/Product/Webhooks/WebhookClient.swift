import CCurl
import CaseAPI
import CaseDirectory
import CaseJSON
import Curl
import FoundationEssentials
import Primitives
import Synchronization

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

    /// Makes one attempt.
    func send(
        _ event: WebhookEvent,
        to webhook: WebhookRecord,
        attempt: UInt32
    ) async -> WebhookDelivery {
        var delivery = WebhookDelivery(
            eventID: event.id,
            type: event.type,
            caseID: event.data.caseIDText,
            attempt: attempt,
            caseNumber: event.data.number
        )
        let shown = webhook.isTextOnly ? .with { $0.text = event.text } : event
        let body = shown.json.bytes
        let verdicts = Verdicts()
        do {
            var request = request(to: webhook.url, body, verdicts)
            request.headers = Self.headers(
                event.id,
                body,
                secret: try await accounts.open(webhook.secret)
            )
            let status = try await connections.send(request).status
            // Otherwise any customer could hold up a shard's events with one long message.
            if status == 413, event.data.record != nil {
                var short = event
                (short.data.record, short.data.entries, short.data.truncated) = (nil, [], true)
                return await send(short, to: webhook, attempt: attempt)
            }
            delivery.status = UInt32(clamping: status)
            if status / 100 != 2 {
                delivery.problem =
                    "the receiver answered with HTTP \(status)"
                    + (status / 100 == 3 ? ", and redirects are not followed" : "")
            }
        } catch let error as EndpointError {
            delivery.problem = verdicts.refusal.map { "the URL \($0)" } ?? error.description
        } catch {
            delivery.problem = "no running node can decrypt the signing secret: replace it"
        }
        delivery.at = accounts.context.clock.now().rawValue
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

    private static func headers(_ id: String, _ body: [UInt8], secret: String) -> [String] {
        // The receiver compares with its machine's clock, from which the cluster's may differ.
        let seconds = Int(Date().timeIntervalSince1970)
        let key = Data(base64Encoded: String(secret.dropFirst(secretPrefix.count))) ?? Data()
        let signature = SHA256Digest(
            authenticating: "\(id).\(seconds).".utf8 + body,
            key: Array(key)
        )
        return [
            "user-agent: CaseCluster", "webhook-id: \(id)", "webhook-timestamp: \(seconds)",
            "webhook-signature: v1,\(Data(signature.bytes).base64EncodedString())",
        ]
    }
}
