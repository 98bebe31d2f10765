// The color's picker and its text field follow each other.
const picker = document.querySelector("[data-picks]"), typed = picker?.form.elements[picker.dataset.picks];

function showTyped() {
  const digits = typed.value.trim().replace("#", "").replace(/^(.)(.)(.)$/, "$1$1$2$2$3$3");
  if (/^[0-9a-f]{6}$/i.test(digits)) picker.value = `#${digits}`;
}

if (picker) {
  picker.addEventListener("input", () => {
    typed.value = picker.value;
    typed.dispatchEvent(new Event("input", { bubbles: true }));
  });
  typed.addEventListener("input", showTyped);
  showTyped();
}
