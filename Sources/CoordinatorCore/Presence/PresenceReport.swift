import CaseModel
import ClusterPrimitives

/// How long somebody counts as there. A simulated world, which is shorter than a day, has its own times.
package struct PresenceTimes: Sendable {
    /// After the last key, click, or word in a call or chat.
    package var quiet = TimeSpan.seconds(600)
    /// After their last desk was closed: a page that is loaded anew is closed for a moment.
    package var desk = TimeSpan.seconds(60)
    /// Longest outage of a node that counts as presence: by then people have gone to another node, or home.
    package var outage = TimeSpan.seconds(3_600)
    /// Between two reports of a node. What stands in them decides who gets a call that rings now.
    package var report = TimeSpan.seconds(5)

    package init() {}
}
