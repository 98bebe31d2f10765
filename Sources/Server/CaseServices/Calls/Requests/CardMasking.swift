import CaseAPI
import CaseDirectory
import CaseModel
import Primitives

extension SystemState {
    /// Returns the text with its card numbers masked, if the setting asks for that.
    func masked(text: String) -> String {
        settings.masksCardNumbers ? CardNumbers.masked(text) : text
    }

    /// Returns the request with the card numbers in its texts masked, if the setting asks for that.
    /// Call it before `ServiceContext.scope`, because the digits could be guessed from a digest.
    func masked<Request: MaskedRequest>(_ request: Request) throws(WireError) -> Request {
        guard settings.masksCardNumbers else { return request }
        do {
            return try CardNumbers.masked(request: request)
        } catch {
            throw .invalid("request", "has a card number in a field that takes no free text")
        }
    }
}

extension ServiceContext {
    /// See `SystemState.masked`. The idempotency key stays, because two keys must not become one.
    func masked<Request: KeyedRequest & MaskedRequest>(
        _ request: Request
    ) throws(WireError) -> Request {
        var plain = request
        plain.idempotencyKey = ""
        var masked = try system.machine.state.masked(plain)
        masked.idempotencyKey = request.idempotencyKey
        return masked
    }
}
