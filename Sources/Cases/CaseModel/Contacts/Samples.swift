import Primitives

// A sample case shows SLAs and email at work before an admin has set up either.

extension QueueService {
    /// The time in which a sample customer expects a reply, around the clock.
    private static let sampleResponseTime = TimeSpan.seconds(4 * 3_600)

    /// The SLA of sample cases, as long as neither the company nor their queue has one.
    static let ofSamples = QueueService(levels: [
        ServiceLevel(.firstResponse, within: sampleResponseTime),
        ServiceLevel(.nextResponse, within: sampleResponseTime),
    ])
}

extension MailContext {
    /// Stands in for the cluster's facts on a sample case, while the cluster can send no email.
    static let ofSamples = MailContext(domain: "example.com", incarnation: 0)
}
