/// The release version of all programs and packages. Data formats and rules are versioned
/// separately, by `ClusterVersion`.
package enum ProgramVersion {
    /// The semantic version. The first section of `Deploy/Guide/CHANGELOG.md` describes this version.
    package static let text = "1.0.0"
}
