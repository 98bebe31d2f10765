"""After a simulated month, every metric of `casectl stats` equals a count from `casectl export`, and each count opens exactly its cases."""
import calendar
import collections
import concurrent.futures
import datetime
import itertools

import pytest
from month import DAYS, END, NEXT, ORIGINS, START, TARGETS, TEAMS, ZONE, Month

from cluster import until
from recount import LISTS, SUMS, Recount, differences, differences_by_day

FIRST, LAST = str(START.date()), str(END.date())
MONTH, WEEK = ("--from", FIRST, "--to", LAST), ("--from", "2026-10-19", "--to", "2026-10-25")
# Shares and averages have two decimals.
ROUNDING = 0.00501
DIMENSIONS = ("queue", "team", "agent", "channel", "tag")
DAILY = ("--days", str(DAYS), "--group-by", "day", "--group-by", "queue", "--group-by", "agent", "--group-by", "channel")
# A period, its grouping, and its filters.
REPORTS = [(MONTH, by, {}) for by in (None, "hour", "day", "week", "month", *DIMENSIONS)] + [
    (WEEK, "queue", {}), (WEEK, "agent", {"queue": "billing"}), (MONTH, "day", {"tag": "vip"}), (MONTH, "week", {"agent": "eva"}),
    (MONTH, "tag", {"team": "default", "channel": "email"})]
# The entries that only timers and two-step actions make, as action, kind or field, and the author's type.
TRACES = [("close_by_timer", "system"), ("archive", "system"), ("no_reply", "system"), ("sla", "system"), ("undo_transfer", "agent"),
          ("undo_merge", "agent"), ("reopened", "customer")]


def words(period, by, filters):
    return (*period, *(("--group-by", by) if by else ("--total",)), *(f"--{name}={value}" for name, value in filters.items()))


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
        said = {tuple(row[key] or "" for key in keys): row for row in rows}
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

    times = {f"{name}_{kind}_seconds": row[f"{name}_time"][f"{kind}_ms"] / 1_000 if row[f"{name}_time"]["count"] else None
             for kind in ("average", "median", "p90") for name in ("first_response", "resolution", "first_response_business", "resolution_business")}
    return times | {"first_contact_resolution_percent": share("first_contact_resolutions", "resolved"), "sla_met_percent": share("sla_met", "sla_targets"),
                    "csat_percent": share("satisfied", "rating_count"), "average_rating": share("rating_sum", "rating_count", 1),
                    "average_review": share("review_rating_sum", "reviews", 1), "sla_missed": row["sla_targets"] - row["sla_met"],
                    "backlog": row["unassigned"] + row["open"] + row["pending"]}


def check_busiest_hours(count, rows):
    created = count.busiest_hours(count.midnight(FIRST), count.midnight(LAST, 1))
    weekdays = collections.Counter((START + datetime.timedelta(day)).weekday() for day in range(DAYS))
    assert len(rows) == 7 * 24
    for row in rows:
        weekday = list(calendar.day_name).index(row["weekday"])
        if abs(created[weekday, row["hour"]] / weekdays[weekday] - row["created_average"]) > ROUNDING:
            yield f"busiest hours: {created[weekday, row['hour']]} cases in {weekdays[weekday]} days by the export, but {row}"


def cells(count, period, by, filters, rows):
    """Each row of a report with its start, its end, its filters, and the fields of a request that select it."""
    whole = count.midnight(period[1]), count.midnight(period[3], 1)
    spans = intervals(count, period, by).values() if by not in (None, *DIMENSIONS) else [whole] * len(rows)
    for row, (start, end) in zip(rows, spans, strict=True):
        first, last = (datetime.datetime.fromtimestamp(at / 1_000, ZONE) for at in (start, end - 1))
        narrow = filters | ({by: row[by] or ""} if by in DIMENSIONS else {})
        report = {name: f"CASE_CHANNEL_{value.upper()}" if name == "channel" else value for name, value in narrow.items()}
        fields = {"report": report | {"first_day": str(first.date()), "last_day": str(last.date())}, "without_agent": narrow.get("agent") == ""}
        yield row, start, end, narrow, fields | ({"hour": first.hour, "occurrence": first.fold + 1} if by == "hour" else {})


