// Follows one case: the lines after the last one shown, then each change, from whichever node responds.
//
// The site's tabs share one stream, because a browser allows only six connections to a host. The tab with the highest
// claim reads it and passes the events on. Web Locks would be simpler, but a site without TLS has none.
import { pause, request } from "./requests.js";
import { storageName } from "./storage.js";

// The node sends a ping every 15 seconds. A longer silence means that the connection, or the reading tab, is gone.
const silenceMsMax = 25000;

export class Stream {
  // The number of the last line that the listener got.
  #last = 0;
  #claim = 0;
  #highestClaim = 0;
  // Ends the current request. Set only in the tab that reads.
  #reading;
  #watchdog;
  #tabs;
  #listeners = new AbortController();

  // `take` gets each line once and in order, the other events, and "trouble" and "over".
  constructor(chat, take) {
    Object.assign(this, { chat, take });
    try {
      this.#tabs = new BroadcastChannel(storageName() + chat.case);
      this.#tabs.onmessage = ({ data }) => this.#hear(data);
    } catch {
      // A browser that refuses storage refuses this too. Each tab then has a chat of its own.
    }
    const on = (target, type, listener) => target.addEventListener(type, listener, { signal: this.#listeners.signal });
    // A phone freezes the tabs in the background.
    on(document, "visibilitychange", () => document.hidden || this.#reading || this.read());
    on(window, "online", () => this.#reading && this.read());
    on(window, "pageshow", event => event.persisted && this.read());
    on(window, "pagehide", () => this.#leave());
    this.read();
  }

  get isReading() { return Boolean(this.#reading); }

  close() {
    this.#leave();
    this.#listeners.abort();
    this.#tabs?.close();
    this.#tabs = null;
  }

  #leave() {
    if (this.#reading) this.#tell({ leaves: true });
    this.#stop();
    clearTimeout(this.#watchdog);
  }

  #stop() {
    this.#reading?.abort();
    this.#reading = null;
  }

  #tell(message) { this.#tabs?.postMessage({ claim: this.#claim, ...message }); }

  #expectNews() {
    clearTimeout(this.#watchdog);
    this.#watchdog = setTimeout(() => this.read(), silenceMsMax);
  }

  #hear({ claim, leaves, event, after }) {
    this.#highestClaim = Math.max(this.#highestClaim, claim);
    if (this.#reading && claim < this.#claim) return;
    this.#stop();
    // The other tab may be ahead of this one, and would then never pass on the lines between.
    if (leaves || after > this.#last) return this.read();
    this.#expectNews();
    if (event) this.#deliver(event);
  }

  #deliver(event) {
    if (event.type === "line") {
      if (event.number <= this.#last) return;
      this.#last = event.number;
    }
    this.take(event);
  }

  #share(event) {
    this.#expectNews();
    this.#tell({ event, after: this.#last });
    this.#deliver(event);
  }

  // Takes the stream over, on a new connection.
  async read() {
    this.#stop();
    const { signal } = this.#reading = new AbortController();
    this.#claim = this.#highestClaim = Math.max(Date.now(), this.#highestClaim + 1) + Math.random();
    this.#tell({});
    this.#expectNews();
    for (let failures = 0; !signal.aborted; failures++) {
      let waitMs;
      try {
        // A browser's cache makes a request wait, for up to 20 seconds, behind an earlier one for the same address.
        const { token } = this.chat, response = await request(`events?after=${this.#last}`, token, { signal, cache: "no-store" });
        if (response.status === 401) return this.#share({ type: "over", token, field: (await response.json()).field });
        if (response.status === 429) waitMs = Math.min(silenceMsMax / 2, 1000 * response.headers.get("Retry-After")) || undefined;
        if (response.ok) {
          for await (const event of events(response)) {
            if (signal.aborted) return;
            failures = 0;
            this.#share(event);
          }
        }
      } catch {
        // The connection is lost. The next one resumes after the last line.
      }
      if (signal.aborted) return;
      this.#share({ type: "trouble", failures });
      if (await pause(failures, waitMs)) failures = 0;
    }
  }
}

// Yields whole events only, so a connection that breaks within one loses nothing.
async function* events(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = "", part; !(part = await reader.read()).done;) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop();
    for (const line of lines) if (line.startsWith("data: ")) yield JSON.parse(line.slice("data: ".length));
  }
}
