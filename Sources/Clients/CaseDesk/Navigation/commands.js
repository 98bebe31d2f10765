// Finds and runs the commands of a page. A command is any element with `data-command` (its label) or `data-key`.
export const fields = "textarea, select, [contenteditable], input:not([type=hidden], [type=radio], [type=checkbox])";

// A command may be folded away in a menu, a pane or a stock. Any other that is out of sight does not apply now.
// Inside a fold, `visibility` tells.
function applies(element) {
  if (element.closest("[hidden], [inert]") || element.matches(":disabled") || getComputedStyle(element).visibility === "hidden") return false;
  const folded = (element.matches("summary") ? element.parentElement.parentElement : element)
    .closest("details:not([open]), [popover], .stock, #nav, #about");
  return Boolean(folded) || element.checkVisibility();
}

function labelOf(element) {
  const copy = (element.labels?.[0] ?? element).cloneNode(true);
  for (const part of copy.querySelectorAll("kbd, .count")) part.remove();
  return element.dataset.command || element.ariaLabel || copy.textContent.trim();
}

// Returns the commands that apply now. Those of the selected cases come first, then those of the open case.
export function commands() {
  const ofCase = document.querySelector("#palette")?.dataset.case ?? "";
  const found = [...document.querySelectorAll("[data-command], [data-key]")].filter(applies).map(element => ({
    element, label: labelOf(element), key: element.dataset.key ?? "", hint: element.dataset.hint ?? "",
    group: element.closest("[data-commands]")?.dataset.commands
      ?? (document.querySelector("#moves") ? ofCase : document.querySelector("h1")?.textContent ?? ""),
  })).filter(({ label, key }) => label || key);
  const isNear = ({ element }) => element.closest("#bulk") ? 2 : Number(Boolean(element.closest("main, #about, #strips")));
  return found.sort((one, other) => isNear(other) - isNear(one));
}

// Does what a click on the element would do, and moves the focus to where the work goes on. Returns true if the browser
// is now loading another page.
export function run(element) {
  const isSummary = element.matches("summary"), own = isSummary ? element.parentElement : element;
  const mustBeSeen = element.matches(`summary, [data-focus], ${fields}`);
  for (let outer = own.parentElement; outer && mustBeSeen; outer = outer.parentElement) {
    if (outer.matches("details")) outer.open = true;
    if (outer.matches("[popover]:not(:popover-open)")) outer.showPopover();
    if (outer.matches("#nav, #about") && !outer.checkVisibility()) location.hash = outer.id;
  }
  let isLeaving = false;
  if (element.matches(fields)) {
    element.focus();
    element.select?.();
  } else if (!(isSummary && own.open)) {
    const isFollowed = element.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
    isLeaving = isFollowed && element.matches("a[href]:not([href^='#'], [target], [download])");
  }
  if (element.dataset.focus) document.querySelector(element.dataset.focus)?.focus();
  else if (isSummary && own.open) (fieldIn(own) ?? first(own, "input, button, a[href], :scope details > summary") ?? element).focus();
  return isLeaving;
}

const first = (root, selector) => [...root.querySelectorAll(selector)].find(part => part.checkVisibility());
const fieldIn = root => first(root, "[autofocus]") ?? first(root, fields);

// A disclosure puts the cursor in its field, or else the user's typing would act as shortcuts. The event `toggle` would
// come too late for the first key.
document.addEventListener("click", event => {
  const details = event.target.closest("summary")?.parentElement;
  if (!details || details.open || !details.querySelector(fields)) return;
  event.preventDefault();
  details.open = true;
  const field = fieldIn(details);
  field?.focus();
  if (field?.selectionEnd === 0) field.selectionStart = field.value.length;
});
