// A button with `data-copy` copies that text, and then shows the words in `data-copied`.
document.addEventListener("click", async event => {
  const button = event.target.closest("[data-copy]");
  if (!button) return;
  // Browsers offer the clipboard only over HTTPS and on localhost. Elsewhere the user copies the selected field.
  button.parentElement.querySelector("input[readonly]")?.select();
  const code = button.parentElement.querySelector("pre");
  if (code) getSelection().selectAllChildren(code);
  if (!navigator.clipboard) return;
  await navigator.clipboard.writeText(button.dataset.copy);
  if (button.dataset.copied) button.textContent = button.dataset.copied;
});
