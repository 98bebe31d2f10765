import Foundation

/// Test sizes, with small defaults that environment variables can override. `Deploy/test` lists the
/// variables.
enum TestSize {
    /// Returns the variable's value, which must be a positive integer, or `usual` if it is unset.
    static func number(_ variable: String, else usual: Int) -> Int {
        guard let text = ProcessInfo.processInfo.environment[variable] else { return usual }
        guard let number = Int(text), number > 0 else {
            preconditionFailure("\(variable): \(text) is no positive number")
        }
        return number
    }

    /// Returns the variable's value, or nil if it is unset.
    static func duration(_ variable: String) -> Duration? {
        let milliseconds = number(variable, else: 0)
        return milliseconds > 0 ? .milliseconds(milliseconds) : nil
    }

    /// The random seed. Set `CASECLUSTER_SEED` to reproduce a run.
    static let seed = UInt64(number("CASECLUSTER_SEED", else: 1))
}
