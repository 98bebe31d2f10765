// Makes the composer of a live chat work as a chat's does. See `Composer.chat` and `VisitorStatus`.
import { composer } from "../Frame/drafts.js";
import { filesOf } from "../Frame/files.js";
import { chatOf, opened } from "../Frame/updates.js";
import { fetchWhole } from "../Frame/pending.js";

// The sender of a typing hint repeats it, and its receiver shows it a little longer.
const hintMilliseconds = 3000, typingMilliseconds = 5000;

const isReply = field => field.name === "text" && field.form === composer() && field.form.elements.kind.value === "reply";
const isLine = field => chatOf(document) && isReply(field);

// Enter sends, and Shift Enter breaks the line. The list of saved replies has had the key before.
document.addEventListener("keydown", event => {
  const { key, target, shiftKey, ctrlKey, metaKey, altKey } = event;
  if (key !== "Enter" || ctrlKey || metaKey || altKey || event.defaultPrevented || !isLine(target)) return;
  event.preventDefault();
  // In a list, the new line is the next item.
  if (shiftKey) return document.execCommand("insertParagraph");
  if (target.value.trim() || filesOf(target.form).length) target.form.requestSubmit(target.form.querySelector("[value=send]"));
});

// An internal note gives no hint, because the visitor would wait for it. Outside a chat, only colleagues who view the
// case need one.
let hinted = {};
document.addEventListener("input", ({ target }) => {
  const { case: id } = opened(document), at = performance.now();
  if (!chatOf(document) && !document.querySelector("#readers > *")) return;
  if (!isReply(target) || !target.value || hinted.id === id && at - hinted.at < hintMilliseconds) return;
  hinted = { id, at };
  // A hint may be lost.
  fetchWhole(`/cases/${id}/typing`, { method: "POST", body: new URLSearchParams() }).catch(() => {});
});
document.addEventListener("submit", () => { hinted = {}; }, true);

let typingTimer;
const showTyping = isTyping => document.querySelector("main")?.toggleAttribute("data-typing", isTyping);
document.addEventListener("chat:typing", () => {
  clearTimeout(typingTimer);
  showTyping(true);
  typingTimer = setTimeout(showTyping, typingMilliseconds, false);
});

const numbers = by => [...document.querySelectorAll("#log > .line")].filter(line => line.dataset.by === by).map(line => Number(line.dataset.number));
let latest = 0;
document.addEventListener("page:received", () => { latest = Number([...document.querySelectorAll("#log > .line")].at(-1)?.dataset.number ?? 0); });
document.addEventListener("page:updated", () => {
  const countNew = by => numbers(by).filter(number => number > latest).length;
  if (countNew("")) showTyping(false);
  // The stream may bring an own line before its response does.
  for (const line of [...document.querySelectorAll("#pending > .line")].slice(0, countNew(document.documentElement.dataset.reader))) line.remove();
  takeFocus();
});

// An agent who opens their chat goes on typing, and those keys must not run commands. The keys that step through the
// list leave the focus alone.
let wantsFocus = true;
document.addEventListener("click", ({ target, isTrusted }) => {
  wantsFocus = Boolean(target.closest("#rings :is(a, form:not([data-stays])), #do-accept") || isTrusted && target.closest("#cases li"));
}, true);
function takeFocus() {
  if (!wantsFocus || chatOf(document)?.dataset.chat !== "own") return;
  wantsFocus = false;
  if (!document.activeElement.matches("input, textarea, [contenteditable], dialog *")) composer().elements.text.focus();
}
document.addEventListener("case:shown", takeFocus);
takeFocus();
