import CaseServer
import Foundation
import Yams

/// Loads the configuration from, in order of precedence: flags, environment variables, the file,
/// and defaults.
enum ConfigurationLoader {
    static func load(_ flags: NodeFlags) throws -> NodeConfiguration {
        let given = flags.values
        let environment = ProcessInfo.processInfo.environment
        let path = flags.config ?? environment["CASENODE_CONFIG"]
        try refuseUnknownVariables(environment)
        let file = try path.map(values(inFile:)) ?? [:]
        return try NodeConfiguration(sources: [
            ("flag", { given[$0.name] }),
            ("environment", { environment[$0.environmentName] }),
            (path ?? "file", { file[$0.name] }),
        ])
    }

    private static func refuseUnknownVariables(_ environment: [String: String]) throws {
        let known = Set(NodeOption.all.map(\.environmentName) + ["CASENODE_CONFIG"])
        for name in environment.keys.sorted()
        where name.hasPrefix("CASENODE_") && !known.contains(name) {
            throw ConfigurationError(
                option: "config",
                reason: "the environment has \(name), which matches no option"
            )
        }
    }

    /// Reads a flat file of options, in YAML or in JSON, which is a subset of it. Values stay text,
    /// so they are parsed like flags. An unknown key is an error, since it may be a misspelling.
    private static func values(inFile path: String) throws -> [String: String] {
        func error(_ reason: String) -> ConfigurationError {
            ConfigurationError(option: "config", reason: "\(path): \(reason)")
        }
        let bytes = try NodeOption.contents(ofFile: path, for: "config")
        let root: Yams.Node?
        do {
            root = try Parser(yaml: Data(bytes)).singleRoot()
        } catch let cause {
            throw error("\(cause)")
        }
        guard let mapping = root?.mapping else { throw error("expected options and their values") }
        var values: [String: String] = [:]
        for (key, value) in mapping {
            guard let name = key.scalar?.string else { throw error("expected an option's name") }
            guard NodeOption.all.contains(where: { $0.name == name }) else {
                throw error("there is no option named \(name)")
            }
            guard let scalar = value.scalar else { throw error("\(name) takes a single value") }
            if scalar.style != .plain || scalar.string != "null" { values[name] = scalar.string }
        }
        return values
    }
}
