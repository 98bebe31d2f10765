// The link in an email carries its token in the URL fragment, which browsers never send. This script copies the token
// into the form, removes it from the history, and shows the case's subject.
import { fetchWhole } from "../Frame/pending.js";

async function takeCaseLink() {
  const form = document.querySelector("#case-link"), token = location.hash.slice(1);
  if (!form || !token) return;
  form.elements.token.value = token;
  history.replaceState(null, "", location.pathname);
  // Without a response the page keeps its general heading, and the form reports the reason.
  const answer = await fetchWhole("/case/subject", { method: "POST", body: new URLSearchParams({ token }) }).catch(() => null);
  if (!answer?.ok) return;
  const heading = document.querySelector("#subject"), subject = answer.text;
  document.title = document.title.replace(heading.textContent, () => subject);
  Object.assign(heading, { textContent: subject, translate: false });
}
addEventListener("hashchange", takeCaseLink);
takeCaseLink();
