// Moves a scheduled reply, with its attachments, from its card into the composer. See `ScheduledCard`.
import { takeFile } from "../Editor/pictures.js";
import { composer, putBack } from "../Frame/drafts.js";
import { attach, filesOf } from "../Frame/files.js";
import { opened, say, show, whileUnderWay } from "../Frame/updates.js";
import { collect, isAccepted, refused, untilAnswered } from "../Frame/sending.js";
import { fetchWhole } from "../Frame/pending.js";

document.addEventListener("submit", event => {
  const { target: form, submitter } = event;
  if (!submitter?.dataset.edit) return;
  event.preventDefault();
  if ("underWay" in form.dataset) return;
  form.dataset.underWay = "";
  whileUnderWay(() => edit(form, submitter));
}, true);

async function edit(form, button) {
  const { target, body } = collect(form, button), card = form.closest("li"), id = opened(document).case;
  const values = Object.fromEntries(new URLSearchParams(button.dataset.edit)), files = [], chosen = filesOf(composer(), "reply");
  const sendAt = new Date(card.querySelector("header time")?.dateTime);
  if (sendAt > Date.now()) [values.until, values.time] = new Date(sendAt - sendAt.getTimezoneOffset() * 60_000).toISOString().slice(0, 16).split("T");
  // The reply leaves the case only after its files have arrived here.
  const result = await untilAnswered(async () => {
    for (const link of [...card.querySelectorAll(".files a:has(span)")].slice(files.length)) {
      const answer = await fetchWhole(link.href);
      if (!answer.ok || answer.redirected) return answer;
      files.push(new File([answer.bytes], link.textContent));
    }
    for (const { src, dataset: { name } } of card.querySelectorAll("img[data-name]")) {
      const answer = await fetchWhole(src);
      if (!answer.ok || answer.redirected) return answer;
      await takeFile(new Blob([answer.bytes], { type: answer.type }), name);
    }
    return fetchWhole(target, { method: "POST", body });
  });
  delete form.dataset.underWay;
  if (!isAccepted(result)) return refused(form, result);
  if (opened(document).case === id) show(result.page, form);
  attach(chosen, files);
  await putBack(`/cases/${id}/reply`, { values });
  if (opened(document).case === id) say(button.dataset.advice);
  composer()?.elements.text.focus();
}
