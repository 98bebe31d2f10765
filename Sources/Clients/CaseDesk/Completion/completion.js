// Offers known customers while the user types in a field with `data-complete`, and teammates after an @ in a note. See
// `Completion` and `MentionRoutes`.
//
// No customer is chosen until the user goes to it, so Enter and Tab never replace a typed address with a similar one.
import { command, selectBack } from "../Editor/caret.js";
import { fetchWhole } from "../Frame/pending.js";

const waitMilliseconds = 150, lettersMin = 2, lettersMax = 80;
let timer, asking;

const list = () => document.querySelector("#known");
// A list of addresses completes its last one.
const startOf = field => field.dataset.complete === "list" ? field.value.search(/[^,;]*$/) : 0;
const isComposer = field => field.matches?.("#composer rich-text > :is(textarea, [role=textbox])");
// An editor's `input` events come from its textarea, but the user is in its area.
const shownFor = field => isComposer(field) ? field.parentElement.area : field;
const completes = field => field.dataset?.complete || isComposer(field);
// Returns the letters between an @ and the cursor of a note. As on the server, an email address has none.
const mentionIn = field => field.form.elements.kind.value !== "note" ? undefined
  : /(?:^|[\s([{<"',;:*“‘])@([\p{L}\d_.+-]*)$/u.exec(field.parentElement.typed.slice(-lettersMax))?.[1];

// Returns the address of the options for what the user has typed, if there can be any.
function sourceOf(field) {
  const q = isComposer(field) ? mentionIn(field) : field.value.slice(startOf(field)).trim();
  if (isComposer(field)) return q !== undefined && `/cases/${field.form.dataset.case}/mentionable?${new URLSearchParams({ q })}`;
  return q.length >= lettersMin && `/completions?${new URLSearchParams({ q, for: field.dataset.complete })}`;
}

function select(field, chosen) {
  for (const option of list().children) option.ariaSelected = option === chosen || null;
  field.setAttribute("aria-activedescendant", chosen.id);
  chosen.scrollIntoView({ block: "nearest" });
}

function close() {
  clearTimeout(timer);
  asking?.abort();
  for (const name of ["aria-activedescendant", "aria-controls"]) list()?.previousSibling.removeAttribute(name);
  list()?.remove();
}

async function ask(field) {
  const source = sourceOf(field);
  if (!source) return close();
  try {
    const { signal } = asking = new AbortController();
    const answer = await fetchWhole(source, { signal });
    const markup = answer.ok && !answer.redirected ? answer.text : "";
    close();
    if (!markup || field !== document.activeElement) return;
    field.insertAdjacentHTML("afterend", markup);
    field.setAttribute("aria-controls", "known");
    if (isComposer(field)) select(field, list().firstChild);
  } catch {
    // The user has typed on, or no node responds. The field works without options.
  }
}

function mention(field, text) {
  const typed = mentionIn(field);
  close();
  // The cursor may have moved away.
  if (typed === undefined) return;
  selectBack(field, typed.length + 1);
  command("insertText", text);
}

// Puts a known customer in place of a case's. A caller who gets an address keeps the number that they called from.
function replaceCustomer(field, { address, name, phone }) {
  const fields = field.form.elements;
  const keepsPhone = address && !fields["was-address"].value && fields.phone.value;
  field.value = address;
  // An unverified visitor can read their case, and must not learn a customer's name and number from it.
  if (!("unverified" in field.dataset)) [fields.name.value, fields.phone.value] = [name, keepsPhone || phone];
  field.dispatchEvent(new Event("input", { bubbles: true }));
  close();
}

function choose(field, { dataset }) {
  if (dataset.mention) return mention(field, dataset.mention);
  if (field.dataset.complete === "customer") return replaceCustomer(field, dataset);
  const start = startOf(field), { complete } = field.dataset;
  field.value = complete === "list" ? `${field.value.slice(0, start)}${start ? " " : ""}${dataset.address}, ` : dataset[complete];
  // A new case takes the customer's other details too, unless the user has typed them.
  for (const other of field.form.querySelectorAll("[data-complete]")) other.value ||= complete !== "list" && dataset[other.dataset.complete] || "";
  field.dispatchEvent(new Event("input", { bubbles: true }));
  close();
}

document.addEventListener("input", event => {
  const target = shownFor(event.target);
  if (!completes(target)) return;
  if (isComposer(target) && !sourceOf(target)) return close();
  clearTimeout(timer);
  asking?.abort();
  // The options stay until the next ones come, but they were chosen for the earlier text.
  list()?.querySelector("[aria-selected]")?.removeAttribute("aria-selected");
  // Enter right after the last letter must still find the teammate.
  const typed = isComposer(target) && `@${mentionIn(target).toLowerCase()}`;
  const next = typed && [...list()?.children ?? []].find(option => option.dataset.mention?.startsWith(typed));
  if (next) select(target, next);
  timer = setTimeout(ask, waitMilliseconds, target);
});
document.addEventListener("focusout", ({ target, relatedTarget }) => completes(target) && !target.closest("rich-text")?.contains(relatedTarget) && close());
document.addEventListener("mousedown", event => event.target.closest("#known") && event.preventDefault());
document.addEventListener("click", ({ target }) => target.closest("#known li") && choose(list().previousSibling, target.closest("li")));

// This comes before the composer's and the page's own keys.
addEventListener("keydown", event => {
  if (!list()) return;
  const { key, target } = event, all = [...list().children], now = all.findIndex(option => option.ariaSelected);
  if (key === "Escape") close();
  else if (key === "ArrowDown") select(target, all[(now + 1) % all.length]);
  else if (key === "ArrowUp") select(target, all.at(Math.max(now, 0) - 1));
  else if (now >= 0 && !event.ctrlKey && !event.metaKey && (key === "Enter" || key === "Tab")) choose(target, all[now]);
  else return;
  event.preventDefault();
  event.stopImmediatePropagation();
}, true);
