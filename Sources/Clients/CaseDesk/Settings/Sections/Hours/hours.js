// A row is removed by saving it with empty fields.
document.addEventListener("click", event => {
  const row = event.target.closest("[data-clears]")?.parentElement;
  if (!row) return;
  for (const input of row.querySelectorAll("input")) input.value = "";
  const spare = row.closest(".day details");
  if (spare) spare.open = false;
  else row.hidden = true;
  (spare?.firstElementChild ?? row.parentElement.querySelector(":scope > :not([hidden]) input")).focus();
});

// A list of dates always ends with an empty one.
document.addEventListener("input", ({ target }) => {
  const list = target.closest("[data-grows]");
  if (!list?.lastElementChild.contains(target) || !target.value) return;
  const row = list.lastElementChild.cloneNode(true), input = row.querySelector("input");
  input.name = input.name.replace(/\d+$/, number => Number(number) + 1);
  row.querySelector("label").htmlFor = input.id = `field-${input.name}`;
  input.value = "";
  list.append(row);
});
