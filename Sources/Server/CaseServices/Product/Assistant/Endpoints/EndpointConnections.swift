import CCurl
import Curl
import Foundation
import Synchronization

/// Why a model endpoint gave no usable answer. No case holds the server's own words, which may
/// repeat the key or a customer's text.
enum EndpointError: Error, Equatable, CustomStringConvertible {
    case notSet
    /// This node has as many requests in flight as it may. Try again later.
    case busy
    case cancelled
    case noKey
    case unreachable(String)
    case slow(Duration)
    case status(Int)
    case nonsense(String)

    /// False if the endpoint was not asked, or did not get its time.
    var isEndpointsFault: Bool { ![.notSet, .busy, .cancelled].contains(self) }

    var description: String {
        switch self {
        case .notSet: "no URL is set"
        case .busy: "it is busy with other requests"
        case .cancelled: "the request was cancelled"
        case .noKey: "no running node can decrypt the API key (secret.keys): set the key again"
        case .unreachable(let reason): reason
        case .slow(let time): "the server did not answer within \(Int(time / .milliseconds(1))) ms"
        case .status(let code): "the server answered with HTTP \(code)\(Self.advice(code))"
        case .nonsense(let flaw): "the server's answer \(flaw)"
        }
    }

    private static func advice(_ status: Int) -> String {
        switch status {
        case 401, 403: ": check the API key"
        case 300..<400, 404, 405: ": check the URL and the model's name"
        case 400, 413, 422: ": check the model's name and the size of its context"
        case 429: ": a rate limit or quota is reached"
        case 501: ": the server does not offer this API"
        default: ""
        }
    }
}

/// Posts JSON to model endpoints. Each request has a thread of its own, so that a slow server
/// blocks none of the node's pools. Idle connections stay open, which saves a TLS handshake.
final class EndpointConnections: Sendable {
    struct Request: Sendable {
        let url: String
        let key: String
        let body: [UInt8]
        let timeout: Duration
        let responseBytesMax: Int
    }

    /// A libcurl handle. Unchecked, because it is either in `idle` or with one thread.
    private final class Handle: @unchecked Sendable {
        let pointer = Curl.handle("", secondsMax: 0)
        deinit { curl_easy_cleanup(pointer) }
    }

    private final class Abandonment: Sendable {
        let isSet = Atomic(false)
    }

    private let requestsMax: Int
    private let state = Mutex<(running: Int, idle: [Handle])>((0, []))

    init(requestsMax: Int) { self.requestsMax = requestsMax }

    /// Returns the body of a successful response. Returns at once if the task is cancelled.
    func post(_ request: Request) async throws(EndpointError) -> [UInt8] {
        let handle: Handle? = state.withLock {
            guard $0.running < requestsMax else { return nil }
            $0.running += 1
            return $0.idle.popLast() ?? Handle()
        }
        guard let handle else { throw .busy }
        let (results, sink) = AsyncStream<Result<[UInt8], EndpointError>>.makeStream()
        let abandonment = Abandonment()
        Thread.detachNewThread { [self] in
            let result = Self.perform(request, with: handle, abandonment)
            state.withLock {
                $0.running -= 1
                $0.idle.append(handle)
            }
            sink.yield(result)
        }
        // libcurl's own timeout does not end the wait for a name server.
        let timer = Task {
            if await pause(request.timeout) { sink.yield(.failure(.slow(request.timeout))) }
        }
        defer {
            timer.cancel()
            abandonment.isSet.store(true, ordering: .relaxed)
        }
        for await result in results { return try result.get() }
        throw .cancelled
    }

    private static func perform(
        _ request: Request,
        with handle: Handle,
        _ abandonment: Abandonment
    ) -> Result<[UInt8], EndpointError> {
        let curl = handle.pointer
        ccurl_set_text(curl, CURLOPT_URL, request.url)
        ccurl_set_number(curl, CURLOPT_TIMEOUT_MS, Int(request.timeout / .milliseconds(1)))
        // libcurl calls this at least once a second. Closing the connection stops the model's work.
        let progress: curl_xferinfo_callback = { context, _, _, _, _ in
            guard let context else { return 0 }
            let abandonment = Unmanaged<Abandonment>.fromOpaque(context).takeUnretainedValue()
            return abandonment.isSet.load(ordering: .relaxed) ? 1 : 0
        }
        let function = unsafeBitCast(progress, to: UnsafeMutableRawPointer.self)
        ccurl_set_pointer(curl, CURLOPT_XFERINFOFUNCTION, function)
        ccurl_set_pointer(
            curl,
            CURLOPT_XFERINFODATA,
            Unmanaged.passUnretained(abandonment).toOpaque()
        )
        ccurl_set_number(curl, CURLOPT_NOPROGRESS, 0)
        defer {
            withExtendedLifetime(abandonment) { _ = ccurl_set_number(curl, CURLOPT_NOPROGRESS, 1) }
        }

        var headers = ["content-type: application/json", "expect:"]
        if !request.key.isEmpty { headers.append("authorization: Bearer \(request.key)") }
        // libcurl follows no redirect, so the key reaches no other server.
        let reply = Curl.request(
            curl,
            headers: headers,
            body: request.body,
            bytesMax: request.responseBytesMax
        )
        switch reply.code {
        case CURLE_OK where reply.status == 200: return .success(reply.body)
        case CURLE_OK: return .failure(.status(reply.status))
        case CURLE_OPERATION_TIMEDOUT: return .failure(.slow(request.timeout))
        case CURLE_WRITE_ERROR: return .failure(.nonsense("is too large"))
        default: return .failure(.unreachable(Curl.reason(reply.code)))
        }
    }
}
