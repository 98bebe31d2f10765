// Takes an open case out of the user's mentions once its page is in sight. See `MentionReceipt`.
import { fetchWhole } from "../Frame/pending.js";

// The event streams of all tabs listen here, also this tab's.
const tabs = new BroadcastChannel(`cases ${document.documentElement.dataset.reader}`);
let reported;

async function report() {
  const form = document.querySelector("#mention"), mention = form && `${form.action} ${form.elements.through.value}`;
  if (!form || document.hidden || mention === reported) return;
  reported = mention;
  const body = new URLSearchParams({ through: form.elements.through.value, only: "count" });
  const answer = await fetchWhole(form.action, { method: "POST", body }).catch(() => null);
  // After a failure the mention stays unread, and the page's next update tries again.
  if (answer?.ok && !answer.redirected) tabs.postMessage(["count", answer.text]);
  else reported = undefined;
}

for (const kind of ["case:shown", "page:updated", "visibilitychange"]) document.addEventListener(kind, report);
report();
