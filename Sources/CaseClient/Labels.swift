import CaseModel
import CaseProtocol

// Display names for the protocol's enums: English labels such as `propose-solution`, and the terms
// used in Swedish contact centres. An unknown value is shown as its number.

extension PBCaseStatus {
    /// The English label, such as `new` or `escalated`.
    public var label: String { spelled(\CaseStatus.label) }
    /// The Swedish name, such as `Nytt` or `Eskalerat`.
    public var swedish: String { spelled(\CaseStatus.swedish) }
    /// Parses an English label. Returns nil if it is unknown.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBRole {
    /// The English label, such as `agent` or `ai-agent`.
    public var label: String { spelled(\Role.label) }
    /// The Swedish name, such as `Agent` or `AI-agent`.
    public var swedish: String { spelled(\Role.swedish) }
    /// Parses an English label. Returns nil if it is unknown.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBPriority {
    /// The English label: `low`, `normal`, `high` or `urgent`.
    public var label: String { spelled(\Priority.label) }
    /// The Swedish name, such as `Låg` or `Normal`.
    public var swedish: String { spelled(\Priority.swedish) }
    /// Parses an English label. Returns nil if it is unknown.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBHelpReason {
    /// The English label: `answer-late`, `solution-late` or `urgent`.
    public var label: String { spelled(\HelpReason.label) }
}

extension PBChannel {
    /// The English label: `email`, `chat`, `call` or `api`.
    public var label: String { spelled(\Channel.label) }
    /// The Swedish name, such as `E-post` or `Chatt`.
    public var swedish: String { spelled(\Channel.swedish) }
    /// Parses an English label. Returns nil if it is unknown.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBLinkKind {
    /// The English label: `follow-up-of`, `related-to` or `followed-up-by`.
    public var label: String { spelled(\LinkKind.label) }
    /// The phrase shown before the linked case's ID: `follows`, `see also` or `goes on in`.
    public var words: String {
        switch self {
        case .followUpOf: "follows"
        case .followedUpBy: "goes on in"
        default: "see also"
        }
    }
    /// Parses an English label. Returns nil if it is unknown.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBSenderKind {
    /// The English label: `other`, `customer`, `participant` or `machine`.
    public var label: String { spelled { (kind: SenderKind) in "\(kind)" } }
    /// Parses an English label. Returns nil if it is unknown.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBEntryKind {
    /// The English label, such as `created` or `comment`.
    public var label: String {
        if case .UNRECOGNIZED(let number) = self { "\(number)" } else { "\(self)" }
    }
}

extension PBTokenKind {
    /// The English label: `access`, `node`, `sign-in` or `session`.
    public var label: String {
        switch self {
        case .unspecified: ""
        case .signIn: "sign-in"
        case .UNRECOGNIZED(let number): "\(number)"
        default: "\(self)"
        }
    }
}

extension PBSubmitOutcome {
    /// The English label: `created`, `commented`, `attached`, `follow-up` or `refused`.
    public var label: String {
        switch self {
        case .followUp: "follow-up"
        case .refused: "refused"
        case .UNRECOGNIZED(let number): "\(number)"
        default: "\(self)"
        }
    }
}

extension SharedEnumeration {
    fileprivate func spelled<Value: RawRepresentable<UInt8>>(_ label: (Value) -> String) -> String {
        UInt8(exactly: rawValue).flatMap(Value.init).map(label)
            ?? (rawValue == 0 ? "" : "\(rawValue)")
    }
}

extension CaseIterable {
    fileprivate init?(label: String, _ labelOf: (Self) -> String) {
        guard !label.isEmpty, let found = Self.allCases.first(where: { labelOf($0) == label })
        else { return nil }
        self = found
    }
}
