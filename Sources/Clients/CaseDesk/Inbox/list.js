// Updates the case list without disturbing the user. No row moves while the user is in the list, and new cases of others
// wait behind a button.
import { morph, parse } from "../Frame/morph.js";
import { opened, refresh } from "../Frame/updates.js";
import { writeTimes } from "../Frame/times.js";
import { fetchWhole } from "../Frame/pending.js";

const list = () => document.querySelector("#cases[data-view]");
const rowsOf = section => section.querySelector("ul");
const isOpened = row => row.id === `case-${opened(document).case}`;
// A pointer that was left over the list is not in the way of somebody who has turned to the keyboard.
let isTyping = false;
const isHeld = section => section.querySelector(isTyping ? "ul :focus" : "ul:hover, ul :focus") !== null;
// The rows of newly arrived cases that are not shown yet, keyed by ID.
const waiting = new Map();
// The rows that came from a search's later pages. A refresh fetches only the first page, so it says nothing about them.
const fromLaterPages = new WeakSet();

// Updates the list with a row that the server sent. `row` is not yet part of this page's DOM. An empty row means that
// the user can no longer see the case. `ranks` has the row's sort key in each list that the stream follows, or an empty
// text where the server's filter does not match the case.
export function take(row, ranks) {
  const section = list();
  if (!section) return;
  const { view, search } = section.dataset, old = document.getElementById(row.id) ?? waiting.get(row.id);
  row.dataset.rank = row.firstElementChild ? ranks.get(view) ?? old?.dataset.rank ?? "" : "";
  // Only the cluster knows whether a search finds a case.
  if (search === undefined || old) enter(row, section);
  // If few rows remain, refill the list from the next page.
  if (section.dataset.last && section.querySelectorAll("li[id]").length < 10) refresh();
}

function enter(row, section) {
  row.remove();
  const old = document.getElementById(row.id) ?? waiting.get(row.id);
  if (old && Number(old.dataset.version) > Number(row.dataset.version)) return;
  if (!isOnPage(row.dataset, section.dataset)) leave(old, section);
  else if (old?.isConnected) put(row, old, section);
  else waiting.set(row.id, row);
  tellWaiting(section);
}

// Returns whether a row belongs on the displayed page of the list. Its sort key must be between `first` and `last`. As
// an exception, a case that entered its queue after the page loaded is accepted beyond `last`.
function isOnPage({ rank, queued }, { first, last, now }) {
  return rank && rank >= first && (!last || rank <= last || Number(queued) > Number(now));
}

function leave(old, section) {
  if (!old) return;
  waiting.delete(old.id);
  if (!old.isConnected) return;
  if (isHeld(section)) old.classList.add("gone");
  else old.remove();
}

function dress(row, section) {
  const link = row.querySelector("a");
  link.setAttribute("href", `/desk/${section.dataset.view}/${row.id.slice(5)}`);
  // The address names a case from the moment that it begins to load.
  if (row.id === `case-${location.pathname.split("/")[3]}` || isOpened(row)) link.setAttribute("aria-current", "true");
  else link.removeAttribute("aria-current");
  writeTimes(row);
  return row;
}

function put(row, old, section) {
  morph(old, row);
  old.classList.remove("gone");
  dress(old, section);
  if (!isHeld(section)) place(old, section);
}

function place(row, section) {
  const next = [...rowsOf(section).children].find(other => row.dataset.rank < other.dataset.rank) ?? null;
  if (row.nextElementSibling !== next || row.parentElement !== rowsOf(section)) rowsOf(section).insertBefore(row, next);
}

// Shows the waiting rows that need no button, and counts the others. The user's own cases appear as soon as the user is
// not in the list. In an empty list, no row can be in the way.
function tellWaiting(section) {
  const isEmpty = !section.querySelector("li[id]"), button = section.querySelector("#arrived");
  for (const row of waiting.values()) {
    if (!isEmpty && (isHeld(section) || !("own" in row.dataset || isOpened(row)))) continue;
    waiting.delete(row.id);
    place(dress(row, section), section);
  }
  button.hidden = waiting.size === 0;
  button.textContent = button.dataset.words.replace("{}", waiting.size);
}

// Shows all waiting rows, and returns them in the order of the list.
function showWaiting(section) {
  const came = [...waiting.values()].sort((one, other) => one.dataset.rank < other.dataset.rank ? -1 : 1);
  waiting.clear();
  for (const row of came) place(dress(row, section), section);
  section.querySelector("#arrived").hidden = true;
  return came;
}

