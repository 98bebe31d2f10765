// Brings an element up to date with the server's new markup for it.
//
// The morph compares that markup with the server's last one, not with the page, and changes only what differs. So all that
// users and scripts have done to the page stays without being marked. An element that stays is never moved or replaced,
// and keeps its focus, selection, scroll position, picture or sound.

// The server's last markup for each node: its key, and an element's attributes and child nodes.
const served = new WeakMap();

// These keep their content: an element that the response leaves out, the notice, and a form's idempotency key and version.
const kept = "[data-keep], #notice, [type=hidden]:is([name=key], [name=version])";
// An element that the server has dropped stays while it is or has one of these, because the user is working there.
const held = ".move[open], [data-under-way], [data-begun]:focus-within";

// Only nodes with the same key are taken for each other. A menu is known by its form.
function keyOf(node) {
  if (!(node instanceof Element)) return node.nodeName;
  if (node.id) return `${node.localName}#${node.id}`;
  const form = node.localName === "details" && node.querySelector(":scope > form");
  if (form) return `details ${keyOf(form)}`;
  // A checkbox has a name of its own. In a row, its value is the case's version.
  const isChoice = node.matches("button, option, [type=radio]");
  const names = ["action", "src", "name", "data-name", ...isChoice ? ["value"] : []].map(name => node.getAttribute(name) ?? "");
  // The link to a case is the same in every list.
  return `${node.localName} ${names.join("") || node.getAttribute("href")?.split("/").at(-1) || node.classList[0]}`;
}

const attributesOf = element => new Map(element.getAttributeNames().map(name => [name, element.getAttribute(name)]));
function remember(node) {
  const children = [...node.childNodes];
  served.set(node, { key: keyOf(node), attributes: node instanceof Element && attributesOf(node), children });
  children.forEach(remember);
}
remember(document.body);

// Parses the server's markup. Its elements can be morphed once they are in the page.
export function parse(text) {
  const page = new DOMParser().parseFromString(text, "text/html");
  remember(page.body);
  return page;
}

// The property that holds a field's input, and its value for a field that the user has not touched.
function defaultOf(field) {
  if (field.matches("select")) return ["value", (field.querySelector("[selected]") ?? field.options[0])?.value ?? ""];
  return field.matches("[type=radio], [type=checkbox]") ? ["checked", field.defaultChecked] : ["value", field.defaultValue];
}

// Gives a field the server's value again.
export function resetField(field) {
  const [property, value] = defaultOf(field);
  if (field[property] !== value) field[property] = value;
}

// `fresh` gives up its new nodes. With `data-after`, it holds only the children that follow the one with that id.
export function morph(old, fresh) {
  const last = served.get(old);
  if (!last || !fresh) return;
  if (!(old instanceof Element)) return old.data === fresh.data || void (old.data = fresh.data);
  if (fresh.matches(kept)) return;
  const [property, initial] = old.matches("input, textarea, select") ? defaultOf(old) : [], typed = property && old[property];
  const { after } = fresh.dataset;
  if (!after) morphAttributes(old, fresh, last);
  morphChildren(old, fresh, last, after ? last.children.findIndex(child => child.id === after) + 1 : 0);
  if (property && typed === initial) resetField(old);
  else if (property && old[property] !== typed) old[property] = typed;
}

function morphAttributes(old, fresh, last) {
  const attributes = attributesOf(fresh);
  for (const name of new Set([...last.attributes.keys(), ...attributes.keys()])) {
    // Only the user opens and closes a menu.
    if (name === "open" || attributes.get(name) === last.attributes.get(name)) continue;
    if (attributes.has(name)) old.setAttribute(name, attributes.get(name));
    else old.removeAttribute(name);
  }
  last.attributes = attributes;
}

function morphChildren(parent, fresh, last, start) {
  const children = last.children.slice(0, start);
  for (const [old, next] of align(last.children.slice(start), [...fresh.childNodes])) {
    if (old && next) morph(old, next);
    else if (next) insert(next, parent, children);
    else if (!old.matches?.(held) && !old.querySelector?.(held)) old.remove();
    else children.push(old);
    if (next) children.push(old ?? next);
  }
  last.children = children;
}

// Puts a new node behind the last of `before` that no script has taken away.
function insert(node, parent, before) {
  const previous = before.findLast(child => child.parentNode === parent);
  if (previous) previous.after(node);
  else parent.prepend(node);
}

// Pairs the nodes with equal keys, in their order, so that as many elements as possible stay: a weighted longest common
// subsequence. A node that comes or goes has no partner.
function align(olds, news) {
  const [oldKeys, newKeys] = [olds, news].map(nodes => nodes.map(node => served.get(node)?.key ?? keyOf(node)));
  if (olds.length === news.length && oldKeys.every((key, index) => key === newKeys[index])) return olds.map((old, index) => [old, news[index]]);
  const weights = olds.map(old => old.contains(document.activeElement) ? 1e6 : old instanceof Element ? 100 : 1);
  // `best[i][j]` is the weight of the nodes that can stay from `olds[i]` and `news[j]` on.
  const best = Array.from({ length: olds.length + 1 }, () => new Uint32Array(news.length + 1));
  const paired = (i, j) => oldKeys[i] === newKeys[j] ? weights[i] + best[i + 1][j + 1] : -1;
  for (let i = olds.length - 1; i >= 0; i--) {
    for (let j = news.length - 1; j >= 0; j--) best[i][j] = Math.max(paired(i, j), best[i + 1][j], best[i][j + 1]);
  }
  const pairs = [];
  for (let i = 0, j = 0; i < olds.length || j < news.length;) {
    if (i < olds.length && j < news.length && best[i][j] === paired(i, j)) pairs.push([olds[i++], news[j++]]);
    else if (i < olds.length && best[i][j] === best[i + 1][j]) pairs.push([olds[i++]]);
    else pairs.push([undefined, news[j++]]);
  }
  return pairs;
}
