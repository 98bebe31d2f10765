// Formats an editor's text: by its toolbar, by keys, and when Markdown is typed. See `RichText.toolbar`.
import { make } from "../Components/strip.js";
import { safeAddress } from "./blocks.js";
import { around, command, lineBefore, put, selectBack } from "./caret.js";

const commands = { bold: "bold", italic: "italic", strike: "strikeThrough", bullets: "insertUnorderedList", numbers: "insertOrderedList" };
const elements = { link: "a", bullets: "ul", numbers: "ol", quote: "blockquote", heading: "h1, h2, h3, h4, h5, h6", code: "pre", table: "table" };

const isOn = (area, name) => elements[name] ? Boolean(around(area, elements[name])) : document.queryCommandState(commands[name]);

function format(editor, name) {
  const { area, field } = editor;
  if (field.readOnly) return;
  if (name === "link") return askForLink(editor);
  if (name === "image") return selectedImage(area) ? askForDescription(editor, selectedImage(area)) : editor.chooseImages();
  if (commands[name]) command(commands[name]);
  else if (name === "heading") command("formatBlock", isOn(area, name) ? "div" : "h2");
  else if (name === "code") command("formatBlock", isOn(area, name) ? "div" : "pre");
  else if (name === "table") isOn(area, name) ? addColumn(area) : addTable(area);
  else if (name === "quote") isOn(area, name) ? command("outdent") : command("formatBlock", "blockquote");
  else command(name);
  showFormats(editor);
}

const editorOf = button => button.closest("rich-text") ?? button.form.querySelector("rich-text");

// Shows which formats apply at the cursor.
export function showFormats(editor) {
  for (const button of editor.field.form.querySelectorAll("[data-format]:not([data-format=image])")) {
    if (editorOf(button) === editor) button.ariaPressed = isOn(editor.area, button.dataset.format);
  }
}

// Keep the focus and the selection in the text while a button is pressed.
document.addEventListener("mousedown", event => event.target.closest("[data-format]") && event.preventDefault());
document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-format]");
  if (!button) return;
  editorOf(button).focus();
  format(editorOf(button), button.dataset.format);
});
document.addEventListener("keydown", ({ key, target }) => {
  const step = target.dataset?.format && { ArrowRight: 1, ArrowLeft: -1 }[key], all = step && [...target.parentElement.children];
  if (step) all.at((all.indexOf(target) + step) % all.length).focus();
});

export function formatByKey(editor, event) {
  const { key, code, ctrlKey, metaKey, altKey, shiftKey } = event, { area } = editor;
  if (!(ctrlKey || metaKey) || altKey) return;
  const name = shiftKey ? { Digit7: "numbers", Digit8: "bullets", Digit9: "quote", KeyX: "strike" }[code]
    : { b: "bold", i: "italic", k: "link", "]": "indent", "[": "outdent" }[key.toLowerCase()];
  // Without words for a link, Ctrl K opens the palette, as it does elsewhere.
  if (!name || name === "link" && getSelection().isCollapsed && !isOn(area, "link") || name.endsWith("dent") && !around(area, "li")) return;
  event.preventDefault();
  format(editor, name);
}

// Typing

const lineMarks = { "- ": "bullets", "* ": "bullets", "1. ": "numbers", "> ": "quote", "# ": "heading", "## ": "heading" };
const wordMarks = { "**": "bold", "*": "italic", "_": "italic", "~~": "strike" };
// The number of characters before the cursor in which an opening mark is looked for.
const reachMax = 500;

