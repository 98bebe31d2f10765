import CaseAPI
import CaseDirectory
import CaseLabels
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
            (trigger: Trigger) throws(WireError) -> Trigger in
            // Otherwise a reminder would also reach the customers of resolved cases.
            guard !trigger.lacksStatus else {
                throw .invalid("trigger.statuses", "is required with time-in-status")
            }
            return try checked(trigger)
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
        context.serve(&router, TriggersMethods.countDue, countDue)
        context.lookUp(&router, TriggersMethods.webhookNames) { _, actor throws(WireError) in
            try requireManager(actor)
            return { state in
                WebhookNamesResponse.with {
                    $0.names = state.webhooks.filter(\.takesTriggers).map(\.name)
                }
            }
        }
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
            let lookup = context.directory
            trigger.fields = try given.fields.checked("trigger.fields", against: lookup)
            trigger.fieldValues = try given.fieldValues.checked(
                "trigger.field_values",
                against: lookup
            )
            trigger.notFieldValues = try given.notFieldValues.checked(
                "trigger.not_field_values",
                against: lookup
            )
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
        return try await TriggerTest(try await tried(request.trigger), intake).run(by: actor)
    }

    @Sendable private func countDue(
        _ request: TestTriggerRequest,
        _ actor: Actor
    ) async throws -> CountDueResponse {
        try requireManager(actor)
        var trigger = request.trigger
        // Conditions of their own would let an admin ask about one customer's cases, unaudited.
        if actor.role != .supervisor {
            try await context.catchUpDirectory()
            guard let saved = context.system.machine.state.item(Trigger.self, named: trigger.name)
            else {
                throw WireError(SystemRefusal.notFound(field: "trigger.name", id: trigger.name))
            }
            trigger = saved
        }
        guard trigger.runsOn == .timeInStatus else {
            throw WireError.invalid("trigger.when", "must be time-in-status")
        }
        var response = CountDueResponse()
        response.count = try await TriggerTest(try await tried(trigger), intake).countDue()
        return response
    }

    /// Returns a trigger as if it had always been switched on, without checking its actions.
    private func tried(_ given: Trigger) async throws -> Trigger {
        try await context.catchUpDirectory()
        let state = context.system.machine.state
        var trigger = given
        (trigger.fields, trigger.disabled, trigger.activeSince) = ([], false, .zero)
        // A wait is not due on the cases on which it has run.
        trigger.id = state.item(Trigger.self, named: trigger.name)?.id ?? 0
        do throws(SystemRefusal) {
            try trigger.validateConditions(in: state)
        } catch { throw WireError(error) }
        return try checked(trigger)
    }

    private func requireManager(_ actor: Actor) throws(WireError) {
        guard directory.isManager(actor) else {
            throw WireError.forbidden(actor.role, needs: "an admin or a supervisor")
        }
    }
}

extension Trigger {
    var sortKey: String { sortKey(at: position) }
}
