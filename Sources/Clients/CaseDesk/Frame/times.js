// Formats times in the user's time zone, as a time of day or a date, and keeps their distances from now current.
const { lang, dataset: { units } } = document.documentElement;
// The page's language names the months and days. The browser adds its region, such as en-GB for a 24-hour clock.
const locale = navigator.languages.find(tag => tag.split("-")[0] === lang.split("-")[0]) ?? lang;

const hour = { hour: "numeric", minute: "2-digit" }, day = { day: "numeric", month: "short" };
const formats = Object.fromEntries(Object.entries({
  hour, day, both: { ...day, ...hour }, dated: { ...day, ...hour, year: "numeric" },
  weekday: { weekday: "short" }, month: { month: "short", year: "numeric" }, whole: { dateStyle: "full", timeStyle: "short" },
}).map(([name, options]) => [name, new Intl.DateTimeFormat(locale, options).format]));

// Rounds, and marks a near deadline, as RelativeTime.swift does.
const soonMinutes = 60;
function distance(minutes) {
  const unit = minutes < 120 ? 0 : minutes < 2 * 1_440 ? 1 : 2;
  return units.split("|")[unit].replace("{}", Math.floor(Math.max(1, minutes) / [1, 60, 1_440][unit]));
}

export function writeTimes(root) {
  const now = Date.now(), today = new Date(now).toDateString();
  for (const time of root.querySelectorAll("time")) {
    const at = new Date(time.dateTime), { form, past, ahead } = time.dataset, left = Math.ceil((at - now) / 60_000), days = Math.abs(left) / 1_440;
    const full = at.getFullYear() === new Date(now).getFullYear() ? "both" : "dated";
    const format = at.toDateString() === today ? "hour" : !form ? full : days < 6 ? "weekday" : days < 300 ? "day" : "month";
    const isAhead = ahead && left > 0;
    const words = isAhead ? ahead.replace("{}", distance(left)) : past?.replace("{}", distance(-left)) ?? formats[format](at);
    // An unchanged text keeps the user's selection.
    if (time.textContent !== words) time.textContent = words;
    if (ahead) time.className = !isAhead ? "late" : left <= soonMinutes ? "soon" : "soft";
    time.title = formats.whole(at);
  }
}
// Browsers slow the timers of a hidden tab.
setInterval(() => writeTimes(document), 30_000);
document.addEventListener("visibilitychange", () => writeTimes(document));
