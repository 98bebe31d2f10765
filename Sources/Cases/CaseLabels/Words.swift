import CaseAPI
import Translations

extension Language {
    package func word(for status: CaseStatus?) -> String {
        switch status {
        case .new: self("New", context: "status")
        case .escalated: self("Escalated", context: "status")
        case .assigned: self("Assigned", context: "status")
        case .open: self("Open", context: "status")
        case .parked: self("Parked", context: "status")
        case .pending: self("Pending", context: "status")
        case .resolved: self("Resolved", context: "status")
        case .closed: self("Closed", context: "status")
        case .archived: self("Archived", context: "status")
        case .deleted: self("Deleted", context: "status")
        case nil: ""
        }
    }

    package func word(for role: Role?) -> String {
        switch role {
        case .requester: self("Requester")
        case .agent: self("Agent")
        case .supervisor: self("Supervisor")
        case .reviewer: self("Reviewer")
        case .aiAgent: self("AI agent")
        case .admin: self("Admin")
        case .system: self("System")
        case .intake: self("Channel")
        case .integration: self("Integration")
        case nil: ""
        }
    }

    package func word(for priority: Priority?) -> String {
        switch priority {
        case .low: self("Low")
        case .normal: self("Normal")
        case .high: self("High")
        case .urgent: self("Urgent")
        case nil: ""
        }
    }

    package func word(for reason: HandOverReason?) -> String {
        switch reason {
        case .askedForPerson: self("The customer asked for a person")
        case .urgent: self("The case is urgent")
        case .legal: self("The customer mentioned legal action")
        case .noMatch: self("No article matched")
        case .triedTwice: self("Two tries did not help")
        case .emailReply: self("The customer wrote outside the chat")
        case .noReply: self("The customer did not reply")
        case .rejected: self("The answer did not help")
        case .unavailable: self("The AI agent was not available")
        case .timeout: self("The AI agent did not answer in time")
        case .left: self("The visitor left the chat")
        case .takenOver: self("A person took over")
        case .other, nil: self("Another reason")
        }
    }

    package func word(for channel: CaseChannel?) -> String {
        switch channel {
        case .email: self("Email")
        case .chat: self("Chat")
        case .phone: self("Call")
        case .api: self("Desk or API")
        case .webForm: self("Web form")
        case nil: ""
        }
    }
}
