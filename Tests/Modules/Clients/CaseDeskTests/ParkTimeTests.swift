import CaseClient
import Foundation
import TestTraits
import Testing
import WebPages

@testable import CaseDesk

/// Goal: a parked case comes back at the time that the user meant, in their zone.
@Suite(.short) struct ParkTimeTests {
    /// A Saturday. Stockholm's clocks go forward in the night that follows.
    private static let saturday = "2030-03-30T12:00:00Z"

    private func end(_ values: [String: String], at now: String = saturday) throws -> String? {
        let form = FormValues(["zone": "Europe/Stockholm"].merging(values) { $1 })
        return try ParkTime.end(form, now: Date(now, strategy: .iso8601))?.ISO8601Format()
    }

    @Test func presetsFollowTheUsersClock() throws {
        #expect(try end(["preset": "tomorrow"]) == "2030-03-31T06:00:00Z")
        #expect(try end(["preset": "monday"]) == "2030-04-01T06:00:00Z")
        #expect(try end(["preset": "monday"], at: "2030-04-01T04:00:00Z") == "2030-04-08T06:00:00Z")
        #expect(try end(["preset": "later"]) == "2030-03-30T16:00:00Z")
    }

    @Test func typedTimeIsLocalAndAnUnknownZoneIsUTC() throws {
        #expect(try end(["until": "2030-07-01", "time": "09:30"]) == "2030-07-01T07:30:00Z")
        #expect(try end(["until": "2030-07-01", "zone": "../x"]) == "2030-07-01T08:00:00Z")
        #expect(try end([:]) == nil)
    }

    @Test(arguments: ["incomplete", "2030-02-30", "2030-13-01", "2030-01"])
    func impossibleTimeIsRefused(text: String) {
        #expect(throws: CaseClientError.self) { try end(["until": text]) }
    }
}
