// Keeps the editor's preview in step with its text. The node renders it, as it does for customers.
import { forget } from "../Frame/drafts.js";
import { fetchWhole } from "../Frame/pending.js";

const previewMilliseconds = 250;
const preview = document.querySelector("[data-preview]");
let timer, asked = 0;

async function render(text) {
  const own = ++asked;
  try {
    const answer = await fetchWhole(preview.dataset.preview, { method: "POST", body: new URLSearchParams({ text }) });
    const page = new DOMParser().parseFromString(answer.text, "text/html"), prose = page.querySelector(".prose");
    if (own === asked && answer.ok && prose) preview.querySelector(".prose").replaceWith(prose);
  } catch {
    // The node is unreachable. The next key asks again.
  }
}

function schedule() {
  clearTimeout(timer);
  timer = setTimeout(render, previewMilliseconds, preview.closest("form").elements.text.value);
}

if (preview) {
  document.addEventListener("input", ({ target }) => target.name === "text" && schedule());
  document.addEventListener("draft:filled", schedule);
  // A draft may have been restored before this script ran.
  if ("begun" in preview.closest("form").dataset) schedule();
}

// "Cancel" drops the draft. Any other way out keeps it.
document.addEventListener("click", ({ target }) => {
  if (target.closest("[data-discards]")) forget(target.closest("form"));
});

document.querySelector(".article-list [aria-current]")?.scrollIntoView({ block: "nearest" });
