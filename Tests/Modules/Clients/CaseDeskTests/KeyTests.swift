import Foundation
import TestTraits
import Testing

@testable import CaseDesk

/// Goal: Deploy/Guide/desk.md documents the keyboard shortcut of every case button.
@Test(.short) func everyKeyboardShortcutIsDocumented() throws {
    let root = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../..")
    let page = try String(contentsOf: root.appending(path: "Deploy/Guide/desk.md"), encoding: .utf8)
    for key in Set(ActionButton.all.map(\.key)) where !key.isEmpty {
        #expect(page.contains("`\(key)`"), "\(key)")
    }
}
