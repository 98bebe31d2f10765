import FoundationEssentials
import Glibc

/// A saved sign-in: a cluster's address, a token and the certificates. Paths are absolute.
struct Profile: Codable, Equatable {
    var server: String
    var token: String?
    var ca: String?
    var cert: String?
    var certKey: String?
    var plaintext = false
}

/// The user's saved profiles, in a file that only the user can read.
struct Profiles: Codable {
    /// The name of the profile that commands use unless they name another.
    var current: String?
    var saved: [String: Profile] = [:]

    /// The size limit of the file, which holds thousands of profiles.
    private static let bytesMax = 1 << 20

    /// The directory of the file, as the XDG base directory specification defines it.
    private static func directory(_ environment: [String: String]) -> String? {
        let base = environment["XDG_CONFIG_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
        return (base ?? environment["HOME"].map { $0 + "/.config" }).map { $0 + "/casectl" }
    }

    /// Reads the file. Without one there are no profiles.
    static func load(
        _ environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws(Failure) -> Profiles {
        guard let path = directory(environment).map({ $0 + "/profiles.json" }), Files.exists(path)
        else { return Profiles() }
        let bytes = try Files.read(path, bytesMax: bytesMax)
        do { return try JSONDecoder().decode(Profiles.self, from: Data(bytes)) } catch {
            throw Failure(.badInput, "\(path): is damaged", hints: ["remove it, and sign in again"])
        }
    }

    /// Replaces the file in one step, so that a crash or a concurrent command never sees half of it.
    func save() throws {
        guard let directory = Self.directory(ProcessInfo.processInfo.environment) else {
            throw Failure(
                .badInput,
                "there is no place for profiles",
                hints: ["set HOME or XDG_CONFIG_HOME"]
            )
        }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        let path = directory + "/profiles.json"
        let draft = "\(path).\(UUID())"
        try Files.createDirectory(directory)
        try Files.create(draft, with: String(decoding: encoder.encode(self), as: UTF8.self) + "\n")
        guard rename(draft, path) == 0 else { throw Files.failure(path) }
    }

    /// Returns the profile of this name.
    func named(_ name: String) throws(Failure) -> Profile {
        if let profile = saved[name] { return profile }
        let meant = Spelling.closest(to: name, in: saved.keys.sorted())
        throw Failure(
            .notFound,
            "there is no profile '\(name)'" + Spelling.question(meant),
            hints: ["'casectl profile list' shows the profiles, and 'casectl login' saves one"]
        )
    }
}
