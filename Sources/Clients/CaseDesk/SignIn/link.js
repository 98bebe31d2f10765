// A sign-in link carries its token in the URL fragment, which browsers never send to a server.
function takeLink() {
  const form = document.querySelector("#signin");
  if (!form || location.hash.length < 2) return;
  form.elements.token.value = location.hash.slice(1);
  history.replaceState(null, "", "/signin");
}
addEventListener("hashchange", takeLink);
takeLink();
