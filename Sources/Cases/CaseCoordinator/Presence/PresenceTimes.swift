import Primitives

/// The timeouts that decide whether a person counts as present. Simulations override them, because
/// a simulated run covers less than a day.
package struct PresenceTimes: Sendable {
    /// How long a person counts as present after the last keystroke, click, or activity in a call
    /// or chat.
    package var quiet = TimeSpan.seconds(600)
    /// How long a person counts as present after closing their last window of the web UI. This
    /// allows for page reloads.
    package var desk = TimeSpan.seconds(60)
    /// How long a node's users still count as present while the node is down. After that, they are
    /// assumed to have switched nodes or gone home.
    package var outage = TimeSpan.seconds(3_600)
    /// The interval between a node's reports. It is short because presence decides which agent gets
    /// a ringing call.
    package var report = TimeSpan.seconds(5)

    package init() {}
}
