// Small helps for the settings. Every form works without them.
import { fetchWhole } from "../Frame/pending.js";

// Behind a proxy, only the browser knows the address under which people reach the desk.
const address = document.querySelector("[data-origin]:not([aria-invalid])");
if (address?.value.endsWith(`//${location.host}`)) address.value = location.origin;

// On a phone the menu is one line that scrolls sideways.
document.querySelector(".settings > nav [aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" });

// A row is removed by saving it with empty fields.
document.addEventListener("click", event => {
  const row = event.target.closest("[data-clears]")?.parentElement;
  if (!row) return;
  for (const input of row.querySelectorAll("input")) input.value = "";
  const spare = row.closest(".day details");
  if (spare) spare.open = false;
  else row.hidden = true;
  (spare?.firstElementChild ?? row.parentElement.querySelector(":scope > :not([hidden]) input")).focus();
});

// A list of dates always ends with an empty one.
document.addEventListener("input", ({ target }) => {
  const list = target.closest("[data-grows]");
  if (!list?.lastElementChild.contains(target) || !target.value) return;
  const row = list.lastElementChild.cloneNode(true), input = row.querySelector("input");
  input.name = input.name.replace(/\d+$/, number => Number(number) + 1);
  row.querySelector("label").htmlFor = input.id = `field-${input.name}`;
  input.value = "";
  list.append(row);
});

// The server never sends a password back, so a refusal replaces the form in place, and the typed passwords move over.
document.addEventListener("submit", async event => {
  const form = event.target;
  if (!form.matches("[data-keeps-passwords]")) return;
  event.preventDefault();
  form.querySelector("button.primary").disabled = true;
  const body = new URLSearchParams(new FormData(form));
  const answer = await fetchWhole(form.getAttribute("action"), { method: "POST", body }).catch(() => null);
  if (answer?.redirected) return location.assign(answer.url);
  const page = new DOMParser().parseFromString(answer?.text ?? "", "text/html");
  const fresh = page.querySelector("[data-keeps-passwords]");
  // The browser shows any other failure best.
  if (!fresh) return form.submit();
  form.closest("main").replaceChildren(...fresh.closest("main").childNodes);
  for (const field of fresh.querySelectorAll("[type=password]")) field.value = body.get(field.name);
  document.querySelector("main [role=alert]")?.scrollIntoView({ block: "nearest" });
  fresh.querySelector("button.primary").focus({ preventScroll: true });
  fresh.querySelector("[aria-invalid]")?.focus();
});

// A running test of a mailbox or of the backup asks for its progress.
setTimeout(() => document.querySelector("[data-poll]")?.submit(), 1000);
