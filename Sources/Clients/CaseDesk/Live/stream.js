// Receives server-sent events. All tabs share one stream, because a browser allows only six connections per host.
//
// The most recently loaded tab opens the stream and forwards events to the other tabs. Its new stream includes the
// events that occurred while that tab was loading.
import { tell as alertOf, writeTitle } from "../Navigation/alerts.js";
import { showCount, take as takeRow } from "../Inbox/list.js";
import { isUnderWay, parse, refresh, whenOver } from "../Frame/regions.js";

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

function take(kind, data) {
  if (kind === "page") return refresh();
  if (kind === "problems") return showProblems(data);
  // During a page load, remember the latest event per element, to apply it again afterwards. The map key is the HTML
  // fragment's first attribute, which is its ID.
  if (isUnderWay()) repeated.set(data.split(" ", 2)[1], [kind, data]);
  news.push([kind, data]);
  showNews();
}

function showNews() {
  // Defer updates while the user is clicking a row, so that the row does not move.
  if (document.querySelector("#cases li:active")) return setTimeout(showNews, 300);
  for (const [kind, data] of news.splice(0)) {
    if (kind === "case") showCase(parseOne(data));
    else showCount(parseOne(data));
  }
  writeTitle();
}

function showCase(row) {
  const check = () => {
    const opened = document.querySelector("#moves")?.dataset ?? {};
    const isGone = !row.firstElementChild, isNewer = Number(row.dataset.version) > Number(opened.version);
    if (row.id === `case-${opened.case}` && (isGone || isNewer)) refresh(isGone ? "page" : "case");
  };
  // If a form is being submitted, wait before refreshing. Its response usually contains the updated case already.
  if (document.querySelector("[data-under-way]")) setTimeout(check, 2000);
  else check();
  if (document.querySelector("#board")) refresh();
  takeRow(row);
}

function listen(steal) {
  let source, timer, isLost = false;
  const tell = (kind, data) => { take(kind, data); tabs.postMessage([kind, data]); };
  const open = () => {
    source = new EventSource("/events");
    for (const kind of ["case", "count", "page", "problems"]) source.addEventListener(kind, event => tell(kind, event.data));
    source.addEventListener("came", event => alertOf(parseOne(event.data)));
    // Refresh the whole page after a reconnect. The random delay spreads the load from many browsers.
    source.onopen = () => { if (isLost) timer = setTimeout(tell, Math.random() * 5000, "page"); isLost = false; };
    source.onerror = () => {
      isLost = true;
      // EventSource does not reconnect automatically after a response that is not an event stream.
      if (source.readyState === EventSource.CLOSED) timer = setTimeout(open, 3000);
    };
    // The server ended the stream because the user has too many browsers open. Reopen it when this window gets the
    // focus.
    source.addEventListener("over", () => { source.close(); addEventListener("focus", open, { once: true }); });
  };
  const isHeld = navigator.locks.request(`cases ${reader}`, { steal }, () => { open(); return new Promise(() => {}); });
  isHeld.catch(() => {
    source.close();
    clearTimeout(timer);
    removeEventListener("focus", open);
    listen(false);
  });
}

export function follow() {
  tabs.onmessage = event => take(...event.data);
  listen(true);
  // Refresh the whole page about once a minute, with jitter to spread the load. This also reports that the user is
  // viewing the case.
  const check = () => setTimeout(() => { refresh(); check(); }, 45000 + Math.random() * 10000);
  check();
}

function showProblems(text) {
  const [old, fresh] = [document, parse(text)].map(page => page.querySelector("#problems"));
  if (fresh && old?.outerHTML !== fresh.outerHTML) old?.replaceWith(fresh);
}

// Keeps the banner of problems current on a page whose event stream does not.
export function pollProblems() {
  const ask = () => document.hidden || fetch("/problems").then(answer => answer.text()).then(showProblems, () => {});
  setInterval(ask, 15000);
  document.addEventListener("visibilitychange", ask);
}
