// Keeps the user's drafts in the browser, by name.
//
// The persistent copy is encrypted with a key that the cluster gives only to the author, so the browser's next user
// cannot read it. An unencrypted copy in sessionStorage covers the time until the persistent copy is written, and is
// removed when the user changes.
import { track } from "./pending.js";

export const reader = document.documentElement.dataset.reader;
const { draftKey } = document.documentElement.dataset;
// The number of days after which an untouched draft is deleted.
const daysMax = 90;

const windowName = name => `draft ${reader} ${name}`;
for (const name of Object.keys(sessionStorage)) {
  if (name.startsWith("draft ") && !name.startsWith(windowName(""))) sessionStorage.removeItem(name);
}

const request = indexedDB.open("casecluster", 1);
request.onupgradeneeded = () => request.result.createObjectStore("drafts");
const database = new Promise((done, fail) => {
  request.onsuccess = () => done(request.result);
  request.onerror = () => fail(request.error);
});
// IndexedDB may be unavailable in a private window. The error can be ignored here, because all code that awaits
// `database` gets the same error.
database.catch(() => {});

// Runs the one request that `work` makes in a transaction of its own, and returns its result.
async function inStore(mode, work) {
  const change = (await database).transaction("drafts", mode, { durability: "strict" });
  const found = work(change.objectStore("drafts"));
  // WebKit suspends a page that is left. A transaction that still waits for that page would block the drafts of all others.
  change.commit();
  return new Promise((done, fail) => {
    change.oncomplete = () => done(found.result);
    change.onabort = () => fail(change.error);
  });
}

// Web Crypto is available only over HTTPS and on localhost.
const keyBytes = Uint8Array.from(atob(draftKey ?? ""), letter => letter.charCodeAt(0));
const secret = draftKey && crypto.subtle
  ? crypto.subtle.importKey("raw", keyBytes, "AES-GCM", false, ["encrypt", "decrypt"]) : null;

// The latest unsaved text of each draft. Null means that the draft must be deleted.
const unstored = new Map();
let storing = null;

// Saves `text`, or deletes it if it is null. The promise settles when the persistent copy is up to date.
export function store(name, text) {
  unstored.set(name, text);
  // Save to sessionStorage first, because the user may leave before the IndexedDB write finishes. An empty string tells
  // the next page to delete the draft from IndexedDB.
  sessionStorage.setItem(windowName(name), text ?? "");
  if (secret) storing ??= track(storeAll());
  return storing;
}

const largePrefix = "large ";

// Saves the bytes of a file, for as long as a stored text has its name. Returns false if they can't be saved.
export const storeLarge = async (name, bytes) => Boolean(secret) && await track(seal(largePrefix + name, bytes)).then(() => true, () => false);
export const storedLarge = name => unseal(largePrefix + name);

async function dropUnusedLarge() {
  const { true: large, false: others = [] } = Object.groupBy(await storedNames(), name => name.startsWith(largePrefix));
  const texts = large && (await Promise.all(others.map(stored))).join();
  for (const place of large ?? []) {
    // A text may have the name percent-encoded.
    const name = place.slice(largePrefix.length).match(/^[\w.-]*/)[0];
    if (!texts.includes(name)) await seal(place, null);
  }
}

async function storeAll() {
  while (unstored.size) {
    const [[next, latest]] = unstored;
    try {
      await seal(next, latest);
      if (unstored.get(next) === latest) dropOwn(next);
    } catch {
      // The draft could not be saved to IndexedDB, probably because it is full. The draft stays in sessionStorage.
    }
    // If the draft changed during the write, leave it in `unstored` so that it is written again.
    if (unstored.get(next) === latest) unstored.delete(next);
  }
  storing = null;
}

// Removes this tab's unencrypted copy.
export const dropOwn = name => sessionStorage.removeItem(windowName(name));

const ownNames = () =>
  Object.keys(sessionStorage).filter(name => name.startsWith(windowName(""))).map(name => name.slice(windowName("").length));

export async function storedNames() {
  const places = secret ? await inStore("readonly", drafts => drafts.getAllKeys()).catch(() => []) : [];
  return new Set([...places.filter(place => place.startsWith(`${reader} `)).map(place => place.slice(reader.length + 1)), ...ownNames()]);
}

async function seal(name, text) {
  const place = `${reader} ${name}`;
  if (text === null) return inStore("readwrite", drafts => drafts.delete(place));
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const sealed = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await secret, typeof text === "string" ? new TextEncoder().encode(text) : text);
  return inStore("readwrite", drafts => drafts.put({ iv, sealed, at: Date.now() }, place));
}

// Returns the text, or a falsy value if there is none.
export async function stored(name) {
  const own = sessionStorage.getItem(windowName(name));
  if (own !== null) return own;
  const bytes = await unseal(name);
  return bytes && new TextDecoder().decode(bytes);
}

async function unseal(name) {
  if (!secret) return null;
  try {
    const found = await inStore("readonly", drafts => drafts.get(`${reader} ${name}`));
    if (!found) return null;
    return await crypto.subtle.decrypt({ name: "AES-GCM", iv: found.iv }, await secret, found.sealed);
  } catch {
    // The draft cannot be decrypted: it predates a cluster restore, which changes all users' keys.
    return null;
  }
}

async function dropOld() {
  const oldest = Date.now() - daysMax * 86_400_000;
  for (const place of await inStore("readonly", drafts => drafts.getAllKeys())) {
    const found = await inStore("readonly", drafts => drafts.get(place));
    if (found?.at < oldest) await inStore("readwrite", drafts => drafts.delete(place));
  }
}
if (reader) {
  dropOld().catch(() => {});
  // Finish the writes that were interrupted when the user left the previous page.
  for (const name of ownNames()) store(name, sessionStorage.getItem(windowName(name)) || null);
  dropUnusedLarge();
  setInterval(dropUnusedLarge, 3_600_000);
}
