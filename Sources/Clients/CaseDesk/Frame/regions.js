// Replaces regions of the page with fresh markup from the server, and preserves the user's input.
//
// Other scripts take part through two events on the document: `page:received` before an update, with the fresh page as
// its detail, and `page:updated` after it.
import { carry, composer, isBegun, leavesOut, pass, restore } from "./drafts.js";
import { writeTitle } from "../Navigation/alerts.js";
import { writeTimes } from "./times.js";
import { fetchWhole, track } from "./pending.js";

const regions = [
  "views", "moves", "title", "log", "customer", "answer", "ways", "me", "board", "readers", "suggestion", "unreached",
  "people", "ending", "visitor", "twin",
];

export const parse = text => new DOMParser().parseFromString(text, "text/html");
export const pause = milliseconds => new Promise(done => setTimeout(done, milliseconds));
export const opened = root => root.querySelector("#moves")?.dataset ?? {};
// Returns the mark of a composer that writes into a live chat.
export const chatOf = root => root.querySelector("#ways [data-chat]");

// A page region is not replaced while it contains an element that matches these selectors, because the user is
// interacting with it. A focused but empty textarea does not count: it has no text to lose, and its focus is restored
// afterwards.
const work = [
  ".move[open]", ":active", "[data-under-way]", ":is(input, select, button, summary):focus",
  "textarea:focus:not(:placeholder-shown)",
].join();
const isBusy = region => region.querySelector(work) !== null;
// True if a region was not updated because the user was interacting with it. The region is refreshed when the focus
// moves.
let isBehind = false;
document.addEventListener("focusout", () => {
  if (isBehind) refresh("case");
  isBehind = false;
});

// The user has seen an update only if the end of the conversation is visible and the tab was not hidden when the update
// arrived.
let cameUnseen = false;
function isInSight() {
  const log = document.querySelector(".log"), last = log?.querySelector("#log > li:last-child");
  if (!last || cameUnseen) return false;
  return last.getBoundingClientRect().bottom < Math.min(log.getBoundingClientRect().bottom, innerHeight) + 40;
}

// Updates the document from `page`. If `page` is the response to a form, `sent` is that form. The form's region is
// replaced even if the user is interacting with it.
export function show(page, sent) {
  const before = opened(document).version, { version } = opened(page), wasInSight = isInSight();
  // In a chat, the response to a line races with the updates that the stream asks for.
  if (!sent && chatOf(page) && Number(version) < Number(before)) return;
  cameUnseen = false;
  writeTitle(page.title);
  document.dispatchEvent(new CustomEvent("page:received", { detail: page }));
  // This comes first, because the loop moves the composer's regions out of `page`.
  exchangeComposer(page.querySelector("#composer"), page.querySelector("#kept"));
  for (const id of regions) {
    const [old, fresh] = [document.getElementById(id), page.getElementById(id)];
    const isOwn = sent && old && (old.contains(sent) || sent.contains(old));
    if (!old || !fresh) continue;
    if (isOwn || !isBusy(old)) replace(old, fresh, isOwn);
    else isBehind = true;
  }
  if (version) for (const form of document.querySelectorAll("form")) follow(form, before, version, wasInSight);
  document.dispatchEvent(new Event("page:updated"));
  if (version !== before && (wasInSight || sent)) showLatest("[data-unread]");
}

// Scrolls to the top of the message that the address names, or else of the first unread one, or else of the last.
export function showLatest(wanted = `[id="${CSS.escape(location.hash.slice(1))}"]`) {
  const log = document.querySelector(".log"), messages = [...document.querySelectorAll("#log > .entry:not(.event)")];
  if (!log || !messages.length) return;
  const first = log.querySelector(wanted) ?? log.querySelector("[data-unread]") ?? messages.at(-1);
  log.scrollTop = 0;
  log.scrollTop = Math.min(0, first.getBoundingClientRect().top - log.getBoundingClientRect().top - 12);
  Object.assign(log.dataset, { placed: log.scrollTop, wanted });
}
// A picture that loads makes its message longer. Keep the start in view, unless the user has scrolled.
document.addEventListener("load", ({ target }) => {
  const log = target.closest?.(".log");
  if (log && log.dataset.placed == log.scrollTop) showLatest(log.dataset.wanted);
}, true);

