// Starts the frame, and talks to the page around it. The frame's policy lets only the widget's sites be that page.
import { showCards } from "./cards.js";
import { Chat, focusComposer, showAgent } from "./chat.js";
import { inkOn } from "./colour.js";
import { box } from "./composer.js";
import { insist } from "./requests.js";
import { openStorage } from "./storage.js";
import { appendLine, find, initialOf, texts, writeTime } from "./thread.js";

// The header says whether anybody is there, so a frame that is older than this is loaded again when it opens.
const freshMsMax = 60000;
const loadedAt = Date.now();

function paint(colour) {
  const { style } = document.documentElement, ink = inkOn(colour);
  style.setProperty("--brand", colour);
  style.setProperty("--on-brand", ink);
  // Gradients lead away from the text's colour, so that they only add contrast.
  style.setProperty("--from-ink", ink === "#fff" ? "#000" : "#fff");
}

let sound;
function ring() {
  // A browser plays nothing until the visitor has used the page.
  sound ??= new AudioContext();
  if (sound.state !== "running" && !navigator.userActivation?.hasBeenActive) return;
  const tone = new OscillatorNode(sound, { frequency: 660 }), volume = new GainNode(sound, { gain: .08 }), now = sound.currentTime;
  tone.frequency.setValueAtTime(880, now + .09);
  volume.gain.setTargetAtTime(0, now + .1, .06);
  tone.connect(volume).connect(sound.destination);
  tone.start();
  tone.stop(now + .5);
}

const tellSite = message => parent === window || parent.postMessage(message, "*");
let news = {};
function report(unread, isActive) {
  if (unread !== news.unread || isActive !== news.isActive) tellSite(news = { unread, isActive });
}

let chat, user, identity;
// Starts the chat of the user whom the site's JWT names. With a JWT that the cluster refuses, the visitor is a guest.
async function identify(given) {
  identity = given;
  const { signedAs = "" } = given ? await insist("identity", "", { identity }) : {};
  if (given !== identity) return;
  if (chat && signedAs !== user) return location.reload();
  if (chat) return chat.identity = signedAs && identity;
  openStorage(texts.widget, user = signedAs);
  chat = new Chat(signedAs && identity, report, ring);
}

let wasOpen;
function hearSite({ identity: given = "", isOpen, wantsFocus, page }) {
  // The loader's first message asks whether the frame is there.
  if (isOpen === undefined) tellSite({});
  if (given !== identity) identify(given);
  if (!chat || isOpen === undefined) return;
  const isUnused = !document.body.matches(".begun") && !box.value && !find("#address").value;
  if (isOpen && wasOpen === false && isUnused && navigator.onLine && Date.now() - loadedAt > freshMsMax) return location.reload();
  chat.page = page;
  chat.isOpen = wasOpen = isOpen;
  if (wantsFocus) focusComposer();
}

// The settings show a sample, and send the colour and the greeting as they are typed.
function preview() {
  document.body.inert = true;
  document.body.classList.add("begun");
  showCards({ isSigned: true });
  appendLine({ mine: true, text: texts.sampleQuestion, at: loadedAt, files: [] });
  appendLine({ name: "Eva", text: texts.sampleReply, at: loadedAt, files: [] });
  addEventListener("message", ({ origin, data }) => {
    if (origin !== location.origin) return;
    if (/^#[0-9a-f]{6}$/i.test(data.colour)) paint(data.colour);
    find("#greeting .bubble").textContent = data.greeting || texts.greeting;
  });
}

paint(texts.colour);
showAgent("");
find("#greeting .avatar").dataset.initial = initialOf(texts.company);
for (const time of document.querySelectorAll("header time")) writeTime(time, Date.parse(time.dateTime));
if (location.search === "?preview") preview();
else if (parent === window) hearSite({ isOpen: true, wantsFocus: true });
else {
  addEventListener("message", ({ source, data }) => source === parent && hearSite(Object(data)));
  find("#close").hidden = false;
  find("#close").onclick = () => tellSite({ closes: true });
  addEventListener("keydown", event => event.key === "Escape" && !event.isComposing && tellSite({ closes: true }));
}
