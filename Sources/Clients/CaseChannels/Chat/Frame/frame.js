// Starts the frame, and talks to the page around it. The frame's policy lets only the widget's sites be that page.
import { showCards } from "./cards.js";
import { Chat, focusComposer, showAgent } from "./chat.js";
import { box, complain, isComposing } from "./composer.js";
import { forgetTyped, openPerson, personOf } from "./person.js";
import { insist, setPending } from "./requests.js";
import { carried, read, restart } from "./storage.js";
import { appendLine, appendNote, find, initialOf, texts, writeTime } from "./thread.js";

// The header says whether anybody is there, so a frame that is older than this is loaded again when it opens.
const freshMsMax = 60000;
// Many sites name their user only after the page has loaded. A signed-in user's text waits this long for that.
const identityMsMax = 3000;
const loadedAt = Date.now();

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

// The loader says which person and language the page has. Another of either starts the frame anew.
const typed = [box, find("#address"), find("#name")], language = new URLSearchParams(location.search).get("lang");
let chat, user, identity, wasOpen, isLeaving;

function leave(values, lang) {
  if (isLeaving) return;
  // The load may take long, and the lines may not be this person's to read.
  isLeaving = document.body.hidden = true;
  setPending("leaving", true);
  restart(values, lang);
}
const typedValues = () => ({ typed: typed.map(field => field.value) });

async function start(forgets) {
  const asked = identity;
  user = await openPerson(asked, forgets);
  if (forgets) tellSite({ forgot: true });
  if (isLeaving) return;
  if (!user) {
    const forget = () => isLeaving || forgetTyped();
    setTimeout(forget, identityMsMax);
    addEventListener("pagehide", forget);
  }
  carried.typed?.forEach((value, at) => { typed[at].value = value; });
  if (carried.hasEnded) appendNote(texts.ended);
  // Another tab has cleared this person's storage: they have signed out, or the guest has signed in.
  const gone = hasEnded => user && !hasEnded ? tellSite({ signsOut: true }) : leave({ hasEnded });
  chat = new Chat({ identity: user && asked, report, ring, gone, expired: leave });
  if (asked && !user) complain(texts.signedOut);
  document.body.classList.add("started");
  if (identity !== asked) await refresh();
  setPending("start", false);
}

// The loader replaces the frame for another user, so a signed-in one's new JWT only claims to be theirs again.
async function refresh() {
  if (!user) return leave(typedValues());
  const asked = identity, { signedAs } = await insist("identity", "", personOf(asked));
  if (asked !== identity) return;
  if (signedAs !== user) return leave();
  chat.identity = asked;
  if (read("chat")?.key) chat.resume();
}

function hearSite({ identity: given = "", forgets, lang = language, isOpen, wantsFocus, page }) {
  if (isLeaving) return;
  // The loader's first message asks whether the frame is there.
  if (isOpen === undefined) tellSite({});
  if (lang !== language) return leave(chat ? typedValues() : carried, lang);
  if (given !== identity) {
    const isFirst = identity === undefined;
    identity = given;
    if (isFirst) start(forgets);
    else if (chat) refresh();
  }
  if (!chat) return;
  chat.page = page;
  if (isOpen === undefined) return;
  const isUnused = !document.body.matches(".begun") && typed.every(field => !field.value);
  if (isOpen && wasOpen === false && isUnused && navigator.onLine && Date.now() - loadedAt > freshMsMax) return leave();
  chat.isOpen = wasOpen = isOpen;
  if (wantsFocus) focusComposer();
}

// The settings show a sample, and send the greeting as it is typed.
function preview() {
  document.body.inert = true;
  document.body.classList.add("begun", "started");
  showCards({ isSigned: true });
  appendLine({ mine: true, text: texts.sampleQuestion, at: loadedAt, files: [] });
  appendLine({ name: "Eva", text: texts.sampleReply, at: loadedAt, files: [] });
  addEventListener("message", ({ origin, data }) => {
    if (origin !== location.origin) return;
    find("#greeting .bubble").textContent = data.greeting || texts.greeting;
  });
}

showAgent("");
find("#greeting .avatar").dataset.initial = initialOf(texts.company);
for (const time of document.querySelectorAll("header time")) writeTime(time, Date.parse(time.dateTime));
if (location.search === "?preview") preview();
else if (parent === window) {
  identity = "";
  start().then(() => hearSite({ isOpen: true, wantsFocus: true }));
} else {
  addEventListener("message", ({ source, data }) => source === parent && hearSite(Object(data)));
  find("#close").hidden = false;
  find("#close").onclick = () => tellSite({ closes: true });
  addEventListener("keydown", event => event.key === "Escape" && !isComposing(event) && tellSite({ closes: true }));
}
