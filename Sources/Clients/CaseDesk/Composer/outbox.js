// Holds a reply or a new email back for some seconds, in which the user can undo it. See `SendDelay`. The lines of a live
// chat go the same way without waiting, one after the other.
//
// A message is stored like a draft from the click until the server has answered, and its page holds a lock on it. When
// its time is over, or the user leaves the page, it is released: a mark without content goes to localStorage, which is
// written at once. A later page finishes the messages of a page that is gone. It sends a released one again under the
// same idempotency key, and makes any other a draft again.
import { make, showStrip } from "../Components/strip.js";
import { draftOf, formNamed, keep, putBack, received, renewKey, restored } from "../Frame/drafts.js";
import { addBack, drop, showFiles } from "../Frame/files.js";
import { parse } from "../Frame/morph.js";
import { chatOf, markErrors, opened, refresh, say, show, shownCase, whileUnderWay } from "../Frame/updates.js";
import { collect, gates, isAccepted, isSilence, isWriting, refused, untilAnswered, upload } from "../Frame/sending.js";
import { reader, store, stored, storedNames } from "../Frame/storage.js";
import { visit } from "../Frame/visits.js";
import { formatted } from "../Editor/rich-text.js";
import { nextCase } from "../Inbox/list.js";
import { wordsFor } from "./macros.js";
import { fetchWhole } from "../Frame/pending.js";

// Browsers let at most 64 KiB of requests outlive a page.
const keepAliveBytesMax = 60_000;
// The cluster remembers an idempotency key for 24 hours. An older message could be sent twice.
const repeatMillisecondsMax = 23 * 3_600_000;
// A check that takes longer is skipped: sending finds the same refusals.
const checkMilliseconds = 3000;
// The stream brings a chat's line back well within this time, unless it is lost.
const echoMilliseconds = 1000;

// This page's messages that the server has not answered yet.
const held = new Set();

const markOf = message => `released ${reader} ${message.name}`;
const hasFiles = sent => sent.files.length + sent.pictures.length > 0;
const canOutlive = message => message.body && message.body.length <= keepAliveBytesMax;
const withLock = (name, work) => navigator.locks ? navigator.locks.request(`${reader} ${name}`, work) : work();
const save = ({ name, target, body, draft, words, place, attached }) => store(name, JSON.stringify({ name, target, body, draft, words, place, attached }));

async function discard(message) {
  held.delete(message);
  await store(message.name, null);
  localStorage.removeItem(markOf(message));
}

function post(message, options) {
  if (!localStorage.getItem(markOf(message))) localStorage.setItem(markOf(message), Date.now());
  return fetchWhole(message.target, { method: "POST", body: new URLSearchParams(message.body), headers: shownCase("case"), ...options });
}

function messageOf(sent, words, choose) {
  const { form } = sent, { case: id } = form.dataset;
  return {
    name: `outbox ${sent.body.get("key")}`, target: sent.target, draft: draftOf(form), words, sent, choose,
    attached: [sent.chosen.place, sent.files],
    place: id ? `/desk/${form.elements.view.value}/${id}` : sent.target,
    // A message with files is complete only when they are uploaded.
    body: hasFiles(sent) ? "" : String(sent.body),
  };
}

// Takes a chat's line out of the form, which is ready for the next one at once.
function sendLine(form, button, words) {
  const sent = collect(form, button);
  sent.body.set("only", "receipt");
  const message = messageOf(sent, words, () => {}), earlier = waitFor(message.target), line = showPendingLine(sent.body.get("text"));
  held.add(message);
  message.done = withLock(message.name, async () => {
    const refusal = await earlier ? await untilAnswered(() => upload(sent)) : {};
    if (!refusal && hasFiles(sent)) await save(Object.assign(message, { body: String(sent.body) }));
    const isSent = refusal ? await giveBack(message, refusal.answer && refusal) : await deliver(message);
    // `chat.js` removes the pending line when the stored one arrives.
    if (isSent) setTimeout(() => line.isConnected && refresh("case").then(() => line.remove()), echoMilliseconds);
    else line.remove();
    return isSent;
  });
  save(message);
  clear(sent, true);
  delete form.dataset.underWay;
  say();
  form.elements.text.focus();
}

