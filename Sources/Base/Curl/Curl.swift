import CCurl
import Glibc

/// Blocking requests through libcurl. A handle may be used by one thread at a time.
package enum Curl {
    /// The timeout for connecting, in seconds.
    package static let connectSecondsMax = 10

    /// Initialises libcurl once per process. Access this before opening any connection.
    private static let initialize: Void = { _ = curl_global_init(Int(CURL_GLOBAL_SSL)) }()

    /// Creates a libcurl handle, which the caller must free. If `SSL_CERT_FILE` is set, that file
    /// replaces the system's certificate bundle.
    package static func handle(_ url: String, secondsMax: Int) -> UnsafeMutableRawPointer {
        initialize
        guard let handle = curl_easy_init() else { preconditionFailure("libcurl has no memory") }
        ccurl_set_text(handle, CURLOPT_URL, url)
        ccurl_set_number(handle, CURLOPT_NOSIGNAL, 1)
        ccurl_set_number(handle, CURLOPT_CONNECTTIMEOUT, connectSecondsMax)
        ccurl_set_number(handle, CURLOPT_TIMEOUT, secondsMax)
        if let path = getenv("SSL_CERT_FILE") { ccurl_set_text(handle, CURLOPT_CAINFO, path) }
        return handle
    }

    /// Sends an HTTP request: a POST, or a GET if `body` is empty. The request fails if the
    /// response's body exceeds `bytesMax`.
    /// `headers` are lines such as `content-type: application/json`.
    package static func request(
        _ handle: UnsafeMutableRawPointer,
        headers: [String] = [],
        body: [UInt8],
        bytesMax: Int
    ) -> (code: CURLcode, status: Int, body: [UInt8]) {
        let list = headers.reduce(nil) { curl_slist_append($0, $1) }
        defer { curl_slist_free_all(list) }
        ccurl_set_pointer(handle, CURLOPT_HTTPHEADER, list)
        typealias Sink = (body: [UInt8], bytesMax: Int)
        ccurl_set_transfer(handle, CURLOPT_WRITEFUNCTION) { bytes, _, count, context in
            guard let sink = context?.assumingMemoryBound(to: Sink.self),
                sink.pointee.body.count + count <= sink.pointee.bytesMax
            else { return 0 }
            sink.pointee.body.append(contentsOf: UnsafeRawBufferPointer(start: bytes, count: count))
            return count
        }
        var sink: Sink = ([], bytesMax)
        let code = body.withUnsafeBytes { body in
            ccurl_set_number(handle, CURLOPT_POSTFIELDSIZE, body.count)
            ccurl_set_pointer(handle, CURLOPT_POSTFIELDS, .init(mutating: body.baseAddress))
            if body.isEmpty { ccurl_set_number(handle, CURLOPT_HTTPGET, 1) }
            return withUnsafeMutablePointer(to: &sink) {
                ccurl_set_pointer(handle, CURLOPT_WRITEDATA, $0)
                return curl_easy_perform(handle)
            }
        }
        var status = 0
        ccurl_response_code(handle, &status)
        return (code, status, sink.body)
    }

    /// Percent-encodes the parameters for a URL query or a form body, sorted. Omits empty values.
    package static func query(_ parameters: [String: String]) -> String {
        parameters.filter { !$0.value.isEmpty }.map { name, value in
            guard let escaped = curl_easy_escape(nil, value, Int32(value.utf8.count)) else {
                preconditionFailure("libcurl has no memory")
            }
            defer { curl_free(escaped) }
            return "\(name)=\(String(cString: escaped))"
        }.sorted().joined(separator: "&")
    }

    /// Describes a failure for an admin, with what to check.
    package static func reason(_ code: CURLcode) -> String {
        switch code {
        case CURLE_COULDNT_RESOLVE_HOST: "no server has this name"
        case CURLE_COULDNT_CONNECT: "the server refuses connections: check the port"
        case CURLE_OPERATION_TIMEDOUT: "the server does not answer: check the port and the firewall"
        case CURLE_LOGIN_DENIED: "the server refused the user name or the password"
        case CURLE_PEER_FAILED_VERIFICATION:
            "the server's certificate is not trusted, or is for another name"
        case CURLE_USE_SSL_FAILED, CURLE_SSL_CONNECT_ERROR: "the server offers no TLS on this port"
        default: String(cString: curl_easy_strerror(code))
        }
    }
}
