import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import RPC
import RPCServer

/// A command for the system group, and a function that builds the response once it is applied.
struct SystemChange<Response> {
    let command: SystemCommand
    /// Nil for the precondition that a `PutRequest` states, if any.
    var condition: SystemCondition?
    let answer: @Sendable (SystemReceipt) -> Response
    /// Runs before the command is proposed, and refuses the request by throwing.
    var prepare: (@Sendable () async throws -> Void)?
}

// Helpers that register write and read methods for the directory and the settings.
extension ServiceContext {
    /// Registers a method that turns its request into one system group command, applied once per
    /// idempotency key.
    func change<Request: KeyedRequest, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ read: @escaping @Sendable (Request, Actor) throws(WireError) -> SystemChange<Response>
    ) {
        router.unary(method) { [self] request, reply in
            answering(reply) { [self] actor throws(WireError) in
                // The directory knows no holder of an email's link, and would answer "not found".
                if actor.role == .requester,
                    actor.isByLink || system.machine.state.user(actor.id) == nil
                {
                    throw .forbidden(actor.role, needs: "staff or an admin")
                }
                let scope = try scope(actor, method.path, request)
                let change = try read(request, actor)
                let condition = change.condition ?? request.condition
                guard let prepare = change.prepare else {
                    return submit(change, if: condition, by: actor, scope, reply)
                }
                detached { [self] (result: Result<Void, WireError>) in
                    if case .failure(let error) = result { return reply.fail(RPCStatus(error)) }
                    submit(change, if: condition, by: actor, scope, reply)
                } _: {
                    try await prepare()
                }
            }
        }
    }

    private func submit<Response>(
        _ change: SystemChange<Response>,
        if condition: SystemCondition?,
        by actor: Actor,
        _ scope: IdempotencyScope,
        _ reply: MessageReply<Response>
    ) {
        proposeSystem(
            change.command,
            by: actor,
            // A scope stores a hash of the request, against which a secret can be guessed.
            scope: change.command.setsSecret ? nil : scope,
            condition: condition
        ) { [self] result in
            guard change.command.setsRules, case .success = result else {
                return reply.answer(result, change.answer)
            }
            // The caller's next case must get the new rules.
            Task { [self] in
                await QueueRuleSync.notifyAll(self)
                reply.answer(result, change.answer)
            }
        }
    }

    /// Registers a method that authenticates the caller and then runs `handler` in a task.
    func serve<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        toAdmins: Bool = false,
        _ handler: @escaping @Sendable (Request, Actor) async throws -> Response
    ) {
        serveAnybody(&router, method) { [self] request, call in
            try await handler(request, authenticated(call, asAdmin: toAdmins))
        }
    }

    /// Like `serve`, for a handler that runs other methods' handlers with `MessageReply.part`.
    func serveInParts<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ handler:
            @escaping @Sendable (Request, Actor, MessageReply<Response>) async throws -> Response
    ) {
        router.unary(method) { [self] (request: Request, reply: MessageReply<Response>) in
            let task = Task { [self] in
                do {
                    let actor = try await authenticated(reply.context, asAdmin: false)
                    reply.complete(try await handler(request, actor, reply))
                } catch {
                    reply.fail(RPCStatus(outcomeOf: error))
                }
            }
            reply.context.onCancel { task.cancel() }
        }
    }

    /// Registers a method that runs `handler` in a task, and leaves authentication to it.
    func serveAnybody<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ handler: @escaping @Sendable (Request, RPCContext) async throws -> Response
    ) {
        router.unary(method, waiting: handler)
    }

    /// Like `serve`, but only admins may call the method. The local directory is brought up to date
    /// before the handler runs.
    func serveAdmin<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ handler: @escaping @Sendable (Request, Actor) async throws -> Response
    ) {
        serve(&router, method, toAdmins: true) { [self] request, actor in
            try await catchUpDirectory()
            return try await handler(request, actor)
        }
    }

    /// Registers a method that reads the directory linearizably. `read` validates the request and
    /// returns a closure that builds the response.
    func lookUp<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ read:
            @escaping @Sendable (Request, Actor) throws(WireError) ->
            @Sendable (SystemState) -> Response
    ) {
        router.unary(method) { [self] request, reply in
            answering(reply) { [self] actor throws(WireError) in
                let build = try read(request, actor)
                system.read { [self] failure in
                    if let failure { return reply.fail(RPCStatus(wireError(failure))) }
                    reply.complete(build(system.machine.state))
                }
            }
        }
    }

    /// Runs `body` on a reader thread, once the local directory has all acknowledged changes.
    func readDirectoryStore<Value: Sendable>(
        _ body: @escaping @Sendable (SystemMachine) throws -> Value,
        _ reply: @escaping @Sendable (Result<Value, WireError>) -> Void
    ) {
        system.read { [self] failure in
            if let failure { return reply(.failure(wireError(failure))) }
            readers.submit { [self] state in
                guard state == .active else { return reply(.failure(WireError(.stopping))) }
                do {
                    reply(.success(try body(system.machine)))
                } catch let error as WireError {
                    reply(.failure(error))
                } catch {
                    reply(.failure(.storage))
                }
            }
        }
    }
}

extension MessageReply {
    /// Completes the call with a response built from `result`, or fails it with the error.
    func answer<Value>(
        _ result: Result<Value, WireError>,
        metadata: RPCMetadata = [:],
        _ response: (Value) throws(WireError) -> Response
    ) {
        do throws(WireError) {
            complete(try response(try result.get()), metadata: metadata)
        } catch {
            fail(RPCStatus(error))
        }
    }
}
