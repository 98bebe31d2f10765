// Keeps the images that stand in messages, from pasting until sending. The text names each as `![…](attachment:NAME)`,
// and it is uploaded with the message's other files. It is stored like a draft, and goes when no draft names it.
//
// An article's image is uploaded at once, and its name is its path.
import { fetchWhole } from "../Frame/pending.js";
import { storedLarge, storeLarge } from "../Frame/storage.js";

// A larger image is an attachment.
const bytesMax = 10 << 20;
// The `data:` address of each image, by its name. The content security policy allows no `blob:`.
const sources = new Map();

export const isPicture = file => /^image\/(png|jpeg|gif|webp)$/.test(file.type) && file.size <= bytesMax;
export const isArticleImage = name => /^\/help\/images\/[\da-f]{64}$/.test(name);
export const sourceOf = name => isArticleImage(name) ? name : sources.get(name) ?? "data:,";

// Returns the path of an article's image at this address, or nothing for any other address.
export const articleImageAt = source => [source?.replace(location.origin, "")].find(isArticleImage);

// Stores a file as an article's image, and returns its path. Throws the name of the editor's text that says why not.
export async function upload(file, bytesMax) {
  if (!file || file.size > bytesMax) throw "unfit";
  const answer = await fetchWhole("/article-images", { method: "POST", body: file }).catch(() => ({}));
  if (answer.ok && !answer.redirected) return answer.text;
  throw { 400: "unfit", 409: "full" }[answer.status] ?? "failed";
}

// Keeps an image that is given as a `data:` address. Returns its name, or nothing for any other address.
export function takeSource(source, name) {
  const type = source?.length < bytesMax * 1.4 && source.match(/^data:image\/(png|jpeg|gif|webp|bmp|avif);base64,[a-z\d+/]+=*$/i)?.[1];
  if (!type) return;
  name ??= `image-${String.fromCharCode(...crypto.getRandomValues(new Uint8Array(6)).map(byte => 97 + byte % 26))}.${type.replace("jpeg", "jpg")}`;
  sources.set(name, source);
  storeLarge(name, source);
  return name;
}

export const takeFile = (file, name) => new Promise(done => {
  const reading = Object.assign(new FileReader(), { onloadend: () => done(takeSource(reading.result, name)) });
  reading.readAsDataURL(file);
});

export function namesIn(markdown) {
  const names = [...markdown.matchAll(/!\[(?:\\.|[^\\[\]])*\]\(attachment:([^()\s]+)\)/g)].map(([, name]) => new URLSearchParams(`=${name.replaceAll("+", "%2B")}`).get(""));
  return [...new Set(names)];
}

// Returns the image's address, if this browser has it.
export async function load(name) {
  const source = sources.get(name) ?? new TextDecoder().decode(await storedLarge(name) ?? undefined);
  if (source) sources.set(name, source);
  return source;
}

export async function fileOf(name) {
  const source = await load(name);
  return source && new File([Uint8Array.from(atob(source.split(",")[1]), letter => letter.charCodeAt(0))], name);
}
