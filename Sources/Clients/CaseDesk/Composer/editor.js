// The composer's tools: saved replies at the cursor, formatting with its preview, and chips for typed recipients. See
// `EditingTools`.
import { make } from "../Components/strip.js";
import { composer, isBegun } from "../Frame/drafts.js";
import { filesOf } from "../Frame/files.js";
import { chatOf, say } from "../Frame/regions.js";
import { addSteps, labelsOf } from "./macros.js";
import { fetchWhole } from "../Frame/pending.js";

const previewMilliseconds = 250;
// The number of characters of a saved reply that its line in the list has.
const excerptMax = 120;

const editor = () => document.querySelector("form.editor");
const isText = element => element.matches?.("form.editor textarea");
const changed = field => field.dispatchEvent(new Event("input", { bubbles: true }));

// Replaces a range of the text, so that Ctrl-Z takes it back.
function insert(field, text, start, end = start) {
  field.focus();
  field.setSelectionRange(start, end);
  if (document.execCommand("insertText", false, text)) return;
  field.setRangeText(text, start, end, "end");
  changed(field);
}

// Wraps each selected line in `pattern`, in which "|" stands for the line.
function format(field, pattern) {
  const [before, after] = pattern.split("|"), { value } = field;
  let { selectionStart: start, selectionEnd: end } = field;
  // A list's mark begins the line. Other marks don't work beside a space, which a double click selects.
  if (!after) start = value.slice(0, start).lastIndexOf("\n") + 1;
  while (after && end > start && /\s/.test(value[end - 1])) end--;
  const words = value.slice(start, end);
  insert(field, words.split("\n").map(line => line || !words ? before + line + after : "").join("\n"), start, end);
  // Leave the cursor where the typing goes on: at missing words, else at a link's address.
  field.selectionEnd -= !words ? after.length : after.endsWith(")") ? 1 : 0;
}

// Saved replies. While the list is open, the text from `search.start` to the cursor filters it, and is then replaced.
let search = null;
const options = () => [...document.querySelectorAll("#saved [role=option]:not([hidden])")];

// Returns a saved reply with the customer's present name. Without a name, the space before it goes too.
function textOf(option) {
  // A new case has no number yet, so the cluster fills it in.
  const { customer, firstName, number = "{number}" } = option.closest("form").querySelector("#ways").dataset;
  return option.dataset.text.replaceAll("{number}", number).replace(/( ?)\{(customer|first_name)\}/g, (_, space, kind) => {
    const name = kind === "customer" ? customer : firstName;
    return name ? space + name : "";
  });
}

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
    option.replaceChildren(option.firstChild, make("small", { className: "cut" }, [...labelsOf(option.dataset.steps), textOf(option)].filter(Boolean).join(" · ").slice(0, excerptMax)));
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

function openReplies(field, start) {
  search = { field, start, list: field.form.querySelector("#saved") };
  search.list.hidden = false;
  if (!search.list.querySelector("ul")) return;
  field.setAttribute("aria-controls", "saved-list");
  showExcerpts(field.form);
  search.greeted = greet(field.form);
  filterReplies();
}

