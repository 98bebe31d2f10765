import CaseAPI
import CaseDirectory
import CaseModel
import Mail
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Directory`, which manages users, teams, queues and tokens. Every
/// change is a system group command.
struct DirectoryService: Sendable {
    static let name = "casecluster.v1.Directory"
    /// The default lifetime of a single-use sign-in token.
    private static let signInLifetime = "7d"

    let context: ServiceContext
    let assignments: Assignments

    func register(in router: inout RPCRouter) {
        registerServedItems(in: &router)
        registerViews(in: &router)
        context.change(&router, DirectoryMethods.putUser, putUser)
        remove(&router, DirectoryMethods.removeUser) { .removeUser(UserID($0)) }
        put(&router, DirectoryMethods.putTeam) { (team: Team) throws(WireError) -> TeamRecord in
            TeamRecord(id: TeamID(try named(team.name, "team.name")), title: team.displayName)
        }
        remove(&router, DirectoryMethods.removeTeam, .team)
        context.serve(&router, DirectoryMethods.putQueue, putQueue)
        context.serve(&router, DirectoryMethods.removeQueue, removeQueue)
        remove(&router, DirectoryMethods.revokeToken) { .revokeToken($0) }
        context.change(&router, DirectoryMethods.setPresence, setPresence)
        context.change(&router, DirectoryMethods.setPreferences, setPreferences)
        context.change(&router, DirectoryMethods.issueToken, issueToken)
        context.change(&router, DirectoryMethods.setLogo, setLogo)
        context.change(&router, DirectoryMethods.rotateTokenKey, rotateTokenKey)
        router.unary(DirectoryMethods.heartbeat) { [context] request, reply in
            context.answering(reply) { actor throws(WireError) in
                guard actor.role.isStaff else { throw .forbidden(actor.role, needs: "staff") }
                do throws(RequestError) {
                    let isTyping = !request.caseIDText.isEmpty
                    let id = isTyping ? try CaseID(field: "case_id", request.caseIDText) : nil
                    context.presence.acted(actor, on: id)
                } catch { throw WireError(error) }
                reply.complete(HeartbeatResponse())
            }
        }
        router.unary(DirectoryMethods.signIn, calling: signIn)
        router.unary(DirectoryMethods.signOut, calling: signOut)
        router.unary(DirectoryMethods.me) { [context] _, reply in
            context.answering(reply) { actor throws(WireError) in
                let state = context.system.machine.version.state
                guard let only = actor.onlyCase else {
                    // A customer who has proved an address need not be in the directory.
                    let customer = ContactURI.address(in: actor.id.rawValue).map { _ in
                        UserRecord(
                            id: actor.id,
                            role: .requester,
                            contacts: [actor.id.rawValue]
                        )
                    }
                    guard let me = state.user(actor.id) ?? customer else {
                        throw .unauthenticated
                    }
                    var answer = User(me, state, context.presence)
                    answer.company =
                        me.role == .requester ? state.companyName : state.settings.companyName
                    if me.role == .requester { answer.brand = state.brand }
                    answer.restoreStage = state.restoreStage
                    if me.isAdmin { answer.setup = state.setupProgress }
                    if me.role != .requester {
                        answer.problems = context.problems(forAdmin: me.isAdmin)
                    }
                    answer.draftKey = .init(context.seal.draftKey(of: me.id))
                    return complete(reply, with: answer)
                }
                reply.complete(
                    User.with {
                        $0.name = actor.id.rawValue
                        $0.role = .requester
                        $0.onlyCase = only.description
                        // A session opened through a link in an email gets its own key for encrypting
                        // drafts. It cannot decrypt the drafts of the customer's regular sessions.
                        let reader = UserID("\(actor.id.rawValue) \(only)")
                        $0.draftKey = .init(context.seal.draftKey(of: reader))
                        ($0.company, $0.brand) = (state.companyName, state.brand)
                    }
                )
            }
        }
        router.unary(DirectoryMethods.getDashboard) { _, reply in
            context.answering(reply) { actor throws(WireError) in
                guard actor.role.isStaff || context.isAdmin(actor) || actor.role == .reviewer else {
                    throw .forbidden(actor.role, needs: "staff, or an admin")
                }
                assignments.dispatchStatus { reply.answer($0) { Dashboard($0) } }
            }
        }
        list(&router, DirectoryMethods.listUsers, build: users)
        list(&router, DirectoryMethods.listTeams, TeamRecord.self, into: \.teams)
        list(&router, DirectoryMethods.listQueues, WorkQueue.self, into: \.queues)
        list(&router, DirectoryMethods.listTokens, onlyForManagers: true) { state, page, _ in
            page.cut(
                state.tokens,
                of: state,
                into: \.tokens,
                name: { $0.id },
                render: { Token($0) }
            )
        }
    }

    // MARK: Changes

    @Sendable private func rotateTokenKey(
        _: RotateTokenKeyRequest,
        _: Actor
    ) throws(WireError) -> SystemChange<DirectoryReceipt> {
        let key = ServiceContext.randomBytes(SealedBytes.keyBytes)
        return SystemChange(command: .rotateTokenKey(key)) { DirectoryReceipt($0) }
    }

    @Sendable private func setLogo(
        _ request: SetLogoRequest,
        _: Actor
    ) throws(WireError) -> SystemChange<DirectoryReceipt> {
        let type = MailFile.viewableType(of: request.content) ?? ""
        let logo = LogoRecord(contentType: type, content: request.content)
        let command: SystemCommand = request.content.isEmpty ? .removeLogo : .put(logo)
        return SystemChange(command: command) { DirectoryReceipt($0) }
    }

    /// A page of people. Only managers see customers and contact details. An integration also sees
    /// the staff's email addresses, by which it finds them in another system.
    @Sendable func users(
        _ state: SystemState,
        _ page: ItemPage,
        _ actor: Actor
    ) -> ListUsersResponse {
        let seesAll = isManager(actor)
        return page.cut(
            seesAll ? state.users : state.users.filter(\.role.isStaff),
            of: state,
            into: \.users,
            name: { $0.name },
            render: { entry in
                var shown = User(seesAll ? entry : entry.asColleague, state, context.presence)
                if actor.role == .integration { shown.email = entry.email }
                return shown
            }
        )
    }

    /// Returns the staff with one of `names`, and just enough others to show which teams have further
    /// members, and which have somebody who can own a case.
    func users(_ state: SystemState, named names: Set<String>) -> [User] {
        var teamsByOwning: [Bool: Set<TeamID>] = [:]
        var found: [User] = []
        for entry in state.users where entry.role.isStaff {
            if !names.contains(entry.id.rawValue) {
                let owns = entry.role.isPerson
                guard teamsByOwning[owns]?.isSuperset(of: entry.teams) != true
                else { continue }
                teamsByOwning[owns, default: []].formUnion(entry.teams)
            }
            found.append(User(entry.asColleague, state, context.presence))
        }
        return found
    }

    @Sendable
    private func putUser(
        _ request: PutUserRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<DirectoryReceipt> {
        let user = try request.requiredItem()
        var entry = try self.entry(for: user)
        if user.singleSignOnLinked == false { entry.linkedAccount = UserRecord.unlinking }
        // The command refuses everybody else, who must not learn which names exist.
        if context.isAdmin(actor) {
            try request.checkRename(to: entry, in: context.system.machine.state)
        }
        return SystemChange(command: .putUser(entry), answer: DirectoryReceipt.init)
    }

    private func entry(for found: User) throws(WireError) -> UserRecord {
        guard let role = found.role else { throw .invalid("user.role", "is required") }
        var contacts: [String] = []
        for (position, address) in found.emails.enumerated() {
            guard let uri = ContactURI.mail(address) else {
                throw WireError.invalid("user.emails[\(position)]", "is not an email address")
            }
            contacts.append(uri)
        }
        for (position, phone) in found.phones.enumerated() where role == .requester {
            let number = PhoneNumber.normalized(phone, countryCode: countryCode)
            guard let uri = number.flatMap({ ContactURI.phone($0) }) else {
                throw WireError.invalid(
                    "user.phones[\(position)]",
                    "is not a telephone number (a national one needs the setting country-code)"
                )
            }
            contacts.append(uri)
        }
        try EmailNames.check(found.signature, field: "user.signature")
        return UserRecord(
            id: UserID(try named(found.name, "user.name")),
            role: role,
            title: found.displayName,
            teams: found.teams.map { TeamID($0) },
            queues: found.queues.map { QueueID($0) },
            contacts: contacts,
            skills: found.skills,
            caseLimit: found.caseLimit,
            hasAdminPermission: found.admin,
            email: found.email,
            phones: role == .requester
                ? [] : found.phones.map { CallParty($0, countryCode: countryCode).text },
            hasEmailNotifications: found.emailNotifications,
            language: try knownLanguage(found.language, field: "user.language"),
            signature: found.signature
        )
    }

    var countryCode: String { context.system.machine.state.settings.countryCode }

    @Sendable
    private func setPresence(
        _ request: SetPresenceRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<DirectoryReceipt> {
        guard let presence = request.presence else {
            throw WireError.invalid("presence", "must be available, away or offline")
        }
        let isMe = request.name.isEmpty || request.name == "me"
        let id = isMe ? actor.id : UserID(request.name)
        if id == actor.id && presence == .offline {
            context.presence.left(id)
        } else {
            context.presence.acted(actor)
        }
        return SystemChange(
            command: .setPresence(id, presence),
            answer: DirectoryReceipt.init
        )
    }

    @Sendable
    private func issueToken(
        _ request: IssueTokenRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<IssueTokenResponse> {
        let secret = TokenSecret.make()
        let token = NewToken(
            id: TokenSecret.makeID(),
            secretHash: secret.hash,
            user: UserID(try named(request.user, "user")),
            expiresAt: try expiry(
                request.singleUse && request.lifetime.isEmpty
                    ? Self.signInLifetime : request.lifetime
            ),
            kind: request.singleUse ? .signIn : .access,
            name: request.name
        )
        return SystemChange(command: .issueToken(token)) { [context] receipt in
            IssueTokenResponse.with {
                $0.tokenID = receipt.subject
                // A retried request gets the ID of the token that was already issued. It gets no
                // secret, because secrets are not stored.
                $0.secret = receipt.subject == token.id ? secret.text : ""
                $0.expiresAtMs = context.expiry(ofToken: receipt.subject)?.rawValue ?? 0
            }
        }
    }

    private func expiry(_ lifetime: String) throws(WireError) -> Timestamp? {
        guard !lifetime.isEmpty else { return nil }
        guard let span = TimeSpan(lifetime), span.milliseconds > 0 else {
            throw WireError.invalid("lifetime", "must be like 30d, 12h or 10m")
        }
        return context.clock.now() + span
    }

}

extension DirectoryReceipt {
    init(_ receipt: SystemReceipt) {
        self.init()
        directoryVersion = receipt.directoryVersion
    }
}

extension UserRecord {
    /// The entry without its contact details, as shown to other staff.
    fileprivate var asColleague: UserRecord {
        var entry = self
        entry.contacts = []
        (entry.email, entry.linkedAccount) = ("", "")
        entry.phones = []
        (entry.hasEmailNotifications, entry.language, entry.signature) = (false, "", "")
        return entry
    }
}

extension ServiceContext {
    /// Looks up a token's expiry time in the directory.
    fileprivate func expiry(ofToken id: String) -> Timestamp? {
        system.machine.state.tokens.first { $0.id == id }?.expiresAt
    }
}

/// Returns `text`, or throws if this required field is empty.
func named(_ text: String, _ field: String) throws(WireError) -> String {
    guard !text.isEmpty else { throw WireError.invalid(field, "is required") }
    return text
}
