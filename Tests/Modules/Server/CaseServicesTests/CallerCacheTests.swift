import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import RaftCore
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct CallerCacheTests {
    private let callers = CallerCache()
    private let version = SystemMachine.Version(
        state: SystemState(),
        applied: SnapshotID(index: LogIndex(1), term: Term(1))
    )

    private func actor(_ name: String) -> Actor { Actor(id: UserID(name), role: .agent) }

    private func at(_ milliseconds: Int64) -> Timestamp { Timestamp(rawValue: milliseconds) }

    @Test func cachedCallerIsFound() {
        #expect(callers.find("Bearer a", version, at: at(5)) == nil)
        callers.remember("Bearer a", version, actor("anna"), until: nil)
        callers.remember("Bearer b", version, actor("bert"), until: nil)
        #expect(callers.find("Bearer a", version, at: at(5))?.id == UserID("anna"))
        #expect(callers.find("Bearer b", version, at: at(5))?.id == UserID("bert"))
        #expect(callers.find("bearer a", version, at: at(5)) == nil)
    }

    /// Any change to the user directory invalidates the cache of authenticated callers, so that no
    /// caller keeps a revoked permission.
    @Test func newDirectoryVersionInvalidatesTheCache() {
        callers.remember("Bearer a", version, actor("anna"), until: nil)
        let next = SystemMachine.Version(state: version.state, applied: version.applied)
        #expect(callers.find("Bearer a", next, at: at(5)) == nil)
        callers.remember("Bearer b", next, actor("bert"), until: nil)
        #expect(callers.find("Bearer a", next, at: at(5)) == nil)
        #expect(callers.find("Bearer b", next, at: at(5)) != nil)
        #expect(callers.find("Bearer b", version, at: at(5)) == nil)
    }

    @Test func cachedTokenExpires() {
        callers.remember("Bearer a", version, actor("anna"), until: at(100))
        #expect(callers.find("Bearer a", version, at: at(99)) != nil)
        #expect(callers.find("Bearer a", version, at: at(100)) == nil)
    }

    /// An expired token stays expired if the node's clock goes back, because expiry is also checked
    /// against the time of the last replicated command.
    @Test func expiredTokenStaysExpiredIfTheClockGoesBack() {
        var state = SystemState()
        _ = state.apply(
            StampedSystemCommand(
                at: at(200),
                by: nil,
                scope: nil,
                command: .remove(TeamID("nobody"))
            ),
            index: LogIndex(1),
            term: Term(1)
        )
        #expect(state.now == at(200))
        let later = SystemMachine.Version(state: state, applied: version.applied)
        callers.remember("Bearer a", later, actor("anna"), until: at(150))
        #expect(callers.find("Bearer a", later, at: at(99)) == nil)
    }

    /// The Kelvin sign looks like a K, and `String` compares the two as equal.
    @Test func headersAreComparedByBytes() {
        callers.remember("Bearer K", version, actor("anna"), until: nil)
        #expect(callers.find("Bearer K", version, at: at(1)) != nil)
        #expect(callers.find("Bearer \u{212A}", version, at: at(1)) == nil)
    }

    @Test func cacheIsClearedOnOverflow() {
        for number in 0...CallerCache.callersMax {
            callers.remember("Bearer \(number)", version, actor("a\(number)"), until: nil)
        }
        #expect(callers.find("Bearer 0", version, at: at(1)) == nil)
        let last = CallerCache.callersMax
        #expect(callers.find("Bearer \(last)", version, at: at(1))?.id == UserID("a\(last)"))
    }
}
