/// An error that prevents a run from completing.
enum ChaosError: Error, CustomStringConvertible {
    /// Network namespaces were requested, but this process is not allowed to create them.
    case noNamespaces
    /// The cluster does not serve requests although no fault is active.
    case noService(String)

    var description: String {
        switch self {
        case .noNamespaces: "network namespaces need root and iproute2"
        case .noService(let what): "the healed cluster does not serve: \(what)"
        }
    }
}
