// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import Translations

extension ActionButton {
    static let all = [
        ActionButton(action: "thanks", label: Phrase("No reply needed"), icon: .solved, key: "Y", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "assign-to-me", label: Phrase("Take"), icon: .plus, key: "A", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "take-back", label: Phrase("Take back"), icon: .undo, key: "", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "helped", label: Phrase("Help is there"), icon: .check, key: "", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "accept", label: Phrase("Accept"), icon: .check, key: "A", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "mark-read", label: Phrase("I have read it"), icon: .check, key: "A", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "decline", label: Phrase("Decline"), icon: .close, key: "", fields: [.reason], isNext: false, leavesDesk: false),
        ActionButton(action: "resume", label: Phrase("Resume"), icon: .undo, key: "U", fields: [], isNext: true, leavesDesk: false),
        ActionButton(action: "propose-solution", label: Phrase("Resolve"), icon: .check, key: "S", fields: [.message, .note], isNext: true, leavesDesk: false),
        ActionButton(action: "park", label: Phrase("Park"), icon: .parked, key: "P", fields: [.reason, .until], isNext: false, leavesDesk: false),
        ActionButton(action: "reopen", label: Phrase("Reopen"), icon: .undo, key: "O", fields: [.reason], isNext: false, leavesDesk: false),
        ActionButton(action: "transfer-to-queue", label: Phrase("Transfer"), icon: .move, key: "T", fields: [.queue, .reason], isNext: false, leavesDesk: false),
        ActionButton(action: "escalate", label: Phrase("Escalate"), icon: .up, key: "E", fields: [.target, .reason], isNext: false, leavesDesk: true),
        ActionButton(action: "transfer-to-agent", label: Phrase("To a colleague"), icon: .person, key: "", fields: [.agent, .reason], isNext: false, leavesDesk: true),
        ActionButton(action: "forward", label: Phrase("Forward"), icon: .mail, key: "", fields: [.to, .entry, .text], isNext: false, leavesDesk: false),
        ActionButton(action: "wait-for-external", label: Phrase("Wait for somebody else"), icon: .clock, key: "", fields: [.party, .reason], isNext: false, leavesDesk: false),
        ActionButton(action: "reassign", label: Phrase("Assign"), icon: .person, key: "", fields: [.agent, .reason], isNext: false, leavesDesk: true),
        ActionButton(action: "review", label: Phrase("Review"), icon: .eye, key: "", fields: [.mark, .remarks], isNext: true, leavesDesk: false),
        ActionButton(action: "close", label: Phrase("Close"), icon: .solved, key: "", fields: [.note], isNext: false, leavesDesk: false),
        ActionButton(action: "restore", label: Phrase("Restore"), icon: .undo, key: "", fields: [], isNext: false, leavesDesk: false),
        ActionButton(action: "delete", label: Phrase("Delete"), icon: .bin, key: "", fields: [.reason], isNext: false, leavesDesk: true),
        ActionButton(action: "erase", label: Phrase("Erase for good"), icon: .bin, key: "", fields: [.reason, .sure], isNext: false, leavesDesk: true)
    ]
}
