import CaseModel
import CaseStore
import Primitives
import ReplicaStore
import ShardRuntime

/// Records incoming emails and their cases. Each email must map to one case, however often it is
/// delivered.
final class MailBook {
    /// The maximum number of distinct emails. After that, only duplicates arrive.
    private static let mailsMax = 12

    static let channel = UserID("channel:email")

    struct Mail {
        let key: String
        let command: CaseCommand

        var contentHash: SHA256Digest { SHA256Digest(hashing: Array(key.utf8)) }

        /// The idempotency scope for submitting this email. It hashes `key` instead of the email's
        /// content, because intake has already checked that emails with the same `key` are
        /// identical.
        var scope: IdempotencyScope {
            IdempotencyScope(
                user: MailBook.channel,
                method: "/casecluster.v1.Intake/Submit",
                key: key,
                requestHash: contentHash
            )
        }
    }

    private unowned let world: World
    private var mails: [Mail] = []
    private var cases: [String: CaseID] = [:]

    init(_ world: World) { self.world = world }

    /// Returns the next incoming email, which is either new or a duplicate.
    func next(words: String, _ world: World) -> Mail {
        if !mails.isEmpty, mails.count >= Self.mailsMax || world.chance(50) {
            return world.pick(mails)
        }
        let mail = Mail(
            key: "<\(mails.count)@example.org>",
            command: Conversation.creation(words: words, world)
        )
        mails.append(mail)
        return mail
    }

    /// Records the case ID that was returned for an email.
    func taken(_ mail: Mail, _ id: CaseID) {
        if let known = cases[mail.key], known != id {
            world.fail("mail \(mail.key) went to \(known) and to \(id)")
        }
        cases[mail.key] = id
    }

    /// Checks that the case ID stored for each email equals the ID that was returned to the client.
    func check() {
        for mail in mails {
            guard let id = cases[mail.key] else { continue }
            let leader = world.leader(of: GroupID(shard: id.shard))
            guard let replica = leader as? ReplicaHost<CheckedShard> else { continue }
            do throws(StoreError) {
                let claim = try replica.machine.machine.store.read { reader throws(StoreError) in
                    try reader.claim(key: mail.key, channel: Self.channel)
                }
                if claim?.caseID != id {
                    world.fail("mail \(mail.key) went to \(id), and its claim has forgotten it")
                }
            } catch {
                world.fail("the claim of mail \(mail.key) can't be read: \(error)")
            }
        }
    }
}
