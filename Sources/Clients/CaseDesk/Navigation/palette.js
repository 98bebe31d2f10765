// The dialog that finds any command (Ctrl K), and the one that lists the keys (?).
import { make } from "../Components/strip.js";
import { commands } from "./commands.js";

const part = selector => document.querySelector(`#palette ${selector}`);
const plain = text => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
const keyOf = ({ key }) => key ? [make("kbd", {}, key)] : [];

// The commands on offer, in the order of their options, and the function that runs the chosen one.
let offered = [], choose;

// The browser leaves the focus in a closed dialog until it draws again, and a fast key would be typed there.
export function close(dialog) {
  dialog.close();
  if (dialog.contains(document.activeElement)) document.activeElement.blur();
}

export function openPalette(run) {
  const dialog = document.querySelector("#palette");
  if (!dialog || dialog.open) return dialog && close(dialog);
  choose = run;
  part("input").value = "";
  dialog.showModal();
  offer();
}

// Returns 0 for the best match of a command with what was typed, 3 for the worst, and -1 for none.
function distance({ label, hint, group }, typed) {
  const [name, all] = [plain(label), plain(`${label} ${hint} ${group}`)];
  if (!typed.split(/\s+/).every(word => all.includes(word))) return -1;
  return [name === typed, name.startsWith(typed), name.includes(typed), true].indexOf(true);
}

function marked(label, typed) {
  const at = typed ? label.toLowerCase().indexOf(typed) : -1, end = at + typed.length;
  return at < 0 ? [label] : [label.slice(0, at), make("mark", {}, label.slice(at, end)), label.slice(end)];
}

function offer() {
  const words = part("input").value.trim(), typed = plain(words), seen = new Set();
  const found = commands().map(command => ({ ...command, distance: typed ? distance(command, typed) : 0 }))
    .filter(({ label, group, distance }) => label && distance >= 0 && !seen.has(`${group} ${label}`) && seen.add(`${group} ${label}`))
    .sort((one, other) => one.distance - other.distance);
  const search = part("a[data-search]");
  if (words && search) {
    search.search = new URLSearchParams({ q: words });
    found.push({ element: search, label: search.dataset.search.replace("{}", () => words), group: search.textContent });
  }
  const groups = [...Map.groupBy(found, ({ group }) => group)];
  offered = groups.flatMap(([, members]) => members);
  part("[role=listbox]").replaceChildren(...groups.map(([name, members]) => make("div", { role: "group", ariaLabel: name },
    make("p", { ariaHidden: "true" }, name), ...members.map(command => option(command, typed)))));
  part("[role=status]").hidden = offered.length > 0;
  select(0);
}

function option(command, typed) {
  const icon = command.element.querySelector(".i:not(.i-down)")?.className ?? "blank";
  const hint = command.hint ? [make("small", {}, command.hint)] : [];
  return make("div", { role: "option", id: `command-${offered.indexOf(command)}` }, make("i", { className: icon }),
    make("span", { className: "cut" }, ...marked(command.label, typed), ...hint), ...keyOf(command));
}

const numberOf = option => Number(option?.id.split("-")[1]);
function select(number) {
  part("[aria-selected]")?.removeAttribute("aria-selected");
  const option = part(`#command-${(number + offered.length) % offered.length}`);
  option?.setAttribute("aria-selected", "true");
  option?.scrollIntoView({ block: "nearest" });
  part("input").setAttribute("aria-activedescendant", option?.id ?? "");
}

function take(option) {
  const command = offered[numberOf(option)];
  if (!command) return;
  close(document.querySelector("#palette"));
  // A live update may have moved the command to another element since the options were made.
  const current = commands().find(({ label, group }) => label === command.label && group === command.group);
  const element = command.element.isConnected ? command.element : current?.element;
  if (element) choose(element);
}

document.addEventListener("input", ({ target }) => target.closest("#palette") && offer());
document.addEventListener("keydown", event => {
  if (!event.target.closest("#palette")) return;
  const chosen = part("[aria-selected]"), step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) select(numberOf(chosen) + step);
  else if (event.key === "Enter") take(chosen);
  else return;
  event.preventDefault();
});
document.addEventListener("click", ({ target }) => {
  // A click on a dialog itself is a click on its backdrop.
  if (target.matches("dialog.palette")) close(target);
  else if (target.closest("[data-show-keys]")) openKeys();
  else if (target.closest("#palette [role=option]")) take(target.closest("[role=option]"));
});

function openKeys() {
  const seen = new Set(), keyed = commands().filter(({ key }) => key && !seen.has(key) && seen.add(key));
  document.querySelector("#keys-here").replaceChildren(...[...Map.groupBy(keyed, ({ group }) => group)].map(([name, members]) =>
    make("section", {}, make("h3", {}, name), make("dl", {},
      ...members.flatMap(command => [make("dt", {}, command.label), make("dd", {}, ...keyOf(command))])))));
  document.querySelector("#keys").showModal();
}
