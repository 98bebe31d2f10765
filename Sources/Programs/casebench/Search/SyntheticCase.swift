import CaseClient
import Glibc
import Primitives

/// One case of `casebench search`. Its number alone decides its content, so a later run knows what an
/// earlier one stored.
///
/// Words, queues and tags follow Zipf's law: the second is half as frequent as the first, and so on.
struct SyntheticCase {
    static let wordCount = 50_000
    static let tagCount = 200
    /// The channel of one case in a thousand.
    static let rareChannel = CaseChannel.api

    let queue: Int
    let agent: Int
    let customer: Int
    /// A number that occurs in this case's first message, and in no other case.
    let orderNumber: String
    let request: CreateRequest
    /// The agent's reply, or an empty text if there is none.
    let reply: String
    let closeNotes: String
    /// The status that the case gets if it is not among the archived ones.
    let recentStatus: CaseStatus

    init(_ number: Int) {
        var random = SeededGenerator(seed: UInt64(number))
        func draw(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
        func text(_ count: ClosedRange<Int>) -> String {
            var text = ""
            for index in 0..<Int.random(in: count, using: &random) {
                if index > 0 { text += index % 12 == 0 ? ". " : " " }
                text += Self.word(Self.zipf(Self.wordCount, &random))
            }
            return text
        }
        // The last queue is nearly unused.
        queue = draw(2_000) == 0 ? Centre.rareQueue : Self.zipf(Centre.rareQueue, &random)
        agent = queue % Centre.teamCount + Centre.teamCount * draw(Centre.agentsPerTeam)
        // A customer has about three cases, but the first one has one case in a thousand.
        customer = draw(1_000) == 0 ? 0 : draw(number / 2 + 1)
        orderNumber = String(40_000_000 + number)
        var request = CreateRequest()
        request.title = text(3...7)
        request.message = "\(text(10...70)). Order \(orderNumber)."
        request.queue = Centre.queue(queue)
        let channel = draw(1_000)
        request.channel =
            channel == 0
            ? Self.rareChannel : channel < 100 ? .phone : channel < 300 ? .chat : .email
        request.requester = Self.requester(customer, calls: request.channel == .phone)
        let priority = draw(200)
        request.priority =
            priority == 0 ? .urgent : priority < 20 ? .high : priority < 40 ? .low : .normal
        if draw(3) == 0 { request.tags = [Self.tag(Self.zipf(Self.tagCount, &random))] }
        self.request = request
        reply = draw(4) == 0 ? text(10...50) : ""
        closeNotes = text(3...10)
        recentStatus =
            switch draw(200) {
            case 0..<40: .new
            case 40..<42: .escalated
            case 42..<62: .open
            case 62..<72: .parked
            case 72..<100: .pending
            case 100..<170: .resolved
            case 170: .deleted
            default: .closed
            }
    }

    /// The size in bytes of the texts by which the case can be found.
    var textBytes: Int {
        let requester = request.requester ?? Requester()
        let texts = [
            request.title, request.message, reply, closeNotes, requester.name, requester.email,
            requester.phone,
        ]
        return (texts + request.tags).reduce(0) { $0 + $1.utf8.count }
    }

    /// Returns the word of this rank, from 0. Frequent words are short, as in a real language.
    static func word(_ rank: Int) -> String {
        var (word, rest) = ("", rank)
        repeat {
            word += syllables[rest % syllables.count]
            rest /= syllables.count
        } while rest > 0
        return word
    }

    static func tag(_ rank: Int) -> String { "topic-\(rank)" }

    /// One caller in ten also gives an address, and so gets a profile.
    private static func requester(_ customer: Int, calls: Bool) -> Requester {
        let (first, last) = (word(100 + customer % 500), word(2_000 + customer % 20_011))
        return Requester(
            name: "\(first) \(last)",
            email: calls && customer % 10 != 0 ? "" : "\(first).\(last)\(customer)@example.com",
            phone: calls ? "+46\(701_000_000 + customer)" : ""
        )
    }

    /// Draws a rank in `0..<count`.
    private static func zipf(_ count: Int, _ random: inout SeededGenerator) -> Int {
        min(count, Int(pow(Double(count + 1), Double.random(in: 0..<1, using: &random)))) - 1
    }

    private static let syllables = """
        ta re mi so lu ka ne pi do fu ber lan dis mor tun val ken rit gos hum sta pre \
        tri blo fru ven sal nor kil tem bra gle pol wis dur han mel cor fin jut
        """.split(separator: " ").map(String.init)
}
