import CaseJSON
import Primitives
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct TranscodingTests {
    private func read(_ json: some Collection<UInt8>, as name: Substring) throws -> [UInt8] {
        try Array(json).withUnsafeBytes { try APISchema.shared[name].bytes(fromJSON: $0) }
    }

    @Test(.long)
    func everyMessageConvertsAsInGooglesLibrary() async throws {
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
            try #require(
                String(decoding: APISchema.shared[name].json(of: bytes), as: UTF8.self) == texts[2]
            )
            for json in columns[2...] { try #require(read(json, as: name) == bytes, "\(texts)") }
        }
    }

    @Test(arguments: [
        ("CreateRequest", #"{"titel": "a"}"#, "titel"),
        ("CreateRequest", #"{"title": 1}"#, "title"),
        ("CreateRequest", #"{"title": "a", "title": "b"}"#, "title"),
        ("CreateRequest", #"{"title": "\ud800"}"#, "title"),
        ("CreateRequest", #"{"asOwner": true, "as_owner": true}"#, "as_owner"),
        ("CreateRequest", #"{"asOwner": "true"}"#, "asOwner"),
        ("CreateRequest", #"{"tags": "a"}"#, "tags"),
        ("CreateRequest", #"{"tags": ["a", null]}"#, "tags[1]"),
        ("CreateRequest", #"{"links": [{}, {"kind": "x"}]}"#, "links[1].kind"),
        ("CreateRequest", #"{"priority": 99}"#, "priority"),
        ("CreateRequest", #"{"requester": {"email": ""}}"#, "requester.email"),
        ("CreateRequest", "[]", ""), ("CreateRequest", "", ""),
        ("CreateRequest", "{} {}", ""),
        ("ExecuteRequest", #"{"note": {}, "comment": {}}"#, "comment"),
        ("HistoryRequest", #"{"pageSize": 4294967296}"#, "pageSize"),
        ("HistoryRequest", #"{"pageSize": -1}"#, "pageSize"),
        ("HistoryRequest", #"{"pageSize": 1.5}"#, "pageSize"),
        ("HistoryRequest", #"{"pageSize": ""}"#, "pageSize"),
        ("HistoryRequest", #"{"afterNumber": 18446744073709551616}"#, "afterNumber"),
        ("GetRawResponse", #"{"raw": "a"}"#, "raw"), ("GetRawResponse", #"{"raw": "a b!"}"#, "raw"),
    ])
    func anErrorNamesItsField(message: String, json: String, field: String) {
        let error = #expect(throws: TranscodingError.self) { try read(json.utf8, as: message[...]) }
        #expect(error?.field == field)
    }

    @Test func otherSpellingsMeanTheSame() throws {
        let bytes = try read(#"{"pageSize": 100}"#.utf8, as: "HistoryRequest")
        for value in [#""100""#, "1e2", #""1e2""#, #"100.0, "caseId": null"#] {
            #expect(try read(#"{"page_size": \#(value)}"#.utf8, as: "HistoryRequest") == bytes)
        }
        #expect(try read(#"{"raw": "-_8"}"#.utf8, as: "GetRawResponse").suffix(2) == [0xFB, 0xFF])
    }

    @Test(arguments: [
        (#"{"tags": ["#, #""a","#, #""a"]}"#), (#"{"links": ["#, "{},", "{}]}"),
        (#"{"title": ""#, #"\u00e5\""#, #""}"#),
        (#"{"priority": ""#, "0", #""}"#), (#"{"priority": 0."#, "1", "}"), ("", "[", ""),
        ("{", " ", "}"),
    ])
    func theCostIsLinear(start: String, unit: String, end: String) {
        #expect(
            isLinear(
                bytes: 10_000,
                { start + repeated(unit, $0) + end },
                { text in _ = Result { try read(text.utf8, as: "CreateRequest") } }
            )
        )
    }

    @Test func tooManyValuesAreNotParsed() {
        let json = #"{"links": [\#(repeated("{},", 300_000)){}]}"#
        let error = #expect(throws: TranscodingError.self) {
            try read(json.utf8, as: "CreateRequest")
        }
        #expect(error?.problem == "has more than 65536 values")
    }
}
