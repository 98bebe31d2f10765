// Reports user activity: immediately on a key press or click, then every 30 seconds while the activity continues.
import { refresh } from "../Frame/regions.js";

const restTime = 30000;
let rests = false, hasActed = false, typedOn = "";

async function tell() {
  const body = new URLSearchParams({ case: typedOn });
  [rests, hasActed, typedOn] = [true, false, ""];
  setTimeout(() => { rests = false; if (hasActed) tell(); }, restTime);
  try {
    await fetch("/here", { method: "POST", body });
  } catch {
    return;  // Ignore the error. The user is not marked absent while the cluster is unreachable.
  }
  if (document.querySelector("#gone")) refresh();
}

function act(event) {
  const isWriting = event.type === "input" && event.target.matches("textarea, input:not([type=search])");
  if (isWriting) typedOn = document.querySelector("#moves")?.dataset.case ?? "";
  hasActed = true;
  if (!rests) tell();
}

export function begin() {
  for (const kind of ["pointerdown", "keydown", "input"]) addEventListener(kind, act, { capture: true, passive: true });
}
