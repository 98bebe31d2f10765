import CaseClient
import TestTraits
import Testing
import Translations
import WebPages

@testable import CaseDesk

@Suite(.short) struct FrameTests {
    @Test func everyScriptAndStyleBelongsToAnAreaAndNoImportsFormACircle() {
        let paths = Area.sources.keys.sorted()
        let folders = Area.all.flatMap(\.folders)
        #expect(paths.filter { path in !folders.contains { path.hasPrefix("\($0)/") } } == [])
        #expect(
            ScriptBundle(of: paths.filter { $0.hasSuffix(".js") }, in: Area.sources).errors == []
        )
    }

    @Test func aStyleSheetLosesOnlyCommentsAndIndentation() {
        let sheet = "/* One\n   two. */\na { grid-area: 1 / 2;\n  > * { top: 0; } /**/}\n"
        #expect(Assets.withoutComments(sheet) == "a { grid-area: 1 / 2;\n> * { top: 0; } }\n")
    }

    @Test func aBundleRunsImportsFirstAndDropsOnlyCommentsAndIndentation() {
        let sources = [
            "A/a.js": "import { b as c } from \"../B/b.js\";\n  c(`  two  spaces // kept`);",
            "B/b.js": "  // A comment.\nexport async function b() {}",
        ]
        #expect(
            ScriptBundle(of: ["A/a.js", "B/b.js"], in: sources).text == """
                const modules = {};
                modules["B/b.js"] = (() => {
                async function b() {}
                return { b };
                })();
                modules["A/a.js"] = (() => {
                const { b: c } = modules["B/b.js"];
                c(`  two  spaces // kept`);
                return {  };
                })();

                """
        )
    }

    @Test(arguments: [
        #"import { a } from "./a.js";"#, #"import { b } from "./missing.js";"#,
        #"import { c } from "./b.js";"#, #"import "./b.js";"#, "export let a;",
    ])
    func aBundleRefusesWhatItCannotJoin(line: String) {
        let sources = ["A/a.js": line, "A/b.js": "export const b = 1;"]
        #expect(ScriptBundle(of: ["A/a.js"], in: sources).errors.count == 1)
    }

    @Test func aRefusedFieldKeepsItsTextAndHasItsMessage() {
        var form = Form(.english, FormValues(["name": " ", "email": "<eva>"]))
        _ = form.required("name")
        form.reject(
            CaseClientError(
                code: .invalidArgument,
                kind: "invalid",
                field: "user.addresses[0]",
                message: ""
            ),
            fields: ["addresses": "email"]
        )
        #expect(form.errors.keys.sorted() == ["email", "name"])
        let field = form.field("email", "Email").html.text
        #expect(
            field.contains(#"value="&lt;eva&gt;""#) && field.contains(#"id="field-email-error""#)
        )
    }

    @Test func aSentenceEscapesTextsAndKeepsMarkup() {
        let (name, time): (String, HTML) = ("<Eva>", "<time>")
        #expect(Language.english.markup("\(name) & \(time)").text == "&lt;Eva&gt; &amp; <time>")
    }
}
