// The preview of a chat or web form follows the greeting while it is typed.
const preview = document.querySelector("[data-preview]"), field = document.querySelector("[name=greeting]");

function showPreview() {
  const greeting = field.value.trim();
  if (preview.dataset.preview === "chat") return preview.contentWindow.postMessage({ greeting }, location.origin);
  // The web form has no script that could listen.
  const line = preview.contentDocument?.getElementById("greeting");
  if (line) line.textContent = greeting || line.dataset.usual;
}

if (preview && field) {
  field.addEventListener("input", showPreview);
  preview.addEventListener("load", showPreview);
  showPreview();
}
