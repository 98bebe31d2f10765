import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer
import WordMatch

/// Implements `casecluster.v1.Triggers`.
struct TriggerService: Sendable {
    static let name = "casecluster.v1.Triggers"

    let directory: DirectoryService
    let intake: IntakeService

    private var context: ServiceContext { directory.context }

    func register(in router: inout RPCRouter) {
        directory.put(&router, TriggersMethods.put) {
            (trigger: Trigger) throws(WireError) -> Trigger in try checked(trigger)
        }
        directory.remove(&router, TriggersMethods.remove, .trigger)
        directory.list(
            &router,
            TriggersMethods.list,
            Trigger.self,
            into: \.triggers,
            onlyForManagers: true
        )
        context.serve(&router, TriggersMethods.test, test)
    }

    /// Makes the checks that need Unicode's tables, which replicated apply must not use.
    private func checked(_ given: Trigger) throws(WireError) -> Trigger {
        var trigger = given
        func hasWord(_ text: String) -> Bool { !SearchWords(text).bytes.isEmpty }
        guard trigger.words.allSatisfy(hasWord) else {
            throw .invalid("trigger.words", "has one without a letter or digit")
        }
        guard trigger.headerValue.isEmpty || hasWord(trigger.headerValue) else {
            throw .invalid("trigger.header_value", "has no letter or digit")
        }
        do throws(RequestError) {
            trigger.fields = try given.fields.checked("trigger.fields", against: context.directory)
        } catch { throw WireError(error) }
        return trigger
    }

    @Sendable private func test(
        _ request: TestTriggerRequest,
        _ actor: Actor
    ) async throws -> TestTriggerResponse {
        guard actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        try await context.catchUpDirectory()
        var trigger = request.trigger
        (trigger.fields, trigger.disabled) = ([], false)
        do throws(SystemRefusal) {
            try trigger.validateConditions()
        } catch { throw WireError(error) }
        return try await TriggerTest(try checked(trigger), intake).run(by: actor)
    }
}

extension Trigger {
    var sortKey: String { sortKey(at: position) }
}
