// Opens the case of a call that the user has answered, once, and not while they type. See `Ring.opensOnce`.
import { opened } from "../Frame/updates.js";
import { isWriting } from "../Frame/sending.js";
import { visit } from "../Frame/visits.js";

// A visible tab goes first. A hidden one opens the case only if no other has, as when a softphone covers the browser.
const hiddenMilliseconds = 500;

document.addEventListener("ring:came", ({ target: { dataset } }) => {
  if (!dataset.opensOnce) return;
  const place = `call ${document.documentElement.dataset.reader}`;
  const open = () => navigator.locks.request(place, () => {
    if (localStorage.getItem(place) === dataset.opensOnce) return;
    localStorage.setItem(place, dataset.opensOnce);
    const isTyping = isWriting() && document.activeElement.value;
    if (!isTyping && opened(document).case !== dataset.case) visit(`/desk/mine/${dataset.case}`);
  });
  document.hidden ? setTimeout(open, hiddenMilliseconds) : open();
});
