// Makes `<rich-text>` an editor that formats in place. See `RichText`.
//
// Its textarea stays the one place that holds the text, as Markdown. Other scripts read it, set it, focus it and get its
// `input` events as with any field. The user writes in `area`, which is written to the textarea after each change. A text
// that is only shown is never rewritten.
import { make } from "../Components/strip.js";
import { fetchWhole, track } from "../Frame/pending.js";
import { blocksOfEditor, blocksOfPaste, blocksOfServer, htmlOf, isBlank, line, linesOf, safeAddress } from "./blocks.js";
import { command, isCommanded, lineBefore, put, selectBack } from "./caret.js";
import { addRow, formatByKey, formatTyped, leaveBlock, link, moveInTable, removeColumn, showFormats } from "./formats.js";
import { addressesIn, markdownOf } from "./markdown.js";
import { fileOf, isArticleImage, isPicture, load, namesIn, takeFile, upload } from "./pictures.js";

// Longer HTML is pasted as its plain text. The limit leaves room for images.
const pastedMax = 30 << 20;
const knownMax = 20;

const { get, set } = Object.getOwnPropertyDescriptor(HTMLTextAreaElement.prototype, "value");
const mirrored = { placeholder: "aria-placeholder", "aria-invalid": "aria-invalid", "aria-describedby": "aria-describedby" };

// The blocks of recent texts by their Markdown, so that the other tab's text, or an undone reply, needs no request.
const known = new Map();
let latest = [];
function remember(markdown, blocks) {
  known.delete(markdown);
  known.set(markdown, blocks);
  if (known.size > knownMax) known.delete(known.keys().next().value);
}

// Returns a text's blocks, unless only the server can tell them.
function blocksOf(markdown) {
  if (markdown && markdown === latest[0]) return latest[1];
  const lines = linesOf(markdown);
  return known.get(markdown) ?? (markdownOf(lines) === markdown ? lines : undefined);
}

// Returns an element that shows a text which has just left an editor.
export const formatted = (markdown, className) =>
  make("div", { className: `formatted ${className}`, innerHTML: htmlOf(blocksOf(markdown) ?? linesOf(markdown)) });

class RichText extends HTMLElement {
  // The selection when the area last had it.
  #range;
  // True while the area shows Markdown itself, because the server has not rendered it yet.
  #isSource = false;
  // Undo stops at the text that a script has set. Earlier steps belong to another text, such as an internal note.
  #start;
  #isAtStart = false;
  #isDragging = false;
  // The text's length now, and wherever a run of typing or deleting has begun.
  #length = 0;
  #runs = new Set();
  #lastChange;
  // Safari forgets an open file dialog whose field has no reference.
  #picker;

