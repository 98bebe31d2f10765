// Receives server-sent events. All tabs share one stream, because a browser allows only six connections per host.
//
// The most recently loaded tab opens the stream and forwards events to the other tabs. Its new stream includes the
// events that occurred while that tab was loading. Each tab holds a lock that names its list, so the tab with the stream
// can ask the server to follow the lists of all tabs.
import { tell as alertOf, writeTitle } from "../Navigation/alerts.js";
import { take as takeRow } from "../Inbox/list.js";
import { morph, parse } from "../Frame/morph.js";
import { showPresence } from "../Navigation/presence.js";
import { chatOf, isUnderWay, opened, refresh, showLines, whenOver } from "../Frame/updates.js";
import { showRings } from "./rings.js";
import { fetchWhole, ownPath, track } from "../Frame/pending.js";

const { reader } = document.documentElement.dataset;
const tabs = new BroadcastChannel(`cases ${reader}`);
const parseOne = text => parse(`<ul>${text}</ul>`).querySelector("ul").firstElementChild;

// Events that arrive during a page load are applied again afterwards, because the server may have rendered the page
// before they happened.
const repeated = new Map(), news = [];
whenOver(() => {
  news.push(...repeated.values());
  repeated.clear();
  showNews();
});

// Other pages, such as the settings, follow only the sidebar's counts.
const refreshIfLive = () => document.querySelector("#cases, #log, #board") && refresh();

function take(kind, data) {
  if (kind === "page") return refreshIfLive();
  if (kind === "back") return chatOf(document) && refresh("seen");
  if (kind === "lines") return takeLines(data);
  if (kind === "colleague") return showColleague(parse(data).body.firstChild);
  if (kind === "presence") return showPresence(data);
  if (kind === "problems") return showProblems(data);
  if (kind === "hint") return takeHint(...data.split(" "));
  if (kind === "rings") return showRings(data);
  // During a page load, remember the latest event per element, to apply it again afterwards. The map key is the
  // element's ID.
  if (isUnderWay()) repeated.set(/ id="([^"]*)"/.exec(data)[1], [kind, data]);
  news.push([kind, data]);
  showNews();
}

// A hint changes no version. The server renders what all but typing mean.
function takeHint(hint, id) {
  if (opened(document).case !== id) return;
  if (hint === "typing") document.dispatchEvent(new Event("chat:typing"));
  else refresh(hint === "seen" ? "seen" : "case");
}

// Says for some seconds that a colleague types a reply. Their browser repeats the hint sooner.
const colleagueMilliseconds = 5000;
let colleagueTimer;
function showColleague(line) {
  if (line.dataset.case !== opened(document).case) return;
  const shown = document.querySelector("#colleague");
  shown ? morph(shown, line) : document.querySelector("#visitor").before(line);
  clearTimeout(colleagueTimer);
  colleagueTimer = setTimeout(() => document.querySelector("#colleague")?.remove(), colleagueMilliseconds);
}

// The row that follows new lines makes a page fetch those that it could not show. Lines without a new version stand for
// the hint that replies were seen, and tell only of the last one.
function takeLines(data) {
  if (!document.querySelector("#visitor:not([hidden])")) return;
  const page = parse(data), { case: id, since, version } = opened(page);
  if (id !== opened(document).case) return;
  const isShown = showLines(page);
  if (since === version && (!isShown || document.querySelector("#log > [data-unseen]"))) refresh("seen");
}

function showNews() {
  // Defer updates while the user is clicking a row, so that the row does not move.
  if (document.querySelector("#cases li:active")) return setTimeout(showNews, 300);
  for (const [kind, data] of news.splice(0)) {
    if (kind === "case") showCase(data);
    else showCount(parseOne(data));
  }
  writeTitle();
}

const showCount = count => morph(document.getElementById(count.id), count);

// The first line of `data` has the case's rank in each list, and the rest is its row.
function showCase(data) {
  const end = data.indexOf("\n"), row = parseOne(data.slice(end + 1));
  const check = () => {
    const shown = opened(document);
    const isGone = !row.firstElementChild, isNewer = Number(row.dataset.version) > Number(shown.version);
    if (row.id === `case-${shown.case}` && (isGone || isNewer)) refresh(isGone ? "page" : "case");
  };
  // If a form is being submitted, wait before refreshing. Its response usually contains the updated case already.
  if (document.querySelector("[data-under-way]")) setTimeout(check, 2000);
  else check();
  if (document.querySelector("#board")) refresh();
  takeRow(row, new Map(data.slice(0, end).split(" ").map(pair => pair.split(":"))));
}

