// Writes blocks as Markdown that the server renders as the editor shows them. Programs read the same text, so only
// characters that could be taken for markup are escaped.
import { isBlank, isLine, trimmed } from "./blocks.js";
import { isArticleImage } from "./pictures.js";

// Markdown drops indentation and repeated empty lines, and HTML repeated spaces. Neither drops this one.
const fixedSpace = "\xa0";
// Italics have a character of their own, so that two marks never join into one run of stars.
const delimiters = { bold: "**", italic: "_", strike: "~~" };

const isSpace = letter => !letter || /\s/.test(letter);
const isPunctuation = letter => /[\p{P}!-/:-@[-`{-~]/u.test(letter);
const escaped = text => text.replace(/[\\*`~[\]]|(?<![\p{L}\d])_|_(?![\p{L}\d])|<(?! )|&(?=#?\w+;)|\{(?=#)/gu, "\\$&");

// Returns the places of the web addresses in a text, which the renderer makes links of.
export function addressesIn(text) {
  return [...text.matchAll(/(?:https?:\/\/|(?<![^\s(*_~])www\.)[\p{L}\d][^\s<>"\\]*/giu)].map(({ 0: word, index }) => {
    let end = word.length, unopened = word.split(")").length - word.split("(").length;
    while (".,;:!?'*~".includes(word[end - 1]) || word[end - 1] === ")" && unopened-- > 0) end--;
    return [index, index + end];
  });
}

function target(address) {
  const text = address.replace(/&(?=#?\w+;)/g, "&amp;");
  return /[()]/.test(text) ? `<${text}>` : text;
}

// The renderer reads an address up to the next space, with any escapes and marks. A link then says where it ends.
function words(text, isBeforeSpace) {
  let markdown = "", done = 0;
  for (const [start, end] of addressesIn(text)) {
    const address = text.slice(start, end), [rest, space] = text.slice(end).match(/^[.,:!?)]*( )?/);
    const isPlain = escaped(address) === address && (space || isBeforeSpace && end + rest.length === text.length);
    const marked = `[${escaped(address)}](${target(/^www/i.test(address) ? `http://${address}` : address)})`;
    markdown += isPlain ? escaped(text.slice(done, start)) + address : escaped(text.slice(done, start)).replace(/!$/, "\\!") + marked;
    done = end;
  }
  return markdown + escaped(text.slice(done));
}

const addressOf = picture => isArticleImage(picture) ? picture : `attachment:${encodeURIComponent(picture).replace(/[()]/g, mark => mark === "(" ? "%28" : "%29")}`;

const fenceFor = (code, least) => "`".repeat((code.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length + 1), least));

// Returns the parts of a line: strings, and `{ opens }` or `{ closes }` for a mark.
function partsOf(runs, names, isBeforeSpace) {
  const [name, ...inner] = names, groups = [];
  if (!name) return runs.flatMap(({ text, picture, alt, code, href }, at) => {
    if (picture) return `![${escaped(alt.replace(/\s+/g, " "))}](${addressOf(picture)})`;
    if (!code) {
      const markdown = href ? escaped(text) : words(text, isBeforeSpace && at === runs.length - 1), start = markdown.length - markdown.trimStart().length;
      return [markdown.slice(0, start), markdown.trim(), markdown.slice(start + markdown.trim().length)].filter(Boolean);
    }
    const fence = fenceFor(text, 1), room = /^[` ]|[` ]$/.test(text) && text.trim() ? " " : "";
    return fence + room + text + room + fence;
  });
  for (const run of runs) {
    if (groups.length && groups.at(-1)[0][name] === run[name]) groups.at(-1).push(run);
    else groups.push([run]);
  }
  return groups.flatMap((group, at) => {
    const value = group[0][name], parts = partsOf(group, inner, !value && isBeforeSpace && at === groups.length - 1);
    if (!value) return parts;
    if (name === "href") return ["[", ...parts, `](${target(value)})`];
    // A mark can't begin or end with a space.
    const isInk = part => typeof part !== "string" || part.trim(), [first, last] = [parts.findIndex(isInk), parts.findLastIndex(isInk) + 1];
    return first < 0 ? parts : [...parts.slice(0, first), { opens: delimiters[name] }, ...parts.slice(first, last), { closes: delimiters[name] }, ...parts.slice(last)];
  });
}

// Joins neighbours with the same marks, and makes the spaces last.
function tidied(runs) {
  const joined = [];
  let before = "";
  for (const run of runs) {
    const last = joined.at(-1);
    const text = run.text?.replaceAll("\t", "    ").replace(/[\p{Cc}\u2028\u2029\ufeff]/gu, "")
      .replace(/ +/g, (gap, at) => run.code ? gap : (at || before.trim() ? " " : fixedSpace) + fixedSpace.repeat(gap.length - 1));
    if (text === "") continue;
    before = run.picture ?? text.at(-1);
    if (text && last?.text && ["href", "code", ...Object.keys(delimiters)].every(mark => last[mark] === run[mark])) last.text += text;
    else joined.push({ ...run, text });
  }
  return joined;
}

function inline(runs) {
  const parts = partsOf(tidied(runs), ["href", ...Object.keys(delimiters)], true), textAt = at => parts[at]?.opens ?? parts[at]?.closes ?? parts[at] ?? "";
  const edge = (at, side) => [...side < 0 ? textAt(at).slice(-2) : textAt(at).slice(0, 2)].at(Math.min(side, 0));
  // The parser looks past tildes for the neighbours of the other marks.
  const beside = (at, side) => textAt(at + side) === "~~" ? at + 2 * side : at + side;
  // Inside a word, a mark works only as a star or tilde before a letter. A character reference ends the word for the
  // parser, and is punctuation for the mark on its other side.
  for (const [side, order] of [[-1, [...parts.keys()].reverse()], [1, parts.keys()], [-1, [...parts.keys()].reverse()]]) {
    for (const at of order) {
      const mark = side < 0 ? parts[at].opens : parts[at].closes;
      if (!mark) continue;
      const outer = beside(at, side), letter = edge(outer, side), text = parts[outer];
      if (isSpace(letter) || isPunctuation(letter) || mark !== "_" && !isPunctuation(edge(beside(at, -side), -side))) continue;
      const reference = `&#${letter.codePointAt(0)};`;
      parts[outer] = side < 0 ? text.slice(0, -letter.length).replace(/(?<=[\p{L}\d])_$/u, "\\_") + reference : reference + text.slice(letter.length).replace(/^_/, "\\_");
    }
  }
  // An exclamation mark would make an image of a link.
  return parts.map((_, at) => textAt(at + 1).startsWith("[") ? textAt(at).replace(/!$/, "\\!") : textAt(at)).join("").trimEnd();
}

const indented = (text, first, rest) => text.split("\n").map((line, at) => line ? (at ? rest : first) + line : (at ? rest : first).trimEnd()).join("\n");

// Markdown has no table without a header. The renderer leaves an empty one out.
function markdownOfTable({ rows, aligns, hasHeader }) {
  const texts = rows.map(cells => cells.map(lines => lines.map(({ runs }) => inline(runs)).join("<br>").replaceAll("|", "\\|")));
  const header = hasHeader ? texts.shift() : [], columns = [...Array(Math.max(...rows.map(cells => cells.length))).keys()];
  const rules = columns.map(at => ({ left: ":---", center: ":---:", right: "---:" })[aligns[at]] ?? "---");
  return [columns.map(at => header[at] ?? ""), rules, ...texts].map(cells => `| ${cells.join(" | ")} |`).join("\n");
}

function withAnchors(text, { anchors, rows }) {
  const ids = [...new Set(anchors)].map(id => `{#${id}}`).join(" ");
  return !ids ? text : rows ? `${ids}\n\n${text}` : `${text} ${ids}`;
}

// `isOther` selects the second mark of a list, which parts it from a list before it.
function markdownOfBlock({ runs, level, items, start, quote, code, language = "" }, isOther) {
  if (level) return `${"#".repeat(level)} ${inline(runs.map(run => ({ ...run, bold: undefined }))).replace(/#$/, "\\#")}`;
  if (runs) return inline(runs).replace(/^(?:>|#(?=#{0,5}(?: |$))|[-+](?= |$)|[-=|:](?=[-=|: ]*$))/, "\\$&").replace(/^(\d{1,9})([.)](?: |$))/, "$1\\$2");
  if (quote) return indented(write(quote), "> ", "> ");
  if (!items) return code === undefined ? "___" : [fenceFor(code, 3) + language, code.trimEnd(), fenceFor(code, 3)].join("\n");
  const texts = items.map(item => write(item, true));
  return texts.slice(0, texts.findLastIndex(Boolean) + 1).map((text, at) => {
    const mark = start === undefined ? isOther ? "* " : "- " : `${start + at}${isOther ? ")" : "."} `;
    return indented(text || fixedSpace, mark, " ".repeat(mark.length));
  }).join("\n");
}

// Browsers make an element of each line of a quotation or of code.
function joined(blocks) {
  const result = [];
  for (const block of blocks) {
    const last = result.at(-1);
    if (block.quote && last?.quote) result[result.length - 1] = { quote: [...last.quote, ...block.quote] };
    else if (block.code !== undefined && last?.code !== undefined) result[result.length - 1] = { ...last, code: `${last.code}\n${block.code}` };
    else result.push(block);
  }
  return result;
}

function write(blocks, isItem) {
  let markdown = "", blanks = 0, before, isOther = false;
  for (const block of joined(trimmed(blocks))) {
    const followsList = block.items && before?.items && (block.start === undefined) === (before.start === undefined) && blanks < 2;
    const text = isBlank(block) ? "" : withAnchors(block.rows ? markdownOfTable(block) : markdownOfBlock(block, followsList && !isOther), block);
    if (/^[>\n]*$/.test(text)) {
      blanks++;
      continue;
    }
    const isClose = !blanks && isLine(before) && (isLine(block) || isItem && block.items && (block.start ?? 1) === 1);
    const more = `${fixedSpace}\n`.repeat(Math.max(blanks - 1, 0));
    if (before) markdown += isClose ? "\n" : `\n\n${more}${more && !isLine(block) ? "\n" : ""}`;
    [markdown, blanks, before, isOther] = [markdown + text, 0, block, followsList && !isOther];
  }
  return markdown;
}

// A last space stays, so that the next word of a restored draft stands apart.
export const markdownOf = blocks => write(blocks) + (blocks.at(-1)?.runs?.at(-1)?.text?.endsWith(" ") && !isBlank(blocks.at(-1)) ? " " : "");
