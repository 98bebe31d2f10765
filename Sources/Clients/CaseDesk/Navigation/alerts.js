// Alerts the user to cases that arrive while the browser tab is hidden. There are three kinds of alert: a dot and a
// count in the tab title, a notification, and a sound. Each user can turn each kind on or off; the browser stores these
// settings.
import { fetchWhole } from "../Frame/pending.js";

const { reader } = document.documentElement.dataset;
const place = `alerts ${reader}`;
const wishes = { title: true, notification: false, sound: false, chat: true, ...JSON.parse(localStorage.getItem(place)) };
// The switches have a page of their own, which may be open in another tab.
addEventListener("storage", ({ key, newValue }) => key === place && Object.assign(wishes, JSON.parse(newValue)));
const tabs = reader && new BroadcastChannel(place);

// The tab title shows the user's case count, and a dot while there is an unseen case.
let hasNews = false;
export function writeTitle(title = document.title) {
  const name = title.replace(/^(● )?(\(\d+\) )?/, ""), count = Number(document.querySelector("#count-mine")?.textContent);
  const mark = `${hasNews ? "● " : ""}${count ? `(${count}) ` : ""}`;
  document.title = `${wishes.title ? mark : ""}${name}`;
}

function markTitle() {
  hasNews = document.hidden;
  writeTitle();
}
if (tabs) tabs.onmessage = markTitle;

// Each visible tab holds a shared Web Lock. The tab that receives server events queries the lock to find out whether
// any tab is visible.
let hide = () => {};
function watchSight() {
  if (document.hidden) return hide();
  if (hasNews) markTitle();
  navigator.locks.request(`sight ${reader}`, { mode: "shared" }, () =>
    document.hidden ? undefined : new Promise(done => { hide = done; }));
}
async function isInSight() {
  const { held } = await navigator.locks.query();
  return held.some(lock => lock.name === `sight ${reader}`);
}

let audio;
// Plays short tones, given in hertz.
function play(pitches = [660, 880]) {
  audio ??= new AudioContext();
  audio.resume();
  for (const [number, pitch] of pitches.entries()) {
    const tone = audio.createOscillator(), volume = audio.createGain(), start = audio.currentTime + number * 0.16;
    tone.frequency.value = pitch;
    volume.gain.setValueAtTime(0.2, start);
    volume.gain.exponentialRampToValueAtTime(0.001, start + 0.3);
    tone.connect(volume).connect(audio.destination);
    tone.start(start);
    tone.stop(start + 0.3);
  }
}
// Browsers allow audio only after the user has interacted with the page.
if (wishes.sound) addEventListener("pointerdown", () => { audio ??= new AudioContext(); }, { once: true });

const ringMilliseconds = 3000;
// Repeats a tone while a strip asks for it. One tab plays it for all, and only one that the browser lets play.
let isRinging = false;
export async function ring() {
  if (isRinging) return;
  isRinging = true;
  while (wishes.chat && document.querySelector("#rings [data-sounds]")) {
    audio ??= new AudioContext();
    const mayPlay = audio.state === "running" || navigator.userActivation?.hasBeenActive;
    const rest = () => new Promise(done => setTimeout(done, ringMilliseconds));
    await (mayPlay ? navigator.locks.request(`ring ${reader}`, { ifAvailable: true }, lock => {
      if (lock) play([660, 880, 660, 880]);
      return rest();
    }) : rest());
  }
  isRinging = false;
}

// Raises an alert. The first child of `news` holds the reason, and the second holds the case title.
export async function tell(news) {
  const [why, title] = [...news.children].map(part => part.textContent), { case: id } = news.dataset;
  markTitle();
  tabs.postMessage(id);
  const isSeen = await isInSight();
  // An offer has a tone of its own.
  const isAudible = news.dataset.chat ? news.dataset.chat === "line" && (wishes.chat || wishes.sound) : wishes.sound;
  if (isAudible && !(isSeen && document.querySelector("#moves")?.dataset.case === id)) play();
  if (isSeen || !wishes.notification || globalThis.Notification?.permission !== "granted") return;
  const notification = new Notification(why, { body: title, tag: id });
  notification.onclick = () => { focus(); location.assign(`/desk/mine/${id}`); };
}

// Sets the alert checkboxes to the user's saved choices. The browser's notification permission is not requested here,
// but only when the user ticks that checkbox.
function showSwitches() {
  for (const field of document.querySelectorAll("[data-alert]")) field.checked = wishes[field.dataset.alert];
}
document.addEventListener("change", async ({ target: field }) => {
  const name = field.dataset.alert;
  if (!name) return;
  if (name === "notification" && field.checked) {
    field.checked = await globalThis.Notification?.requestPermission() === "granted";
    document.querySelector("#alerts-refused").hidden = field.checked;
  }
  wishes[name] = field.checked;
  localStorage.setItem(place, JSON.stringify(wishes));
  if (["sound", "chat"].includes(name) && field.checked) play();
  writeTitle();
});

// Saves the switch for emails without leaving the page. An ordinary submission shows why that failed.
document.addEventListener("change", async ({ target: { form } }) => {
  if (form?.id !== "email-switch") return;
  const answer = await fetchWhole(form.action, { method: "POST", body: new URLSearchParams(new FormData(form)) }).catch(() => null);
  if (!answer?.ok || new URL(answer.url).pathname !== location.pathname) form.submit();
});

export function begin() {
  document.addEventListener("visibilitychange", watchSight);
  watchSight();
  showSwitches();
}
