// One visitor's chat: joins the outbox, the stream and the page.
import { openArticle, suggest } from "./articles.js";
import { contactDetails, rejectAddress, showCards, startEnding } from "./cards.js";
import { box, complain, giveBack, startComposer } from "./composer.js";
import { Outbox, unsent } from "./outbox.js";
import { personOf, takeFound } from "./person.js";
import { insist, pause, post, setPending } from "./requests.js";
import { keys, outlivesPage, read, tokenOf, write } from "./storage.js";
import { Stream } from "./stream.js";
import { find, appendLine, appendNote, initialOf, scrollToEnd, showWaiting, texts } from "./thread.js";

// A confirmed line that the stream has not brought within this time shows that its connection is dead.
const echoMsMax = 5000;
const typingMs = 6000;
// The chat stops ringing at the desk after this time, and the header then stops promising a reply now.
const ringMs = 120000;
// Fewer failed attempts than this are a change of node, which the visitor need not hear of.
const quietFailuresMax = 4;
// A token that is refused this soon after its renewal is not renewed again.
const renewalMsMin = 10000;

export function showAgent(name) {
  find("h1").textContent = name || texts.company;
  for (const avatar of [find("header .avatar"), find("#typing .avatar")]) avatar.dataset.initial = initialOf(name || texts.company);
  document.body.classList.toggle("answered", Boolean(name));
}

// A phone's keyboard would cover the conversation, so that gets the focus instead. Only the Tab key earns it a ring.
export function focusComposer() {
  if (!matchMedia("(pointer: coarse)").matches) return box.focus();
  find("main").classList.add("touched");
  find("main").focus();
}
addEventListener("keydown", ({ key }) => key === "Tab" && find("main").classList.remove("touched"));

export class Chat {
  #outbox = new Outbox(this);
  #stream;
  // The case's lines so far, and its latest state. There is no state until the stream has caught up.
  #lines = [];
  #state;
  // This tab's lines that the cluster has confirmed and the stream has not brought yet.
  #confirmed = [];
  #troubles = new Set();
  #isOpen = false;
  #wasOpen = false;
  #isReporting = false;
  #isHeldBack = false;
  #isGone = false;
  #renewal = {};
  #typingTimer;
  #ringTimer;

