import CaseAPI
import CaseJSON
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer

/// Serves the unary calls by the Connect protocol. Source: connectrpc.com/docs/protocol.
package struct HTTPAPI: Sendable {
    /// The beginning of the calls' paths.
    package static let prefix = "/casecluster.v1."
    /// The longest time for a call, from its headers on.
    private static let timeoutMillisecondsMax: UInt64 = 120_000
    /// A larger message is converted on a thread pool, so that it delays no other connection.
    private static let inlineBytesMax = 16 << 10

    private let calls: LocalCalls

    package init(_ calls: LocalCalls) { self.calls = calls }

    package func add(to router: Router<BasicRequestContext>) {
        Documentation.add(to: router)
        for path in ["\(Self.prefix)*/**", "/grpc.health.v1.Health/Check"] {
            for verb in [HTTPRequest.Method.post, .get, .put, .patch, .delete, .options] {
                router.on(RouterPath(path), method: verb) { request, _ in
                    do {
                        return try await respond(to: request)
                    } catch {
                        let method = APISchema.shared.methods[request.uri.path]
                        var failure = ConnectError(error, of: method?.request)
                        failure.hasDetails = BodyCoding.isProto(request.headers)
                        return failure.response
                    }
                }
            }
        }
    }

    /// Returns the API's error, for a route that is no call. `code` is the gRPC status code.
    package static func response(
        failing code: Int,
        _ message: String,
        _ detail: ErrorDetail,
        retryAfter: Duration?
    ) -> Response {
        var (detail, metadata) = (detail, RPCMetadata())
        detail.retryAfterMs = UInt32(clamping: Int64((retryAfter ?? .zero) / .milliseconds(1)))
        metadata.add(ErrorDetail.trailer, bytes: detail.encodedBytes)
        let status = RPCStatus(RPCStatusCode(rawValue: code), message, metadata: metadata)
        return ConnectError(status).response
    }

    private func respond(to request: Request) async throws -> Response {
        let path = request.uri.path
        guard let method = APISchema.shared.methods[path], let connection = HTTP1Connection.current,
            !method.isInternal || BodyCoding.isProto(request.headers)
        else {
            let message = "there is no such call: /api lists them"
            throw ConnectError(.notFound, .unimplemented, .notFound, message)
        }
        guard request.method == .post else {
            throw ConnectError(
                .methodNotAllowed,
                .unimplemented,
                .invalid,
                "every call is a POST",
                [.allow: "POST"]
            )
        }
        guard request.uri.query?.isEmpty ?? true else {
            throw ConnectError(field: "", "has a query string: send the fields in the body")
        }
        let coding = try BodyCoding(request.headers)
        // The node sees no other header, so a cookie proves nothing.
        let token = request.headers[.authorization]
        let (answer, pool) = try await calls.withCall(
            to: path,
            metadata: token.map { ["authorization": $0] } ?? [:],
            from: RPCPeer(
                host: connection.senderAddress,
                isEncrypted: HTTP1Connection.scheme == .https
            ),
            deadline: try Self.deadline(request.headers),
            on: connection.eventLoop
        ) { call in
            switch call.caller {
            case .staff:
                try await HTTP1Connection.identify(as: { .init(.staff, name: token ?? "") }, {})
            case .customer: try await HTTP1Connection.identifyVisitor {}
            case .anonymous: break
            }
            return (try await perform(call, request, method.request, coding), Self.pool(call))
        }
        let body = try await connection.responseBody(about: answer.count) {
            try await Self.convert(answer.count, on: pool) {
                ByteBuffer(bytes: coding.isJSON ? method.response.json(of: answer).bytes : answer)
            }
        }
        return Response(status: .ok, headers: [.contentType: coding.mediaType], body: body)
    }

    private func perform(
        _ call: LocalCall,
        _ request: Request,
        _ type: MessageType,
        _ coding: BodyCoding
    ) async throws -> [UInt8] {
        let limit = call.messageBytesMax
        // Other APIs take the key as a header. Ignoring it would make a retry act twice.
        let key = Self.idempotencyKey.flatMap { request.headers[$0] }
            .flatMap { type.bytes(setting: "idempotency_key", to: $0) }
        do {
            return try await HTTP1Connection.withBody(of: request, upTo: coding.bodyBytesMax(limit))
            { body in
                let size = max(
                    body.readableBytes,
                    min(coding.plainSize(of: body), coding.bodyBytesMax(limit))
                )
                if size > Self.inlineBytesMax {
                    try HTTP1Connection.current?.charge(size - body.readableBytes)
                }
                let message = try await Self.convert(size, on: Self.pool(call)) {
                    try coding.message(type, in: body, bytesMax: limit) + (key ?? [])
                }
                do {
                    return try await call.perform(message)
                } catch let failure as RPCStatus {
                    throw ConnectError(failure, of: type, in: message)
                }
            }
        } catch let error as HTTPError where error.status == .contentTooLarge {
            throw ConnectError.tooLarge(limit)
        }
    }

    private static let idempotencyKey = HTTPField.Name("Idempotency-Key")
    private static let timeout = HTTPField.Name("Connect-Timeout-Ms")

    private static func deadline(_ headers: HTTPFields) throws -> NIODeadline {
        let given = timeout.flatMap { headers[$0] }
        guard let milliseconds = given.map({ UInt64($0) }) ?? timeoutMillisecondsMax else {
            throw ConnectError(field: "Connect-Timeout-Ms", "must be a number of milliseconds")
        }
        return .now() + .milliseconds(Int64(min(milliseconds, timeoutMillisecondsMax)))
    }

    /// Customers and strangers share one thread, so that staff never wait behind them.
    private static let publicPool = {
        let pool = NIOThreadPool(numberOfThreads: 1)
        pool.start()
        return pool
    }()

    private static func pool(_ call: LocalCall) -> NIOThreadPool {
        call.caller == .staff ? .singleton : publicPool
    }

    private static func convert<Value: Sendable>(
        _ bytes: Int,
        on pool: NIOThreadPool,
        _ work: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        bytes <= inlineBytesMax ? try work() : try await pool.runIfActive(work)
    }
}
