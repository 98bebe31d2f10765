// Adds the text that a supervisor selects to the words to redact, as a line of its own.
const texts = document.querySelector("#selectable"), field = document.querySelector("#field-words");
// The field's lines from before the present selection, which changes while it is dragged.
let kept = null;

// A quick click may begin the next selection before the browser has reported the end of the last.
texts?.addEventListener("pointerdown", () => kept = null);
document.addEventListener("selectionchange", () => {
  const selection = getSelection();
  if (selection.isCollapsed || !texts?.contains(selection.anchorNode) || !texts.contains(selection.focusNode)) return kept = null;
  kept ??= field.value.trim();
  field.value = `${kept}\n${selection.toString().trim()}`.trim();
});
