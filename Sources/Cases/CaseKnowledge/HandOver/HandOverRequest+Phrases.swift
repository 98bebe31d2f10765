// The English and Swedish phrases, in the notation of `PhraseList`. Both languages apply to every
// message, because customers mix them. Words have no accents here, and a term of two words is
// written as one.
extension HandOverRequest {
    /// Our own staff. A customer who names them at all is taken to ask for them.
    private static let helpers = """
        agent|agents|rep|reps|advisor|adviser|advisors|supervisor|staff|staffmember|teammember|\
        customerservice|customerservices|customersupport|customercare|helpdesk|servicedesk|\
        callcenter|callcentre|techsupport|supportteam|handlaggare|handlaggaren|medarbetare|\
        personalen|kundtjanst|kundtjansten|kundservice|kundsupport|supporten|supportpersonal|\
        telefonist|kundradgivare|kundvard|kontaktperson|casehandler|clerk|costumerservice|costumersupport|overordnad|\
        agenten|teamlead|teamleader|teamledare|gruppledare|phoneline|hotline|helpline
        """
    /// Job titles, which also stand in customers' signatures.
    private static let titles = """
        manager|employee|employees|associate|executive|specialist|technician|engineer|consultant|\
        colleague|colleagues|coworker|receptionist|management|superior|moderator|anstalld|anstallda|\
        chef|chefen|ansvarig|arbetsledare|radgivare|kollega|kollegor|tekniker|saljare|vaxeln
        """
    private static let staff = "\(helpers)|\(titles)"
    /// Staff, also by words that may mean the recipient of a payment or a telephone company.
    private static let people = "\(staff)|person|people|operator|operators|boss|personer"
    private static let somebody = "someone|somebody|anyone|anybody|some1|sum1|whoever|nagon|nan|ngn"
    private static let anybody = "\(people)|\(somebody)"
    /// These mean staff only where nothing follows: not in "personal details".
    private static let vague = "support|personal|team|folk|operatoren|assistant|expert"
    private static let wish = """
        want|wants|wanna|need|needs|like|prefer|rather|get|give|gimme|bring|fetch|find|request|\
        requesting|demand|require|await|insist|vill|behover|ge|hamta|fa|onskar|kraver|soker|\
        foredrar|hellre|begar
        """
    private static let talk = """
        talk|speak|talking|speaking|chat|chatting|converse|communicate|prata|pratar|tala|talar|\
        snacka|chatta|chattar
        """
    private static let pass = """
        connect|connected|transfer|transferred|put|pass|forward|route|switch|hand|redirect|patch|\
        refer|direct|send|take|koppla|kopplas|kopplad|skicka|slussa|slussas|vidarebefordra|lamna
        """
    private static let program = "robot|robots|ai|automated|autoreply|canned|robotar|autosvar"
    private static let machine = "\(program)|machine|computer|program|maskin|dator|automat"
    private static let fillers = """
        a|an|the|to|for|of|on|with|me|us|i|id|im|my|your|one|some|any|just|only|please|pls|plz|now|\
        right|asap|thanks|thank|you|ok|okay|no|yes|can|could|would|will|do|have|is|there|be|see|\
        member|other|another|different|senior|proper|more|sales|support|service|technical|damn|\
        fucking|bloody|immediately|instead|here|already|and|or|\
        en|ett|er|era|din|mig|mej|jag|till|med|pa|ha|att|av|nu|tack|snalla|bara|garna|kan|skulle|\
        vilja|direkt|genast|istallet|annan|nej|ja|finns|det|javla|hit|fram|tag|du|ni|och|eller
        """

