import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import HTTP2Server
import HTTP2Transport
import Mail
import Primitives
import ShardRuntime
import Synchronization

/// Sends the sign-in links that people ask for, within limits that keep strangers from flooding an
/// inbox or harming the company's reputation as a sender.
///
/// No request keeps anybody out. An address that has reached its limit has valid links in its
/// inbox, and only addresses that have never written share a limit.
///
/// The hourly limits are counted in the shards, so they hold for the cluster. Each node checks them
/// in memory first, so that a flood causes no replicated writes.
final class RequestedLinks: Sendable {
    /// A link outlasts the wait for the next: the cluster's hour, and 20 minutes for a node's
    /// count.
    private static let lifetime = TimeSpan.seconds(2 * 3_600)
    private static let perAddressPerHour = 3
    /// The limit for all addresses that have never written.
    private static let newcomersPerHour = 30
    /// Above that limit, this many networks an hour still get one such link each.
    private static let reservePerHour = 300
    /// The most customers' requests that one network may have in progress.
    private static let inFlightPerNetworkMax = 32
    /// While this many networks have requests in progress, each may have only one.
    private static let busyNetworksMax = 32
    private static let hourSeconds = 3_600

    private let emails: SignInEmails
    private let log: RateLimitedLogger
    private let rates = CallRates(burstSeconds: Int64(hourSeconds))
    private let inFlight = Mutex<[String: Int]>([:])

    private var context: ServiceContext { emails.accounts.context }

    init(emails: SignInEmails, log: RateLimitedLogger) { (self.emails, self.log) = (emails, log) }

    /// Starts the work for a request whose address is `contact`, as `mailto:…`. Returns at once.
    /// - Throws: `rateLimited` if `network` has too many customers' requests in progress.
    func start(_ request: RequestLinkRequest, contact: String, from network: String) throws {
        let state = context.system.machine.state
        guard state.linkNotSentReason == nil,
            state.reader(ofEmail: request.email) == nil,
            state.reader(ofEmail: OutgoingMail.ascii(request.email)) == nil
        else { return }
        guard request.forCustomer else {
            // The limit of each address bounds the work for staff.
            guard !state.requiresSingleSignOn, let person = state.staff(withEmail: request.email),
                admitsHere("staff \(contact)", perHour: Self.perAddressPerHour)
            else { return }
            Task { await send(request, to: contact) { try await staffLink(person.id, contact) } }
            return
        }
        let hasCapacity = inFlight.withLock { counts in
            let limit = counts.count < Self.busyNetworksMax ? Self.inFlightPerNetworkMax : 1
            guard counts[network, default: 0] < limit else { return false }
            counts[network, default: 0] += 1
            return true
        }
        guard hasCapacity else { throw WireError.rateLimited(retryAfterMilliseconds: 200) }
        Task {
            await send(request, to: contact) { try await customerLink(contact, from: network) }
            inFlight.withLock { counts in
                let rest = counts[network, default: 1] - 1
                counts[network] = rest > 0 ? rest : nil
            }
        }
    }

    /// `makeLink` returns the link's path and secret, or nil if no link is to be sent.
    private func send(
        _ request: RequestLinkRequest,
        to contact: String,
        _ makeLink: () async throws -> String?
    ) async {
        do {
            guard let link = try await makeLink(), let address = ContactURI.address(in: contact)
            else { return }
            _ = await emails.send(
                request.forCustomer ? .customerLink : .staffLink,
                link: context.system.machine.state.settings.publicURL + link,
                to: address,
                language: request.language
            )
        } catch {
            log.notice("failed to make a sign-in link", metadata: ["reason": "\(error)"])
        }
    }

    private func staffLink(_ person: UserID, _ contact: String) async throws -> String? {
        guard try await admitsInCluster("staff \(contact)", perHour: Self.perAddressPerHour) else {
            return nil
        }
        let token = TokenSecret.make()
        try await context.proposeSystem(
            .issueToken(token.signIn(person, until: context.clock.now() + Self.lifetime))
        )
        return "/signin#\(token.text)"
    }

    private func customerLink(_ contact: String, from network: String) async throws -> String? {
        let (state, now) = (context.system.machine.state, context.clock.now())
        let link = SealedToken.signInLink(for: contact, until: now + Self.lifetime, state)
        let actor = link.signedIn(at: now, state).actor(in: state)
        let query = try context.query(ListRequest(), actor)
        let hasCases = try await context.queryAll(CountCases([query])).joined().contains { $0 > 0 }
        // The shared limits come first: an address must be charged only for links that it gets.
        if !hasCases, state.user(actor.id) == nil {
            guard try await admitsNewcomer(from: network) else { return nil }
        }
        guard try await admitsSpelling(contact, from: network),
            try await admits("customer \(contact)", perHour: Self.perAddressPerHour)
        else { return nil }
        return "/my/signin#\(link.text(context.tokenSeal))"
    }

    /// The spellings of an address reach one inbox, but their links open other accounts. They share
    /// a limit, above which each network still gets one link.
    private func admitsSpelling(_ contact: String, from network: String) async throws -> Bool {
        let inbox = ContactURI.inbox(contact)
        if inbox == contact { return true }
        if try await admits("spellings of \(inbox)", perHour: Self.perAddressPerHour) {
            return true
        }
        return try await admits("spellings from \(network)", perHour: 1)
    }

    private func admitsNewcomer(from network: String) async throws -> Bool {
        if try await admits("newcomers", perHour: Self.newcomersPerHour) { return true }
        log.notice("reached the hourly limit of sign-in links for addresses without a case")
        guard try await admits("network \(network)", perHour: 1) else { return false }
        return try await admits("reserve", perHour: Self.reservePerHour)
    }

    private func admits(_ name: String, perHour limit: Int) async throws -> Bool {
        guard admitsHere(name, perHour: limit) else { return false }
        return try await admitsInCluster(name, perHour: limit)
    }

    private func admitsHere(_ name: String, perHour limit: Int) -> Bool {
        let (cost, now) = (Int64(Self.hourSeconds), context.clock.now().rawValue * 1_000_000)
        return rates.take(name, cost: cost, perSecond: Int64(limit), now: now) == nil
    }

    private func admitsInCluster(_ name: String, perHour limit: Int) async throws -> Bool {
        let name = "sign-in \(name)"
        let take = ShardRequest.allowAutomatic(address: name, perHour: UInt32(limit))
        return try await context.propose(take, to: context.shard(counting: name))
            == .success(.granted)
    }
}

extension ServiceContext {
    /// Returns the shard that keeps the cluster's count or record of `name`.
    func shard(counting name: String) -> GroupRoute<ShardMachine> {
        shards[Int(TokenSecret(text: name).hash.prefix64 % UInt64(shards.count))]
    }
}
