// Reads and changes the text around the cursor of an editor's area. Every change is a command of the browser, so that its
// own undo takes it back.
import { htmlOf, isLine } from "./blocks.js";

// WebKit announces a command with `beforeinput`, as if the user had typed.
let depth = 0;
export const isCommanded = () => depth > 0;
export function command(name, value) {
  depth++;
  try {
    return document.execCommand(name, false, value);
  } finally {
    depth--;
  }
}

// Returns the nearest element of a kind around the cursor.
export function around(area, selector) {
  const { focusNode } = getSelection(), element = (focusNode?.nodeType === Node.TEXT_NODE ? focusNode.parentElement : focusNode)?.closest(selector);
  return element && area.contains(element) ? element : null;
}

// Returns the text nodes of the cursor's line, each with the length that lies before the cursor.
function nodesBefore(area) {
  const block = around(area, "div, li, h1, h2, h3, h4, h5, h6, blockquote, pre"), { focusNode, focusOffset } = getSelection();
  if (!block) return [];
  const walker = document.createTreeWalker(block), cursor = new Range();
  cursor.setStart(focusNode, focusOffset);
  let nodes = [];
  for (let node; (node = walker.nextNode()) && cursor.comparePoint(node, 0) <= 0;) {
    if (node.nodeType === Node.TEXT_NODE) nodes.push([node, node === focusNode ? focusOffset : node.length]);
    else if (node.matches?.("br, img, div, li")) nodes = [];
  }
  return nodes;
}

export const lineBefore = area => nodesBefore(area).map(([node, length]) => node.data.slice(0, length)).join("").split("\n").at(-1).replaceAll("\xa0", " ");

// Selects the last `count` characters before the cursor.
export function selectBack(area, count) {
  const selection = getSelection();
  for (const [node, length] of count ? nodesBefore(area).reverse() : []) {
    if (length >= count) return selection.setBaseAndExtent(node, length - count, selection.focusNode, selection.focusOffset);
    count -= length;
  }
}

// Puts blocks in place of the selection.
export function put(blocks) {
  const [{ runs } = {}] = blocks, isPlain = run => run.text && !(run.bold || run.italic || run.strike || run.code || run.href);
  // Plain words take the format of their place.
  if (blocks.length === 1 && isLine(blocks[0]) && runs.every(isPlain)) command("insertText", runs.map(run => run.text).join(""));
  else if (blocks.length) command("insertHTML", htmlOf(blocks, true));
}
