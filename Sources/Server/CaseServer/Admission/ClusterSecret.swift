import CaseBackup
import Foundation
import HTTP2Server
import HTTP2Transport
import NIOCore
import NIOPosix
import Primitives
import RPC

/// The secret that admits a node, and the TLS with which its holders recognise each other.
///
/// Every holder derives the same certificate authority from it. So the secret never travels, and
/// learning it later decrypts no recorded admission.
struct ClusterSecret: Sendable {
    private static let bytesMin = 32
    private static let distinctDigitsMin = 8
    private static let tooWeak = BackupError(
        "needs \(bytesMin) random bytes in hexadecimal or base64, as from: openssl rand -hex 32"
    )
    private static let serverName = "admission.casecluster"

    let bytes: [UInt8]
    let server: TLSContext
    private let client: TLSContext

    /// Reads the secret from its own file, or from a rescue file. A line's end is ignored.
    static func read(_ path: String) throws(ConfigurationError) -> [UInt8] {
        do {
            var bytes = try RescueFile.contents(path)
            guard !RescueFile.isOne(bytes) else {
                guard let secret = try RescueFile(bytes).clusterSecret else {
                    throw BackupError(
                        "this rescue file has no cluster secret, because its node ran without --peers: make one with openssl rand -hex 32"
                    )
                }
                guard isStrong(Array(secret)) else { throw tooWeak }
                return Array(secret)
            }
            while let last = bytes.last, "\r\n".utf8.contains(last) { bytes.removeLast() }
            guard isStrong(bytes) else { throw tooWeak }
            return bytes
        } catch {
            throw ConfigurationError(option: "cluster-secret-file", reason: "\(path): \(error)")
        }
    }

    /// Whether the text looks like enough random bytes. Whoever has reached the admission port once
    /// can test guesses offline, so a passphrase is not enough.
    static func isStrong(_ text: [UInt8]) -> Bool {
        // Encoders of base64 break long lines.
        let digits = text.map { Character(Unicode.Scalar($0)) }.filter {
            !$0.isNewline && $0 != "="
        }
        guard Set(digits).count >= distinctDigitsMin, digits.allSatisfy(\.isASCII) else {
            return false
        }
        if digits.allSatisfy(\.isHexDigit) { return digits.count * 4 >= bytesMin * 8 }
        // Random base64 of this length lacks one of the two cases once in billions.
        let isMixed = digits.contains(where: \.isUppercase) && digits.contains(where: \.isLowercase)
        let isBase64 = digits.allSatisfy { $0.isLetter || $0.isNumber || "+/-_".contains($0) }
        return isBase64 && isMixed && digits.count * 6 >= bytesMin * 8
    }

    init(_ bytes: [UInt8]) throws {
        self.bytes = bytes
        let seed = SHA256Digest(authenticating: Array(Self.serverName.utf8), key: bytes)
        let authority = try CertificateAuthority.make(
            commonName: "CaseCluster admission",
            days: NodeTLS.authorityDays,
            key: PrivateKey(seed: seed.bytes)
        )
        let issued = try authority.issue(
            CertificateRequest(
                commonName: "casenode",
                dnsNames: [Self.serverName],
                usage: .both,
                days: NodeTLS.authorityDays
            )
        )
        let roots = PEMSource.bytes(authority.certificatePEM)
        let certificate = PEMSource.bytes(issued.certificatePEM)
        let key = PEMSource.bytes(issued.keyPEM)
        server = try TLSContext(
            .server(certificate: certificate, key: key, clientRoots: roots, clients: .required)
        )
        client = try TLSContext(.client(roots: roots, certificate: certificate, key: key))
    }

    /// Calls the admission port of the node with this peer address, on a connection of its own.
    func call<Response: ProtoMessage>(
        _ method: String,
        _ request: some ProtoMessage,
        at address: String,
        within time: TimeAmount
    ) async throws -> Response {
        let offset = SidePort.admissionOffset - SidePort.peerOffset
        guard let peer = RPCTarget(address), peer.port + offset <= 65_535 else {
            throw RPCStatus(.invalidArgument, "is not a peer address")
        }
        let target = RPCTarget(
            host: peer.host,
            port: peer.port + offset,
            serverName: Self.serverName
        )
        let calls = RPCClient(
            .init(targets: [target], tls: client),
            group: MultiThreadedEventLoopGroup.singleton
        )
        defer { Task { await calls.shutdown(within: .zero) } }
        let reply = try await calls.unary(method, request.encodedBytes, deadline: .now() + time)
        return try Response(decoding: reply.message, from: .response)
    }
}
