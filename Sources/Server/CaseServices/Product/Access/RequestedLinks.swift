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

/// A sign-in link that somebody has asked for. It works only together with the secret that the
/// asking browser keeps, so a mail scanner can neither use it nor use it up.
enum RequestedLink {
    static let prefix = "ccm_"
    static let lifetime = TimeSpan.seconds(600)
    static let browserSecretBytes = 32...128

    /// Makes the secret of a staff link. It has the length that `LinkSecrets` expects of a link.
    static func makeSecret() -> String { prefix + PageToken.encode(ServiceContext.randomBytes(60)) }

    /// The one-time token that a staff link and a browser's secret make together.
    static func token(_ secret: String, browserSecret: String) -> TokenSecret {
        TokenSecret(text: secret).derived(" \(browserSecret)")
    }
}

/// Sends the links that people ask for, within limits that keep strangers from flooding an inbox or
/// harming the company's reputation as a sender.
///
/// The hourly limits are counted in the shards, so they hold for the cluster. Each node checks them
/// in memory first, so that a flood causes no replicated writes.
final class RequestedLinks: Sendable {
    /// Each kind of recipient has its own limit, so that a flood of one kind locks no other out.
    private enum Audience: String { case staff, customers, strangers }

    static let perAddressPerHour = 3
    /// The limit for all staff together is this plus one for each staff address.
    static let staffPerHour = 100
    /// The limit for all addresses that have a case.
    static let customersPerHour = 300
    /// The limit for all addresses that have never written.
    static let strangersPerHour = 30
    /// The most requests in progress, for staff and for customers each. Further ones are dropped.
    private static let inFlightMax = 64
    private static let hourSeconds = 3_600

    private let emails: SignInEmails
    private let log: RateLimitedLogger
    private let rates = CallRates(burstSeconds: Int64(hourSeconds))
    private let inFlight = Mutex<[Bool: Int]>([:])

    private var context: ServiceContext { emails.accounts.context }

    init(emails: SignInEmails, log: RateLimitedLogger) { (self.emails, self.log) = (emails, log) }

    /// Starts the work for a request whose address is `contact`, as `mailto:…`. Returns at once.
    func start(_ request: RequestLinkRequest, contact: String) {
        let isForCustomer = request.forCustomer
        let hasCapacity = inFlight.withLock { counts in
            guard counts[isForCustomer, default: 0] < Self.inFlightMax else { return false }
            counts[isForCustomer, default: 0] += 1
            return true
        }
        guard hasCapacity else { return log.notice("too many sign-in links are requested at once") }
        Task {
            defer { inFlight.withLock { $0[isForCustomer, default: 1] -= 1 } }
            do {
                try await send(request, to: contact)
            } catch {
                log.notice("failed to make a sign-in link", metadata: ["reason": "\(error)"])
            }
        }
    }

    private func send(_ request: RequestLinkRequest, to contact: String) async throws {
        let state = context.system.machine.state
        guard state.linkObstacle == nil,
            state.reader(ofEmail: request.email) == nil,
            state.reader(ofEmail: OutgoingMail.ascii(request.email)) == nil
        else { return }
        let link =
            try await request.forCustomer
            ? customerLink(request, contact, state) : staffLink(request, state)
        guard let link, let address = ContactURI.address(in: contact) else { return }
        _ = await emails.send(
            request.forCustomer ? .customerLink : .staffLink,
            link: state.settings.deskAddress + link,
            to: address,
            language: request.language
        )
    }

    /// Returns the link's path and secret, or nil if no link is to be sent.
    private func staffLink(
        _ request: RequestLinkRequest,
        _ state: SystemState
    ) async throws -> String? {
        let limit = Self.staffPerHour + state.staffEmailCount
        guard let person = state.staff(withEmail: request.email),
            try await admits(request.email, of: .staff, perHour: limit)
        else { return nil }
        let secret = RequestedLink.makeSecret()
        let token = RequestedLink.token(secret, browserSecret: request.browserSecret)
        try await context.proposeSystem(
            .issueToken(
                token.signIn(person.id, until: context.clock.now() + RequestedLink.lifetime)
            )
        )
        return "/signin#\(secret)"
    }

    private func customerLink(
        _ request: RequestLinkRequest,
        _ contact: String,
        _ state: SystemState
    ) async throws -> String? {
        let link = CustomerAccess(
            contact: contact,
            expiresAt: context.clock.now() + RequestedLink.lifetime,
            browser: TokenSecret(text: request.browserSecret).hash
        )
        let query = try context.query(ListRequest(), link.actor(in: state))
        let isKnown = try await context.queryAll(CountCases([query])).joined().contains { $0 > 0 }
        let isAdmitted = try await admits(
            request.email,
            of: isKnown ? .customers : .strangers,
            perHour: isKnown ? Self.customersPerHour : Self.strangersPerHour
        )
        return isAdmitted ? "/my/signin#\(link.token(context.seal))" : nil
    }

    /// Counts one link for the address, then for its audience. In this order, requests for one
    /// address can't use up everybody's limit.
    private func admits(
        _ address: String,
        of audience: Audience,
        perHour limit: Int
    ) async throws -> Bool {
        // Many Unicode spellings of a domain reach one inbox. The audience is part of the name, so
        // that requests on the customers' page can't lock a teammate out.
        let inbox = ContactURI.mail(OutgoingMail.ascii(address)) ?? address
        let contact = "\(audience) \(audience == .staff ? inbox : ContactURI.quotaName(inbox))"
        guard admitsHere(contact, perHour: Self.perAddressPerHour) else {
            if audience == .staff {
                log.notice("a teammate's address has reached its limit of sign-in links")
            }
            return false
        }
        if admitsHere(audience.rawValue, perHour: limit) {
            guard try await admitsInCluster(contact, perHour: Self.perAddressPerHour) else {
                return false
            }
            if try await admitsInCluster(audience.rawValue, perHour: limit) { return true }
        }
        log.notice("reached the hourly limit of sign-in links", metadata: ["for": "\(audience)"])
        return false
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
