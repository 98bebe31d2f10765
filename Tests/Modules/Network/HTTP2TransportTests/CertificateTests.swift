import HTTP2Server
import HTTP2Transport
import TestSupport
import TestTraits
import Testing

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Tests the certificate authority and its rejection of invalid input.
@Suite(.short) struct CertificateTests {
    @Test(
        arguments: [
            ("", ["a"], [], [], 1, "common name"),
            ("a\u{0}b", ["a"], [], [], 1, "common name"),
            (String(repeating: "x", count: 65), [], [], [], 1, "common name"),
            ("a", ["a,DNS:evil"], [], [], 1, "DNS name"),
            ("a", ["-a"], [], [], 1, "DNS name"),
            ("a", [""], [], [], 1, "DNS name"),
            ("a", ["a"], ["1.2.3"], [], 1, "IP address"),
            ("a", ["a"], ["localhost"], [], 1, "IP address"),
            ("a", ["a"], [], ["no uri"], 1, "URI"),
            ("a", ["a"], [], [], 0, "days"),
            ("a", ["a"], [], [], 4_000, "days"),
        ] as [(String, [String], [String], [String], Int, String)]
    )
    func badRequests(
        name: String,
        dns: [String],
        addresses: [String],
        uris: [String],
        days: Int,
        field: String
    ) throws {
        let authority = try CertificateAuthority.make(commonName: "a", days: 1)
        #expect(throws: TransportError.badRequest(field: field)) {
            try authority.issue(
                CertificateRequest(
                    commonName: name,
                    dnsNames: dns,
                    addresses: addresses,
                    uris: uris,
                    usage: .both,
                    days: days
                )
            )
        }
    }

    @Test func foreignKeyIsRefused() throws {
        let one = try CertificateAuthority.make(commonName: "one", days: 1)
        let two = try CertificateAuthority.make(commonName: "two", days: 1)
        #expect(throws: TransportError.self) {
            try CertificateAuthority(certificatePEM: one.certificatePEM, keyPEM: two.keyPEM)
        }
        #expect(throws: TransportError.self) {
            try TLSContext(
                .server(certificate: .bytes(one.certificatePEM), key: .bytes(two.keyPEM))
            )
        }
        #expect(throws: TransportError.self) {
            try TLSContext(.client(roots: .bytes(Array("no PEM".utf8))))
        }
        #expect(throws: TransportError.file(path: "/does/not/exist", errno: ENOENT)) {
            try TLSContext(.client(roots: .file("/does/not/exist")))
        }
    }

    /// Renewal keeps the key, names and usages. Only the validity period and the serial number
    /// change.
    @Test func aRenewedCertificateDiffersInItsValidityAlone() throws {
        let authority = try CertificateAuthority.make(commonName: "a", days: 1)
        let issued = try authority.issue("leaf")
        let renewed = try #require(try authority.extendIfDue(issued.certificatePEM, days: 9))
        func validity(_ certificate: [UInt8]) throws -> CertificateValidity {
            let context = try TLSContext(
                .client(
                    roots: .bytes(authority.certificatePEM),
                    certificate: .bytes(certificate),
                    key: .bytes(issued.keyPEM)
                )
            )
            return try #require(context.validities.first)
        }
        let (before, after) = (try validity(issued.certificatePEM), try validity(renewed))
        #expect(after.subject == before.subject)
        #expect((7...9).contains((after.notAfter - before.notAfter) / 86_400))
        let other = try CertificateAuthority.make(commonName: "a", days: 1)
        #expect(try other.extendIfDue(issued.certificatePEM, days: 9) == nil)
        #expect(try authority.extendIfDue(renewed, days: 9) == nil)
    }

    /// Certificates signed before an authority's renewal remain valid under the renewed authority.
    @Test func renewedAuthorityAcceptsEarlierCertificates() throws {
        let authority = try CertificateAuthority.make(commonName: "a", days: 1)
        let issued = try authority.issue("leaf")
        let renewed = try CertificateAuthority(
            certificatePEM: #require(try authority.extendIfDue(authority.certificatePEM, days: 9)),
            keyPEM: authority.keyPEM
        )
        #expect(renewed.certificatePEM != authority.certificatePEM)
        #expect(try renewed.extendIfDue(issued.certificatePEM, days: 9) != nil)
    }

    @Test func leafCertificateCannotActAsAnAuthority() throws {
        let authority = try CertificateAuthority.make(commonName: "a", days: 1)
        let leaf = try authority.issue(
            CertificateRequest(commonName: "leaf", dnsNames: ["leaf"], usage: .server, days: 1)
        )
        #expect(throws: TransportError.self) {
            try CertificateAuthority(certificatePEM: leaf.certificatePEM, keyPEM: leaf.keyPEM)
        }
    }
}
