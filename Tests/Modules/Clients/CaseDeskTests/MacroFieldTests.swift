import CaseClient
import TestSupport
import TestTraits
import Testing
import WebPages

@testable import CaseDesk

@Suite(.short) struct MacroFieldTests {
    private func steps(_ text: String) -> MacroSteps? {
        MacroField.steps(in: FormValues(["steps": text]))
    }

    @Test func stepsComeBackAsTheyWereWrittenOrAreRefused() {
        let all: [MacroStep] = [.addTag("a=b 100%"), .priority(.high), .status(.resolved)]
        #expect(steps(all.map { MacroField.token($0, "A = B") + " " }.joined())?.all == all)
        let many = String(repeating: "add-tag=a=A ", count: MacroField.stepsMax + 1)
        for text in ["status=closed=Closed", "add-tag=%zz=A", "queue", many] {
            #expect(steps(text) == nil, "\(text.prefix(20))")
        }
    }

    @Test(arguments: ["add-tag=a=A ", "=", "%41", " "])
    func readingStepsTakesLinearTime(unit: String) {
        #expect(
            isLinear(
                { "add-tag=a=" + String(repeating: unit, count: $0 / unit.utf8.count) },
                { _ = steps($0) }
            )
        )
    }
}
