// Suggests articles while a visitor writes. The form is sent the same way with or without them.
const pauseMs = 350
const questionLengthMax = 2000

const box = document.querySelector("#suggestions")
const { subject, message } = box.closest("form").elements
let timer, request

// The list moves the button below it, so it must not change under a click.
const isSending = () => document.querySelector("footer:is(:focus-within, :active)") !== null

async function suggest() {
  request?.abort()
  request = new AbortController()
  const text = `${subject.value}\n${message.value}`.slice(0, questionLengthMax)
  try {
    const response = await fetch(box.dataset.source, { method: "POST", body: new URLSearchParams({ text }), signal: request.signal })
    const items = await response.text()
    if (!response.ok || isSending()) return
    box.querySelector("ul").innerHTML = items
    box.firstElementChild.hidden = !items
  } catch {
    // Without a connection the last suggestions stay, and the next key asks again.
  }
}

function schedule() {
  clearTimeout(timer)
  timer = setTimeout(suggest, pauseMs)
}

for (const field of [subject, message]) field.addEventListener("input", schedule)
// The visitor may have written before this script ran.
if (subject.value || message.value) schedule()
