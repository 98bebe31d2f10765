import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct StaffTextTests {
    private static let picture = "GIF89a and its pixels"
    private static let withImage = "See:\n![the switch](attachment:shot.gif)"

    @Test func noReaderGetsMarkupAndACustomersTextIsNone() async throws {
        try await withOffice { office, node in
            try await node.set("company-name", to: "*Lamps* [Co](https://x.example)")
            try await node.set("signature", to: "_Regards_\n{company}")
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            let text =
                #"Type p\*w\_1 **today**: https://a.example/Router_(TP-500)"#
                + "\n\n- [Manual](https://a.example/\(repeated("m", 200))(2).pdf)"
            try await node.ctl("case reply \(id) --text", text, as: office.eva)
            let email = try await outbox.email { $0.text.contains("Type p*w_1 today: ") }
            check(email.text, has: "Regards\n*Lamps* [Co](https://x.example)")
            check(email.html, has: #"href="https://a.example/Router_(TP-500)""#)
            check(email.html, has: "<em>Regards</em><br>*Lamps* [Co](https://x.example)")

            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all/\(id)")
            sam.see(["today"], in: "#log .text strong")
            sam.see("Type p*w_1 today: https://a.example/Router_(TP-500) Manual", in: "#cases")
            sam.see(no: "](", in: "#cases")
            try await until("the search knows the reply") {
                try await sam.visit("/search?q=today")
                return sam.texts("#hits").joined().contains("Type p*w_1 today")
            }

            try await node.ctl("case note \(id) --text", #"Ask _@sam_ \*now\*"#, as: office.eva)
            try await node.ctl("case redact \(id) --words", "p*w_1 today", as: office.sam)
            try await sam.visit("/desk/all/\(id)")
            sam.see(1, of: "#log em mark.mention")
            sam.see("*now*", in: "#log")
            sam.see("Type XXXXXXX XXXXX:", in: "#log")
            sam.see("Type XXXXXXX XXXXX:", in: "#cases")

            let logged = try await node.ctl(
                "case create '**Door** stuck' --requester-name Bo",
                as: office.sam
            )
            check(try await office.shown(logged[0]["id"].text)["title"], is: "Door stuck")

            try await node.ctl("requester add ann --email ann@home.example")
            let ann = try await node.client(for: "ann")
            let own = try await node.ctl("case create --title Lamp --text", "**[a](/b)**", as: ann)
            try await sam.visit("/desk/all/\(own[0]["id"].text)")
            sam.see("**[a](/b)**", in: "#log")
            sam.see("**[a](/b)**", in: "#cases")
        }
    }

    @Test func aNameAddsNoMarkupToASavedReply() {
        let reply = SavedReply.with { $0.text = "**{customer}**, {agent}" }
        let text = reply.text(customer: Greeting("Ann B~e Ek"), agent: "[Eva](www.a.se)")
        check(text, is: #"**Ann B\~e Ek**, \[Eva\](www\.a.se)"#)
    }

    @Test func anImageStandsInItsPlaceOnPagesAndInTheEmail() async throws {
        try await withOffice { office, node in
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            try node.directory.write(Self.picture, to: "shot.gif")
            try node.directory.write("No. 7", to: "waybill.txt")
            let files = "--attach waybill.txt --attach shot.gif"
            try await node.ctl("case reply \(id) \(files) --text", Self.withImage, as: office.eva)
            let email = try await outbox.email { $0.text.contains("See:\n[the switch]") }
            check(email.html, has: #"src="cid:file-1@casecluster""#)
            check(email.raw, has: "multipart/related")
            check(email.raw, has: "<file-1@casecluster>")
            check(email.files["shot.gif"], is: Array(Self.picture.utf8))
            let preview = try await node.ctl("email preview \(id)", as: office.eva)[0]["html"].text
            check(preview, has: Data(Self.picture.utf8).base64EncodedString())

            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(id)")
            eva.see(["waybill.txt"], in: "#log .files span")
            let source = try require(eva.find("#log .text img[alt='the switch']")["src"])
            check(try await node.request(.get, source).text, lacks: Self.picture)
            try await eva.visit(source)
            check(eva.html, is: Self.picture)

            // Another message can't show the file, and none can show a file that is no picture.
            for (name, option) in [("shot.gif", ""), ("waybill.txt", "--attach waybill.txt")] {
                try await node.ctl(
                    "case note \(id) '![](attachment:\(name))' \(option)",
                    as: office.eva,
                    refuses: "no picture among its attachments"
                )
            }

            let entry = try source.match(#"entries/(\d+)"#)
            try await node.ctl("case redact \(id) --entry \(entry) --attachment 2", as: office.sam)
            try await eva.visit("/desk/mine/\(id)")
            eva.see(0, of: "#log .text img")
            eva.see("[the switch]", in: "#log")
        }
    }

    @Test func unseenChatRepliesEachShowTheirOwnImageInOneEmail() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            try await node.ctl("widget add shop --site https://shop.example.com")
            let chat = try await node.beginChat("It is dark", ["email": "ann@kund.example"])
            for number in 0..<2 {
                try node.directory.write("\(Self.picture) \(number)", to: "shot.gif")
                let command = "case reply \(chat.id) --attach shot.gif --text"
                try await node.ctl(command, Self.withImage, as: office.sam)
            }
            node.advance(by: .hours(1))
            let email = try await outbox.email { $0.text.contains("[the switch]") }
            check(email.html, has: #"src="cid:file-0@casecluster""#)
            check(email.html, has: #"src="cid:file-1@casecluster""#)
        }
    }

    @Test func aSignatureWithoutAnAgentKeepsItsMarkupWhole() async throws {
        try await withOffice { _, node in
            try await node.set("company-name", to: "Tallvik")
            try await node.set("signature", to: "**{agent}** at _{company}_")
            let eva = try await node.signIn("eva")
            try await eva.visit("/email/frame?kind=acknowledgement")
            eva.see(["Tallvik"], in: "p > em")
            eva.see(no: "**")
            let admin = try await node.signIn("admin")
            for path in ["/settings/audit", "/welcome"] {
                try await admin.visit(path)
                admin.see("{agent} at {company}", in: "main")
            }

            try await eva.visit("/profile")
            try await eva.submit(["signature": "Bye, {foo}"])
            eva.see("{foo} is not a known placeholder.", in: "#field-signature-error")
            for command in ["settings set signature", "queue set support --signature"] {
                try await node.ctl("\(command) {foo}", refuses: "unknown placeholder {foo}")
            }
        }
    }

    @Test func aScheduledReplyAndANewCaseSendTheirImages() async throws {
        try await withOffice { office, node in
            let (outbox, id) = try await (office.openOutbox(), office.open("Dark hall"))
            try node.directory.write(Self.picture, to: "shot.gif")
            let commands = [
                "case send-later \(id) --at 2h",
                "case create --title Switch --requester-email ben@kund.example --send",
            ]
            for (index, command) in commands.enumerated() {
                let text = "Number \(index). \(Self.withImage)"
                try await node.ctl("\(command) --attach shot.gif --text", text, as: office.eva)
            }
            let eva = try await node.signIn("eva")
            try await eva.visit("/desk/mine/\(id)")
            eva.see(1, of: "#scheduled img[data-name='shot.gif']")
            node.advance(by: .hours(3))
            for index in commands.indices {
                let email = try await outbox.email { $0.text.contains("Number \(index).") }
                check(email.html, has: #"src="cid:file-0@casecluster""#)
                check(email.files["shot.gif"], is: Array(Self.picture.utf8))
            }
        }
    }
}