function showPendingLine(text) {
  const line = make("li", { className: "entry line us" }, formatted(text, "text")), log = document.querySelector(".log");
  if (!log.querySelector("#pending")) log.prepend(make("ol", { className: "entries", id: "pending" }));
  log.querySelector("#pending").append(line);
  log.scrollTop = 0;
  return line;
}

// Takes the form's text out of it, and sends it when the time for undo is over.
function hold(form, button, { delay, ...words }) {
  const sent = collect(form, button), choice = Promise.withResolvers(), { case: id } = form.dataset;
  if (id) sent.body.set("only", "case");
  const message = messageOf(sent, { ...words, ...wordsFor(sent) }, choice.resolve), earlier = waitFor(message.target);
  for (const other of held) other.choose("send");
  held.add(message);
  // "Send and keep open" says that there is more to do here.
  const movesOn = id && button?.value !== "keep-open";
  message.done = withLock(message.name, async () => {
    const result = await earlier ? await prepare(message) : { isStopped: true };
    // The form is empty until the text is back, and an update must not take it for an unused one.
    const isRefused = result && !(result.answer && isAccepted(result));
    if (isRefused) await giveBack(message, result.answer && result);
    delete form.dataset.underWay;
    if (isRefused) return false;
    const strip = countDown(message, Number(delay)), row = document.getElementById(`case-${id}`);
    const bubble = id && !movesOn && form.isConnected ? showPending(message) : null;
    row?.setAttribute("data-sending", "");
    if (result) say();
    if (result && movesOn && opened(document).case === id) visit(nextCase());
    const isUndone = await choice.promise === "undo";
    for (const button of strip.querySelectorAll("button")) button.remove();
    if (isUndone) strip.remove();
    const isSent = isUndone ? await giveBack(message) : await deliver(message);
    strip.remove();
    bubble?.remove();
    row?.removeAttribute("data-sending");
    return isSent;
  });
  save(message);
  clear(sent, id);
  if (movesOn) document.activeElement.blur();
  else form.elements.text.focus();
}

function clear({ form, texts, text, chosen, files }, isReply) {
  form.dataset.underWay = "";
  markErrors(form);
  renewKey(form);
  drop(chosen, files);
  received(form, text);
  // A new email stays in sight, dimmed, until its case opens.
  form.inert = !isReply;
  if (!isReply) return;
  for (const [field] of texts) field.value = field.defaultValue;
  keep(form);
  form.dispatchEvent(new Event("draft:filled", { bubbles: true }));
}

// Uploads the files, and asks the server whether it would refuse the message. Returns nothing if no node responds.
async function prepare(message) {
  const { sent } = message, refusal = await untilAnswered(() => upload(sent));
  if (refusal) return refusal;
  message.body = String(sent.body);
  save(message);
  try {
    const body = new URLSearchParams(`${message.body}&check=yes`);
    const answer = await fetchWhole(message.target, { method: "POST", body, signal: AbortSignal.timeout(checkMilliseconds) });
    if (!isSilence(answer)) return { answer, page: parse(answer.text) };
  } catch {
    // Sending is retried until a node responds.
  }
}

function countDown({ words, choose }, seconds) {
  const end = Date.now() + seconds * 1000, left = make("span", { className: "number", ariaHidden: "true" }, seconds);
  const undo = make("button", { title: `${words.undo} (Z)`, onclick: () => choose("undo") }, words.undo, left);
  const now = make("button", { className: "icon bare", title: words.now, ariaLabel: words.now, onclick: () => choose("send") },
    make("i", { className: "i i-move" }));
  undo.dataset.key = "Z";
  now.dataset.command = "";
  const timer = setInterval(() => {
    left.textContent = Math.ceil((end - Date.now()) / 1000);
    if (Date.now() < end && undo.isConnected) return;
    clearInterval(timer);
    choose("send");
  }, 250);
  return showStrip(make("div", { className: "strip", id: "undo", role: "status" }, make("span", {}, words.sent), now, undo));
}

// Shows the reply below the conversation while it waits, so that the user can read what they might undo.
function showPending({ words, draft }) {
  const entry = make("li", { className: "entry us" }, make("span"), make("header", {}, words.pending), formatted(draft.values.text, "text"));
  const list = make("ol", { className: "entries", id: "pending" }, entry), log = document.querySelector(".log");
  log.prepend(list);
  log.scrollTop = 0;
  return list;
}

