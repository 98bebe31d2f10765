import CaseAPI
import Foundation
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

/// Tests signing in, signing out and admin token recovery on a real node.
@Suite(.short, .timeLimit(.minutes(2))) struct SessionTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    private func start() async throws -> RunningNode {
        try await RunningNode.start(in: temporary)
    }

    private func signIn(
        _ node: RunningNode,
        _ token: String,
        key: String = ""
    ) async throws -> SignInResponse {
        try await node.call(DirectoryMethods.signIn, token: token) { $0.idempotencyKey = key }
    }

    private func name(_ node: RunningNode, _ token: String) async throws -> String? {
        do {
            let me = try await node.call(DirectoryMethods.me, token: token)
            return me.name
        } catch let refused as Refused {
            #expect(refused.code == .unauthenticated)
            return nil
        }
    }

    private func link(_ node: RunningNode, for name: String) async throws -> String {
        let issued = try await node.call(DirectoryMethods.issueToken) {
            $0.user = name
            $0.singleUse = true
        }
        #expect(issued.expiresAtMs > 0)
        return issued.secret
    }

    private func signOut(_ node: RunningNode, _ token: String) async throws {
        try await node.call(DirectoryMethods.signOut, token: token)
    }

    @Test func signingOutEndsOnlyThatSession() async throws {
        let node = try await start()
        let token = try await node.add("eva", .agent, teams: ["default"])
        let (first, second) = (try await signIn(node, token), try await signIn(node, token))
        #expect(first.secret != second.secret && first.secret != token)
        let life = Double(first.expiresAtMs) / 1_000 - Date().timeIntervalSince1970
        let month: Double = 30 * 86_400
        let expected = (month - 86_400)...(month + 5)
        #expect(expected.contains(life))
        try await signOut(node, first.secret)
        #expect(try await name(node, first.secret) == nil)
        #expect(try await name(node, second.secret) == "eva")
        #expect(try await name(node, token) == "eva")
        // Signing out requires a session. An ordinary token is refused.
        let refused = await refusal { try await signOut(node, token) }
        #expect(refused?.code == .invalidArgument)
        // Signing in with a session token returns the same session. Otherwise a user could renew a
        // session forever.
        #expect(try await signIn(node, second.secret).secret == second.secret)
        try await node.stop()
    }

    /// Submitting the sign-in form twice, after a lost response or a double click, must still work
    /// with a one-time link.
    @Test func aLinkSignsInOnceHoweverOftenTheFormIsSent() async throws {
        let node = try await start()
        _ = try await node.add("eva", .agent, teams: ["default"])
        let link = try await link(node, for: "eva")
        #expect(try await name(node, link) == nil)
        let session = try await signIn(node, link, key: "one form")
        #expect(try await signIn(node, link, key: "one form").secret == session.secret)
        let refused = await refusal { try await signIn(node, link, key: "another") }
        #expect(refused?.code == .unauthenticated)
        #expect(try await name(node, session.secret) == "eva")
        try await signOut(node, session.secret)
        await #expect(throws: Refused.self) { _ = try await signIn(node, link, key: "one form") }
        try await node.stop()
    }

    @Test func aRevokedTokensSessionsEndAndTheLastAdminStays() async throws {
        let node = try await start()
        let admin = try node.adminToken()
        let session = try await signIn(node, admin)
        let tokens = try await node.call(DirectoryMethods.listTokens, token: session.secret)
        #expect(Set(tokens.tokens.map(\.kind)) == [.node, .session])
        let first = try #require(tokens.tokens.first { $0.kind == .node })
        func revoke() async throws {
            try await node.call(DirectoryMethods.revokeToken, token: session.secret) {
                $0.name = first.id
            }
        }
        let refused = await refusal { try await revoke() }
        #expect(refused?.detail.kind == "last-admin")
        #expect(try await name(node, admin) == "admin")
        let own = try await node.add("bo", .admin)
        try await revoke()
        #expect(try await name(node, admin) == nil)
        #expect(try await name(node, session.secret) == nil)
        #expect(try await name(node, own) == "bo")
        try await node.stop()
    }

    /// If all admin tokens are lost, access to a node's data directory is enough to create a new
    /// one.
    @Test func adminTokenCanBeRecoveredWithDiskAccess() async throws {
        let data = temporary.path + "/data"
        #expect(throws: ConfigurationError.self) {
            _ = try AdminTokenRecovery.prepare(dataDirectory: data)
        }
        var node = try await start()
        let lost = try node.adminToken()
        #expect(throws: DataDirectoryError.self) {
            _ = try AdminTokenRecovery.prepare(dataDirectory: data)
        }
        try await node.stop()
        let path = try AdminTokenRecovery.prepare(dataDirectory: data)
        let mode = try FileManager.default.attributesOfItem(atPath: path + ".next")
        #expect(mode[.posixPermissions] as? Int == 0o600)
        node = try await start()
        let end = ContinuousClock.now + .seconds(30)
        while try node.adminToken() == lost, .now < end {
            try await Task.sleep(for: .milliseconds(20))
        }
        let found = try node.adminToken()
        #expect(found != lost)
        #expect(try await name(node, found) == "admin")
        #expect(try await name(node, lost) == "admin", "what is lost is ended by name")
        try await node.stop()
    }
}
