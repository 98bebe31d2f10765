import COpenSSL

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// The names in a peer's certificate. Only verified peers have an identity.
package struct PeerIdentity: Sendable, Hashable {
    /// The subject's common name, if it has one.
    package let commonName: String?
    /// The subject alternative names that are DNS names.
    package let dnsNames: [String]
    /// The subject alternative names that are URIs.
    package let uris: [String]
    /// The subject alternative names that are IP addresses, as text.
    package let addresses: [String]
    /// The certificate's public key, in DER. Empty if it can't be read.
    package let publicKey: [UInt8]
}

extension PeerIdentity {
    /// Reads the names from a certificate. The caller keeps ownership of the certificate.
    init(certificate: OpaquePointer) {
        var dnsNames: [String] = []
        var uris: [String] = []
        var addresses: [String] = []
        for (kind, raw) in X509Fields.alternativeNames(of: certificate) {
            // Ignore names that contain a NUL byte, which is a known attack on name comparison.
            if kind == GEN_IPADD {
                if let text = IPAddress.text(raw) { addresses.append(text) }
            } else if !raw.contains(0) {
                let text = String(decoding: raw, as: UTF8.self)
                if kind == GEN_DNS { dnsNames.append(text) }
                if kind == GEN_URI { uris.append(text) }
            }
        }
        let name = X509Fields.commonName(X509_get_subject_name(certificate))
        self.init(
            commonName: name?.utf8.contains(0) == true ? nil : name,
            dnsNames: dnsNames,
            uris: uris,
            addresses: addresses,
            publicKey: X509Fields.publicKey(X509_get0_pubkey(certificate))
        )
    }
}

/// Reads the fields of an OpenSSL certificate as they are, without judging them.
package enum X509Fields {
    package static func alternativeNames(
        of certificate: OpaquePointer
    ) -> [(kind: Int32, raw: [UInt8])] {
        guard let names = shim_X509_alternative_names(certificate) else { return [] }
        defer { shim_names_free(names) }
        return (0..<max(0, shim_names_count(names))).map { index in
            var bytes: UnsafePointer<UInt8>?
            var count: Int32 = 0
            let kind = shim_names_get(names, index, &bytes, &count)
            return (kind, [UInt8](UnsafeBufferPointer(start: bytes, count: Int(max(0, count)))))
        }
    }

    /// Returns the public part of a key in DER, or nothing if it can't be encoded.
    package static func publicKey(_ key: OpaquePointer?) -> [UInt8] {
        var bytes: UnsafeMutablePointer<UInt8>?
        let count = i2d_PUBKEY(key, &bytes)
        defer { CRYPTO_free(bytes, nil, 0) }
        return [UInt8](UnsafeBufferPointer(start: bytes, count: Int(max(0, count))))
    }

    /// Converts `time` to seconds since 1970. Returns 0 if it is invalid.
    package static func seconds(_ time: UnsafePointer<ASN1_TIME>?) -> Int64 {
        var broken = tm()
        guard ASN1_TIME_to_tm(time, &broken) == 1 else { return 0 }
        return Int64(timegm(&broken))
    }

    package static func commonName(_ subject: OpaquePointer?) -> String? {
        guard let subject else { return nil }
        let index = X509_NAME_get_index_by_NID(subject, NID_commonName, -1)
        guard index >= 0, let entry = X509_NAME_get_entry(subject, index),
            let value = X509_NAME_ENTRY_get_data(entry)
        else { return nil }
        var text: UnsafeMutablePointer<UInt8>?
        let count = ASN1_STRING_to_UTF8(&text, value)
        guard count >= 0, let text else { return nil }
        defer { CRYPTO_free(text, nil, 0) }
        let raw = UnsafeBufferPointer(start: text, count: Int(count))
        return String(decoding: raw, as: UTF8.self)
    }
}

/// Converts IP addresses to and from their form in certificates: 4 or 16 bytes.
package enum IPAddress {
    package static func isValid(_ text: String) -> Bool { bytes(text) != nil }

    /// Parses an IP address into bytes. Returns nil if the text is not an IP address.
    package static func bytes(_ text: String) -> [UInt8]? {
        var four = in_addr()
        if inet_pton(AF_INET, text, &four) == 1 { return withUnsafeBytes(of: four) { Array($0) } }
        var sixteen = in6_addr()
        if inet_pton(AF_INET6, text, &sixteen) == 1 {
            return withUnsafeBytes(of: sixteen) { Array($0) }
        }
        return nil
    }

    package static func text(_ bytes: [UInt8]) -> String? {
        let family: Int32
        switch bytes.count {
        case 4: family = AF_INET
        case 16: family = AF_INET6
        default: return nil
        }
        var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        guard inet_ntop(family, bytes, &text, socklen_t(text.count)) != nil else { return nil }
        return String(
            decoding: text.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) },
            as: UTF8.self
        )
    }
}
