// Handles attachments (selecting, pasting and dropping files), the file viewer beside the conversation and collapsed
// quotations.
import { opened, say } from "./regions.js";
import { fetchWhole } from "./pending.js";

const filesMax = 20, bytesMax = 25 << 20;
const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

// The files that the user has selected, keyed by case. They are kept outside the form because another case replaces
// the form. They are uploaded when the message is sent.
const chosen = new Map();

// Returns the files selected for a form. Replies, notes and forwarded messages each have their own files.
export function filesOf(form, kind = form?.elements.kind?.value) {
  if (!form?.querySelector(".attach")) return [];
  return listOf(kind ?? (form.elements.to ? "forward" : "reply"));
}

function listOf(kind) {
  const name = `${opened(document).case} ${kind}`;
  if (!chosen.has(name)) chosen.set(name, []);
  return chosen.get(name);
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
  files.push(...added);
  showFiles();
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
// Warn before leaving the page if files are selected, because drafts save only text.
addEventListener("beforeunload", event => { if ([...chosen.values()].flat().length) event.preventDefault(); });

addEventListener("click", event => {
  const link = event.target.closest("[data-beside]");
  if (!link || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  document.querySelector("#viewer")?.remove();
  const viewer = make("div", { id: "viewer", popover: "manual" }), title = link.textContent;
  const close = make("button", { textContent: `${title} ×`, onclick: () => viewer.remove() });
  viewer.append(close, make("picture" in link.dataset ? "img" : "iframe", { src: link.href, title }));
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
