/// The release version of all programs and packages. Data formats and rules are versioned
/// separately, by `ClusterVersion`.
package enum ProgramVersion {
    /// The semantic version. Packages and the image take it from the programs. `test_version.py`
    /// checks that the change log and the Helm chart repeat it.
    package static let text = "2.0.0"
}