    static let asking = PhraseList(
        """
        human|humans|hooman|humanbeing|representative|representatives|livechat|livehelp|livesupport
        liveagent|realperson|liveperson|escalate|escalated|escalation|handover|handoff|callback
        manniska|mannisko|manniskan|manniskor|medmanniska|mansklig|manskligt|manskliga|representant
        kundtjanstmedarbetare|kundtjanstpersonal|supportmedarbetare|livechatt|eskalera|eskaleras|eskalerat|uppringd
        \(helpers)
        your|din|er|era ? \(titles)|boss|people|personal|team
        of your guys
        vidarekopplad|vidarekoppla|vidarekopplas|kontaktad|telefonkontakt|bemannad|bemanning
        be contacted|called|phoned|transferred|connected * $
        be contacted|called|reached by|on|over ? phone|telephone
        bli kopplad|kontaktad|uppringd
        called back
        hand|pass this|it|me over|on * $
        lamna over mig|mej
        aterkom|aterkomma|aterkommer till mig|mej
        get back to me * $
        not|isnt helping|helpful * $
        hjalper inte * $
        deal|dealing|done|skip|bypass ? ? \(machine)|assistant|software $
        not|inte ? a|an|en|ett software|program|machine|maskin $
        not software $
        in person $
        er|dig personligen
        hjalp|hjalpa ? pa riktigt
        vill|kan|att ? ringa in
        reach|na|nar you|er * by|on|per|via|pa ? phone|telefon
        \(pass) this|me|mig|mej|detta to|till ? billing|sales|accounts
        skicka|skickas|slussa mig|mej till
        to live $
        who _ ? call|ring|phone|contact|ask|email
        vem _ ringa|ringer|kontakta|kontaktar|fraga
        att|om|kan ni|du ringer|ringa|ringde
        skicka|skickar|lamna _ vidare * $
        nagra ord med
        out of this loop|chat
        manual|manuell|manuellt review|handling|help|reply|answer|response|hantering|hjalp|granskning|svar
        reply|answer|respond|handle|handled|svara|hantera|hanteras _ manually|manuellt|personally|personligen
        let me through|thru|talk|speak
        is|whos|who in charge
        want|like|have|need a word * $
        real ? being|member|one|guy|man|woman|soul
        chat|chatting|chatta|chattar with|to|med
        flesh|kott ? blood|blod
        living|levande being|soul|creature|varelse|sjal|individ
        with|has|med ? pulse|heartbeat|brain|puls|hjarna
        talk|speak|talking|speaking|prata|pratar|tala|talar|snacka ? to|with|2|w|med|me|m
        \(talk) _ \(anybody)|\(machine)|support|personal|directly|personligen|muntligt
        \(wish)|can|could|lets|kan|far ? ? talk|speak|prata|snacka * $
        word|conversation|discuss|samtal|diskutera _ with|med _ \(anybody)
        real|live|actual|living|breathing|riktig|riktiga|levande|verklig|fysisk ? \(anybody)
        real|live|actual|riktig|riktigt|personal|personlig answer|svar|help|support|assistance|contact|hjalp|service|kontakt
        \(somebody) real|alive|senior|competent|responsible|higher|levande|riktig|verklig|kompetent
        \(anybody) in charge|authority
        \(somebody)|person ? who|that|som ? can|knows|understands|works|kan|vet|forstar|jobbar|arbetar|bestammer
        \(somebody) from|at|in|on|fran|pa|hos|i|av ? \(staff)|\(vague)|er|line|phone|billing|company
        \(wish) * \(people)
        want|need|prefer|behover|vill|onskar * \(somebody)
        get|give|find|fetch|ge|hamta me|mig * \(somebody)
        \(wish) * \(vague) * $
        ^ * \(people)|\(vague)|\(somebody) * please|pls|plz|now|tack|snalla|nu * $
        ^ ? please|pls|plz|snalla * \(people) * $
        \(pass) me|us|mig|mej|oss ? through|thru|over|vidare|fram|om
        \(pass) me|us|mig|mej|oss ? to|with|till|med _ \(anybody)|\(vague)|department|desk|avdelning
        \(pass) _ to|with|till|med * \(staff)|operator|support
        \(pass) this|chat|case|ticket|detta|arendet|chatten _ to|till * \(anybody)|\(vague)
        connect|transfer|koppla me|mig|mej * $
        connect|transfer|koppla me|mig|mej to|with|till
        koppla|kopplas om|vidare|fram|in mig|mej
        support|tech|sales|it guy|guys|girl|lady|man|person|kille|tjej
        ^ * connect|bypass * $
        bypass|past this|you * $
        let|tell|notify|meddela support
        put|patched through|thru
        connected|transferred|kopplad|kopplas to|with|till _ \(anybody)|\(vague)|department
        koppla in * \(anybody)
        koppla|kopplas|kopplad|skicka vidare * $
        contact|reach|call|ring|phone|ask|kontakta|na|nar|ringa|fraga|traffa * \(staff)|support|operator
        reach|contact|kontakta|na|nar|traffa * \(somebody)|person * $
        touch|hold|kontakt|tag _ with|of|med|i|pa _ \(anybody)|\(vague)|you|er
        get|komma in|i touch|kontakt
        help|answer|reply|response|hear|assistance|handled|helped|support|svar|hjalp _ from|by|av|fran * \(anybody)|\(vague)
        can|could|will|would|have|let|kan|lat|be * \(anybody) ? ? help|assist|look|review|check|handle|join|answer|reply|respond|hjalpa|titta|kolla|svara
        \(anybody) ? ? call|contact|phone|ring|reach|ringa|ringer|kontakta|kontaktar ? me|us|mig|mej|oss
        \(anybody) ? ? take|takes|ta|tar over
        \(anybody) ? ? get|hora|hor back|av
        \(anybody)|folk ? there|here|available|online|around|dar|har|inne|tillganglig|ledig * $
        \(anybody) ? working|reading|listening
        is|are|finns there|det ? ? \(staff)|person|operator|personal
        call|phone|ring|telephone|contact|ringa|ringer|kontakta ? me|mig|mej|mi
        hor|hora av er|dig|sig
        ni ? telefonnummer|telefontid|telefontider
        ring|ringa|ringer upp|tillbaka|er
        give|sla _ call|ring|signal|pling * $
        give|sla me|us|mig|mej|er|you a|en call|ring|buzz|signal|pling
        \(wish)|schedule|arrange|book|boka * call|phonecall|phonenumber|telefonnummer|samtal|telefonsamtal|telefontid
        \(wish)|can|do * call|phone|ring you|u|\(somebody)
        kan|vill * ringa * $
        number|nummer _ call|ring|phone|dial|ringa
        ^ ? 1 help|support * $
        one on|to one
        your|ert|ditt|\(staff) ? telefonnummer|phonenumber|contactnumber|number|nummer * $
        this|it|det|detta over|by|on|per|pa|via|i ? phone|telefon * $
        bot|bots|chatbot|chatbots|chattbot|chattbott|chatboten|chattboten|boten|bott|chattrobot|chatgpt
        this|virtual|digital|har|virtuell|virtuella ? assistant|robot|assistent|assistenten|roboten
        no|not|dont|stop|enough|inte|inga|ingen|sluta _ article|articles|faq|faqs|artiklar|standardsvar
        skicka ? ingen|inte ? artikel
        are|r|ar you|u|du|ni _ \(machine)|real|alive|person|riktig|riktigt|verklig|levande
        youre|ur _ \(machine)
        you|du are|ar _ \(machine)
        is|ar this|det|detta _ \(program)|person|automatic|automatiskt
        is|ar this|det|detta ? ? \(machine) $
        no|not|non|stop|dont|enough|tired|sick|hate|skip|bypass|off|disable|inte|ingen|inga|slippa|trott|sluta|stang _ \(program)
        no|not|stop|enough|tired|inte|inga|slippa|trott _ automatic|automatiska|automatiskt answer|answers|reply|replies|responses|svar
        stupid|dumb|useless|damn|dumma|javla|vardelos|vardelosa ? \(machine)
        dont|not|inte want|need|ha|med a|en \(machine)
        you|youre|u ? not|dont|arent|cant ? understand|understanding|helping|listening|helpful
        you|youre|this ? useless
        du ? forstar|fattar|hjalper|lyssnar ? ? inte|ingenting|inget
        \(wish)|make|file|raise|lodge|lamna|framfora * complaint|complain|klaga|klagomal
        """,
        fillers: fillers
    )

