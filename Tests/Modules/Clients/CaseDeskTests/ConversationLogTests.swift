import CaseClient
import TestTraits
import Testing

@testable import CaseDesk

/// Goal: every message is attributed to its real author.
@Suite(.short) struct ConversationLogTests {
    private let log = ConversationLog(
        t: .english,
        record: Case(),
        customer: "Ann",
        name: { $0 == "eva" ? "Eva Lind" : $0 },
        queues: [.with { $0.addresses = ["mailto:help@example.com"] }]
    )

    private func markup(
        _ kind: EntryKind,
        _ role: Role,
        by type: AuthorType,
        _ change: (inout Entry) -> Void = { _ in }
    ) -> String {
        var entry = Entry.with {
            ($0.kind, $0.role, $0.text) = (kind, role, "Words")
            ($0.author.type, $0.author.id) = (type, role == .agent ? "eva" : "")
        }
        change(&entry)
        return log.entries([entry]).map(\.text).joined()
    }

    @Test func callRecordIsShownAsAStaffEntry() {
        let call = markup(.created, .requester, by: .customer) {
            ($0.channel, $0.interaction) = (.phone, [NamedValue("agent", "eva")])
        }
        #expect(call.contains(#"class="entry us""#) && call.contains("<b>Eva Lind</b>"))
        #expect(!call.contains("Ann"))
    }

    @Test func mailThatClaimsOurAddressIsNotShownAsOurs() {
        for kind in [EntryKind.created, .reply, .note] {
            let markup = markup(kind, .intake, by: kind == .created ? .customer : .thirdParty) {
                ($0.channel, $0.author.email) = (.email, "help@example.com")
                $0.interaction = [NamedValue("sender_warning", "own_address")]
            }
            #expect(!markup.contains(#"class="entry us""#) && markup.contains("Unverified sender"))
        }
        let usual = markup(.created, .intake, by: .customer) { $0.senderVerified = false }
        #expect(!usual.contains("Unverified"))
    }

    @Test func entryKeepsItsAuthorWhenTheCustomerChanges() {
        var log = log
        log.customerChangedAt = 2
        let entry = Entry.with {
            ($0.number, $0.kind, $0.role) = (1, .reply, .requester)
            ($0.author.id, $0.author.email) = ("mailto:ben@example.org", "ben@example.org")
        }
        #expect(log.author(entry) == "ben@example.org")
    }

    @Test func automaticMailIsMarked() {
        let mail = markup(.note, .intake, by: .thirdParty) {
            $0.interaction = [NamedValue("automated", "auto_reply")]
        }
        #expect(mail.contains(#"class="entry machine""#))
    }

    @Test func customerEntriesHaveTheDefaultStyle() {
        let markup = markup(.created, .requester, by: .customer) {
            ($0.channel, $0.author.email) = (.email, "ann@example.com")
        }
        #expect(markup.contains(#"class="entry""#) && markup.contains("<b>Ann</b>"))
    }

    /// If a third party writes to a case, their mail address is shown. Their display name alone
    /// could impersonate the customer.
    @Test func thirdPartyIsShownWithTheirAddress() {
        let mail = markup(.reply, .intake, by: .thirdParty) {
            ($0.author.name, $0.author.email) = ("Ann", "ben@example.org")
        }
        #expect(mail.contains("<b>Ann (ben@example.org)</b>"))
    }

    @Test func caseCreatedByStaffShowsTheirName() {
        let markup = markup(.created, .agent, by: .agent)
        #expect(markup.contains("<b>Eva Lind</b>") && markup.contains("Internal note"))
    }

    @Test func clustersOwnEnglishIsNotShown() {
        let events: [(EntryKind, String, String)] = [
            (.note, "", ""), (.status, "status", "release"), (.status, "status", "no-answer"),
            (.status, "escalation", ""), (.erased, "", ""),
        ]
        let entries = events.map { kind, field, action in
            Entry.with {
                ($0.kind, $0.field, $0.action) = (kind, field, action)
                ($0.role, $0.text) = (.system, "Stored in English")
            }
        }
        let markup = log.entries(entries).map(\.text).joined()
        #expect(markup.contains("Returned to the queue") && !markup.contains("Stored in English"))
    }

    @Test func firstMessageAfterOurReplyIsUnreadEvenIfItIsAColleaguesNote() {
        let messages: [(EntryKind, Role, String)] = [
            (.created, .requester, "ann"), (.reply, .agent, "sam"), (.note, .agent, "sam"),
            (.reply, .requester, "ann"),
        ]
        let entries = zip(1..., messages).map { number, message in
            Entry.with {
                ($0.kind, $0.role, $0.author.id) = message
                ($0.number, $0.text) = (UInt64(number), "Words")
            }
        }
        func unread(_ reader: String) -> [Bool] {
            log.entries(entries, for: reader).map { $0.text.contains("data-unread") }
        }
        #expect(unread("eva") == [false, false, true, false])
        #expect(unread("sam") == [false, false, false, true])
    }

    @Test func bouncedReplyIsNoLongerShownAsDelivered() {
        let reply = Entry.with {
            ($0.number, $0.kind, $0.role, $0.text) = (2, .reply, .agent, "Words")
            $0.to = ["ann@example.com"]
        }
        let reports = ["", "550 no such user"].map { failure in
            Entry.with {
                ($0.kind, $0.entry, $0.to, $0.text) = (.delivery, 2, ["ann@example.com"], failure)
            }
        }
        #expect(log.entries([reply, reports[0]])[0].text.contains("Delivered"))
        #expect(log.entries([reply] + reports)[0].text.contains("Not delivered"))
    }

    @Test func consecutiveFieldChangesAreCollapsed() {
        let steps = (1...3).map { number in
            Entry.with {
                $0.number = UInt64(number)
                $0.kind = .field
                $0.field = "tag"
                $0.newValue = "tag \(number)"
                $0.role = .agent
                $0.author.id = "eva"
            }
        }
        let lines = log.entries(steps)
        #expect(lines.count == 1 && lines[0].text.contains("<details"))
    }
}
