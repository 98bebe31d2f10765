import CaseModel
import Primitives

/// Simulates a node's email intake. An email may arrive several times, through any client.
///
/// Intake has three steps: register the email's key, create the case, and store the case ID under
/// the key. An attempt may stop after any step. The next attempt starts again from the first step.
extension SimulatedClient {
    /// The timeout for one step, in microseconds.
    private static let stepTime: Int64 = 3_000_000

    func submitMail() {
        let mail = world.mails.next(words: nextWords(), world)
        var command = mail.command
        command.claim = ContactClaim(key: mail.key, contentHash: mail.contentHash)
        // Intake submits an email in one command if it can, and else in three steps.
        guard world.chance(70) else { return claim(mail) }
        let from = Int64(world.steps)
        attempt(
            home(of: mail.scope),
            until: world.now + Self.stepTime,
            .onCase(command, mail.scope)
        ) { [self] reply in
            guard case .result(.accepted(let receipt)) = reply else { return claim(mail) }
            world.book.created(receipt, mail.command, key: mail.scope.digest, from: from)
            world.mails.taken(mail, receipt.id)
            rest()
        }
    }

    private func claim(_ mail: MailBook.Mail) {
        let claim = ShardCommand.claim(
            key: mail.key,
            channel: MailBook.channel,
            contentHash: mail.contentHash
        )
        attempt(home(of: mail.scope), until: world.now + Self.stepTime, claim) { [self] reply in
            guard case .result(let result) = reply else { return rest() }
            guard case .claimed(let known) = result else {
                return world.fail("the claim of \(mail.key) is answered with \(result)")
            }
            guard let known else { return create(mail) }
            world.coverage[.mailKnown] += 1
            world.mails.taken(mail, known)
            rest()
        }
    }

    private func create(_ mail: MailBook.Mail) {
        let from = Int64(world.steps)
        let command = ShardCommand.onCase(mail.command, mail.scope)
        attempt(home(of: mail.scope), until: world.now + Self.stepTime, command) { [self] reply in
            guard case .result(let result) = reply else { return rest() }
            guard case .accepted(let receipt) = result else {
                return world.fail("a mail's case is answered with \(result)")
            }
            world.book.created(receipt, mail.command, key: mail.scope.digest, from: from)
            // Simulate a crash of the intake node at this point.
            guard !world.chance(20) else { return rest() }
            record(mail, receipt.id)
        }
    }

    private func record(_ mail: MailBook.Mail, _ id: CaseID) {
        let record = ShardCommand.recordClaim(
            key: mail.key,
            channel: MailBook.channel,
            caseID: id
        )
        attempt(home(of: mail.scope), until: world.now + Self.stepTime, record) { [self] reply in
            guard case .result(let result) = reply else { return rest() }
            if result != .claimed(caseID: id) {
                world.fail("mail \(mail.key) went to \(id), and its claim says \(result)")
            }
            world.mails.taken(mail, id)
            rest()
        }
    }
}
