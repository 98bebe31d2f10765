// Reports user activity: immediately on a key press or click, then every 30 seconds while the activity continues.
import { morph, parse } from "../Frame/morph.js";
import { refresh } from "../Frame/updates.js";
import { fetchWhole } from "../Frame/pending.js";

const restTime = 30000;
let rests = false, hasActed = false, typedOn = "";

async function tell() {
  const body = new URLSearchParams({ case: typedOn });
  [rests, hasActed, typedOn] = [true, false, ""];
  setTimeout(() => { rests = false; if (hasActed) tell(); }, restTime);
  try {
    await fetchWhole("/heartbeat", { method: "POST", body });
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

// Changes the availability without leaving the page.
async function choose(event) {
  const { target: form, submitter } = event;
  if (!form.matches("#me form[action='/presence']")) return;
  event.preventDefault();
  const answer = await fetchWhole("/presence", { method: "POST", body: new URLSearchParams(new FormData(form, submitter)) }).catch(() => null);
  const fresh = answer?.ok && parse(answer.text).querySelector("#me");
  // An ordinary submission shows why it failed.
  if (!fresh) {
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name: "presence", value: submitter.value }));
    return form.submit();
  }
  const menu = document.querySelector("#availability"), hadFocus = document.activeElement.closest("#me");
  showAccount(fresh);
  menu.open = false;
  if (hadFocus) menu.querySelector("summary").focus();
}

const isShown = presence => document.querySelector(`#availability summary .light.${presence}`) !== null;
function showAccount(fresh) {
  const wasAvailable = isShown("available");
  morph(document.querySelector("#me"), fresh);
  // The pane beside a list tells an agent who is away of the waiting cases.
  if (isShown("available") !== wasAvailable && document.querySelector("#cases ~ main:not(:has(#log))")) refresh();
}

// The stream tells of a change in another tab, by a supervisor, or by the cluster.
export async function showPresence(presence) {
  if (isShown(presence) || !document.querySelector("#availability")) return;
  // After a failure, the stream reconnects and tells again.
  const answer = await fetchWhole("/me").catch(() => null);
  if (answer?.ok) showAccount(parse(answer.text).querySelector("#me"));
}

export function begin() {
  document.addEventListener("submit", choose);
  for (const kind of ["pointerdown", "keydown", "input"]) addEventListener(kind, act, { capture: true, passive: true });
}
