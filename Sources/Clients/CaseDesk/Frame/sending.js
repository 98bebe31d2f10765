// Submits forms, and retries until a node responds. The idempotency key makes retries safe. Typed text is cleared only
// after the server has confirmed it.
import { drop, filesOf } from "./files.js";
import { composer, keep, received, renewKey, textOf } from "./drafts.js";
import { parse, pause, say, show, whileUnderWay } from "./regions.js";
import { arrive, visit } from "./visits.js";

const { unanswered } = document.documentElement.dataset;

const texts = "textarea, input:not([type=hidden], [type=radio], [type=checkbox])";
const isWriting = () => document.activeElement?.matches(texts);

async function send(form, button) {
  const body = new URLSearchParams(new FormData(form, button));
  body.delete("other");
  body.set("seen", form.dataset.seen ?? "");
  const sent = { form, body, target: button?.getAttribute("formaction") ?? form.getAttribute("action"), text: textOf(form) };
  sent.texts = [...form.querySelectorAll(texts)].map(field => [field, field.value]);
  sent.chosen = filesOf(form);
  sent.files = [...sent.chosen];
  for (const name of ["text", "message"]) {
    if (body.get(name)?.trim() === "" && sent.files.length) body.set(name, sent.files.map(file => file.name).join(", "));
  }
  keep(form, true);
  form.dataset.underWay = "";
  // Keep the focus in a text field, so that further typing starts the next message instead of triggering shortcuts.
  if (!isWriting()) form.querySelector(texts)?.focus();
  const buttons = [...document.querySelectorAll("button")].filter(button => button.form === form);
  for (const button of buttons) button.disabled = true;
  await whileUnderWay(() => deliver(sent, buttons));
}

// Uploads the files that have no upload token yet, then sends the form. If the server refuses an upload, returns that
// response and does not send the form.
async function post({ target, body, files }) {
  const tokens = body.get("files")?.split(" ") ?? [];
  for (const file of files.slice(tokens.length)) {
    say(`↑ ${file.name}`);
    const query = `case=${target.split("/")[2] ?? ""}&key=${body.get("key")}&name=${encodeURIComponent(file.name)}`;
    // Read the file before uploading it. If the user has moved the file, `fetch` would fail as if the node were down.
    const bytes = await file.arrayBuffer().catch(() => null);
    if (!bytes) return new Response("<h1>The file can't be read. Choose it again.</h1>", { status: 400 });
    const answer = await fetch(`/files?${query}`, { method: "POST", body: bytes });
    if (!answer.ok || answer.redirected) return answer;
    tokens.push(await answer.text());
    body.set("files", tokens.join(" "));
  }
  return fetch(target, { method: "POST", body });
}

async function deliver(sent, buttons) {
  const fields = sent.texts.map(([field]) => field);
  let answer;
  while (!answer) {
    try {
      const found = await post(sent);
      if (found.status !== 503) answer = found;
    } catch {
      // The node is unreachable. Retry below.
    }
    if (answer) break;
    say(unanswered);
    for (const field of fields) field.readOnly = true;
    await pause(1000);
  }
  const text = await answer.text();
  for (const field of fields) field.readOnly = false;
  for (const button of buttons) button.disabled = false;
  delete sent.form.dataset.underWay;
  if (answer.status < 500) renewKey(sent.form);
  const isSignIn = new URL(answer.url, location).pathname.endsWith("/signin");
  if (answer.ok && !isSignIn) accepted(sent, answer, parse(text));
  else refused(sent, answer, parse(text));
}

const isHere = page => {
  const [now, next] = [document, page].map(page => page.querySelector("#moves")?.dataset.case);
  return now !== undefined && now === next;
};

