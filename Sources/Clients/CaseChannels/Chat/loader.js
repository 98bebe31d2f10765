// Runs on the customer's site. It draws the button, loads the frame at the first click, and knows who is signed in.
//
// The site may have any styles and a strict Content Security Policy, so the button lives in a shadow root, its style
// sheet is constructed, and no markup is parsed. The node declares `given`, and removes comments and indentation.
const api = globalThis.CaseClusterChat ??= [], own = document.currentScript;
const phone = "(max-width:480px),(max-height:480px)", lines = 'script[src*="/widget.js"]';

function add(parent, tag, attributes = {}, space = "1999/xhtml") {
  const child = document.createElementNS(`http://www.w3.org/${space}`, tag);
  for (const key in attributes) child.setAttribute(key, attributes[key]);
  return parent.appendChild(child);
}

// Some tag managers drop a script's attributes, so its address may have the options too.
const option = (script, key) => script.dataset[key] ?? new URL(script.src).searchParams.get(key);

// Returns the user whom a JWT claims. That only tells a change of person from a refresh: the node verifies it.
function userOf(jwt) {
  try {
    return String(JSON.parse(atob(jwt.split(".")[1].replace(/-/g, "+").replace(/_/g, "/"))).sub);
  } catch {
    return jwt;
  }
}

