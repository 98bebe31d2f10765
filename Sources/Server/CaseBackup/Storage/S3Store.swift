import CCurl
import CaseAPI
import CaseDirectory
import Curl
import Foundation
import Primitives

/// A folder of an S3 bucket, addressed by path. libcurl signs the requests.
final class S3Store: ObjectStore {
    static let scheme = "s3://"
    /// The maximum number of attempts per request. S3 expects clients to retry after a server
    /// error.
    private let attemptsMax: Int
    /// The first pause between two attempts. It doubles each time.
    private static let retrySeconds = 0.25
    /// A request fails if no data is transferred for this many seconds.
    private static let stalledSecondsMax = 20
    /// The longest timeout of a request, in seconds. It is long enough to transfer the largest log
    /// segment at 0.2 Mbit/s.
    private static let secondsMax = 600
    /// The slowest transfer that a request of a known size waits for, which is also 0.2 Mbit/s.
    private static let bytesPerSecondMin: UInt64 = 25_000
    /// The size of a listing's page: 1,000 of the longest keys.
    private static let pageBytes: UInt64 = 3 << 19
    /// A response may exceed its expected size by this much, and this much of an error is parsed.
    private static let errorBytesMax = 16 << 10

    /// A libcurl handle, which keeps its connection open between requests.
    ///
    /// `@unchecked Sendable` is safe because only one thread uses it at a time, after removing it
    /// from the `idle` pool.
    private final class Connection: @unchecked Sendable {
        let handle = Curl.handle("", secondsMax: S3Store.secondsMax)

        deinit { curl_easy_cleanup(handle) }
    }

    private let bucketURL: String
    /// The folder with a final slash, or empty for the whole bucket.
    private let prefix: String
    private let region: String
    private let credentials: S3CredentialSource
    private let idle = IdleConnections<Connection>()

