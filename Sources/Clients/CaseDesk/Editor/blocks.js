// Reads HTML into blocks, which hold only what Markdown can say, and writes blocks as the editor's HTML. Everything that
// enters an editor passes through both, so no pasted element or attribute ever reaches the page.
//
// A block is a line `{ runs }`, a heading `{ runs, level }`, a list `{ items, start }` whose items are arrays of blocks,
// `{ quote }`, `{ code, language }`, `{ isRule }` or a table `{ rows, aligns, hasHeader }` whose cells are arrays of lines. A run is
// `{ text }` or `{ picture, alt }`, with the marks `bold`, `italic`, `strike`, `code` and `href`. In an article, a line, a
// heading or a table may have `anchors`: the ids by which links lead to it.
import { articleImageAt, sourceOf, takeSource } from "./pictures.js";

// The renderer flattens lists and quotations that are nested deeper, and makes no link of a longer address.
const depthMax = 8, addressMax = 2048, columnsMax = 64;

const unseen = /^(head|title|style|script|noscript|template|iframe|object|embed|svg|math|canvas|video|audio|select|textarea|xml)$/;
const boxes = /^(div|p|li|dl|dt|dd|table|tr|caption|section|article|aside|header|footer|main|nav|figure|figcaption|address|details|summary|form|fieldset|center)$/;

export const line = (text = "") => ({ runs: text ? [{ text }] : [] });
export const isLine = block => Boolean(block?.runs) && !block.level;
export const isBlank = ({ runs }) => Boolean(runs?.every(run => run.text?.trim() === ""));
export const trimmed = blocks => blocks.slice(blocks.findIndex(block => !isBlank(block)), blocks.findLastIndex(block => !isBlank(block)) + 1);
const textOf = ({ runs }) => runs.map(run => run.text ?? "").join("");

// Markdown keeps indentation as no-break spaces. In the editor they are spaces again.
const spaced = text => text.replace(/[ \xa0]+/g, (gap, at) => gap.length > 1 || !at ? " ".repeat(gap.length) : gap);
export const linesOf = text => text.split(/\r\n?|\n/).map(words => line(words.trim() && spaced(words)));

// Returns an address as the renderer would link it, or nothing.
export function safeAddress(address) {
  const clean = address?.trim().replace(/[\s\\<>\p{Cc}]/gu, encodeURIComponent);
  return /^(https?:\/\/.|mailto:.|tel:.|\/(?!\/))/i.test(clean ?? "") && clean.length <= addressMax ? clean : undefined;
}

// A parsed document is inert. Its styles are renamed, because the content security policy would withhold them.
const parse = html => new DOMParser().parseFromString(
  `<body>${html.replace(/<[a-z/][^<>]*>/gi, tag => tag.replace(/(\s)style=/gi, "$1data-style=").replace(/^(<\/?)style\b/i, "$1script"))}`, "text/html").body;

export const blocksOfServer = html => trimmed(read(parse(html), { hasGaps: true, keepsSpace: true }));
export const blocksOfPaste = (html, keepsTables) => trimmed(read(parse(html), { hasGaps: true, isPasted: true, keepsTables }));
export const blocksOfEditor = root => read(root, { keepsSpace: true });

function marksOf(node, style, outer) {
  const marks = { ...outer }, tag = node.localName, property = name => style.match(`(?:^|;)\\s*${name}:\\s*([^;]*)`)?.[1];
  const [weight, slant, space] = ["font-weight", "font-style", "white-space(?:-collapse)?"].map(property);
  if (/^(b|strong|th)$/.test(tag)) marks.bold = true;
  if (/^(i|em)$/.test(tag)) marks.italic = true;
  if (/^(s|del|strike)$/.test(tag) || style.includes("line-through")) marks.strike = true;
  if (/^(code|kbd|tt)$/.test(tag)) marks.code = true;
  // Google Docs wraps everything in a <b> of normal weight.
  if (weight) marks.bold = /bold|[6-9]00/.test(weight) || undefined;
  if (slant) marks.italic = /italic|oblique/.test(slant) || undefined;
  if (outer.isPasted && (space || style.includes("mso-spacerun"))) marks.keepsSpace = !/normal|nowrap|collapse/.test(space ?? "");
  if (tag !== "a") return marks;
  const address = node.getAttribute("href"), text = node.textContent;
  const href = !outer.isPasted && /^#\S+$/.test(address) ? address : safeAddress(address);
  // An address links by itself, except in code. As a link, it would keep its target when its words are changed.
  const isOwnText = !marks.code && !node.querySelector("code") && /^https?:\/\/|^www\.|@/.test(text) && ["", "http://", "mailto:"].some(start => start + text === href);
  // A path on a pasted page leads elsewhere from here.
  return isOwnText || outer.isPasted && href?.startsWith("/") ? marks : { ...marks, href };
}