// Applies the updates that were deferred while the pointer or focus was in the list.
function settle() {
  const section = list();
  if (!section || isHeld(section)) return;
  for (const row of section.querySelectorAll("li.gone")) row.remove();
  const rows = [...rowsOf(section).children];
  if (rows.some((row, index) => index && row.dataset.rank < rows[index - 1].dataset.rank)) {
    rowsOf(section).append(...rows.sort((one, other) => one.dataset.rank < other.dataset.rank ? -1 : 1));
  }
  tellWaiting(section);
}
document.addEventListener("mouseleave", event => event.target.matches?.("#cases > ul") && setTimeout(settle), true);
document.addEventListener("focusout", event => event.target.closest("#cases") && setTimeout(settle));
for (const kind of ["pointermove", "pointerdown"]) document.addEventListener(kind, () => { isTyping = false; });
document.addEventListener("keydown", () => {
  if (isTyping) return;
  isTyping = true;
  settle();
});

// Moves to the next or previous case. While a case is open, that opens the other one, so that the keys never act on
// another case than the highlighted one.
function step(by, section) {
  if (!document.activeElement.closest("#cases ul")) showWaiting(section);
  const links = [...section.querySelectorAll("li:not(.gone) a[href], li a[aria-current]")];
  const focused = links.findIndex(link => link.parentElement.contains(document.activeElement));
  const now = focused >= 0 ? focused : links.findIndex(link => link.ariaCurrent);
  const link = links[Math.min(Math.max(now + by, 0), links.length - 1)];
  if (!location.pathname.split("/")[3]) link?.focus();
  else if (!link?.ariaCurrent) link?.click();
}
document.addEventListener("click", ({ target }) => {
  if (target.id === "arrived") showWaiting(list())[0]?.scrollIntoView({ block: "nearest" });
  if (target.dataset.step) step(Number(target.dataset.step), list());
});

// Returns the address of the next case in this list that waits for the user: the first after the open case, or else the
// first of all. Returns the address of the list if there is none.
export function nextCase() {
  const section = list();
  if (!section) return "/desk/mine";
  showWaiting(section);
  const rows = [...section.querySelectorAll("li[id]")], at = rows.findIndex(isOpened);
  const next = [...rows.slice(at + 1), ...rows.slice(0, Math.max(at, 0))].find(row => row.matches(
    ":is([data-stage=unassigned], [data-own]:is([data-stage=to-answer], [data-stage=offered])):not(.gone, [data-sending])"));
  return next?.querySelector("a").href ?? `/desk/${section.dataset.view}`;
}

// Merges a freshly fetched copy of the list into the displayed list.
function merge(fresh) {
  const section = list();
  if (!section || !fresh || fresh.dataset.view !== section.dataset.view) return;
  const { first, last } = fresh.dataset;
  const rows = [...fresh.querySelectorAll("li[id]")], ids = new Set(rows.map(row => row.id));
  for (const old of [...section.querySelectorAll("li[id]"), ...waiting.values()]) {
    const { rank } = old.dataset;
    if (!ids.has(old.id) && !fromLaterPages.has(old) && rank >= first && (!last || rank <= last)) leave(old, section);
  }
  // Immediately show new rows that belong at the end of the list, because appending them does not move the rows on
  // screen.
  const end = section.dataset.last;
  if (end && (!last || last > end)) section.dataset.last = last;
  for (const row of rows) {
    if (end && row.dataset.rank > end && !document.getElementById(row.id)) {
      waiting.delete(row.id);
      place(dress(row, section), section);
    } else {
      enter(row, section);
    }
  }
  tellWaiting(section);
}
document.addEventListener("page:received", ({ detail: page }) => merge(page.querySelector("#cases")));

// Automatically fetches the next page of a search that has few results so far.
export async function searchOn() {
  const section = list(), next = section?.querySelector("a[data-on]");
  if (!next) return;
  let fresh;
  try {
    fresh = parse((await fetchWhole(next.href)).text).querySelector("#cases");
  } catch {
    // No node responded. The user can continue the search with the page's button.
  }
  if (!fresh || !next.isConnected) return;
  // Add the new rows directly. `merge` would drop or delay some of them if the pages overlap.
  section.dataset.last = fresh.dataset.last;
  for (const row of fresh.querySelectorAll("li[id]")) {
    if (document.getElementById(row.id)) continue;
    fromLaterPages.add(row);
    place(dress(row, section), section);
  }
  for (const part of ["ul + p", "#reach"]) section.querySelector(part).replaceWith(fresh.querySelector(part));
  writeTimes(section);
  await searchOn();
}
document.addEventListener("list:shown", () => {
  waiting.clear();
  searchOn();
});

// Saves and restores the list's scroll position across page loads.
const name = () => `${list().dataset.view} ${new URLSearchParams(location.search).get("from") ?? ""}`;
addEventListener("pagehide", () => {
  if (list()) sessionStorage.setItem("scroll", JSON.stringify([name(), list().scrollTop]));
});
export function restoreScroll() {
  const [left, top] = JSON.parse(sessionStorage.getItem("scroll") ?? "[]");
  if (list() && left === name()) list().scrollTop = top;
}
