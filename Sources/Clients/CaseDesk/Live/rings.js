// Shows the strips of customers who wait on the line. See `Ring`.
//
// The event `ring:came` bubbles from a strip that is new or has new words.
import { make, showStrip } from "../Components/strip.js";
import { parse } from "../Frame/regions.js";
import { ring } from "../Navigation/alerts.js";

// `text` holds all rings. One that is unchanged stays, because the user may be pressing it.
export function showRings(text) {
  const place = document.querySelector("#rings") ?? showStrip(make("div", { id: "rings", role: "log" }));
  const fresh = [...parse(text).body.children];
  for (const old of [...place.children]) {
    if (!fresh.some(strip => strip.id === old.id && strip.textContent === old.textContent)) old.remove();
  }
  let previous;
  for (const strip of fresh) {
    const known = document.getElementById(strip.id);
    if (!known) previous ? previous.after(strip) : place.prepend(strip);
    if (!known) strip.dispatchEvent(new Event("ring:came", { bubbles: true }));
    previous = known ?? strip;
  }
  ring();
}
