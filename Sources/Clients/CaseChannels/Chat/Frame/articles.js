// Suggests public articles while the visitor writes the first message, or waits for a reply.
import { complain } from "./composer.js";
import { post } from "./requests.js";
import { appendArticle, drawChoice, find, texts } from "./thread.js";

// A question is looked up once the typing has paused this long.
const pauseMs = 500;
const questionLengthMin = 4, questionLengthMax = 1000;
const list = find("#suggestions"), shown = new Map();
let asked = "", timer, found = [];

function draw() {
  const articles = found.filter(({ id }) => !shown.has(id)), key = articles.map(({ id }) => id).join();
  list.hidden = !key;
  // The same titles stay in place, so that a click or the focus is not lost.
  if (key === list.dataset.key) return;
  list.dataset.key = key;
  list.lastChild.replaceChildren(...articles.map(({ id, title }) => drawChoice(title, () => openArticle(id))));
}

// Shows an article in the conversation, or returns to it if it is there already.
export async function openArticle(id) {
  if (shown.has(id)) return shown.get(id).focus();
  const { article } = await post("article", "", { id });
  complain(article ? "" : texts.noArticle);
  if (!article || shown.has(id)) return;
  shown.set(id, appendArticle(article));
  draw();
}

// Shows the articles for this question, or none if it is empty. A failure shows none, since the chat works without them.
export function suggest(question) {
  const text = question.trim().slice(0, questionLengthMax);
  if (!texts.hasArticles || text === asked) return;
  asked = text;
  clearTimeout(timer);
  const show = (articles = []) => { found = articles; draw(); };
  if (text.length < questionLengthMin) return show();
  timer = setTimeout(async () => {
    const { articles } = await post("suggestions", "", { text });
    if (text === asked) show(articles);
  }, pauseMs);
}
