// Fills the sidebar's articles, and puts what the user chooses into the text. See `SuggestionBar`.
//
// This script is loaded on demand, apart from the page's own, so it shares no state and only listens to the page's events.
import { fetchWhole } from "../Frame/pending.js";

const searchMilliseconds = 150;
// Keys are held while an article is fetched, so the wait must end.
const articleMilliseconds = 5000;

const bar = () => document.querySelector("#aids");
const part = selector => bar()?.querySelector(selector);
const composer = () => document.querySelector("#composer");
const isReply = form => form.elements.kind.value === "reply";

// The requests under way for the list and for the panel. A newer one, or another case, cancels them.
const requests = {};
function begin(name) {
  requests[name]?.abort();
  return (requests[name] = new AbortController()).signal;
}
// The pane is emptied as soon as another case begins to load.
const isOver = signal => signal.aborted || !bar() || bar().hidden;

// Returns the markup at a path below the bar's, or null if the request has failed. With `values`, the request is a POST.
async function ask(path, signal, values) {
  try {
    const answer = await fetchWhole(bar().dataset.path + path, { signal, ...values && { method: "POST", body: new URLSearchParams(values) } });
    const page = new DOMParser().parseFromString(answer.text, "text/html");
    return answer.redirected ? null : page.querySelector("[data-aid]");
  } catch {
    return null;
  }
}

// The list

function showList(list) {
  const place = part(".articles"), focused = place.contains(document.activeElement) && document.activeElement.id;
  if (place.firstElementChild?.isEqualNode(list)) return;
  place.replaceChildren(list);
  if (focused) (document.getElementById(focused) ?? part("input")).focus();
}

// The suggestions for the customer's last message. A search hides them, but the reply still records them.
let suggested = null;
async function suggest() {
  if (!part(".articles")) return;
  const signal = begin("suggestions"), list = await ask("", signal);
  if (isOver(signal)) return;
  suggested = list;
  // After a failure, the next update of the page asks again.
  if (!list) delete bar().dataset.question;
  if (!part("input").value.trim()) showList(list?.cloneNode(true) ?? "");
}

// Returns true if the list shows the results for the words in the field.
let searchTimer;
async function search() {
  clearTimeout(searchTimer);
  if (!part("input")) return false;
  const signal = begin("search"), words = part("input").value.trim();
  const list = words ? await ask("/search", signal, { words }) ?? stock("failed") : suggested?.cloneNode(true) ?? "";
  if (!isOver(signal)) showList(list);
  return !isOver(signal);
}

function endSearch() {
  if (!part("input")?.value) return;
  part("input").value = "";
  search();
}

// The panel

const stock = name => part(`template[data-name=${name}]`).content.firstElementChild.cloneNode(true);

function showPanel(content = "", isAfterword = false) {
  const panel = part(".panel"), hadFocus = panel.contains(document.activeElement);
  panel.replaceChildren(content);
  // A narrow window shows the sidebar only on demand.
  if (content && !isAfterword && !bar().checkVisibility()) location.hash = "about";
  for (const title of bar().querySelectorAll("[data-read]")) title.ariaExpanded = title.dataset.read === content.dataset?.article;
  if (hadFocus) (part(".panel button") ?? document.querySelector(".log")).focus({ preventScroll: true });
}

function closePanel() {
  requests.panel?.abort();
  showPanel();
}

// Reads the article anew, because it may have changed or become internal since it was suggested.
async function openArticle(id, inserts) {
  const signal = begin("panel"), own = bar();
  // keys.js holds Ctrl Enter meanwhile, so that the reply can't leave without the article.
  own.dataset.underWay = "";
  const content = await ask(`/articles/${encodeURIComponent(id)}`, AbortSignal.any([signal, AbortSignal.timeout(articleMilliseconds)]));
  delete own.dataset.underWay;
  if (isOver(signal)) return;
  const button = inserts && content?.querySelector("[data-insert]:not([data-tab=note])");
  if (button) insert(button);
  else showPanel(content ?? stock("failed"));
}

async function askModel(task) {
  const signal = begin("panel");
  showPanel(stock(task));
  const content = await ask(`/${task}`, signal, {});
  if (!isOver(signal)) showPanel(content ?? stock("failed"));
}

