import CaseServer
import Configuration
import Foundation

/// Loads the configuration from, in order of precedence: flags, environment variables, the file,
/// and defaults.
enum ConfigurationLoader {
    static func load(_ flags: NodeFlags) async throws -> NodeConfiguration {
        let given = flags.values
        let environment = ProcessInfo.processInfo.environment
        let path = flags.config ?? environment["CASENODE_CONFIG"]
        try refuseUnknownVariables(environment)
        let file = try await path.asyncMap { try await reader(path: $0) }
        if let path { try refuseUnknownKeys(path: path) }
        return try NodeConfiguration(sources: [
            ("flag", { given[$0.name] }),
            ("environment", { environment[$0.environmentName] }),
            (path ?? "file", { option in file.flatMap { text(of: option, in: $0) } }),
        ])
    }

    private static func reader(path: String) async throws -> ConfigReader {
        do {
            if path.hasSuffix(".json") {
                return ConfigReader(
                    provider: try await FileProvider<JSONSnapshot>(filePath: .init(path))
                )
            }
            return ConfigReader(
                provider: try await FileProvider<YAMLSnapshot>(filePath: .init(path))
            )
        } catch {
            throw ConfigurationError(option: "config", reason: "\(path): \(error)")
        }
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

    /// Rejects unknown keys, so that a misspelt option is not silently ignored. `ConfigReader`
    /// can't list keys, so this function reads them from the file itself. It relies on options not
    /// being nested, and on a YAML file having one option per line.
    private static func refuseUnknownKeys(path: String) throws {
        let contents: Data
        do {
            contents = try Data(contentsOf: URL(filePath: path))
        } catch {
            throw ConfigurationError(option: "config", reason: "\(path): \(error)")
        }
        let keys: [String]
        if path.hasSuffix(".json") {
            let object = try JSONSerialization.jsonObject(with: contents)
            keys = (object as? [String: Any]).map { Array($0.keys) } ?? []
        } else {
            keys = String(decoding: contents, as: UTF8.self).split(whereSeparator: \.isNewline)
                .filter { line in line.first.map { !" \t#-%{}.".contains($0) } ?? false }
                .map { line in
                    line.prefix { $0 != ":" }.trimmingCharacters(in: .init(charactersIn: "\"' \t"))
                }
        }
        let known = Set(NodeOption.all.map(\.name))
        for key in keys.sorted() where !known.contains(key) {
            throw ConfigurationError(
                option: "config",
                reason: "\(path): there is no option named \(key)"
            )
        }
    }

    /// Returns an option's value as a string, even if the file has an unquoted number or Boolean. A
    /// JSON Boolean can also be read as a number, so Boolean options are tried as Booleans first.
    private static func text(of option: NodeOption, in file: ConfigReader) -> String? {
        let key = ConfigKey([option.name])
        if let text = file.string(forKey: key) { return text }
        let isTruth = Bool(option.defaultValue) != nil
        if isTruth, let truth = file.bool(forKey: key) { return String(truth) }
        if let number = file.int(forKey: key) { return String(number) }
        return file.bool(forKey: key).map { String($0) }
    }
}

extension Optional {
    fileprivate func asyncMap<Value>(
        _ body: (Wrapped) async throws -> Value
    ) async rethrows -> Value? {
        switch self {
        case .some(let wrapped): try await body(wrapped)
        case .none: nil
        }
    }
}
