// Opens cases and lists without loading a new page. A case replaces only its pane, so the list keeps its scroll position.
//
// The event `list:shown` on the document tells that another list has replaced the one before, and `case:shown` that
// another pane has.
import { showFiles } from "./files.js";
import { writeTitle } from "../Navigation/alerts.js";
import { takeStrip } from "../Components/strip.js";
import { restore, showKept } from "./drafts.js";
import { morph, parse } from "./morph.js";
import { opened, showLatest, whileUnderWay } from "./updates.js";
import { writeTimes } from "./times.js";
import { fetchWhole } from "./pending.js";

const partsOf = address => address.pathname.split("/").slice(2);
const pageOf = address => new URLSearchParams(address.search).get("from");
// A fragment opens a pane on a phone, and only a real navigation closes it.
const isHere = address => address.pathname.startsWith("/desk/") && document.querySelector("#views") !== null
  && document.querySelector("#cases") !== null && location.hash !== "#nav";

// The address whose list is on the screen.
let listed = new URL(location);
const hasList = address => document.querySelector("#cases").dataset.view === partsOf(address)[0] && pageOf(address) === pageOf(listed);

// Resolves a link. A case of this list keeps the `from` parameter, so that the list stays on its page.
function addressOf(href) {
  const address = new URL(href, location), [view, id] = partsOf(address);
  if (id && view === partsOf(listed)[0] && pageOf(listed)) address.searchParams.set("from", pageOf(listed));
  return address;
}

async function load(address) {
  const part = new URL(address);
  if (partsOf(address)[1] && hasList(address)) part.searchParams.set("only", "case");
  const answer = await fetchWhole(part), page = parse(answer.text);
  // After an upgrade, the page needs the new scripts.
  const isSame = page.querySelector("script")?.getAttribute("src") === document.querySelector("script").getAttribute("src");
  return answer.ok && !answer.redirected && isSame && page.querySelector("main") ? page : null;
}

// The link that is prefetched on pointerdown, before the click completes.
let pressed = {};

let shown = location.pathname, visits = 0;
export async function visit(href, isBack = false) {
  const address = isBack ? new URL(href) : addressOf(href);
  if (!isHere(address)) return isBack ? location.reload() : location.assign(address);
  const loading = pressed.href === address.href ? pressed.page : load(address);
  pressed = {};
  if (!isBack) history.pushState(null, "", address);
  shown = address.pathname;
  // Remove the previous case immediately, so that further input cannot affect it. Keys wait while the pane is busy.
  document.querySelector("#about")?.remove();
  document.querySelector("main").replaceChildren();
  document.querySelector("main").ariaBusy = "true";
  markRow(partsOf(address)[1]);
  const own = ++visits;
  await whileUnderWay(async () => {
    const page = await loading.catch(() => null);
    if (own !== visits) return;
    if (page) await put(page, address);
    else location.reload();
  });
}

function markRow(id) {
  for (const link of document.querySelectorAll("#cases li [aria-current]")) link.removeAttribute("aria-current");
  const link = document.getElementById(`case-${id}`)?.querySelector("a");
  link?.setAttribute("aria-current", "true");
  link?.scrollIntoView({ block: "nearest" });
}

async function put(page, address) {
  const main = page.querySelector("main"), { title } = page;
  if (!hasList(address)) {
    for (const part of ["#cases", ".bar", ".find"]) document.querySelector(part).replaceWith(page.querySelector(part));
    morph(document.querySelector("#views"), page.querySelector("#views"));
    listed = address;
    document.dispatchEvent(new Event("list:shown"));
  } else if (page.querySelector("#cases")) {
    document.dispatchEvent(new CustomEvent("page:received", { detail: page }));
  }
  takeStrip(page);
  main.ariaBusy = "true";
  document.querySelector("main").replaceWith(...page.querySelectorAll("main, #about"));
  document.body.classList.toggle("reading", "case" in opened(document));
  markRow(opened(document).case);
  writeTitle(title);
  if (!document.activeElement.matches("input, textarea, [contenteditable], dialog *")) focusPane();
  await arrive(main);
  document.dispatchEvent(new Event("case:shown"));
  main.removeAttribute("aria-busy");
}

// Moves the focus to the open case, or to the list if no case is open. Tab goes on from there.
function focusPane() {
  const pane = document.querySelector(opened(document).case ? "main" : "#cases");
  pane.tabIndex = -1;
  pane.focus({ preventScroll: true });
}
// An update may have removed the button that had the focus.
document.addEventListener("page:updated", () => {
  if (document.activeElement === document.body && document.querySelector("#cases ~ main #moves")) focusPane();
});

// Formats times and restores drafts in a newly loaded page or pane.
export function arrive(root) {
  writeTimes(document);
  showLatest();
  const restored = restore(root).then(showFiles);
  showKept();
  takeStrip(document);
  return restored;
}

// Returns the address of the event's link, if it leads to a case or a list that can open here.
function targetOf(event) {
  const link = event.target.closest("a[href^='/desk/']:not([target])");
  const isOthers = event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  return link && !isOthers && (!link.search || pageOf(link)) && isHere(link) ? addressOf(link.href) : null;
}
document.addEventListener("pointerdown", event => {
  const address = targetOf(event);
  if (!address) return;
  pressed = { href: address.href, page: load(address) };
  pressed.page.catch(() => {});
});
document.addEventListener("click", event => {
  const address = targetOf(event);
  if (!address) return;
  event.preventDefault();
  event.target.closest("details.move")?.removeAttribute("open");
  visit(address);
});
addEventListener("popstate", () => {
  // Ignore changes of the URL fragment, which only open panes.
  if (location.pathname !== shown || pageOf(location) !== pageOf(listed)) visit(location, true);
});
