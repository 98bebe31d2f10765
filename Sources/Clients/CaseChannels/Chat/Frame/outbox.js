// Sends the visitor's lines, each once and in order.
//
// A line is stored before it is sent, and removed only when the cluster has confirmed it or its text is back in the box.
// Every tab sends the oldest line, under that line's key, so it does not matter which tab is first or is closed.
import { makeKey, pause, post } from "./requests.js";
import { keys, read, storable, tokenOf, write } from "./storage.js";

// The cluster remembers a key for a day. An older line is looked for in the conversation before it is sent again.
const keyMsMax = 12 * 3600000;
const orderDigits = 15;

export const unsent = () => keys("line ").map(read).filter(Boolean);

export class Outbox {
  #isSending = false;

  // `chat` has the `identity`, finds its case and old lines, and hears of each outcome.
  constructor(chat) { this.chat = chat; }

  // `line` has `text` and `files`. A first line may have `name`, `address` and `page`.
  add(line) {
    // The order must rise also if the clock is set back.
    const order = Math.max(Date.now(), ...unsent().map(other => other.order + 1)), key = makeKey();
    const id = `line ${String(order).padStart(orderDigits, "0")} ${key}`;
    write(id, { ...line, id, order, key });
    this.send();
  }

  // Removes all unsent lines, and returns them.
  takeBack() {
    const lines = unsent();
    for (const line of lines) write(line.id, null);
    return lines;
  }

  async send() {
    if (this.#isSending) return;
    this.#isSending = true;
    try {
      let failures = 0;
      for (let line; (line = unsent()[0]);) {
        const result = await this.#attempt(line);
        failures = result.status ? 0 : failures + 1;
        this.chat.attempted(result, failures);
        if (!result.status && await pause(failures)) failures = 0;
        if (result.status === 429 && unsent().length) await pause(0, result.waitMs || 5000);
      }
    } finally {
      this.#isSending = false;
    }
  }

  async #attempt(line) {
    // A signed-in user may have begun a chat on another device meanwhile.
    if (!line.triedAt && !read("chat") && this.chat.identity) {
      if (!(await this.chat.resume()).status) return { status: 0 };
      if (!(line = read(line.id))) return { status: 200 };
    }
    // A key holds for one case. So every attempt goes where the first went, also if another tab has begun a case since.
    const isRepeated = Boolean(line.triedAt);
    if (!isRepeated) write(line.id, Object.assign(line, { chat: storable(read("chat")), triedAt: Date.now(), after: this.chat.version() }));
    const { chat } = line;
    if (chat && Date.now() - line.triedAt > keyMsMax) {
      const isThere = this.chat.hasArrived(line);
      if (isThere) write(line.id, null);
      if (isThere !== false) return { status: isThere ? 200 : 0 };
    }
    const { key, text, name = "", address = "", page = "" } = line, { identity } = this.chat;
    // Signing in gives a chat another token.
    const isCurrent = () => Boolean(chat) && chat.case === read("chat")?.case, token = isCurrent() ? read("chat").token : chat?.token ?? tokenOf(chat?.case);
    const result = chat
      ? await post("lines", token, { key, text, files: line.files.map(file => file.token).join(" ") })
      : await post("begin", "", { key, text, identity, name, address, page });
    // Another tab has had the outcome first.
    if (!read(line.id)) return { status: 200 };
    if (result.status === 200) {
      // A guest's key proves later that the chat is theirs.
      const guests = chat ? chat.key && read("chat")?.key : result.signedAs ? undefined : key;
      if (result.token) write("chat", { token: result.token, case: result.case, key: guests, suspended: result.suspended, hasAddress: Boolean(address) });
      write(line.id, null);
      this.chat.confirmed({ ...line, version: result.version, case: result.case ?? chat.case });
    } else if (result.status === 401 && isCurrent()) {
      await this.chat.lost({ ...result, token });
    } else if (result.status && (result.status !== 429 || (!chat && !isRepeated))) {
      // A line that may have arrived keeps its key while a limit holds it back.
      this.chat.refused(result);
    }
    return result;
  }
}