function replace(old, fresh, isOwn) {
  writeTimes(fresh);
  carry(old, fresh);
  // A field's error stays until its form is sent again, so that an update does not wipe it before it is read.
  for (const form of isOwn ? [] : old.querySelectorAll("form:has([aria-invalid])")) {
    const next = fresh.querySelector(`form[action="${CSS.escape(form.getAttribute("action"))}"]`);
    if (next) markErrors(next, form);
  }
  if (old.outerHTML === fresh.outerHTML) return;
  // Preserve the checkboxes, so that deselected recipients stay deselected when new recipients appear.
  const isWriting = Boolean(composer()) && isBegun(composer());
  for (const box of isOwn ? [] : fresh.querySelectorAll("[type=checkbox][name]")) {
    const known = old.querySelector(`[type=checkbox][name="${CSS.escape(box.name)}"]`);
    box.checked = known?.checked ?? (box.checked || isWriting && leavesOut(box));
  }
  // Preserve the choices in "Send later", whose form is outside the region.
  for (const field of isOwn ? [] : fresh.querySelectorAll(".later .field [name]")) {
    field.value = old.querySelector(`.later [name="${field.name}"]`)?.value ?? field.value;
  }
  const place = old.scrollTop;
  const focused = old.contains(document.activeElement) && document.activeElement;
  for (const { id } of old.querySelectorAll("details[open][id]")) fresh.querySelector(`#${id}`)?.setAttribute("open", "");
  if (old.ariaLive) return patch(old, fresh);
  old.replaceWith(fresh);
  // Keep the pictures that have loaded, so that an update does not fetch them again, and the sounds, so that they play on.
  for (const media of fresh.querySelectorAll("img[src], audio")) {
    const known = old.querySelector(`${media.localName}[src="${CSS.escape(media.getAttribute("src"))}"]`);
    if (known) media.replaceWith(known);
  }
  fresh.scrollTop = place;
  for (const name of ["href", "name"]) {
    const value = focused && focused.getAttribute(name);
    if (value) fresh.querySelector(`[${name}="${CSS.escape(value)}"]`)?.focus();
  }
}

// Copies the errors of `fresh`, another version of a form, to the fields of `form`. Without `fresh`, removes them.
// Returns the first field with an error.
export function markErrors(form, fresh) {
  for (const field of form.querySelectorAll(".field [name]")) {
    const [box, next] = [field.closest(".field"), fresh?.querySelector(`.field [name="${CSS.escape(field.name)}"]`)];
    const error = next?.closest(".field").querySelector(":scope > .late");
    box.querySelector(":scope > .late")?.remove();
    field.ariaInvalid = error ? "true" : null;
    if (!error) continue;
    field.setAttribute("aria-describedby", next.getAttribute("aria-describedby") ?? "");
    box.insertBefore(error.cloneNode(true), box.querySelector(":scope > small"));
  }
  return form.querySelector("[aria-invalid]");
}

// Updates a list item by item. Unchanged items stay, so a selection survives, and a screen reader reads only the new ones.
function patch(old, fresh) {
  const known = new Map([...old.children].map(item => [item.outerHTML, item]));
  const items = [...fresh.children].map(item => {
    const same = known.get(item.outerHTML);
    known.delete(item.outerHTML);
    return same ?? item;
  });
  for (const item of [...old.children]) if (!items.includes(item)) item.remove();
  for (const [index, item] of items.entries()) if (old.children[index] !== item) old.insertBefore(item, old.children[index] ?? null);
}