    /// These ask for a person, unless the clause is about ``dealings`` with one.
    static let mentioning = PhraseList(
        """
        a|an|en|nagon|one ? person|operator|\(titles)
        the|a|an|en|ett|with|med ? team|teamet|ai|script
        \(somebody) else|annan
        \(somebody)|person|operator * $
        anyone|anybody|someone|somebody
        \(somebody) ? to|i|att|jag|who|som
        there|with|med ? \(somebody)
        """,
        fillers: fillers
    )

    static let dealings = PhraseList(
        """
        money|cash|funds|pay|paid|payment|card|cards|account|gift|share|sent|stole|stolen|per
        transfer|transaction|transactions|used|using|use|hacked|pin|password|parcel|package
        pengar|betala|kort|kortet|konto|kontot|present|dela|stulit|swisha|min|mitt|mina
        byta|byter|bytt|byte
        my ? \(titles)|boss|operator
        """
    )

    static let askingTersely = PhraseList(
        """
        ^ * \(anybody)|\(vague) * $
        ^ operator|person|ring
        ^ * talk|speak|call|contact|transfer|ring|prata|0|complaint|klagomal please|pls|tack $
        ^ talk|speak|call|contact|ring|prata|0|complaint|klagomal|robot|ai $
        """,
        fillers: fillers
    )