// Writing

// The length of the reply before an article was inserted. A reply that is this short again has lost the article.
let lengthBefore = 0;
const lengthOf = form => form.querySelector("rich-text").area.textContent.length;

// Adds a button's text at the cursor, as a paragraph of its own. Selected text stays, and Ctrl Z takes the addition back.
function insert(button) {
  const form = composer(), content = button.closest("[data-aid]"), { tab, use, html } = button.dataset, { article } = content.dataset;
  if (tab) form?.querySelector(`#as-${tab}`)?.click();
  if (!form || tab && form.elements.kind.value !== tab) return;
  const editor = form.querySelector("rich-text"), isRecorded = use && isReply(form) && form.elements.article, length = lengthOf(form);
  if (location.hash === "#about") location.hash = "";
  editor.insertParagraphs(html);
  if (isRecorded) {
    lengthBefore = length;
    form.elements.article.value = `${use} ${suggested?.dataset.suggested ?? ""}`;
    form.elements.article.dispatchEvent(new Event("input", { bubbles: true }));
  }
  endSearch();
  // A model's text leaves its warning behind, and an article that was not the first suggestion its offer.
  const rest = content.querySelector("template")?.content.firstElementChild.cloneNode(true), { question } = bar().dataset;
  if (!article) return showPanel(rest);
  rest.querySelector("a").search += question;
  showPanel(isRecorded && question && suggested && suggested.dataset.first !== article ? rest : "", true);
}

// This runs before drafts.js saves the form.
addEventListener("input", ({ target }) => {
  if (target === part("input")) {
    clearTimeout(searchTimer);
    requests.search?.abort();
    searchTimer = setTimeout(search, searchMilliseconds);
  }
  const form = composer();
  if (target !== form?.elements.text || !isReply(form) || !form.elements.article) return;
  // A key that is typed over the whole text leaves one character.
  if (lengthOf(form) <= Math.max(lengthBefore, 1)) [form.elements.article.value, lengthBefore] = ["", 0];
}, true);

addEventListener("formdata", ({ target, formData }) => {
  if (target === composer() && suggested) formData.set("suggested", suggested.dataset.suggested);
}, true);

document.addEventListener("click", ({ target }) => {
  const button = target.closest("#aids button");
  if (!button) return;
  const { read, take, task } = button.dataset;
  if ("insert" in button.dataset) insert(button);
  else if (take) openArticle(take, true);
  else if (read && button.ariaExpanded !== "true") openArticle(read);
  else if (task) askModel(task);
  else closePanel();
});

// This comes before the page's own keys.
addEventListener("keydown", async event => {
  const { key, target } = event, isInside = bar()?.contains(target), step = { ArrowDown: 1, ArrowUp: -1 }[key];
  if (!bar() || document.querySelector("dialog:modal")) return;
  if (key === "Escape") {
    if (part(".panel > *") && (isInside || !target.matches("input, textarea, [contenteditable]"))) closePanel();
    else if (isInside) endSearch();
  } else if (isInside && step && !target.closest(".panel")) {
    event.preventDefault();
    const stops = [...bar().querySelectorAll(".articles [data-read], input")];
    stops.at((stops.indexOf(target.closest("li")?.querySelector("[data-read]") ?? target) + step) % stops.length)?.focus();
  } else if (key === "Enter" && target === part("input") && await search()) {
    const first = part(".articles [data-read]");
    if (!first) return;
    await openArticle(first.dataset.read);
    part(".panel button")?.focus();
  }
}, true);

// The page

function arrive() {
  for (const request of Object.values(requests)) request.abort();
  clearTimeout(searchTimer);
  [suggested, lengthBefore] = [null, 0];
  if (!bar()) return;
  bar().hidden = false;
  suggest();
}
document.addEventListener("case:shown", arrive);
arrive();

document.addEventListener("page:received", ({ detail: page }) => {
  const fresh = page.querySelector("#aids")?.dataset, shown = bar()?.dataset;
  if (!fresh || fresh.path !== shown?.path || fresh.question === shown.question) return;
  // An update with only the newest entries names no question unless one is among them.
  if ("keep" in fresh && !fresh.question) return;
  shown.question = fresh.question;
  suggest();
});
