// The steps of macros in the composer. The field `steps` is the only place that holds them. See `MacroField`.
import { make } from "../Components/strip.js";
import { composer } from "../Frame/drafts.js";

const stepsOf = text => text.split(" ").filter(Boolean);
const partsOf = step => step.split("=").map(decodeURIComponent);
export const labelsOf = text => stepsOf(text).map(step => partsOf(step)[2]);

// Two steps with the same subject contradict each other. A transfer excludes a status, because it makes the case new.
function subjectOf(step) {
  const [kind, value] = partsOf(step);
  return kind.endsWith("tag") ? `tag ${value}` : kind === "priority" ? kind : "ending";
}

function write(form, steps) {
  form.elements.steps.value = steps.map(step => `${step} `).join("");
  form.elements.steps.dispatchEvent(new Event("input", { bubbles: true }));
}

// Adds a macro's steps to those of the reply. The newer of two contradicting steps stays.
export function addSteps(form, text) {
  const added = stepsOf(text), subjects = added.map(subjectOf);
  write(form, [...stepsOf(form.elements.steps.value).filter(step => !subjects.includes(subjectOf(step))), ...added]);
}

function showSteps() {
  const form = composer(), place = form?.querySelector("#steps");
  if (!place || place.dataset.shown === form.elements.steps.value) return;
  const steps = stepsOf(place.dataset.shown = form.elements.steps.value);
  place.replaceChildren(...steps.map(step => {
    const words = partsOf(step)[2], label = place.dataset.remove.replace("{}", () => words);
    const onclick = () => {
      write(form, steps.filter(other => other !== step));
      form.elements.text.focus();
    };
    return make("button", { type: "button", className: `tag ${subjectOf(step) === "ending" ? "ending" : ""}`, title: label, ariaLabel: label, onclick },
      make("span", { className: "cut" }, words), make("i", { className: "i i-close" }));
  }));
}
for (const kind of ["input", "draft:filled", "page:updated"]) document.addEventListener(kind, showSteps);
document.addEventListener("reset", () => setTimeout(showSteps));

// Returns the words of the strip for undo, if the form has steps and no message for the customer.
export const wordsFor = ({ form, body }) => body.get("steps") && !body.get("text").trim() ? { sent: form.querySelector("#steps").dataset.done } : {};