// Returns the change that turns the Markdown at the end of `typed` into formatting, if there is any.
function changeFor(editor, typed) {
  const { area } = editor, name = Object.hasOwn(lineMarks, typed) && lineMarks[typed];
  if (around(area, "pre, code, a")) return;
  if (name && !around(area, "li") && !isOn(area, name) && (name !== "heading" || "headings" in editor.dataset)) return () => {
    selectBack(area, typed.length);
    command("delete");
    format(editor, name);
  };
  const [written, words, address] = typed.match(/\[([^[\]]+)\]\(((?:[^\s()]|\([^\s()]*\))+)\)$/) ?? [];
  if (safeAddress(address)) return () => {
    selectBack(area, written.length);
    put([{ runs: [{ text: words, href: safeAddress(address) }] }]);
    leaveLink(area);
  };
  const [whole, mark, text] = typed.match(/(?<![^\s(["'“‘])(\*\*|[*_]|~~)([^\s*_~](?:[^*_~]*[^\s*_~])?)\1$/) ?? [];
  if (whole) return () => {
    selectBack(area, whole.length);
    put([{ runs: [{ text, [wordMarks[mark]]: true }] }]);
    if (isOn(area, wordMarks[mark])) format(editor, wordMarks[mark]);
  };
}

// Types `letter` if it completes some Markdown, and formats that, so that undo leads back to what was typed. Returns true
// if it did. WebKit would forget the end of a format that is set while it types.
export function formatTyped(editor, letter) {
  const change = getSelection().isCollapsed && changeFor(editor, (lineBefore(editor.area) + letter).slice(-reachMax));
  if (!change) return false;
  command("insertText", letter);
  change();
  return true;
}

// Enter on an empty last line ends a quotation or a block of code, as it ends a list. Returns true if it did.
export function leaveBlock({ area }) {
  const block = around(area, "blockquote, pre");
  if (!block || around(area, "li") || lineBefore(area)) return false;
  const rest = getSelection().getRangeAt(0).cloneRange();
  rest.setEndAfter(block);
  if (String(rest).trim()) return false;
  if (!block.textContent.trim()) return command("formatBlock", "div");
  if (!block.matches("pre")) return command("outdent");
  // No command leads out of a block of code.
  block.after(make("div", {}, make("br")));
  getSelection().collapse(block.nextSibling, 0);
  return true;
}

function addTable(area) {
  const before = new Set(area.querySelectorAll("table")), row = [[], []];
  put([{ rows: [row, row], aligns: [], hasHeader: true }, { runs: [] }]);
  const table = [...area.querySelectorAll("table")].find(table => !before.has(table));
  if (table) getSelection().collapse(table.rows[0].cells[0], 0);
}

function addColumn(area) {
  const cell = around(area, "td, th");
  if (!cell) return;
  for (const { cells: { [cell.cellIndex]: left } } of cell.closest("table").rows) left?.after(make(left.localName, {}, make("br")));
  getSelection().collapse(cell.nextElementSibling, 0);
  area.dispatchEvent(new InputEvent("input", { bubbles: true }));
}

const isVacant = part => !part.textContent.trim() && !part.querySelector("img");

const goToEnd = cell => getSelection().collapse(cell, isVacant(cell) ? 0 : cell.childNodes.length);

// In an article, Tab goes to a table's next cell, and adds a row after the last. An empty last row lets it leave. Returns
// true if the cursor has moved.
export function moveInTable(editor, step) {
  const cell = around(editor.area, "td, th");
  if (!cell || !("headings" in editor.dataset)) return false;
  const cells = [...cell.closest("table").querySelectorAll("td, th")], next = cells[cells.indexOf(cell) + step];
  if (!next && (step < 0 || isVacant(cell.parentNode))) return false;
  goToEnd(next ?? cell);
  return Boolean(next) || addRow(editor);
}

// Backspace in an empty column removes it, unless it is the only one. Returns true if it did.
export function removeColumn({ area, field }) {
  const cell = around(area, "td, th"), neighbor = cell?.previousElementSibling ?? cell?.nextElementSibling;
  if (!neighbor || field.readOnly || !getSelection().isCollapsed) return false;
  const column = [...cell.closest("table").rows].flatMap(row => row.cells[cell.cellIndex] ?? []);
  if (!column.every(isVacant)) return false;
  for (const part of column) part.remove();
  goToEnd(neighbor);
  area.dispatchEvent(new InputEvent("input", { bubbles: true }));
  return true;
}

// Enter at the end of a table's row adds a row, and in an empty row removes it and leads out of the table. No command does
// either. Returns true if it did.
export function addRow({ area }) {
  const row = around(area, "tr"), rest = getSelection().getRangeAt(0).cloneRange();
  if (!row || !rest.collapsed) return false;
  const table = row.closest("table"), isEmpty = isVacant(row);
  rest.setEndAfter(row);
  if (!isEmpty && (around(area, "td, th").nextElementSibling || String(rest).trim())) return false;
  const next = isEmpty ? make("div", {}, make("br")) : make("tr", {}, ...[...row.cells].map(({ align }) => make("td", { align }, make("br"))));
  (isEmpty ? table : row).after(next);
  if (isEmpty) (table.rows.length > 1 ? row : table).remove();
  getSelection().collapse(isEmpty ? next : next.firstChild, 0);
  area.dispatchEvent(new InputEvent("input", { bubbles: true }));
  return true;
}

// Images

// Returns the image that is selected, if nothing else is.
function selectedImage(area) {
  const range = getSelection().getRangeAt(0), images = [...area.querySelectorAll("img")].filter(image => range.intersectsNode(image));
  return images.length === 1 && !range.collapsed && !String(range) ? images[0] : null;
}

function askForDescription(editor, image) {
  const { dataset, area } = editor;
  ask(editor, make("input", { ariaLabel: dataset.description, value: image.alt }), words => () => {
    image.alt = words;
    area.dispatchEvent(new InputEvent("input", { bubbles: true }));
  });
}

// Chromium puts the cursor beside an image that is clicked, and so offers no way to select it by pointing.
for (const type of ["click", "dblclick"]) document.addEventListener(type, ({ target }) => {
  if (!target.matches("rich-text[data-headings] img")) return;
  const at = [...target.parentNode.childNodes].indexOf(target);
  getSelection().setBaseAndExtent(target.parentNode, at, target.parentNode, at + 1);
  if (type === "dblclick") format(editorOf(target), "image");
});

// Links

// Completes an address as people type it.
function addressOf(typed) {
  if (/^[^\s@/:]+@[^\s@/]+\.\w+$/.test(typed)) return `mailto:${typed}`;
  return safeAddress(/^[\p{L}\d-]+(\.[\p{L}\d-]+)+(:\d+)?([/?#]|$)/u.test(typed) ? `https://${typed}` : typed);
}

// Firefox would add the next word to the link.
function leaveLink(area) {
  const own = around(area, "a");
  if (own) getSelection().collapse(own.parentNode, [...own.parentNode.childNodes].indexOf(own) + 1);
}

export function link(area, href) {
  const title = [...document.querySelectorAll("#link-targets option")].find(({ value }) => value === href)?.label;
  if (getSelection().isCollapsed) put([{ runs: [{ text: title ?? href.replace(/^(mailto|tel):/, ""), href }] }]);
  else command("createLink", href);
  getSelection().collapseToEnd();
  leaveLink(area);
}

function askForLink(editor) {
  const { dataset, area } = editor, old = around(area, "a");
  const input = make("input", { ariaLabel: dataset.address, value: old?.getAttribute("href") ?? "", inputMode: "url", autocomplete: "off" });
  // An article's editor offers the public articles, by their titles.
  if (document.getElementById("link-targets")) input.setAttribute("list", "link-targets");
  const onLink = change => () => {
    if (old) getSelection().selectAllChildren(old);
    change();
  };
  const changeFor = typed => addressOf(typed) ? onLink(() => link(area, addressOf(typed))) : dataset.noAddress;
  ask(editor, input, changeFor, old ? { [dataset.unlink]: onLink(() => command("unlink")) } : {});
}

// Shows a box with one field below the text. `changeFor` returns the change that a value asks for, or a sentence that
// refuses it. `others` has more changes, by the labels of their buttons.
function ask(editor, input, changeFor, others = {}) {
  const error = make("p", { className: "late", role: "alert" });
  function end(change) {
    editor.focus();
    change?.();
  }
  function apply() {
    const change = changeFor(input.value.trim());
    if (typeof change !== "string") return end(change);
    [error.textContent, input.ariaInvalid] = [change, true];
    input.focus();
  }
  const button = (label, onclick) => make("button", { type: "button", onclick }, label);
  const more = Object.entries(others).map(([label, change]) => button(label, () => end(change)));
  const caption = make("small", { className: "soft", ariaHidden: "true" }, input.ariaLabel);
  const box = make("div", { className: "link-box" }, caption, input, button(editor.dataset.apply, apply), ...more, error);
  // Safari gives a pressed button no focus, so the box would close before the click.
  box.onmousedown = event => event.target === input || event.preventDefault();
  box.oninput = event => event.stopPropagation();
  box.onkeydown = event => {
    if (event.key === "Escape") end();
    else if (event.key === "Enter" && event.target === input) apply();
    else return;
    event.preventDefault();
  };
  // The box stays while the user copies the address from another window.
  box.addEventListener("focusout", ({ relatedTarget }) => !box.contains(relatedTarget) && document.hasFocus() && setTimeout(() => box.remove()));
  editor.querySelector(".link-box")?.remove();
  editor.append(box);
  input.select();
  input.focus();
}
