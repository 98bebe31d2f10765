import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct CustomFieldTests {
    private var cluster = TestCluster.founded()

    @Test mutating func aNewFieldComesLastAndAChangeKeepsItsKindAndPosition() throws {
        cluster.must(
            .put(CustomField(name: "total", kind: .number, position: 7)),
            .put(CustomField(name: "Order")),
            .put(CustomField(name: "total", displayName: "Total"))
        )
        #expect(
            try cluster.reloaded().all(CustomField.self) == [
                CustomField(name: "Order", kind: .text, position: 8),
                CustomField(name: "total", displayName: "Total", kind: .number, position: 7),
            ]
        )
    }

    @Test mutating func aBadDefinitionIsRefusedForItsField() {
        cluster.must(.put(CustomField(name: "due", kind: .date)))
        let definitions = [
            ("name", CustomField(name: "")), ("name", CustomField(name: "a:b")),
            ("name", CustomField(name: "Status")),
            ("kind", CustomField(name: "due", kind: .text)),
            ("choices", CustomField(name: "a", kind: .choice)),
            ("choices", CustomField(name: "a", kind: .text, choices: ["x"])),
            ("choices", CustomField(name: "a", kind: .choice, choices: ["x", "x"])),
            ("choices", CustomField(name: "a", kind: .choice, choices: ["x "])),
            ("position", CustomField(name: "a", position: 1_001)),
        ]
        for (field, definition) in definitions {
            guard case .invalid("field.\(field)", _)? = cluster.apply(.put(definition)).refusal
            else {
                Issue.record("\(definition) was not refused for its \(field)")
                continue
            }
        }
    }

    @Test func aTypedValueGetsOneSpellingOrIsRefused() {
        let values: [(FieldKind, String, String?)] = [
            (.text, " a b\n", "a b"), (.number, " ", ""), (.number, "−1 250,50", "-1250.50"),
            (.number, "1.250", "1.250"), (.number, "0,125", "0.125"), (.number, "1,250", nil),
            (.number, "1,250.50", nil), (.number, "1e3", nil), (.number, "-", nil),
            (.number, "1,", nil), (.number, "٣", nil), (.date, "2028-02-29", "2028-02-29"),
            (.date, "2100-02-29", nil), (.date, "2030-04-31", nil), (.date, "2030-1-31", nil),
            (.date, "2030-+1-31", nil), (.choice, "företag", "Företag"), (.choice, "pro", "pro"),
            (.choice, "Basic", nil),
        ]
        for (kind, typed, stored) in values {
            let field = CustomField.with {
                ($0.kind, $0.choices) = (kind, ["Företag", "Pro", "pro"])
            }
            #expect(field.value(from: typed) == stored, "\(kind) \(typed)")
        }
    }
}
