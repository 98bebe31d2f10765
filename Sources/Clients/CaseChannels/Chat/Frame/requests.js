// The frame's requests to the node. The token travels in a header, and no cookie does.
const base = location.pathname.replace(/\/frame$/, "");

// A request that gets no response within this time is repeated, at another node if there is a load balancer.
const responseMsMax = 10000;
const pauseMsMin = 150, pauseMsMax = 2000;

// 128 random bits. `crypto.randomUUID` is missing on a site without TLS.
export const makeKey = () => [...crypto.getRandomValues(new Uint8Array(16))].map(byte => byte.toString(16).padStart(2, "0")).join("");

// The frame has settled when `data-pending` is 0: it has started, shows the whole chat, and has nothing under way.
const pending = new Set(["start"]);
export function setPending(work, isPending) {
  pending[isPending ? "add" : "delete"](work);
  document.documentElement.dataset.pending = pending.size;
}

export function request(path, token, options) {
  // The node's refusals come in the frame's language, which is the page's.
  const headers = { "Accept-Language": document.documentElement.lang, ...token && { Authorization: `Bearer ${token}` } };
  return fetch(`${base}/${path}`, { credentials: "omit", headers, ...options });
}

// Posts fields or a file. Returns the response's JSON with its `status`, which is 0 if the outcome is unknown.
export async function post(path, token, body = {}) {
  const isFile = body instanceof Blob, work = {};
  setPending(work, true);
  try {
    const response = await request(path, token, {
      method: "POST", body: isFile ? body : new URLSearchParams(body), signal: isFile ? null : AbortSignal.timeout(responseMsMax),
    });
    // A proxy's own error page is no JSON, and so counts as unknown too.
    const result = await response.json();
    const waitMs = 1000 * response.headers.get("Retry-After");
    return { ...result, status: response.status < 500 ? response.status : 0, waitMs };
  } catch {
    return { status: 0 };
  } finally {
    setPending(work, false);
  }
}

// Waits before the next attempt, but no longer than until the browser is online again. Returns true in that case:
// the earlier failures then say nothing about the node, and must not lengthen the next wait.
export function pause(failures, ms = Math.min(pauseMsMax, pauseMsMin * 1.5 ** failures) * (.5 + Math.random() / 2)) {
  return new Promise(resolve => {
    const end = event => { clearTimeout(timer); removeEventListener("online", end); resolve(Boolean(event)); };
    const timer = setTimeout(end, ms);
    addEventListener("online", end);
  });
}

// Repeats a post until its outcome is known, and no limit holds it back.
export async function insist(path, token, body) {
  for (let failures = 0; ; failures++) {
    const result = await post(path, token, body);
    if (result.status && result.status !== 429) return result;
    await pause(failures, result.waitMs || undefined);
  }
}
