/// Spaces out the sign-ins to one server after it has refused one. Mail servers ban an address, and
/// directories lock an account, after five to ten failures.
package struct SignInPause: Sendable {
    /// The pause lasts as long as the refusals have, within these bounds.
    package static let shortest = Duration.seconds(300)
    package static let longest = Duration.seconds(1_800)

    /// Identifies the sign-in that the other fields are about. Another one is tried at once.
    package let credentials: [UInt8]
    /// True if the server did not refuse the last attempt.
    package private(set) var isProved = false
    private var refusal: (since: ContinuousClock.Instant, until: ContinuousClock.Instant)?
    private var words = ""

    package init(credentials: [UInt8]) { self.credentials = credentials }

    /// Returns the server's last refusal while no attempt may be made.
    package func refusal(at now: ContinuousClock.Instant) -> String? {
        refusal.flatMap { $0.until > now ? words : nil }
    }

    package mutating func accepted() { (isProved, refusal) = (true, nil) }

    /// Starts a pause. If `isRenewable`, the first refusal starts none: an access token may just
    /// have expired, and the next attempt has a new one.
    package mutating func refused(
        _ words: String,
        at now: ContinuousClock.Instant,
        isRenewable: Bool = false
    ) {
        let since = refusal?.since ?? now
        let pause = min(max(now - since, Self.shortest), Self.longest)
        refusal = (since, isRenewable && refusal == nil ? now : now + pause)
        (isProved, self.words) = (false, words)
    }
}
