"""After a simulated month, every metric of `casectl stats` equals a count from `casectl export`."""
import calendar
import collections
import concurrent.futures
import datetime

import pytest
from month import DAYS, END, NEXT, ORIGINS, START, TARGETS, TEAMS, ZONE, Month

from cluster import until
from recount import SUMS, Recount, differences, differences_by_day

FIRST, LAST = str(START.date()), str(END.date())
MONTH, WEEK = ("--from", FIRST, "--to", LAST), ("--from", "2026-10-19", "--to", "2026-10-25")
# Shares and averages have two decimals.
ROUNDING = 0.00501
DIMENSIONS = ("queue", "team", "agent", "channel", "tag")
DAILY = ("--days", str(DAYS), "--by", "day", "--by", "queue", "--by", "agent", "--by", "channel")
# A period, its grouping, and its filters.
REPORTS = [(MONTH, by, {}) for by in (None, "hour", "day", "week", "month", *DIMENSIONS)] + [
    (WEEK, "queue", {}), (WEEK, "agent", {"queue": "billing"}), (MONTH, "day", {"tag": "vip"}), (MONTH, "week", {"agent": "eva"}),
    (MONTH, "tag", {"team": "default", "channel": "email"})]
# The entries that only timers and two-step actions make, as action or field, and role.
TRACES = [("close-by-timer", "system"), ("archive", "system"), ("no-answer", "system"), ("service-level", "system"), ("take-back", "agent"),
          ("undo-merge", "supervisor"), ("reopened", "requester")]


def words(period, by, filters):
    return (*period, *(("--by", by) if by else ("--total",)), *(f"--{name}={value}" for name, value in filters.items()))


def intervals(count, period, by):
    """The start and end of each row of a series. The hour that is repeated when daylight saving time ends has two rows."""
    start, end = count.midnight(period[1]), count.midnight(period[3], 1)
    hours = [datetime.datetime.fromtimestamp(at / 1_000, ZONE) for at in range(start, end, 3_600_000)]
    name = {"hour": "%j %H %z", "day": "%j", "week": "%V", "month": "%m"}[by]
    starts = [hour for before, hour in zip([None, *hours], hours) if not before or before.strftime(name) != hour.strftime(name)]
    times = [round(hour.timestamp() * 1_000) for hour in starts]
    return {(index, str(hour.date()), hour.hour): span for index, (hour, span) in enumerate(zip(starts, zip(times, [*times[1:], end])))}


def check(count, period, by, filters, rows):
    where = " ".join(words(period, by, filters))
    if by is None or by in DIMENSIONS:
        keys = (by,) if by else ()
        counted = count.rows(count.midnight(period[1]), count.midnight(period[3], 1), keys, **filters)
        said = {tuple(row[key] for key in keys): row for row in rows}
    else:
        counted = {key: row for key, span in intervals(count, period, by).items() for row in count.rows(*span, **filters).values()}
        said = {(index, row["day"], row.get("hour", 0)): row for index, row in enumerate(rows)}
    assert len(said) == len(rows) > 0, where
    yield from differences(where, counted, said)
    for row in rows:
        yield from (f"{where} {name}: {value} is not {row[name]}" for name, value in derived(row).items()
                    if (value is None) != (row[name] is None) or value and abs(value - row[name]) > (0.501 if "seconds" in name else ROUNDING))


def derived(row):
    """The shares and seconds that follow from a row's counts."""
    def share(part, whole, factor=100):
        return row[part] * factor / row[whole] if row[whole] else None

    times = {f"{name}_{kind}_seconds": row[f"{key}_{kind}_ms"] / 1_000 if row[number] else None for kind in ("average", "median", "p90")
             for name, key, number in (("first_response", "first_answer", "first_answers"), ("resolution", "solution", "resolved"))}
    return times | {"first_contact_resolution_percent": share("solved_at_once", "resolved"), "sla_met_percent": share("in_time", "promised"),
                    "csat_percent": share("satisfied", "surveys"), "average_rating": share("ratings", "surveys", 1),
                    "unassigned": row["waiting"], "backlog": row["waiting"] + row["open"] + row["pending"]}


def check_busiest_hours(count, rows):
    created = count.busiest_hours(count.midnight(FIRST), count.midnight(LAST, 1))
    weekdays = collections.Counter((START + datetime.timedelta(day)).weekday() for day in range(DAYS))
    assert len(rows) == 7 * 24
    for row in rows:
        weekday = list(calendar.day_name).index(row["weekday"])
        if abs(created[weekday, row["hour"]] / weekdays[weekday] - row["created_average"]) > ROUNDING:
            yield f"busiest hours: {created[weekday, row['hour']]} cases in {weekdays[weekday]} days by the export, but {row}"


def read(month):
    """The export and the reports, or None if a timer has changed the statistics meanwhile."""
    before = month.ctl("stats", *DAILY)
    commands = [("export",), ("stats", *MONTH, "--busiest-hours"), *(("stats", *words(*report)) for report in REPORTS)]
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        outputs = list(pool.map(lambda command: month.ctl(*command, who="sam"), commands))
    return month.ctl("stats", *DAILY) == before and (before, *outputs)


@pytest.mark.release(job="reports")
@pytest.mark.timeout(3_600)
@pytest.mark.parametrize("cases", [100, 2_000])
def test_every_metric_of_a_month_equals_a_count_from_the_export(cluster, relay, protocol, cases):
    cluster.call_seconds = 300
    month = Month(cluster, relay, protocol)
    month.run(cases)
    daily, export, busiest, *reports = until("the timers have caught up", lambda: read(month), 600)
    count = Recount(export, ZONE, TARGETS, TEAMS)
    wrong = [*differences_by_day(count, daily), *check_busiest_hours(count, busiest)]
    for report, rows in zip(REPORTS, reports, strict=True):
        wrong += check(count, *report, rows)
    total = count.rows(count.midnight(FIRST), count.midnight(LAST, 1))[()]
    print(f"{len(count.lives)} cases, {len(export) - len(count.lives)} entries, {sum(map(len, [daily, busiest, *reports]))} rows, {len(wrong)} differences")
    print(total, f"events: {month.done}", f"refused: {month.refused}", sep="\n")
    assert not wrong, "\n".join(wrong[:40])

    assert not [event for events in (ORIGINS, *NEXT.values()) for event in events if not month.done[event]]
    assert not set(TRACES) - {(line[key], line["role"]) for line in export if "case_id" in line for key in ("action", "field")}
    assert all(total[name] for name in (*SUMS, "waiting", "open", "pending")), total
    assert total["in_time"] < total["promised"] and total["solved_at_once"] < total["resolved"] and total["created"] < len(count.lives)
