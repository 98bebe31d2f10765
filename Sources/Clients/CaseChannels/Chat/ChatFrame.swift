import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The page inside the widget's iframe. It holds nothing of any visitor's: the script adds the
/// conversation, and takes its texts from the body's attributes.
struct ChatFrame: Component {
    static let assets = Assets(
        "chat",
        in: "/chat-assets",
        prefixes: ["Chat/Frame/frame"],
        of: ChannelRoutes.sources
    )

    let t: Language
    let widgetInfo: WidgetInfo

    private var company: String {
        widgetInfo.company.isEmpty ? t("Customer service") : widgetInfo.company
    }
    private var defaultGreeting: String { t("Hi! How can we help?") }

    var html: HTML {
        """
        <!doctype html><html lang="\(t.code)" data-pending="1"><head><meta charset="utf-8">\
        <meta name="viewport" content="width=device-width, initial-scale=1">\
        <meta name="robots" content="noindex"><title>\(t("Chat with us"))</title>\
        \(Self.assets.links)\(widgetInfo.brand.styleLink)</head>\
        <body \(data)>\(header)\(conversation)\(footer)\(templates)</body></html>
        """
    }

    private var data: [HTML] {
        let values: KeyValuePairs = [
            "widget": widgetInfo.name, "company": company,
            "replies-now": widgetInfo.repliesNow ? "yes" : "",
            "sends-email": widgetInfo.sendsEmail ? "yes" : "",
            "ai-agent": widgetInfo.aiAgent ? "yes" : "",
            "has-articles": widgetInfo.hasArticles ? "yes" : "",
            "line-bytes-max": "\(widgetInfo.messageBytesMax)",
            "file-bytes-max": "\(Attachment.bytesMax)",
            "greeting": defaultGreeting,
            "you": t("You"),
            "offline": t("Reconnecting… Your messages are sent when the connection is back."),
            "too-long": t("This is too long to send. Please shorten it."),
            "too-many-files": t("At most 20 files, of 25 MB in all."),
            "remove": t("Remove \("{}")"),
            "no-download": t("The attachment could not be loaded. Please try again."),
            "email-us": t("You can also email us at \("{}")."),
            "bad-address": t("Enter an email address such as name@example.com."),
            "needs-address": t(
                "Nobody is here right now. Enter your email address, so that we can reply."
            ),
            "signed-out": t("Your sign-in has expired. Reload the page, or chat as a guest."),
            "ended": t("The chat has ended."),
            "will-email": t("Replies that you miss here go to \("{}")."),
            "what-is-wrong": t("Sorry about that. What is still wrong?"),
            "thanks": t("Thank you for your rating."),
            "welcome": t("You are welcome!"),
            "closed": t("This conversation is closed. Write again if you need more help."),
            "merged": t("We handle this together with another case. Write here to keep chatting."),
            "over": t("This chat has ended. Write to start a new one."),
            "over-email": t("This conversation continues by email. Write here to start a new one."),
            "ai-notice": t("The AI agent is a program, not a person. It offers our help articles."),
            "offer": t("This may help. If not, try other words."),
            "ringing": t("We are getting a person for you. They can read this chat."),
            "nobody": t("Nobody is available right now. We will reply as soon as we can."),
            "suspended": t(
                "We are getting more messages than usual. Yours is saved and waits for review, so a reply may take a long time."
            ),
            "no-article": t("The article could not be loaded. Please try again."),
            "sample-question": t("Can I still change my order?"),
            "sample-reply": t("Of course! What would you like to change?"),
        ]
        return values.map { #" data-\#($0)="\#($1)""# }
    }

    private var header: HTML {
        let now: HTML? = widgetInfo.repliesNow ? #"<p id="now">\#(t("We reply now"))</p>"# : nil
        let opening = widgetInfo.opensAt.map { time -> HTML in
            #"<time datetime="\#(time.formatted(.iso8601))"></time>"#
        }
        let later =
            opening.map { t.markup("We are away. Back: \($0)") }
            ?? "\(t("We reply as soon as we can"))"
        let program: HTML = #"<p id="ai">\#(t("Our AI agent replies first"))</p>"#
        return """
            <header>\(widgetInfo.brand.logoImage(alt: ""))<span class="avatar" aria-hidden="true"></span>\
            <div><h1 translate="no">\(company)</h1>\(program)\(now)<p id="later">\(later)</p>\
            <p id="company" translate="no">\(company)</p></div>\
            \(button("close", t("Close the chat"), .close, "hidden"))</header>
            """
    }

    private var conversation: HTML {
        let greeting = widgetInfo.greeting.isEmpty ? defaultGreeting : widgetInfo.greeting
        return """
            <main tabindex="0" aria-label="\(t("Conversation"))"><div id="thread">\
            <div id="greeting" class="line theirs"><span class="avatar" aria-hidden="true"></span><p class="bubble" dir="auto">\(greeting)</p></div>\
            <div id="log" role="log" aria-label="\(t("Messages"))"></div><div id="waiting"></div>\
            <p id="progress"><small id="sending">\(t("Sending…"))</small><small id="sent">\(t("Sent"))</small></p>\
            <div id="typing" class="line theirs" hidden><span class="avatar" aria-hidden="true"></span>\
            <p class="bubble" role="img" aria-label="\(t("Typing…"))"><i></i><i></i><i></i></p></div>\
            <p id="hand-over" class="note" role="status"></p>\
            \(contact)\(suggestions)\(question)\(rating)\(ending)</div></main>
            """
    }

    // MARK: Cards

    private var contact: HTML {
        """
        <form id="contact" class="card" novalidate hidden><h2>\(t("Get replies by email"))</h2>\
        <small>\(t("If you leave, we reply by email."))</small>\
        <small id="fleeting" hidden>\(t("Your browser does not keep this chat when you go to another page."))</small>\
        <input id="name" autocomplete="name" maxlength="80" \(labelled(t("Your name (optional)")))>\
        <div class="row"><input id="address" name="address" type="email" autocomplete="email" maxlength="254" \
        aria-describedby="address-error" \(labelled(t("Email address")))>\
        <button class="primary">\(t("Save"))</button></div><p id="address-error" role="alert"></p></form>
        """
    }

    private var suggestions: HTML {
        """
        <section id="suggestions" aria-live="polite" hidden><h2>\(t("These articles may help"))</h2>\
        <div class="choices"></div></section>
        """
    }

    private var question: HTML {
        """
        <form id="question" class="card" hidden><h2>\(t("Did this solve your problem?"))</h2>\
        <button class="primary" name="solved" value="yes">\(t("Yes, this solved it"))</button>\
        <button name="solved" value="no">\(t("No, I still need help"))</button></form>
        """
    }

    private var rating: HTML {
        let choices = zip(1..., t.ratingWords).map { number, word -> HTML in
            """
            <label title="\(word)"><input type="radio" name="rating" value="\(number)" aria-label="\(word)">\
            \(RatingFace(number))</label>
            """
        }
        return """
            <form id="rating" class="card" hidden><fieldset><legend>\(t("How did we do?"))</legend>\(choices)</fieldset>\
            <textarea name="text" rows="2" maxlength="1000" \(labelled(t("Anything to add? (optional)")))></textarea>\
            <button class="primary">\(t("Send rating"))</button></form>
            """
    }

    private var ending: HTML {
        """
        <form id="ending" class="card" hidden><h2>\(t("End this chat?"))</h2>\
        <small>\(t("It will no longer be shown here or on your other devices."))</small>\
        <small id="last-chance">\(t("We have no email address of yours, so we can't reply afterwards."))</small>\
        <div class="row"><button class="primary">\(t("End chat"))</button>\
        <button type="reset">\(t("Keep chatting"))</button></div></form>
        """
    }

    // MARK: The box

    private var footer: HTML {
        let privacy: HTML? =
            widgetInfo.privacyLink.isEmpty
            ? nil
            : #"<small id="privacy"><a href="\#(widgetInfo.privacyLink)" target="_blank" rel="noreferrer">\#(t("Privacy policy"))</a></small>"#
        return """
            <footer><p id="trouble" role="status"></p><p id="alert" role="alert"></p>\
            <div id="quick"><form id="helped" hidden><button name="solved" value="yes">\(t("That helped"))</button></form>\
            <button id="person" type="button" hidden>\(t("Talk to a person"))</button></div>\
            <form id="composer"><ul id="chips"></ul>\
            <textarea id="text" rows="1" dir="auto" enterkeyhint="send" aria-label="\(t("Message"))" \
            placeholder="\(t("Write a message…"))"></textarea>\
            \(button("by-email", t("Get replies by email"), .mail, "hidden"))\
            \(button("attach", t("Attach files"), .clip, "hidden"))<input id="picker" type="file" multiple hidden>\
            <button id="send" class="round" aria-label="\(t("Send"))">\(ChatIcon.send)</button></form>\
            <div id="small-print"><small id="number" translate="no"></small>\(privacy)<button id="end" type="button" aria-controls="ending" aria-expanded="false" hidden>\(t("End chat"))</button></div></footer>
            """
    }

    private var templates: HTML {
        """
        <template id="line-template"><div class="line"><span class="avatar" aria-hidden="true"></span>\
        <p class="author"><b translate="no"></b> <span class="tag">\(t("AI agent"))</span> <time></time></p>\
        <div class="bubble" dir="auto"></div></div></template>\
        <template id="article-template"><article class="rich" dir="auto" tabindex="-1"><h2></h2>\
        <p><a>\(t("Open in the help center"))</a></p></article></template>\
        <template id="file-template"><button class="file" type="button">\(ChatIcon.file)<b></b><small></small></button></template>\
        <template id="chip-template"><li aria-busy="true"><span></span>\
        <button class="round" type="button">\(ChatIcon.close)</button></li></template>
        """
    }

    private func button(_ id: String, _ label: String, _ icon: ChatIcon, _ more: HTML) -> HTML {
        #"<button id="\#(id)" class="round" type="button" aria-label="\#(label)" title="\#(label)" \#(more)>\#(icon)</button>"#
    }

    private func labelled(_ label: String) -> HTML {
        #"aria-label="\#(label)" placeholder="\#(label)""#
    }
}

/// A drawing of 24 by 24 units in the frame. Its raw value is an SVG path.
private enum ChatIcon: String, Component {
    case close = "M6 6l12 12M18 6 6 18"
    case send = "M12 19V5M6 11l6-6 6 6"
    case mail =
        "M6 5h12a3 3 0 0 1 3 3v8a3 3 0 0 1-3 3H6a3 3 0 0 1-3-3V8a3 3 0 0 1 3-3M7 9.5l5 3.5 5-3.5"
    case clip = "M18 8v7.5a6 6 0 0 1-12 0V6.5a4 4 0 0 1 8 0v9a2 2 0 0 1-4 0V8"
    case file = "M13 3H8a3 3 0 0 0-3 3v12a3 3 0 0 0 3 3h8a3 3 0 0 0 3-3V9zv6h6"

    var html: HTML {
        #"<svg viewBox="0 0 24 24" aria-hidden="true"><path d="\#(rawValue)"/></svg>"#
    }
}
