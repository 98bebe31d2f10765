// The small conveniences of an open case.

// The server reads a date in this zone.
document.addEventListener("submit", ({ target }) => {
  const zone = target.querySelector("input[type=hidden][name=zone]");
  if (zone && target.closest("#moves, #composer")) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}, true);

// A browser sends a half-typed date as empty, which would park the case without one. This makes the server refuse it.
document.addEventListener("formdata", ({ target, formData }) => {
  if (target.querySelector(".when :invalid")) formData.set("until", "incomplete");
}, true);

// A click elsewhere closes the menus of the header and the composer. Their forms keep what was typed.
document.addEventListener("click", ({ target }) => {
  for (const menu of document.querySelectorAll(":is(.talk > header, #ways) details[open]")) {
    if (target.isConnected && !menu.contains(target)) menu.open = false;
  }
});
