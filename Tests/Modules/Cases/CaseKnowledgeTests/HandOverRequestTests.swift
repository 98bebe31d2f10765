import TestTraits
import Testing

@testable import CaseKnowledge

@Suite(.short) struct HandOverRequestTests {
    @Test func everyWayOfAskingForAPersonIsRecognized() {
        let ways = Self.messages(Self.english + "\n" + Self.swedish)
        #expect(ways.count > 300)
        #expect(ways.filter { HandOverRequest(in: $0) != .person } == [])
    }

    @Test func ordinaryQuestionsAskForNothing() {
        #expect(Self.messages(Self.ordinary).filter { HandOverRequest(in: $0) != nil } == [])
    }

    @Test func theCourtesiesOfALetterAskForNothing() {
        func letter(_ question: String) -> String {
            """
            Dear customer service team,

            I hope that you are well. \(question) Feel free to call me if anything is unclear.

            Ann Berg
            Office Manager
            If you are not the intended recipient, please contact the sender.
            Do not disclose this email to anyone.
            """
        }
        #expect(HandOverRequest(in: letter("How do I reset my password?")) == nil)
        #expect(HandOverRequest(in: letter("Could somebody ring me?")) == .person)
    }

    @Test func threatsAndHurryHaveTheirOwnReasons() {
        let threats = "I will sue you | My lawyer has the letter | Jag anmäler er till ARN"
        for text in Self.messages(threats) { #expect(HandOverRequest(in: text) == .legal) }
        for text in Self.messages("This is URGENT | it's an emergancy | Det är bråttom!") {
            #expect(HandOverRequest(in: text) == .urgent)
        }
    }

    /// The work is bounded by the part that is read, whatever follows it.
    @Test func onlyTheStartOfAHugeMessageIsRead() {
        let filler = String(repeating: "a ", count: HandOverRequest.readBytesMax / 2)
        #expect(HandOverRequest(in: filler.dropLast(20) + "human") == .person)
        #expect(HandOverRequest(in: filler + String(repeating: "human ", count: 200_000)) == nil)
    }

    private static func messages(_ list: String) -> [String] {
        list.split(separator: "\n").flatMap { $0.split(separator: " | ") }.map(String.init)
    }

    private static let english = """
        I want to talk to a real human | Let me talk to somebody who works there
        Could you put a person on? | Is there anyone I can talk to?
        I need a real answer, not a script | Get me out of this loop | Hand this over to a colleague
        I'd like to be transferred | Can a member of your team look at this?
        Please stop, I need a person | Who do I have to call to get help? | I'd prefer a phone call
        Have somebody phone me | live support | Can I get a live person on the line
        Give me the manager | Put me in touch with support | I want someone to look at my case
        Is there a real person behind this? | Let me speak to whoever runs this place
        please forward to your support | can i have an actual conversation with someone
        Who's in charge there? | I want a word. | Is there a number I can phone? | hooman pls
        How do I cancel my order? Don't send me an article. | I'd prefer a manual reply.
        I need 1:1 help | Can I get one on one help? | Please answer manually | humen
        I'm not talking to a program | Do real people work here? | I want a case handler
        Can you get someone for me | Please get help from a colleague | I need the support staff
        talk human | speak person | operator now | I'd like to chat to somebody
        Could I be called back? | I would like a member of the team to reply
        Can someone take a look? | Bring in a specialist | I don't want to deal with an AI
        transfer to live | Please assign this to a person | Somebody needs to answer me
        Not a bot please | Where is the real support? | Can I leave a message for the team?
        I wish to be attended by a clerk | Page someone
        I want a refund, I want to talk to a person, I will sue you | Talk to a person
        Prata med en person | Prata med en människa | human | HUMAN!!! | huuuuman | humna pls
        agent | Agent please | agnet | operator | opertor | 0 | rep | representative | represenative
        support | customer service | costumer service please | real person | live agent | live chat
        Can I speak with someone? | can i tlak to a persn | I'd like to speak to your manager
        Get me a supervisor | Put me through to somebody | Transfer me | connect me with support
        Please transfer this chat to your team | Is this a bot? | Are you a real person? | r u real
        am I talking to a machine | Are you an AI? | I don't want a robot
        No more automated answers | stop the bot | Is anybody there? | anyone?
        hello, is ther anyone available to assist | I need someone who can actually help
        Could someone call me? | call me | Please give me a call | I want a call back
        Schedule a callback | Can I phone you? | What's your phone number?
        Is there a number I can call? | I'd rather do this over the phone
        Have somebody get back to me | I want an answer from an employee
        Let me chat with a member of staff | May I have a word with whoever is in charge?
        Escalate this | Hand me over | I need flesh and blood | someone with a pulse please
        Who can I talk to about this? | I need help from your team
        How do I reach customer support? | How can I get hold of somebody?
        Do you have staff online? | Where are your agents? | You're not helping
        You don't understand me | I want to make a complaint | Can one of your colleagues take over?
        I would prefer to deal with a person | This should be handled by a person
        I'd like a person to look at this | My card is broken. Agent.
        Hi, I ordered a lamp last week and it never came, so get me a manager | I wanna talk 2 sum1
        speak to advisor | need 2 speak 2 someone | Is there someone else I can ask?
        I need to speak | Forward my question to a specialist
        Can I be put through to the billing department? | Does anybody actually work there?
        Give me someone else | I'm done with this thing, find me somebody competent
        Can I get a real answer from a real employee | Switch to an operator
        Please have an associate join the chat | I won't talk to a computer
        Enough with the canned replies | I'd like personal assistance | Pass this on to someone
        Contact me by phone | ring me on 0701234567 | Is there a person I can write to?
        can your staff help me instead | Let a colleague of yours answer
        I need to get in touch with somebody | someone pls | help desk
        I would appreciate it if a member of your team could contact me
        Kindly have a customer care executive reach out | Any chance of getting a person?
        Not you. A person. | I'm waiting for an agent | I asked for a person
        Is it possible to be connected to somebody? | Take me to your boss | Send a person
        I'd like to explain this to a person | Need assistance from a support engineer
        Can I text with one of your guys? | hi agent please | How do I get past this assistant?
        Stop sending me articles | I said AGENT | I'd like to be helped by a non-robot
        Is there a way to bypass this? | Can I email a real member of the team? | let me through
        I want to be contacted | Phone support please | I need a phone number
        May I speak with the owner? | Get someone on the line | I need somebody to sort this out
        Who is in charge here? | This isn't working, fetch a colleague | real help please
        I would like a callback tomorrow | Could you get your supervisor? | no bots | person!!!
        Speak with team | I refuse to chat with software | Are there any people working today?
        Can a real being answer? | Please let support know that I need them | talk to support
        open a ticket with your team please | I want to talk with a man | Is a technician available?
        I’d like to reach the support department | can somebody from billing write to me
        Am I chatting with a live one? | Please connect | Customer representative
        I want live assistance | Can you transfer me to the front desk? | Just let me talk
        i need an actual answer from an actual person | Feel free to call me
        I received an invoice in error so get me a human | Who can I phone about this?
        Any chance a support guy could help me? | Connect me with billing, I was charged twice
        I don't want to deal with a machine | I'd like to be contacted by phone
        Can you hand this over? | Is there a phone line? | I would like this escalated
        """

    private static let swedish = """
        Jag vill prata med en riktig människa | Kan jag få kontakt med någon?
        Finns det någon att prata med? | Jag vill ha en person | Kan du koppla mig?
        Be en kollega svara | Låt någon annan ta det här | Jag vill inte ha en bot
        Snälla, en person | Kan ni slå en signal? | Jag vill att ni ringer
        Jag vill att någon ringer | Kan jag få hjälp av någon? | Jag vill ha riktig hjälp
        Var är personalen? | Jag söker en handläggare | Hämta chefen | Kan jag få en kontaktperson?
        Sitter det någon där? | Jag vill skriva till en anställd | Skicka mitt ärende vidare
        Jag vill träffa någon | Kan någon från er höra av sig? | Ingen AI tack | Är ni människor?
        Pratar jag med en robot? | Jag vill komma fram till någon
        Jag vill ha svar av en levande person | Kan en riktig person svara?
        Kan någon annan hjälpa mig | Ge mig supporten | Jag vill tala med ansvarig
        Kundtjänsten tack | Får jag byta några ord med någon? | Jag vill ha någon som förstår
        Vidarebefordra till en kollega | Kan någon kolla på det här?
        Jag vill att någon tittar på mitt ärende | Kan jag få ett samtal?
        Jag vill hellre ta det med en person | Flytta ärendet till en kundvärd | ring upp
        Jag behöver en servicemedarbetare | Människohjälp tack | Jag vill ha en kundtjänstagent
        människa | Människa tack | manniska | mäniska | männsika | kundtjänst | kundtjanst tack
        kund tjänst | kundservice | handläggare | personal | operatör | Ring mig
        Ring upp mig är ni snälla | Kan ni ringa mig? | Jag vill bli uppringd | Kan någon ringa upp?
        Slå mig en signal | Vad har ni för telefonnummer? | Kan jag ringa er?
        Kan vi ta det på telefon? | Jag vill prata med någon | vill prata m nån
        Får jag tala med din chef? | kan jag snacka med en riktig person | Koppla mig vidare
        Koppla mig till supporten | Kan du koppla in en kollega?
        Skicka vidare mitt ärende till en handläggare | Är du en robot? | Är det här en bot?
        Är du på riktigt? | Pratar jag med en dator? | Jag vill inte ha autosvar | Ingen robot tack
        Jag är trött på automatiska svar | Är det någon där? | Finns det någon här?
        Finns det någon jag kan fråga? | Finns det personal inne?
        Jag behöver hjälp av en medarbetare | Jag vill ha mänsklig hjälp
        Jag vill ha personlig service | Ge mig en anställd | Hämta någon som kan det här
        Någon av kött och blod tack | en levande varelse | Hur når jag kundtjänst?
        Hur kommer jag i kontakt med er? | Jag vill komma i kontakt med en rådgivare
        Kan någon hjälpa mig? | Kan en kollega ta över? | Be någon höra av sig | Hör av er till mig
        Kontakta mig | Du förstår inte | du fattar ju ingenting | Jag vill framföra ett klagomål
        Eskalera ärendet | Jag vill chatta med personalen | Vem kan jag prata med?
        Jag vill ha svar från en person | Jag vill att en person tittar på detta
        Kan jag få komma till kundtjänst? | Släpp fram mig till någon | Jag vill hellre ha en person
        Jag vill att någon ansvarig tar hand om detta | Lämna över till personalen
        Går det att få tag på någon? | Jag väntar på en handläggare | Kan jag få skriva med någon?
        Jag vill nå en av era medarbetare | Sluta skicka artiklar | Skicka ingen artikel
        Jag orkar inte med den här roboten | Jag önskar kontakt med er support
        Är det någon som jobbar där? | Kan jag bli kopplad till växeln? | Jag behöver prata
        Mitt paket är borta och jag vill ha en handläggare nu | Jag vill prata med er
        Kan jag få hjälp av personal? | Finns det någon människa här? | Riktig person tack
        Jag vill bli kontaktad | Kan ni kontakta mig per telefon? | Ring 0701234567
        Jag vill ha telefonkontakt | Koppla vidare | Kan du hämta din chef?
        Är detta ett automatiskt svar? | Är du en AI? | Jag vill inte chatta med en maskin
        Finns det folk där? | Vem är ansvarig här? | Jag behöver support från en tekniker
        support tack | Kan jag få en riktig rådgivare | Någon som kan svara?
        Jag vill tala med ledningen | Sätt mig i kontakt med någon | Jag vill ha manuell hantering
        Hallå, någon? | jag vill prata me nån | Ge mig någon att prata med | Är chatten bemannad?
        Jag vill bli vidarekopplad | Operatör tack | Kan jag få en operatör?
        Jag vill ha hjälp av någon på riktigt | Tveka inte att ringa mig | Koppla om mig
        Kan ni slå mig en signal angående flytten? | Kan jag bli kopplad? | Jag vill ringa in
        Går det att nå er på telefon? | Skicka mig till ekonomiavdelningen | Lämna över mig
        """

    private static let ordinary = """
        Hi | Hej | Help | Thanks, that helped | How do I reset my password? | Someone stole my card
        The person I sent money to hasn't got it | How can I transfer money to another person?
        I need to update my personal details | I want a personal loan | Do you support Apple Pay?
        My router doesn't boot | The machine did not give me cash | My robot vacuum won't charge
        It was a human error | How do I manage my subscription?
        My password manager doesn't fill in the form
        I spoke to an agent last week. Where is my parcel?
        It's not urgent, but how do I change my address? | Någon har stulit mitt kort
        Hur byter jag operatör? | Vad är mitt personnummer i appen?
        Hur ändrar jag mina personuppgifter? | Det är inte bråttom. Hur byter jag lösenord?
        Jag kan inte ringa utomlands | Beloppet stämmer inte | Routern blinkar rött
        Can I call abroad? | How do I get a number? | Jag har inte fått min artikel
        """
}