function accepted({ form, body, text, texts, chosen, files }, answer, page) {
  drop(chosen, files);
  const field = form.contains(document.activeElement) && document.activeElement.name;
  // The user may have switched between reply and note meanwhile, which moved the sent text aside.
  const isAside = body.has("kind") && form.elements.kind.value !== body.get("kind");
  if (isAside) form.elements.other.value = "";
  for (const [field, value] of isAside ? [] : texts) {
    const isLonger = field.matches("textarea") && field.value.startsWith(value);
    field.value = isLonger ? field.value.slice(value.length) : field.defaultValue;
  }
  received(form, text);
  keep(form);
  if (!form.isConnected) return;
  if (isHere(page)) {
    say();
    show(page, form);
    if (field) writeOn(form, field);
  } else if (answer.redirected) {
    visit(answer.url);
  } else {
    document.body.replaceWith(page.body);
    arrive(document);
  }
}

// Restores the focus to the field in which the user was typing, or to the composer if that field is gone.
function writeOn(form, name) {
  if (isWriting()) return;
  const next = [...document.forms].find(other => other.getAttribute("action") === form.getAttribute("action"));
  const field = next?.elements[name];
  (field?.offsetParent ? field : composer()?.elements.text)?.focus();
}

// Copies the errors beside the fields of the server's form into the one on screen, which keeps its text and files.
// Returns true if there were any.
function markFields(form, page) {
  for (const error of form.querySelectorAll(".field > [role=alert]")) error.remove();
  for (const field of form.querySelectorAll("[aria-invalid]")) field.removeAttribute("aria-invalid");
  const wrong = [...page.getElementById(form.getAttribute("id"))?.querySelectorAll(".field [aria-invalid]") ?? []];
  for (const fresh of wrong.toReversed()) {
    const field = form.elements[fresh.name], error = fresh.closest(".field").querySelector("[role=alert]");
    if (!field) continue;
    for (const name of ["aria-invalid", "aria-describedby"]) field.setAttribute(name, fresh.getAttribute(name));
    field.closest(".field > *").after(error.cloneNode(true));
    field.focus();
  }
  return wrong.length > 0;
}

function refused({ form }, answer, page) {
  const isBesideField = markFields(form, page);
  const notice = page.querySelector("#notice") ?? page.querySelector("[role=alert]:not([hidden])");
  const { version } = page.querySelector("#moves")?.dataset ?? {};
  const told = [...page.querySelectorAll("h1, h1 + p")].map(part => part.textContent).join(" ");
  const words = notice ? [...notice.childNodes] : [told || answer.status];
  if (isHere(page)) show(page);
  // Sending failed after the user had opened another case. Add a link to the original case to the error message.
  if (!form.isConnected) words.unshift(link(form, page));
  // The error message lists the changes that the user had missed. Update the form's case version, so that a second
  // submission is not rejected for the same changes.
  if (version && form.elements.version) form.elements.version.value = form.dataset.seen = version;
  keep(form);
  say(...isBesideField ? [] : words);
}

function link(form, page) {
  const link = document.createElement("a");
  link.href = `/desk/${form.elements.view.value}/${form.dataset.case}`;
  link.textContent = `${page.querySelector("#title")?.textContent ?? form.dataset.case}: `;
  return link;
}

// This script submits only forms that contain typed text or act on a case. The browser submits the others, such as
// "Sign out".
const isOurs = form => form.matches("[data-live]") || ("begun" in form.dataset) || filesOf(form).length;

document.addEventListener("submit", event => {
  if (!isOurs(event.target) || event.defaultPrevented) return;
  event.preventDefault();
  if (!("underWay" in event.target.dataset)) send(event.target, event.submitter);
});

// An answered case is resolved with one click. If the user has typed a text or chosen files, the form opens instead,
// and shows what will be sent.
document.addEventListener("click", event => {
  const form = event.target.closest("details:not([open]) > [data-at-once]")?.nextElementSibling;
  const { text, other } = composer()?.elements ?? {};
  if (!form || "begun" in form.dataset || text?.value || other?.value || filesOf(form).length) return;
  event.preventDefault();
  form.requestSubmit();
});
