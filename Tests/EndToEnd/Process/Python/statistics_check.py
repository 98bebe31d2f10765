"""Counts again what `casectl stats --by queue --by agent --by channel` says, from what `casectl export` wrote.

usage: statistics_check.py EXPORT STATISTICS, both with a JSON object a line. Both queues have an SLA target of an answer in a second and a
solution in three, at all hours, and days are those of UTC.
"""

import collections
import datetime
import json
import sys

ANSWER_MS, SOLUTION_MS = 1_000, 3_000
PEOPLE = {"agent", "supervisor"}
STAFF = PEOPLE | {"ai-agent"}
TRANSFERS = {"transfer-to-queue", "transfer-to-agent"}
WORKED_ON = {"new", "escalated", "assigned", "open"}
LIVE = WORKED_ON | {"parked", "pending"}
BACKLOG = {"new": "waiting", "escalated": "waiting", "assigned": "open", "open": "open", "parked": "pending",
           "pending": "pending"}


def instant(text):
    return round(datetime.datetime.fromisoformat(text).timestamp() * 1_000)


def lines(path):
    with open(path, encoding="utf-8") as file:
        return [json.loads(line) for line in file]


class Life:
    """One case, step by step."""

    def __init__(self, case, entries, statistics):
        self.case, self.statistics = case, statistics
        moves = [e["from"] for e in entries if e["field"] == "queue"]
        self.queue = moves[0] if moves else case["queue"]
        self.status, self.owner = "new", ""
        self.created = instant(case["created_at"])
        self.waits_since, self.worked_since, self.worked = self.created, self.created, 0
        self.late = {"answer": False, "solution": False}
        self.workers, self.reopened, self.answers = set(), 0, 0
        self.was_transferred = self.asked_twice = False
        # `spoken` is true if staff have spoken with the customer. `answered` is true if the customer has received a
        # reply. `stands` is true if the customer wrote after a proposed solution and staff have not replied yet.
        self.spoken, self.answered, self.stands = case["channel"] == "call", False, False

    def count(self, at, agent, **more):
        day = datetime.datetime.fromtimestamp(at / 1_000, datetime.UTC).date().isoformat()
        row = self.statistics[day, self.queue, agent or "", self.case["channel"]]
        for name, value in more.items():
            row[name].append(value)

    def step(self, entries):
        """All entries of one version."""
        at, actor, role = instant(entries[0]["at"]), entries[0]["actor"], entries[0]["role"]
        before = (self.status, self.owner)
        if self.status in BACKLOG and entries[0]["kind"] != "created":
            self.count(at, self.owner, **{BACKLOG[self.status]: -1})
        waited, due = self.waits_since, self.solution_due()
        said = marked = rated = back = None
        is_thanks = any(entry["action"] == "thanks" for entry in entries)
        for entry in entries:
            kind, field = entry["kind"], entry["field"]
            if field == "status":
                self.enter(entry["to"], entry["action"])
            elif field == "owner":
                self.owner = entry["to"] or ""
            elif field == "queue":
                self.queue = entry["to"]
            elif field == "reopened":
                back = True
            elif field == "service-level" and entry["to"] == "late":
                marked = entry["from"]
            elif field == "rating":
                rated = int(entry["to"])
            elif kind == "comment" and field != "third-party":
                said = True
        if self.status in BACKLOG:
            self.count(at, self.owner, **{BACKLOG[self.status]: 1})
        self.reopened += bool(back)
        self.was_transferred |= any(entry["action"] in TRANSFERS for entry in entries)
        is_answer = said and role in PEOPLE
        is_solved = before[0] in LIVE and self.status in ("resolved", "closed") and not is_thanks
        is_solved = is_solved and (bool(back) or not self.stands)

        if entries[0]["kind"] == "created":
            self.count(at, None, created=1)
            self.spoken |= self.status == "open" and role in PEOPLE
        elif is_answer:
            if self.answers == 0:
                self.count(at, actor, first_answer=at - self.created)
            self.answers += 1
        elif said and role == "requester" and self.answers == 0 and before[0] in LIVE:
            self.asked_twice = True
        self.answered |= bool(said and role in STAFF)
        if is_solved and (self.status == "resolved" or self.answered or self.spoken):
            self.count(at, self.owner, resolved=1, solution=at - self.created)
        if self.status == "closed" != before[0]:
            is_first = self.answers == 1 or self.answers == 0 and self.spoken
            at_once = is_first and not (self.reopened or self.asked_twice or self.was_transferred or len(self.workers) > 1)
            self.count(at, self.owner, closed=1, solved_at_once=int(at_once))
        if back or self.status not in LIVE:
            self.stands = False
        elif before[0] == "resolved" and role == "requester":
            self.stands = True
        if back:
            self.count(at, before[1], reopened=1)
        if rated:
            self.count(at, self.owner, surveys=1, ratings=rated)
        keeper = actor if role in STAFF else self.owner
        if is_answer and waited is not None and not self.late["answer"]:
            self.count(at, keeper, promised=1, in_time=int(at <= waited + ANSWER_MS))
        if is_solved and not self.late["solution"]:
            self.count(at, keeper, promised=1, in_time=int(due is None or at <= due))
        if marked:
            self.late[marked] = True
            self.count(at, self.owner, promised=1)

        if is_answer or self.status not in LIVE:
            self.waits_since, self.late["answer"] = None, False
        elif role == "requester" and (said or back) and self.waits_since is None:
            self.waits_since = at
        if self.status in WORKED_ON:
            self.worked_since = at if self.worked_since is None else self.worked_since
        elif self.worked_since is not None:
            self.worked, self.worked_since = self.worked + at - self.worked_since, None

    def enter(self, status, action):
        is_first_answer = action in ("comment", "propose-solution") and self.status in ("new", "escalated", "assigned")
        self.status = status
        if (status == "open" or is_first_answer) and self.owner:
            self.workers.add(self.owner)

    def solution_due(self):
        if self.worked_since is None:
            return None
        return self.worked_since + max(0, SOLUTION_MS - self.worked)


