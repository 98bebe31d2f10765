// Saves the text typed into any form until the server confirms that it was received.
//
// A draft is keyed by its form's URL and its author. It stores the case version at which typing began. Once sent, it
// also stores its idempotency key, so that a reload cannot submit it twice.
import { dropOwn, reader, store, stored, storedNames } from "./storage.js";
import { ownPath, track } from "./pending.js";

const isTicked = field => field.matches("[type=radio], [type=checkbox]");
const isText = field => field.matches("textarea, input") && !isTicked(field);
const fieldsOf = form => [...form.elements].filter(field =>
  field.name && field.matches("textarea, select, [name=other], input:not([type=hidden], [type=password], [type=file])"));
const shownTexts = form => fieldsOf(form).filter(field => isText(field) && field.name !== "other");
const isWritten = form => form.elements.other?.value || shownTexts(form).some(field => field.value !== field.defaultValue);
const isKept = form => reader && form.method === "post" && !form.matches("[data-plain]") && fieldsOf(form).some(isText);
const nameOf = form => form.getAttribute("action");
const formsIn = root => [...root.querySelectorAll("form")].filter(isKept);

// Save unchecked boxes too, because a reloaded page may check them by default.
const valueOf = field => field.type === "checkbox" && !field.checked ? "" : field.value;
const valuesOf = form => Object.fromEntries(
  fieldsOf(form).filter(field => field.type !== "radio" || field.checked).map(field => [field.name, valueOf(field)]));

export const draftOf = form => ({ values: valuesOf(form), version: form.elements.version?.value, seen: form.dataset.seen });
export const formNamed = name => formsIn(document).find(form => nameOf(form) === name);
export const composer = () => document.querySelector("#composer");
// The composer's visible text is in `text`, and that of its other tab in `other`.
const replyAndNote = ({ kind, text, other } = {}) => kind === "note" ? [other, text] : [text, other];

// True if the user has typed in the form. Such a form keeps its case version during live updates, so that the server
// can detect changes made while the user was typing.
export const isBegun = form => "begun" in form.dataset;

// Generates a new idempotency key. The server stores one result per key, so the next submission needs its own.
export function renewKey(form) {
  delete form.dataset.sent;
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  if (form.elements.key) form.elements.key.value = Array.from(bytes, byte => byte.toString(16).padStart(2, "0")).join("");
}

function mark(form, hasDraft) {
  if (hasDraft) form.dataset.begun = "";
  else for (const name of ["begun", "seen"]) delete form.dataset[name];
  form.closest("details")?.toggleAttribute("data-draft", hasDraft);
  const hint = form.querySelector("#draft");
  if (hint) hint.hidden = !hasDraft;
}

// The forms whose draft is still loading. Text typed in the meantime is appended to the draft.
const awaited = new Set();

export function keep(form, isSent = false) {
  if (!isKept(form)) return;
  if (isSent) awaited.delete(form);
  if (!isSent && "sent" in form.dataset) renewKey(form);
  if (!isWritten(form)) return forget(form);
  const { version, key } = form.elements;
  if (!isBegun(form)) form.dataset.seen = version?.value ?? "";
  mark(form, true);
  if (awaited.has(form)) return;
  const draft = draftOf(form);
  if (isSent && key) draft.key = key.value;
  store(nameOf(form), JSON.stringify(draft));
}

const tabs = reader && new BroadcastChannel(`drafts ${reader}`);

export function forget(form) {
  if (!isBegun(form)) return;
  mark(form, false);
  const { version } = form.elements, now = document.querySelector("#moves")?.dataset.version;
  if (version && now) version.value = now;
  if (!awaited.has(form)) store(nameOf(form), null);
}

// The server has received the text. Clear it in other tabs too, so that it is not sent again.
export function received(form, text) {
  forget(form);
  tabs?.postMessage({ name: nameOf(form), text });
}
if (tabs) tabs.onmessage = ({ data: { name, text } }) => {
  dropOwn(name);
  const form = formNamed(name);
  if (!form || textOf(form) !== text) return;
  for (const field of shownTexts(form)) field.value = field.defaultValue;
  keep(form);
};
// Serializes the form's text fields, to compare drafts between tabs. Checkboxes are left out, because a tab that shows
// a newer version of the case may have different ones.
export const textOf = form => JSON.stringify(shownTexts(form).map(field => [field.name, field.value]));

