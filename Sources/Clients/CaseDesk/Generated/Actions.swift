// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import Translations

extension ActionButton {
    static let all = [
        ActionButton(action: "undo-transfer", label: Phrase("Undo transfer"), icon: .undo, key: "", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "undo-merge", label: Phrase("Undo merge"), icon: .undo, key: "", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "accept", label: Phrase("Accept"), icon: .check, key: "A", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "reopen", label: Phrase("Reopen"), icon: .undo, key: "O", fields: [.reason], isNext: true, opensNextCase: false, actsAtOnce: true),
        ActionButton(action: "assign-to-me", label: Phrase("Assign to me"), icon: .person, key: "A", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "mark-read", label: Phrase("Mark as read"), icon: .check, key: "A", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "dismiss-alert", label: Phrase("Dismiss alert"), icon: .bell, key: "", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "decline", label: Phrase("Decline"), icon: .close, key: "", fields: [.reason], isNext: false, opensNextCase: true, actsAtOnce: true),
        ActionButton(action: "resume", label: Phrase("Resume"), icon: .undo, key: "U", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "resolve", label: Phrase("Resolve"), icon: .check, key: "S", fields: [], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "park", label: Phrase("Park"), icon: .parked, key: "P", fields: [.reason, .until], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "transfer-to-queue", label: Phrase("Transfer"), icon: .move, key: "T", fields: [.queue, .reason], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "reassign", label: Phrase("Assign"), icon: .people, key: "", fields: [.agent, .reason], isNext: false, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "escalate", label: Phrase("Escalate"), icon: .up, key: "E", fields: [.target, .reason], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "forward", label: Phrase("Forward"), icon: .mail, key: "", fields: [.to, .entry, .text], isNext: false, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "wait-on-third-party", label: Phrase("Wait on a third party"), icon: .clock, key: "", fields: [.party, .reason], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "review", label: Phrase("Review"), icon: .eye, key: "", fields: [.rating, .comment], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "close", label: Phrase("Close case"), icon: .solved, key: "", fields: [.note], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "restore", label: Phrase("Restore"), icon: .undo, key: "", fields: [], isNext: true, opensNextCase: false, actsAtOnce: false),
        ActionButton(action: "mark-spam", label: Phrase("Spam"), icon: .block, key: "!", fields: [], isNext: false, opensNextCase: true, actsAtOnce: false),
        ActionButton(action: "delete", label: Phrase("Move to Trash"), icon: .bin, key: "", fields: [.reason], isNext: false, opensNextCase: true, actsAtOnce: true),
        ActionButton(action: "erase", label: Phrase("Erase permanently"), icon: .bin, key: "", fields: [.reason, .sure], isNext: false, opensNextCase: true, actsAtOnce: false)
    ]
}
