import CaseClient
import Foundation
import Primitives
import ProcessSupport
import TestTraits
import Testing

@testable import casebench

/// Goal: every incoming email becomes exactly one case or one message on a case, despite duplicates,
/// reordering and damage. An unusable email is refused with a specific error.
/// Method: send real emails, complete and randomly truncated, to a real node, eight at a time. Then
/// compare the node's contents with the responses. Requires CASECLUSTER_SHARED, the folder that
/// holds `intake/mail`. If the variable is set, the folder must exist.
@Suite(
    .long,
    .enabled(if: SampleMails.shared != nil, "needs the folder that CASECLUSTER_SHARED names"),
    .timeLimit(.minutes(3))
)
struct IntakeProcessTests {
    static let atATime = 8
    static let rounds = 10
    static let cutsPerMail = 40

    private func withNode(_ body: (Cast) async throws -> Void) async throws {
        let cast = try await Cast(.init(["--shards", "8"]))
        try await body(cast)
        try await cast.node.stop()
    }

    typealias Outcome = Result<SubmitResponse, CaseClientError>

    /// Submits emails concurrently and returns the outcomes in input order.
    private func submit(_ mails: [[UInt8]], _ client: CaseClient) async throws -> [Outcome] {
        try await inParallel(mails.count, inFlight: Self.atATime) { position in
            do throws(CaseClientError) {
                return .success(try await client.intake.submit(.email(mails[position])))
            } catch {
                return .failure(error)
            }
        }
    }

    @Test func intactMailsAreAcceptedOnceInAnyOrder() async throws {
        let mails = try SampleMails.all()
        try await withNode { scene in
            var first: [String: SubmitResponse] = [:]
            var expected: [Census.Raw: Int] = [:]
            for mail in mails {
                let receipt = try await scene.intake.intake.submit(.email(mail.bytes))
                #expect(!receipt.duplicate, "\(mail.name)")
                #expect(receipt.outcome != nil, "\(mail.name)")
                first[mail.name] = receipt
                // A delivery report for an email that this cluster did not send belongs to no case.
                guard receipt.outcome != .rejected else { continue }
                let id = try #require(receipt.id)
                expected[Census.Raw(caseID: id, bytes: mail.bytes), default: 0] += 1
            }
            let before = try await Census.take(scene.supervisor)
            #expect(before.raws == expected)
            for seed in UInt64(1)...UInt64(Self.rounds) {
                var random = SeededGenerator(seed: seed)
                let order = mails.shuffled(using: &random)
                for (mail, outcome) in zip(
                    order,
                    try await submit(order.map(\.bytes), scene.intake)
                ) {
                    let receipt = try outcome.get()
                    #expect(receipt.duplicate, "\(mail.name) SEED=\(seed)")
                    #expect(receipt.id == first[mail.name]?.id, "\(mail.name) SEED=\(seed)")
                }
            }
            let after = try await Census.take(scene.supervisor)
            #expect(after == before)
            print(
                "mails: \(mails.count) whole ones became \(before.cases.count) cases; after",
                "\(Self.rounds) more rounds there are \(after.cases.count)"
            )
        }
    }

    /// When copies of an email arrive concurrently, exactly one is accepted.
    @Test(arguments: [UInt64(1), 2])
    func concurrentDuplicatesAreAcceptedOnce(seed: UInt64) async throws {
        let mails = try SampleMails.all()
        let copies = 6
        var random = SeededGenerator(seed: seed)
        let order = mails.flatMap { Array(repeating: $0, count: copies) }.shuffled(using: &random)
        try await withNode { scene in
            let outcomes = try await submit(order.map(\.bytes), scene.intake)
            var taken: [String: Int] = [:]
            var refused = 0
            for (mail, outcome) in zip(order, outcomes) {
                let receipt = try outcome.get()
                guard !receipt.duplicate else { continue }
                taken[mail.name, default: 0] += 1
                if receipt.outcome == .rejected { refused += 1 }
            }
            #expect(taken == Dictionary(uniqueKeysWithValues: mails.map { ($0.name, 1) }))
            let census = try await Census.take(scene.supervisor)
            #expect(census.raws.values.reduce(0, +) + refused == mails.count, "SEED=\(seed)")
        }
    }