function read(root, outer, depth = 0) {
  const blocks = [];
  let runs = [];
  // The ids that wait for the next text.
  const anchors = [];

  function endLine(isBreak) {
    const last = runs.at(-1);
    if (last?.text && !last.keepsSpace) last.text = last.text.replace(/ $/, "");
    if (runs.length || isBreak) blocks.push({ runs: outer.hasGaps && isBlank({ runs }) ? [] : runs, anchors: runs.length ? anchors.splice(0) : [] });
    runs = [];
  }

  // The margin of a paragraph is an empty line in the editor.
  function gap() {
    endLine();
    if (outer.hasGaps && blocks.length && !isBlank(blocks.at(-1)) && !blocks.at(-1).level) blocks.push(line());
  }

  function add(block) {
    gap();
    blocks.push(block);
    gap();
  }

  function words(data, marks) {
    for (const [index, part] of (marks.keepsSpace ? data.split(/\r?\n/) : [data.replace(/[ \t\r\n]+/g, " ")]).entries()) {
      if (index) endLine(true);
      const text = marks.keepsSpace || runs.length && !runs.at(-1).text?.endsWith(" ") ? part : part.replace(/^ /, "");
      if (text) runs.push({ ...marks, text: outer.hasGaps ? spaced(text) : text });
    }
  }

  function list(node, marks) {
    let items;
    for (const child of node.children) {
      const content = read({ childNodes: [child] }, marks, depth + 1), start = child.hasAttribute("value") ? child.value : items ? undefined : node.start;
      // An item with a number of its own begins another list.
      if (!items || node.localName === "ol" && start >= 0) add({ items: items = [], start: node.localName === "ol" ? Math.min(Math.max(start, 0), 1e8) : undefined });
      // Browsers put an inner list beside its item.
      if (child.matches("ul, ol") && items.length) items.at(-1).push(...content);
      else items.push(content);
    }
  }

  // Word writes a list as paragraphs, each with its level and its mark.
  function wordItem(node, marks, level) {
    const mark = node.querySelector("[data-style*='mso-list:Ignore' i]"), number = mark?.textContent.match(/^\s*(\w+)[.)]/)?.[1];
    mark?.remove();
    endLine();
    let place = blocks;
    while (--level > 0 && place.at(-1)?.items) place = place.at(-1).items.at(-1);
    if (!place.at(-1)?.items || !place.at(-1).start !== !number) place.push({ items: [], start: number && (Number(number) || 1) });
    place.at(-1).items.push(read(node, marks, depth + 1));
  }

  function table(node, marks) {
    const rows = [...node.rows].map(row => [...row.cells]).filter(cells => cells.length);
    const hasHeader = rows[0].some(cell => cell.localName === "th"), aligns = rows[0].map(cell => cell.align.match(/^(left|center|right)$/)?.[0]);
    const linesIn = cell => read(cell, { ...marks, hasGaps: false }, depthMax).flatMap(block => block.code?.split("\n").map(text => line(text)) ?? { runs: block.runs ?? [] });
    endLine();
    add({ rows: rows.map(cells => cells.flatMap(cell => [trimmed(linesIn(cell)), ...Array(Math.min(cell.colSpan, columnsMax) - 1).fill([])])),
      aligns, hasHeader, anchors: [...anchors.splice(0), ...anchorsOf(node)] });
  }

  const anchorsOf = ({ dataset, id }) => outer.isPasted ? [] : "anchor" in dataset ? [id] : dataset.anchors?.split(" ") ?? [];

  function picture(node, marks) {
    const { alt } = node, source = node.getAttribute("src");
    const name = articleImageAt(source) ?? (outer.isPasted ? takeSource(source) : node.dataset.name);
    if (name) runs.push({ href: marks.href, picture: name, alt: alt === node.dataset.name ? "" : alt });
    else words(alt, { ...marks, href: marks.href ?? (/^https?:/.test(source) ? safeAddress(source) : undefined) });
  }

  function visit(node, around) {
    if (node.nodeType === Node.TEXT_NODE) return words(node.data, around);
    if (node.nodeType !== Node.ELEMENT_NODE) return;
    const tag = node.localName, style = (node.getAttribute("data-style") ?? node.getAttribute("style") ?? "").toLowerCase();
    if (unseen.test(tag) || node.hasAttribute("hidden") || /display:\s*none|visibility:\s*hidden/.test(style)) return;
    const marks = marksOf(node, style, around), mayNest = depth < depthMax, level = style.match(/mso-list:\s*l\d+ level(\d)/)?.[1];
    if (tag === "br") return endLine(true);
    if (tag === "img") return picture(node, marks);
    if (tag === "hr") return add({ isRule: true });
    if (level && tag === "p" && mayNest) return wordItem(node, marks, level);
    if (/^[uo]l$/.test(tag) && mayNest) return list(node, marks);
    if (tag === "blockquote" && mayNest) return add({ quote: read(node, marks, depth + 1) });
    // A pasted email's tables are mostly its layout.
    if (tag === "table" && mayNest && (!outer.isPasted || outer.keepsTables) && [...node.rows].some(row => row.cells.length)) return table(node, marks);
    if (tag === "pre") return add({ code: read(node, { keepsSpace: true }, depthMax).map(block => block.code ?? textOf({ runs: [], ...block })).join("\n"),
      language: outer.isPasted ? undefined : node.dataset.language });
    if (/^h[1-6]$/.test(tag)) {
      endLine();
      if (outer.hasGaps && blocks.length && isBlank(blocks.at(-1))) blocks.pop();
      anchors.push(...anchorsOf(node));
      for (const block of read(node, marks, depthMax)) {
        blocks.push(block.runs?.length ? { runs: block.runs, level: Number(tag[1]), anchors: [...anchors.splice(0), ...block.anchors ?? []] } : block);
      }
      return;
    }
    // A row of a table that is not kept becomes a line.
    if (/^t[dh]$/.test(tag) && runs.length) words(" | ", around);
    // Word and Google Docs make a paragraph without a margin of every line.
    const isParagraph = tag === "table" || tag === "p" && !/^Mso/.test(node.getAttribute("class")) && !/margin-bottom:\s*0(?![.\d])/.test(style);
    const end = isParagraph ? gap : boxes.test(tag) ? endLine : () => {};
    end();
    anchors.push(...anchorsOf(node));
    for (const child of node.childNodes) visit(child, marks);
    end();
  }

  for (const node of root.childNodes) visit(node, outer);
  endLine();
  return blocks;
}

