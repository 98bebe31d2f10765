import CaseClient
import Foundation

/// Something to do with a case besides writing: a button, with a small form where it has to carry something.
///
/// Which ones there are the cluster says with each case (`CaseDetails.actions`); here is only how they look.
struct Move: Sendable {
    enum Field: String, Sendable {
        case reason, message, note, party
        case agent, queue, target, until, mark, remarks
        /// A box to tick before what can't be undone.
        case sure
    }

    /// As the cluster spells it.
    let action: String
    /// On the keyboard; empty for none.
    let key: String
    let fields: [Field]
    let title: KeyPath<Phrases, String> & Sendable
    /// Stands alone where there is no room for the title.
    var icon: Icon?

    static let all: [Move] = [
        Move(action: "thanks", key: "Y", fields: [], title: \.wasThanks, icon: .solved),
        Move(action: "assign-to-me", key: "A", fields: [], title: \.take, icon: .plus),
        Move(action: "take-back", key: "", fields: [], title: \.takeBack, icon: .undo),
        Move(action: "helped", key: "", fields: [], title: \.helped, icon: .check),
        Move(action: "accept", key: "A", fields: [], title: \.accept, icon: .check),
        Move(action: "mark-read", key: "A", fields: [], title: \.markRead, icon: .check),
        Move(action: "decline", key: "", fields: [.reason], title: \.decline, icon: .close),
        Move(action: "resume", key: "U", fields: [], title: \.resume, icon: .undo),
        Move(
            action: "propose-solution",
            key: "S",
            fields: [.message, .note],
            title: \.solve,
            icon: .check
        ),
        Move(action: "park", key: "P", fields: [.reason, .until], title: \.park, icon: .parked),
        Move(action: "reopen", key: "O", fields: [.reason], title: \.reopen, icon: .undo),
        Move(
            action: "transfer-to-queue",
            key: "T",
            fields: [.queue, .reason],
            title: \.transfer,
            icon: .move
        ),
        Move(
            action: "escalate",
            key: "E",
            fields: [.target, .reason],
            title: \.escalate,
            icon: .up
        ),
        Move(
            action: "transfer-to-agent",
            key: "",
            fields: [.agent, .reason],
            title: \.toAgent,
            icon: .person
        ),
        Move(
            action: "wait-for-external",
            key: "",
            fields: [.party, .reason],
            title: \.waitForOther,
            icon: .clock
        ),
        Move(
            action: "reassign",
            key: "",
            fields: [.agent, .reason],
            title: \.assign,
            icon: .person
        ),
        Move(action: "review", key: "", fields: [.mark, .remarks], title: \.review, icon: .eye),
        Move(action: "close", key: "", fields: [.note], title: \.close, icon: .solved),
        Move(action: "restore", key: "", fields: [], title: \.restore, icon: .undo),
        Move(action: "delete", key: "", fields: [.reason], title: \.delete, icon: .bin),
        Move(action: "erase", key: "", fields: [.reason, .sure], title: \.erase, icon: .bin),
    ]
}

extension Move {
    /// The step that usually comes next: it keeps its words where others are icons, and is filled where it takes one press.
    var isNext: Bool {
        ["assign-to-me", "accept", "mark-read", "resume", "propose-solution", "review"].contains(
            action
        )
    }

    /// Moves after which the case may be another team's, or in the bin, where this person does not see it.
    static let awayFromHere: Set<String> = [
        "transfer-to-agent", "escalate", "reassign", "delete", "erase",
    ]
}

/// The values of a form. Lines end as everywhere else, and not as browsers send them.
struct FormValues: Sendable {
    private let values: [String: String]

    init(_ values: [String: String] = [:]) {
        self.values = values.mapValues { $0.replacing("\r\n", with: "\n") }
    }

    subscript(name: String) -> String { values[name] ?? "" }