  connectedCallback() {
    if (this.area) return;
    const field = this.field = this.querySelector("textarea"), [label] = field.labels;
    const area = this.area = make("div", { className: "formatted", contentEditable: "true", role: "textbox", ariaMultiLine: "true", dir: "auto", translate: false,
      ariaLabel: label.textContent, id: field.id });
    const hadFocus = field === document.activeElement;
    field.removeAttribute("id");
    Object.assign(field, { tabIndex: -1, ariaHidden: "true" }).after(area);
    label.addEventListener("click", () => this.focus());
    for (const name of ["form", "name", "value"]) Object.defineProperty(area, name, { get: () => field[name] });
    Object.defineProperty(field, "value", { get, set: markdown => this.#set(markdown) });
    this.#listen();
    this.#mirror();
    this.#showDefault();
    if (hadFocus) this.focus();
  }

  disconnectedCallback() {
    if (!this.#isSource) remember(this.field.value, blocksOfEditor(this.area));
  }

  #listen() {
    const { field, area } = this;
    new MutationObserver(changes => {
      this.#mirror();
      if (changes.some(({ type }) => type !== "attributes") && field.value === field.defaultValue) this.#showDefault();
    }).observe(field, { attributeFilter: [...Object.keys(mirrored), "required", "readonly"], childList: true, characterData: true, subtree: true });
    field.form.addEventListener("reset", () => this.#set(field.defaultValue));
    field.addEventListener("focus", () => {
      const isAll = field.value && field.selectionEnd - field.selectionStart === field.value.length;
      field.selectionStart = field.selectionEnd;
      this.focus();
      if (isAll) command("selectAll");
    });
    area.addEventListener("keydown", event => this.#pressed(event));
    area.addEventListener("beforeinput", event => isCommanded() || this.#allows(event) || event.preventDefault());
    area.addEventListener("input", event => this.#changed(event));
    area.addEventListener("pointerdown", () => { this.#lastChange = null; });
    area.addEventListener("blur", () => this.noteSelection());
    area.addEventListener("paste", event => this.#take(event, event.clipboardData));
    // The browser moves what is dragged within the text.
    area.addEventListener("dragstart", () => { this.#isDragging = true; });
    area.addEventListener("dragend", () => { this.#isDragging = false; });
    area.addEventListener("drop", event => {
      if (this.#isDragging) return void (this.#isDragging = false, event.stopPropagation());
      const { clientX, clientY } = event, place = document.caretPositionFromPoint?.(clientX, clientY), range = !place && document.caretRangeFromPoint(clientX, clientY);
      const [node, offset] = place ? [place.offsetNode, place.offset] : [range?.startContainer, range?.startOffset];
      this.focus();
      if (node && area.contains(node)) getSelection().collapse(node, offset);
      this.#take(event, event.dataTransfer);
    });
  }

  #mirror() {
    const { field, area } = this;
    for (const [name, own] of Object.entries(mirrored)) field.hasAttribute(name) ? area.setAttribute(own, field.getAttribute(name)) : area.removeAttribute(own);
    [area.ariaRequired, area.ariaReadOnly] = [field.required, field.readOnly];
  }

  // From the textarea to the area

  #showDefault() {
    // The server renders no image of a refused form.
    const { defaultValue } = this.field;
    if (!namesIn(defaultValue).length) remember(defaultValue, blocksOfServer(this.dataset.html));
    this.#show();
  }

  #set(markdown) {
    const { field } = this;
    if (markdown === field.value && markdown) return;
    if (field.value && !this.#isSource) remember(field.value, blocksOfEditor(this.area));
    set.call(field, markdown);
    [this.#start, this.#isAtStart] = [field.value, true];
    this.#show();
  }

  #show() {
    const { field: { value }, area } = this, blocks = blocksOf(value);
    this.#isSource = !blocks;
    area.innerHTML = htmlOf(blocks?.length ? blocks : value.split("\n").map(text => line(text)));
    [this.#range, this.#lastChange, this.#length, this.#runs] = [null, null, area.textContent.length, new Set()];
    if (area === document.activeElement) this.#select();
    this.#markAddresses();
    this.#markGaps();
    if (!blocks) this.#render();
  }

  // Without a response the Markdown stays on the screen, where it can be changed and sent. The next change asks again.
  #render() {
    const { value } = this.field, names = namesIn(value);
    const body = new URLSearchParams({ text: value, images: names.join("\n"), article: "headings" in this.dataset ? "yes" : "" });
    track(Promise.all([fetchWhole("/markdown", { method: "POST", body }), ...names.map(load)]).then(([answer]) => {
      if (!answer.ok || answer.redirected || !this.#isSource || value !== this.field.value) return;
      remember(value, blocksOfServer(answer.text));
      this.#show();
    }, () => {}));
  }

  // From the area to the textarea

  // WebKit on Linux has no keys of its own for undo.
  #pressed(event) {
    const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
    const step = (ctrlKey || metaKey) && !altKey && { z: shiftKey ? "Redo" : "Undo", y: ctrlKey && "Redo" }[key.toLowerCase()];
    if (/^(Arrow|Page|Home|End)/.test(key)) this.#lastChange = null;
    if (key === "Backspace" && removeColumn(this) || key === "Tab" && moveInTable(this, shiftKey ? -1 : 1)) return event.preventDefault();
    if (!step) return formatByKey(this, event);
    event.preventDefault();
    // Chromium ends a run of typing whenever a script changes the page, as writing the textarea does. So its steps of one
    // letter each are taken together.
    for (let length = this.#length; this.#allows({ inputType: `history${step}` }); length = this.#length) {
      command(step);
      // The browser selects what it has brought back, such as typed Markdown, and the next key would replace it.
      if (!getSelection().isCollapsed) getSelection().collapseToEnd();
      if (Math.abs(this.#length - length) !== 1 || this.#runs.has(this.#length)) break;
    }
  }

  // Returns false if the browser must not make a change.
  #allows({ inputType: type, data }) {
    if (this.field.readOnly || type === "historyUndo" && this.#isAtStart) return false;
    if (type === "insertText" && data?.length === 1 && !this.#isSource) return !formatTyped(this, data);
    if (type === "insertParagraph") return !addRow(this) && !leaveBlock(this);
    // Markdown has no underline, color or alignment.
    return !type.startsWith("format") || /Bold|Italic|StrikeThrough|Remove/.test(type);
  }

  #changed(event) {
    const { field, area } = this, { data, inputType, isComposing } = event, blocks = blocksOfEditor(area);
    event.stopPropagation();
    set.call(field, this.#isSource ? blocks.map(({ runs = [] }) => runs.map(run => run.text).join("")).join("\n") : markdownOf(blocks));
    if (!this.#isSource) latest = [field.value, blocks];
    if (inputType !== this.#lastChange) this.#runs.add(this.#length);
    [this.#lastChange, this.#length] = [inputType, area.textContent.length];
    this.#isAtStart = inputType === "historyUndo" && field.value === this.#start;
    this.querySelector(":scope > .late")?.remove();
    this.#markAddresses();
    this.#markGaps();
    field.dispatchEvent(new InputEvent("input", { bubbles: true, data, inputType }));
    if (this.#isSource && !isComposing) this.#render();
  }

  // Colors the web addresses, which become links. A highlight leaves the text and its undo alone.
  #markAddresses() {
    const ranges = [...document.querySelectorAll("rich-text > .formatted")].flatMap(area => {
      const walker = document.createTreeWalker(area, NodeFilter.SHOW_TEXT), found = [];
      for (let node; (node = walker.nextNode());) {
        for (const [startOffset, endOffset] of addressesIn(node.data)) found.push(new StaticRange({ startContainer: node, endContainer: node, startOffset, endOffset }));
      }
      return found;
    });
    CSS.highlights?.set("address", new Highlight(...ranges));
  }

  // Markdown always has an empty line around a list, a quotation, code or a table. A margin shows it where the user has typed none.
  #markGaps() {
    const { area } = this, kinds = "ul, ol, blockquote, pre, table";
    const beside = (node, side) => node === area ? null : node[side] ?? beside(node.parentNode, side);
    const isEmpty = node => !node.textContent.trim() && !node.querySelector?.("img") && !node.matches?.(`img, ${kinds}`);
    for (const block of area.querySelectorAll(kinds)) {
      const [above, below] = ["previousSibling", "nextSibling"].map(side => !block.parentElement.closest("li, ul, ol, blockquote") && beside(block, side));
      const isApart = other => other && !other.matches?.("h1, h2, h3, h4, h5, h6") && !(block.matches("blockquote, pre") && other.localName === block.localName);
      block.classList.toggle("gap-above", Boolean(isApart(above) && !isEmpty(above)));
      // An empty last line is about to get text.
      block.classList.toggle("gap-below", Boolean(isApart(below) && (!isEmpty(below) || below.localName !== "br" && !beside(below, "nextSibling"))));
    }
  }

  // Pasting and dropping

  #take(event, data) {
    const [html, text] = [data.getData("text/html"), data.getData("text/plain")];
    event.preventDefault();
    if (!data.types.length && event.type === "paste") return track(this.#takeClipboard(event));
    // Office programs add an image of the copied text.
    if (data.files.length && (event.type === "drop" || !text)) return this.#takeFiles(event, [...data.files]);
    event.stopPropagation();
    if (this.field.readOnly) return;
    const href = /^https?:\S+$/.test(text) && safeAddress(text), selection = getSelection();
    if (href && !selection.isCollapsed && !addressesIn(String(selection)).length) return link(this.area, href);
    const blocks = html && html.length < pastedMax && !this.#isSource ? blocksOfPaste(html, "headings" in this.dataset) : [];
    const json = JSON.stringify(blocks), pictures = [...new Set([...json.matchAll(/"picture":"([^"]+)"/g)].map(([, name]) => name))];
    const embedded = pictures.filter(name => !isArticleImage(name));
    if ("headings" in this.dataset && embedded.length) {
      // An image that is refused leaves its words behind.
      const withPaths = paths => (_, value) => !embedded.includes(value?.picture) ? value
        : { ...value, picture: paths[embedded.indexOf(value.picture)], ...!paths[embedded.indexOf(value.picture)] && { text: value.alt } };
      return this.#upload(embedded.map(fileOf), paths => JSON.parse(json, withPaths(paths)));
    }
    if (!("images" in this.dataset || "headings" in this.dataset) && pictures.length) {
      put(linesOf(text));
      return this.#refuseImage();
    }
    put(blocks.length ? blocks : linesOf(text));
  }

  // WebKit on Linux gives the event of a pasted image no data, but lets the page read the clipboard meanwhile.
  async #takeClipboard(event) {
    const items = await navigator.clipboard?.read().catch(() => []) ?? [];
    const files = await Promise.all(items.filter(item => item.types.includes("image/png")).map(item => item.getType("image/png")));
    if (files.length) this.#takeFiles(event, files);
  }

  // Images stand in the text. Other files are left to files.js, which attaches them.
  #takeFiles(event, files) {
    if ("headings" in this.dataset) return void (event.stopPropagation(), this.#uploadFiles(files));
    if (!("images" in this.dataset)) return this.field.form.querySelector(".attach") || this.#refuseImage();
    if (!files.every(isPicture) || this.#isSource) return;
    event.stopPropagation();
    track(Promise.all(files.map(file => takeFile(file))).then(names => {
      this.focus();
      if (this.isConnected) put([{ runs: names.filter(Boolean).map(picture => ({ picture, alt: "" })) }]);
    }));
  }

  #refuseImage() { this.#complain(this.dataset.noImage); }

  #complain(words) {
    this.querySelector(":scope > .late")?.remove();
    this.append(make("p", { className: "late", role: "alert" }, words));
  }

  chooseImages() {
    this.#picker = make("input", { type: "file", multiple: true, accept: "image/png,image/jpeg,image/gif,image/webp",
      onchange: ({ target }) => this.#uploadFiles([...target.files]) });
    this.#picker.click();
  }

  // A file's name is the best description that there is. Browsers call a screenshot "image.png".
  #uploadFiles(files) {
    const alts = files.map(({ name = "" }) => name.replace(/\.\w+$|^image\.\w+$/, "").replace(/[-_]+/g, " "));
    this.#upload(files, paths => paths.flatMap((picture, at) => picture ? [{ runs: [{ picture, alt: alts[at] }] }] : []));
  }

  // Uploads an article's images, and puts the blocks that `blocksOf` makes of their paths at the cursor. A refused image has
  // no path. The form can't be sent meanwhile.
  #upload(files, blocksOf) {
    const { dataset, field: { form } } = this, paths = [], status = make("p", { className: "soft", role: "status" }, dataset.uploading);
    if (this.#isSource) return this.#complain(dataset.failed);
    let reason;
    this.append(status);
    form.dataset.underWay = "";
    track((async () => {
      for (const file of files) paths.push(await upload(await file, Number(dataset.bytesMax)).catch(why => void (reason = why)));
      status.remove();
      if (!this.querySelector(":scope > [role=status]")) delete form.dataset.underWay;
      if (!this.isConnected) return;
      this.focus();
      put(blocksOf(paths));
      if (reason) this.#complain(dataset[reason]);
    })());
  }

  // The cursor

  noteSelection() {
    const selection = getSelection();
    if (selection.rangeCount && this.area.contains(selection.anchorNode)) this.#range = selection.getRangeAt(0).cloneRange();
  }

  #select() {
    const selection = getSelection(), range = this.#range;
    if (range) return selection.setBaseAndExtent(range.startContainer, range.startOffset, range.endContainer, range.endOffset);
    let last = this.area;
    while (last.lastChild && !last.lastChild.matches?.("br, img, hr, a")) last = last.lastChild;
    selection.collapse(last, last.length ?? last.childNodes.length - Number(last.lastChild?.localName === "br"));
    this.area.scrollTop = this.area.scrollHeight;
  }

  // Puts the cursor where it was, or else at the end.
  focus() {
    if (this.area === document.activeElement) return;
    const range = this.#range;
    this.area.focus();
    this.#range = range;
    if (this.area === document.activeElement) this.#select();
  }

  // For other scripts

  // The text of the cursor's line, up to the cursor.
  get typed() { return lineBefore(this.area); }

  // The files of the images in the text, as promises. One that this browser does not have is empty.
  get pictures() { return "images" in this.dataset ? namesIn(this.field.value).map(fileOf) : []; }

  // Adds the server's HTML at the cursor, in place of the `count` characters before it. Selected text stays.
  insert(html, count = 0) {
    this.focus();
    getSelection().collapseToEnd();
    selectBack(this.area, count);
    const blocks = blocksOfServer(html);
    if (blocks.length) put(blocks);
    else if (count) command("delete");
  }

  // Adds the server's HTML at the cursor, with an empty line between it and other text.
  insertParagraphs(html) {
    this.focus();
    getSelection().collapseToEnd();
    const { area } = this, cursor = getSelection().getRangeAt(0), [before, after] = [cursor.cloneRange(), cursor.cloneRange()];
    before.setStart(area, 0);
    after.setEnd(area, area.childNodes.length);
    const [above, below] = [before, after].map(range => blocksOfEditor(range.cloneContents()));
    const lead = above.every(isBlank) ? 0 : this.typed ? 2 : Number(!isBlank(above.at(-1)));
    const trail = below.every(isBlank) ? 0 : isBlank(below[0]) ? Number(!isBlank(below[1])) : 2;
    for (let count = lead + trail; count > 0; count--) command("insertParagraph");
    for (let count = trail; count > 0; count--) getSelection().modify("move", "backward", "character");
    put(blocksOfServer(html));
  }
}
customElements.define("rich-text", RichText);

document.addEventListener("selectionchange", () => {
  const editor = document.activeElement?.isContentEditable && document.activeElement.closest("rich-text");
  if (!editor) return;
  editor.noteSelection();
  showFormats(editor);
});
