// Draws the conversation. The log has the cluster's lines, which are appended and never replaced, so that a screen reader
// reads each once. Lines on their way stand below it.
import { request } from "./requests.js";

export const find = selector => document.querySelector(selector);
export const texts = document.body.dataset;
export const copyOf = id => find(`#${id}-template`).content.firstElementChild.cloneNode(true);
export const initialOf = name => [...name.trim()][0]?.toUpperCase() ?? "";

// Lines of one author within this time form a group, with one name and one time.
const groupMs = 5 * 60000;
const scroller = find("main"), log = find("#log"), waiting = find("#waiting");

// The view follows the newest line, unless the visitor has scrolled up.
let isAtEnd = true;
export function scrollToEnd() {
  isAtEnd = true;
  scroller.scrollTop = scroller.scrollHeight;
}
let lastTop = 0;
scroller.onscroll = () => {
  const { scrollTop, scrollHeight, clientHeight } = scroller;
  isAtEnd = scrollHeight - scrollTop - clientHeight < 40 || (isAtEnd && scrollTop >= lastTop);
  lastTop = scrollTop;
};
const sizes = new ResizeObserver(() => isAtEnd && scrollToEnd());
for (const element of [scroller, find("#thread")]) sizes.observe(element);

// Writes a time with as much of its date as the reader needs.
export function writeTime(element, ms) {
  const date = new Date(ms), isToday = date.toDateString() === new Date().toDateString();
  const day = isToday ? {} : Math.abs(ms - Date.now()) < 6 * 86400000 ? { weekday: "long" } : { day: "numeric", month: "short" };
  const { lang } = document.documentElement, locale = navigator.languages.find(tag => tag.startsWith(lang)) ?? lang;
  element.dateTime = date.toISOString();
  element.textContent = date.toLocaleString(locale, { ...day, hour: "numeric", minute: "2-digit" });
}

function writeText(element, text) {
  text.split(/(https?:\/\/[^\s<>"]*[^\s<>".,;:!?)'])/).forEach((part, index) => {
    element.append(index % 2 ? Object.assign(document.createElement("a"), { href: part, textContent: part }) : part);
  });
}

function drawFile(file, path, token) {
  const item = copyOf("file");
  item.querySelector("b").textContent = file.name;
  item.querySelector("small").textContent = file.bytes < 1e6 ? `${Math.ceil(file.bytes / 1e3)} kB` : `${(file.bytes / 1e6).toFixed(1)} MB`;
  item.disabled = !path;
  // An address can't carry the token, so the file is fetched and gets a local one.
  let local;
  const fetchFile = async () => {
    const response = await request(path, token);
    if (!response.ok) throw new Error(response.status);
    return local = URL.createObjectURL(await response.blob());
  };
  item.onclick = async () => {
    try {
      Object.assign(document.createElement("a"), { href: local ?? await fetchFile(), download: file.name }).click();
    } catch {
      find("#alert").textContent = texts.noDownload;
    }
  };
  if (path && file.isPicture) {
    const picture = Object.assign(new Image(), { alt: "", onload: () => item.prepend(picture) });
    // Without its picture, the file can still be downloaded.
    fetchFile().then(address => { picture.src = address; }, () => {});
  }
  return item;
}

function draw(line, token) {
  const item = copyOf("line"), bubble = item.querySelector(".bubble"), name = line.mine ? texts.you : line.name || texts.company;
  item.classList.add(line.mine ? "mine" : "theirs");
  item.querySelector(".avatar").dataset.initial = initialOf(name);
  item.querySelector("b").textContent = name;
  item.querySelector(".tag").hidden = !line.isAI;
  // The node has sanitized the HTML, and the frame's policy runs no script in it.
  if (line.html) bubble.innerHTML = line.html;
  else writeText(bubble, line.text);
  bubble.classList.toggle("rich", Boolean(line.html));
  for (const link of bubble.querySelectorAll("a")) Object.assign(link, { target: "_blank", rel: "noopener noreferrer" });
  // A line needs a text, so files without one are sent with their names.
  bubble.hidden = line.text === line.files.map(file => file.name).join(", ");
  bubble.after(...line.files.map((file, index) => drawFile(file, token && `files/${line.number}/${index}`, token)));
  writeTime(item.querySelector("time"), line.at ?? line.order);
  return item;
}

let previous;
export function appendLine(line, token) {
  const item = draw(line, token);
  item.classList.toggle("follows", previous?.mine === line.mine && previous.name === line.name && line.at - previous.at < groupMs);
  previous = line;
  log.append(item);
}

export function appendNote(text) {
  previous = null;
  log.append(Object.assign(document.createElement("p"), { className: "note", textContent: text }));
}

// Shows exactly these lines as being on their way.
export function showWaiting(lines) {
  const old = new Map([...waiting.children].map(item => [item.dataset.key, item]));
  if ([...old.keys()].join() === lines.map(line => line.key).join()) return;
  waiting.replaceChildren(...lines.map(line => {
    const item = old.get(line.key) ?? draw({ ...line, mine: true });
    item.dataset.key = line.key;
    return item;
  }));
}