  // `report` gets the number of unread lines and whether the chat goes on, and `ring` is called for a new reply.
  // `gone` is called if nothing of the chat may stay on the screen, with true if the visitor has ended it.
  // `expired` is called if the JWT renews the token no more.
  constructor({ identity, report, ring, gone, expired }) {
    Object.assign(this, { identity, report, ring, gone, expired });
    startComposer(line => this.#write(line));
    startEnding(() => this.#end());
    box.addEventListener("input", () => read("chat") || this.#show());
    find("#person").onclick = ({ target }) => this.#askForPerson(target);
    find("#log").onclick = ({ target }) => target.matches(".choices button") && openArticle(target.value);
    for (const type of ["storage", "pageshow"]) addEventListener(type, () => { this.#show(); this.#outbox.send(); });
    document.addEventListener("visibilitychange", () => { this.#show(); this.#lookElsewhere(); });
    this.#show();
    this.#outbox.send();
    if (identity && read("chat")?.key) this.resume();
  }

  set isOpen(isOpen) {
    if (isOpen === this.#isOpen) return;
    this.#isOpen = isOpen;
    scrollToEnd();
    this.#show();
    if (this.#wasOpen) this.#lookElsewhere();
    this.#wasOpen = true;
  }

  #lookElsewhere() {
    if (this.identity && this.#isVisible && !read("chat")) this.resume();
  }

  // Asks the cluster for the signed-in user's chat, which may have begun on another device, or here as a guest's.
  async resume() {
    const before = read("chat"), found = await post("identity", "", personOf(this.identity, before));
    if (!this.#isGone && read("chat")?.case === before?.case) takeFound(found);
    this.#show();
    return found;
  }

  #write(line) {
    const details = read("chat") ? {} : contactDetails();
    if (!details) return false;
    this.#outbox.add({ ...line, ...details, page: this.page });
    this.#show();
    scrollToEnd();
    return true;
  }

  // The button's words are sent as an ordinary line, which the AI agent understands and staff can read.
  #askForPerson(button) {
    if (this.#write({ text: button.textContent, files: [] })) focusComposer();
  }

  // The outbox calls the next six, and `resume`.

  version() { return Math.max(0, ...[...this.#lines.slice(-1), ...this.#confirmed].map(line => line.version)); }

  // Returns undefined while the stream has not caught up.
  hasArrived(line) { return this.#state && this.#echoes(line); }

  confirmed(line) {
    // Thanks for a closed chat are stored nowhere, so the stream never brings them.
    if (!line.version) {
      appendLine({ ...line, mine: true, at: line.order });
      return appendNote(texts.welcome);
    }
    this.#confirmed.push(line);
    // The guest has signed in while their first line was under way.
    if (!line.chat && this.identity && read("chat")?.key) this.resume();
    setTimeout(() => this.#state && this.#confirmed.includes(line) && this.#stream?.read(), echoMsMax);
  }

  attempted(result, failures) {
    this.#setTrouble("outbox", failures > quietFailuresMax);
    if (result.status === 429) complain(result.error, result.email);
    else if (result.status === 200 && this.#isHeldBack) complain();
    if (result.status) this.#isHeldBack = result.status === 429;
    this.#show();
  }

  refused(result) {
    if (result.field === "identity") this.identity = "";
    giveBack(this.#outbox.takeBack());
    this.#show();
    if (result.field === "address") rejectAddress(result.error);
    else complain(result.error, result.email);
  }

  // The token opens the case no more, or this page has none yet. Unless the cluster renews it, the next line begins a new chat.
  async lost({ token, field }) {
    const chat = read("chat"), isCurrent = () => Boolean(chat) && read("chat")?.case === chat.case && read("chat").token === token;
    const isNew = token === this.#renewal.token && Date.now() - this.#renewal.at < renewalMsMin;
    if (isCurrent() && (!token || field === "authorization") && !isNew) {
      const found = await insist("identity", "", personOf(this.identity, chat));
      if (found.field === "identity") return this.#expire();
      if (isCurrent() && found.token) {
        this.#renewal = { token: found.token, at: Date.now() };
        write("chat", { ...chat, token: found.token, case: found.case, key: found.signedAs ? undefined : chat.key });
      }
    }
    if (isCurrent()) this.#close(chat, field);
    this.#show();
  }

  // The promise stays open, so that the outbox sends nothing more before the frame has gone.
  #expire() {
    this.#isGone = true;
    this.expired();
    return new Promise(() => {});
  }

  // `reason` is "ended" if the visitor wants the chat forgotten, and "email" if it goes on that way.
  #close(chat, reason) {
    write("over", { case: chat.case, reason });
    const isForgotten = key => reason === "ended" ? key !== "over" : key === "chat" || key === "seen";
    for (const key of keys("").filter(isForgotten)) write(key, null);
    if (reason !== "ended") giveBack(this.#outbox.takeBack());
  }

  // The last lines are sent first, because the visitor takes them for said.
  async #end() {
    while (unsent().length && !read("chat")?.suspended && !this.#isGone) await pause(0, 200);
    const chat = read("chat");
    if (!chat) return;
    const result = await insist("end", chat.token);
    if (result.status === 401) {
      await this.lost({ ...result, token: chat.token });
      if (read("chat")) return this.#end();
    } else if (result.status !== 200) return complain(result.error);
    this.#close(chat, "ended");
    this.#isGone = true;
    this.gone(true);
  }

  // The cluster may have masked a card number in the line.
  #echoes(line) {
    const matches = text => text.length === line.text.length && text.split("").every((own, at) => own === line.text[at] || "XＸ".includes(own));
    return this.#lines.some(other => other.mine && other.version > line.after && matches(other.text));
  }

  #setTrouble(part, hasTrouble) {
    this.#troubles[hasTrouble ? "add" : "delete"](part);
    const text = this.#troubles.size ? texts.offline : "";
    if (find("#trouble").textContent !== text) find("#trouble").textContent = text;
  }

  #setTyping(isTyping) {
    clearTimeout(this.#typingTimer);
    find("#typing").hidden = !isTyping;
    if (isTyping) this.#typingTimer = setTimeout(() => this.#setTyping(false), typingMs);
  }

  #startRinging(at) {
    clearTimeout(this.#ringTimer);
    document.body.classList.remove("waited");
    this.#ringTimer = setTimeout(() => { document.body.classList.add("waited"); this.#show(); }, at + ringMs - Date.now());
  }

  #take(event) {
    // The stream of a suspended chat is refused until a supervisor has restored the case.
    const chat = read("chat"), isSuspended = chat?.case === this.#stream.chat.case && chat.suspended;
    if (isSuspended && event.type === "state") write("chat", { ...chat, suspended: false });
    this.#setTrouble("stream", event.type === "trouble" && event.failures >= quietFailuresMax && !isSuspended);
    if (event.type === "over") return this.lost(event);
    if (event.type === "typing") {
      if (event.name) showAgent(event.name);
      return this.#setTyping(true);
    }
    if (event.type === "line") {
      if (event.isBuiltIn && !this.#lines.some(line => line.isAI)) appendNote(texts.aiNotice);
      this.#lines.push(event);
      const id = this.#stream.chat.case;
      appendLine(event, () => tokenOf(id));
      // A chat that begins with the AI agent rings after the last line that the two have exchanged.
      if (event.number === 1 || (texts.aiAgent && !this.#state)) this.#startRinging(event.at);
      const address = event.number === 1 && this.#confirmed[0]?.address;
      if (address) appendNote(texts.willEmail.replace("{}", () => address));
      if (!event.mine) {
        this.#setTyping(false);
        if (event.name) showAgent(event.name);
        if (this.#state && this.#stream.isReading && !this.#isVisible) this.ring();
      }
    } else if (event.type === "state") {
      if (event.hasEnded && !this.#state?.hasEnded) appendNote(event.isMerged ? texts.merged : texts.closed);
      if (this.#state?.isWithAI && !event.isWithAI) this.#startRinging(Date.now());
      if (event.hasFollowUp && this.identity && !this.#state?.hasFollowUp) this.resume();
      this.#state = event;
    } else return;
    this.#show();
  }

  get #isVisible() { return this.#isOpen && !document.hidden; }

  // Follows the stored chat, which a first line, a follow-up or another tab may have changed.
  #follow(chat) {
    const former = this.#stream?.chat;
    if (chat?.case === former?.case) {
      if (chat?.token !== former?.token) Object.assign(this.#stream, { chat }).read();
      return;
    }
    this.#stream?.close();
    if (former && !chat) {
      const over = read("over"), reason = over?.case === former.case ? over.reason : "cleared";
      this.#isGone = reason === "ended" || reason === "cleared";
      if (this.#isGone) return this.gone(reason === "ended");
      appendNote(reason === "email" ? texts.overEmail : texts.over);
    }
    [this.#lines, this.#state] = [[], undefined];
    this.#setTrouble("stream", false);
    showAgent("");
    this.#stream = chat && new Stream(chat, event => this.#take(event));
  }

  #show() {
    const chat = read("chat"), queued = unsent();
    if (!this.#isGone) this.#follow(chat);
    if (this.#isGone) return;
    const version = this.#lines.at(-1)?.version ?? 0;
    this.#confirmed = this.#confirmed.filter(line => line.case === chat?.case && line.version > version);
    // The stream may bring a line before its confirmation comes.
    const waiting = [...this.#confirmed, ...queued.filter(line => !this.#echoes(line))];
    showWaiting(waiting);
    setPending(this, !chat?.suspended && (waiting.length > 0 || Boolean(chat && !this.#state)));
    document.body.classList.toggle("begun", Boolean(chat || queued.length || find("#log").firstChild));
    document.body.classList.toggle("saved", Boolean(chat?.suspended) && !queued.length);
    document.body.classList.toggle("has-chat", Boolean(chat));
    find("#attach").hidden = !this.#state?.actions.includes("reply");
    const replies = this.#lines.filter(line => !line.mine), seen = read("seen");
    // The state says what other devices have shown.
    const seenThrough = Math.max(this.#state?.seenThrough ?? Infinity, seen && seen.case === chat?.case ? seen.number : 0);
    const unseen = replies.filter(line => line.number > seenThrough);
    this.#showHelp(Boolean(chat), [...this.#lines, ...waiting]);
    if (unseen.length && this.#isVisible) this.#reportSeen(chat, unseen.at(-1).number);
    const isActive = queued.length > 0 || (Boolean(chat) && (!this.#state?.hasEnded || unseen.length > 0));
    this.report(this.#isOpen ? 0 : unseen.length, isActive && outlivesPage());
  }

  // Shows what helps at this point: articles, the AI agent's buttons, or how the wait for a person stands.
  // `lines` includes those on their way.
  #showHelp(hasChat, lines) {
    const state = this.#state, isLive = Boolean(state) && !state.hasEnded, last = lines.at(-1), person = find("#person");
    const isReply = line => line.mine === false, hasAILine = lines.some(line => line.isAI);
    const hasReply = lines.some(line => isReply(line) && !line.isBuiltIn);
    const isSuspended = Boolean(read("chat")?.suspended), address = this.#confirmed[0]?.address;
    const isWithAI = state ? state.isWithAI : Boolean(texts.aiAgent) && !hasReply && !isSuspended;
    const isHandedOver = isLive && !isWithAI && !hasReply && Boolean(texts.aiAgent || hasAILine);
    const isRinging = isHandedOver && (state.isStaffed ?? texts.repliesNow) && !document.body.matches(".waited");
    const review = `${texts.suspended} ${address ? texts.willEmail.replace("{}", () => address) : ""}`.trim();
    const status = isSuspended ? review : isRinging ? texts.ringing : isHandedOver ? texts.nobody : "";
    if (find("#hand-over").textContent !== status) find("#hand-over").textContent = status;
    find("#number").textContent = state?.caseNumber ?? "";
    document.body.classList.toggle("with-ai", isWithAI);
    document.body.classList.toggle("unstaffed", isSuspended || (isHandedOver && !isRinging));
    person.hidden = !isWithAI || last?.text === person.textContent;
    // An offer stands while the AI agent has the last word. A visitor who writes on, or asks for a person, has passed it by.
    const hasOffer = Boolean(last?.isBuiltIn) && lines.some(line => line.offered?.length);
    showCards({ hasChat, state, isSigned: Boolean(this.identity), hasReply, isWithAI, hasOffer });
    const waits = !texts.aiAgent && !state?.hasEnded && !lines.some(isReply);
    suggest(!hasChat && !lines.length ? box.value : waits ? lines.slice(0, 3).map(line => line.text).join("\n") : "");
  }

  // A reply that is not reported as seen leaves by email.
  async #reportSeen(chat, number) {
    if (this.#isReporting) return;
    this.#isReporting = true;
    await insist("seen", chat.token, { number });
    this.#isReporting = false;
    if (read("chat")?.case === chat.case) write("seen", { case: chat.case, number });
    this.#show();
  }
}
