// Shows strips below the list. They are children of the body, so they stay while cases open. See `Strip`.
import { writeTimes } from "../Frame/times.js";

const resultSeconds = 10;

export const make = (tag, properties, ...children) => {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
};

// The newest strip comes first, so that Z presses its button.
export function showStrip(strip) {
  if (!document.querySelector("#strips")) document.body.prepend(make("div", { id: "strips" }));
  document.querySelector("#strips").prepend(strip);
  return strip;
}

// Shows the strip that the server rendered in `page`, in place of the previous one.
export function takeStrip(page) {
  const strip = page.querySelector("#strip:not(#strips *)");
  if (!strip) return;
  // A reload must not tell of the step again.
  const address = new URL(location);
  address.searchParams.delete("done");
  history.replaceState(null, "", address);
  document.querySelector("#strips #strip")?.remove();
  writeTimes(showStrip(strip));
  const timer = setInterval(() => {
    if (strip.matches(":hover, :focus-within")) return;
    clearInterval(timer);
    strip.remove();
  }, resultSeconds * 1000);
}
