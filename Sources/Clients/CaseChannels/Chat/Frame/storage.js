// The frame's own storage, which the site's tabs share. Where the browser refuses it, values last as long as the page.
//
// - `chat`: the token and the case. A guest's has the `key` that began it.
// - `line ORDER`: a line that the cluster has not confirmed. Each line has its own key, because two tabs that rewrite one
//   list can lose each other's changes.
// - `seen`, `draft`: the number of the last line that was reported as seen, and the text in the box.
// - `over`: the case of the last chat, and the reason why it is over. The other tabs need it.
//
// The next user of the browser must find nothing of use of a signed-in user's. So their token stays in this page's memory,
// and their draft and lines in the tab's storage.

// The values that the frame had before `restart`.
export const carried = history.state ?? {};
history.replaceState(null, "");
const memory = new Map(carried.memory);
// The latest token for each case.
const tokens = new Map();
let prefix, isSigned;

// Loads the frame again, in the language `lang`. The history keeps `values` and the memory meanwhile, and the site can't read it.
export function restart(values, lang) {
  history.replaceState({ ...values, memory: [...memory] }, "", lang ? `?lang=${lang}` : null);
  location.reload();
}

// Each signed-in user has a storage of their own, and the guests have one.
export function openStorage(widget, user) {
  prefix = `chat ${JSON.stringify([widget, user])} `;
  isSigned = Boolean(user);
  tokens.clear();
}

export const storageName = () => prefix;

export const tokenOf = id => tokens.get(id);

// Returns a chat as it may be stored.
export const storable = chat => chat && isSigned ? { ...chat, token: undefined } : chat;

export const isTyped = key => /^(draft|line )/.test(key);
const placeOf = key => isSigned && isTyped(key) ? sessionStorage : localStorage;

// A signed-in user's chat has no token until the cluster has given this page one.
export function read(key) {
  let value;
  try {
    value = JSON.parse(memory.get(prefix + key) ?? placeOf(key).getItem(prefix + key));
  } catch {
    return null;
  }
  if (key === "chat" && value) tokens.set(value.case, value.token ??= tokens.get(value.case));
  return value;
}

export const outlivesPage = () => !memory.has(`${prefix}chat`);

// Null removes the key.
export function write(key, value) {
  if (value === null) return remove(prefix + key);
  if (key === "chat") tokens.set(value.case, value.token);
  const text = JSON.stringify(key === "chat" ? storable(value) : value);
  memory.delete(prefix + key);
  try {
    placeOf(key).setItem(prefix + key, text);
  } catch {
    memory.set(prefix + key, text);
  }
}

// Returns the storages that the browser allows.
const places = () => ["localStorage", "sessionStorage"].flatMap(name => {
  try {
    return globalThis[name] ?? [];
  } catch {
    return [];
  }
});

function remove(name) {
  memory.delete(name);
  for (const place of places()) place.removeItem(name);
}

const names = () => [...new Set([...memory.keys(), ...places().flatMap(Object.keys)])];

// Returns the keys that begin with `start`, sorted.
export const keys = start => names().filter(name => name.startsWith(prefix + start)).map(name => name.slice(prefix.length)).sort();

// Removes the values of everybody for whom `isGone(widget, user, key)` is true.
export function forgetPeople(isGone) {
  for (const name of names()) {
    const whose = /^chat (\[.*\]) /.exec(name);
    if (whose && isGone(...JSON.parse(whose[1]), name.slice(whose[0].length))) remove(name);
  }
}
