// Adds live updates to the pages. Every page also works without JavaScript.
import { begin as watch } from "./alerts.js";
import "./keys.js";
import { findPlace, searchOn } from "./list.js";
import { begin as tellPresence } from "./presence.js";
import "./sending.js";
import { follow, pollProblems } from "./stream.js";
import { arrive } from "./visits.js";

// A sign-in link carries its token in the URL fragment, which browsers never send to a server.
function takeLink() {
  const form = document.querySelector("#signin");
  if (!form || location.hash.length < 2) return;
  form.elements.token.value = location.hash.slice(1);
  history.replaceState(null, "", "/signin");
}
addEventListener("hashchange", takeLink);
takeLink();

arrive(document);
findPlace();
searchOn();
const [takesCases, isLive] = ["#me .switch", "#cases, #log, #board"].map(part => document.querySelector(part));
if (takesCases) tellPresence();
if (isLive) {
  watch();
  follow();
}
if (document.querySelector("#problems") && !(takesCases && isLive)) pollProblems();
