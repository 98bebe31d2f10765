// Shows the pages of a bulk action in a dialog beside the list, and runs the action a few cases at a time.
//
// The server keeps nothing between two requests. A request that gets no response is repeated, on whichever node, and
// the form's key makes that safe.
import { restore } from "../Frame/drafts.js";
import { say } from "../Frame/updates.js";
import { untilAnswered } from "../Frame/sending.js";
import { store } from "../Frame/storage.js";
import { selected, unselect } from "./selection.js";
import { fetchWhole } from "../Frame/pending.js";

const casesPerRequest = 24;
const { unanswered } = document.documentElement.dataset;
let dialog, isBusy = false, isRunning = false, isStopped = false, hasChanged = false;
const part = selector => document.querySelector(`#bulk-pane ${selector}`);

// Shows a problem in the pane, or beside the list while there is none. An empty text removes it.
function complain(text) {
  part(".complaint")?.remove();
  if (!part("header")) return text ? say(text) : say();
  say();
  if (text) part("header").after(Object.assign(document.createElement("p"), { className: "late complaint", role: "alert", textContent: text }));
}

// Posts until a node responds, or the user stops. Returns the response's pane, if it has one.
async function post(path, body) {
  const result = await untilAnswered(async () => {
    if (isStopped) return;
    const answer = await fetchWhole(path, { method: "POST", body });
    if (answer.status === 429) throw new Error("too many requests");
    return answer;
  }, () => complain(unanswered));
  const pane = result?.page.querySelector("#bulk-pane");
  complain(result && !pane ? result.page.querySelector("h1")?.textContent ?? `${result.answer.status}` : "");
  return pane;
}

function show(pane) {
  const old = document.querySelector("#bulk-pane");
  if (old) {
    old.replaceWith(pane);
  } else {
    dialog = Object.assign(document.createElement("dialog"), { className: "bulk" });
    dialog.setAttribute("aria-labelledby", "bulk-title");
    dialog.append(pane);
    // Escape stops a running action, and leaves its result on the screen.
    dialog.oncancel = event => { if (isRunning) event.preventDefault(); isStopped = true; };
    // A search's results get no live updates.
    dialog.onclose = () => isRunning ? dialog.showModal() : (dialog.remove(), hasChanged && document.querySelector("#hits") && location.reload());
    document.body.prepend(dialog);
    dialog.showModal();
  }
  restore(pane);
  // The question's button does not get the focus, so that a repeated key can't answer it.
  (part("[aria-invalid]") ?? part(":is(textarea, select, input[type=text])") ?? (part("figure") ? null : part("button.primary:not([hidden])"))
    ?? part("h1")).focus();
}

// Runs the waiting cases of the result's form. A case leaves them only when a node has told its outcome.
async function run(form) {
  const [waiting, failed, meter, words] = ["#bulk-waiting", "#bulk-failed ul", "progress", "[data-words]"].map(part);
  const update = () => {
    meter.value = meter.max - waiting.children.length - failed.children.length;
    words.textContent = words.dataset.words.replace("{}", meter.value);
    const isPaused = !isRunning && waiting.children.length > 0;
    const shown = { "#bulk-failed": failed.children.length, "[data-stop]": isRunning, "[data-continue]": isPaused, "#bulk-paused": isPaused,
      "[data-retry]": !isRunning && failed.querySelector("input"), "header [data-close]": !isRunning, "footer [data-close]": !isRunning };
    for (const [selector, isShown] of Object.entries(shown)) part(selector).hidden = !isShown;
  };
  isRunning = hasChanged = true;
  const action = [...new FormData(form)].filter(([name]) => !name.startsWith("case."));
  while (waiting.children.length && !isStopped) {
    update();
    const cases = [...waiting.children].slice(0, casesPerRequest);
    const pane = await post(form.getAttribute("action"), new URLSearchParams([...action, ...cases.map(({ name, value }) => [name, value])]));
    if (!pane?.querySelector("#bulk-failed")) break;
    const rows = [...pane.querySelectorAll("#bulk-failed li")];
    failed.append(...rows);
    for (const field of cases) field.remove();
    unselect(cases.map(({ name }) => name).filter(name => !rows.some(row => name === `case.${row.dataset.case}`)));
  }
  isRunning = false;
  update();
  part(waiting.children.length ? "[data-continue]" : "footer [data-close]").focus();
}

async function submit(form, button) {
  if (form.id === "bulk-result") {
    for (const field of button?.matches("[data-retry]") ? form.querySelectorAll("#bulk-failed input") : []) {
      field.parentElement.remove();
      part("#bulk-waiting").append(field);
    }
    return run(form);
  }
  const isBar = form.id === "bulk", path = button?.getAttribute("formaction") ?? form.getAttribute("action");
  const body = new URLSearchParams(isBar ? [["back", form.elements.back.value], ...selected()] : new FormData(form, button));
  if (isBar) for (const menu of form.querySelectorAll("details")) menu.open = false;
  body.set("check", "");
  const pane = await post(path, body);
  if (!pane || isStopped) return;
  show(pane);
  if (!part("#bulk-result")) return;
  await run(part("#bulk-result"));
  // The draft is kept until some case has the text.
  if (part("progress").value > 0) store(path, null);
}

// This comes before sending.js, which would take a form that has typed text.
document.addEventListener("submit", async event => {
  const { target: form, submitter } = event;
  if (!form.matches("#bulk, #bulk-pane form")) return;
  event.preventDefault();
  if (isBusy) return;
  [isBusy, isStopped] = [true, false];
  // Keys wait while the pane loads, so that the first words of a reply are not taken as shortcuts.
  if (form.id === "bulk") form.dataset.underWay = "";
  try {
    await submit(form, submitter);
  } finally {
    isBusy = false;
    delete form.dataset.underWay;
  }
}, true);

document.addEventListener("click", event => {
  const button = event.target.closest("#bulk-pane :is([data-stop], [data-close])");
  if (!button) return;
  isStopped = true;
  if (!("close" in button.dataset) || !dialog?.open) return;
  event.preventDefault();
  dialog.close();
}, true);

// The dialog is modal, so keys.js leaves its keys alone.
document.addEventListener("keydown", ({ key, ctrlKey, metaKey, repeat, target }) => {
  const form = key === "Enter" && (ctrlKey || metaKey) && !repeat && target.matches("dialog.bulk :is(textarea, [contenteditable])") && target.form;
  if (form) form.requestSubmit(form.querySelector("button.primary"));
});

document.addEventListener("change", ({ target }) => {
  const saved = target.id === "bulk-saved" && target.form.querySelectorAll("[data-saved-text]")[target.selectedIndex - 1];
  if (!saved) return;
  target.form.querySelector("rich-text").insert(saved.dataset.html);
  target.focus();
});

addEventListener("beforeunload", event => { if (isRunning) event.preventDefault(); });
