// Binds the keys that elements name in `data-key`. Keys without Ctrl or Alt work only outside fields, and each user can
// switch them off (WCAG 2.1.4).
import { commands, fields, run } from "./commands.js";
import { close, openPalette } from "./palette.js";
import { track } from "../Frame/pending.js";

const chordMilliseconds = 5000, heldMilliseconds = 10_000, heldMax = 500;
const offName = `single keys off ${document.documentElement.dataset.reader}`;
const isOff = () => localStorage.getItem(offName) !== null;

// The keys that choose a word in an input method are no commands, so no listener gets them. Safari reports the Enter that
// ends a composition after its end, but with the code 229.
addEventListener("keydown", event => (event.isComposing || event.keyCode === 229) && event.stopImmediatePropagation(), true);

function nameOf({ key, code, ctrlKey, metaKey, altKey, shiftKey }) {
  // On a Mac, Alt changes the letter.
  if (altKey && !/^\w$/.test(key) && /^Key/.test(code)) key = code.slice(3);
  // It also changes a digit. Some keyboards need that for "@" or "#".
  if (altKey && key > "~" && /^Digit/.test(code)) key = code.slice(5);
  const isModified = ctrlKey || metaKey || altKey;
  return [(ctrlKey || metaKey) && "Ctrl", altKey && "Alt", isModified && shiftKey && "Shift", key.length === 1 ? key.toUpperCase() : key]
    .filter(Boolean).join(" ");
}

// The first key of a chord such as "G M", and when it was pressed.
let chord = { at: -Infinity };
// True from a key that follows a link until the next page is there.
let isLeaving = false;
// True while a key is played that was pressed before the next case opened by itself.
let isStale = false;
function start(element) {
  isLeaving = run(element);
  if (isLeaving) track(new Promise(done => setTimeout(done, heldMilliseconds))).then(() => { isLeaving = false; });
}

function escape({ target }) {
  const open = target.closest("details[open]") ?? document.querySelector("details.move[open]");
  if (open) open.open = false;
  else if (target.matches(fields)) target.blur();
  open?.querySelector("summary").focus();
}

document.addEventListener("pointerdown", ({ target }) => {
  for (const menu of document.querySelectorAll(":is(#nav, #cases, #bulk, #composer) .move[open]")) menu.open = menu.contains(target);
});

document.addEventListener("keydown", event => {
  if (!event.key || event.defaultPrevented) return;
  const name = nameOf(event), { target } = event, isModified = /^(Ctrl|Alt) /.test(name);
  if (name === "Ctrl K") return event.preventDefault(), openPalette(start);
  const dialog = document.querySelector("dialog.palette[open]");
  if (dialog && name === "Escape") return event.preventDefault(), close(dialog);
  if (document.querySelector("dialog:modal")) return;
  if (name === "Escape") return escape(event);
  if (!isModified && (name.length > 1 || target.matches(fields) || isOff())) return;
  const wanted = performance.now() - chord.at < chordMilliseconds && !isModified ? `${chord.name} ${name}` : name;
  chord = { at: -Infinity };
  const all = commands(), form = target.closest("form");
  const isInReach = ({ element }) => !isModified || !element.form || element.form === form || element.closest("#rings");
  const element = all.find(command => command.key === wanted && isInReach(command))?.element
    ?? (name === "Ctrl Enter" && [...form?.querySelectorAll("button.primary") ?? []].find(button => button.checkVisibility()));
  if (!element && !isModified && all.some(({ key }) => key.startsWith(`${wanted} `))) chord = { name, at: performance.now() };
  if (!element) return;
  event.preventDefault();
  // A key must not act on a case that the user has not chosen, nor on one case after the other while it is held down.
  const actsOnCase = element.closest("main, #about") && !element.dataset.focus;
  if (!(isStale && actsOnCase) && (!event.repeat || "step" in element.dataset)) start(element);
});

// Keys that are pressed while a case or page loads, or while a form is sent, are held and played afterwards. Each
// remembers the address at which it was pressed.
let held = [], isPlaying = false;
const isBusy = () => isLeaving || document.querySelector("main[aria-busy], :is(main, #about) [data-under-way], #bulk[data-under-way]") !== null;

addEventListener("keydown", event => {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (!event.isTrusted || !key || !(isBusy() || held.length)) return;
  const isOurs = ctrlKey || metaKey || altKey ? ["Enter", "k"].includes(key) : key.length === 1 || ["Enter", "Backspace", "Escape"].includes(key);
  const isTyping = event.target.matches(fields) && !held.length && !(ctrlKey || metaKey);
  if (!isOurs || isTyping || document.querySelector("dialog:modal") && !held.length) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  // A second Ctrl Enter in a small form would be played in the composer, and send the reply.
  const isSecond = key === "Enter" && !held.length && event.target.matches(fields) && event.target.closest(".move [data-under-way]");
  if (event.repeat || isSecond || held.length >= heldMax) return;
  held.push({ key, ctrlKey, metaKey, altKey, shiftKey, at: Date.now(), path: location.pathname });
  track(play());
}, true);

async function play() {
  if (isPlaying) return;
  isPlaying = true;
  while (held.length) {
    // Yielding also lets the previous key take effect.
    await new Promise(done => setTimeout(done, isBusy() ? 15 : 0));
    if (Date.now() - held[0]?.at > heldMilliseconds) held = [];
    if (isBusy() || !held.length) continue;
    const path = location.pathname;
    isStale = held[0].path !== path;
    press(held.shift());
    isStale = false;
    // The user has chosen a case that their own key opens.
    if (location.pathname !== path) for (const later of held) later.path = location.pathname;
  }
  isPlaying = false;
}

// Plays a key. The browser does nothing by itself for a made event, so this also types and submits.
function press(key) {
  const target = document.activeElement, isField = target.matches(fields);
  const isLeft = target.dispatchEvent(new KeyboardEvent("keydown", { ...key, bubbles: true, cancelable: true }));
  if (!isLeft || key.ctrlKey || key.metaKey || key.altKey) return;
  if (key.key === "Enter" && target.matches("a, button, summary")) start(target);
  else if (key.key === "Enter" && target.matches("input")) target.form?.requestSubmit();
  else if (isField && key.key === "Backspace") document.execCommand("delete");
  else if (isField) document.execCommand("insertText", false, key.key === "Enter" ? "\n" : key.key);
}

addEventListener("pagehide", () => {
  if (isLeaving && held.length) sessionStorage.setItem("held keys", JSON.stringify(held));
  [held, isLeaving] = [[], false];
});
addEventListener("load", () => {
  held.unshift(...JSON.parse(sessionStorage.getItem("held keys") ?? "[]").map(key => ({ ...key, path: location.pathname })));
  sessionStorage.removeItem("held keys");
  track(play());
});

document.addEventListener("click", ({ target }) => target.closest("[data-show-palette]") && openPalette(start));

document.addEventListener("click", ({ target }) => {
  if (target.closest("[data-show-keys]")) document.querySelector("[data-single-keys]").checked = !isOff();
});
document.addEventListener("change", ({ target }) => {
  if (!target.matches("[data-single-keys]")) return;
  if (target.checked) localStorage.removeItem(offName);
  else localStorage.setItem(offName, "");
});
