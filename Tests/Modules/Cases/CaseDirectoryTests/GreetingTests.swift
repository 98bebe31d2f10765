import CaseAPI
import TestTraits
import Testing

@Suite(.short) struct GreetingTests {
    @Test func theGivenNameIsFound() {
        let names = [
            "Ann": [
                "Ann", "Ann Berg", "ann berg", "ANN BERG", "Ann BERG", "BERG Ann", "Berg, Ann",
                "BERG, ANN", "van der Berg, Ann", "Berg Jr., Ann", "Berg, Dr. Ann", "Dr. Ann Berg",
                "Prof. Dr. med. Ann Berg", "Mrs Ann Berg", "Ann Berg, PhD", "Berg, Ann, MBA",
                "Ann Berg, Tallvik AB", "Berg, Ann (IT, Lund)", "Ann Berg (she, her)", "Ann B.",
                "Ann Berg | Tallvik", "Ann Berg - Sales", "'Ann Berg' via Support", "🌸 Ann 🌸",
            ],
            "Anna-Karin": ["ANNA-KARIN LIND", "anna-karin lind"], "Åsa": ["ÅSA ÖBERG"],
            "DeShawn": ["DeShawn O'Neil"], "Анна": ["Анна Иванова", "Иванова, Анна"],
            "Wei": ["Wei Wang", "WANG Wei"],
        ]
        for (given, all) in names {
            for name in all { #expect(Greeting(name).firstName == given, "\(name)") }
        }
    }

    @Test func inDoubtThereIsNoFirstName() {
        let names = [
            "", "Dr.", "Dr. Berg", "Mr Berg", "A. Berg", "A Berg", "J.R. Smith", "JR Smith",
            "Berg, A.", "Berg, PhD", "IKEA", "aberg", "nobody", "Unknown caller", "No Reply",
            "Tallvik AB", "Tallvik, Inc.", "Tallvik Support", "Smith & Sons", "Ann och Bo Berg",
            "Tallvik | Ann Berg", "Garcia Lopez, Maria", "Ann Berg, Tallvik", "van der Berg",
            "Andersson Anna", "Иванов Иван", "Nguyen Van An", "李明", "محمد علي", "Ann's laptop",
            "user4711", "+46 70 123 45 67", "ann@example.net", "ann.berg",
            "Please call me back about the order",
        ]
        for name in names { #expect(Greeting(name).firstName == "", "\(name)") }
    }

    @Test func aNameThatCouldBecomeALinkIsNotFilledIn() {
        func greeting(_ name: String) -> String {
            let reply = SavedReply.with { $0.text = "Hello {customer}," }
            return reply.text(customer: Greeting(name), agent: "")
        }
        for name in ["Åsa O'Neil-Berg", "J.R. Smith Jr.", "St. Clair", "李明", "Tallvik AB"] {
            #expect(greeting(name) == "Hello \(name),")
        }
        #expect(greeting("BERG, ANN (IT)") == "Hello Ann Berg,")
        for name in ["[Sign in](https://x)", "Visit evil.example", "Evil.Com", "a@b", "**Now**"] {
            #expect(greeting(name) == "Hello,")
        }
    }

    @Test func theProfilesNameComesFirstAndAnUnverifiedCustomerGetsNone() {
        var record = Case.with { $0.requester.name = "Bo Ek" }
        #expect(Greeting(of: record, profileName: "").firstName == "Bo")
        #expect(Greeting(of: record, profileName: "Ann Berg").firstName == "Ann")
        record.isUnverified = true
        #expect(Greeting(of: record, profileName: "Ann Berg") == Greeting())
    }
}
