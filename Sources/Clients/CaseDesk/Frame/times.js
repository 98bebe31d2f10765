// Formats times in the user's time zone and locale, as remaining minutes, a time of day or a date.
const { late } = document.documentElement.dataset;

export function writeTimes(root) {
  const now = Date.now(), today = new Date(now).toDateString();
  for (const time of root.querySelectorAll("time")) {
    const at = new Date(time.dateTime), { form } = time.dataset, left = Math.ceil((at - now) / 60_000);
    const isToday = at.toDateString() === today, isLong = !form && !isToday;
    const day = Math.abs(left) < 8_600 ? { weekday: "short" } : Math.abs(left) < 430_000 ? { day: "numeric", month: "short" }
      : { month: "short", year: "numeric" };
    const hour = { hour: "numeric", minute: "2-digit" };
    const words = at.toLocaleString(undefined, isToday ? hour : isLong ? { day: "numeric", month: "short", ...hour } : day);
    if (form !== "due") time.textContent = words;
    else if (left > 0) time.textContent = left < 60 ? `${left} min` : words;
    else time.textContent = left > -60 ? `${-left} min ${late}` : `${words}, ${late}`;
    if (form === "due" && left <= 0) time.parentElement.className = "due late";
    time.title = at.toLocaleString();
  }
}
