// The questions below the conversation: the email address, whether the solution or the AI agent's answer works, the rating,
// and whether to end the chat.
import { box, complain } from "./composer.js";
import { insist, makeKey } from "./requests.js";
import { outlivesPage, read, write } from "./storage.js";
import { find, appendNote, scrollToEnd, texts } from "./thread.js";

const contact = find("#contact"), address = find("#address"), question = find("#question"), rating = find("#rating");
const helped = find("#helped"), ending = find("#ending"), end = find("#end");
const usualReason = contact.querySelector("small").textContent;
// The visitor's own choice to show or hide the question for the address.
let wantsContact;
// The cards that were answered since the last state. They stay hidden until the next one.
const answered = new Set();

export function rejectAddress(text) {
  find("#address-error").textContent = text;
  address.setAttribute("aria-invalid", Boolean(text));
  if (text) address.focus();
}

// Returns the name and the address for the first line, or null if the address has a mistake or is missing.
export function contactDetails() {
  if (contact.hidden) return {};
  rejectAddress(address.validity.valid ? "" : texts.badAddress);
  return !address.validity.valid ? null : { name: find("#name").value.trim(), address: address.value };
}

let shown = {};
// `state` is the stream's latest, if any.
export function showCards(now = shown) {
  if (now.state !== shown.state) answered.clear();
  const { hasChat, state, isSigned, hasReply, isWithAI, hasOffer } = shown = now, may = action => Boolean(state?.actions.includes(action));
  // A suspended chat has no state until it is restored.
  const chat = read("chat"), canAddAddress = chat?.suspended ? !chat.hasAddress : may("reply") && !state.hasAddress;
  const lacksAddress = hasChat ? canAddAddress && !answered.has(contact) : !isSigned;
  const asks = address.value || (!isWithAI && (hasChat ? !hasReply || !outlivesPage() : !texts.repliesNow));
  find("#fleeting").hidden = outlivesPage();
  // With nobody there, a reply can only come by email.
  address.required = lacksAddress && !hasChat && !isWithAI && !texts.repliesNow && Boolean(texts.sendsEmail);
  contact.querySelector("small").textContent = address.required ? texts.needsAddress : usualReason;
  find("#by-email").hidden = !lacksAddress || address.required;
  end.hidden = !hasChat;
  if (!hasChat) ending.hidden = true;
  find("#last-chance").hidden = !lacksAddress;
  for (const [card, isShown] of [
    [contact, address.required || lacksAddress && (wantsContact ?? asks)], [rating, may("rate")],
    // A visitor who reads an article for minutes can still say that it helped, until they write again or a person replies.
    [question, may("reject_solution") && !isWithAI], [helped, may("accept_solution") && hasOffer && !hasReply],
  ]) {
    const hides = !isShown || answered.has(card);
    if (hides && card.contains(document.activeElement)) box.focus();
    card.hidden = hides;
  }
  find("#by-email").setAttribute("aria-expanded", !contact.hidden);
}

// Posts a card's fields until the outcome is known. Returns the error, if any.
async function submit(card, path, button) {
  if (card.ariaBusy) return;
  card.ariaBusy = true;
  const fields = { ...Object.fromEntries(new FormData(card)), key: makeKey() }, before = shown.state;
  if (button?.name) fields[button.name] = button.value;
  const result = await insist(path, read("chat")?.token, fields);
  card.ariaBusy = null;
  if (result.status === 200 && shown.state === before) answered.add(card);
  showCards();
  return result;
}

find("#by-email").onclick = () => {
  wantsContact = contact.hidden;
  showCards();
  scrollToEnd();
  if (wantsContact) address.focus();
};

// `endChat` returns once the outcome is known.
export function startEnding(endChat) {
  const ask = asks => {
    ending.hidden = !asks;
    end.ariaExpanded = asks;
    (asks ? ending.querySelector("[type=reset]") : box).focus();
    scrollToEnd();
  };
  end.onclick = () => ask(ending.hidden);
  ending.onreset = () => ask(false);
  ending.onsubmit = async event => {
    event.preventDefault();
    if (ending.ariaBusy) return;
    ending.ariaBusy = true;
    await endChat();
    ending.ariaBusy = null;
  };
}

contact.onsubmit = async event => {
  event.preventDefault();
  if (!shown.hasChat) return contactDetails() && box.focus();
  if (!address.value || address.validity.typeMismatch) return rejectAddress(texts.badAddress);
  const result = await submit(contact, "address");
  rejectAddress(result?.error ?? "");
  if (result?.status !== 200) return;
  if (read("chat")) write("chat", { ...read("chat"), hasAddress: true });
  appendNote(texts.willEmail.replace("{}", () => address.value));
};

question.onsubmit = helped.onsubmit = async event => {
  event.preventDefault();
  const { submitter, target } = event;
  // A case that is reopened can't be rated, so a chosen face goes first.
  await sendChosenRating();
  const result = await submit(target, "answer", submitter);
  complain(result?.error);
  if (result?.status === 200 && submitter?.value === "no") appendNote(texts.whatIsWrong);
};

async function sendRating() {
  const result = await submit(rating, "rating");
  complain(result?.error);
  if (result?.status !== 200) return;
  rating.reset();
  appendNote(texts.thanks);
}
rating.onsubmit = event => { event.preventDefault(); sendRating(); };

// The chat asks only once, so a chosen face waits for its comment, but no longer than until the visitor moves on.
function sendChosenRating() {
  if (rating.hidden || !rating.elements.rating.value) return;
  // Hiding a card that has the focus would take the focus back from the site.
  if (rating.contains(document.activeElement)) document.activeElement.blur();
  return sendRating();
}
for (const [target, type] of [[box, "input"], [find("#close"), "click"], [window, "blur"]]) target.addEventListener(type, sendChosenRating);
