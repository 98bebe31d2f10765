// Loads the styles and the script of `SuggestionBar` with the first case that has one. The first page has no room for them.
import { make } from "../Components/strip.js";

let sheet;
function load() {
  const { style, script } = document.querySelector("#aids")?.dataset ?? {};
  if (!style || sheet) return;
  // The next case tries again.
  const onerror = () => { sheet = sheet.remove(); };
  document.head.append(sheet = make("link", { rel: "stylesheet", href: style, onerror, onload: () => import(script).catch(onerror) }));
}
document.addEventListener("case:shown", load);
load();
