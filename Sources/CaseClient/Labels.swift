import CaseModel
import CaseProtocol

// The protocol's enumerations as people spell them: `propose-solution` in English, the words of
// Swedish contact centres in Swedish. A number that this library does not know keeps its number.

extension PBCaseStatus {
    /// `new`, `escalated` …
    public var label: String { spelled(\CaseStatus.label) }
    /// `Nytt`, `Eskalerat` …
    public var swedish: String { spelled(\CaseStatus.swedish) }
    /// Reads a label; nil for anything else.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBRole {
    /// `agent`, `ai-agent` …
    public var label: String { spelled(\Role.label) }
    /// `Agent`, `AI-agent` …
    public var swedish: String { spelled(\Role.swedish) }
    /// Reads a label; nil for anything else.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBPriority {
    /// `low`, `normal`, `high`, `urgent`.
    public var label: String { spelled(\Priority.label) }
    /// `Låg`, `Normal` …
    public var swedish: String { spelled(\Priority.swedish) }
    /// Reads a label; nil for anything else.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBHelpReason {
    /// `answer-late`, `solution-late`, `urgent`.
    public var label: String { spelled(\HelpReason.label) }
}

extension PBChannel {
    /// `email`, `chat`, `call`, `api`.
    public var label: String { spelled(\Channel.label) }
    /// `E-post`, `Chatt` …
    public var swedish: String { spelled(\Channel.swedish) }
    /// Reads a label; nil for anything else.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBLinkKind {
    /// `follow-up-of`, `related-to`, `followed-up-by`.
    public var label: String { spelled(\LinkKind.label) }
    /// How the other case's number is announced: `follows`, `see also`, `goes on in`.
    public var words: String {
        switch self {
        case .followUpOf: "follows"
        case .followedUpBy: "goes on in"
        default: "see also"
        }
    }
    /// Reads a label; nil for anything else.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBSenderKind {
    /// `other`, `customer`, `participant`, `machine`.
    public var label: String { spelled { (kind: SenderKind) in "\(kind)" } }
    /// Reads a label; nil for anything else.
    public init?(label: String) { self.init(label: label, \.label) }
}

extension PBEntryKind {
    /// `created`, `comment` …
    public var label: String {
        if case .UNRECOGNIZED(let number) = self { "\(number)" } else { "\(self)" }
    }
}

extension PBTokenKind {
    /// `access`, `node`, `sign-in`, `session`.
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
    /// `created`, `commented`, `attached`, `follow-up`.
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
