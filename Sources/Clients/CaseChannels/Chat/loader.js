// Runs on the customer's site. It draws the button, and loads the frame at the first click.
//
// The site may have any styles and a strict Content Security Policy, so the button lives in a shadow root, its style
// sheet is constructed, and no markup is parsed. The node declares `given`, and removes comments and indentation.
import { inkOn } from "./Frame/colour.js";

const script = document.currentScript, name = script.dataset.widget ?? "", node = new URL(script.src).origin;
// The same hash as in `WidgetScript.key`.
const colour = given.colours[[...new TextEncoder().encode(name)].reduce((sum, byte) => (sum * 31 + byte) >>> 0, 0)];
const phone = "(max-width:480px),(max-height:480px)", mark = `casecluster-chat ${name}`;

function add(parent, tag, attributes = {}, space = "1999/xhtml") {
  const child = document.createElementNS(`http://www.w3.org/${space}`, tag);
  for (const key in attributes) child.setAttribute(key, attributes[key]);
  return parent.appendChild(child);
}

function draw() {
  const root = add(document.body, "casecluster-chat").attachShadow({ mode: "open" }), sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host{all:initial!important}
    :host::before,:host::after{content:none!important}
    button,iframe,p{position:fixed;z-index:2147483647;right:20px;bottom:92px;border:0;margin:0;
      box-shadow:0 0 0 1px #8883,0 8px 32px #0003}
    button{bottom:20px;width:56px;height:56px;padding:14px;border-radius:50%;cursor:pointer;background:${colour};color:${inkOn(colour)}}
    button:hover{scale:1.06}
    button:focus-visible{outline:2px solid #111;outline-offset:2px;box-shadow:0 0 0 6px #fff}
    svg{display:block;fill:currentColor}
    path+path{fill:none;stroke:currentColor;stroke-width:2.4;stroke-linecap:round}
    path+path,.open path{opacity:0}
    .open path+path{opacity:1}
    b{position:absolute;top:-3px;right:-3px;min-width:20px;border-radius:10px;background:#d9251c;color:#fff;font:600 12px/20px system-ui}
    p{padding:12px 16px;max-width:240px;border-radius:12px;background:#fff;color:#111;font:14px/1.4 system-ui}
    p:empty{opacity:0;padding:0}
    iframe{width:400px;height:min(680px,100% - 112px);border-radius:20px;visibility:hidden;opacity:0;translate:0 12px}
    .shown{visibility:visible;opacity:1;translate:none}
    @media ${phone}{iframe{inset:0;width:100%;height:100%;border-radius:0}button:has(~.shown){display:none}}
    @media (prefers-reduced-motion:no-preference){*{transition:opacity .18s,translate .18s,scale .18s}}
    @media print{*{display:none}}`);
  root.adoptedStyleSheets = [sheet];
  const button = add(root, "button"), icon = add(button, "svg", { viewBox: "0 0 24 24", "aria-hidden": true }, "2000/svg");
  for (const d of [
    "M7 2h10a6 6 0 0 1 6 6v5a6 6 0 0 1-6 6h-5l-5 3.7q-1 .6-1-.6v-3.2A6 6 0 0 1 1 13V8a6 6 0 0 1 6-6M8 11a.9.9 0 0 0-1.2 1.3q5.2 4.2 10.4 0A.9.9 0 0 0 16 11q-4 3.2-8 0",
    "m5 9 7 7 7-7",
  ]) add(icon, "path", { d, "fill-rule": "evenodd" }, "2000/svg");
  const badge = add(button, "b"), notice = add(root, "p", { role: "status" });
  let frame, isAlive, isReady, isOpen = false, wantsFocus, unread = 0, isActive;

  const tell = message => frame.contentWindow.postMessage({ ...message, identity: script.dataset.identity }, node);

  function show() {
    button.className = isOpen ? "open" : "";
    button.setAttribute("aria-expanded", isOpen);
    button.setAttribute("aria-label", unread ? given.unread.replace("{}", unread) : given.label);
    badge.textContent = unread || "";
    if (!isReady) return;
    frame.className = isOpen ? "shown" : "";
    if (isOpen && wantsFocus) frame.focus();
    // A query may hold secrets, so it is no part of the page.
    tell({ isOpen, wantsFocus, page: location.host + location.pathname });
    wantsFocus = false;
    // The mark makes the site's next page load the frame. It exists only while a chat goes on.
    try {
      if (isActive) localStorage[mark] = isOpen ? "open" : "closed";
      else if (isActive === false) delete localStorage[mark];
    } catch {
      // The site may forbid storage. The chat then works within one page.
    }
  }

  // A frame that the browser refuses, or that no node serves, loads too. It only never reports.
  function load(tries) {
    frame = add(root, "iframe", { title: given.label, allow: "autoplay", src: `${node}/chat/${encodeURIComponent(name)}/frame` });
    frame.onload = () => {
      const loaded = frame;
      isAlive = isReady = false;
      wantsFocus ||= root.activeElement === frame;
      tell();
      setTimeout(() => {
        if (isAlive || loaded !== frame) return;
        frame = frame.remove();
        if (tries) return load(tries - 1);
        if (isOpen) notice.textContent = given.unavailable;
        isOpen = false;
        show();
      }, 3000);
    };
  }

  function toggle(opens) {
    isOpen = wantsFocus = opens;
    notice.textContent = "";
    if (opens && !frame) load(1);
    show();
    if (!opens) button.focus();
  }
  button.onclick = () => toggle(!isOpen);
  button.onkeydown = event => { if (event.key === "Escape") toggle(false); };

  addEventListener("message", ({ source, origin, data }) => {
    if (source !== frame?.contentWindow || origin !== node) return;
    isAlive = true;
    if (data.closes) toggle(false);
    if (!("unread" in data)) return;
    ({ unread, isActive } = data);
    isReady = true;
    show();
  });

  try {
    // On a phone the frame would cover the page that the visitor asked for.
    isOpen = localStorage[mark] === "open" && !matchMedia(phone).matches;
    if (localStorage[mark]) load(5);
  } catch {
    // Without storage, there is no chat to resume.
  }
  show();
}

if (!colour) console.error(`CaseCluster has no widget "${name}"`);
else if (document.body) draw();
else addEventListener("DOMContentLoaded", draw);
