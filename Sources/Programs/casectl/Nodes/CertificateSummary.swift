import COpenSSL
import HTTP2Transport
import Primitives

/// The main fields of a certificate. They are for display only and are never used for trust
/// decisions.
struct CertificateSummary {
    let subject: String
    let issuer: String
    let names: [String]
    let notBefore: Int64
    let notAfter: Int64
    let isAuthority: Bool
    let fingerprint: String

    /// The maximum size of a PEM file, in bytes.
    static let fileBytesMax = 1 << 20

    /// Reads all certificates in a PEM file. Throws if there are none.
    static func read(_ path: String) throws(Failure) -> [CertificateSummary] {
        let text = try Files.read(path, bytesMax: fileBytesMax)
        ERR_clear_error()
        guard let bio = BIO_new_mem_buf(text, Int32(clamping: text.count)) else {
            throw Failure(.internalError, "libcrypto gave no buffer")
        }
        defer { BIO_free(bio) }
        var found: [CertificateSummary] = []
        while let certificate = PEM_read_bio_X509(bio, nil, { _, _, _, _ in -1 }, nil) {
            defer { X509_free(certificate) }
            found.append(CertificateSummary(certificate))
        }
        ERR_clear_error()
        guard !found.isEmpty else { throw Failure(.badInput, "\(path): no certificate in it") }
        return found
    }

    private init(_ certificate: OpaquePointer) {
        subject = X509Fields.commonName(X509_get_subject_name(certificate)) ?? ""
        issuer = X509Fields.commonName(X509_get_issuer_name(certificate)) ?? ""
        notBefore = X509Fields.seconds(X509_get0_notBefore(certificate)) * 1_000
        notAfter = X509Fields.seconds(X509_get0_notAfter(certificate)) * 1_000
        isAuthority = X509_check_ca(certificate) > 0
        names = X509Fields.alternativeNames(of: certificate).compactMap { kind, raw in
            if kind == GEN_IPADD { return IPAddress.text(raw) ?? Hex.encode(raw) }
            return kind == GEN_DNS || kind == GEN_URI ? String(decoding: raw, as: UTF8.self) : nil
        }
        var digest = [UInt8](repeating: 0, count: 32)
        var count: UInt32 = 0
        let hashed = X509_digest(certificate, EVP_sha256(), &digest, &count)
        fingerprint = hashed == 1 && count == 32 ? Hex.encode(digest) : ""
    }

    var text: String {
        var lines = FieldLines()
        lines.add("subject", subject)
        lines.add("issuer", issuer)
        lines.add("names", names.joined(separator: ", "))
        lines.add("valid from", Times.text(notBefore))
        lines.add("valid until", Times.text(notAfter))
        lines.add("authority", isAuthority ? "yes" : "no")
        lines.add("sha256", fingerprint)
        return lines.text
    }

    var json: JSONValue {
        [
            "subject": subject, "issuer": issuer, "names": names,
            "not_before": Times.json(notBefore), "not_after": Times.json(notAfter),
            "authority": isAuthority, "sha256": fingerprint,
        ]
    }
}
