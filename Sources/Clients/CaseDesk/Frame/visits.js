// Opens another case from the same list. Only the case pane is replaced, so the list keeps its scroll position.
import { showFiles } from "./files.js";
import { writeTitle } from "../Navigation/alerts.js";
import { takeStrip } from "../Components/strip.js";
import { restore, showKept } from "./drafts.js";
import { opened, parse, showLatest, whileUnderWay } from "./regions.js";
import { writeTimes } from "./times.js";

const viewOf = address => address.pathname.split("/")[2];
const isHere = address => address.pathname.startsWith("/desk/")
  && document.querySelector("#cases")?.dataset.view === viewOf(address);

async function load(address) {
  const part = new URL(address);
  if (part.pathname.split("/")[3]) part.searchParams.set("only", "case");
  const answer = await fetch(part), page = parse(await answer.text());
  return answer.ok && !answer.redirected && page.querySelector("main") ? page : null;
}

// The link that is prefetched on pointerdown, before the click completes.
let pressed = {};

let shown = location.pathname, visits = 0;
export async function visit(href, isBack = false) {
  const address = new URL(href, location), loading = pressed.href === address.href ? pressed.page : load(address);
  pressed = {};
  if (!isHere(address)) return isBack ? location.reload() : location.assign(address);
  // Keep the `from` parameter, so that the case list stays on the same page.
  const from = new URLSearchParams(location.search).get("from");
  if (from) address.searchParams.set("from", from);
  if (!isBack) history.pushState(null, "", address);
  shown = address.pathname;
  // Remove the previous case immediately, so that further input cannot affect it.
  document.querySelector("#about")?.remove();
  document.querySelector("main").replaceChildren();
  const own = ++visits;
  await whileUnderWay(async () => {
    const page = await loading.catch(() => null);
    if (own !== visits) return;
    if (page) put(page);
    else location.reload();
  });
}

function put(page) {
  document.querySelector("main").replaceWith(...page.querySelectorAll("main, #about"));
  document.body.classList.toggle("reading", "case" in opened(document));
  for (const link of document.querySelectorAll("#cases [aria-current]")) link.removeAttribute("aria-current");
  document.querySelector(`#case-${opened(document).case} a`)?.setAttribute("aria-current", "true");
  writeTitle(page.title);
  arrive(document.querySelector("main"));
}

// Formats times and restores drafts in a newly loaded page or region.
export function arrive(root) {
  writeTimes(document);
  showLatest();
  restore(root).then(showFiles);
  showKept();
  takeStrip(document);
}

// Returns the event's target link if it leads to a case in this list.
function linkOf(event) {
  const link = event.target.closest("a[href^='/desk/']");
  const isOthers = event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  return link && !isOthers && !link.closest("#views") && !link.search && isHere(link) ? link : null;
}
document.addEventListener("pointerdown", event => {
  const link = linkOf(event);
  if (!link) return;
  pressed = { href: link.href, page: load(link) };
  pressed.page.catch(() => {});
});
document.addEventListener("click", event => {
  const link = linkOf(event);
  if (!link) return;
  event.preventDefault();
  visit(link);
});
addEventListener("popstate", () => {
  // Ignore changes of the URL fragment, which only open panes.
  if (location.pathname !== shown) visit(location, true);
});
