/// The phrases that mail programs put around quoted and forwarded email, collected from their real
/// output. Most lists have one language per line.
enum QuotePhrases {
    /// The fields of a quoted header block.
    enum Field {
        case from
        case date
        case to
        case subject
        case copy
    }

    /// Identifies the field in a line such as `Från: Support` or `*From:* Support`. Returns nil for
    /// other lines.
    static func field(of line: Substring) -> Field? {
        let start = TextHygiene.trimmed(line).prefix(32)
        guard let colon = start.firstIndex(where: isColon) else { return nil }
        let word = TextHygiene.trimmed(start[..<colon].filter { $0 != "*" }).lowercased()
        return fields[word]
    }

    private static let fields: [String: Field] = {
        var fields: [String: Field] = [:]
        let words: [(Field, String)] = [
            (
                .from,
                """
                from|från|fra|frá|von|van|de|da|od|lähettäjä|saatja|feladó|expeditor|expeditorul
                de la|mittente|nadawca|šalje|šalje se|poslal|pošiljatelj|no|nuo|siuntėjas|sūtītājs
                от|от кого|отправитель|від|від кого|από|kimden|gönderen|oddiwrth|dari|từ|จาก
                差出人|送信元|发件人|寄件者|寄件人|보낸 사람|보낸사람|من|מאת
                """
            ),
            (
                .date,
                """
                sent|date|sent on|skickat|skickat den|datum|sendt|dato|dagsetning|gesendet|verzonden
                verzonden op|envoyé|envoyé le|enviado|enviado el|enviado em|enviada|enviada em|fecha
                data|inviato|enviat|enviat el|lähetetty|päivämäärä|päiväys|saadetud|kuupäev|saatmisaeg
                elküldve|küldve|küldés dátuma|dátum|odesláno|odoslané|wysłano|data wysłania|trimis
                dată|poslano|poslato|nosūtīts|datums|išsiųsta|дата|отправлено|изпратено|надіслано
                відправлено|στάλθηκε|ημερομηνία|tarih|gönderildi|gönderilen|anfonwyd|dikirim|tanggal
                đã gửi|ngày|วันที่|ส่ง|送信日時|日時|日付|发送时间|发送日期|日期|寄件日期|傳送日期
                보낸 날짜|날짜|التاريخ|تاريخ الإرسال|נשלח|תאריך
                """
            ),
            (
                .to,
                """
                to|till|til|an|aan|à|a|pour|para|per a|per|vastaanottaja|kellele|adressaat|címzett
                komu|do|pre|adresat|către|za|prima|kam|iki|кому|до|προς|kime|alıcı|at|kepada|untuk|đến
                tới|ถึง|宛先|送信先|收件人|收件者|받는 사람|받는사람|إلى|אל
                """
            ),
            (
                .subject,
                """
                subject|ämne|emne|efni|betreff|onderwerp|objet|sujet|asunto|assunto|assumpte|tema
                oggetto|aihe|teema|tárgy|předmět|predmet|temat|subiect|subiectul|zadeva|naslov|tēma
                тема|относно|предмет|θέμα|konu|pwnc|subjek|perihal|chủ đề|tiêu đề|เรื่อง|件名|主题
                主旨|主題|제목|الموضوع|נושא
                """
            ),
            (
                .copy,
                """
                cc|kopia|kopi|kopio|kopie|kopie (cc)|copia|copie|copie à|cópia|còpia|másolat|dw
                kópia|kopija|копия|копія|bilgi|抄送|副本|참조
                """
            ),
        ]
        for (field, list) in words {
            for word in all(list) { fields[word] = field }
        }
        return fields
    }()

    static let originalMessage = Set(
        all(
            """
            original message|original e-mail|originalmeddelande|original meddelande
            ursprungligt meddelande|opprinnelig melding|original melding|opprinnelig e-post
            oprindelig meddelelse|oprindelig besked|oprindelig mail|original besked
            alkuperäinen viesti|alkuperäinen sanoma|upprunaleg skilaboð|upphafleg skilaboð
            ursprüngliche nachricht|originalnachricht|original-nachricht|ursprüngliche e-mail
            oorspronkelijk bericht|origineel bericht|oorspronkelijk e-mailbericht
            message d'origine|message original|message initial|mensaje original|missatge original
            mensagem original|messaggio originale|wiadomość oryginalna|oryginalna wiadomość
            wiadomość pierwotna|původní zpráva|původní e-mail|pôvodná správa|eredeti üzenet
            mesaj original|mesajul original|mesaj inițial|originalna poruka|izvorna poruka
            izvirno sporočilo|algne sõnum|algne kiri|sākotnējais ziņojums|oriģinālais ziņojums
            pradinis laiškas|originalus laiškas|исходное сообщение|оригинальное сообщение
            первоначальное сообщение|оригінальне повідомлення|вихідне повідомлення
            оригинално съобщение|оригинална порука|αρχικό μήνυμα|orijinal mesaj|Özgün İleti
            Orijinal İleti|neges wreiddiol|pesan asli|thư gốc|tin nhắn gốc|ข้อความต้นฉบับ
            元のメッセージ|オリジナルメッセージ|原始邮件|原始信息|原始消息|原始郵件|原始訊息|邮件原件
            replied message|回复的原邮件|original|원본 메일|원본 메시지|원본 이메일|الرسالة الأصلية|הודעה מקורית
            """
        )
    )