const escaped = text => text.replace(/[&<>"]/g, mark => `&#${mark.charCodeAt(0)};`);

function htmlOfRun({ text, picture, alt, href, ...marks }) {
  let html = picture ? `<img src="${sourceOf(picture)}" data-name="${escaped(picture)}" alt="${escaped(alt)}">` : escaped(text);
  for (const [mark, tag] of Object.entries({ code: "code", strike: "s", italic: "i", bold: "b" })) if (marks[mark]) html = `<${tag}>${html}</${tag}>`;
  return href ? `<a href="${escaped(href)}">${html}</a>` : html;
}

function htmlOfBlock({ runs, level, items, start, quote, code, language, rows, aligns, hasHeader, anchors }) {
  const ids = anchors?.length ? ` data-anchors="${escaped(anchors.join(" "))}"` : "";
  const tag = level ? `h${level}` : "div", inner = blocks => htmlOf(trimmed(blocks), true) || "<br>";
  const cell = name => (lines, at) => `<${name}${aligns[at] ? ` align="${aligns[at]}"` : ""}>${inner(lines)}</${name}>`;
  if (rows) return `<table${ids}>${rows.map((cells, at) => `<tr>${cells.map(cell(hasHeader && !at ? "th" : "td")).join("")}</tr>`).join("")}</table>`;
  if (runs) return `<${tag}${ids}>${runs.map(htmlOfRun).join("") || "<br>"}</${tag}>`;
  if (quote) return `<blockquote>${inner(quote)}</blockquote>`;
  if (!items) return code === undefined ? "<hr>" : `<pre${language ? ` data-language="${escaped(language)}"` : ""}>\n${escaped(code) || "<br>"}</pre>`;
  const list = items.map(item => `<li>${inner(item.filter((block, at) => !isBlank(block) || !item[at + 1]?.items))}</li>`).join("");
  return start === undefined ? `<ul>${list}</ul>` : `<ol start="${start}">${list}</ol>`;
}

// With `isInLine`, a first line has no element of its own, so that it joins the line into which it is put.
export const htmlOf = (blocks, isInLine) =>
  blocks.map((block, at) => isInLine && !at && isLine(block) && !block.anchors?.length ? block.runs.map(htmlOfRun).join("") : htmlOfBlock(block)).join("");
