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
        self.workers, self.answers = set(), 0
        self.needed_more = False
        # The facts that a case counts once, each with its row. A later one of the same name replaces the earlier.
        self.facts = {}
        self.spoken = case["channel"] == "call"

    def row(self, at, agent):
        day = datetime.datetime.fromtimestamp(at / 1_000, datetime.UTC).date().isoformat()
        return self.statistics[day, self.queue, agent or "", self.case["channel"]]

    def count(self, at, agent, **more):
        for name, value in more.items():
            self.row(at, agent)[name].append(value)

    def note(self, fact, at, agent, **more):
        self.facts[fact] = (self.row(at, agent), more)

    def target(self, fact, at, agent, is_met):
        """A miss replaces a success, and stays."""
        if fact not in self.facts or self.facts[fact][1]["in_time"] and not is_met:
            self.note(fact, at, agent, promised=1, in_time=int(is_met))

    def end(self):
        for row, more in self.facts.values():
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
        actions = {entry["action"] for entry in entries}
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
        is_answer = said and role in PEOPLE
        answer_target = "next response" if self.answers else "first response"
        if entries[0]["kind"] == "created":
            self.count(at, None, created=1)
            self.spoken |= self.status == "open" and role in PEOPLE
        elif is_answer:
            if self.answers == 0:
                self.count(at, actor, first_answer=at - self.created)
            self.answers += 1
        self.needed_more |= bool(
            back or actions & (TRANSFERS | {"request-info"}) or self.answers > 1 or len(self.workers) > 1
            or said and role == "requester" and self.answers == 0
            or "close" in actions and (role == "requester" or before[0] == "pending"))
        if back:
            self.note("reopening", at, before[1], reopened=1)
            self.facts.pop("resolution", None)
            if "solution" in self.facts and self.facts["solution"][1]["in_time"]:
                del self.facts["solution"]
        had_contact = self.answers > 0 or self.spoken
        is_solved = (before[0] in LIVE and "resolution" not in self.facts
                     and (self.status == "resolved" or self.status == "closed" and had_contact))
        if is_solved:
            self.note("resolution", at, self.owner, resolved=1, solution=at - self.created,
                      solved_at_once=int(had_contact and not self.needed_more))
        if self.status == "closed" != before[0]:
            self.count(at, self.owner, closed=1)
        if rated:
            self.count(at, self.owner, surveys=1, ratings=rated)
        if is_answer and waited is not None and not self.late["answer"]:
            self.target(answer_target, at, actor, at <= waited + ANSWER_MS)
        if is_solved and not self.late["solution"]:
            self.target("solution", at, self.owner, due is None or at <= due)
        if marked:
            self.late[marked] = True
            self.target(answer_target if marked == "answer" else marked, at, self.owner, False)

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
        life.end()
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
