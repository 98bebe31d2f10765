// Updates the case list without disturbing the user. Rows are replaced in place, new cases stay hidden until the user
// clicks a button, and no row moves while the pointer is over the list.
import { parse, refresh } from "../Frame/regions.js";
import { writeTimes } from "../Frame/times.js";

const list = () => document.querySelector("#cases[data-list]");
const rowsOf = section => section.querySelector("ul");
const isHeld = section => section.querySelector("ul:hover, ul :focus") !== null;
const openedCase = () => document.querySelector("#moves")?.dataset.case;
// The rows of newly arrived cases that are not shown yet, keyed by ID.
const waiting = new Map();

// Updates the list with a row that the server sent. `row` is not yet part of this page's DOM. An empty row means that
// the user can no longer see the case.
export function take(row) {
  enter(row);
  const section = list();
  // If few rows remain, refill the list from the next page.
  if (section?.dataset.last && rowsOf(section).children.length < 10) refresh();
}

// `isFound` is true if the row was fetched as part of this list, rather than pushed as a live update.
function enter(row, isFound = false) {
  row.remove();
  const section = list();
  if (!section) return;
  const old = document.getElementById(row.id) ?? waiting.get(row.id);
  if (old && Number(old.dataset.version) > Number(row.dataset.version)) return;
  if (!belongs(row, section, isFound || Boolean(old))) leave(old, section);
  else if (old?.isConnected) put(row, old, section);
  else if (row.id === `case-${openedCase()}` && !isHeld(section)) place(dress(row, section), section);
  else waiting.set(row.id, row);
  tellWaiting(section);
}

// Returns whether a row belongs on the displayed page of the list. Its sort key must be between `first` and `last`. As
// an exception, a case that entered the queue after the page loaded is accepted beyond `last`.
function belongs(row, { dataset: { list, order, first, last, now } }, isKnown) {
  const rank = row.dataset[order], hasCome = order === "turn" && rank?.slice(2) > now;
  if (!row.firstElementChild || !rank || (first && rank < first) || (last && rank > last && !hasCome)) return false;
  return list ? row.dataset.lists.split(" ").includes(list) : isKnown;
}

function leave(old, section) {
  if (!old) return;
  waiting.delete(old.id);
  if (!old.isConnected) return;
  if (isHeld(section)) old.classList.add("gone");
  else old.remove();
}

function dress(row, section) {
  row.remove();
  const link = row.querySelector("a");
  // Another team's case can't be opened.
  if (link.hasAttribute("href")) link.setAttribute("href", `/desk/${section.dataset.view}/${row.id.slice(5)}`);
  if (row.id === `case-${openedCase()}`) link.setAttribute("aria-current", "true");
  writeTimes(row);
  return row;
}

function put(row, old, section) {
  const hadFocus = old.contains(document.activeElement);
  if (dress(row, section).outerHTML !== old.outerHTML) old.replaceWith(row);
  else row = old;
  if (hadFocus) row.querySelector("a").focus();
  if (!isHeld(section)) place(row, section);
}

function place(row, section) {
  const { order } = section.dataset, rank = row.dataset[order];
  const isBefore = other => rank === other.dataset[order]
    ? (row.id < other.id) === (order !== "latest") : rank < other.dataset[order];
  const next = [...rowsOf(section).children].find(other => other !== row && isBefore(other)) ?? null;
  if (row.nextElementSibling !== next || !row.isConnected) rowsOf(section).insertBefore(row, next);
}

function tellWaiting(section) {
  const button = section.querySelector("#arrived");
  // New cases are normally hidden at first, so that existing rows do not move. If the list is empty, show them
  // immediately.
  if (!rowsOf(section).querySelector("li[id]")) return showWaiting();
  button.hidden = waiting.size === 0;
  button.textContent = `${waiting.size} ${button.dataset.word}`;
}

export function showWaiting() {
  const section = list(), came = [...waiting.values()];
  if (!section) return;
  waiting.clear();
  for (const row of came) place(dress(row, section), section);
  section.querySelector("#arrived").hidden = true;
  came.sort((one, other) => one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1);
  came[0]?.scrollIntoView({ block: "nearest" });
}

