// Keeps the preview of an email in step with the unsaved fields of its form.
const previewed = ["company-name", "brand-color", "sender-name", "signature", "language", "acknowledgement-text"];
let previewTimer;

document.addEventListener("input", ({ target: { form, name } }) => {
  const frame = form?.querySelector("[data-email-preview]");
  if (!frame || !previewed.includes(name)) return;
  clearTimeout(previewTimer);
  previewTimer = setTimeout(() => {
    const address = new URL(frame.src);
    for (const name of previewed) if (form.elements[name]) address.searchParams.set(name, form.elements[name].value);
    // `replace` adds no step to the history, so "Back" still leaves the page.
    frame.contentWindow?.location.replace(address);
  }, 300);
});