function filterReplies() {
  const { field, start, list, isSlash = field.value[start] === "/" } = search;
  const typed = field.value.slice(start, field.selectionEnd), words = typed.replace(/^\//, "").toLowerCase();
  search.isSlash = isSlash;
  // A slash before a space, or before words that no reply has, is ordinary text.
  if (field.selectionEnd < start || isSlash && !typed || /^\s|\n/.test(words)) return closeReplies();
  const isNamed = option => option.firstChild.textContent.toLowerCase().includes(words);
  // A macro's steps go with a reply, so a note is offered none.
  const isNote = field.form.elements.kind?.value === "note";
  for (const option of list.querySelectorAll("li")) {
    option.hidden = isNote && option.dataset.steps !== "" || !isNamed(option) && !option.dataset.text.toLowerCase().includes(words);
  }
  if (!options().length) return closeReplies();
  select(field, options().find(isNamed) ?? options()[0]);
}

async function useReply(option) {
  const { field, start, greeted } = search;
  closeReplies();
  await greeted;
  put(option, field, start);
}

// Replaces the text from `start` to the cursor with a saved reply, and adds its steps.
function put(option, field, start) {
  insert(field, textOf(option), start, Math.max(start, field.selectionEnd));
  if (option.dataset.steps) addSteps(field.form, option.dataset.steps);
}

// The palette's command for a macro.
document.addEventListener("click", ({ target: { dataset: { macro } } }) => {
  if (!macro) return;
  const { text } = composer().elements;
  composer().querySelector("#as-reply").click();
  put(document.getElementById(macro), text, text.selectionEnd);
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

// The preview comes from the renderer that writes the email.
let previewTimer;
function preview(form) {
  const box = form.querySelector("#preview"), { text, kind } = form.elements, { value } = text;
  clearTimeout(previewTimer);
  if (kind?.value === "note" || form.matches(".is-note") || !/\*\*|\]\(|^(-|\d+\.) /m.test(value)) return void (box.hidden = true);
  previewTimer = setTimeout(async () => {
    try {
      const answer = await fetchWhole("/preview", { method: "POST", body: new URLSearchParams({ text: value }) });
      const markup = answer.ok && !answer.redirected ? answer.text : "";
      if (text.value !== value) return;
      box.lastChild.innerHTML = markup;
      box.hidden = !markup;
    } catch {
      box.hidden = true;  // No node responds. Sending says so.
    }
  }, previewMilliseconds);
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
  preview(form);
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
addEventListener("input", ({ target, data }) => {
  if (!target.form || target.form !== editor()) return;
  // An error is about the old value.
  target.closest(".field")?.querySelector(":scope > .late")?.remove();
  target.ariaInvalid = null;
  update(target.form);
  if (target.id === "shows-copies" && target.checked) target.form.elements.cc.focus();
  if (!isText(target)) return;
  const start = target.selectionEnd - 1;
  if (search) filterReplies();
  if (!search && data === "/" && !target.value[start - 1]?.trim() && target.form.querySelector("#saved li")) openReplies(target, start);
});

document.addEventListener("focusout", ({ target }) => isText(target) && closeReplies());
// The fields Cc and Bcc fold into chips when the user goes on to the text.
document.addEventListener("focusin", ({ target }) => {
  const toggle = isText(target) && target.form.querySelector("#shows-copies");
  if (toggle) toggle.checked = false;
  else if (target.closest("#composer .copies")) target.form.querySelector("#shows-copies").checked = true;
});

// This comes before the page's own keys.
addEventListener("keydown", event => {
  if (event.isComposing || !event.target.closest?.("form.editor")) return;
  const { key, target } = event, hasControl = event.ctrlKey || event.metaKey;
  if (search && steer(event)) event.stopPropagation();
  else if (key === "b" && hasControl && isText(target) && target.form.querySelector("[data-mark]").offsetParent) format(target, "**|**");
  else if (key === "Enter" && !hasControl && target.matches(".later input")) target.form.querySelector("[value=later]").click();
  // Enter in an address or the subject must not send.
  else if (key === "Enter" && !hasControl && target.matches(".field input")) target.form.elements.text.focus();
  else return;
  event.preventDefault();
}, true);

// Keep the focus and the selection in the text while the list or a tool is pressed.
document.addEventListener("mousedown", event => event.target.closest("#saved, .tools button") && event.preventDefault());

document.addEventListener("click", event => {
  const tool = event.target.closest("form.editor :is([data-text], [data-mark], [data-saved])"), field = editor()?.elements.text;
  if (!tool) return closeReplies();
  if (tool.dataset.mark) return format(field, tool.dataset.mark);
  if (tool.dataset.text !== undefined) return tool.role === "option" ? useReply(tool) : insert(field, tool.dataset.text, field.selectionEnd);
  if (search) return closeReplies();
  field.focus();
  field.selectionStart = field.selectionEnd;
  openReplies(field, field.selectionEnd);
});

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
  button.focus();
});