async function deliver(message) {
  let wasSilent = false;
  const result = await untilAnswered(() => post(message), () => { wasSilent = true; });
  if (wasSilent) say();
  if (!isAccepted(result)) return giveBack(message, result);
  document.dispatchEvent(new CustomEvent("form:accepted", { detail: result.page }));
  await discard(message);
  if (formNamed(message.target)?.inert) visit(result.answer.url);
  else if (opened(result.page).case && opened(result.page).case === opened(document).case) await whileUnderWay(() => show(result.page));
  return true;
}

// Makes the message a draft again, and leads the user to it. `refusal` is the server's response, if it has refused.
async function giveBack(message, refusal) {
  // Stop a page that is left meanwhile from sending it.
  held.delete(message);
  await putBack(message.target, message.draft);
  addBack(...message.attached);
  await discard(message);
  // Don't take the keyboard away from another text, or the page from a user who has just chosen it.
  const isBusy = !formNamed(message.target) && (!message.sent || isWriting() && document.activeElement.value);
  if (refusal && isBusy) warn(message.words.refused, message, refusal);
  else await open(message, refusal);
  return false;
}

function warn(text, message, refusal) {
  const onclick = () => {
    strip.remove();
    open(message, refusal);
  };
  const strip = showStrip(make("div", { className: "strip", role: "alert" }, make("span", {}, text), make("button", { onclick }, message.words.open)));
}

async function open({ target, place }, refusal) {
  const isAway = !formNamed(target);
  if (isAway) await visit(place);
  await restored();
  const form = formNamed(target);
  if (!form) return;
  form.inert = false;
  showFiles();
  form.elements.text.focus();
  if (refusal) refused(form, refusal);
  if (refusal && isAway) refresh("case");
}

// Sends the held messages that `target`, a form's address, must not overtake. Returns false if one was not sent.
async function waitFor(target) {
  const caseOf = address => address.match(/^\/cases\/\w+/)?.[0];
  const earlier = [...held].filter(message => target === "/signout" || caseOf(target) && caseOf(target) === caseOf(message.target));
  for (const message of earlier) message.choose("send");
  return (await Promise.all(earlier.map(message => message.done))).every(Boolean);
}
gates.push(waitFor);

document.addEventListener("submit", async event => {
  const { target: form, submitter } = event, delay = form.querySelector("[data-delay]");
  if (form.getAttribute("action") === "/signout" && held.size) {
    event.preventDefault();
    if (await waitFor("/signout")) form.submit();
  } else if (chatOf(form) && submitter?.value === "send" && form.elements.kind.value === "reply") {
    event.preventDefault();
    if (!("underWay" in form.dataset)) sendLine(form, submitter, { ...chatOf(form).dataset });
  } else if (delay && form.elements.kind?.value !== "note" && !submitter?.value.startsWith("later")) {
    event.preventDefault();
    if (!("underWay" in form.dataset)) hold(form, submitter, delay.dataset);
  }
}, true);

function leave() {
  for (const message of [...held].filter(canOutlive)) {
    message.choose("send");
    // Leaving cancels a request that is under way, so this repeats it. The next page learns the outcome.
    post(message, { keepalive: true, redirect: "manual" }).catch(() => {});
  }
}
addEventListener("pagehide", leave);
// A phone freezes a tab in the background, and may then discard it.
document.addEventListener("freeze", leave);
addEventListener("beforeunload", event => { if (![...held].every(canOutlive)) event.preventDefault(); });

async function finish(name) {
  const message = JSON.parse(await stored(name) || "null");
  if (!message) return;
  const releasedAt = Number(localStorage.getItem(markOf(message)));
  if (Date.now() - releasedAt < repeatMillisecondsMax) return deliver(message);
  await putBack(message.target, message.draft);
  addBack(...message.attached);
  await discard(message);
  warn(releasedAt ? message.words.unsure : message.words.refused, message);
}
if (reader) storedNames().then(names => {
  for (const name of names) if (name.startsWith("outbox ")) withLock(name, () => finish(name));
});
