// Loads the styles and the script of `SuggestionBar` with the first case that has one. The first page has no room for them.
import { make } from "../Components/strip.js";
import { track } from "../Frame/pending.js";

let sheet;
function load() {
  const { style, script } = document.querySelector("#aids")?.dataset ?? {};
  if (!style || sheet) return;
  const styled = new Promise((onload, onerror) => document.head.append(sheet = make("link", { rel: "stylesheet", href: style, onload, onerror })));
  // After a failure, the next case tries again.
  track(styled.then(() => import(script))).catch(() => { sheet = sheet.remove(); });
}
document.addEventListener("case:shown", load);
load();
