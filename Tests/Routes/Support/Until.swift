import Testing

/// The time after which a wait counts as a hang.
let patience = Duration.seconds(60)

/// Polls until `find` returns a value, for the effects of background jobs.
@discardableResult
func until<Found>(
    _ what: String,
    sourceLocation: SourceLocation = #_sourceLocation,
    _ find: () async throws -> Found?
) async throws -> Found {
    let end = ContinuousClock.now + patience
    var pause = Duration.milliseconds(5)
    while true {
        if let found = try await find() { return found }
        try #require(
            ContinuousClock.now < end,
            "timed out: \(what)",
            sourceLocation: sourceLocation
        )
        try await Task.sleep(for: pause)
        pause = min(pause * 2, .milliseconds(200))
    }
}

/// Polls until the condition holds.
func until(
    _ what: String,
    sourceLocation: SourceLocation = #_sourceLocation,
    _ holds: () async throws -> Bool
) async throws {
    let _: Int = try await until(what, sourceLocation: sourceLocation) { () -> Int? in
        try await holds() ? 1 : nil
    }
}
