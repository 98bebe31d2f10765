// Saves the text typed into any form until the server confirms that it was received.
//
// A draft is keyed by its form's URL and its author. It stores the case version at which typing began. Once sent, it
// also stores its idempotency key, so that a reload cannot submit it twice.
//
// The persistent copy is encrypted with a key that the cluster gives only to the author, so the browser's next user
// cannot read it. An unencrypted copy in sessionStorage covers the time until the persistent copy is written, and is
// removed when the user changes.
const { reader, draftKey } = document.documentElement.dataset;
// The number of days after which an untouched draft is deleted.
const daysMax = 90;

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

// Draft storage: sessionStorage and IndexedDB.

const windowName = name => `draft ${reader} ${name}`;
for (const name of Object.keys(sessionStorage)) {
  if (name.startsWith("draft ") && !name.startsWith(windowName(""))) sessionStorage.removeItem(name);
}

const request = indexedDB.open("casecluster", 1);
request.onupgradeneeded = () => request.result.createObjectStore("drafts");
const database = new Promise((done, fail) => {
  request.onsuccess = () => done(request.result);
  request.onerror = () => fail(request.error);
});
// IndexedDB may be unavailable in a private window. The error can be ignored here, because all code that awaits
// `database` gets the same error.
database.catch(() => {});

async function inStore(mode, work) {
  const change = (await database).transaction("drafts", mode, { durability: "strict" });
  const found = work(change.objectStore("drafts"));
  return new Promise((done, fail) => {
    change.oncomplete = () => done(found.result);
    change.onabort = () => fail(change.error);
  });
}

// Web Crypto is available only over HTTPS and on localhost.
const keyBytes = Uint8Array.from(atob(draftKey ?? ""), letter => letter.charCodeAt(0));
const secret = draftKey && crypto.subtle
  ? crypto.subtle.importKey("raw", keyBytes, "AES-GCM", false, ["encrypt", "decrypt"]) : null;

// The latest unsaved text of each draft. Null means that the draft must be deleted.
const unstored = new Map();
let isStoring = false;
async function store(name, text) {
  unstored.set(name, text);
  // Save to sessionStorage first, because the user may leave before the IndexedDB write finishes. An empty string tells
  // the next page to delete the draft from IndexedDB.
  sessionStorage.setItem(windowName(name), text ?? "");
  if (!secret || isStoring) return;
  isStoring = true;
  while (unstored.size) {
    const [[next, latest]] = unstored;
    try {
      await seal(next, latest);
      if (unstored.get(next) === latest) sessionStorage.removeItem(windowName(next));
    } catch {
      // The draft could not be saved to IndexedDB, probably because it is full. The draft stays in sessionStorage.
    }
    // If the draft changed during the write, leave it in `unstored` so that it is written again.
    if (unstored.get(next) === latest) unstored.delete(next);
  }
  isStoring = false;
}

async function seal(name, text) {
  const place = `${reader} ${name}`;
  if (text === null) return inStore("readwrite", drafts => drafts.delete(place));
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const sealed = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await secret, new TextEncoder().encode(text));
  return inStore("readwrite", drafts => drafts.put({ iv, sealed, at: Date.now() }, place));
}

async function stored(name) {
  const own = sessionStorage.getItem(windowName(name));
  if (own !== null || !secret) return own;
  try {
    const found = await inStore("readonly", drafts => drafts.get(`${reader} ${name}`));
    if (!found) return null;
    const text = await crypto.subtle.decrypt({ name: "AES-GCM", iv: found.iv }, await secret, found.sealed);
    return new TextDecoder().decode(text);
  } catch {
    // The draft cannot be decrypted: it predates a cluster restore, which changes all users' keys.
    return null;
  }
}

function dropOld() {
  const oldest = Date.now() - daysMax * 86_400_000;
  return inStore("readwrite", drafts => {
    const places = drafts.openCursor();
    places.onsuccess = () => {
      const place = places.result;
      if (place?.value.at < oldest) place.delete();
      place?.continue();
    };
    return places;
  });
}
if (reader) {
  dropOld().catch(() => {});
  // Finish the writes that were interrupted when the user left the previous page.
  for (const name of Object.keys(sessionStorage)) {
    if (name.startsWith(windowName(""))) store(name.slice(windowName("").length), sessionStorage.getItem(name) || null);
  }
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
  const draft = { values: valuesOf(form), version: version?.value, seen: form.dataset.seen };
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
  sessionStorage.removeItem(windowName(name));
  const form = formsIn(document).find(form => nameOf(form) === name);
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
    else if (value !== undefined) field.value = field.value === field.defaultValue ? value : value + field.value;
  }
  if (version && form.elements.version) form.elements.version.value = version;
  if (seen) form.dataset.seen = seen;
  if (key && form.elements.key) {
    form.elements.key.value = key;
    form.dataset.sent = "";
  }
  mark(form, true);
}

