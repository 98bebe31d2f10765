// The preview of a chat or web form follows the fields while they are typed.
const preview = document.querySelector("[data-preview]");
const picker = document.querySelector("[data-picks]");

function showPreview() {
  const { colour: typed, greeting } = picker.form.elements;
  const digits = typed.value.trim().replace("#", "").replace(/^(.)(.)(.)$/, "$1$1$2$2$3$3");
  if (/^[0-9a-f]{6}$/i.test(digits)) picker.value = `#${digits}`;
  const look = { colour: picker.value, greeting: greeting.value.trim() };
  if (preview.dataset.preview === "chat") return preview.contentWindow.postMessage(look, location.origin);
  // The web form has no script that could listen.
  const line = preview.contentDocument?.getElementById("greeting");
  if (!line) return;
  line.textContent = look.greeting || line.dataset.usual;
  preview.contentDocument.documentElement.style.setProperty("--brand", look.colour);
}

if (preview) {
  picker.addEventListener("input", () => { picker.form.elements.colour.value = picker.value; });
  picker.form.addEventListener("input", showPreview);
  preview.addEventListener("load", showPreview);
  showPreview();
}
