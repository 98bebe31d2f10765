// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.


extension ActionButton {
    static let all = [
        ActionButton(action: "thanks", english: "No reply needed", swedish: "Inget svar behövs", icon: .solved, key: "Y", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "assign-to-me", english: "Take", swedish: "Ta ärendet", icon: .plus, key: "A", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "take-back", english: "Take back", swedish: "Ta tillbaka", icon: .undo, key: "", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "helped", english: "Help is there", swedish: "Hjälp finns", icon: .check, key: "", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "accept", english: "Accept", swedish: "Acceptera", icon: .check, key: "A", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "mark-read", english: "I have read it", swedish: "Jag har läst det", icon: .check, key: "A", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "decline", english: "Decline", swedish: "Avböj", icon: .close, key: "", fields: [.reason], isNext: false, leavesDesk: false),
        ActionButton(action: "resume", english: "Resume", swedish: "Återuppta", icon: .undo, key: "U", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "propose-solution", english: "Resolve", swedish: "Lös", icon: .check, key: "S", fields: [.message, .note], isNext: true, leavesDesk: false),
        ActionButton(action: "park", english: "Park", swedish: "Parkera", icon: .parked, key: "P", fields: [.reason, .until], isNext: false, leavesDesk: false),
        ActionButton(action: "reopen", english: "Reopen", swedish: "Återöppna", icon: .undo, key: "O", fields: [.reason], isNext: false, leavesDesk: false),
        ActionButton(action: "transfer-to-queue", english: "Transfer", swedish: "Flytta", icon: .move, key: "T", fields: [.queue, .reason], isNext: false, leavesDesk: false),
        ActionButton(action: "escalate", english: "Escalate", swedish: "Eskalera", icon: .up, key: "E", fields: [.target, .reason], isNext: false, leavesDesk: true),
        ActionButton(action: "transfer-to-agent", english: "To a colleague", swedish: "Till en kollega", icon: .person, key: "", fields: [.agent, .reason], isNext: false, leavesDesk: true),
        ActionButton(action: "forward", english: "Forward", swedish: "Vidarebefordra", icon: .mail, key: "", fields: [.to, .entry, .text], isNext: false, leavesDesk: false),
        ActionButton(action: "wait-for-external", english: "Wait for somebody else", swedish: "Invänta någon annan", icon: .clock, key: "", fields: [.party, .reason], isNext: false, leavesDesk: false),
        ActionButton(action: "reassign", english: "Assign", swedish: "Tilldela", icon: .person, key: "", fields: [.agent, .reason], isNext: false, leavesDesk: true),
        ActionButton(action: "review", english: "Review", swedish: "Granska", icon: .eye, key: "", fields: [.mark, .remarks], isNext: true, leavesDesk: false),
        ActionButton(action: "close", english: "Close", swedish: "Stäng", icon: .solved, key: "", fields: [.note], isNext: false, leavesDesk: false),
        ActionButton(action: "restore", english: "Restore", swedish: "Återställ", icon: .undo, key: "", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "delete", english: "Delete", swedish: "Radera", icon: .bin, key: "", fields: [.reason], isNext: false, leavesDesk: true),
        ActionButton(action: "erase", english: "Erase for good", swedish: "Radera för gott", icon: .bin, key: "", fields: [.reason, .sure], isNext: false, leavesDesk: true)
    ]
}
