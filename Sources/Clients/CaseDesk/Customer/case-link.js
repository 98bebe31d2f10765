// The link in an email carries its token in the URL fragment, which browsers never send. This script removes it from the
// history, and posts it. The response leads to the case.
function openCaseLink() {
  const form = document.querySelector("#case-link"), token = location.hash.slice(1);
  form?.classList.toggle("asks", !token);
  if (!form || !token) return;
  form.elements.token.value = token;
  history.replaceState(null, "", location.pathname);
  form.submit();
}
addEventListener("hashchange", openCaseLink);
// "Back" may bring the page out of the browser's cache.
addEventListener("pageshow", ({ persisted }) => persisted && openCaseLink());
openCaseLink();
