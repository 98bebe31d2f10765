import Glibc

/// A program that sees only what applications see of `CaseClient`. It runs the example that the
/// variable `EXAMPLE` names.
@main
struct Outside {
    static func main() async {
        do {
            switch getenv("EXAMPLE").map({ String(cString: $0) }) {
            case "readme": try await readme()
            case "customer": try await customer()
            case "admin": try await admin()
            default: exit(2)
            }
        } catch {
            print(error)
            exit(1)
        }
    }
}
