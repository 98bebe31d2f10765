import { fetchWhole } from "../Frame/pending.js";

// The server never sends a password back, so a refusal replaces the form in place, and the typed passwords move over.
document.addEventListener("submit", async event => {
  const form = event.target;
  if (!form.matches("main .form") || ![...form.querySelectorAll("[type=password]")].some(field => field.value)) return;
  event.preventDefault();
  form.querySelector("button.primary").disabled = true;
  const body = new URLSearchParams(new FormData(form));
  const answer = await fetchWhole(form.getAttribute("action"), { method: "POST", body }).catch(() => null);
  if (answer?.redirected) return location.assign(answer.url);
  const page = new DOMParser().parseFromString(answer?.text ?? "", "text/html");
  // An email provider's sign-in is on another site, to which a form may not redirect.
  const onward = page.querySelector("[http-equiv=refresh]") && page.querySelector("a");
  if (onward) return location.assign(onward.href);
  const fresh = page.querySelector("main .form:has([type=password])");
  // The browser shows any other failure best.
  if (!fresh) return form.submit();
  form.closest("main").replaceChildren(...fresh.closest("main").childNodes);
  for (const field of fresh.querySelectorAll("[type=password]")) field.value = body.get(field.name);
  document.querySelector("main [role=alert]")?.scrollIntoView({ block: "nearest" });
  fresh.querySelector("button.primary").focus({ preventScroll: true });
  fresh.querySelector("[aria-invalid]")?.focus();
});
