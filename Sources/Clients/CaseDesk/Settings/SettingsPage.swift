import CaseClient
import Foundation
import Translations
import WebPages

/// The frame of every settings page: the menu of sections, the title, and the outcome of the last step.
struct SettingsPage: SettingsContent {
    let request: SettingsRequest
    /// The title of a page below the section's own, such as a queue's name.
    var title: String?
    /// The buttons beside the title.
    var actions: HTML = .nothing
    var notice: HTML = .nothing
    var content: HTML = .nothing

    var html: HTML {
        let heading = title ?? section.title(t)
        let summary: HTML? =
            title != nil || section.summary(t).isEmpty ? nil : "<p>\(section.summary(t))</p>"
        let saved = [("saved", t("Saved")), ("restored", t("Restored"))]
            .first { query.given($0.0) != nil }.map { Self.success($0.1) }
        let clock = request.status?.clockJump.map { Self.clock($0, t) }
        let menu = SettingsMenu(session: session, current: section)
        return Self.frame(
            session,
            title: heading,
            problems: request.status?.problems,
            """
            <div class="settings">\(menu)<main class="page" data-commands="\(heading)"><header>\(wayUp)<h1>\(heading)</h1>\(actions)\
            \(summary)</header>\(clock)\(saved)\(notice)\(content)</main></div>
            """
        )
    }

    /// A phone has no room for the menu, so a section's own page leads to the overview there.
    private var wayUp: HTML {
        func link(_ href: String, _ label: String, look: String = "") -> HTML {
            #"<a class="above\#(look)" href="\#(href)">\#(Icon.back.html())\#(label)</a>"#
        }
        if let back = request.back { return link(back, t("Back")) }
        if title != nil { return link(section.path, section.title(t)) }
        return link("/settings", t("All settings"), look: " to-overview")
    }

    static func frame(
        _ session: Session,
        title: String,
        problems: [Problem]?,
        _ content: HTML
    ) -> HTML {
        let t = session.t
        let navigation = Navigation(session: session, destination: .settings, problems: problems)
        let body = navigation.body(t("Settings"), content)
        return Frame.page(t, in: .settings, title: title, reader: session.me, body: body)
    }

    static func success(_ text: String, _ button: HTML? = nil) -> HTML {
        #"<div class="outcome" role="status">\#(Icon.check.html())<p>\#(text)</p>\#(button)</div>"#
    }

    /// Shows a translated sentence, and below it a server's own words.
    static func failure(_ text: String, because reason: String = "") -> HTML {
        let words = reason.split(separator: "\n").map { line -> HTML in
            #"<br><small lang="en" translate="no">\#(String(line))</small>"#
        }
        return
            #"<div class="outcome failed" role="alert">\#(Icon.warning.html())<p>\#(text)\#(words)</p></div>"#
    }

    /// A button that posts `fields`.
    static func button(
        _ label: String,
        action: String,
        _ fields: KeyValuePairs<String, String> = [:],
        look: String = ""
    ) -> HTML {
        """
        <form method="post" action="\(action)">\(fields.map { Frame.hidden($0, $1) })\
        <button class="\(look)">\(label)</button></form>
        """
    }

    /// Hides a button whose step can't be undone behind its title, and shows it with a warning.
    static func confirmed(_ title: String, _ warning: String, _ button: HTML) -> HTML {
        #"<details class="fold"><summary>\#(Icon.down.html())\#(title)</summary><section><p class="soft">\#(warning)</p>\#(button)</section></details>"#
    }

    /// Marks a name or address, which is the same in every language.
    static func name(_ text: String) -> HTML { #"<span translate="no">\#(text)</span>"# }

    /// Shows a text that must be copied exactly, with a button that does so.
    static func snippet(
        _ text: String,
        id: String,
        copy: String,
        _ t: Language,
        more: HTML? = nil
    ) -> HTML {
        """
        <div class="snippet"><pre><code id="\(id)" translate="no">\(text)</code></pre>\
        <button type="button" data-copy="\(text)" data-copied="\(t("Copied"))">\(copy)</button>\(more)</div>
        """
    }

    /// Shows a secret that was just made, with a button that copies it.
    static func secret(_ secret: String, _ label: String, copy: String, _ t: Language) -> HTML {
        """
        <section class="callout" id="token" role="status"><label for="secret">\(label)</label>\
        <div class="row"><input id="secret" readonly value="\(secret)">\
        <button type="button" data-copy="\(secret)" data-copied="\(t("Copied"))">\(copy)</button></div></section>
        """
    }

    /// Renders the warning that the machine's clock has jumped ahead. After an admin has said that
    /// the clock is wrong, only the other answer remains.
    static func clock(_ step: ClockJump, _ t: Language) -> HTML {
        // The usual format of a time omits the year.
        func time(_ milliseconds: Int64) -> HTML {
            let date = Date(timeIntervalSince1970: Double(milliseconds) / 1_000)
            return "<b>\(String(date.ISO8601Format().prefix(16)).replacing("T", with: " ")) UTC</b>"
        }
        let (shown, used) = (time(step.timeMs + step.aheadMs), time(step.timeMs))
        let wrong: HTML? =
            step.refused
            ? nil
            : #"<button name="answer" value="wrong">\#(t("It is wrong, I will set it"))</button>"#
        return """
            <section class="callout" id="clock" role="alert"><h2>\(t("Is this machine's clock right?"))</h2>
            <p>\(t.markup("It has jumped ahead to \(shown). The cluster still goes by \(used)."))</p>
            <p>\(t("Everybody can keep working. If the clock is right, cases close and sign-ins expire as if that time had passed. This can't be undone."))</p>
            <form method="post" action="/people/clock" class="line">\(Frame.hidden("ahead", "\(step.aheadMs)"))\(wrong)\
            <button name="answer" value="right">\(t("It is right"))</button></form></section>
            """
    }
}

extension SettingsContent {
    /// The button that undoes a removal, and leads back to this section.
    func restoreButton(for change: AuditEvent) -> HTML {
        SettingsPage.button(
            t("Restore"),
            action: url("\(section.path)/restore"),
            ["key": "\(key) \(change.number)", "subject": change.subject, "name": change.name]
        )
    }
}
