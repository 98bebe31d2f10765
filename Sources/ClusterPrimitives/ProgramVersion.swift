/// The version of all programs and packages. Formats and rules have their own: `ClusterVersion`.
package enum ProgramVersion {
    /// The semantic version. `Deploy/CHANGELOG.md` begins with its section.
    package static let text = "1.0.0"
}
