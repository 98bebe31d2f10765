// Moves the focus through the results of a search, so that Enter opens one.
document.addEventListener("click", ({ target }) => {
  if (!target.dataset.hit) return;
  const links = [...document.querySelectorAll(".hits a")];
  links[Math.max(links.findIndex(link => link.parentElement.contains(document.activeElement)) + Number(target.dataset.hit), 0)]?.focus();
});

// Only one filter menu is open at a time, and a click elsewhere closes it.
document.addEventListener("pointerdown", ({ target }) => {
  for (const menu of document.querySelectorAll(".filters .move[open]")) menu.open = menu.contains(target);
});
