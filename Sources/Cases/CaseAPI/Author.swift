extension Author {
    /// True for a customer or a third party.
    public var isExternal: Bool { type == .customer || type == .thirdParty }
}

extension Entry {
    /// Returns one of the details in `interaction`, such as `language`.
    public func detail(_ name: String) -> String? { interaction.first { $0.name == name }?.value }
}
