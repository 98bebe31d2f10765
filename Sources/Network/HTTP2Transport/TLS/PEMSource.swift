import COpenSSL

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// The source of a PEM-encoded certificate or key: a file or memory.
package enum PEMSource: Sendable {
    /// A file that is read when the TLS context is created.
    case file(String)
    /// PEM text in memory.
    case bytes([UInt8])

    /// The maximum size of a PEM file. Larger files are rejected.
    static let fileBytesMax = 1 << 20

    /// The name for messages: the file's path, or "memory".
    var name: String {
        switch self {
        case .file(let path): path
        case .bytes: "memory"
        }
    }

    func contents() throws(TransportError) -> [UInt8] {
        switch self {
        case .bytes(let bytes): return bytes
        case .file(let path): return try Self.readFile(path)
        }
    }

    private static func readFile(_ path: String) throws(TransportError) -> [UInt8] {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw .file(path: path, errno: errno) }
        defer { close(descriptor) }
        var text: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: 16_384)
        while true {
            let count = read(descriptor, &piece, piece.count)
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else { throw .file(path: path, errno: errno) }
            guard count > 0 else { return text }
            text.append(contentsOf: piece[..<count])
            guard text.count <= fileBytesMax else { throw .file(path: path, errno: EFBIG) }
        }
    }
}

/// Parses PEM text with libcrypto. The caller must free the returned objects.
package enum PEM {
    /// Returns all certificates in the text, in order. Throws if there are none.
    package static func certificates(_ text: [UInt8]) throws(TransportError) -> [OpaquePointer] {
        OpenSSLErrors.clear()
        guard let bio = BIO_new_mem_buf(text, Int32(clamping: text.count)) else {
            throw .openSSL(OpenSSLErrors.take())
        }
        defer { BIO_free(bio) }
        var found: [OpaquePointer] = []
        while let certificate = PEM_read_bio_X509(bio, nil, { _, _, _, _ in -1 }, nil) {
            found.append(certificate)
        }
        let last = ERR_peek_last_error()
        ERR_clear_error()
        // OpenSSL reports the normal end of input as "no start line". Any other error means a
        // malformed block.
        guard shim_ERR_reason(last) == PEM_R_NO_START_LINE, !found.isEmpty else {
            for certificate in found { X509_free(certificate) }
            throw .badCertificate(found.isEmpty ? "no certificate in PEM text" : "broken PEM text")
        }
        return found
    }

    /// Parses the private key in the PEM text.
    package static func key(_ text: [UInt8]) throws(TransportError) -> OpaquePointer {
        OpenSSLErrors.clear()
        guard let bio = BIO_new_mem_buf(text, Int32(clamping: text.count)) else {
            throw .openSSL(OpenSSLErrors.take())
        }
        defer { BIO_free(bio) }
        // The callback replaces libcrypto's default, which prompts for a passphrase on the
        // terminal.
        guard let key = PEM_read_bio_PrivateKey(bio, nil, { _, _, _, _ in -1 }, nil) else {
            _ = OpenSSLErrors.take()
            throw .badCertificate("no private key in PEM text, or one with a passphrase")
        }
        return key
    }

    /// Returns the bytes that `write` writes to a memory BIO.
    package static func text(
        _ write: (OpaquePointer) -> Int32
    ) throws(TransportError) -> [UInt8] {
        OpenSSLErrors.clear()
        guard let bio = BIO_new(BIO_s_mem()) else { throw .openSSL(OpenSSLErrors.take()) }
        defer { BIO_free(bio) }
        guard write(bio) == 1 else { throw .openSSL(OpenSSLErrors.take()) }
        var start: UnsafeMutablePointer<CChar>?
        let count = shim_BIO_memory(bio, &start)
        guard let start, count > 0 else { throw .openSSL(OpenSSLErrors.take()) }
        return start.withMemoryRebound(to: UInt8.self, capacity: count) {
            [UInt8](UnsafeBufferPointer(start: $0, count: count))
        }
    }
}
