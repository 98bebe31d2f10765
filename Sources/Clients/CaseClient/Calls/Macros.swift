import CaseAPI
import Primitives

/// The outcome of a macro whose reply and status were accepted.
public struct MacroResult: Sendable {
    /// A step that was not done.
    public struct Refusal: Sendable {
        /// The step.
        public let step: MacroStep
        /// The reason.
        public let error: CaseClientError
    }

    /// The case after the last change, with the key of the whole macro. Nil if nothing changed.
    public var receipt: Receipt?
    /// The steps that were refused, in order. All others are done.
    public var refusals: [Refusal] = []
}

extension CaseClient.Cases {
    /// Sends a reply, and runs a macro's steps.
    ///
    /// The reply goes first and sets the status. Tags, priority and queue follow, each as a command
    /// whose key derives from the one in `options`, so a repeated call repeats nothing. A step whose
    /// result the case has already counts as done.
    /// - Parameters:
    ///   - steps: the changes to make.
    ///   - text: the reply, with its placeholders filled in. Only pending needs one.
    ///   - caseID: the case.
    ///   - version: the case version that the reply was written for; nil skips the check.
    ///   - keepOpen: if true, a reply without a status leaves the case open.
    ///   - options: the key of the whole macro, and the deadline and token of each command.
    ///   - complete: adds attachments or recipients to the action that carries the reply.
    /// - Returns: the steps that were refused.
    /// - Throws: the refusal of the reply or its status; no further step has run then. Also any
    ///   failure that is no refusal: call again with the error's `idempotencyKey` to finish.
    public func run(
        _ steps: MacroSteps,
        saying text: String = "",
        on caseID: CaseID,
        expecting version: UInt64? = nil,
        keepOpen: Bool = false,
        options: CaseCallOptions = CaseCallOptions(),
        complete: @escaping @Sendable (CaseOperation) -> CaseOperation = { $0 }
    ) async throws(CaseClientError) -> MacroResult {
        let key = options.idempotencyKey.flatMap { $0.isEmpty ? nil : $0 } ?? client.makeKey()
        var run = MacroRun(
            cases: self,
            caseID: caseID,
            key: key,
            options: options,
            version: version
        )
        do throws(CaseClientError) {
            let reply = complete(.comment(text, keepOpen: keepOpen))
            switch steps.status {
            case nil: if !text.isEmpty { try await run.send(reply) }
            case .pending: try await run.ask(complete(.requestInfo(text)), or: reply)
            case .resolved:
                let solution = complete(.proposeSolution(message: text))
                try await run.resolve(solution, or: text.isEmpty ? nil : reply)
            default: throw .misconfigured("a macro sets pending or resolved", field: "status")
            }
            // The other steps hold whatever has happened to the case meanwhile.
            run.version = nil
            for (number, step) in steps.all.enumerated() { try await run.perform(step, number) }
            run.result.receipt?.idempotencyKey = key
            return run.result
        } catch {
            var error = error
            error.idempotencyKey = key
            throw error
        }
    }
}

/// The commands of one macro on one case.
///
/// The next command depends only on the results of the earlier ones, which the cluster stores under
/// their keys. A retry therefore takes the same path, even if the case has changed since.
private struct MacroRun {
    let cases: CaseClient.Cases
    let caseID: CaseID
    let key: String
    let options: CaseCallOptions
    var version: UInt64?
    var result = MacroResult()

    mutating func send(_ action: CaseOperation, _ part: String = "") async throws(CaseClientError) {
        var options = options
        options.idempotencyKey = part.isEmpty ? key : "\(key)/\(part)"
        let receipt = try await cases.execute(
            action,
            on: caseID,
            expecting: version,
            options: options
        )
        result.receipt = receipt
        if version != nil { version = receipt.version }
    }

    /// Sets the case to pending. One that is pending or resolved already gets a plain reply.
    mutating func ask(
        _ question: CaseOperation,
        or reply: CaseOperation
    ) async throws(CaseClientError) {
        guard let refusal = try await wrongStatus(of: question) else { return }
        try await send(reply, "reply")
        guard result.receipt?.status != .pending else { return }
        result.refusals.append(.init(step: .status(.pending), error: refusal))
    }

    /// Resolves the case. One that is resolved already gets a plain reply, if there is a text.
    mutating func resolve(
        _ solution: CaseOperation,
        or reply: CaseOperation?
    ) async throws(CaseClientError) {
        guard let refusal = try await wrongStatus(of: solution) else { return }
        if let reply {
            try await send(reply, "reply")
            guard result.receipt?.status != .resolved else { return }
            result.refusals.append(.init(step: .status(.resolved), error: refusal))
        } else if try await cases.get(caseID, options: options).status != .resolved {
            throw refusal
        }
    }

    /// Sends the first command. Returns its refusal if the case's status does not allow it.
    private mutating func wrongStatus(
        of action: CaseOperation
    ) async throws(CaseClientError) -> CaseClientError? {
        do {
            try await send(action)
            return nil
        } catch {
            guard error.kind == .wrongStatus else { throw error }
            return error
        }
    }

    mutating func perform(_ step: MacroStep, _ number: Int) async throws(CaseClientError) {
        // The rules refuse a change that changes nothing as an invalid value of this field.
        let (action, unchanged): (CaseOperation, String)
        switch step {
        case .addTag(let tag): (action, unchanged) = (.addTag(tag), "")
        case .removeTag(let tag): (action, unchanged) = (.removeTag(tag), "tag")
        case .priority(let priority):
            (action, unchanged) = (.update(.with { $0.priority = priority }), "update")
        case .queue(let queue): (action, unchanged) = (.transfer(toQueue: queue), "queue")
        case .status: return
        }
        do {
            try await send(action, "\(number)")
        } catch {
            guard error.isFinal else { throw error }
            let isUnchanged = error.refused && error.kind == .invalid && error.field == unchanged
            guard !isUnchanged, error.kind != .alreadyDone else { return }
            result.refusals.append(.init(step: step, error: error))
        }
    }
}

extension CaseClientError {
    /// True if the command had no effect, and repeating it would not help.
    fileprivate var isFinal: Bool {
        let codes: [Code] = [.invalidArgument, .notFound, .permissionDenied, .failedPrecondition]
        return !outcomeUnknown && (refused || codes.contains(code))
    }
}
