import CaseAPI
import CaseJSON
import FoundationEssentials
import HTTPTypes
import Hummingbird
import NIOCore
import Primitives
import RPC

/// A failed call, as the Connect protocol reports it.
struct ConnectError: Error {
    /// The HTTP status for each gRPC code, by its number.
    private static let statuses = [
        200, 499, 500, 400, 504, 404, 409, 403, 429, 400, 409, 400, 501, 500, 503, 500, 401,
    ]

    private let status: HTTPResponse.Status
    private let code: RPCStatusCode
    private let message: String
    private var headers: HTTPFields
    private var detail: ErrorDetail
    /// True if the body has Connect's `details`, for clients that speak Protocol Buffers.
    var hasDetails = false

    init(
        _ status: HTTPResponse.Status,
        _ code: RPCStatusCode,
        _ kind: ErrorKind,
        field: String = "",
        _ message: String,
        _ headers: HTTPFields = [:]
    ) {
        (self.status, self.code, self.headers) = (status, code, headers)
        self.message = field.isEmpty ? message : "\(field): \(message)"
        detail = .with { ($0.kind, $0.field) = (kind.rawValue, field) }
    }

    /// An empty `field` stands for the whole request.
    init(field: String, _ problem: String, kind: ErrorKind = .invalid) {
        let message = field.isEmpty ? "request: \(problem)" : problem
        self.init(.badRequest, .invalidArgument, kind, field: field, message)
    }

    /// `request` is the type of the call's request. A rule may name something else than one of its
    /// fields, such as a setting, and the error then has no field. `bytes` is the request, if it
    /// was read. An invalid one then has its action as field.
    init(_ error: any Error, of request: MessageType? = nil, in bytes: [UInt8] = []) {
        switch error {
        case let error as ConnectError: self = error
        case let error as TranscodingError:
            self.init(
                field: error.field,
                error.problem,
                kind: error.isMissing ? .missing : .invalid
            )
        case let error as HTTPError where error.status == .badRequest:
            self.init(field: "", "is incomplete")
        case let error as HTTPError:
            self.init(
                .tooManyRequests,
                .resourceExhausted,
                .rateLimited,
                "too many large requests: try again in a while",
                error.headers
            )
        default:
            self.init(failure: RPCStatus(outcomeOf: error))
            detail.field = request?.declaredPart(of: detail.field) ?? ""
            if detail.field.isEmpty, code == .invalidArgument {
                detail.field = request?.choice(in: bytes) ?? ""
            }
        }
    }

    private init(failure: RPCStatus) {
        let number = failure.code.rawValue
        status = .init(code: Self.statuses.indices.contains(number) ? Self.statuses[number] : 500)
        (code, message, headers) = (failure.code, failure.message, [:])
        // This process has just encoded the detail. The transport's own errors have none.
        let sent = failure.metadata.bytes(ErrorDetail.trailer).flatMap {
            try? ErrorDetail(response: $0)
        }
        detail = sent ?? .with { $0.kind = failure.code.connectName.replacing("_", with: "-") }
        if detail.retryAfterMs > 0 {
            headers[.retryAfter] = "\((Int(detail.retryAfterMs) + 999) / 1_000)"
        }
        if code == .unauthenticated { headers[.wwwAuthenticate] = "Bearer" }
    }

    static func tooLarge(_ bytesMax: Int) -> ConnectError {
        ConnectError(
            .contentTooLarge,
            .resourceExhausted,
            .tooLarge,
            "request: is too large: this call takes \(bytesMax) bytes"
        )
    }

    var response: Response {
        var json: JSONValue = [
            "code": code.connectName, "message": message, "kind": detail.kind,
            "field": JSONValue.optional(detail.field),
        ]
        if hasDetails {
            let value = String(Data(detail.encodedBytes).base64EncodedString().prefix { $0 != "=" })
            let item: JSONValue = ["type": "casecluster.v1.ErrorDetail", "value": value]
            json = json + ["details": JSONValue.array([item])]
        }
        var headers = headers
        (headers[.contentType], headers[.xContentTypeOptions]) = ("application/json", "nosniff")
        return Response(
            status: status,
            headers: headers,
            body: .init(byteBuffer: ByteBuffer(bytes: json.bytes))
        )
    }
}
