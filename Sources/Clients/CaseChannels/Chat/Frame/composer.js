// The box in which the visitor writes, with its attachments.
import { insist, post } from "./requests.js";
import { read, write } from "./storage.js";
import { find, copyOf, texts } from "./thread.js";

const typingMs = 3000, filesMax = 20;
const form = find("#composer"), picker = find("#picker"), chips = find("#chips");
export const box = find("#text");
// The chosen files. Each has a `token` once it is uploaded.
let files = [];
// True if the visitor pressed Send during an upload.
let sendsAfterUpload = false;

// True for a key that belongs to an input method. Safari ends the composition before it reports the key that did so.
export const isComposing = event => event.isComposing || event.keyCode === 229;

// Shows an error above the box, with the queue's email address if there is one. An empty text removes it.
export function complain(text = "", email = "") {
  const link = Object.assign(document.createElement("a"), { href: `mailto:${email}`, target: "_blank", textContent: email });
  const [before, after] = texts.emailUs.split("{}");
  find("#alert").replaceChildren(...(email ? [`${text} ${before}`, link, after] : text ? [text] : []));
}

function changed() {
  box.style.height = "auto";
  box.style.height = `${box.scrollHeight}px`;
  form.classList.toggle("filled", Boolean(box.value.trim() || files.length));
  if (read("chat") || read("draft")) write("draft", box.value || null);
}

// Puts lines that were not sent back into the box, before the text that is there.
export function giveBack(lines) {
  box.value = [...lines.map(line => line.text), box.value].filter(Boolean).join("\n");
  if (lines.length) write("draft", box.value);
  changed();
}

async function attach(chosen) {
  const chat = read("chat");
  if (!chat) return;
  if (files.length >= filesMax || files.reduce((sum, file) => sum + file.bytes, chosen.size) > texts.fileBytesMax) {
    return complain(texts.tooManyFiles);
  }
  const file = { name: chosen.name, bytes: chosen.size }, chip = copyOf("chip");
  const remove = () => { files = files.filter(other => other !== file); chip.remove(); changed(); };
  chip.querySelector("span").textContent = file.name;
  chip.querySelector("button").setAttribute("aria-label", texts.remove.replace("{}", () => file.name));
  chip.querySelector("button").onclick = () => { sendsAfterUpload = false; remove(); box.focus(); };
  files.push(file);
  chips.append(chip);
  changed();
  const result = await insist(`files?name=${encodeURIComponent(file.name)}`, chat.token, chosen);
  chip.removeAttribute("aria-busy");
  file.token = result.token;
  if (!file.token) {
    sendsAfterUpload = false;
    remove();
    complain(result.error);
  }
  if (sendsAfterUpload) form.requestSubmit();
}

// `send` gets the text and the files, and returns false to leave them in the box.
export function startComposer(send) {
  let typedAt = 0;
  box.value ||= read("draft") ?? "";
  changed();
  box.oninput = () => {
    changed();
    const chat = read("chat");
    if (!chat || !box.value || Date.now() - typedAt < typingMs) return;
    typedAt = Date.now();
    post("typing", chat.token);
  };
  box.onkeydown = event => {
    if (event.key !== "Enter" || event.shiftKey || isComposing(event)) return;
    event.preventDefault();
    form.requestSubmit();
  };
  form.onsubmit = event => {
    event.preventDefault();
    sendsAfterUpload = files.some(file => !file.token);
    const text = box.value.trim() || files.map(file => file.name).join(", ");
    if (sendsAfterUpload || !text) return;
    if (new Blob([text]).size > texts.lineBytesMax) return complain(texts.tooLong);
    complain();
    if (!send({ text, files })) return;
    [box.value, files, typedAt] = ["", [], 0];
    chips.replaceChildren();
    changed();
    box.focus();
  };
  const attachAll = list => { complain(); [...list].forEach(attach); };
  find("#attach").onclick = () => picker.click();
  picker.onchange = () => { attachAll(picker.files); picker.value = ""; box.focus(); };
  box.onpaste = event => event.clipboardData.getData("text") || attachAll(event.clipboardData.files);
  // Without these, the browser would replace the chat by the dropped file.
  document.ondragover = event => event.preventDefault();
  document.ondrop = event => {
    if (!event.dataTransfer.files.length) return;
    event.preventDefault();
    attachAll(event.dataTransfer.files);
  };
}
