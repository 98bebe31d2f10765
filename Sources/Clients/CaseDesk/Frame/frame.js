// Adds live updates to the pages. Every page also works without JavaScript.
import { begin as watch } from "../Navigation/alerts.js";
import { restoreScroll, searchOn } from "../Inbox/list.js";
import { begin as tellPresence } from "../Navigation/presence.js";
import { follow, pollProblems } from "../Live/stream.js";
import { arrive } from "./visits.js";

arrive(document);
restoreScroll();
searchOn();
const [hasAvailability, isLive] = ["#availability", "#cases, #log, #views .count, #board"].map(part => document.querySelector(part));
if (hasAvailability) tellPresence();
if (isLive) {
  watch();
  follow();
}
if (document.querySelector("#problems") && !(hasAvailability && isLive)) pollProblems();