// Applies the updates that were deferred while the pointer or focus was in the list.
function settle() {
  const section = list();
  if (!section || isHeld(section)) return;
  for (const row of section.querySelectorAll("li.gone")) row.remove();
  for (const row of section.querySelectorAll("li[id]")) place(row, section);
  tellWaiting(section);
}
document.addEventListener("mouseleave", event => event.target.id === "cases" && settle(), true);
document.addEventListener("focusout", event => event.target.closest("#cases") && setTimeout(settle));
document.addEventListener("click", event => event.target.id === "arrived" && showWaiting());

// Merges a freshly fetched copy of the list into the displayed list.
function merge(fresh) {
  const section = list();
  if (!section || !fresh || fresh.dataset.view !== section.dataset.view) return;
  const { order } = section.dataset, { first, last } = fresh.dataset;
  const rows = [...fresh.querySelectorAll("li[id]")], ids = new Set(rows.map(row => row.id));
  for (const old of [...section.querySelectorAll("li[id]"), ...waiting.values()]) {
    const rank = old.dataset[order];
    if (!ids.has(old.id) && !(first && rank < first) && !(last && rank > last)) leave(old, section);
  }
  // Immediately show new rows that belong at the end of the list, because appending them does not move the rows on
  // screen.
  const end = section.dataset.last;
  if (end && (!last || last > end)) section.dataset.last = last;
  for (const row of rows) {
    if (end && row.dataset[order] > end && !document.getElementById(row.id)) place(dress(row, section), section);
    else enter(row, true);
  }
}

// Automatically fetches the next page of a search that has few results so far.
export async function searchOn() {
  const section = list(), next = section?.querySelector("a[data-on]");
  if (!next) return;
  let fresh;
  try {
    fresh = parse(await (await fetch(next.href)).text()).querySelector("#cases");
  } catch {
    // No node responded. The user can continue the search with the page's button.
  }
  if (!fresh || !next.isConnected) return;
  // Add the new rows directly. `merge` would drop or delay some of them if cases with equal timestamps are split across
  // two pages.
  section.dataset.last = fresh.dataset.last;
  for (const row of fresh.querySelectorAll("li[id]")) if (!document.getElementById(row.id)) place(dress(row, section), section);
  for (const part of ["ul + p", "#reach"]) section.querySelector(part).replaceWith(fresh.querySelector(part));
  writeTimes(section);
  await searchOn();
}

export function showCount(count) {
  const old = document.getElementById(count.id);
  if (!old) return;
  old.replaceWith(count);
  const queues = [...document.querySelectorAll("[id^='count-queue.']")];
  document.getElementById("count-waiting").textContent = queues.reduce((sum, queue) => sum + Number(queue.textContent), 0);
}

// Saves and restores the list's scroll position across page loads. The position consists of the scroll offsets of all
// elements that contain the rows.
const name = () => `${list().dataset.view} ${new URLSearchParams(location.search).get("from") ?? ""}`;
function scrollers() {
  const parts = [rowsOf(list())];
  while (parts.at(-1).parentElement) parts.push(parts.at(-1).parentElement);
  return parts;
}
addEventListener("pagehide", () => {
  if (list()) sessionStorage.setItem("place", JSON.stringify([name(), scrollers().map(part => part.scrollTop)]));
});
export function findPlace() {
  const [left, tops] = JSON.parse(sessionStorage.getItem("place") ?? "[]");
  if (list() && left === name()) scrollers().forEach((part, number) => { part.scrollTop = tops[number]; });
}

document.addEventListener("page:received", ({ detail: page }) => merge(page.querySelector("#cases")));

// Returns the address of the list's next case, or of the list itself.
export function nextCase() {
  const row = document.querySelector(`#cases li[id]:not(.gone, [data-sending], #case-${openedCase()}) a[href]`);
  return row?.href ?? `/desk/${location.pathname.split("/")[2]}`;
}
