/// Records case creations, to compare them with the cases that exist at the end.
struct SetHistory: Sendable {
    struct Creation: Sendable {
        /// A unique name for the new case, by which it is found at the end of the run.
        var name: String
        var from: Int64
        /// The case, by its ID and number, that the first request and each repetition returned.
        /// Empty if no response arrived.
        var answers: [String] = []
    }

    var creations: [Creation] = []

    /// Compares the recorded creations with the cases that exist at the end. `final` maps each
    /// creation's unique name to the IDs and numbers of the cases found for it.
    func violations(final: [String: [String]]) -> [Violation] {
        var rest = final
        var found: [Violation] = []
        func report(_ check: String, _ creation: Creation, _ message: String) {
            let time = Violation.seconds(creation.from)
            let answers = creation.answers.joined(separator: ", ")
            found.append(
                Violation(
                    check: check,
                    subject: "creation \(creation.name)",
                    message: message,
                    operations: ["\(time): create \(creation.name) -> \(answers)"]
                )
            )
        }
        for creation in creations {
            let there = rest.removeValue(forKey: creation.name) ?? []
            if there.count > 1 {
                report("exactly once", creation, "it made \(there.joined(separator: " and "))")
            }
            if Set(creation.answers).count > 1 {
                report(
                    "exactly once",
                    creation,
                    "it got another response when it was resent with its key"
                )
            }
            for answer in Set(creation.answers) where !there.contains(answer) {
                report("nothing lost", creation, "acknowledged as \(answer), which is not there")
            }
        }
        for name in rest.keys.sorted() {
            found.append(
                Violation(
                    check: "nothing invented",
                    subject: "creation \(name)",
                    message: "nobody asked for it"
                )
            )
        }
        return found
    }
}