function start(node) {
  const host = document.createElement("casecluster-chat"), root = host.attachShadow({ mode: "open" }), sheet = new CSSStyleSheet();
  const button = add(root, "button"), icon = add(button, "svg", { viewBox: "0 0 24 24", "aria-hidden": true }, "2000/svg");
  for (const d of [
    "M7 2h10a6 6 0 0 1 6 6v5a6 6 0 0 1-6 6h-5l-5 3.7q-1 .6-1-.6v-3.2A6 6 0 0 1 1 13V8a6 6 0 0 1 6-6M8 11a.9.9 0 0 0-1.2 1.3q5.2 4.2 10.4 0A.9.9 0 0 0 16 11q-4 3.2-8 0",
    "m5 9 7 7 7-7",
  ]) add(icon, "path", { d, "fill-rule": "evenodd" }, "2000/svg");
  const badge = add(button, "b"), notice = add(root, "p", { role: "status" }), taken = new WeakSet();
  let name, identity = "", isFromLine, frame, isAlive, isReady, isOpen = false, wantsFocus, unread, isActive, lang, tabs, unstored, timeout;
  root.adoptedStyleSheets = [sheet];

  // The mark makes the site's next page load the frame. It is "open" or "closed" while a chat goes on, and "forget"
  // until a frame has cleared the last person's storage. Returns it, or with a value sets it.
  function mark(value) {
    const key = `casecluster-chat ${name}`;
    try {
      if (value) localStorage[key] = value;
      else if (value === "") delete localStorage[key];
      return localStorage[key];
    } catch {
      // The site may forbid storage. The chat then works within one page.
      return unstored = value ?? unstored;
    }
  }

  // A query may hold secrets, so it is no part of the page.
  const tell = message => frame.contentWindow?.postMessage({ ...message, identity, lang, forgets: mark() === "forget", page: location.host + location.pathname }, node);

  function show() {
    const tag = document.documentElement.lang.toLowerCase();
    lang = [tag, tag.split("-")[0], given.language].find(code => given.texts[code]);
    host.lang = lang;
    button.className = isOpen ? "open" : "";
    button.setAttribute("aria-expanded", isOpen);
    button.setAttribute("aria-label", given.texts[lang][unread ? 1 : 0].replace("{}", unread));
    badge.textContent = unread || "";
    if (!frame) return;
    frame.title = given.texts[lang][0];
    if (!isReady) return;
    frame.className = isOpen ? "shown" : "";
    if (isOpen && wantsFocus) frame.focus();
    tell({ isOpen, wantsFocus });
    wantsFocus = false;
    if (mark() !== "forget") mark(isActive ? isOpen ? "open" : "closed" : "");
  }

  // A frame that the browser refuses, or that no node serves, loads too. It only never reports.
  function load(tries) {
    const loaded = frame = add(root, "iframe", { allow: "autoplay", src: `${node}/chat/${encodeURIComponent(name)}/frame?lang=${lang}` });
    frame.onload = () => {
      isAlive = isReady = false;
      wantsFocus ||= root.activeElement === frame;
      tell();
      // A frame that loads itself again has the whole time again. A new one would lose the values that it carries.
      clearTimeout(timeout);
      timeout = setTimeout(() => {
        if (isAlive || loaded !== frame) return;
        unload();
        if (tries) load(tries - 1);
        else if (isOpen) [notice.textContent, isOpen] = [given.texts[lang][2], false];
        show();
      }, 3000);
    };
    show();
  }

  // With the frame go its lines, its draft, its requests and its stream, before the site's next statement runs.
  function unload() {
    frame = isReady = unread = frame?.remove();
  }

  function update() {
    if (!name || !document.body) return;
    // The widget stands beside the body, which a site may replace. If it goes all the same, it comes back.
    if (!host.isConnected) {
      unload();
      document.documentElement.append(host);
      // `document.open` removes all listeners.
      button.onclick = () => toggle(!isOpen);
      button.onkeydown = event => { if (event.key === "Escape") toggle(false); };
      addEventListener("message", hearFrame);
    }
    show();
    if (!frame && (isOpen || mark())) load(isOpen ? 1 : 5);
  }

  function toggle(opens) {
    isOpen = wantsFocus = opens;
    notice.textContent = "";
    update();
    if (!opens) button.focus();
  }

  function hearFrame({ source, origin, data }) {
    if (!frame || source !== frame.contentWindow || origin !== node) return;
    isAlive = true;
    if (data.closes) toggle(false);
    if (data.forgot && mark() === "forget") mark("");
    if (data.signsOut) become("", true);
    if (!("unread" in data)) return;
    ({ unread, isActive } = data);
    isReady = true;
    show();
  }

  function become(jwt, forgets) {
    const had = frame;
    if (forgets) unload();
    identity = jwt;
    // Only a frame can clear what the last one has left in this tab.
    if (frame) tell();
    else if (had) load(1);
    update();
  }

  // A guest's frame stays when they sign in, because their chat goes on.
  function identify(jwt, resets) {
    const changes = userOf(jwt) !== userOf(identity), forgets = resets || changes && identity !== "";
    if (forgets) mark("forget");
    if (changes || forgets) tabs?.postMessage({ name, jwt, forgets });
    become(jwt, forgets);
  }

  try {
    tabs = new BroadcastChannel("casecluster-chat");
    tabs.onmessage = ({ data }) => {
      // A JWT is signed for one widget.
      const jwt = data.name === name ? data.jwt : "";
      if (data.forgets || jwt && userOf(jwt) !== userOf(identity)) become(jwt, data.forgets || identity !== "");
    };
  } catch {
    // A browser that refuses storage refuses this too. Its tabs share no chat.
  }

  const isOurs = script => script.src?.startsWith(`${node}/widget.js`) && option(script, "widget");

  // The latest line of the page decides.
  function take(script) {
    const wanted = option(script, "widget"), side = option(script, "position") === "left" ? "left" : "right", jwt = script.dataset.identity ?? "";
    if (wanted !== name) {
      unload();
      // The same hash as in `WidgetScript.key`.
      const hash = [...new TextEncoder().encode(wanted)].reduce((sum, byte) => (sum * 31 + byte) >>> 0, 0);
      name = given.widgets.includes(hash) && wanted;
      if (!name) {
        host.remove();
        return console.error(`CaseCluster has no widget "${wanted}"`);
      }
      // On a phone the frame would cover the page that the visitor asked for.
      isOpen ||= mark() === "open" && !matchMedia(phone).matches && !button.hidden;
    }
    sheet.replaceSync(`
      :host{all:initial!important}
      :host::before,:host::after{content:none!important}
      button,iframe,p{position:fixed;z-index:2147483647;${side}:20px;bottom:92px;border:0;margin:0;box-shadow:0 0 0 1px #8883,0 8px 32px #0003}
      button{bottom:20px;width:56px;height:56px;padding:14px;border-radius:50%;cursor:pointer;background:${given.color};color:${given.ink}}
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
    // A line without a JWT does not undo `identify`.
    if (jwt || isFromLine) identify(jwt);
    isFromLine = jwt !== "";
    update();
  }

  function takeNew(scripts) {
    const found = scripts.filter(script => script && !taken.has(script) && isOurs(script));
    for (const script of found) taken.add(script);
    if (found.length) take(found.at(-1));
  }

  // A line that came with `innerHTML` never runs, and a changed one does not run again.
  new MutationObserver(records => {
    const scripts = [];
    for (const { target, attributeName, addedNodes } of records) {
      if (attributeName === "lang") {
        if (target === document.documentElement) update();
      } else if (attributeName) {
        taken.delete(target);
        scripts.push(target);
      }
      for (const added of addedNodes) scripts.push(added, ...added.querySelectorAll?.(lines) ?? []);
    }
    takeNew(scripts.filter(script => script.matches?.(lines)));
    if (!host.isConnected) update();
  }).observe(document, { subtree: true, childList: true, attributeFilter: ["lang", "data-widget", "data-identity", "data-position"] });

  const early = [...api];
  Object.assign(api, {
    identify(jwt) {
      isFromLine = false;
      identify(String(jwt || ""));
    },
    reset() {
      isFromLine = false;
      identify("", true);
    },
    open() {
      button.hidden = false;
      toggle(true);
    },
    hide() {
      [button.hidden, isOpen, notice.textContent] = [true, false, ""];
      update();
    },
    show() { button.hidden = false; },
    push: (...calls) => calls.forEach(([call, value]) => api[call](value)),
    // The loader calls this when it runs again.
    repeat: script => takeNew([script]),
    length: 0,
  });
  takeNew([own, ...document.querySelectorAll(lines)].filter((script, at) => at || !script?.isConnected));
  if (name === undefined) console.error("CaseCluster's line names no widget");
  api.push(...early);
}

if (api.repeat) api.repeat(own);
else start(new URL(own?.src || [...document.querySelectorAll(lines)].find(script => option(script, "widget")).src).origin);
