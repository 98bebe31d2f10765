// Shows the strips of customers who wait on the line. See `Ring`.
//
// The event `ring:came` bubbles from a strip that is new or has new words.
import { make, showStrip } from "../Components/strip.js";
import { parse } from "../Frame/morph.js";
import { opened } from "../Frame/updates.js";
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
  markRead();
  ring();
}

// The strip of an accepted chat shrinks once its line has been in sight. The browser remembers the latest such lines, and
// the strips that the user has hidden, for all its tabs.
const readMax = 50, readName = `read lines ${document.documentElement.dataset.reader}`;
function markRead(hidden) {
  const read = JSON.parse(localStorage.getItem(readName) ?? "[]");
  const remember = name => read.push(name) && localStorage.setItem(readName, JSON.stringify(read.slice(-readMax)));
  if (hidden) remember(hidden);
  for (const strip of document.querySelectorAll("#rings [data-line]")) {
    const { case: id, line } = strip.dataset, name = `${id} ${line}`;
    const isOpen = opened(document).case === id;
    if (line !== "0" && !read.includes(name) && !document.hidden && isOpen) remember(name);
    const link = strip.querySelector("a"), isRead = strip.classList.toggle("read", line === "0" || read.includes(name));
    link.ariaCurrent = isOpen ? "true" : null;
    if (isRead) for (const name of ["data-key", "title"]) link.removeAttribute(name);
  }
  for (const strip of document.querySelectorAll(".ring:has([data-hides])")) {
    strip.hidden = !strip.matches(".read") && read.includes(strip.querySelector("[data-hides]").dataset.hides);
  }
}
for (const kind of ["case:shown", "visibilitychange"]) document.addEventListener(kind, () => markRead());
document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-hides]");
  if (button) markRead(button.dataset.hides);
});
addEventListener("storage", ({ key }) => key === readName && markRead());
