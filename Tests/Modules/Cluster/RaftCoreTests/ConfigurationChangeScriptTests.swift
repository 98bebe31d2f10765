import Primitives
import TestTraits
import Testing

@testable import RaftCore

/// Goal: simple and joint configuration changes produce the configurations, progress and errors
/// that the scripts expect.
@Suite(
    "Configuration change scripts",
    .short,
    .enabled(if: OracleScripts.areThere, "needs the folder that CASECLUSTER_SHARED names")
)
struct ConfigurationChangeScriptTests {
    @Test(arguments: OracleScripts.names("confchange"))
    func script(name: String) throws {
        var state = State()
        try OracleScripts.play("confchange", name) { state.run($0) }
    }

    private struct State {
        var configuration = Configuration()
        var progress = ProgressTable(inflightMessagesMax: 10, inflightBytesMax: .max)
        var lastIndex = LogIndex.zero

        mutating func run(_ step: ScriptStep) -> String {
            defer { lastIndex = lastIndex.next }
            let changer = ConfigurationChanger(
                configuration: configuration,
                progress: progress,
                lastIndex: lastIndex
            )
            let steps = ScriptText.steps(step.input.joined(separator: " "))
            do throws(ConfigurationChangeError) {
                switch step.directive {
                case "simple":
                    (configuration, progress) = try changer.simple(steps)
                case "enter-joint":
                    let autoLeave = step.values("autoleave") == ["true"]
                    (configuration, progress) = try changer.enterJoint(steps, autoLeave: autoLeave)
                case "leave-joint":
                    (configuration, progress) = try changer.leaveJoint()
                default:
                    return "unknown directive \(step.directive)"
                }
            } catch {
                return error.description
            }
            return configuration.description + "\n" + ScriptText.progress(progress)
        }
    }
}