    init(_ target: RescueFile.Backup, retriesLonger: Bool) throws {
        attemptsMax = retriesLonger ? 9 : 3
        let parts = target.location.dropFirst(Self.scheme.count).split(separator: "/")
        region = target.region.isEmpty ? "us-east-1" : target.region
        // Reject characters that need URL escaping, because Debian's libcurl does not escape the
        // path when it signs a request.
        guard let bucket = parts.first,
            (parts + [region[...]]).allSatisfy({
                $0.wholeMatch(of: /[A-Za-z0-9_][A-Za-z0-9._-]*/) != nil
            })
        else {
            throw BackupError(
                "write s3://BUCKET/FOLDER and its region with letters, digits, '.', '_' and '-'"
            )
        }
        let endpoint =
            target.endpoint.isEmpty ? "https://s3.\(region).amazonaws.com" : target.endpoint
        guard let server = endpoint.wholeMatch(of: #/(https?://[^/@?#\s]+)/?/#)?.1,
            !server.unicodeScalars.contains(where: { $0.properties.generalCategory == .control })
        else {
            throw BackupError("the endpoint must be a server, as https://s3.example.com")
        }
        credentials = try S3CredentialSource(
            S3Credentials(
                accessKey: target.accessKey,
                secret: target.secret,
                sessionToken: target.sessionToken
            )
        )
        bucketURL = "\(server)/\(bucket)"
        prefix = parts.dropFirst().map { "\($0)/" }.joined()
    }

    func put(_ bytes: [UInt8], as name: String) throws { _ = try send("PUT", name, bytes) }

    func get(_ name: String) throws -> [UInt8]? { try send("GET", name) }

    func remove(_ name: String) throws { _ = try send("DELETE", name) }

    /// Sends a request for one object. With its `size` in bytes, each attempt has a deadline and a
    /// limit that fit it. Returns nil if the object does not exist.
    func send(
        _ method: String,
        _ name: String,
        _ body: [UInt8] = [],
        size: UInt64? = nil
    ) throws -> [UInt8]? {
        try request(method, "/\(prefix)\(name)", body, size: size)
    }

    func list(_ folder: String) throws -> [String] {
        var names = Set<String>()
        try list(folder, keysMax: .max) { page in
            names.formUnion(page.map(\.name))
            return true
        }
        return names.sorted()
    }

    /// Passes a folder's objects and subfolders to `take`, a page at a time, while it returns true.
    /// Only objects have a size, in bytes. Throws if the listing goes on after `keysMax` entries.
    func list(
        _ folder: String,
        keysMax: Int,
        _ take: ([(name: String, size: UInt64?)]) -> Bool
    ) throws {
        let path = prefix + (folder.isEmpty ? "" : folder + "/")
        var (count, last) = (0, "")
        while count <= keysMax {
            // Paginate with `start-after` instead of S3's continuation token. The token may contain
            // `+`, and some libcurl versions then compute a wrong request signature.
            let query = Curl.query([
                "list-type": "2", "prefix": path, "delimiter": "/", "start-after": last,
            ])
            let response = try request("GET", "?" + query, [], size: Self.pageBytes)
            let page = String(decoding: response ?? [], as: UTF8.self)
            // Append `~` to each subfolder's name, so that the next page starts after everything in
            // that subfolder. The tilde sorts last.
            let keys =
                Self.elements("Key", page)
                + Self.elements("Prefix", page).filter { $0 != path }.map { $0 + "~" }
            let sizes = Self.elements("Size", page)
            let entries = keys.enumerated().map { index, key -> (name: String, size: UInt64?) in
                let name = String(key.dropFirst(path.count).prefix { $0 != "/" })
                return (name, index < sizes.count ? UInt64(sizes[index]) : nil)
            }
            guard take(entries.filter { !$0.name.isEmpty }),
                Self.elements("IsTruncated", page) != ["false"]
            else { return }
            guard let next = keys.max(), next > last else { throw foreignServer }
            (count, last) = (count + keys.count, next)
        }
        throw BackupError("\(bucketURL)/\(path) lists more than \(keysMax) objects")
    }

    private var foreignServer: BackupError {
        BackupError("\(bucketURL): the server does not answer as S3 does")
    }

    /// Returns the text of every XML element called `name`. No unescaping is needed, because the
    /// names of backup objects contain no special XML characters.
    static func elements(_ name: String, _ xml: String) -> [String] {
        xml.components(separatedBy: "<\(name)>").dropFirst().map { String($0.prefix { $0 != "<" }) }
    }

    /// Returns the response's body, or nil if the object does not exist.
    private func request(
        _ method: String,
        _ path: String,
        _ body: [UInt8],
        size: UInt64?,
        attempt: Int = 1
    ) throws -> [UInt8]? {
        let seconds = size.map { Self.stalledSecondsMax + Int($0 / Self.bytesPerSecondMin) }
        let bytes = min(Int(clamping: size ?? .max), BackupLimits.objectBytesMax)
        var (code, status, response) = perform(
            method,
            bucketURL + path,
            body,
            try credentials.current(),
            seconds: min(seconds ?? .max, Self.secondsMax),
            bytesMax: bytes + Self.errorBytesMax
        )
        if code == CURLE_WRITE_ERROR {
            if status == 200, method == "GET", path.hasPrefix("/") {
                throw Damage("\(bucketURL)\(path) is too large")
            }
            guard status >= 300 else { throw foreignServer }
            code = CURLE_OK
        }
        if code == CURLE_OK, (200..<300).contains(status) { return response }
        let isTransient = code != CURLE_OK || status >= 500 || status == 429
        if isTransient, attempt < attemptsMax {
            Thread.sleep(forTimeInterval: Self.retrySeconds * Double(1 << (attempt - 1)))
            return try request(method, path, body, size: size, attempt: attempt + 1)
        }
        guard code == CURLE_OK else { throw BackupError("\(bucketURL): \(Curl.reason(code))") }
        let reason: String
        let error = String(decoding: response.prefix(Self.errorBytesMax), as: UTF8.self)
        switch Self.elements("Code", error).first {
        case "NoSuchKey" where method != "PUT": return nil
        case "NoSuchBucket": reason = "there is no such bucket"
        case "InvalidAccessKeyId", "SignatureDoesNotMatch":
            reason = "the server refused the access key or its secret"
        case "ExpiredToken", "InvalidToken":
            reason =
                "the temporary credentials have expired or are invalid: give new ones, or give the nodes a role"
        case "AccessDenied":
            reason = "the access key must be allowed to list, read, write and delete"
        case "PermanentRedirect", "AuthorizationHeaderMalformed":
            reason = "the bucket is not in the region \(region)"
        case let other:
            reason = "the server answered \(status) \(other?.filter(\.isLetter).prefix(40) ?? "")"
        }
        throw BackupError("\(bucketURL): \(reason)")
    }

    private func perform(
        _ method: String,
        _ url: String,
        _ body: [UInt8],
        _ credentials: S3Credentials,
        seconds: Int,
        bytesMax: Int
    ) -> (code: CURLcode, status: Int, body: [UInt8]) {
        let connection = idle.take() ?? Connection()
        defer { idle.put(connection) }
        let handle = connection.handle
        ccurl_set_text(handle, CURLOPT_URL, url)
        ccurl_set_text(handle, CURLOPT_CUSTOMREQUEST, method)
        ccurl_set_text(handle, CURLOPT_AWS_SIGV4, "aws:amz:\(region):s3")
        ccurl_set_text(handle, CURLOPT_USERNAME, credentials.accessKey)
        ccurl_set_text(handle, CURLOPT_PASSWORD, credentials.secret)
        ccurl_set_number(handle, CURLOPT_TIMEOUT, seconds)
        ccurl_set_number(handle, CURLOPT_LOW_SPEED_LIMIT, 1)
        ccurl_set_number(handle, CURLOPT_LOW_SPEED_TIME, Self.stalledSecondsMax)
        let headers =
            [
                "x-amz-content-sha256: \(SHA256Digest(hashing: body))",
                "content-type: application/octet-stream",
            ]
            + (credentials.sessionToken.isEmpty
                ? [] : ["x-amz-security-token: \(credentials.sessionToken)"])
        return Curl.request(handle, headers: headers, body: body, bytesMax: bytesMax)
    }
}
