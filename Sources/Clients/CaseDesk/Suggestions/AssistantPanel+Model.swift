import CaseClient
import Translations
import WebPages

// A language model's words are untrusted, so they are shown as plain text, and no link in them can
// be followed.
extension AssistantPanel {
    func draft(_ draft: ModelText) -> HTML {
        let sources = draft.sources.map { source -> HTML in
            """
            <li><a href="/articles/\(source.slug)" target="_blank" translate="no"><b>\(source.number)</b> \(source.title)</a></li>
            """
        }
        let button: HTML = """
            <button \(inserting(draft.text)) data-tab="reply" data-key="D" data-command="\(t("Insert the draft"))">\(t("Insert"))\
            <kbd aria-hidden="true">D</kbd></button>
            """
        return written(
            t("Draft"),
            button,
            "<p>\(words(draft.parts))</p>",
            marked: draft.parts,
            end: #"<ol class="sources" aria-label="\#(t("Sources"))">\#(sources)</ol>"#
        )
    }

    func summary(_ summary: ModelText) -> HTML {
        var (shown, text): (HTML, String) = ("<p>\(words(summary.parts))</p>", plain(summary.parts))
        if !summary.nextStepParts.isEmpty {
            shown = "\(shown)<p>\(t.markup("Next step: \(words(summary.nextStepParts))"))</p>"
            text += "\n\n" + t("Next step: \(plain(summary.nextStepParts))")
        }
        return written(
            t("Summary"),
            noteButton(text),
            shown,
            marked: summary.parts + summary.nextStepParts
        )
    }

    /// Words the errors of the calls Draft and Summarize.
    func error(_ error: CaseClientError) -> HTML {
        switch (error.field, error.code) {
        case ("model-url", _): self.error(t("No language model is set up."))
        case ("articles", _):
            self.error(
                t("No public article matches this question, so a draft would have no source.")
            )
        case (_, .resourceExhausted): self.error(t("The language model is busy. Please try again."))
        case ("model", _):
            self.error(t("The language model gave no usable answer."), details: error.message)
        default: self.error(t.refusal(error))
        }
    }

    private func written(
        _ title: String,
        _ button: HTML,
        _ body: HTML,
        marked parts: [TextPart],
        end: HTML? = nil
    ) -> HTML {
        var seen: Set<String> = []
        let marks = parts.filter { $0.isUnsupported && seen.insert($0.text).inserted }.map {
            #"<mark translate="no">\#($0.text)</mark> "# as HTML
        }
        let list: HTML = "\(marks)"
        // A text field can't show marks, so the warning stays when the text is inserted.
        let warning: HTML? =
            marks.isEmpty
            ? nil
            : #"<small class="late">\#(t.markup("In no source, so check it: \(list)"))</small>"#
        let reminder = warning.map {
            #"<template><div class="row">\#($0)\#(closeButton)</div></template>"# as HTML
        }
        return """
            <div data-aid><header>\(Icon.program.html())<b>\(title)</b><small class="cut">\(t("Written by AI"))</small>\
            \(button)\(closeButton)</header><div class="words written" tabindex="0" translate="no">\(body)</div>\
            \(warning)\(end)\(reminder)</div>
            """
    }

    private func words(_ parts: [TextPart]) -> HTML {
        let pieces = parts.map { part -> HTML in
            if part.source > 0 { return "<sup>[\(part.source)]</sup>" }
            return part.isUnsupported ? "<mark>\(part.text)</mark>" : "\(part.text)"
        }
        return "\(pieces)"
    }

    private func plain(_ parts: [TextPart]) -> String {
        parts.filter { $0.source == 0 }.map(\.text).joined()
    }
}
