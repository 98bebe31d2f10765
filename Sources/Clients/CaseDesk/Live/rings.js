// Shows the strips of customers who wait on the line. See `Ring`.
//
// The event `ring:came` bubbles from a strip that is new or has new words.
import { make, showStrip } from "../Components/strip.js";
import { opened, parse } from "../Frame/regions.js";
import { ring } from "../Navigation/alerts.js";

// `text` holds all rings. One that is unchanged stays, because the user may be pressing it.
export function showRings(text) {
  const place = document.querySelector("#rings") ?? showStrip(make("div", { id: "rings", role: "log" }));
  const fresh = [...parse(text).body.children];
  for (const old of [...place.children]) {
    if (!fresh.some(strip => strip.id === old.id && strip.textContent === old.textContent && strip.dataset.line === old.dataset.line)) old.remove();
  }
  let previous;
  for (const strip of fresh) {
    const known = document.getElementById(strip.id);
    if (!known) previous ? previous.after(strip) : place.prepend(strip);
    if (!known) strip.dispatchEvent(new Event("ring:came", { bubbles: true }));
    previous = known ?? strip;
  }
  hideRead();
  ring();
}

// A strip for a new line is hidden once its chat has been in sight. The browser remembers the latest such lines for all
// its tabs.
const readMax = 50, readName = `read lines ${document.documentElement.dataset.reader}`;
function hideRead() {
  const read = JSON.parse(localStorage.getItem(readName) ?? "[]");
  for (const strip of document.querySelectorAll("#rings [data-line]")) {
    const { case: id, line } = strip.dataset, name = `${id} ${line}`;
    if (!read.includes(name) && !document.hidden && opened(document).case === id) {
      read.push(name);
      localStorage.setItem(readName, JSON.stringify(read.slice(-readMax)));
    }
    strip.hidden = read.includes(name);
  }
}
for (const kind of ["case:shown", "visibilitychange"]) document.addEventListener(kind, hideRead);
addEventListener("storage", ({ key }) => key === readName && hideRead());
