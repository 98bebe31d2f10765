import { fetchWhole } from "../Frame/pending.js";

const retryMs = 2000;

// A link carries its secret in the URL fragment, which browsers never send to a server.
async function openLink() {
  const place = document.querySelector("[data-sign-in]");
  const token = location.hash.slice(1);
  if (!place || !token) return;
  history.replaceState(null, "", location.pathname);
  place.replaceChildren(document.querySelector("template[data-link]").content.cloneNode(true));
  const form = place.querySelector("form"), button = form.querySelector("button");
  form.elements.token.value = token;
  document.querySelector("h1").textContent = button.textContent;
  while (form.isConnected) {
    const answer = await fetchWhole("/signin/account", { method: "POST", body: new URLSearchParams({ token }) }).catch(() => null);
    if (!form.isConnected) return;
    // The response to a link that does not work has the form that asks for a new one.
    if (answer?.status === 401) return form.submit();
    if (answer?.ok) {
      place.querySelector("[role=status]").textContent = answer.text;
      button.disabled = false;
      return button.focus();
    }
    await new Promise(resolve => setTimeout(resolve, retryMs));
  }
}

// The setup link keeps its fragment, so that the page can be reloaded.
function fillSetup() {
  const fields = document.querySelector("[data-setup]")?.elements;
  if (!fields) return;
  fields.zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone ?? "";
  if (location.hash.length < 2) return;
  fields.secret.value = location.hash.slice(1);
  fields.secret.closest(".field")?.toggleAttribute("hidden", true);
}

for (const step of [openLink, fillSetup]) {
  addEventListener("hashchange", step);
  step();
}
