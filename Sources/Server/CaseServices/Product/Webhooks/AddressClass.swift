import Primitives

/// Says whether a webhook may reach an IP address. Source: IANA's special-purpose address registries.
enum AddressClass {
    case `public`
    /// Needs the setting `private-webhooks`.
    case `private`
    /// Link-local, the clouds' other metadata services, and addresses that no receiver has.
    case forbidden

    private static let forbiddenRanges = [
        "169.254.0.0/16", "fe80::/10", "fd00:ec2::/32", "fd20:ce::254", "100.100.100.200",
        "168.63.129.16",
        "192.0.0.0/24", "0.0.0.0/8", "224.0.0.0/3", "ff00::/8",
    ].compactMap(AddressRange.init)
    private static let privateRanges = [
        "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "127.0.0.0/8", "100.64.0.0/10",
        "198.18.0.0/15",
        "::1", "fc00::/7", "fec0::/10", "2001::/32",
    ].compactMap(AddressRange.init)
    private static let publicRanges = ["0.0.0.0/0", "2000::/3"].compactMap(AddressRange.init)

    /// Takes 4 or 16 bytes.
    init(_ bytes: [UInt8]) {
        // NAT64 and 6to4 lead to the IPv4 address inside.
        var target = bytes[...]
        if bytes.count == 16, bytes.starts(with: [0, 0x64, 0xFF, 0x9B, 0, 0]) {
            target = bytes[12...]
        }
        if bytes.count == 16, bytes.starts(with: [0x20, 0x02]) { target = bytes[2..<6] }
        let address = HostAddress(bytes: target)
        let table = [
            (Self.forbiddenRanges, Self.forbidden), (Self.privateRanges, .private),
            (Self.publicRanges, .public),
        ]
        self = table.first { $0.0.contains { address.map($0.contains) == true } }?.1 ?? .forbidden
    }

    /// Nil if the address may be reached. The words follow "the URL".
    func refusal(allowsPrivate: Bool) -> String? {
        switch self {
        case .forbidden: "leads to a link-local or reserved address, which is never allowed"
        case .private where !allowsPrivate:
            "leads to a private address, which needs the setting private-webhooks"
        default: nil
        }
    }
}
