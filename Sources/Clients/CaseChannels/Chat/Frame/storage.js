// The frame's own storage, which the site's tabs share. Where the browser refuses it, values last as long as the page.
//
// - `chat`: the token and the case. A guest's has the `key` that began it.
// - `line ORDER`: a line that the cluster has not confirmed. Each line has its own key, because two tabs that rewrite one
//   list can lose each other's changes.
// - `seen`, `draft`: the number of the last line that was reported as seen, and the text in the box.
// - `over`: the case of the last chat, and the reason why it is over. The other tabs need it.

// The values that the frame had before `restart`.
export const carried = history.state ?? {};
history.replaceState(null, "");
const memory = new Map(carried.memory);
let prefix;

// Loads the frame again, in the language `lang`. The history keeps `values` and the memory meanwhile, and the site can't read it.
export function restart(values, lang) {
  history.replaceState({ ...values, memory: [...memory] }, "", lang ? `?lang=${lang}` : null);
  location.reload();
}

// Each signed-in user has a storage of their own, and the guests have one.
export function openStorage(widget, user) {
  prefix = `chat ${JSON.stringify([widget, user])} `;
}

export const storageName = () => prefix;

export function read(key) {
  try {
    return JSON.parse(memory.get(prefix + key) ?? localStorage.getItem(prefix + key));
  } catch {
    return null;
  }
}

export const outlivesPage = () => !memory.has(`${prefix}chat`);

function store(name, value) {
  memory.delete(name);
  try {
    if (value === null) localStorage.removeItem(name);
    else localStorage.setItem(name, JSON.stringify(value));
  } catch {
    if (value !== null) memory.set(name, JSON.stringify(value));
  }
}

// Null removes the key.
export const write = (key, value) => store(prefix + key, value);

function names() {
  try {
    return [...new Set([...memory.keys(), ...Object.keys(localStorage)])];
  } catch {
    return [...memory.keys()];
  }
}

// Returns the keys that begin with `start`, sorted.
export const keys = start => names().filter(name => name.startsWith(prefix + start)).map(name => name.slice(prefix.length)).sort();

// Removes the values of everybody for whom `isGone(widget, user)` is true.
export function forgetPeople(isGone) {
  for (const name of names()) {
    const whose = /^chat (\[.*\]) /.exec(name);
    if (whose && isGone(...JSON.parse(whose[1]))) store(name, null);
  }
}
