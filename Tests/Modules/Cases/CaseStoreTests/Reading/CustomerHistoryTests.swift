import CaseModel
import CaseStore
import Primitives
import TestTraits
import Testing

/// Tests which entries a customer reads.
@Suite(.short) struct CustomerHistoryTests {
    @Test func customerReadsNeitherTheFirstNoteNorTheFormerCustomer() throws {
        let fixture = try ShardFixture()
        let id = try fixture.succeed(People.boss, newCase(), on: nil).id
        func texts() throws -> [String] {
            try fixture.read { try $0.entries(of: id, limit: 100, includeStaff: false) }.compactMap
            {
                switch $0.event {
                case .created(let new): new.firstMessage.text
                case .commentAdded(let message, _): message.text
                default: nil
                }
            }
        }
        func reply(_ text: String) throws {
            _ = try fixture.succeed(People.boss, .reply(CaseMessage(text: text)), on: id)
        }
        try reply("For Kim.")
        #expect(try texts() == ["For Kim."])
        let change = FieldUpdate(requesterName: "Ben", requesterEmail: "ben@example.net")
        _ = try fixture.succeed(People.boss, .update(change), on: id)
        try reply("For Ben.")
        #expect(try texts() == ["For Ben."])
    }
}
