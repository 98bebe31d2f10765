import CaseClient
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

/// Returns a JWT as a site signs it, by default for Ann, who is its user 17.
func siteJWT(_ key: String, _ claims: JSON = [:]) -> String {
    func encode(_ bytes: [UInt8]) -> String {
        Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_")
            .replacing("=", with: "")
    }
    let usual: JSON = [
        "sub": "17", "email": "ann.berg@example.com", "name": "Ann Berg", "exp": 4_102_444_800,
    ]
    let parts: [JSON] = [["alg": "HS256", "typ": "JWT"], usual.merging(claims)]
    let text = parts.map { encode($0.bytes) }.joined(separator: ".")
    let signature = SHA256Digest(authenticating: Array(text.utf8), key: Array(key.utf8))
    return "\(text).\(encode(signature.bytes))"
}

/// Goal: a chat follows its person to other devices and through signing in, and nobody else.
@Suite(.short) struct ChatIdentityTests {
    /// A chat as a browser keeps it.
    private struct Chat {
        let id: String
        let token: String
        var key = ""
    }

    private struct Site {
        let centre: Centre
        let signingKey: String

        var ann: String { siteJWT(signingKey) }
        var ben: String { siteJWT(signingKey, ["sub": "18", "email": "ben@example.com"]) }

        func begin(_ fields: [String: String] = [:], key: String? = nil) async throws -> Chat {
            let key = key ?? UUID().uuidString
            let all = fields.merging(["key": key, "text": "No light"]) { $1 }
            let receipt = try await centre.node.post("/chat/shop/begin", all).json
            return Chat(id: receipt["case"].text, token: receipt["token"].text, key: key)
        }

        /// Returns nil if the person has no chat.
        func resume(_ identity: String, guest: Chat? = nil) async throws -> Chat? {
            let fields = ["identity": identity, "case": guest?.id ?? "", "key": guest?.key ?? ""]
            let response = try await centre.node.post("/chat/shop/identity", fields)
            check(response.status == 200, response.text)
            let receipt = try response.json
            guard receipt["token"] != .null else { return nil }
            return Chat(id: receipt["case"].text, token: receipt["token"].text)
        }

        @discardableResult
        func post(
            _ path: String,
            in chat: Chat,
            _ fields: [String: String] = [:]
        ) async throws -> TestResponse {
            let headers = ["Authorization": "Bearer \(chat.token)"]
            return try await centre.node.post("/chat/shop/\(path)", fields, headers: headers)
        }

        /// Returns the case that took the line, or the status and the field of the refusal.
        func say(_ text: String, in chat: Chat) async throws -> String {
            let response = try await post("lines", in: chat, ["key": "\(UUID())", "text": text])
            let json = try response.json
            return response.status == 200
                ? json["case"].text : "\(response.status) \(json["field"].text)"
        }

        func record(_ chat: Chat) async throws -> Case {
            try await centre.sam.cases.get(CaseID(checking: chat.id))
        }
    }

    private func withSite(_ body: (Site, TestNode) async throws -> Void) async throws {
        try await withCentre { centre, node in
            let key = try await node.ctl("widget key shop")[0]["key"].text
            try await body(Site(centre: centre, signingKey: key), node)
        }
    }

    @Test func aCustomersChatGoesOnOnAnotherDeviceAndForNobodyElse() async throws {
        try await withSite { site, node in
            check(try await site.resume(site.ann) == nil)
            let laptop = try await site.begin(["identity": site.ann])
            let phone = try require(await site.resume(site.ann))
            for device in [phone, laptop] {
                check(try await site.say("Still dark", in: device), is: laptop.id)
            }
            let found = try await node.ctl("chat resume shop --identity \(site.ann)")
            check(found[0]["id"].text, is: laptop.id)

            // Not even the chat's key helps another user, a guest, or a user with the same address.
            for other in [site.ben, "", siteJWT(site.signingKey, ["sub": "19"])] {
                check(try await site.resume(other, guest: laptop) == nil)
            }
            for bad in [siteJWT(site.signingKey, ["exp": 1]), siteJWT("another key")] {
                let refusal = try await node.post("/chat/shop/identity", ["identity": bad])
                check(try refusal.json["field"].text, is: "identity")
            }

            // Both devices reach the one follow-up.
            try await site.centre.ctl("case close \(laptop.id) Done")
            check(try await site.resume(site.ann) == nil)
            let next = try await site.say("Now the switch", in: phone)
            check(next != laptop.id)
            check(try await site.say("And the fuse", in: laptop), is: next)
            check(try await site.resume(site.ann)?.id, is: next)
        }
    }

    @Test func aGuestsChatBecomesTheCustomersWhoSignsIn() async throws {
        try await withSite { site, node in
            let guest = try await site.begin()
            let forged = Chat(id: guest.id, token: "", key: UUID().uuidString)
            check(try await site.resume(site.ann, guest: forged) == nil)
            let anns = try require(await site.resume(site.ann, guest: guest))
            check(try await site.resume(site.ann, guest: guest)?.id, is: guest.id)
            check(try await site.say("It works", in: anns), is: guest.id)
            let record = try await site.record(guest)
            check(!record.isUnverified && record.chat?.isLive == true)
            check(record.requester.email, is: "ann.berg@example.com")
            check(record.requester.name, is: "Ann Berg")
            let read = try await site.centre.history(guest.id, as: node.client(anns.token))
            check(read.texts("text").contains("No light"))
            check(try await site.resume(site.ann)?.id, is: guest.id)

            // Nothing that the browser had as a guest opens it after Ann has signed out.
            check(try await site.say("Me again", in: guest), is: "401 ended")
            for next in ["", site.ben] { check(try await site.resume(next, guest: guest) == nil) }
            check(try await site.begin(key: guest.key).token, is: "null")
        }
    }

