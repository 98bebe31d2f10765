// Selects cases in a list: one by one, a range with Shift, or the whole page.
//
// The checkboxes are the selection, so a case that has left the screen can't be part of it.
const bar = () => document.querySelector("#bulk");
const boxes = () => [...document.querySelectorAll("li:not(.gone) [form=bulk]")];
const isBox = element => element.matches("[form=bulk]");
// The version that a case's row showed when it was ticked, by the checkbox's name. Live updates change the row's own.
const seen = new Map();
// The name of the checkbox that was clicked last. A range begins there.
let anchor;

function tick(box, isOn) {
  if (isOn && !box.checked) seen.set(box.name, box.value);
  box.checked = isOn;
}

function count() {
  if (!bar()) return;
  for (const box of document.querySelectorAll("li.gone [form=bulk]")) box.checked = false;
  const all = boxes(), ticked = all.filter(box => box.checked).length, words = bar().querySelector("[data-words]");
  bar().hidden = !ticked;
  words.textContent = words.dataset.words.replace("{}", ticked);
  Object.assign(document.querySelector("#select-all"), { checked: ticked > 0 && ticked === all.length, indeterminate: ticked > 0 && ticked < all.length });
}

// Returns the selected cases as form fields.
export const selected = () => boxes().filter(box => box.checked).map(box => [box.name, seen.get(box.name) ?? box.value]);

export function unselect(names) {
  for (const box of boxes()) if (names.includes(box.name)) box.checked = false;
  count();
}

document.addEventListener("click", ({ target, shiftKey }) => {
  const all = boxes(), { select } = target.dataset;
  if (isBox(target)) {
    const [from, to] = [all.findIndex(box => box.name === anchor), all.indexOf(target)];
    if (shiftKey && from >= 0) for (const box of all.slice(Math.min(from, to), Math.max(from, to) + 1)) tick(box, target.checked);
    seen.set(anchor = target.name, target.value);
  } else if (target.id === "select-all" || select === "none") {
    for (const box of all) tick(box, Boolean(target.checked));
  } else if (select === "one") {
    const rows = all.map(box => box.closest("li"));
    const row = rows.find(row => row.contains(document.activeElement)) ?? rows.find(row => row.querySelector("[aria-current]"));
    row?.querySelector("[form=bulk]").click();
  } else {
    return;
  }
  count();
});

const rows = new MutationObserver(count);
function begin() {
  rows.disconnect();
  const list = document.querySelector("#cases > ul");
  if (list) rows.observe(list, { childList: true, subtree: true, attributeFilter: ["class"] });
  count();
}
document.addEventListener("list:shown", begin);
begin();
