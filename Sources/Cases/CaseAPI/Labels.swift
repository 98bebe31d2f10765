import Primitives

/// An enumeration that people see in Swedish too. The English labels are generated.
public protocol SwedishNamed: ProtoEnumeration {
    /// The term used in Swedish contact centres.
    var swedish: String { get }
}

extension Optional where Wrapped: SwedishNamed {
    /// The Swedish term. Empty if the field is unset, or has a value that is unknown here.
    public var swedish: String { self?.swedish ?? "" }
}

extension CaseStatus: SwedishNamed {
    /// The term used in Swedish contact centres.
    public var swedish: String {
        switch self {
        case .new: "Nytt"
        case .escalated: "Eskalerat"
        case .assigned: "Tilldelat"
        case .open: "Öppet"
        case .parked: "Parkerat"
        case .pending: "Väntar"
        case .resolved: "Löst"
        case .closed: "Stängt"
        case .archived: "Arkiverat"
        case .deleted: "Raderat"
        }
    }
}

extension Role: SwedishNamed {
    /// The term used in Swedish contact centres.
    public var swedish: String {
        switch self {
        case .requester: "Begärande"
        case .agent: "Agent"
        case .supervisor: "Supervisor"
        case .reviewer: "Granskare"
        case .aiAgent: "AI-agent"
        case .admin: "Administratör"
        case .system: "System"
        case .intake: "Kanal"
        }
    }
}

extension Priority: SwedishNamed {
    /// The term used in Swedish contact centres.
    public var swedish: String {
        switch self {
        case .low: "Låg"
        case .normal: "Normal"
        case .high: "Hög"
        case .urgent: "Brådskande"
        }
    }
}

extension CaseChannel: SwedishNamed {
    /// The term used in Swedish contact centres.
    public var swedish: String {
        switch self {
        case .email: "E-post"
        case .chat: "Chatt"
        case .call: "Samtal"
        case .api: "API"
        }
    }
}