    /// Cases that a form names, with the versions that it showed.
    var cases: [(id: String, version: UInt64)] {
        values.compactMap { name, value in
            guard name.hasPrefix("case-"), let version = UInt64(value) else { return nil }
            return (String(name.dropFirst(5)), version)
        }
    }

    /// The values of all fields whose names begin so, in the order of their names.
    func all(_ prefix: String) -> [String] {
        values.filter { $0.key.hasPrefix(prefix) }.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Nil for a field that the form does not have.
    func given(_ name: String) -> String? { values[name] }
}

extension CaseOperation {
    /// The action that a form asks for; nil for one that there is no form for.
    init?(_ name: String, _ form: FormValues, now: Date) {
        let reason = form["reason"]
        switch name {
        case "comment": self = .comment(form["text"]).inCopy(form)
        case "note": self = .note(form["text"])
        case "request-info":
            // A box that is not ticked is not sent.
            let keepOpen = !form["may-solve"].isEmpty && form["silence-solves"].isEmpty
            self = .requestInfo(form["text"], keepOpen: keepOpen).inCopy(form)
        case "thanks": self = .thanks
        case "add-address": self = .update(.with { $0.requesterAddress = form["address"] })
        case "update":
            self = .update(
                .with {
                    if let title = form.given("title") { $0.title = title }
                    if let name = form.given("name") { $0.requesterName = name }
                    if let address = form.given("address") { $0.requesterAddress = address }
                    if let phone = form.given("phone") { $0.requesterPhone = phone }
                    $0.priority = CasePriority(label: form["priority"]) ?? .unspecified
                }
            )
        case "add-tag": self = .addTag(form["text"])
        case "remove-tag": self = .removeTag(form["text"])
        case "assign-to-me":
            self = form["from"].isEmpty ? .assignToMe : .takeOver(from: form["from"])
        case "take-back": self = .takeBack
        case "helped": self = .helped
        case "mark-sender":
            self = .markSender(
                form["address"],
                as: CaseSenderKind(label: form["as"]) ?? .unspecified
            )
        case "split": self = .split(entry: UInt64(form["entry"]) ?? 0)
        case "review": self = .review(mark: UInt32(form["mark"]) ?? 0, remarks: form["remarks"])
        case "answer-without-taking": self = .answerWithoutTaking(form["text"])
        case "accept": self = .accept
        case "decline": self = .decline(reason: reason)
        case "resume": self = .resume
        case "park":
            let hours = Int64(UInt16(form["until"]) ?? 0)
            let end =
                hours > 0 ? Int64(now.timeIntervalSince1970 * 1_000) + hours * 3_600_000 : 0
            self = .park(reason: reason, until: end)
        case "propose-solution":
            let note = form["note"].isEmpty ? form["message"] : form["note"]
            self = .proposeSolution(note: note, message: form["message"]).inCopy(form)
        case "reopen": self = .reopen(reason: reason)
        case "transfer-to-queue": self = .transfer(toQueue: form["queue"], reason: reason)
        case "transfer-to-agent": self = .transfer(toAgent: form["agent"], reason: reason)
        case "reassign": self = .reassign(to: form["agent"], reason: reason)
        case "wait-for-external":
            self = .waitForExternal(party: form["party"], reason: reason)
        case "escalate":
            let team = form["target"]
            self = .escalate(to: team.isEmpty ? .supervisor : .team(team), reason: reason)
        case "close": self = .close(notes: form["note"])
        case "restore": self = .restore
        case "delete": self = .delete(reason: reason)
        case "erase": self = .erase(reason: reason)
        case "accept-solution": self = .acceptSolution(saying: form["text"])
        case "withdraw": self = .withdraw
        case "mark-read": self = .markRead
        case "reject-solution": self = .rejectSolution(reason: form["text"])
        case "submit-survey":
            self = .submitSurvey(rating: UInt32(form["rating"]) ?? 0, text: form["text"])
        default: return nil
        }
    }
}
