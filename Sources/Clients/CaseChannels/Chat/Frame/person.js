// Finds out whose chat the frame shows, and brings that person's storage up to date with the cluster.
import { unsent } from "./outbox.js";
import { insist } from "./requests.js";
import { forgetPeople, isTyped, keys, openStorage, read, write } from "./storage.js";
import { texts } from "./thread.js";

// An older unsent line of a guest's may be a former user's. `CaseLimits.guestSignInTime` does the same for a chat.
const guestMsMax = 3600000;

// Returns the fields that ask the cluster for a person's chat. `chat` is the one that the browser knows, if any.
export const personOf = (identity, chat) => ({ identity, case: chat?.case ?? "", key: chat?.key ?? "" });

// Stores the chat that the cluster has found for a signed-in user. The stored one stays while lines wait for it.
export function takeFound({ token, case: id, suspended }) {
  const stored = read("chat");
  if (token && (!stored || id === stored.case || !unsent().length)) write("chat", { token, case: id, suspended });
}

// Removes the text that signed-in users have left in this tab.
export const forgetTyped = () => forgetPeople((_, user, key) => user && isTyped(key));

// Opens the storage of the user whom the JWT names, and returns their ID. That is empty for a guest, and for a JWT that
// the cluster refuses. With `forgets`, nothing of anybody else stays in the browser.
export async function openPerson(identity, forgets) {
  openStorage(texts.widget, "");
  const guests = forgets ? null : read("chat");
  const found = identity ? await insist("identity", "", personOf(identity, guests)) : {}, { signedAs: user = "" } = found;
  forgetPeople((widget, other) => user && other === user ? false : forgets || Boolean(user && other && widget === texts.widget));
  if (!user) return user;
  const goesOn = guests ? found.case === guests.case : !read("chat") && unsent().some(line => Date.now() - line.order < guestMsMax);
  const moved = goesOn ? keys("").map(key => [key, read(key)]) : [];
  for (const [key] of moved) write(key, null);
  openStorage(texts.widget, user);
  for (const [key, value] of moved) write(key, key === "chat" ? null : value);
  takeFound(found);
  return user;
}
