import Foundation
import Testing

// Functions, because hundreds of `#expect` macros take minutes to compile.

/// Records a failure at the test's line. The test goes on.
func check(
    _ holds: Bool,
    _ message: @autoclosure () -> String = "does not hold",
    at: SourceLocation = #_sourceLocation
) {
    if !holds { Issue.record(Comment(rawValue: message()), sourceLocation: at) }
}

func check<Value: Equatable>(
    _ found: Value,
    is expected: Value,
    at: SourceLocation = #_sourceLocation
) {
    check(found == expected, "found \(found), expected \(expected)", at: at)
}

func check(_ text: String, has words: String, at: SourceLocation = #_sourceLocation) {
    check(text.contains(words), "“\(words)” is not in: \(text)", at: at)
}

func check(_ text: String, lacks words: String, at: SourceLocation = #_sourceLocation) {
    check(!text.contains(words), "“\(words)” is in: \(text)", at: at)
}

/// Ends the test at its line if a value is missing.
func require<Value>(
    _ value: Value?,
    _ message: @autoclosure () -> String = "a value is missing",
    at: SourceLocation = #_sourceLocation
) throws -> Value {
    try #require(value, Comment(rawValue: message()), sourceLocation: at)
}

extension String {
    /// The first match of a regular expression, or its last group if it has groups.
    func match(_ pattern: String, at: SourceLocation = #_sourceLocation) throws -> String {
        let found = try Regex(pattern).firstMatch(in: self)?.output.last?.substring
        return String(try require(found, "\(pattern) is not in: \(self)", at: at))
    }
}
