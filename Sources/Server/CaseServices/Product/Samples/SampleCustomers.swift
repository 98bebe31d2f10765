import CaseModel
import Primitives
import ShardRuntime

/// Receives the emails of sample cases in place of a mail server, and replies as their customers.
///
/// A reply waits in the memory of the node that leads the case's shard. If that node stops within
/// the delay, the customer replies to the next response instead.
struct SampleCustomers: Sendable {
    /// The time that a customer takes to reply.
    private static let delay = Duration.seconds(5)
    /// The maximum number of replies that wait. Each sample needs one; further ones are dropped.
    private static let waitingMax = 32

    private struct Reply {
        let sample: Sample
        let caseID: CaseID
        /// The Message-ID of the email that the customer has received.
        let answers: String
        let dueAt = ContinuousClock.now + SampleCustomers.delay
    }

    private let intake: IntakeService
    private let log: RateLimitedLogger
    private let waiting = AsyncStream<Reply>.makeStream(
        bufferingPolicy: .bufferingOldest(waitingMax)
    )

    init(intake: IntakeService, log: RateLimitedLogger) {
        self.intake = intake
        self.log = log
    }

    /// Takes an email of a sample case. A person's response makes the customer reply.
    func receive(_ email: OutboundMessage) {
        guard email.isAnswer, !email.isAutomatic, email.isForCustomer, email.copy == 0,
            let sample = Sample.replying.first(where: { $0.address == email.recipient })
        else { return }
        waiting.continuation.yield(
            Reply(sample: sample, caseID: email.record.id, answers: email.mail.externalKey)
        )
    }

    /// Runs until its task is cancelled.
    func run() async {
        for await reply in waiting.stream {
            guard await pause(reply.dueAt - .now) else { return }
            do {
                try await send(reply)
            } catch {
                log.notice("a sample customer failed to reply", metadata: ["error": "\(error)"])
            }
        }
    }

    private func send(_ reply: Reply) async throws {
        // The customer of a resolved case stays silent, because a reply would reopen it.
        guard let shard = intake.context.shard(of: reply.caseID),
            try await intake.context.query(ReadRecord(reply.caseID), of: shard)?.status.isLive
                == true
        else { return }
        try await reply.sample.reply(to: reply.answers, on: reply.caseID, to: intake)
    }
}
