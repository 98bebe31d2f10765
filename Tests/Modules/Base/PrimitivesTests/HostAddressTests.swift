import Primitives
import TestTraits
import Testing

@Suite(.short) struct HostAddressTests {
    @Test(arguments: [
        ("192.0.2.1", "192.0.2.1"), ("::ffff:192.0.2.1", "192.0.2.1"),
        ("2001:DB8:0:7::1", "2001:db8:0:7:0:0:0:0/64"),
        ("2001:db8:0:7:a:b:c:d", "2001:db8:0:7:0:0:0:0/64"), ("::", "0:0:0:0:0:0:0:0/64"),
    ])
    func limitsCountAnIPv6SubscriberOnce(text: String, name: String) {
        #expect(HostAddress(text)?.quotaName == name)
        #expect(HostAddress(HostAddress(text)?.description ?? "") == HostAddress(text))
    }

    @Test(arguments: [
        "", "1.2.3", "1.2.3.256", "1.2.3.+4", "1.2.3.4.", "1::2::3", ":::", "1:2:3:4:5:6:7",
        "12345::",
        "1.2.3.4::", "1:2:3:4::5:6:7:8", "example.com", "10.0.0.0/33", "10.0.0.0/", "::/129", "/8",
    ])
    func malformedAddressesAndRangesAreRefused(text: String) {
        #expect(HostAddress(text) == nil && AddressRange(text) == nil)
    }

    @Test(arguments: [
        ("203.0.113.9", ["198.51.100.1"], "203.0.113.9"),
        ("10.1.2.3", ["198.51.100.1", "10.0.0.1", "192.0.2.66"], "198.51.100.1"),
        ("10.1.2.3", [" 10.0.0.1", "198.51.100.1:4711"], "198.51.100.1"),
        ("fd00::1", ["[2001:db8::5]:443"], "2001:db8::5"),
        ("10.1.2.3", ["unknown", "192.0.2.66"], "10.1.2.3"),
        ("11.0.0.0", ["192.0.2.66"], "11.0.0.0"),
    ])
    func onlyTrustedProxiesAreBelieved(peer: String, earlier: [String], sender: String) throws {
        let proxies = ["10.0.0.0/8", "fd00::1"].compactMap(AddressRange.init)
        let found = HostAddress.sender(
            peer: try #require(HostAddress(peer)),
            earlier: earlier,
            proxies: proxies
        )
        #expect(found == HostAddress(sender))
    }
}