def percentile(values, percent):
    """The length that so many of a hundred do not exceed."""
    return sorted(values)[max(1, -(-len(values) * percent // 100)) - 1]


def expected(row):
    found = {name: sum(row[name]) for name in (
        "created", "resolved", "closed", "reopened", "solved_at_once", "surveys", "ratings", "promised", "in_time")}
    found |= {name: sum(row[name]) for name in ("waiting", "open", "pending")}
    found["first_answers"] = len(row["first_answer"])
    for name in ("first_answer", "solution"):
        lengths = row[name]
        found[name + "_average_ms"] = sum(lengths) // len(lengths) if lengths else 0
        found[name + "_median_ms"] = percentile(lengths, 50) if lengths else 0
        found[name + "_p90_ms"] = percentile(lengths, 90) if lengths else 0
    return found


def is_same(name, mine, theirs):
    near = name.endswith(("median_ms", "p90_ms"))
    return abs(mine - theirs) <= (mine * 0.05 if near else 0)


def main(export, statistics):
    cases, entries = {}, collections.defaultdict(list)
    for line in lines(export):
        if "case_id" in line:
            entries[line["case_id"]].append(line)
        else:
            cases[line["id"]] = line
    counted = collections.defaultdict(lambda: collections.defaultdict(list))
    for name, case in cases.items():
        life = Life(case, entries[name], counted)
        steps = collections.defaultdict(list)
        for entry in entries[name]:
            steps[entry["version"]].append(entry)
        for version in sorted(steps):
            life.step(steps[version])
    # Carry unresolved cases over to the following days.
    days = sorted({day for day, *_ in counted})
    for before, day in zip(days, days[1:]):
        for key in [key for key in counted if key[0] == before]:
            for name in ("waiting", "open", "pending"):
                counted[day, *key[1:]][name] += counted[key][name]
    said = {(row["day"], row["queue"], row["agent"], row["channel"]): row for row in lines(statistics)}
    wrong = []
    for key in sorted(set(counted) | set(said)):
        mine, theirs = expected(counted[key]), said.get(key, {})
        wrong += [f"{key} {name}: {value} by the entries, {theirs.get(name)} by the statistics"
                  for name, value in mine.items() if not is_same(name, value, theirs.get(name, 0))]
    print("\n".join(wrong))
    total = expected({name: [v for row in counted.values() for v in row[name]] for name in (
        "created", "resolved", "closed", "reopened", "solved_at_once", "surveys", "ratings", "promised", "in_time",
        "waiting", "open", "pending", "first_answer", "solution")})
    archived = sum(case["status"] == "archived" for case in cases.values())
    print(f"{len(cases)} cases, {archived} archived, {len(said)} rows: {total}")
    sys.exit(1 if wrong or not archived else 0)


main(*sys.argv[1:])
