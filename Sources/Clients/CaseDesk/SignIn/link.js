// A link carries its secret in the URL fragment, which browsers never send to a server.
function openLink() {
  const place = document.querySelector("[data-sign-in]");
  const secret = location.hash.slice(1);
  if (!place || !secret) return;
  history.replaceState(null, "", location.pathname);
  const isRequested = secret.startsWith("ccm_");
  const template = document.querySelector(`template[data-link=${isRequested ? "requested" : "invitation"}]`);
  place.replaceChildren(template.content.cloneNode(true));
  const form = place.querySelector("form");
  form.elements.token.value = secret;
  if (isRequested) form.requestSubmit();
  else form.querySelector("button").focus();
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
