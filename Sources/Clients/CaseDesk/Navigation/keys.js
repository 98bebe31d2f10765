// Keyboard shortcuts. Single-letter shortcuts work only outside input fields.
import { composer } from "../Frame/drafts.js";
import { showWaiting } from "../Inbox/list.js";

function step(by) {
  // Reveal any new cases that the list still hides, so that keyboard navigation can reach them.
  if (!document.activeElement.closest("#cases")) showWaiting();
  const links = [...document.querySelectorAll("#cases li:not(.gone) a")];
  const focused = links.indexOf(document.activeElement);
  const now = focused >= 0 ? focused : links.findIndex(link => link.ariaCurrent);
  links[Math.min(Math.max(now + by, 0), links.length - 1)]?.focus();
}

function write(kind) {
  const choice = document.getElementById(`as-${kind}`);
  if (!choice) return;
  choice.click();
  composer().elements.text.focus();
}

document.addEventListener("keydown", event => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
    const form = event.target.closest("form");
    const buttons = [...form?.querySelectorAll("button.primary") ?? []];
    return buttons.find(button => button.offsetParent)?.click();
  }
  if (event.key === "Escape") {
    document.querySelector("details[open]")?.removeAttribute("open");
    return document.activeElement.blur();
  }
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches("input, textarea, select")) return;
  const key = event.key.toUpperCase();
  const act = { J: () => step(1), K: () => step(-1), R: () => write("reply"), N: () => write("note") }[key];
  const target = key.length === 1 && document.querySelector(`[data-key="${CSS.escape(key)}"]`);
  if (!act && !target) return;
  event.preventDefault();
  if (act) return act();
  if (target.matches("input")) return target.focus();
  target.closest(".more")?.setAttribute("open", "");
  target.click();
  if (target.parentElement.open) target.parentElement.querySelector("input:not([type=hidden]), textarea, select")?.focus();
});
