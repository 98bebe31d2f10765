// Follows the server's events: one stream for all tabs, since a browser has six connections to a host. The newest
// page takes it over, since a stream begins where its page does, and tells the others.
import { tell as alertOf, writeTitle } from "./alerts.js";
import { showCount, take as takeRow } from "./list.js";
import { isUnderWay, parse, refresh, whenOver } from "./regions.js";

const { reader } = document.documentElement.dataset;
const tabs = new BroadcastChannel(`cases ${reader}`);
const parseOne = text => parse(`<ul>${text}</ul>`).querySelector("ul").firstElementChild;

// News that arrive while a page is loading are put in once more after it, since that page may be older.
const repeated = new Map(), news = [];
whenOver(() => {
  news.push(...repeated.values());
  repeated.clear();
  showNews();
});

function take(kind, data) {
  if (kind === "page") return refresh();
  // Each piece begins with its id.
  if (isUnderWay()) repeated.set(data.split(" ", 2)[1], [kind, data]);
  news.push([kind, data]);
  showNews();
}

function showNews() {
  // A row that is pressed just now stays where it is.
  if (document.querySelector("#cases li:active")) return setTimeout(showNews, 300);
  for (const [kind, data] of news.splice(0)) {
    if (kind === "case") showCase(parseOne(data));
    else showCount(parseOne(data));
  }
  writeTitle();
}

function showCase(row) {
  const opened = document.querySelector("#moves")?.dataset ?? {};
  const isGone = !row.firstElementChild, isNewer = Number(row.dataset.version) > Number(opened.version);
  // The response to a form that is being sent brings the case anyway, and this event is repeated after it.
  const isSending = document.querySelector("[data-under-way]");
  if (row.id === `case-${opened.case}` && (isGone || isNewer) && !isSending) refresh(isGone ? "page" : "case");
  if (document.querySelector("#board")) refresh();
  takeRow(row);
}

function listen(steal) {
  let source, timer, isLost = false;
  const tell = (kind, data) => { take(kind, data); tabs.postMessage([kind, data]); };
  const open = () => {
    source = new EventSource("/events");
    for (const kind of ["case", "count", "page"]) source.addEventListener(kind, event => tell(kind, event.data));
    source.addEventListener("came", event => alertOf(parseOne(event.data)));
    // After a break the whole page is asked for, but not by all browsers at once.
    source.onopen = () => { if (isLost) timer = setTimeout(tell, Math.random() * 5000, "page"); isLost = false; };
    source.onerror = () => {
      isLost = true;
      // After an answer that is no stream it does not try again by itself.
      if (source.readyState === EventSource.CLOSED) timer = setTimeout(open, 3000);
    };
    // This person has too many browsers open: the stream comes back with them.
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
  // Once a minute everything is made sure of, not by all browsers at once. It also says who looks at a case.
  const check = () => setTimeout(() => { refresh(); check(); }, 45000 + Math.random() * 10000);
  check();
}
