// Formats times in the user's time zone, as remaining minutes, a time of day or a date.
const { lang, dataset: { overdueBy, overdueSince } } = document.documentElement;
// The page's language names the months and days. The browser adds its region, such as en-GB for a 24-hour clock.
const locale = navigator.languages.find(tag => tag.split("-")[0] === lang.split("-")[0]) ?? lang;

const hour = { hour: "numeric", minute: "2-digit" }, day = { day: "numeric", month: "short" };
const formats = Object.fromEntries(Object.entries({
  hour, day, both: { ...day, ...hour }, weekday: { weekday: "short" }, month: { month: "short", year: "numeric" },
  whole: { dateStyle: "full", timeStyle: "short" },
}).map(([name, options]) => [name, new Intl.DateTimeFormat(locale, options).format]));
const minutes = new Intl.NumberFormat(locale, { style: "unit", unit: "minute" }).format;

export function writeTimes(root) {
  const now = Date.now(), today = new Date(now).toDateString();
  for (const time of root.querySelectorAll("time")) {
    const at = new Date(time.dateTime), { form } = time.dataset, left = Math.ceil((at - now) / 60_000), days = Math.abs(left) / 1_440;
    const format = at.toDateString() === today ? "hour" : !form ? "both" : days < 6 ? "weekday" : days < 300 ? "day" : "month";
    const words = formats[format](at);
    if (form !== "due") time.textContent = words;
    else if (left > 0) time.textContent = left < 60 ? minutes(left) : words;
    else time.textContent = left > -60 ? overdueBy.replace("{time}", minutes(Math.max(1, -left))) : overdueSince.replace("{time}", words);
    if (form === "due" && left <= 0) time.parentElement.className = "due late";
    time.title = formats.whole(at);
  }
}
// Minutes that remain go on counting down between updates.
setInterval(() => document.querySelector("time[data-form=due]") && writeTimes(document), 30_000);
