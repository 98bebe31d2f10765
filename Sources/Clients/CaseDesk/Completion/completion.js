// Offers known customers while the user types in a field with `data-complete`. See `Completion`.
//
// No option is chosen until the user goes to it, so Enter and Tab never replace a typed address with a similar one.

const waitMilliseconds = 150, lettersMin = 2;
let timer, asking;

const list = () => document.querySelector("#known");
// A list of addresses completes its last one.
const startOf = field => field.dataset.complete === "list" ? field.value.search(/[^,;]*$/) : 0;

function close() {
  clearTimeout(timer);
  asking?.abort();
  list()?.remove();
  for (const name of ["aria-activedescendant", "aria-controls"]) document.querySelector(`[data-complete][${name}]`)?.removeAttribute(name);
}

async function ask(field) {
  const q = field.value.slice(startOf(field)).trim();
  if (q.length < lettersMin) return close();
  try {
    const { signal } = asking = new AbortController();
    const answer = await fetch(`/completions?${new URLSearchParams({ q, for: field.dataset.complete })}`, { signal });
    const markup = answer.ok && !answer.redirected ? await answer.text() : "";
    close();
    if (!markup || field !== document.activeElement) return;
    field.insertAdjacentHTML("afterend", markup);
    field.setAttribute("aria-controls", "known");
  } catch {
    // The user has typed on, or no node responds. The field works without options.
  }
}

function choose(field, { dataset }) {
  const start = startOf(field), { complete } = field.dataset;
  field.value = complete === "list" ? `${field.value.slice(0, start)}${start ? " " : ""}${dataset.address}, ` : dataset[complete];
  // A new case takes the customer's other details too, unless the user has typed them.
  for (const other of field.form.querySelectorAll("[data-complete]")) other.value ||= complete !== "list" && dataset[other.dataset.complete] || "";
  field.dispatchEvent(new Event("input", { bubbles: true }));
  close();
}

document.addEventListener("input", ({ target }) => {
  if (!target.dataset.complete) return;
  clearTimeout(timer);
  asking?.abort();
  // The options stay until the next ones come, but they were chosen for the earlier text.
  list()?.querySelector("[aria-selected]")?.removeAttribute("aria-selected");
  timer = setTimeout(ask, waitMilliseconds, target);
});
document.addEventListener("focusout", ({ target }) => target.dataset?.complete && close());
document.addEventListener("mousedown", event => event.target.closest("#known") && event.preventDefault());
document.addEventListener("click", ({ target }) => target.closest("#known li") && choose(list().previousSibling, target.closest("li")));

// This comes before the composer's and the page's own keys.
addEventListener("keydown", event => {
  if (!list() || event.isComposing) return;
  const { key, target } = event, all = [...list().children], now = all.findIndex(option => option.ariaSelected);
  if (key === "Escape") close();
  else if (key === "ArrowDown" || key === "ArrowUp") {
    const next = key === "ArrowDown" ? all[(now + 1) % all.length] : all.at(Math.max(now, 0) - 1);
    for (const option of all) option.ariaSelected = option === next || null;
    target.setAttribute("aria-activedescendant", next.id);
    next.scrollIntoView({ block: "nearest" });
  } else if (now >= 0 && (key === "Enter" || key === "Tab")) choose(target, all[now]);
  else return;
  event.preventDefault();
  event.stopImmediatePropagation();
}, true);
