import CCurl
import Curl
import Foundation
import Synchronization

/// Why an endpoint gave no usable answer. No case holds the server's own words, which may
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

/// Posts JSON to models and webhooks. Each request has a thread of its own, so that a slow server
/// blocks none of the node's pools.
final class EndpointConnections: Sendable {
    struct Request: Sendable {
        let url: String
        /// The bearer token, if any.
        var key = ""
        /// Further lines, such as `name: value`.
        var headers: [String] = []
        let body: [UInt8]
        let timeout: Duration
        let responseBytesMax: Int
        /// Decides on each IP address, 4 or 16 bytes, before a new connection to it. With it, the
        /// environment's proxy is not used, because a proxy would look the name up itself.
        var permits: (@Sendable ([UInt8]) -> Bool)?
    }

    /// `body` is nil if it exceeds the limit.
    typealias Response = (status: Int, body: [UInt8]?)

    /// A libcurl handle. Unchecked, because it is either in `idle` or with one thread.
    private final class Handle: @unchecked Sendable {
        let pointer = Curl.handle("", secondsMax: 0)
        private var permits: (([UInt8]) -> Bool)?
        deinit { curl_easy_cleanup(pointer) }

        func restrict(to permits: (([UInt8]) -> Bool)?) {
            guard let permits else { return }
            self.permits = permits
            let open: curl_opensocket_callback = { context, _, target in
                guard let context, let target,
                    let offset = MemoryLayout<curl_sockaddr>.offset(of: \.addr)
                else { return -1 }
                // These are the places of the address in `sockaddr_in` and `sockaddr_in6`.
                let place = target.pointee.family == AF_INET ? 4..<8 : 8..<24
                let bytes = UnsafeRawBufferPointer(
                    start: UnsafeRawPointer(target) + offset,
                    count: place.upperBound
                )
                let handle = Unmanaged<Handle>.fromOpaque(context).takeUnretainedValue()
                guard handle.permits?(Array(bytes[place])) == true else { return -1 }
                return socket(
                    target.pointee.family,
                    target.pointee.socktype,
                    target.pointee.protocol
                )
            }
            ccurl_set_text(pointer, CURLOPT_PROXY, "")
            ccurl_set_pointer(
                pointer,
                CURLOPT_OPENSOCKETFUNCTION,
                unsafeBitCast(open, to: UnsafeMutableRawPointer.self)
            )
            ccurl_set_pointer(
                pointer,
                CURLOPT_OPENSOCKETDATA,
                Unmanaged.passUnretained(self).toOpaque()
            )
        }
    }

    private final class Abandonment: Sendable {
        let isSet = Atomic(false)
    }

    private let requestsMax: Int
    private let running = Mutex(0)
    private let idle = IdleConnections<Handle>()

    init(requestsMax: Int) { self.requestsMax = requestsMax }

    /// Returns the body of a successful response. Returns at once if the task is cancelled.
    func post(_ request: Request) async throws(EndpointError) -> [UInt8] {
        let response = try await send(request)
        guard let body = response.body else { throw .nonsense("is too large") }
        guard response.status == 200 else { throw .status(response.status) }
        return body
    }

    /// Returns the response, whatever its status.
    func send(_ request: Request) async throws(EndpointError) -> Response {
        let handle: Handle? = running.withLock {
            guard $0 < requestsMax else { return nil }
            $0 += 1
            return idle.take() ?? Handle()
        }
        guard let handle else { throw .busy }
        let (results, sink) = AsyncStream<Result<Response, EndpointError>>.makeStream()
        let abandonment = Abandonment()
        Thread.detachNewThread { [self] in
            let result = Self.perform(request, with: handle, abandonment)
            idle.put(handle)
            running.withLock { $0 -= 1 }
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
    ) -> Result<Response, EndpointError> {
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

        handle.restrict(to: request.permits)
        var headers = ["content-type: application/json", "expect:"] + request.headers
        if !request.key.isEmpty { headers.append("authorization: Bearer \(request.key)") }
        // libcurl follows no redirect, so the key reaches no other server.
        let reply = Curl.request(
            curl,
            headers: headers,
            body: request.body,
            bytesMax: request.responseBytesMax
        )
        switch reply.code {
        case CURLE_OK: return .success((reply.status, reply.body))
        case CURLE_OPERATION_TIMEDOUT: return .failure(.slow(request.timeout))
        case CURLE_WRITE_ERROR: return .success((reply.status, nil))
        default: return .failure(.unreachable(Curl.reason(reply.code)))
        }
    }
}