// Restores the drafts of the forms in a newly loaded page or region.
export async function restore(root) {
  const forms = formsIn(root).filter(form => !isBegun(form));
  for (const form of forms) awaited.add(form);
  const places = secret ? await inStore("readonly", drafts => drafts.getAllKeys()).catch(() => []) : [];
  for (const form of forms) {
    const name = nameOf(form), isKnown = places.includes(`${reader} ${name}`) || sessionStorage.getItem(windowName(name));
    const text = isKnown && await stored(name);
    // Skip a form that was submitted while its draft was loading.
    if (!awaited.delete(form)) continue;
    if (text) fill(form, JSON.parse(text));
    if (isWritten(form)) keep(form, "sent" in form.dataset);
    goHome(form);
  }
}

// Shows the drafts for a case that has ended or that the user can no longer see, so that the user can copy them.
export async function showKept() {
  const place = document.querySelector("#kept"), id = location.pathname.split("/")[location.pathname.startsWith("/my/") ? 2 : 3];
  if (!place?.hidden || !id) return;
  for (const action of ["comment", "propose-solution"]) {
    const { text, other, message } = JSON.parse(await stored(`/cases/${id}/${action}`) || "{}").values ?? {};
    for (const words of [text, other, message].filter(Boolean)) {
      place.append(Object.assign(document.createElement("textarea"), { value: words, readOnly: true }));
      place.hidden = false;
    }
  }
}

// Copies the user's form input from the `old` part of the page into the `fresh` markup that replaces it.
export function carry(old, fresh) {
  const next = formsIn(fresh);
  for (const form of formsIn(old).filter(isBegun)) {
    const place = next.find(other => nameOf(other) === nameOf(form));
    if (place) pass(form, place);
    else goHome(form);
  }
  // The update may have added a form to the page. Restore any saved draft for that form.
  const before = formsIn(old).map(nameOf);
  if (next.some(form => !before.includes(nameOf(form)))) restore(fresh);
}

export function pass(form, next) {
  if (isBegun(form)) fill(next, { seen: form.dataset.seen, values: valuesOf(form), version: form.elements.version?.value });
}

// The reply text is in only one form at a time. It is in the solution form while that form is open, and otherwise in
// the main reply box (the composer).
export const composer = () => document.querySelector("#composer");
const isReply = () => composer()?.elements.kind?.value === "reply" && !("underWay" in composer().dataset);

function move(from, to, source, target) {
  const version = from.elements.version?.value, { seen } = from.dataset;
  copyRecipients(from, to);
  target.value = source.value;
  source.value = source.defaultValue;
  keep(from);
  // When text moves to another form, also copy the case version at which the user began typing it.
  if (!isBegun(to)) {
    to.elements.version.value = version;
    Object.assign(to.dataset, { begun: "", seen });
  }
  keep(to);
}

function goHome(form) {
  const message = form.elements.message, text = composer()?.elements.text;
  const isHidden = !form.isConnected || form.closest("details:not([open])");
  if (!message?.value || !isHidden || "underWay" in form.dataset || !text || text.value || !isReply()) return;
  move(form, composer(), message, text);
}

document.addEventListener("toggle", event => {
  const details = event.target;
  if (!details.open) return formsIn(details).forEach(goHome);
  const form = formsIn(details).find(form => form.closest("details") === details);
  const message = form?.elements.message, text = composer()?.elements.text;
  if (!message) return;
  if (composer()?.elements.other.value) document.querySelector("#as-reply")?.click();
  if (text && !isBegun(form)) copyRecipients(composer(), form);
  if (!message.value && text?.value && isReply()) move(composer(), form, text, message);
}, true);

// The composer and the solution form show the same recipients, so a choice in one holds in both.
function copyRecipients(from, to) {
  for (const box of to.querySelectorAll(".people [type=checkbox]")) {
    box.checked = from.elements[box.name]?.checked ?? leavesOut(box);
  }
}

document.addEventListener("input", ({ target }) => {
  const { form } = target;
  if (target.closest(".people")) {
    for (const box of document.getElementsByName(target.name)) {
      box.checked = target.checked;
      keep(box.form);
    }
  }
  // Reply and note have a draft each, so that a note never becomes a reply.
  if (target.name === "kind" && form.elements.other) {
    const { text, other } = form.elements;
    [text.value, other.value] = [other.value, text.value];
  }
  if (form) keep(form);
});

// Defer the save, because the browser clears the fields only after the reset event.
document.addEventListener("reset", event => setTimeout(keep, 0, event.target));
