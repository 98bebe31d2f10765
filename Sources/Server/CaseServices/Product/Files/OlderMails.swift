import CaseAPI
import Mail
import Primitives
import Synchronization

/// Serves the full texts and attachments of mails that were stored before cluster version 5, and
/// exist only inside their raw bytes. Newer mails are never parsed by a read.
///
/// A node parses one such mail at a time and remembers the result. Other reads that would have to
/// parse are told to retry, so these mails can occupy only one reader thread.
enum OlderMails {
    /// The maximum number and total size of the remembered mails. The oldest goes first.
    private static let mailsMax = 256
    private static let bytesMax = 32 << 20

    private static let remembered = Mutex<[(digest: SHA256Digest, mail: StoredMail)]>([])
    private static let parsing = Mutex(())

    /// Returns the content of `raw`. Only a caller that may read those bytes can name the entry.
    /// - Throws: an overload, which clients retry, while another mail is being parsed.
    static func mail(_ raw: [UInt8]) throws(WireError) -> StoredMail {
        let digest = SHA256Digest(hashing: raw)
        if let known = remembered.withLock({ $0.first { $0.digest == digest } }) {
            return known.mail
        }
        let parsed = parsing.withLockIfAvailable { _ in
            let mail = StoredMail(parsing: raw)
            remembered.withLock { mails in
                mails.append((digest, mail))
                while mails.count > mailsMax
                    || mails.reduce(0, { $0 + $1.mail.byteCount }) > bytesMax
                {
                    mails.removeFirst()
                }
            }
            return mail
        }
        guard let parsed else { throw WireError(ReplicaFailure.overloaded(inFlight: 1, limit: 1)) }
        return parsed
    }
}
