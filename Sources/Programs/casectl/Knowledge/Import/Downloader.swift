import CCurl
import Curl
import Glibc
import Synchronization

/// Fetches pages and images from the web, for an import.
final class Downloader: Sendable {
    private static let secondsMax = 120
    private static let redirectsMax = 5
    /// The retries of one request, after the status 429, and after a server's error.
    private static let (limitedRetriesMax, failedRetriesMax) = (10, 2)
    /// The longest `Retry-After` that is awaited.
    private static let waitSecondsMax = 600

    private struct Response {
        let status: Int
        let body: [UInt8]
        let redirect: String?
        let retryAfterSeconds: Int
    }

    private let origin: String
    private let authorization: String?
    /// The reason for each host that can't be reached. Each of its images would wait for a timeout.
    private let unreachable = Mutex<[Substring: String]>([:])

    /// `origin`, as `scheme://host[:port]`, is the help center that the operator has named. Only it
    /// gets the header `authorization`, and only its host may be in a private network.
    init(origin: String = "", authorization: String? = nil) {
        (self.origin, self.authorization) = (origin, authorization)
    }

    /// Returns the body of a GET, after redirects and retries. A failure's message is the reason
    /// alone, without the address.
    func get(_ address: String, bytesMax: Int) async throws(Failure) -> [UInt8] {
        var (address, redirects, retries) = (address, 0, 0)
        while true {
            let response = try request(address, bytesMax: bytesMax)
            let retriesMax = response.status == 429 ? Self.limitedRetriesMax : Self.failedRetriesMax
            switch response.status {
            case 200: return response.body
            case 300..<400:
                guard let next = response.redirect, redirects < Self.redirectsMax else {
                    throw Failure(.unavailable, "the server redirects too often")
                }
                (address, redirects) = (next, redirects + 1)
            case 401, 403:
                throw Failure(.notPermitted, "the server refuses access (HTTP \(response.status))")
            case 404, 410: throw Failure(.notFound, "not found (HTTP \(response.status))")
            default:
                let seconds =
                    response.retryAfterSeconds > 0
                    ? response.retryAfterSeconds : min(1 << retries, 60)
                guard [429, 502, 503, 504].contains(response.status), retries < retriesMax,
                    seconds <= Self.waitSecondsMax
                else { throw Failure(.unavailable, "the server answers HTTP \(response.status)") }
                if seconds > 5 {
                    Terminal.note("casectl: the server is busy; waiting \(seconds) s")
                }
                retries += 1
                do { try await Task.sleep(for: .seconds(seconds)) } catch {
                    throw Failure(.unavailable, "interrupted")
                }
            }
        }
    }

    /// True for an IP address that readers on the internet can't reach, so that an article's images
    /// from there were not public. Behind a proxy, the address is the proxy's and says nothing.
    private static func isPrivate(_ peer: String) -> Bool {
        let ranges =
            #/(?:::ffff:)?(?:0|10|127|192\.168|169\.254|172\.(?:1[6-9]|2\d|3[01]))\.|f[cde]\w\w:|::1?$/#
        let proxies = ["http_proxy", "https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"]
        return peer.prefixMatch(of: ranges) != nil && proxies.allSatisfy { getenv($0) == nil }
    }

    private func request(_ address: String, bytesMax: Int) throws(Failure) -> Response {
        let lowercase = address.lowercased()
        guard lowercase.hasPrefix("https://") || lowercase.hasPrefix("http://") else {
            throw Failure(.badInput, "is no web address")
        }
        let host = lowercase.split(separator: "/", maxSplits: 2).prefix(2).last ?? ""
        if let reason = unreachable.withLock({ $0[host] }) { throw Failure(.unavailable, reason) }
        let handle = Curl.handle(address.replacing(" ", with: "%20"), secondsMax: Self.secondsMax)
        defer { curl_easy_cleanup(handle) }
        var headers = ["user-agent: casectl"]
        let parts = SplitAddress(lowercase)
        let isPlain = !lowercase.replacing("%2e", with: ".").contains("/..")
        // No other service has the paths of Zendesk's attachments, and a mirror of them may be local.
        let isAttachment =
            isPlain && parts.rest.prefixMatch(of: #//hc/(?:[\w-]+/)?article_attachments//#) != nil
        if !isAttachment, parts.hostName != SplitAddress(origin).hostName {
            ccurl_check_peer(handle) { _, peer, _, _, _ in
                Downloader.isPrivate(peer.map { String(cString: $0) } ?? "")
                    ? CURL_PREREQFUNC_ABORT : CURL_PREREQFUNC_OK
            }
        }
        // The token also opens the attachments of tickets, which an article must not publish.
        let isHelp = ["/hc/", "/api/v2/help_center/"].contains { lowercase.hasPrefix(origin + $0) }
        if let authorization, isHelp, isPlain {
            headers.append("authorization: \(authorization)")
        }
        let (code, status, body) = Curl.request(
            handle,
            headers: headers,
            body: [],
            bytesMax: bytesMax
        )
        guard code != CURLE_ABORTED_BY_CALLBACK else {
            throw Failure(.notPermitted, "is in a private network")
        }
        guard code != CURLE_WRITE_ERROR else {
            throw Failure(.badInput, "is larger than \(bytesMax >> 20) MB")
        }
        guard code == CURLE_OK else {
            let isLasting = [
                CURLE_COULDNT_RESOLVE_HOST, CURLE_COULDNT_CONNECT, CURLE_OPERATION_TIMEDOUT,
            ]
            if status == 0, isLasting.contains(code) {
                unreachable.withLock { $0[host] = Curl.reason(code) }
            }
            throw Failure(.unavailable, Curl.reason(code))
        }
        return Response(
            status: status,
            body: body,
            redirect: ccurl_redirect(handle).map { String(cString: $0) },
            retryAfterSeconds: ccurl_retry_after(handle)
        )
    }
}