// Updates a form after the case's version changed from `before` to `now`. An untouched form gets the new version. If
// the user has started typing, the form keeps its version, and `seen` records the latest one that they have seen.
function follow(form, before, now, isSeen) {
  const field = form.elements.version;
  if (!field) return;
  if (!isBegun(form)) field.value = now;
  else if (isSeen && form.dataset.seen === before) form.dataset.seen = now;
}

// Replaces the composer if the available kinds of message (reply, note) have changed. A composer with text is replaced
// only by one that offers more, which takes over the text.
function exchangeComposer(next, kept) {
  const form = composer(), kinds = root => root?.querySelectorAll("[name=kind]").length ?? 0;
  const gained = kinds(next) - kinds(form);
  // A begun reply also keeps its Send button when a colleague takes the case. Sending then says what has happened.
  if (gained < 0 && isBegun(form)) return next?.remove();
  if (!gained || form && "underWay" in form.dataset) return;
  const isFocused = form?.contains(document.activeElement);
  // The place for a draft that can't be sent comes and goes with the reply tab.
  document.querySelector("#kept")?.remove();
  if (kept) form?.before(kept);
  if (!next) return form.remove();
  if (form) pass(form, next);
  form ? form.replaceWith(next) : document.querySelector("main").append(next);
  restore(next.parentElement);
  if (isFocused) next.elements.text.focus();
}

// Shows a notice beside the composer, or at the top of a page without one. A call without arguments hides the notice.
export function say(...words) {
  // The composer's menu would cover the notice, or a field's error.
  const menu = document.querySelector("#composer .move[open]");
  if (menu?.contains(document.activeElement)) composer().elements.text.focus();
  if (menu) menu.open = false;
  let notice = document.querySelector("#notice");
  if (!notice && words.length === 0) return;
  if (!notice) {
    notice = Object.assign(document.createElement("div"), { id: "notice", role: "alert" });
    document.querySelector("main form, main").prepend(notice);
  }
  notice.replaceChildren(...words);
  writeTimes(notice);
  notice.hidden = words.length === 0;
}

// Fetches the current URL again: either the whole page or only the regions of the open case.
const wanted = new Set();
// The running refresh, until the next one may begin.
let turn = null;
export async function refresh(part = "page") {
  wanted.add(part);
  cameUnseen ||= document.hidden;
  if (document.hidden) return;
  if (turn) return void track(turn.promise);
  turn = Promise.withResolvers();
  const address = new URL(location);
  if (!wanted.has("page")) address.searchParams.set("only", "case");
  wanted.clear();
  // A chat asks again, because its stream may be on a healthy node and would not tell of this line twice.
  const failed = () => chatOf(document) && pause(300).then(() => refresh("case"));
  await whileUnderWay(async () => {
    try {
      const answer = await fetchWhole(address), page = parse(answer.text);
      // The user may have opened another case or list in the meantime.
      if (address.pathname !== location.pathname) return;
      if (answer.ok && !answer.redirected && opened(page).case === opened(document).case) show(page);
      // A 404 means that the user can no longer see the case. Show a notice instead of replacing the page, so that
      // their typed text stays on screen.
      if (answer.status === 404) say(page.querySelector("h1").textContent);
      if (answer.status > 501) failed();
    } catch {
      // Other pages wait for the event stream, which triggers a refresh when it reconnects.
      failed();
    }
  });
  // Throttle refreshes, because a busy help desk changes constantly.
  await pause(document.querySelector("#board") ? 3000 : 200);
  turn.resolve();
  turn = null;
  const [next] = wanted;
  if (next) refresh(next);
}
document.addEventListener("visibilitychange", () => { const [next] = wanted; if (next) refresh(next); });

// Counts page loads in flight. Live updates that arrive during a load are applied again afterwards, because the loaded
// page may not include them.
let underWay = 0, isOver = () => {};
export const isUnderWay = () => underWay > 0;
export const whenOver = body => { isOver = body; };
export async function whileUnderWay(body) {
  underWay++;
  try {
    await body();
  } finally {
    if (--underWay === 0) isOver();
  }
}
