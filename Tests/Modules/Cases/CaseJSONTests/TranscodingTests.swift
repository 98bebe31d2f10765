import CaseAPI
import CaseJSON
import Primitives
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct TranscodingTests {
    private func read(_ json: String, as name: Substring) throws -> [UInt8] {
        try Array(json.utf8).withUnsafeBytes { try APISchema.shared[name].bytes(fromJSON: $0) }
    }

    private func read<Message: APIMessage>(_ json: String, into _: Message.Type) throws -> Message {
        try Message(decoding: read(json, as: Message.messageName), from: .request)
    }

    @Test(.long)
    func everyMessageConvertsAsInPython() async throws {
        let script = Checkout.path("Tests/Modules/Cases/CaseJSONTests/random_messages.py")
        // This suite runs at the lowest priority, so the script gets no time limit of its own.
        let (python, output) = try ChildProcess.piped(
            .init(Checkout.python, ["-B", script])
        )
        let lines = Array(await output.rest().utf8).split(separator: 10)
        #expect(await python.end() == 0)
        #expect(lines.count > 2_000)
        for line in lines {
            let columns = line.split(separator: 9, omittingEmptySubsequences: false)
            let texts = columns.map { String(decoding: $0, as: UTF8.self) }
            let (name, bytes) = (texts[0][...], try #require(Hex.decode(texts[1])))
            try #require(APISchema.shared[name].json(of: bytes).text == texts[2], "\(name)")
            try #require(Hex.encode(read(texts[2], as: name)) == texts[3], "\(texts)")
        }
    }

    @Test func aCaseHasEveryKeyAndPlainValues() {
        let record = Case.with {
            ($0.statusIfKnown, $0.version, $0.createdAtMs) = (.open, 3, 1_738_324_800_000)
            ($0.fields, $0.turn) = ([NamedValue("plan", "Pro")], 2)
        }
        let json = record.json.text
        let parts = [
            #""status":"open""#, #""version":3,"#, #""created_at":"2025-01-31T12:00:00.000Z""#,
            #""fields":{"plan":"Pro"}"#, #""title":"""#, #""queue":null"#, #""closed_at":null"#,
            #""tags":[]"#, #""is_merged":false"#, #""escalation":null"#, #""requester":{"#,
        ]
        for part in parts { #expect(json.contains(part), "\(part)") }
        #expect(!json.contains(#""turn""#))
    }

    @Test func textsCannotControlATerminal() {
        let text = "quote \" back \\ tab \t bell \u{07} å 💡 \u{2028}\u{202E}\u{9B}"
        let value: JSONValue = [
            "z": text, "a": JSONValue.array([.null, .bool(true), .number(-1), .decimal(0.5)]),
        ]
        let escaped = #""quote \" back \\ tab \t bell \u0007 å 💡 \u2028\u202e\u009b""#
        #expect(value.text == #"{"z":\#(escaped),"a":[null,true,-1,0.5]}"#)
    }

    @Test(arguments: [
        ("CreateRequest", #"{"titel": "a"}"#, "titel"),
        ("CreateRequest", #"{"title": 1}"#, "title"),
        ("CreateRequest", #"{"title": "a"}"#, "message"),
        ("CreateRequest", #"{"message": null}"#, "message"),
        ("CreateRequest", #"{"requester": {"name": "a", "name": "b"}}"#, "requester.name"),
        ("CreateRequest", #"{"tags": ["a", "\ud800"]}"#, "tags[1]"),
        ("CreateRequest", #"{"send": "true"}"#, "send"),
        ("CreateRequest", #"{"tags": "a"}"#, "tags"),
        ("CreateRequest", #"{"tags": ["a", null]}"#, "tags[1]"),
        ("CreateRequest", #"{"links": [{"kind": "x"}]}"#, "links[0].kind"),
        ("CreateRequest", #"{"priority": 3}"#, "priority"),
        ("CreateRequest", #"{"priority": "PRIORITY_HIGH"}"#, "priority"),
        ("CreateRequest", #"{"requester": {"e_mail_to": ""}}"#, "requester.e_mail_to"),
        ("CreateRequest", #"{"fields": {"plan": ["Pro"]}}"#, "fields.plan"),
        ("CreateRequest", #"{"fields": [{"name": "plan"}]}"#, "fields"),
        ("CreateRequest", "[]", ""), ("CreateRequest", "", ""),
        ("CreateRequest", "{} {}", ""),
        ("ExecuteRequest", #"{"note": {}, "accept": {}}"#, "accept"),
        ("ExecuteRequest", #"{"park": {"until": 1798515882174}}"#, "park.until"),
        ("ExecuteRequest", #"{"park": {"until": "2030-02-30T00:00:00Z"}}"#, "park.until"),
        ("ExecuteRequest", #"{"park": {"until": "2030-01-31T00:00:00"}}"#, "park.until"),
        ("ExecuteRequest", #"{"expected_version": 9007199254740993}"#, "expected_version"),
        ("ListRequest", #"{"page_size": 4294967296}"#, "page_size"),
        ("ListRequest", #"{"page_size": -1}"#, "page_size"),
        ("ListRequest", #"{"page_size": 1.5}"#, "page_size"),
        ("ListRequest", #"{"page_size": "1"}"#, "page_size"),
        ("Case", #"{"turn": 1}"#, "turn"),
        ("SubmitRequest", #"{"chat": "a"}"#, "chat"),
        ("SubmitRequest", #"{"chat": "a b!"}"#, "chat"),
    ])
    func anErrorNamesItsField(message: String, json: String, field: String) {
        let error = #expect(throws: TranscodingError.self) { try read(json, as: message[...]) }
        #expect(error?.field == field)
    }

    @Test func aKeyInAnotherSpellingGetsTheRightOne() {
        let error = #expect(throws: TranscodingError.self) {
            try read(#"{"pageSize": 1}"#, as: "ListRequest")
        }
        #expect(error?.field == "pageSize")
        #expect(error?.problem == "is unknown: write page_size")
    }

    @Test(arguments: [
        "2030-01-31T12:00:00Z", "2030-01-31T13:30:00+01:30", "2030-01-30t23:00:00.0009-13:00",
    ])
    func aTimeMayHaveAnyOffset(time: String) throws {
        let park = try read(#"{"reason": "a", "until": "\#(time)"}"#, into: ParkAction.self)
        #expect(park.json.text.contains(#""until":"2030-01-31T12:00:00.000Z""#))
    }

    @Test func nullClearsATextOfAnUpdateAndFieldsTakeAnyScalar() throws {
        let fields = #"{"a": 5, "b": 1250.5, "c": true, "d": null, "e": 3.0}"#
        let json = #"{"requester_phone": null, "priority": null, "fields": \#(fields)}"#
        let update = try read(json, into: UpdateAction.self)
        #expect(update.requesterPhone == "")
        #expect(update.requesterName == nil)
        #expect(update.fields.map(\.value) == ["5", "1250.5", "true", "", "3"])
    }

    @Test func aCaseMayBeGivenByItsNumber() throws {
        #expect(try read(#"{"case_id": 104217}"#, into: GetRequest.self).caseIDText == "104217")
    }

    @Test func aRulesFieldIsFoundInTheRequest() throws {
        func path(_ name: String, _ action: String) throws -> String? {
            let request = try read(#"{"case_id": "a", \#(action)}"#, as: "ExecuteRequest")
            return APISchema.shared["ExecuteRequest"].path(to: name, in: request)
        }
        let (update, park) = (#""update": {"fields": {"plan": "a"}}"#, #""park": {"reason": "a"}"#)
        #expect(try path("until", park) == "park.until")
        #expect(try path("case_id", park) == "case_id")
        #expect(try path("note", park) == nil)
        #expect(try path("requester.name", update) == "update.requester_name")
        #expect(try path("fields.plan", update) == "update.fields.plan")
        #expect(try path("plan", update) == "update.fields.plan")
        #expect(try path("title.length", update) == nil)
        let trigger = APISchema.shared["PutTriggerRequest"]
        #expect(trigger.declaredPart(of: "trigger.conditions") == "trigger")
        #expect(trigger.declaredPart(of: "boundary") == "")
        let setting = try read(#"{"name": "signature", "value": "a"}"#, as: "SetSettingRequest")
        #expect(APISchema.shared["SetSettingRequest"].path(to: "signature", in: setting) == "value")
    }

    @Test(arguments: [
        (#"{"tags": ["#, #""a","#, #""a"]}"#), (#"{"links": ["#, "{},", "{}]}"),
        (#"{"title": ""#, #"\u00e5\""#, #""}"#), (#"{""#, "a_B", #"": 1}"#),
        (#"{"priority": ""#, "0", #""}"#), (#"{"priority": 0."#, "1", "}"), ("", "[", ""),
        (#"{"fields": {"a": ""#, "b", #""}}"#), ("{", " ", "}"),
    ])
    func theCostIsLinear(start: String, unit: String, end: String) {
        #expect(
            isLinear(
                bytes: 10_000,
                { start + repeated(unit, $0) + end },
                { text in _ = Result { try read(text, as: "CreateRequest") } }
            )
        )
    }

    @Test func onlyTheStartOfARequestIsSearchedForAField() throws {
        let park = try read(#"{"case_id": "a", "park": {"reason": "a"}}"#, as: "ExecuteRequest")
        let repeats = Array([[UInt8]](repeating: [0x18, 1], count: 5_000).joined())
        let type = APISchema.shared["ExecuteRequest"]
        #expect(type.choice(in: park + repeats) == "park")
        #expect(type.choice(in: repeats + park) == nil)
    }

    @Test func tooManyValuesAreNotParsed() {
        let json = #"{"links": [\#(repeated("{},", 300_000)){}]}"#
        let error = #expect(throws: TranscodingError.self) { try read(json, as: "CreateRequest") }
        #expect(error?.problem == "has more than 65536 values")
    }
}
