// The frame's own storage, which the site's tabs share. Where the browser refuses it, values last as long as the page.
//
// - `chat`: the token and the case.
// - `line ORDER`: a line that the cluster has not confirmed. Each line has its own key, because two tabs that rewrite one
//   list can lose each other's changes.
// - `seen`, `draft`: the number of the last line that was reported as seen, and the text in the box.
const memory = new Map();
let prefix;

// A signed-in user's chat is kept apart from that of the next user of the browser.
export function openStorage(widget, user) {
  prefix = `chat ${JSON.stringify([widget, user])} `;
}

export function read(key) {
  try {
    return JSON.parse(memory.get(key) ?? localStorage.getItem(prefix + key));
  } catch {
    return null;
  }
}

export const outlivesPage = () => !memory.has("chat");

// Null removes the key.
export function write(key, value) {
  memory.delete(key);
  try {
    if (value === null) localStorage.removeItem(prefix + key);
    else localStorage.setItem(prefix + key, JSON.stringify(value));
  } catch {
    if (value !== null) memory.set(key, JSON.stringify(value));
  }
}

// Returns the keys that begin with `start`, sorted.
export function keys(start) {
  const found = new Set(memory.keys());
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(prefix)) found.add(key.slice(prefix.length));
  } catch {
    // Only the memory has values.
  }
  return [...found].filter(key => key.startsWith(start)).sort();
}
