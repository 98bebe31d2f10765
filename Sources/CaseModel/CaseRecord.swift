import ClusterPrimitives

extension LastMessage {
    /// Bytes of text that are kept: a line of a list.
    package static let textBytesMax = 160

    /// Shortens a text to one line.
    package init(_ text: String, from: PrincipalID, isCustomers: Bool, at: Timestamp) {
        self.text = Self.line(text)
        self.from = from
        self.isCustomers = isCustomers
        self.at = at
    }

    /// Words that a line may have and still be a greeting: "Dear Mr van Dyk,".
    private static let greetingWordsMax = 4

    /// The first line of a text that says more than a greeting, as the title of what has no subject; empty for a blank text.
    package static func firstLine(_ text: String) -> String {
        var greeting = ""
        // By bytes: a return and a line feed are one character.
        for part in text.utf8.split(whereSeparator: { $0 == 10 || $0 == 13 }) {
            let found = line(String(decoding: part, as: UTF8.self))
            let words = found.utf8.count { $0 == 0x20 } + 1
            let isGreeting = words <= greetingWordsMax && found.utf8.last == UInt8(ascii: ",")
            if !found.isEmpty, !isGreeting { return found }
            if greeting.isEmpty { greeting = found }
        }
        return greeting
    }

    /// By scalars and without tables, so that each replica cuts in the same place.
    static func line(_ text: String) -> String {
        var text = text
        return text.withUTF8 { bytes in
            String(unsafeUninitializedCapacity: textBytesMax) { line in
                var (place, count, isGap) = (0, 0, false)
                while place < bytes.count {
                    let first = bytes[place]
                    if (0x21..<0x7F).contains(first), !isGap, count < textBytesMax {
                        line[count] = first
                        (place, count) = (place + 1, count + 1)
                        continue
                    }
                    let scalar = bytes[place..<place + max(1, (~first).leadingZeroBitCount)]
                    place = scalar.endIndex
                    switch scalar.reduce(UInt32(0), { $0 << 8 | UInt32($1) }) {
                    // Controls, space, and the UTF-8 of U+0085, U+00A0, U+2028 and U+2029.
                    case 0...0x20, 0x7F, 0xC285, 0xC2A0, 0xE280A8, 0xE280A9: isGap = count > 0
                    default:
                        let start = count + (isGap ? 1 : 0)
                        guard start + scalar.count <= textBytesMax else { return count }
                        if isGap { line[count] = 0x20 }
                        (count, isGap) = (line[start...].initialize(fromContentsOf: scalar), false)
                    }
                }
                return count
            }
        }
    }
}

extension CaseRecord {
    /// Puts a new case together, at version 0, before its creation is applied.
    package init(id: CaseID, requester: Requester, queue: QueueID, team: TeamID, at: Timestamp) {
        self.init(
            id: id,
            status: .new,
            requester: requester,
            channel: .api,
            createdAt: at,
            updatedAt: at,
            queue: queue,
            team: team,
            priority: .normal,
            queuedAt: at
        )
    }

    /// Where it stands, or stood before it came into the bin: what else is in the record belongs to that.
    var standing: CaseStatus { deletion?.from ?? status }

    /// The customer has had an answer, in text or in a call.
    package var isAnswered: Bool { firstResponseAt != nil || hasSpoken }

    /// It can be solved without a word: the customer has had one, and has not said last that it does not help.
    package var needsNoMessage: Bool { isAnswered && !isRejected }

    /// Its customer may want nothing more: they answered a solution, or an AI agent, or didn't answer a question. Only a
    /// person can tell.
    package var mayBeOver: Bool {
        let isAnsweredByMachine = ownerRole == .aiAgent && firstResponseAt != nil
        let isFollowUp = firstResponseAt == nil && links.contains { $0.kind == .followUpOf }
        return switch status {
        case .new: answeredSolution != nil || isUnanswered || isFollowUp
        case .open: answeredSolution != nil || isUnanswered || isAnsweredByMachine
        case .pending: isAnsweredByMachine
        default: false
        }
    }

    /// Nothing is left but who did what when.
    package var isErased: Bool { status == .deleted && deletion == nil }

    /// Which of two waiting cases of the same priority comes first: the one with the greater number.
    package var turn: UInt8 {
        Self.turn(status, returnedFrom: returnedFrom, needsHelp: needsHelpSince != nil)
    }

    /// The same of what is known elsewhere of a case.
    package static func turn(
        _ status: CaseStatus,
        returnedFrom: Role?,
        needsHelp: Bool
    ) -> UInt8 {
        needsHelp ? needsHelpTurn : returnedFrom != nil ? 3 : status == .escalated ? 2 : 1
    }

    /// The turn of what calls for help, in whatever status.
    package static let needsHelpTurn: UInt8 = 4

    /// People beside its own team may read it.
    package var isShared: Bool { !alsoFor.isEmpty || moved != nil }

    /// A caller or a visitor waits for somebody to pick up: whoever gets it must accept it in time.
    var waitsForPickUp: Bool { (channel == .call || channel == .chat) && firstWorker == nil }

    /// Rings at its owner just now.
    package var isRinging: Bool { status == .assigned && dueAt != nil }

    /// When the bin is emptied of it.
    package var eraseAt: Timestamp? { deletion.map { $0.at + CaseLimits.binTime } }
}
