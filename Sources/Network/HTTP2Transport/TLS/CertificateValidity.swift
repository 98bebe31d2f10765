import COpenSSL

/// A certificate's validity period and source, so that an operator can renew it in time.
package struct CertificateValidity: Hashable, Sendable {
    /// The path of the certificate's file, or "memory" if it was not loaded from a file.
    package let file: String
    /// The subject's common name.
    package let subject: String
    /// The start of the validity period, in seconds since 1970.
    package let notBefore: Int64
    /// The end of the validity period, in seconds since 1970.
    package let notAfter: Int64
}

extension TLSMaterial {
    /// Returns the validity of each certificate. Parse errors are ignored, because loading has
    /// already validated the material.
    func validities(_ configuration: TLSConfiguration) -> [CertificateValidity] {
        Self.validities(certificate, configuration.certificate)
            + Self.validities(roots, configuration.roots)
    }

    private static func validities(
        _ text: [UInt8],
        _ source: PEMSource?
    ) -> [CertificateValidity] {
        guard let source else { return [] }
        do {
            let certificates = try PEM.certificates(text)
            defer { for certificate in certificates { X509_free(certificate) } }
            return certificates.map { CertificateValidity($0, from: source) }
        } catch {
            return []
        }
    }
}

extension CertificateValidity {
    fileprivate init(_ certificate: OpaquePointer, from source: PEMSource) {
        file = source.name
        subject = X509Fields.commonName(X509_get_subject_name(certificate)) ?? ""
        notBefore = X509Fields.seconds(X509_get0_notBefore(certificate))
        notAfter = X509Fields.seconds(X509_get0_notAfter(certificate))
    }
}
