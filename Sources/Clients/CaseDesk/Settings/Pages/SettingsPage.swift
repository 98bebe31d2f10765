import CaseClient
import Foundation
import Translations
import WebPages

/// The frame of every settings page: the menu of sections, the title, and the outcome of the last step.
struct SettingsPage {
    let data: SettingsData
    /// The title of a page below the section's own, such as a queue's name.
    var title: String?
    /// The buttons beside the title.
    var actions: HTML = .nothing
    var notice: HTML = .nothing
    var content: HTML = .nothing

    private var t: Language { data.t }

    var html: HTML {
        let (section, session) = (data.section, data.session)
        let heading = title ?? section.title(t)
        let above: (href: String, label: String)? =
            data.back.map { ($0, t("Back")) } ?? title.map { _ in (section.path, section.title(t)) }
        let way = above.map {
            #"<a class="above" href="\#($0)">\#(Icon.back.html())\#($1)</a>"# as HTML
        }
        let summary = title == nil ? section.summary(t) : ""
        let saved = [("saved", t("Saved")), ("restored", t("Restored"))]
            .first { data.query.given($0.0) != nil }.map { Self.success($0.1) }
        let navigation = Navigation(
            session: session,
            destination: .settings,
            problems: data.status?.problems
        )
        return Frame.page(
            t,
            in: .settings,
            title: heading,
            reader: session.me,
            body: navigation.body(
                t("Settings"),
                """
                <div class="settings">\(menu)<main class="page" data-commands="\(heading)"><header>\(way)<h1>\(heading)</h1>\(actions)\
                \(summary.isEmpty ? nil : "<p>\(summary)</p>" as HTML?)</header>\
                \(data.status?.clockStep.map { clock($0) })\(saved)\(removal)\(notice)\(content)</main></div>
                """
            )
        )
    }

    static func success(_ text: String, _ button: HTML? = nil) -> HTML {
        #"<div class="outcome" role="status">\#(Icon.check.html())<p>\#(text)</p>\#(button)</div>"#
    }

    /// Shows a translated sentence, and below it a server's own words.
    static func failure(_ text: String, because reason: String = "") -> HTML {
        let words: HTML? =
            reason.isEmpty ? nil : #"<br><small lang="en" translate="no">\#(reason)</small>"#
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

    private var menu: HTML {
        let links = SettingsSection.all(for: data.session.me).map { section -> HTML in
            let heading = section.groupTitle(t).map { "<p>\($0)</p>" as HTML }
            let mark: HTML? = section == data.section ? #" aria-current="page""# : nil
            return #"\#(heading)<a href="\#(section.path)"\#(mark)>\#(section.title(t))</a>"#
        }
        return #"<nav aria-label="\#(t("Settings"))"><b>\#(t("Settings"))</b>\#(links)</nav>"#
    }

    private var removal: HTML? {
        data.removal.map { change in
            let name = change.displayName.isEmpty ? change.name : change.displayName
            // The audit log keeps neither a webhook's URL nor its secret.
            let restore = change.subject == "webhook" ? nil : data.restoreButton(for: change)
            return Self.success(t("“\(name)” was removed."), restore)
        }
    }

    /// Renders the warning that the machine's clock has jumped ahead. After an admin has said that
    /// the clock is wrong, only the other answer remains.
    private func clock(_ step: ClockJump) -> HTML {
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

extension SettingsData {
    /// The button that undoes a removal, and leads back to this section.
    func restoreButton(for change: DirectoryChange) -> HTML {
        SettingsPage.button(
            t("Restore"),
            action: url("\(section.path)/restore"),
            ["key": "\(key) \(change.number)", "subject": change.subject, "name": change.name]
        )
    }
}
