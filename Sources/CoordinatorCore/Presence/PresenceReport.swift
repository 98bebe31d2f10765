import ClusterPrimitives

/// The timeouts that determine presence. Simulations cover less than a day and use their own
/// values.
package struct PresenceTimes: Sendable {
    /// How long a person counts as present after the last keystroke, click, or activity in a call
    /// or chat.
    package var quiet = TimeSpan.seconds(600)
    /// How long a person counts as present after closing their last window of the web UI. This
    /// allows for page reloads.
    package var desk = TimeSpan.seconds(60)
    /// How long a node's users still count as present during its outage. After that, they have
    /// switched nodes or gone home.
    package var outage = TimeSpan.seconds(3_600)
    /// The interval between a node's reports. It is short because presence decides which agent gets
    /// a ringing call.
    package var report = TimeSpan.seconds(5)

    package init() {}
}