    /// Translations of the markers `---------- Forwarded message ----------` and `Begin forwarded
    /// message:`.
    static let forwardedMessage = Set(
        all(
            """
            forwarded message|begin forwarded message|vidarebefordrat meddelande
            vidarebefordrat mejl|vidarebefordrat brev|videresendt melding|videresendt meddelelse
            videresendt besked|start på videresendt besked|weitergeleitete nachricht
            anfang der weitergeleiteten nachricht|doorgestuurd bericht|begin doorgestuurd bericht
            message transféré|message transmis|début du message transféré
            début du message réexpédié|mensaje reenviado|inicio del mensaje reenviado
            missatge reenviat|mensagem encaminhada|mensagem reencaminhada
            início da mensagem encaminhada|início da mensagem reencaminhada|messaggio inoltrato
            inizio messaggio inoltrato|välitetty viesti|välitetty viesti alkaa
            välitetty viesti / fwd.msg|edelleenlähetetty viesti|edastatud kiri|továbbított üzenet
            továbbított levél kezdete|přeposlaná zpráva|začátek přeposílané zprávy
            preposlaná správa|začiatok preposlanej správy|przekazana wiadomość
            treść przekazanej wiadomości|wiadomość przesłana dalej|wiadomość przekazana dalej
            początek przekazywanej wiadomości|mesaj redirecționat|începe mesajul redirecționat
            proslijeđena poruka|započni proslijeđenu poruku|posredovano sporočilo
            пересылаемое сообщение|перенаправленное сообщение|начало переадресованного сообщения
            переслане повідомлення|перенаправлене повідомлення|початок листа, що пересилається
            препратено съобщение|προωθημένο μήνυμα|iletilmiş mesaj|İletilen İleti
            İleti başlangıcı|メッセージを転送|転送メッセージ|转发邮件信息|转发的邮件|轉寄郵件|轉寄的郵件|转发的消息
            전달된 메시지|الرسالة المعاد توجيهها|הודעה שהועברה
            """
        )
    )

    // MARK: Subjects

    private static let replies = Set(
        all("re|sv|aw|antw|vs|odp|rif|r|ref|res|ynt|vá|hf|ats|atb|bls|απ|σχετ|回复|回覆|答复|返信|رد|השב")
    )
    private static let forwards = Set(
        all(
            """
            fw|fwd|vb|wg|tr|i|vs|vl|rv|enc|pd|doorst|fs|videresend|redir|továbbítás|İLT|ilt|trs|yml
            πρθ|转发|轉寄|転送|إعادة توجيه|הועבר
            """
        )
    )

    /// Whether the subject starts with `Re:` or one of its translations.
    static func isReplySubject(_ subject: String) -> Bool { replies.contains(prefix(of: subject)) }

    /// Whether the subject starts with `Fwd:` or one of its translations. `VS:` means "forward" in
    /// Norwegian and Danish but "reply" in Finnish, so `text` decides.
    static func isForwardSubject(_ subject: String, text: String) -> Bool {
        let prefix = prefix(of: subject)
        guard prefix == "vs" else { return forwards.contains(prefix) }
        let text = text.lowercased()
        return text.includes("fra:") || text.includes("videresendt")
    }

    /// Removes reply prefixes and case tags: `Re: SV: Slow line [Case 0123456789ABC]` becomes `Slow
    /// line`.
    static func topic(of subject: String) -> String {
        var rest = TextHygiene.trimmed(subject)
        while replies.contains(prefix(of: String(rest))),
            let colon = rest.firstIndex(where: isColon)
        {
            rest = TextHygiene.trimmed(rest[rest.index(after: colon)...])
        }
        while rest.last == "]", let start = rest.lastIndex(of: "["),
            MailThreading.caseID(in: String(rest[start...])) != nil
        {
            rest = TextHygiene.trimmed(rest[..<start])
        }
        return String(rest)
    }

    /// Returns the lowercase word before the first colon. Ignores leading tags such as `[EXTERN]`
    /// and reply counters as in `Re[2]:`.
    private static func prefix(of subject: String) -> String {
        var rest = TextHygiene.trimmed(subject)
        while rest.first == "[", let end = rest.firstIndex(of: "]") {
            rest = TextHygiene.trimmed(rest[rest.index(after: end)...])
        }
        guard let colon = rest.prefix(20).firstIndex(where: isColon) else { return "" }
        let word = rest[..<colon].filter { !"[]()^.".contains($0) && !$0.isNumber }
        return TextHygiene.trimmed(word).lowercased()
    }

    // MARK: Attributions

