import CaseDirectory
import CaseModel

extension DispatchCase {
    /// True if the case counts toward its assignee's case limit.
    var isActive: Bool { status == .assigned || status == .open }

    /// True if the case is waiting to be offered to an agent.
    var waits: Bool { status == .new || status == .escalated }
}
