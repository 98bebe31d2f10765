import Primitives

extension UserID {
    /// The built-in AI agent. It is in no directory, and the space keeps any account from having
    /// its name.
    public static let assistant = UserID("AI agent")
}