    private static let wrote = all(
        """
        wrote|writes|skrev|schrieb|schreef|geschreven|a écrit|escribió|va escriure|escreveu|ha scritto
        kirjoitti|kirjutas|skrifaði|napsal|napísal|napisał|napisao|napisala|pisze|írta|a scris
        rakstīja|rašė|написал|написав|пише|написа|έγραψε|yazdı|menulis|đã viết|เขียน|写道|寫道|作成
        のメール|のメッセージ|작성|كتب|כתב
        """
    )
    private static let openings = Set(all("on|den|am|le|el|op|il|em|w|dnia|dne|в"))

    /// Whether `text` contains "wrote" in a known language.
    static func saysWrote(_ text: some StringProtocol) -> Bool {
        let text = text.lowercased()
        return wrote.contains { text.includes($0) }
    }

    /// Detects the line that AOL writes above a quote. Its address has no angle brackets: `In a
    /// message dated 3/2/2026 9:30:12 AM, anna@example.com writes:`.
    static func isAOL(_ text: String) -> Bool { text.lowercased().includes("in a message dated ") }

    /// Whether `line` could start a quote introduction such as "On Monday, Anna wrote:". It must
    /// begin with a number, or with "On" in a known language.
    static func opensAttribution(_ line: Substring) -> Bool {
        let word = TextHygiene.trimmed(line).prefix(8).prefix { $0 != " " }
        return word.first?.isNumber == true || openings.contains(word.lowercased())
    }

    // MARK: Answers further down

    /// Word stems for "answer" and "see" in many languages, used to detect phrases such as "see my
    /// answers below".
    private static let answers = all(
        """
        answer|repl|response|respond|comment|see|svar|se|antwort|siehe|antwoord|zie|répon|commentaire
        voir|respuesta|respondo|ver|resposta|risposta|rispondo|vedi|vastau|kommen|katso|odpowied
        odpověd|odpoved|viz|válasz|răspuns|odgovor|vastus|atbild|atsakym|ответ|отвеч|відпов|отгов
        απαντ|cevap|yanıt|jawab|إجاب|رد|תשוב|עונה
        """
    )
    /// Word stems that say where the sender wrote their answers, as in "see my answers below",
    /// "inline" or "in red".
    private static let places = all(
        """
        below|inline|text|red|blue|green|nedan|nedenfor|herunder|röd|rött|rødt|blå|grön|unten
        rot|blau|grün|hieronder|rood|blauw|dessous|rouge|bleu|abajo|continuación|rojo|azul
        abaixo|vermelho|sotto|seguito|rosso|blu|alla|alempana|punai|sini|poniżej|czerwon|níže
        červen|nižšie|alább|lent|piros|jos|roș|dolje|spodaj|crven|allpool|zemāk|žemiau|ниже|красн
        нижче|червон|долу|παρακάτω|κόκκιν|aşağı|kırmızı|bawah|merah|dưới|أدناه|أحمر|למטה
        להלן|אדום
        """
    )
    /// Words such as "answer" and "below" in languages without spaces between words. They
    /// supplement the `answers` and `places` lists.
    private static let answersUnspaced = all("답|答|回复|回覆|返信|ตอบ|ดู")
    private static let placesUnspaced = all("아래|빨간|下|赤字|红|紅|青字|ด้านล่าง|สีแดง")
    private static let wordsScannedMax = 200

    /// Whether `text` refers to the quote below it, as in "see my answers below".
    static func pointsBelow(_ text: String) -> Bool {
        let words = text.split(maxSplits: wordsScannedMax) { !$0.isLetter }.prefix(wordsScannedMax)
            .map { $0.lowercased() }
        func mentions(_ beginnings: [String], _ unspaced: [String]) -> Bool {
            words.contains { word in
                // Short stems must match exactly, because too many other words start with them.
                beginnings.contains { $0.count > 3 ? word.hasPrefix($0) : word == $0 }
                    || unspaced.contains { word.includes($0) }
            }
        }
        return mentions(places, placesUnspaced) && mentions(answers, answersUnspaced)
    }

    private static let devices = all(
        "iphone|ipad|android|samsung|galaxy|huawei|xiaomi|pixel|outlook|blackberry|windows phone"
    )

    /// Whether `text` is only a device signature such as "Sent from my iPhone".
    static func isDevice(_ text: String) -> Bool {
        guard text.utf8.count <= 100, !text.contains("\n") else { return false }
        let text = text.lowercased()
        return text.contains(" ") && devices.contains { text.contains($0) }
    }

    // MARK: Parts

    /// Whether `text` ends with a colon, including the full-width colon of Chinese and Japanese.
    /// Ignores trailing text direction marks.
    static func endsWithColon(_ text: some StringProtocol) -> Bool {
        let end = text.unicodeScalars.last {
            !$0.properties.isWhitespace && $0.properties.generalCategory != .format
        }
        return end.map { isColon(Character($0)) } == true
    }

    private static func isColon(_ character: Character) -> Bool {
        character == ":" || character == "："
    }

    private static func all(_ list: String) -> [String] {
        list.split { $0 == "|" || $0 == "\n" }.map { $0.lowercased() }
    }
}
