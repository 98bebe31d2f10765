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
// An article is read from its start, so the view does not pass this one until something else arrives.
let unread;
export function scrollToEnd() {
  isAtEnd = true;
  scroller.scrollTop = unread ? Math.max(scroller.scrollTop, unread.offsetTop - 8) : scroller.scrollHeight;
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

// An address can't carry the token, so a file is fetched and gets a local one. `token` returns the case's latest.
async function localAddress(path, token) {
  const response = await request(path, token());
  if (!response.ok) throw new Error(response.status);
  return URL.createObjectURL(await response.blob());
}

function drawFile(file, path, token) {
  const item = copyOf("file");
  item.querySelector("b").textContent = file.name;
  item.querySelector("small").textContent = file.bytes < 1e6 ? `${Math.ceil(file.bytes / 1e3)} kB` : `${(file.bytes / 1e6).toFixed(1)} MB`;
  item.disabled = !path;
  let local;
  const fetchFile = async () => local = await localAddress(path, token);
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

function openLinksApart(element) {
  for (const link of element.querySelectorAll("a")) Object.assign(link, { target: "_blank", rel: "noopener noreferrer" });
}

function drawArticle({ title, path }, html) {
  const item = copyOf("article");
  item.querySelector("a").href = path;
  item.firstChild.textContent = title;
  item.firstChild.insertAdjacentHTML("afterend", html);
  return item;
}

export const drawChoice = (title, onclick) => Object.assign(document.createElement("button"), { textContent: title, dir: "auto", onclick });

function draw(line, token) {
  const item = copyOf("line"), bubble = item.querySelector(".bubble"), name = line.mine ? texts.you : line.name || texts.company;
  item.classList.add(line.mine ? "mine" : "theirs");
  item.querySelector(".avatar").dataset.initial = initialOf(name);
  item.querySelector("b").textContent = name;
  item.querySelector(".tag").hidden = !line.isAI;
  // The node has sanitized the HTML, and the frame's policy runs no script in it.
  if (line.article) bubble.append(drawArticle(line.article, line.html));
  else if (line.html) bubble.innerHTML = line.html;
  else writeText(bubble, line.offered?.length ? texts.offer : line.text);
  if (line.offered?.length) {
    item.append(Object.assign(document.createElement("div"), { className: "choices" }));
    item.lastChild.append(...line.offered.map(({ id, title }) => Object.assign(drawChoice(title), { value: id })));
  }
  bubble.classList.toggle("rich", Boolean(line.html));
  openLinksApart(bubble);
  // A line needs a text, so files without one are sent with their names.
  bubble.hidden = line.text === line.files.map(file => file.name).join(", ");
  bubble.after(...line.files.flatMap((file, index) => {
    const path = token && `attachments/${line.number}/${index + 1}`, images = bubble.querySelectorAll(`img[data-attachment="${index + 1}"]`);
    if (!images.length || !path) return drawFile(file, path, token);
    // A picture that does not arrive can still be asked for as a file.
    localAddress(path, token).then(src => images.forEach(image => Object.assign(image, { src, onclick: () => drawFile({ ...file, isPicture: false }, path, token).click() })),
      () => bubble.after(drawFile(file, path, token)));
    return [];
  }));
  writeTime(item.querySelector("time"), line.at ?? line.order);
  return item;
}

let previous;
export function appendLine(line, token) {
  const item = draw(line, token);
  const hasSameAuthor = ["mine", "name", "isAI"].every(key => previous?.[key] === line[key]);
  item.classList.toggle("follows", hasSameAuthor && line.at - previous.at < groupMs);
  previous = line;
  unread = line.article && item;
  log.append(item);
}

// Shows an article that the visitor has chosen to read. It is no part of the case.
export function appendArticle(article) {
  const item = drawArticle(article, article.html);
  openLinksApart(item);
  item.classList.add("card");
  document.body.classList.add("begun");
  [previous, unread] = [null, item];
  log.append(item);
  item.focus({ preventScroll: true });
  scrollToEnd();
  return item;
}

export function appendNote(text) {
  previous = unread = null;
  log.append(Object.assign(document.createElement("p"), { className: "note", textContent: text }));
}

// Shows exactly these lines as being on their way.
export function showWaiting(lines) {
  const old = new Map([...waiting.children].map(item => [item.dataset.key, item]));
  if ([...old.keys()].join() === lines.map(line => line.key).join()) return;
  if (lines.length) unread = null;
  waiting.replaceChildren(...lines.map(line => {
    const item = old.get(line.key) ?? draw({ ...line, mine: true });
    item.dataset.key = line.key;
    return item;
  }));
}
