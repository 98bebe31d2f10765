import CaseModel
import DirectorySupport
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseDirectory

/// Tests business hours, from parsing their text to computing service level deadlines.
@Suite(.short) struct ServiceHoursTests {
    private static func hours(
        _ text: String,
        holidays: [String] = [],
        zone: String = "UTC"
    ) throws -> OpeningHours {
        let rules = zone == "UTC" ? ZoneRules.utc : try ZoneFiles.rules(zone)
        return try OpeningHours(text, holidays: holidays, zone: zone, rules, now: start)
    }

    private static let start = Timestamp(millisecondsSince1970: utc(2026, 1, 1) * 1_000)

    @Test func nextOpeningSkipsClosedHoursAndHolidays() throws {
        // The first of January 2026 is a Thursday.
        let hours = try Self.hours("mon-fri 08:00-17:00", holidays: ["2026-01-02"])
        let (morning, evening) = (
            Self.start + .seconds(9 * 3_600), Self.start + .seconds(17 * 3_600)
        )
        #expect(hours.nextOpening(from: morning) == morning)
        #expect(hours.nextOpening(from: evening) == Self.start + .days(4) + .seconds(8 * 3_600))
        #expect(OpeningHours().nextOpening(from: evening) == evening)
    }

    @Test func serviceLevelsRoundTripThroughText() {
        for text in ["first_response 4h", "urgent first_response 30m", "resolution 2d"] {
            #expect(ServiceLevel(text)?.text == text)
        }
        for text in [
            "", "4h", "first_response", "soon first_response 4h", "answer 4h", "resolution 0s",
            "high solution",
        ] {
            #expect(ServiceLevel(text) == nil, "\(text)")
        }
    }

    @Test func invalidBusinessHoursAreRefused() throws {
        for text in [
            "monday 08:00-17:00", "mon", "mon 8-17", "mon 17:00-08:00", "fri-mon 08:00-17:00",
            "mon 08:00-17:00 12:00-18:00", "mon-tue-wed 08:00-17:00", "mon 08:00-24:30", "mon -",
        ] {
            #expect(throws: SystemRefusal.self, "\(text)") { try Self.hours(text) }
        }
        #expect(throws: SystemRefusal.self) { try Self.hours("", holidays: ["2026-02-29"]) }
        let christmas = try Self.hours("", holidays: ["2026-12-25"])
        #expect(christmas.holidayTexts == ["2026-12-25"] && christmas.week.count == 7)
    }

    /// Goal: daylight saving transitions, holidays and breaks are handled correctly.
    /// Method: compare 10,000 cases with a Python script that uses zoneinfo and counts in 15-minute
    /// steps.
    @Test(.long)
    func agreesWithPython() throws {
        var random = SeededGenerator(seed: 1)
        let zones = [
            "Europe/Stockholm", "America/New_York", "Australia/Lord_Howe", "Asia/Kathmandu",
            "America/St_Johns", "Africa/Casablanca",
        ]
        let texts = [
            "mon-fri 08:00-12:00 13:00-17:00, sat 10:00-14:00", "mon-sun 00:00-24:00",
            "mon-thu 22:00-24:00, fri-sun 01:30-04:15", "sun 02:00-03:00",
        ]
        let holidays = ["2026-04-03", "2026-12-25", "2027-01-01"]
        var questions: [String] = []
        var answers: [Int64] = []
        for zone in zones {
            for text in texts {
                let hours = try Self.hours(text, holidays: holidays, zone: zone)
                for _ in 0..<417 {
                    let from =
                        Self.start + .seconds(900 * Int64.random(in: 0..<35_000, using: &random))
                    let quarters = Int64.random(
                        in: 1...(text.hasPrefix("sun") ? 20 : 200),
                        using: &random
                    )
                    questions.append("\(zone)|\(text)|\(from.rawValue / 1_000)|\(quarters)")
                    let due = hours.adding(.seconds(900 * quarters), to: from)
                    answers.append(due.rawValue / 1_000)
                    #expect(hours.time(from: from, to: due) == .seconds(900 * quarters))
                }
            }
        }
        let independent = try Self.ask(questions, holidays)
        #expect(questions.count > 10_000 && independent.count == answers.count)
        let wrong = zip(questions, zip(answers, independent)).filter { $0.1.0 != $0.1.1 }
        #expect(wrong.isEmpty, "\(wrong.prefix(5))")
    }

    private static func ask(_ questions: [String], _ holidays: [String]) throws -> [Int64] {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let input = folder.appending(path: "questions")
        try Data(questions.joined(separator: "\n").utf8).write(to: input)
        let process = Process()
        process.executableURL = URL(filePath: Checkout.python)
        process.arguments = ["-c", script, input.path(), holidays.joined(separator: " ")]
        let output = Pipe()
        process.standardOutput = output
        try process.run()
        let bytes = try output.fileHandleForReading.readToEnd() ?? Data()
        process.waitUntilExit()
        #expect(process.terminationStatus == 0)
        try FileManager.default.removeItem(at: folder)
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").compactMap {
            Int64($0)
        }
    }

    private static let script = """
        import bisect, datetime, sys, zoneinfo
        holidays, known = set(sys.argv[2].split()), {}
        start, days = 1767225600, "mon tue wed thu fri sat sun".split()
        def openings(zone, text):
            week = {day: [] for day in range(7)}
            for part in text.split(","):
                name, *times = part.split()
                ends = [days.index(day) for day in name.split("-")]
                for day in range(ends[0], ends[-1] + 1):
                    for time in times:
                        (a, b), (c, d) = [map(int, end.split(":")) for end in time.split("-")]
                        week[day].append((a * 60 + b, c * 60 + d))
            found, where = [], zoneinfo.ZoneInfo(zone)
            for quarter in range(start, start + 900 * 96 * 900, 900):
                local = datetime.datetime.fromtimestamp(quarter, where)
                minute = local.hour * 60 + local.minute
                if str(local.date()) not in holidays and any(a <= minute < b for a, b in week[local.weekday()]):
                    found.append(quarter)
            return found
        for line in open(sys.argv[1]):
            zone, text, begin, quarters = line.strip().split("|")
            if (zone, text) not in known:
                known[zone, text] = openings(zone, text)
            found = known[zone, text]
            print(found[bisect.bisect_left(found, int(begin)) + int(quarters) - 1] + 900)
        """
}
