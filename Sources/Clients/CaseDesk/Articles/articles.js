// Handles the list of articles, and the draft of the one that is edited.
import { forget } from "../Frame/drafts.js";

// "Cancel" drops the draft. Any other way out keeps it.
document.addEventListener("click", ({ target }) => {
  if (target.closest("[data-discards]")) forget(target.closest("form"));
});

document.querySelector(".article-list [aria-current]")?.scrollIntoView({ block: "nearest" });
document.querySelector(".article-list [data-open]")?.scrollIntoView();
