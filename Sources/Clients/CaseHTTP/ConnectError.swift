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
    private var detail: ErrorDetail?

    init(
        _ status: HTTPResponse.Status,
        _ code: RPCStatusCode,
        _ message: String,
        _ headers: HTTPFields = [:]
    ) {
        (self.status, self.code, self.message, self.headers) = (status, code, message, headers)
    }

    init(field: String, _ problem: String) {
        self.init(.badRequest, .invalidArgument, "\(field): \(problem)")
        detail = .with { ($0.kind, $0.field) = (ErrorKind.invalidRequest.rawValue, field) }
    }

    init(_ error: any Error) {
        switch error {
        case let error as ConnectError: self = error
        case let error as TranscodingError:
            self.init(field: error.field.isEmpty ? "request" : error.field, error.problem)
        case let error as HTTPError where error.status == .badRequest:
            self.init(field: "request", "is incomplete")
        case let error as HTTPError:
            self.init(
                .tooManyRequests,
                .resourceExhausted,
                "too many large requests: try again in a while",
                error.headers
            )
        default:
            let failure = RPCStatus(outcomeOf: error)
            let number = failure.code.rawValue
            let status = Self.statuses.indices.contains(number) ? Self.statuses[number] : 500
            self.init(.init(code: status), failure.code, failure.message)
            // This process has just encoded the detail, and the error is complete without it.
            detail = failure.metadata.bytes(ErrorDetail.trailer).flatMap {
                try? ErrorDetail(response: $0)
            }
            if let wait = detail?.retryAfterMs, wait > 0 {
                headers[.retryAfter] = "\((Int(wait) + 999) / 1_000)"
            }
            if code == .unauthenticated { headers[.wwwAuthenticate] = "Bearer" }
        }
    }

    static func tooLarge(_ bytesMax: Int) -> ConnectError {
        ConnectError(
            .contentTooLarge,
            .resourceExhausted,
            "request: is too large: this call takes \(bytesMax) bytes"
        )
    }

    var response: Response {
        let name = code == .cancelled ? "canceled" : code.description.lowercased()
        var json = Array(#"{"code":"\#(name)","message":"#.utf8)
        json.append(jsonString: message.utf8)
        if let bytes = detail?.encodedBytes {
            let value = Data(bytes).base64EncodedString().prefix { $0 != "=" }
            json +=
                #","details":[{"type":"casecluster.v1.ErrorDetail","value":"\#(value)","debug":"#
                .utf8
            json += APISchema.shared["ErrorDetail"].json(of: bytes) + "}]".utf8
        }
        var headers = headers
        (headers[.contentType], headers[.xContentTypeOptions]) = ("application/json", "nosniff")
        return Response(
            status: status,
            headers: headers,
            body: .init(byteBuffer: ByteBuffer(bytes: json + "}".utf8))
        )
    }
}
