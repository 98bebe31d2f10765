/// All user interface text in one language. A missing translation is a compile error.
struct Catalogue: Sendable {
    let code: String
    // Signing in
    let signIn: String, signOut: String, tokenHint: String, tokenUnknown: String, signInAs: String
    // Views
    let myCases: String, waiting: String, solved: String, queues: String, cases: String
    let noCases: String, chooseCase: String
    // Search
    let ended: String, nothingYet: String, searchScope: String, lookedBackTo: String
    let lookedAtOpen: String, otherTeams: String, allOfTheirs: String
    let toAnswer: String, offeredToYou: String, waitsForSomebody: String, parked: String
    let views: String, hide: String, team: String, number: String, late: String, add: String
    let save: String, wayIn: String
    // Notifications
    let new: String, alerts: String, alertTitle: String, alertNotification: String
    let alertSound: String, alertRefused: String
    let cameToYou: String, customerWrote: String, caseWaits: String
    // A case
    let nobody: String, closes: String, back: String, noteMark: String
    let channel: String, byMail: String, byChat: String, byCall: String, byWeb: String
    let earlier: String, customerLabel: String, otherCases: String, history: String
    let queue: String, priority: String, tags: String, onItsWay: String, notDelivered: String
    let folded: String, files: String, delivered: String, acknowledged: String
    let change: String, changeCustomer: String, newTag: String, remove: String, search: String
    let serverSays: String, callRecord: String, bySomebody: String, escalated: String
    let parkedStep: String, waitsFor: String, movedTo: String, without: String, erasedStep: String
    let unverifiedSender: String, uninvited: String, through: String
    let follows: String, goesOnIn: String, seeAlso: String
    // Writing
    let reply: String, note: String, send: String, sendAndWait: String, keepNote: String
    let draftKept: String, clear: String, noAnswer: String, replies: String, looksToo: String
    let program: String, suggestion: String, useSuggestion: String
    // Actions
    let more: String
    let reviewMark: String, remarks: String
    // Third-party senders
    let isCustomerToo: String, belongsToThis: String, ownMatter: String, aMachine: String
    let unmarked: String, undo: String
    // More actions
    let helped: String
    let needsHelp: String, answerLate: String, solutionLate: String, isUrgent: String
    let bin: String, noWayBack: String
    let erased: String
    let reasonLabel: String, message: String, solutionNote: String, closeNotes: String
    let whom: String, until: String
    let openEnd: String, aSupervisor: String
    let hours: String, days: String
    let givenTo: String, byItself: String, noMail: String, goesTo: String
    let leaveOut: String, alsoTo: String, noWay: String, addAddress: String, callBack: String
    let yourCase: String, caseHint: String, openIt: String, centre: String
    // Customer replies and reminders
    let automaticMail: String
    let whenSilent: String, remindAfter: String, reminder: String, silenceAfter: String
    let noReplyCame: String
    // Errors and conflicts
    let answeredMeanwhile: String, wroteMeanwhile: String, changedMeanwhile: String
    let sendAnyway: String, doAnyway: String
    let someoneFaster: String, failed: String, gone: String, goOn: String
    // The customer's pages
    let yourCases: String, doesItWork: String, itWorks: String, notYet: String, writeAnswer: String,
        you: String
    let find: String, phone: String, matter: String, cancel: String
    let withdraw: String, toRead: String
    let closedNow: String, newCase: String, subjectLabel: String, publicSubject: String
    let howWasIt: String, thanks: String
    // Assigning cases to agents
    let available: String, away: String, offline: String, presence: String, takeCases: String
    let countsAsGone: String, letItRing: String, switchedYouOff: String, amHere: String
    let staff: String, board: String, stuck: String, inHand: String, maximum: String, since: String
    let nothingWaits: String, obstacle: String, supervisors: String, offered: String
    let handOver: String, backToQueue: String
    let dueFirst: String, answerBy: String, solveBy: String, inTime: String
    let lastDays: String, day: String, cameIn: String, cameBack: String, backlog: String
    let firstAnswer: String, toSolution: String, rating: String
    let nobodyThere: String, skillsMissing: String, noneAvailable: String, allFull: String
    let allHaveOffers: String
    let justOffered: String
    // People
    let people: String, addQueue: String, addAgent: String, name: String, address: String
    let role: String, linkHint: String, tryIt: String, tryHint: String, firstSteps: String
    let changes: String, by: String, what: String, removed: String, bringBack: String
    // Access
    let byLink: String, tokenOnDisk: String, endToken: String, tokenShown: String
    let clockAhead: String, clockShows: String, timeInForce: String, clockHint: String
    let clockWrong: String, clockRight: String
    let isSwedish: Bool
}

/// A language's catalogue, by reference. Every page holds one, and a copy of the catalogue itself
/// takes a retain for each text.
@dynamicMemberLookup
final class Phrases: Sendable {
    static let english = Phrases(.english)
    static let swedish = Phrases(.swedish)

    private let catalogue: Catalogue

    private init(_ catalogue: Catalogue) { self.catalogue = catalogue }

    subscript(dynamicMember text: KeyPath<Catalogue, String>) -> String { catalogue[keyPath: text] }

    var isSwedish: Bool { catalogue.isSwedish }

    static func of(_ acceptLanguage: String?) -> Phrases {
        let first = acceptLanguage?.prefix { $0 != "," && $0 != ";" && $0 != "-" }.lowercased()
        return first == "sv" ? .swedish : .english
    }

    /// Returns the English or the Swedish text, depending on the user's language. Meant for texts
    /// that only one page uses.
    func callAsFunction(_ english: String, _ swedish: String) -> String {
        isSwedish ? swedish : english
    }

    /// Translates the protocol's name for a kind of directory entry.
    func subject(_ name: String) -> String {
        let words = [
            "settings": ("Settings", "Inställningar"), "team": ("Team", "Team"),
            "queue": ("Queue", "Kö"), "principal": ("Person", "Person"),
            "token": ("Access", "Åtkomst"), "reply": ("Reply", "Svarsmall"),
            "node": ("Node", "Nod"), "mailbox": ("Mailbox", "Brevlåda"),
            "provider": ("Provider", "Leverantör"), "backup": ("Backup", "Säkerhetskopia"),
            "restoration": ("Opened after a restore", "Öppnad efter återställning"),
        ][name]
        return words.map { isSwedish ? $0.1 : $0.0 } ?? name
    }
}
