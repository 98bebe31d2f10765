// Fetches updates of the page, and morphs it into them.
//
// Other scripts take part through two events on the document: `page:received` before an update, with the fresh page as
// its detail, and `page:updated` after it.
import { morph, parse, resetField } from "./morph.js";
import { composer, isBegun, leavesOut, restore } from "./drafts.js";
import { writeTitle } from "../Navigation/alerts.js";
import { writeTimes } from "./times.js";
import { fetchWhole, track } from "./pending.js";

// The parts of a page that follow the server. `list.js` has the list, whose rows must not move under the user.
const live = ["main:has(#log, #board), #cases ~ main", "#about", "#views", "#me"];

export const pause = milliseconds => new Promise(done => setTimeout(done, milliseconds));
export const opened = root => root.querySelector("#moves")?.dataset ?? {};
// Returns the mark of a composer that writes into a live chat.
export const chatOf = root => root.querySelector("#ways [data-chat]");

// The user has seen an update only if the end of the conversation is visible and the tab was not hidden when the update
// arrived.
let cameUnseen = false;
function isInSight() {
  const log = document.querySelector(".log"), last = log?.querySelector("#log > li:last-child");
  if (!last || cameUnseen) return false;
  return last.getBoundingClientRect().bottom < Math.min(log.getBoundingClientRect().bottom, innerHeight) + 40;
}

// Returns the header that tells the server which parts of the open case it may leave out. See `ShownCase`.
//
// `need` is "case" for new entries, "seen" also for the receipts of a chat's replies, "page" for all entries on the
// screen, or "menus" also for colleagues and saved replies.
export function shownCase(need, id = opened(document).case) {
  const log = document.querySelector("#log[data-first]");
  if (!log) return {};
  const unsettled = need === "seen" ? "[data-unseen], :has([data-unsettled], form)" : ":has([data-unsettled], form)";
  let after = 0;
  for (const item of need === "case" || need === "seen" ? log.children : []) {
    if (item.matches(unsettled)) break;
    if (item.id === `entry-${item.dataset.number}`) after = item.dataset.number;
  }
  const values = { case: id, version: opened(document).version, first: log.dataset.first, after, menus: need === "menus" };
  return { "Desk-Shown": String(new URLSearchParams(values)) };
}

// Updates the document from `page`. If `page` is the response to a form, `sent` is that form.
export function show(page, sent) {
  if (sent) finish(sent);
  const after = page.querySelector("#log")?.dataset.after;
  // The response to a form races with the updates that the stream brings or asks for.
  if ((after || chatOf(page)) && Number(opened(page).version) < Number(opened(document).version)) return;
  if (after && !document.getElementById(after)) return void refresh();
  writeTitle(page.title);
  const form = composer(), kinds = kindsOf(form), kind = form?.elements.kind.value, forms = new Set(document.forms);
  protectDraft(form, page);
  update(page, live, sent, () => {
    // A begun note stays a note when the composer gains its reply tab.
    if (form?.isConnected && kindsOf(form) !== kinds) {
      if (isBegun(form)) form.elements.kind.value = kind;
      form.dispatchEvent(new Event("draft:filled", { bubbles: true }));
    }
    if (kindsOf(form) > kinds || [...document.forms].some(other => !forms.has(other))) restore(document);
  });
}

// Adds the lines that the stream has brought, if they continue the conversation's end. See `NewChatMessages`.
export function showLines(page) {
  const last = document.querySelector(`#log > #${page.querySelector("#log").dataset.after}:not(:has(~ :not(.receipt)))`);
  if (!last || opened(page).since !== opened(document).version) return false;
  cameUnseen ||= document.hidden;
  update(page, ["#log", "#deadline", "#sla"]);
  return true;
}

function update(page, parts, sent, whenMorphed) {
  const before = opened(document).version, { version } = opened(page), wasInSight = isInSight();
  cameUnseen &&= document.hidden;
  document.dispatchEvent(new CustomEvent("page:received", { detail: page }));
  // The mark of the first unread message is out of date once we have written, and earlier messages are not sent again.
  if (page.querySelector("#log[data-after] > :is(.us, .note)")) document.querySelector("#log > [data-unread]")?.removeAttribute("data-unread");
  for (const part of parts) morph(document.querySelector(part), page.querySelector(part));
  writeTimes(document);
  if (version) {
    opened(document).version = version;
    for (const form of document.forms) follow(form, before, version, wasInSight);
  }
  whenMorphed?.();
  document.dispatchEvent(new Event("page:updated"));
  if (version !== before && (wasInSight || sent)) showLatest("[data-unread]");
}

// Closes the menus of a form that was accepted, and clears its choices.
function finish(form) {
  for (const menu of document.querySelectorAll(".move[open]")) {
    if (!menu.contains(form) && !form.contains(menu)) continue;
    if (menu.contains(document.activeElement)) document.activeElement.blur();
    menu.open = false;
  }
  if (!isBegun(form)) form.querySelectorAll("select, [type=checkbox][name]").forEach(resetField);
}

const kindsOf = form => form?.querySelectorAll("[name=kind]").length ?? 0;
function protectDraft(form, page) {
  if (!form || !isBegun(form) && !("underWay" in form.dataset)) return;
  const fresh = page.querySelector("#composer");
  for (const box of fresh?.querySelectorAll("[type=checkbox][name]") ?? []) box.checked ||= leavesOut(box);
  if (kindsOf(fresh) >= kindsOf(form)) return;
  // A begun reply keeps its Send button when a colleague takes or closes the case. Sending then says what has happened.
  const placeholder = parse(`<form id="composer" data-keep></form>`).forms[0];
  fresh?.remove();
  page.querySelector("#kept")?.remove();
  page.querySelector("main").append(placeholder);
}

// Updates hold no colleagues and no saved replies, so these are fetched when the user turns to them.
document.addEventListener("toggle", ({ target }) => target.open && target.querySelector(":scope > form [data-menu]") && refresh("menus"), true);
document.addEventListener("focusin", ({ target }) => {
  if (target.closest("#composer, dialog") && document.querySelector("#composer [data-keep]")) refresh("menus");
});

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

// Updates a form after the case's version changed from `before` to `now`. An untouched form gets the new version. If
// the user has started typing, the form keeps its version, and `seen` records the latest one that they have seen.
function follow(form, before, now, isSeen) {
  const field = form.elements.version;
  if (!field) return;
  if (!isBegun(form)) field.value = now;
  else if (isSeen && form.dataset.seen === before) form.dataset.seen = now;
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

// Fetches the current URL again: the whole page, or only the open case. See `shownCase` for the values of `part`.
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
  const need = ["menus", "page", "seen", "case"].find(need => wanted.has(need));
  const headers = shownCase(need, address.pathname.split("/")[3]), { version } = opened(document);
  wanted.clear();
  // A chat asks again, because its stream may be on a healthy node and would not tell of this line twice.
  const failed = () => chatOf(document) && pause(300).then(() => refresh(need));
  await whileUnderWay(async () => {
    try {
      const answer = await fetchWhole(address, { headers }), page = parse(answer.text);
      // The user may have opened another case or list in the meantime.
      if (address.pathname !== location.pathname) return;
      if (answer.ok && !answer.redirected && opened(page).case === opened(document).case) show(page);
      // A line that has overtaken the response makes it useless, but holds no menus or receipts.
      if (need !== "case" && opened(document).version !== version && Number(opened(page).version) < Number(opened(document).version)) wanted.add(need);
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