    static let threatening = PhraseList(
        """
        suing|lawsuit|lawyer|lawyers|attorney|solicitor|ombudsman|litigation|smallclaims
        sue you|u|your|this|the
        will|ill|to|gonna|shall|may|might ? sue $
        legal action|actions|steps|proceedings|advice|counsel|measures
        to|in court
        report|reporting you|u to|for
        report|reporting you|u $
        trading|consumer standards|protection|agency
        advokat|advokaten|jurist|juristen|domstol|tingsratt|tingsratten|stamning|stamningsansokan
        arn|reklamationsnamnden|konsumentverket|konsumentombudsmannen|polisanmala|polisanmaler
        stamma|stammer|anmala|anmaler ? er|foretaget
        rattsliga|juridiska|rattslig atgarder|steg|atgard|process
        """
    )

    static let hurrying = PhraseList(
        "urgent|urgently|emergency|bradskande|bradskar|akut|brattom|nodsituation|nodlage|nodfall"
    )

    /// A clause with one of these asks for nothing: it greets, tells of an earlier contact, or denies
    /// a hurry.
    static let asides = PhraseList(
        """
        ^ dear|hi|hello|good|hej|hejsan|basta|kara ? ? \(helpers) $
        ^ dear|hi|hello|good ? ? \(helpers) team $
        ^ i ? spoke|talked|chatted to|with ? \(helpers) ? ? $
        ^ not|nothing|no|inte|inget|ej ? urgent|emergency|akut|brattom|bradskande $
        ^ _ not|isnt|inte ? urgent|emergency|akut|brattom|bradskande $
        """
    )

    /// A letter's clause with one of these is part of its ending or its footer.
    static let courtesies = PhraseList(
        """
        feel free
        not|dont hesitate
        tveka inte
        intended ? ? recipient|addressee|person
        privileged|confidentiality|disclose|disclosure|distribute|distribution|obehorig|obehoriga
        intended|avsett|avsedd only|solely|exclusively|for|endast|enbart
        received _ in|by error|mistake
        """
    )

    /// A clause with one of these is never an aside or a courtesy.
    static let unmistakable = PhraseList(
        "human|humanbeing|realperson|liveperson|liveagent|manniska"
    )

    static let spelling = Spelling(
        known: [
            asking, mentioning, dealings, askingTersely, threatening, hurrying, asides, courtesies,
        ]
        .reduce(into: Set(lookalikes.split(separator: " ").map(String.init))) {
            $0.formUnion($1.words)
        },
        mended: """
            human person agent operator representative supervisor manager someone somebody customer \
            service support speak talk please connect urgent emergency manniska kundtjanst kundservice \
            handlaggare medarbetare riktig prata
            """
            .split(separator: " ").map { Array($0.utf8) },
        stems: ["kundtjanst", "kundservice", "medarbetare", "handlaggare", "mannisko"]
    )

    /// Words that are no slips, and terms whose parts would be misread.
    private static let lookalikes = """
        manage managed manages humane sneak steak speck prada prat correct supported tall \
        task tank talks \
        humanerror humanresources humanrights humanhair humanconsumption manskligafaktorn \
        manskligarattigheter representativeapr travelagent estateagent passwordmanager \
        taskmanager devicemanager emergencycontact emergencycard noturgent
        """
}
