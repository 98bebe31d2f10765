// Counts the page's unfinished work in the root's `data-pending`: requests, queued updates and keys, drafts on their way to
// or from storage, and the start of the event stream. The page has settled when the count is 0.
//
// The count is kept in the document, because a script that loads on demand has its own copy of this module.
const { dataset } = document.documentElement;
const add = count => { dataset.pending = Number(dataset.pending ?? 0) + count; };

// Counts `promise` as unfinished work, and passes its outcome on.
export function track(promise) {
  add(1);
  return promise.finally(() => add(-1));
}

// Like `fetch`, but tracked until the whole response is there. Its body is in `bytes` and `text`.
export const fetchWhole = (address, options) => track(fetch(address, options).then(async answer => {
  const { ok, status, redirected, url } = answer, bytes = await answer.arrayBuffer();
  return { ok, status, redirected, url, bytes, type: answer.headers.get("Content-Type"), get text() { return new TextDecoder().decode(bytes); } };
}));

// The path of a customer's case, or nothing on any other page. An email's link is valid only below that path.
export const ownPath = location.pathname.match(/^\/my\/\w{13}$/)?.[0] ?? "";
