import CaseClient
import Foundation
import Translations

/// The cases behind one of the dashboard's two counts of SLA targets. Each is a part of the list
/// "SLA due", which has the earliest target first. The raw value names its page.
enum DueList: String, CaseIterable {
    case overdue
    case soon = "due-soon"

    private static let hourMs: Int64 = 3_600_000

    var path: String { "/dashboard/\(rawValue)" }

    func title(_ t: Language) -> String {
        self == .overdue ? t("Overdue") : t("Due within an hour")
    }

    /// Returns this list's part of a page of "SLA due", and the next page's token if the list goes on.
    func part(of page: ListResponse, now: Date) -> (cases: [Case], next: String) {
        let present = Int64(now.timeIntervalSince1970 * 1_000)
        let times: Range<Int64> = self == .overdue ? 0..<present : present..<(present + Self.hourMs)
        let cases = page.cases.filter { times.contains($0.slaTargetMs ?? .max) }
        let last: Int64 = page.cases.last?.slaTargetMs ?? 0
        return (cases, last < times.upperBound ? page.nextPageToken : "")
    }
}