// A request's address has a limit on the server. Tabs beyond it rely on the page's refresh.
const viewsLengthMax = 1500, viewLock = `view ${reader} `;
const ownView = () => document.querySelector("#cases")?.dataset.view;
let releaseView = () => {};
function holdView() {
  releaseView();
  const released = new Promise(done => { releaseView = done; });
  if (ownView()) navigator.locks.request(viewLock + ownView(), { mode: "shared" }, () => released);
}
async function viewsOfTabs() {
  const locks = (await navigator.locks.query()).held.filter(({ name }) => name.startsWith(viewLock));
  // Naming one saved view makes the stream follow the counts of all. Most users have none, and so cost no reads.
  const saved = document.querySelector("#views :is([id^='count-view.'], [id^='count-shared.'])")?.id.slice("count-".length);
  const views = new Set([ownView() ?? "mine", ...saved ? [saved] : [], ...locks.map(({ name }) => name.slice(viewLock.length))]);
  let length = 0;
  return [...views].filter(view => (length += encodeURIComponent(view).length + 3) < viewsLengthMax);
}

// Counts this tab's requests for the stream. Only the newest one waits for its turn again after it has lost the stream.
let requests = 0;
const lockRetryMilliseconds = 3000;
function listen(steal) {
  const own = ++requests;
  let source, timer, isLost = false, isOver = false, wasHeld = false;
  // The start ends with the first resume token, with a failure, or when another request takes the stream.
  const start = Promise.withResolvers();
  if (steal) track(start.promise);
  const tell = (kind, data) => { take(kind, data); tabs.postMessage([kind, data]); };
  const open = async () => {
    const views = await viewsOfTabs();
    if (isOver) return;
    source = new EventSource(`${ownPath}/events?views=${encodeURIComponent(views.join(" "))}`);
    for (const kind of ["case", "colleague", "lines", "count", "page", "presence", "problems", "rings", "hint"]) source.addEventListener(kind, event => tell(kind, event.data));
    source.addEventListener("came", event => alertOf(parseOne(event.data)));
    // Refresh the whole page after a reconnect. The random delay spreads the load from many browsers. A chat can't wait.
    source.onopen = () => {
      if (isLost) tell("back");
      if (isLost) timer = setTimeout(tell, Math.random() * 5000, "page");
      isLost = false;
    };
    source.onmessage = start.resolve;
    source.onerror = () => {
      start.resolve();
      isLost = true;
      // EventSource does not reconnect automatically after a response that is not an event stream.
      if (source.readyState === EventSource.CLOSED) timer = setTimeout(open, chatOf(document) ? 500 : 3000);
    };
    // The server ended the stream because the user has too many browsers open. Reopen it when this window gets the
    // focus.
    source.addEventListener("over", () => { source.close(); addEventListener("focus", open, { once: true }); });
  };
  const isHeld = navigator.locks.request(`cases ${reader}`, { steal }, () => {
    wasHeld = true;
    // A newer request of this tab is waiting behind this one.
    if (own !== requests) return start.resolve();
    open();
    return new Promise(() => {});
  });
  isHeld.catch(() => {
    isOver = true;
    start.resolve();
    source?.close();
    clearTimeout(timer);
    removeEventListener("focus", open);
    // WebKit refuses every request of a page that is being left, so asking again at once would never end. The timer ends
    // with the page.
    const again = () => own === requests && listen(false);
    if (wasHeld) again();
    else setTimeout(again, lockRetryMilliseconds);
  });
}

export function follow() {
  tabs.onmessage = event => take(...event.data);
  const begin = () => { holdView(); listen(true); };
  begin();
  document.addEventListener("list:shown", begin);
  // Refresh the whole page about once a minute, with jitter to spread the load. This also reports that the user is
  // viewing the case.
  const check = () => setTimeout(() => { refreshIfLive(); check(); }, 45000 + Math.random() * 10000);
  check();
}

function showProblems(text) {
  morph(document.querySelector("#problems"), parse(text).querySelector("#problems"));
}

// Keeps the banner of problems current on a page whose event stream does not.
export function pollProblems() {
  const ask = () => document.hidden || fetchWhole("/problems").then(answer => answer.text).then(showProblems, () => {});
  setInterval(ask, 15000);
  document.addEventListener("visibilitychange", ask);
}
