/// Picks the words that say what a text is about. It leaves out the grammar and the courtesies of
/// English and Swedish. Small talk can be about anything, so no list would hold it: `Matcher` scores
/// each sentence by itself instead.
enum TopicWords {
    /// Returns the words in lower case and in their order, without email addresses.
    static func of(_ text: Substring) -> [Substring] {
        let words = text.unicodeScalars.split(whereSeparator: \.properties.isWhitespace)
            .filter { !$0.contains("@") }
            .flatMap { $0.split { !$0.properties.isAlphabetic && !isDigit($0) } }
        return words.map { Substring($0).lowercased()[...] }
            .filter { $0.utf8.count > 1 && !grammar.contains($0) && !courtesies.contains($0) }
    }

    private static func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }

    /// Pronouns, articles, prepositions, conjunctions, auxiliary verbs, and adverbs of degree.
    private static let grammar = words(
        """
        about above after again against all already also always am an and another any anybody \
        anyone anything anyway are aren around as at be because been before being below between \
        both but by can cannot cant could couldn did didn didnt do does doesn doesnt doing don done \
        dont during each either else even ever every everybody everyone few for from get gets got \
        had has hasn have haven having he her here him his how however if im in into is isn it its \
        ive just ll many may maybe me might mine more most much must my myself no nor not now of on \
        once one only onto or other our ours own quite re really same shall she should since so \
        some somebody someone something soon still such than that the their them then there these \
        they this those though through to too until us ve very via was wasn we were what whats when \
        where whether which while who whom why will with within without won would wouldn yet you \
        your yours \
        alla allt alltid att av bara blev bli blir blivit borde de dem den denna deras dessa det \
        detta dig din dina ditt du där då efter eller en er era ert ett fick finns från få får fått \
        för genom gör göra ha hade haft han hans har hennes hon hos hur här igen inga ingen inget \
        innan inte jag ju kan kanske kunde kunna man med men mer mig min mina mitt mot mycket måste \
        ni nu någon något några när och också om oss på redan samma sedan sig sin sina sitt ska \
        skall skulle som så till under utan vad var vara varför varit vart vem vi vid vilka vilken \
        vilket vill ville vår våra vårt än ännu är även över
        """
    )

    /// Greetings, thanks, and the words with which any request begins.
    private static let courtesies = words(
        """
        afternoon ask assist assistance bye cheers day dear enquiry evening fine folks fwd good goodbye \
        great greetings guys hello help helped hey hi hiya hope howdy inquiry kind kindly know like \
        madam morning need nice ok okay perfect please pls plz query question questions regarding \
        regards sir sorry support team tell thank thanks thx today want well wonder wondering yes \
        angående behöver bra dag fråga frågor god gäller gärna hallå hej hejsan hjälp hjälpa \
        hjälpen hoppas hälsningar idag ja kundtjänst kväll morgon mvh nej okej snälla sv tack \
        tjena trevlig undrar ursäkta veta vänligen
        """
    )

    private static func words(_ list: String) -> Set<Substring> { Set(list.split(separator: " ")) }
}