def check_lists(month, count, report, rows):
    """Yields a fault for each count of each row. It is empty if the list is as long as the count, and has the export's cases."""
    for row, start, end, filters, fields in cells(count, *report, rows):
        for name, expected in count.lists(start, end, **filters).items():
            # Most of a month's hours are empty. The longer rows show that a count of 0 has an empty list.
            if "hour" in fields and not expected and not LISTS[name](row):
                continue
            ids, total = month.list(name, **fields)
            is_right = len(ids) == total == LISTS[name](row) and collections.Counter(ids) == expected
            yield "" if is_right else f"{name} {fields}: counts {LISTS[name](row)}, says {total}, lists {sorted(ids)}, not {expected}"


def check_lists_of_hours(month, count):
    created = count.busiest_hours(count.midnight(FIRST), count.midnight(LAST, 1))
    for weekday, hour in itertools.product(range(7), range(24)):
        ids, total = month.list("created", report={"first_day": FIRST, "last_day": LAST}, weekday=weekday + 1, hour=hour)
        yield "" if len(ids) == total == created[weekday, hour] else f"day {weekday}, hour {hour}: {ids} are not {created[weekday, hour]}"


def check_deadlines(month, count):
    """A wrong deadline shows in the statistics only if it is missed, and in another hour. This finds each one."""
    for (case, version), shown in month.deadlines.items():
        by_version = count.cases[case].due_by_version
        if shown != (counted := by_version[max(known for known in by_version if known <= version)]):
            yield f"{case}, version {version}: due at {counted} by the export, at {shown} by the case"


def read(month):
    """The export, the reports and the faults of their lists, or None if a timer has changed the statistics meanwhile."""
    before = month.ctl("stats", *DAILY)
    commands = [("stats", *MONTH, "--busiest-hours"), *(("stats", *words(*report)) for report in REPORTS)]
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        exporting = pool.submit(month.cluster.export, "sam")
        reports = list(pool.map(lambda command: month.ctl(*command, who="sam"), commands))
    outputs = [exporting.result(), *reports]
    export, busiest, *reports = outputs
    count = Recount(export, ZONE, TARGETS, TEAMS)
    lists = [*check_lists_of_hours(month, count)]
    for report, rows in zip(REPORTS, reports, strict=True):
        lists += check_lists(month, count, report, rows)
    return month.ctl("stats", *DAILY) == before and (count, lists, before, *outputs)


@pytest.mark.release(job="reports")
@pytest.mark.timeout(3_600)
@pytest.mark.parametrize("cases", [100, 2_000])
def test_every_metric_of_a_month_equals_a_count_from_the_export(cluster, relay, protocol, cases):
    cluster.call_seconds = 300
    month = Month(cluster, relay, protocol)
    month.run(cases)
    count, lists, daily, export, busiest, *reports = until("the timers have caught up", lambda: read(month), 1_800)
    wrong = [*check_deadlines(month, count), *differences_by_day(count, daily), *check_busiest_hours(count, busiest)]
    for report, rows in zip(REPORTS, reports, strict=True):
        wrong += check(count, *report, rows)
    wrong += filter(None, lists)
    total = count.rows(count.midnight(FIRST), count.midnight(LAST, 1))[()]
    print(f"{len(count.lives)} cases, {len(export) - len(count.lives)} entries, {sum(map(len, [daily, busiest, *reports]))} rows, "
          f"{len(lists)} lists, {sum(map(len, month.deadlines.values()))} deadlines, {len(wrong)} differences")
    print(total, f"events: {month.done}", f"refused: {month.refused}", sep="\n")
    # The cluster is gone after the test, and a seed does not repeat its timing.
    for entry in export:
        if any(entry.get("case_id", "no case") in difference for difference in wrong[:40]):
            print({key: value for key, value in entry.items() if value})
    assert not wrong, "\n".join(wrong[:40])

    assert not [event for events in (ORIGINS, *NEXT.values()) for event in events if not month.done[event]]
    assert not set(TRACES) - {(line[key], line["author"]["type"]) for line in export if "case_id" in line for key in ("action", "kind", "field")}
    assert all(total[name] for name in SUMS), total
    # A backlog is compared on each day, and may by chance be empty on the last.
    days = reports[REPORTS.index((MONTH, "day", {}))]
    assert all(any(day[name] for day in days) for name in ("unassigned", "open", "pending")), days
    assert total["sla_met"] < total["sla_targets"] and total["first_contact_resolutions"] < total["resolved"] and total["created"] < len(count.lives)