    /// A truncated email is accepted if its sender can be parsed. Otherwise it is refused with a
    /// specific error.
    @Test(arguments: [UInt64(1)])
    func truncatedMailIsAcceptedIfItHasASender(seed: UInt64) async throws {
        struct Cut {
            let mail: SampleMails.Mail
            let count: Int
            var bytes: [UInt8] { Array(mail.bytes.prefix(count)) }
        }
        var random = SeededGenerator(seed: seed)
        let cuts = try SampleMails.all()
            .flatMap { mail in
                (0..<Self.cutsPerMail).map { number in
                    // Truncate every second copy inside the header, where errors are most likely.
                    let end = number % 2 == 0 ? mail.headerEnd : mail.bytes.count - 1
                    return Cut(mail: mail, count: Int.random(in: 0...end, using: &random))
                }
            }
            .shuffled(using: &random)
        try await withNode { scene in
            let outcomes = try await submit(cuts.map(\.bytes), scene.intake)
            try #require(outcomes.count == cuts.count)
            var expected: [Census.Raw: Int] = [:]
            var homes: [String: Set<String>] = [:]
            var refused = 0
            for (cut, outcome) in zip(cuts, outcomes) {
                let context = "\(cut.mail.name) cut at \(cut.count), SEED=\(seed)"
                switch outcome {
                case .failure(let error):
                    refused += 1
                    #expect(error.kindName == "intake-no-sender", "\(context): \(error)")
                    #expect(error.code == .invalidArgument && error.attempts == 1, "\(context)")
                    #expect(cut.count < cut.mail.headerEnd, "\(context): the header was whole")
                case .success(let receipt):
                    #expect(cut.count > cut.mail.senderStart, "\(context): a sender out of nothing")
                    homes[cut.mail.name, default: []].insert(receipt.idText)
                    guard !receipt.duplicate, receipt.outcome != .rejected else { continue }
                    let id = try #require(receipt.id)
                    expected[Census.Raw(caseID: id, bytes: cut.bytes), default: 0] += 1
                }
            }
            let census = try await Census.take(scene.supervisor)
            // The node must hold exactly the accepted emails, byte for byte.
            #expect(census.raws == expected, "SEED=\(seed)")
            for (cut, outcome) in zip(cuts, outcomes) {
                guard case .success(let receipt) = outcome, receipt.duplicate,
                    receipt.outcome != .rejected
                else { continue }
                let isKept = expected.keys.contains { $0.caseID == receipt.id }
                #expect(isKept, "\(cut.mail.name) cut at \(cut.count) is a duplicate of nothing")
            }
            print(
                "mails: \(cuts.count) cut ones: \(refused) without a sender,",
                "\(expected.count) contacts on \(census.cases.count) cases,",
                "\(cuts.count - refused - expected.count) that said what another had said"
            )
        }
    }

    /// Tests the largest email that is stored in full, and larger emails.
    @Test func aLongMailIsStoredWholeAndAnOversizedOneIsRefused() async throws {
        try await withNode { scene in
            func mail(_ count: Int) -> [UInt8] {
                let head = Array("From: kim@example.com\r\nSubject: long \(count)\r\n\r\n".utf8)
                let line = Array(
                    "All work and no play makes a long mail, line after line.\r\n".utf8
                )
                var bytes = head
                while bytes.count < count { bytes += line }
                return Array(bytes.prefix(count))
            }
            let most = SubmitRequest.Contact.bytesMax
            let longest = mail(4 << 20)
            let receipt = try await scene.intake.intake.submit(.email(longest))
            let census = try await Census.take(scene.supervisor)
            let id = try #require(receipt.id)
            let isWhole = census.raws == [Census.Raw(caseID: id, bytes: longest): 1]
            #expect(isWhole)
            let tooLarge = await refusal {
                try await scene.intake.intake.submit(.email(mail(most + 1)))
            }
            #expect(tooLarge?.kind == .tooLong && tooLarge?.field == "email")
            #expect(tooLarge?.code == .invalidArgument && tooLarge?.attempts == 1)
            #expect(
                tooLarge?.message.contains("\(most)") == true,
                "\(String(describing: tooLarge))"
            )
            // An email far above the message size limit is rejected without being read.
            let error = await refusal {
                try await scene.intake.intake.submit(.email(mail(most * 2)))
            }
            #expect(error?.code == .resourceExhausted && error?.attempts == 1)
            #expect(error?.message.contains("limit") == true, "\(String(describing: error))")
            let isUnchanged = try await Census.take(scene.supervisor) == census
            #expect(isUnchanged)
        }
    }
}
