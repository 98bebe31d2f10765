/// One change that a macro makes to a case.
public enum MacroStep: Hashable, Sendable {
    case addTag(String)
    case removeTag(String)
    case priority(Priority)
    case queue(String)
    case status(CaseStatus)

    /// The step's kind and its value as plain texts, such as `("add-tag", "vip")`.
    public var parts: (kind: String, value: String) {
        switch self {
        case .addTag(let tag): ("add-tag", tag)
        case .removeTag(let tag): ("remove-tag", tag)
        case .priority(let priority): ("priority", priority.label)
        case .queue(let queue): ("queue", queue)
        case .status(let status): ("status", status.label)
        }
    }

    /// Reads `parts`. Returns nil if they name no step.
    public init?(kind: String, value: String) {
        let step: MacroStep? =
            switch kind {
            case "add-tag": .addTag(value)
            case "remove-tag": .removeTag(value)
            case "priority": Priority(label: value).map { .priority($0) }
            case "queue": .queue(value)
            case "status": MacroSteps.statuses.first { $0.label == value }.map { .status($0) }
            default: nil
            }
        guard let step, !value.isEmpty else { return nil }
        self = step
    }
}

/// The changes that a macro makes to a case. ``SavedReply`` has the same fields, and explains them.
public struct MacroSteps: Hashable, Sendable {
    /// The tags to add.
    public var addTags: [String] = []
    /// The tags to remove.
    public var removeTags: [String] = []
    /// The new priority.
    public var priority: Priority?
    /// The queue to transfer the case to. Empty for none.
    public var queue = ""
    /// The new status.
    public var status: CaseStatus?

    /// Creates steps that change nothing.
    public init() {}
}

extension MacroAction {
    /// A macro that sends `text`, unless it is empty, and runs `steps`.
    public init(_ steps: MacroSteps, saying text: String) {
        self.init()
        (self.text, addTags, removeTags) = (text, steps.addTags, steps.removeTags)
        (priority, queue, status) = (steps.priority, steps.queue, steps.status)
    }
}

extension MacroSteps {
    /// The statuses that a macro can set.
    public static let statuses: [CaseStatus] = [.pending, .resolved]

    /// Collects steps. Of several priorities, queues or statuses, the last one counts.
    public init(_ steps: [MacroStep]) {
        self.init()
        for step in steps {
            switch step {
            case .addTag(let tag): addTags.append(tag)
            case .removeTag(let tag): removeTags.append(tag)
            case .priority(let value): priority = value
            case .queue(let name): queue = name
            case .status(let value): status = value
            }
        }
    }

    /// True if there is no step.
    public var isEmpty: Bool { self == MacroSteps() }

    /// The steps one by one: tags, priority, queue and status.
    public var all: [MacroStep] {
        var steps = addTags.map(MacroStep.addTag) + removeTags.map(MacroStep.removeTag)
        if let priority { steps.append(.priority(priority)) }
        if !queue.isEmpty { steps.append(.queue(queue)) }
        if let status { steps.append(.status(status)) }
        return steps
    }
}