    @Test func aChatThatMayBeAnotherPersonsStaysTheGuests() async throws {
        try await withSite { site, node in
            let (old, coras) = try await (site.begin(), site.begin(["address": "cora@example.com"]))
            let anns = try await site.begin(["address": "Ann.Berg@example.com"])
            check(try await site.resume(site.ann, guest: coras) == nil)
            node.advance(by: .minutes(61))
            check(try await site.resume(site.ann, guest: old) == nil)
            check(try await site.resume(site.ann) == nil, "a typed address proves nothing")
            for chat in [old, coras] { check(try await site.say("Hello?", in: chat), is: chat.id) }
            check(try await site.resume(site.ann, guest: anns)?.id, is: anns.id)
        }
    }

    @Test func aGuestsEarlierTokenDoesNotLeadToTheCustomersFollowUp() async throws {
        try await withSite { site, _ in
            let first = try await site.begin()
            try await site.centre.ctl("case close \(first.id) Done")
            let next = Chat(
                id: try await site.say("Now the switch", in: first),
                token: "",
                key: first.key
            )
            let anns = try require(await site.resume(site.ann, guest: next))
            check(try await site.say("Me again", in: first), has: "401")
            try await site.post("end", in: first)
            check(try await site.say("It works", in: anns), is: next.id)
        }
    }

    @Test func anEndedChatIsForgottenOnAllDevicesAndGoesOnByEmail() async throws {
        try await withSite { site, node in
            try await node.ctl("queue set default --address help@example.com")
            let outbox = try await node.openOutbox()
            let laptop = try await site.begin(["identity": site.ann])
            try await site.centre.ctl("case close \(laptop.id) Done")
            let next = try await site.say("Now the switch", in: laptop)
            let phone = try require(await site.resume(site.ann))
            try await node.ctl("chat end", as: node.client(phone.token))
            for device in [laptop, phone] {
                check(try await site.say("Hello?", in: device), is: "401 ended")
            }
            check(try await site.resume(site.ann) == nil)
            check(try await site.record(phone).status, is: .new)
            check(try await site.centre.history(next).texts("field").contains("chat.ended"))
            try await site.centre.ctl("case reply \(next) Tomorrow")
            let email = try await outbox.email { $0.text.hasPrefix("Tomorrow") }
            check(email.recipient, is: "ann.berg@example.com")

            let guest = try await site.begin()
            check(try await site.post("end", in: guest).status, is: 200)
            for who in ["", site.ann] { check(try await site.resume(who, guest: guest) == nil) }
        }
    }

    @Test func aCustomersTokenEndsSoonAfterTheirJWT() async throws {
        try await withSite { site, node in
            let end = JSON.number((node.now.timeIntervalSince1970 + 600).rounded())
            let brief = siteJWT(site.signingKey, ["exp": end])
            let begun = try await site.begin(["identity": brief])
            let resumed = try require(await site.resume(brief))
            try await site.centre.ctl("case close \(begun.id) Done")
            check(try await site.resume(site.ann, guest: resumed)?.id, is: begun.id)
            check(try await site.resume(site.ben, guest: resumed) == nil)
            let line = ["key": "next", "text": "Now the switch"]
            let receipt = try await site.post("lines", in: begun, line).json
            let next = Chat(id: receipt["case"].text, token: receipt["token"].text)
            let lasting = try require(await site.resume(site.ann))
            node.advance(by: .minutes(26))
            for chat in [begun, resumed, next] {
                check(try await site.say("Hello?", in: chat), is: "401 authorization")
            }
            check(try await site.say("Hello?", in: lasting), is: next.id)
            node.advance(by: .hours(12))
            check(try await site.say("Hello?", in: lasting), is: "401 authorization")
        }
    }

    @Test func aChatOutlivesTheRotationOfTheTokenKey() async throws {
        try await withSite { site, node in
            let (guest, anns) = try await (site.begin(), site.begin(["identity": site.ann]))
            try await node.ctl("token rotate-key")
            for (chat, identity) in [(guest, ""), (anns, site.ann)] {
                check(try await site.say("Hello?", in: chat), has: "401")
                let renewed = try require(await site.resume(identity, guest: chat))
                check(try await site.say("Hello?", in: renewed), is: chat.id)
            }
        }
    }

    @Test func theFrameSpeaksThePagesLanguageAndElseTheBrowsers() async throws {
        try await withCentre { _, node in
            for (page, browser, shown) in [
                ("sv-SE", "en", "sv"), ("en", "sv", "en"), ("xx", "sv", "sv"),
            ] {
                let frame = try await node.request(
                    .get,
                    "/chat/shop/frame?lang=\(page)",
                    headers: ["Accept-Language": browser]
                )
                check(frame.text, has: "<html lang=\"\(shown)\"")
            }
        }
    }
}
