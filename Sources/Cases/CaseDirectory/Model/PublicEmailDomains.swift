/// The large providers at which anybody can get an address. A shop whose support address is at one
/// of them does not have that provider's other users for colleagues.
enum PublicEmailDomains {
    private static let domains = Set(
        """
        126.com 163.com att.net bluewin.ch bredband.net btinternet.com comcast.net comhem.se
        duck.com fastmail.com free.fr freenet.de gmail.com googlemail.com hey.com icloud.com
        laposte.net libero.it mac.com mail.com mail.ru mailbox.org me.com msn.com naver.com
        online.no orange.fr pm.me posteo.de proton.me protonmail.ch protonmail.com qq.com
        seznam.cz sfr.fr spray.se t-online.de tele2.se telia.com tuta.com tutanota.com verizon.net
        wanadoo.fr web.de wp.pl ymail.com zoho.com zohomail.com
        """.split(whereSeparator: \.isWhitespace)
    )
    /// These have a domain in many countries, such as `hotmail.se` and `yahoo.co.uk`.
    private static let brands: Set<Substring> = [
        "aol", "gmx", "hotmail", "live", "outlook", "yahoo", "yandex",
    ]

    /// `domain` is in lower case.
    static func contains(_ domain: String) -> Bool {
        if domains.contains(domain[...]) { return true }
        let labels = domain.split(separator: ".")
        let isNational = labels.count == 3 && (labels[1] == "co" || labels[1] == "com")
        return (labels.count == 2 || isNational) && brands.contains(labels[0])
    }
}