// True for the checkbox that leaves out a Cc recipient. A recipient who arrives after the user began to type is left out
// until the user adds them.
export const leavesOut = box => box.name.startsWith("without-");

function fill(form, { values, version, seen, key }) {
  // A reply's draft stays aside while the user may only write notes.
  if (values.kind === "reply" && !form.querySelector("#as-reply")) values = { ...values, text: values.other, other: values.text };
  for (const field of fieldsOf(form)) {
    const value = values[field.name];
    if (field.type === "radio") field.checked ||= field.value === value;
    else if (field.type === "checkbox") field.checked = value === undefined ? field.checked || leavesOut(field) : field.value === value;
    else if (field.matches("select")) [...field.options].some(option => option.value === value) && (field.value = value);
    // The server sends typed text back with an error or a step back. The draft then adds nothing to the field.
    else if (![undefined, field.defaultValue].includes(value)) field.value = field.value === field.defaultValue ? value : value + field.value;
  }
  if (version && form.elements.version) form.elements.version.value = version;
  if (seen) form.dataset.seen = seen;
  if (key && form.elements.key) {
    form.elements.key.value = key;
    form.dataset.sent = "";
  }
  mark(form, true);
  form.dispatchEvent(new Event("draft:filled", { bubbles: true }));
}

// Restores the drafts of the forms in a newly loaded page, or those that an update has added.
let restoring;
export const restored = () => restoring;
export function restore(root) {
  const forms = formsIn(root).filter(form => !isBegun(form));
  for (const form of forms) awaited.add(form);
  return restoring = Promise.all([restoring, track(load(forms))]).then(() => {});
}

async function load(forms) {
  const names = await storedNames();
  for (const form of forms) {
    const text = names.has(nameOf(form)) && await stored(nameOf(form));
    // Skip a form that was submitted while its draft was loading.
    if (!awaited.delete(form)) continue;
    if (text) fill(form, JSON.parse(text));
    if (isWritten(form)) keep(form, "sent" in form.dataset);
  }
}

// Makes a message that was not sent a draft again. Text that the user has typed since then follows it.
export async function putBack(name, draft) {
  await restoring;
  const [reply, note = ""] = replyAndNote(JSON.parse(await stored(name) || "{}").values);
  const text = [draft.values.text, reply].filter(Boolean).join("\n\n");
  const joined = { ...draft, values: { ...draft.values, text, other: note } }, form = formNamed(name);
  const saving = store(name, JSON.stringify(joined));
  if (form) {
    for (const field of shownTexts(form)) field.value = field.defaultValue;
    fill(form, joined);
  }
  await saving;
}

// Shows the drafts that can't be sent any more, so that the user can copy them: the case has ended, or is a colleague's.
export async function showKept() {
  await restoring;
  const id = location.pathname.split("/")[location.pathname.startsWith("/my/") ? 2 : 3];
  if (!id || !document.querySelector("#kept")) return;
  const draft = await stored(`${ownPath || `/cases/${id}`}/reply`);
  // A composer without a reply tab still shows the note.
  const texts = replyAndNote(JSON.parse(draft || "{}").values).slice(0, composer() ? 1 : 2).filter(Boolean);
  // An update may have removed the place while the drafts were read.
  const place = document.querySelector("#kept");
  if (!place?.hidden) return;
  place.append(...texts.map(value => Object.assign(document.createElement("textarea"), { value, readOnly: true })));
  place.hidden = !texts.length;
}
document.addEventListener("page:updated", showKept);

document.addEventListener("input", ({ target }) => {
  const { form } = target;
  // Reply and note have a draft each, so that a note never becomes a reply.
  if (target.name === "kind" && form.elements.other) {
    const { text, other } = form.elements;
    [text.value, other.value] = [other.value, text.value];
  }
  if (form) keep(form);
});

// Defer the save, because the browser clears the fields only after the reset event.
document.addEventListener("reset", event => setTimeout(keep, 0, event.target));
