// The composer's tools: saved replies at the cursor, chips for typed recipients, and the menu beside "Send". See
// `EditingTools`.
import { make } from "../Components/strip.js";
import { composer, isBegun } from "../Frame/drafts.js";
import { filesOf } from "../Frame/files.js";
import { chatOf, say } from "../Frame/updates.js";
import { addSteps, labelsOf } from "./macros.js";
import { fetchWhole } from "../Frame/pending.js";

// The number of characters of a saved reply that its line in the list has.
const excerptMax = 120;

const editor = () => document.querySelector("form.editor");
const richText = () => editor().querySelector("rich-text");
const isText = element => element.name === "text" && element.form === editor();
const changed = field => field.dispatchEvent(new Event("input", { bubbles: true }));

// Saved replies. While the list is open, the cursor's line from `search.start` on filters it, and is then replaced.
let search = null;
const options = () => [...document.querySelectorAll("#saved [role=option]:not([hidden])")];

// Returns a saved reply's HTML with the customer's present name. Without a name, the space before it goes too.
function htmlOf(option) {
  // A new case has no number yet, so the cluster fills it in.
  const { customer, firstName, number = "{number}" } = editor().querySelector("#ways").dataset;
  const values = { customer, first_name: firstName, number, agent: option.closest("#saved").dataset.agent };
  return option.dataset.html.replace(/( ?)\{(customer|first_name|number|agent)\}/g,
    (_, space, name) => values[name] ? space + values[name].replace(/[&<>"]/g, mark => `&#${mark.charCodeAt(0)};`) : "");
}

// The server's HTML has no other tags or references than these.
const references = { amp: "&", lt: "<", gt: ">", quot: '"' };
const textOf = option => htmlOf(option).replace(/<(br|\/(p|li|h\d|pre))>/g, " ").replace(/<[^>]*>/g, "")
  .replace(/&(?:#(\d+)|(\w+));/g, (_, code, name) => references[name] ?? String.fromCharCode(code)).trim();

// A new case's name is only typed so far, so the server is asked how to greet it. Without an answer the greeting has no name.
async function greet(form) {
  if (!form.matches(".start")) return;
  const body = new URLSearchParams({ name: form.elements.name.value });
  const answer = await fetchWhole("/greeting", { method: "POST", body }).catch(() => null);
  const names = new DOMParser().parseFromString(answer?.text ?? "", "text/html").querySelector("[data-first-name]")?.dataset;
  Object.assign(form.querySelector("#ways").dataset, { customer: "", firstName: "" }, names);
  showExcerpts(form);
}

function showExcerpts(form) {
  for (const option of form.querySelectorAll("#saved li")) {
    const excerpt = [...labelsOf(option.dataset.steps), textOf(option)].filter(Boolean).join(" · ").slice(0, excerptMax);
    option.replaceChildren(option.firstChild, make("small", { className: "cut" }, excerpt));
  }
}

function select(field, chosen) {
  for (const option of options()) option.ariaSelected = option === chosen;
  field.setAttribute("aria-activedescendant", chosen.id);
  chosen.scrollIntoView({ block: "nearest" });
}

function closeReplies() {
  if (!search) return;
  for (const name of ["aria-activedescendant", "aria-controls"]) search.field.removeAttribute(name);
  search.list.hidden = true;
  search = null;
}

function openReplies(start) {
  const field = richText().area;
  search = { field, start, list: field.form.querySelector("#saved") };
  search.list.hidden = false;
  if (!search.list.querySelector("ul")) return;
  field.setAttribute("aria-controls", "saved-list");
  showExcerpts(field.form);
  search.greeted = greet(field.form);
  filterReplies();
}

// A long list arrives after the case, and may find its place open already.
document.addEventListener("page:updated", () => search && !search.field.hasAttribute("aria-controls") && openReplies(search.start));

function filterReplies() {
  const line = richText().typed, { field, start, list, isSlash = line[start] === "/" } = search;
  const typed = line.slice(start), words = typed.replace(/^\//, "").toLowerCase();
  search.isSlash = isSlash;
  // A slash before a space, or before words that no reply has, is ordinary text.
  if (line.length < start || isSlash && !typed || /^\s/.test(words)) return closeReplies();
  const isNamed = option => option.firstChild.textContent.toLowerCase().includes(words);
  // A macro's steps go with a reply, so a note is offered none.
  const isNote = field.form.elements.kind?.value === "note";
  for (const option of list.querySelectorAll("li")) {
    option.hidden = isNote && option.dataset.steps !== "" || !isNamed(option) && !textOf(option).toLowerCase().includes(words);
  }
  if (!options().length) return closeReplies();
  select(field, options().find(isNamed) ?? options()[0]);
}

async function useReply(option) {
  const { start, greeted } = search;
  closeReplies();
  await greeted;
  put(option, Math.max(0, richText().typed.length - start));
}

// Replaces `count` characters before the cursor with a saved reply, and adds its steps.
function put(option, count) {
  richText().insert(htmlOf(option), count);
  if (option.dataset.steps) addSteps(editor(), option.dataset.steps);
}

// The palette's command for a macro.
document.addEventListener("click", ({ target: { dataset: { macro } } }) => {
  if (!macro) return;
  composer().querySelector("#as-reply").click();
  put(document.getElementById(macro), 0);
});

// Returns true if the open list has used the key.
function steer({ key, ctrlKey, metaKey, shiftKey }) {
  const all = options(), now = all.findIndex(option => option.ariaSelected === "true"), by = { ArrowDown: 1, ArrowUp: -1 }[key];
  if (key === "Escape" || !all.length || ctrlKey || metaKey || ["ArrowLeft", "ArrowRight", "Home", "End"].includes(key)) {
    closeReplies();
    return key === "Escape";
  }
  if (by) select(search.field, all.at((now + by) % all.length));
  else if (!shiftKey && (key === "Enter" || key === "Tab")) useReply(all[now]);
  else return false;
  return true;
}

// Shows the typed Cc and Bcc addresses as chips. The fields stay the only place that holds them.
function showTyped(form) {
  const place = form.querySelector("#typed");
  place?.replaceChildren(...[form.elements.cc, form.elements.bcc].flatMap(field => {
    const parts = (field.value.match(/("[^"]*"|[^,;])+/g) ?? []).map(part => part.trim()).filter(Boolean);
    return parts.map(part => {
      const onclick = () => {
        field.value = parts.filter(other => other !== part).join(", ");
        changed(field);
        form.elements.text.focus();
      };
      const label = place.dataset.remove.replace("{}", () => part);
      return make("button", { type: "button", className: "tag", title: label, ariaLabel: label, onclick },
        make("span", { className: "cut" }, `${field.labels[0].textContent}: ${part}`), make("i", { className: "i i-close" }));
    });
  }));
}

function update(form) {
  const { text, other } = form.elements, tab = form.querySelector("[name=kind]:checked");
  if (tab) text.placeholder = form.querySelector("#ways").dataset[tab.value];
  for (const choice of form.querySelectorAll("[name=kind]")) choice.parentElement.classList.toggle("has-draft", !choice.checked && other.value !== "");
  showTyped(form);
}

document.addEventListener("draft:filled", ({ target }) => target === editor() && update(target));
document.addEventListener("page:updated", () => editor() && update(editor()));
document.addEventListener("reset", ({ target }) => target === editor() && setTimeout(update, 0, target));

// A writer who looks at the keyboard would miss a message that only appears in the conversation.
const countIncoming = () => document.querySelectorAll("#log > .entry:not(.us, .note, .event, .machine)").length;
let incoming;
document.addEventListener("page:received", () => { incoming = countIncoming(); });
document.addEventListener("page:updated", () => {
  if (composer() && isBegun(composer()) && !chatOf(document) && countIncoming() > incoming) say(composer().querySelector("#ways").dataset.news);
});

// This listens on the window, so that it runs after drafts.js has exchanged the tabs' texts.
addEventListener("input", ({ target, data, inputType }) => {
  if (!target.form || target.form !== editor()) return;
  // An error is about the old value.
  target.closest(".field")?.querySelector(":scope > .late")?.remove();
  target.ariaInvalid = null;
  update(target.form);
  if (target.id === "shows-copies" && target.checked) target.form.elements.cc.focus();
  if (!isText(target)) return;
  const { typed } = richText();
  if (/Paragraph|LineBreak/.test(inputType)) closeReplies();
  if (search?.list.querySelector("ul")) filterReplies();
  if (!search && data === "/" && /(^|\s)\/$/.test(typed) && target.form.querySelector("#saved li, #saved[data-keep]")) openReplies(typed.length - 1);
});

document.addEventListener("focusout", ({ target, relatedTarget }) => isText(target) && !target.closest("rich-text")?.contains(relatedTarget) && closeReplies());
// The fields Cc and Bcc fold into chips when the user goes on to the text.
document.addEventListener("focusin", ({ target }) => {
  const toggle = isText(target) && target.form.querySelector("#shows-copies");
  if (toggle) toggle.checked = false;
  else if (target.closest("#composer .copies")) target.form.querySelector("#shows-copies").checked = true;
});

// This comes before the page's own keys.
addEventListener("keydown", event => {
  if (!event.target.closest?.("form.editor")) return;
  const { key, target } = event, hasControl = event.ctrlKey || event.metaKey;
  if (search && steer(event)) event.stopPropagation();
  else if (key === "Enter" && !hasControl && target.matches(".later input")) target.form.querySelector("[value=later]").click();
  // Enter in an address or the subject must not send.
  else if (key === "Enter" && !hasControl && target.matches(".field > input")) target.form.elements.text.focus();
  else return;
  event.preventDefault();
}, true);

// Keep the focus and the selection in the text while the list or a tool is pressed.
document.addEventListener("mousedown", event => event.target.closest("#saved, .tools button") && event.preventDefault());

document.addEventListener("click", event => {
  const tool = event.target.closest("form.editor :is(#saved li, #suggestion button, [data-saved])");
  if (tool?.matches("li")) return useReply(tool);
  if (tool?.dataset.html) richText().insertParagraphs(tool.dataset.html);
  if (search || !tool?.matches("[data-saved]")) return closeReplies();
  richText().insert("");
  openReplies(richText().typed.length);
});

// The menu beside "Send" closes when it has been used, and opens with its first page the next time.
document.addEventListener("submit", ({ target }) => {
  const menu = target.querySelector(".send > [open]");
  if (menu?.contains(document.activeElement)) target.elements.text.focus();
  if (menu) menu.open = false;
}, true);
document.addEventListener("toggle", ({ target }) => {
  const later = target.matches(".send > :not([open])") && target.querySelector(".later");
  if (later) later.open = false;
}, true);

// "Resolve" sends nothing. If there is a reply to send, it leads to "Send and resolve".
document.addEventListener("click", event => {
  const form = composer(), button = form?.querySelector("[value=resolve]");
  if (!button || !event.target.closest("button")?.closest("[data-resolve]")) return;
  const { kind, text, other } = form.elements, isReply = kind.value === "reply";
  const isWritten = (isReply ? text : other).value.trim() || isReply && filesOf(form).length;
  if (!isWritten) return;
  event.preventDefault();
  form.querySelector("#as-reply").click();
  say(button.dataset.advice);
  button.closest("details").open = true;
  button.focus();
});
