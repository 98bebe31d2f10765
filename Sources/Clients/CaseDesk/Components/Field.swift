import WebPages

/// A labelled control of a `Form`, with its hint and its own error.
struct Field: Component {
    typealias Option = (value: String, label: String)

    enum Kind {
        /// An `<input>` of a type such as `text`, `email`, `number` or `date`. A `password` is
        /// never sent back.
        case line(String)
        case paragraphs
        /// Its value is Markdown.
        case richText(RichText)
        case select([Option])
        /// Its value is "on" or empty.
        case checkbox
        /// A checkbox for each option, named `name.value`: `values.all("name.")` reads them.
        case checkboxes([Option])
        /// Several fields under one label, with room for an error that concerns them all.
        case group(HTML)
    }

    let form: Form
    let name: String
    let label: String
    var kind: Kind
    let hint: String
    var isRequired: Bool
    /// Further attributes of the control, such as `autocomplete`.
    var attributes: HTML
    /// The control's id. A page with two fields of one name must change it for one of them.
    var id: String?
    /// True if only screen readers get the label.
    var isLabelHidden = false
    /// Stands beside the control, as a unit does.
    var suffix: HTML?

    private var controlID: String { id ?? "field-\(name)" }

    var html: HTML {
        let value = form.values[name]
        let control: HTML
        switch kind {
        case .line(let type):
            control =
                #"<input type="\#(type)" \#(shared) value="\#(type == "password" ? "" : value)">"#
        case .paragraphs: control = textarea
        case .richText(let editor): control = editor.html(around: textarea, with: value, form.t)
        case .select(let options):
            let options = options.map { option -> HTML in
                #"<option value="\#(option.value)"\#(option.value == value ? " selected" : "")>\#(option.label)</option>"#
            }
            control = "<select \(shared)>\(options)</select>"
        case .checkbox:
            return """
                <div class="field"><label><input type="checkbox" \(shared)\(value.isEmpty ? "" : " checked")>\(label)</label>\(notes)</div>
                """
        case .checkboxes(let options):
            let boxes = options.map { option -> HTML in
                let name = "\(name).\(option.value)"
                return """
                    <label><input type="checkbox" name="\(name)" value="\(option.value)"\(form.values[name].isEmpty ? "" : " checked")>\(option.label)</label>
                    """
            }
            return
                #"<fieldset class="field"\#(focus)><legend>\#(label)</legend>\#(boxes)\#(notes)</fieldset>"#
        case .group(let fields):
            return
                #"<fieldset class="field"\#(focus) \#(attributes)><legend>\#(label)</legend>\#(fields)\#(notes)</fieldset>"#
        }
        let row = suffix.map { #"<div class="row">\#(control)\#($0)</div>"# as HTML } ?? control
        let look: HTML? = isLabelHidden ? #" class="unseen""# : nil
        return
            #"<div class="field"><label for="\#(controlID)"\#(look)>\#(label)</label>\#(row)\#(notes)</div>"#
    }

    /// Browsers drop the first line break of a textarea.
    private var textarea: HTML { "<textarea \(shared)>\n\(form.values[name])</textarea>" }

    /// Gives a group of fields the focus if it has an error.
    private var focus: HTML? { form.errors[name] == nil ? nil : #" tabindex="-1" autofocus"# }

    /// The attributes that every control has. The first field with an error gets the focus.
    private var shared: HTML {
        let isWrong = form.errors[name] != nil
        let notes =
            (isWrong ? "\(controlID)-error " : "") + (hint.isEmpty ? "" : "\(controlID)-hint")
        let described: HTML? = notes.isEmpty ? nil : #" aria-describedby="\#(notes)""#
        let invalid: HTML? = isWrong ? #" aria-invalid="true" autofocus"# : nil
        return
            #"id="\#(controlID)" name="\#(name)"\#(isRequired ? " required" : "")\#(described)\#(invalid) \#(attributes)"#
    }

    private var notes: HTML {
        let error = form.errors[name].map { message -> HTML in
            #"<p class="late" id="\#(controlID)-error" role="alert">\#(message)</p>"#
        }
        let hint: HTML? = hint.isEmpty ? nil : #"<small id="\#(controlID)-hint">\#(hint)</small>"#
        return "\(error)\(hint)"
    }
}
