import CCurl
import Curl
import Foundation
import Synchronization

struct S3Credentials: Sendable {
    let accessKey: String
    let secret: String
    /// Empty unless the credentials are temporary.
    let sessionToken: String

    /// True if the credentials are complete, and can stand in a header.
    fileprivate var isValid: Bool {
        !accessKey.isEmpty && !secret.isEmpty
            && (accessKey + sessionToken).utf8.allSatisfy { (0x21...0x7e).contains($0) }
    }
}

/// Provides the credentials that an admin gave, or else those of this process's environment.
///
/// Source: AWS SDKs and Tools Reference Guide, "Standardized credential providers".
final class S3CredentialSource: Sendable {
    /// Fetched credentials are used this long. Their issuers renew them at least five minutes ahead.
    private static let reuseTime = Duration.seconds(120)
    private static let secondsMax = 20
    private static let responseBytesMax = 64 << 10

    private let fetch: @Sendable () throws -> S3Credentials
    private let cached = Mutex<(credentials: S3Credentials, until: ContinuousClock.Instant)?>(nil)

    init(_ given: S3Credentials) throws {
        guard given.accessKey.isEmpty || given.isValid else {
            throw BackupError(
                "the S3 access key needs its secret, and takes no spaces: check AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN"
            )
        }
        fetch = { try given.isValid ? given : Self.fromEnvironment() }
    }

    /// Blocks while credentials are fetched.
    func current() throws -> S3Credentials {
        try cached.withLock { cached in
            if let cached, .now < cached.until { return cached.credentials }
            let credentials = try fetch()
            guard credentials.isValid else {
                throw BackupError(
                    "S3 needs an access key: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the nodes a role"
                )
            }
            cached = (credentials, .now + Self.reuseTime)
            return credentials
        }
    }

    private static func fromEnvironment() throws -> S3Credentials {
        func variable(_ name: String) -> String? {
            ProcessInfo.processInfo.environment["AWS_" + name].flatMap { $0.isEmpty ? nil : $0 }
        }
        func file(_ name: String) throws -> String? {
            try variable(name).map {
                try String(contentsOfFile: $0, encoding: .utf8).trimmingCharacters(in: .newlines)
            }
        }
        let own = S3Credentials(
            accessKey: variable("ACCESS_KEY_ID") ?? "",
            secret: variable("SECRET_ACCESS_KEY") ?? "",
            sessionToken: variable("SESSION_TOKEN") ?? ""
        )
        if own.isValid { return own }
        if let role = variable("ROLE_ARN"), let identity = try file("WEB_IDENTITY_TOKEN_FILE") {
            let form = Curl.query([
                "Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15", "RoleArn": role,
                "RoleSessionName": "casenode", "WebIdentityToken": identity,
            ])
            // The backup's region is an admin's input, which must not choose who gets the identity.
            let region = variable("REGION").map { "." + $0 } ?? ""
            let url = variable("ENDPOINT_URL_STS") ?? "https://sts\(region).amazonaws.com"
            let xml = String(decoding: try request(url, body: Array(form.utf8)), as: UTF8.self)
            let values = ["AccessKeyId", "SecretAccessKey", "SessionToken"].map {
                S3Store.elements($0, xml).first ?? ""
            }
            return S3Credentials(accessKey: values[0], secret: values[1], sessionToken: values[2])
        }
        guard
            let url = variable("CONTAINER_CREDENTIALS_RELATIVE_URI").map({
                "http://169.254.170.2" + $0
            }) ?? variable("CONTAINER_CREDENTIALS_FULL_URI")
        else { return own }
        let proof =
            try file("CONTAINER_AUTHORIZATION_TOKEN_FILE")
            ?? variable("CONTAINER_AUTHORIZATION_TOKEN")
        let json = try JSONSerialization.jsonObject(
            with: Data(request(url, headers: proof.map { ["authorization: \($0)"] } ?? []))
        )
        let values = ["AccessKeyId", "SecretAccessKey", "Token"].map {
            (json as? [String: Any])?[$0] as? String ?? ""
        }
        return S3Credentials(accessKey: values[0], secret: values[1], sessionToken: values[2])
    }

    private static func request(
        _ url: String,
        headers: [String] = [],
        body: [UInt8] = []
    ) throws -> [UInt8] {
        let handle = Curl.handle(url, secondsMax: secondsMax)
        defer { curl_easy_cleanup(handle) }
        let (code, status, response) = Curl.request(
            handle,
            headers: headers,
            body: body,
            bytesMax: responseBytesMax
        )
        guard code == CURLE_OK, status == 200 else {
            throw BackupError(
                "\(url) gives no credentials: \(code == CURLE_OK ? "it answered \(status)" : Curl.reason(code))"
            )
        }
        return response
    }
}
