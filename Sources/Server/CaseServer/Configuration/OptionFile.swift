import CaseBackup

extension NodeOption {
    /// Reads the small file that an option names. An error names the option and the path.
    package static func contents(
        ofFile path: String,
        for option: String
    ) throws(ConfigurationError) -> [UInt8] {
        do { return try RescueFile.contents(path) } catch {
            throw ConfigurationError(option: option, reason: "\(path): \(error)")
        }
    }
}
