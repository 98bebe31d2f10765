// Handles attachments (selecting, pasting and dropping files), the file viewer beside the conversation and collapsed
// quotations.
import { opened, say } from "./updates.js";
import { fetchWhole, track } from "./pending.js";
import { reader, store, stored, storedLarge, storeLarge } from "./storage.js";

const filesMax = 20, bytesMax = 25 << 20;
const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

// The lists of selected files, by their names in storage. They are kept outside the form because another case replaces
// the form, and stored like its draft. A file is uploaded when its message is sent.
//
// A list has its `place` in storage, and the text that is `saved` there once it has loaded. A file is `{ id, name, size }`
// with the method `arrayBuffer`.
const chosen = new Map();

// Returns the files selected for a form. Replies, notes and forwarded messages each have their own files.
export function filesOf(form, kind = form?.elements.kind?.value) {
  return form?.querySelector(".attach") ? listAt(`files ${form.getAttribute("action")} ${kind ?? ""}`) : [];
}

function listAt(place) {
  if (chosen.has(place)) return chosen.get(place);
  const files = Object.assign([], { place });
  chosen.set(place, files);
  if (reader) track(stored(place).then(text => addBack(place, JSON.parse(files.saved = text || "[]"))));
  return files;
}

// Puts files back that have been in the list, perhaps on an earlier page.
export function addBack(place, earlier) {
  const files = listAt(place), missing = earlier.filter(({ id }) => !files.some(file => file.id === id));
  files.unshift(...missing.map(file => ({ arrayBuffer: () => storedLarge(file.id), ...file })));
  showFiles();
}

export function attach(files, added) {
  for (const file of added) {
    const id = `file-${crypto.getRandomValues(new Uint32Array(2)).join("-")}`;
    const own = Object.defineProperty({ id, name: file.name, size: file.size, arrayBuffer: () => file.arrayBuffer() }, "isUnsaved", { value: true, writable: true });
    files.push(own);
    // A file that can't be read is refused when it is sent.
    track(file.arrayBuffer().then(bytes => storeLarge(id, bytes)).then(isSaved => { own.isUnsaved = !isSaved; }, () => {}));
  }
  showFiles();
}

function save(files) {
  const text = JSON.stringify(files);
  if (files.saved && files.saved !== text) store(files.place, files.length ? text : null);
  files.saved &&= text;
}

export function showFiles() {
  for (const place of document.querySelectorAll(".attach")) {
    const form = place.closest("form"), files = filesOf(form);
    place.lastChild.replaceChildren(...files.map(file => make("button", {
      type: "button", textContent: `${file.name} ×`, ariaLabel: place.dataset.remove.replace("{}", () => file.name),
      onclick: () => drop(files, [file]),
    })));
    if (form.elements.text) form.elements.text.required = !files.length;
  }
  chosen.forEach(save);
}

document.addEventListener("page:updated", showFiles);

export function drop(files, gone) {
  files.splice(0, Infinity, ...files.filter(file => !gone.includes(file)));
  showFiles();
}

function add(event, added = []) {
  const place = (event.target.closest("form") ?? document.querySelector(".composer, .editor"))?.querySelector(".attach");
  if (!place || !added.length) return;
  event.preventDefault();
  const files = filesOf(place.closest("form")), all = [...files, ...added];
  if (all.length > filesMax || all.reduce((sum, file) => sum + file.size, 0) > bytesMax) return say(place.dataset.limit);
  attach(files, added);
}

addEventListener("change", event => {
  if (!event.target.files || !event.target.form?.querySelector(".attach")) return showFiles();
  add(event, event.target.files);
  event.target.value = "";
});
// If the clipboard has text, ignore its files. Office programs add an image of the copied text, which must not become
// an attachment.
addEventListener("paste", event => event.clipboardData.getData("text") || add(event, event.clipboardData.files));
addEventListener("reset", ({ target }) => drop(filesOf(target), filesOf(target)));
addEventListener("dragover", event => event.dataTransfer.types.includes("Files") && event.preventDefault());
addEventListener("drop", event => add(event, event.dataTransfer.files));
// Warn before leaving the page if a file is not in storage: that needs HTTPS, and room.
addEventListener("beforeunload", event => { if ([...chosen.values()].flat().some(file => file.isUnsaved)) event.preventDefault(); });

addEventListener("click", event => {
  const link = event.target.closest("[data-beside]");
  if (!link || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  document.querySelector("#viewer")?.remove();
  const viewer = make("div", { id: "viewer", popover: "manual" }), title = link.textContent;
  const close = make("button", { textContent: `${title} ×`, onclick: () => viewer.remove() });
  const onerror = () => { viewer.remove(); link.focus(); say(link.dataset.picture); };
  viewer.append(close, make("picture" in link.dataset ? "img" : "iframe", { src: link.href, title, onerror }));
  document.querySelector("main").append(viewer);
  viewer.showPopover();
  close.focus();
});

async function loadQuotation(target) {
  const answer = target.open && target.dataset.source && await fetchWhole(target.dataset.source);
  if (!answer?.ok || answer.redirected) return;
  // One long block of mixed text directions would freeze the tab.
  const blocks = answer.text.match(/.{1,4000}$|.{0,4000}\n|.{1,4000}/gsu) ?? [];
  target.lastChild.replaceChildren(...blocks.map(textContent => make("span", { className: "block", textContent })));
}
addEventListener("toggle", ({ target }) => loadQuotation(target), true);
// The morph leaves a loaded text alone, but a change that reaches earlier entries may be a redaction.
document.addEventListener("page:received", ({ detail: page }) => {
  if (!page.querySelector("#log[data-first]") || opened(page).version === opened(document).version) return;
  for (const fold of document.querySelectorAll("#log [data-source]")) fold.open ? loadQuotation(fold) : fold.lastChild.replaceChildren();
});
