"""Counts the statistics again from `casectl export`, by the rules in Protocol/Specs/statistics.md and by nothing else.

The count is a second opinion. If it differs from the cluster's, read those rules before you read the cluster's code.
"""
import collections
import datetime
import itertools

# A queue's SLA targets in milliseconds, and its business hours from Monday to Friday. Without hours it is always open.
Targets = collections.namedtuple("Targets", "first_response next_response resolution opens closes", defaults=(None,) * 5)
# Numbers that a case adds at one time and place.
Fact = collections.namedtuple("Fact", "case at queue team agent channel tags numbers")

BACKLOG = {"new": "unassigned", "escalated": "unassigned", "assigned": "open", "open": "open", "parked": "pending", "pending": "pending"}
LIVE = set(BACKLOG)
WORK = {"reply", "request_info", "park", "wait_on_third_party", "resolve"}
WORKED_ON = LIVE - {"parked", "pending"}
SUMS = ("created", "resolved", "first_contact_resolutions", "resolved_by_ai", "reopened", "closed", "rating_count", "rating_sum", "satisfied",
        "no_reply_needed", "sla_targets", "sla_met", "replies", "missed_calls", "reviews", "review_rating_sum")
TIMES = ("first_response_time", "resolution_time", "first_response_business_time", "resolution_business_time")
# The number of lines that a row of statistics gives each list of `casectl stats --cases`.
LISTS = {name.replace("_", "-"): lambda row, name=name: row[name] for name in (
    "created", "resolved", "closed", "reopened", "resolved_by_ai", "satisfied", "replies", "missed_calls", "reviews", "no_reply_needed",
    "sla_targets", "sla_met", "unassigned", "open", "pending")} | {
    "first-contact": lambda row: row["first_contact_resolutions"], "first-responses": lambda row: row["first_response_time"]["count"],
    "sla-missed": lambda row: row["sla_targets"] - row["sla_met"], "ratings": lambda row: row["rating_count"],
    "dissatisfied": lambda row: row["rating_count"] - row["satisfied"], "backlog": lambda row: sum(row[name] for name in set(BACKLOG.values()))}
PERCENTILE_ERROR = 0.032


def instant(text):
    return round(datetime.datetime.fromisoformat(text).timestamp() * 1_000)


def openings(targets, zone, start):
    """The stretches of business time from an instant on, without end."""
    first = datetime.datetime.fromtimestamp(start / 1_000, zone).date()
    for day in (first + datetime.timedelta(number) for number in itertools.count()):
        opens, closes = (round(datetime.datetime.combine(day, datetime.time(hour), zone).timestamp() * 1_000) for hour in (targets.opens, targets.closes))
        if day.weekday() < 5 and closes > start:
            yield max(start, opens), closes


def open_ms(targets, zone, start, end):
    """The business time between two instants."""
    if targets.opens is None:
        return end - start
    return sum(min(end, closes) - opens for opens, closes in itertools.takewhile(lambda span: span[0] < end, openings(targets, zone, start)))


def deadline(targets, zone, start, ms):
    """The instant at which this much business time has passed."""
    if targets.opens is None:
        return start + ms
    for opens, closes in openings(targets, zone, start):
        if ms <= closes - opens:
            return opens + ms
        ms -= closes - opens


def is_missed(call):
    return call["state"] == "missed" and not call["is_outbound"]


class Life:
    """One case, step by step."""

    def __init__(self, case, entries, company):
        self.case, self.company, self.created = case, company, instant(case["created_at"])
        self.queue = next((entry["old_value"] for entry in entries if entry["field"] == "queue"), case["queue"])
        self.team = company.teams[self.queue]
        self.status, self.assignee, self.robots = None, "", {entry["author"]["id"] for entry in entries if entry["author"]["type"] == "ai_agent"}
        # A case counts at most once in each number, so a later fact replaces an earlier one of its name.
        self.facts, self.moves, self.last_live = {}, [], None
        self.answers, self.transfers, self.workers, self.calls, self.answered_calls = 0, 0, set(), set(), set()
        self.conversed = self.needed_more = self.may_be_thanks = self.only_thanks = self.has_call = self.is_merged = False
        self.waits_since, self.worked_since, self.worked = None, None, 0
        self.last_message_at, self.ends_with_reply = self.created, False
        self.replies, self.missed, self.missed_ids, self.due = [], [], set(), {}
        self.due_by_version, self.sources = {}, set()

    def fact(self, agent, **numbers):
        return Fact(self.case["id"], self.at, self.queue, self.team, agent, self.case["channel"], self.case["tags"], numbers)

    def times(self, name):
        return {f"{name}_time": self.at - self.created, f"{name}_business_time": self.business_ms(self.created)}

    def step(self, entries):
        self.at, self.actor, self.role = instant(entries[0]["created_at"]), entries[0]["author"]["id"] or "", entries[0]["author"]["type"]
        self.before, self.former_assignee, self.action = self.status, self.assignee, None
        in_time = self.deadlines()
        if self.status in LIVE:
            self.moves.append(self.fact(self.assignee, **{BACKLOG[self.status]: -1}))
        self.status = self.status or "new"
        for entry in entries:
            if entry["field"] == "status":
                self.status, self.action = entry["new_value"], entry["action"]
            elif entry["field"] == "assignee":
                self.assignee = entry["new_value"] or ""
            elif entry["field"] == "queue":
                self.queue, self.team = entry["new_value"], self.company.teams[entry["new_value"]]
            elif entry["field"] == "team":
                self.team = entry["new_value"]
        if self.status in LIVE:
            self.moves.append(self.fact(self.assignee, **{BACKLOG[self.status]: 1}))
        if self.status in LIVE or self.before in LIVE:
            self.last_live = self.fact(self.assignee, **{BACKLOG[self.status if self.status in LIVE else self.before]: 1})
        fields = {entry["field"]: entry for entry in entries}
        if self.before is None:
            self.begin(entries)
        target = "next_response" if self.answers else "first_response"
        author = self.listen(entries)
        if author is not None:
            self.facts.setdefault("first answer", self.fact(author, **self.times("first_response")))
            self.judge(target, author, in_time["answer"])
        self.follow(fields, author is not None)
        self.end(entries, in_time["solution"], author is not None)
        for entry in entries:
            if entry["kind"] == "sla" and entry["new_value"] == "overdue":
                self.judge(target if entry["field"] == "response" else "solution", self.assignee, False)
        self.run_clocks(entries, author is not None)
        self.due = self.due_times()
        self.due_by_version[entries[0]["version"]] = self.due if self.status in LIVE else {}

    def begin(self, entries):
        self.facts["creation"] = self.fact("", created=1)
        is_owned = self.role == "agent" and any(entry["action"] == "create_assigned" for entry in entries)
        self.conversed = is_owned or self.case["channel"] == "phone" and not any(entry.get("call") for entry in entries)

    def listen(self, entries):
        """Notes the step's questions and answers. Returns the author of its answer, if it has one."""
        author, is_chat = None, self.case["channel"] == "chat"
        for entry in entries:
            channel = entry["channel"]
            if call := entry.get("call"):
                self.has_call = True
                self.note_miss(call)
                if not call["is_outbound"] and call["id"] not in self.calls:
                    self.needed_more |= bool(self.calls) and not self.answers
                    self.calls.add(call["id"])
                if call["answered_at"] and call["id"] not in self.answered_calls:
                    self.answered_calls.add(call["id"])
                    self.needed_more |= self.answers > 0
                    author = call["agent"] or ""
            elif entry["kind"] == "reply" and self.role == "agent":
                self.needed_more |= self.answers > 0 and not is_chat
                author = self.actor
                self.replies.append(self.fact(author, replies=1)._replace(tags=[]))
            elif entry["kind"] == "reply" and self.role == "customer" and self.action not in ("accept_solution", "reject_solution"):
                self.needed_more |= channel == "email" if is_chat else not self.answers
            elif entry["kind"] == "interaction" and self.role == "agent" and channel in ("phone", "chat"):
                self.conversed = True
        self.answers += author is not None
        return author

    def note_miss(self, call):
        if is_missed(call) != (call["id"] in self.missed_ids):
            self.missed_ids ^= {call["id"]}
            self.missed = [*self.missed, self.fact("", missed_calls=1)] if is_missed(call) else self.missed[:-1]

    def follow(self, fields, is_answer):
        """Notes whatever speaks against a first-contact resolution, and withdraws a resolution."""
        self.transfers += {"transfer_to_queue": 1, "transfer_to_agent": 1, "undo_transfer": -1}.get(self.action, 0)
        is_taken = self.before in ("new", "escalated", "assigned") and self.action in WORK
        if (self.status == "open" != self.before or is_taken) and self.assignee and self.assignee not in self.robots:
            self.workers.add(self.assignee)
        self.needed_more |= (
            "reopened" in fields or self.action == "request_info" and self.role == "agent"
            or self.action == "no_reply" and self.before == "pending" and self.answers > 0
            or self.action == "close" and (self.before == "pending" or self.role == "customer"))
        if "reopened" in fields:
            self.facts["reopening"] = self.fact(self.former_assignee, reopened=1)
        is_revived = self.status in LIVE and self.before not in LIVE
        self.only_thanks &= not is_revived
        if is_revived:
            self.may_be_thanks = self.before == "resolved" and self.action in ("reply", "receive_merge")
        if "reopened" in fields or is_revived and not self.may_be_thanks or self.may_be_thanks and is_answer:
            self.may_be_thanks = False
            self.facts.pop("resolution", None)
            if "solution" in self.facts and self.facts["solution"].numbers["sla_met"]:
                del self.facts["solution"]

    def end(self, entries, in_time, is_answer):
        ratings = {entry["kind"]: int(entry["new_value"]) for entry in entries if entry["kind"] in ("rating", "review")}
        had_contact = self.answers > 0 or self.conversed
        self.is_merged = {"merge": True, "undo_merge": False}.get(self.action, self.is_merged)
        if self.action == "resolve" and not is_answer:
            self.only_thanks = not had_contact and not self.has_call
            if self.only_thanks or "resolution" in self.facts:
                self.facts.setdefault("thanks", self.fact(self.actor, no_reply_needed=1))
        if self.before in LIVE and self.action == "accept_solution" and not self.answers:
            self.facts["ai"] = self.fact(self.former_assignee if self.former_assignee in self.robots else "AI agent", resolved_by_ai=1)
        elif (self.before in LIVE and "resolution" not in self.facts and self.action != "merge" and not self.only_thanks
              and (self.status == "resolved" or self.status == "closed" and had_contact)):
            at_once = had_contact and not self.needed_more and not self.transfers and len(self.workers) < 2
            self.facts["resolution"] = self.fact(self.assignee, resolved=1, first_contact_resolutions=int(at_once), **self.times("resolution"))
            self.judge("solution", self.assignee, in_time)
        if self.status not in LIVE:
            self.may_be_thanks = False
        if self.status == "closed" != self.before and self.action not in ("merge", "restore"):
            self.facts["closing"] = self.fact(self.assignee, closed=1)
        if (rating := ratings.get("rating")) and ("rating" not in self.facts or self.facts["rating"].numbers["rating_sum"] != rating):
            self.facts["rating"] = self.fact(self.assignee, rating_count=1, rating_sum=rating, satisfied=int(rating >= 4))
        if "review" in ratings:
            self.facts["review"] = self.fact(self.assignee, reviews=1, review_rating_sum=ratings["review"])

    def judge(self, target, agent, in_time):
        """A miss replaces a success, and stays. `in_time` is None if no deadline ran."""
        if in_time is not None and (target not in self.facts or self.facts[target].numbers["sla_met"] and not in_time):
            due = self.at if in_time else self.due.get("solution" if target == "solution" else "answer", self.at)
            self.facts[target] = self.fact(agent, sla_targets=1, sla_met=int(in_time))._replace(at=max(self.created, min(due, self.at)))

    def business_ms(self, since):
        return open_ms(self.company.targets[self.queue], self.company.zone, since, self.at)

    def deadlines(self):
        """Tells for the answer and the solution whether the step comes by the deadline; None if none runs."""
        targets = self.company.targets[self.queue]
        answer = targets.next_response if self.answers else targets.first_response
        worked = self.worked + (self.business_ms(self.worked_since) if self.worked_since else 0)
        return {"answer": self.business_ms(self.waits_since) <= answer if answer and self.waits_since else None,
                "solution": worked <= targets.resolution if targets.resolution else None}

    def due_times(self):
        targets = self.company.targets[self.queue]
        answer = targets.next_response if self.answers else targets.first_response
        clocks = {"answer": (self.waits_since, answer), "solution": (self.worked_since, targets.resolution and max(0, targets.resolution - self.worked))}
        return {goal: deadline(targets, self.company.zone, since, ms) for goal, (since, ms) in clocks.items() if since and ms is not None}

    def run_clocks(self, entries, is_answer):
        replies = [entry for entry in entries if entry["kind"] == "reply"]
        has_asked = (self.before is None or self.role == "customer" and (replies or self.action == "reject_solution")
                     or any(is_missed(entry["call"]) for entry in entries if entry.get("call"))
                     or any(self.action or entry["is_reply"] is not False or self.has_merged_customer(entry["author"]["email"])
                            for entry in replies if entry["author"]["type"] == "third_party"))
        if is_answer or self.status in ("pending", "resolved", "closed") and not self.is_merged:
            self.waits_since = None
        elif has_asked:
            self.waits_since = self.waits_since or self.at
        for entry in entries:
            if entry["field"] == "merged_from":
                self.sources = (self.sources | {entry["new_value"]}) - {entry["old_value"], None, ""}
            source = entry["field"] == "merged_from" and entry["new_value"] and self.company.cases[entry["new_value"]]
            if source and source.waits_since and not self.has_answered(source):
                self.waits_since = min(source.waits_since, self.waits_since or source.waits_since)
        if replies:
            self.last_message_at, self.ends_with_reply = self.at, self.role in ("agent", "ai_agent")
        elif any(entry.get("call") for entry in entries):
            self.last_message_at = self.at
        if self.status in WORKED_ON:
            self.worked_since = self.worked_since or self.at
        elif self.worked_since and self.status != "deleted":
            self.worked, self.worked_since = self.worked + self.business_ms(self.worked_since), None

    def has_merged_customer(self, email):
        sources = (self.company.cases[source] for source in self.sources)
        return any(source.case["requester"]["email"] == email or source.has_merged_customer(email) for source in sources)

    def has_answered(self, source):
        return (self.case["requester"]["identity"] == source.case["requester"]["identity"] and not self.waits_since and self.ends_with_reply
                and self.last_message_at > source.last_message_at)

    def counts(self):
        return not (self.case["is_sample"] or self.case["spam"] and not self.answers or self.is_merged)

    def counted(self):
        """The facts that count, without the backlog."""
        if self.case["is_sample"] or self.case["spam"] and not self.answers:
            return []
        kept = {"review"} if self.is_merged else {"review", "thanks"} if self.only_thanks else self.facts
        return [fact for name, fact in self.facts.items() if name in kept] + self.replies + self.missed

    def backlog_under_tags(self):
        if not self.counts() or self.only_thanks or not self.last_live:
            return []
        left = [] if self.status in LIVE else [self.last_live._replace(numbers=dict.fromkeys(self.last_live.numbers, -1))]
        return [self.last_live._replace(at=self.created), *left]


def percentile(values, percent):
    """The smallest value that this share of the values does not exceed."""
    return sorted(values)[-(-len(values) * percent // 100) - 1] if values else 0


class Recount:
    """The statistics of an export. `targets` and `teams` are by queue, because an export does not have the queues."""

    def __init__(self, export, zone, targets, teams):
        self.zone, self.targets, self.teams = zone, targets, teams
        entries = collections.defaultdict(list)
        for line in export:
            if "case_id" in line:
                entries[line["case_id"]].append(line)
        self.cases = {line["id"]: Life(line, entries[line["id"]], self) for line in export if "case_id" not in line}
        self.lives = list(self.cases.values())
        steps = [list(step) for history in entries.values() for _, step in itertools.groupby(history, lambda entry: entry["version"])]
        # The steps of all cases go by time, because a merge passes a customer's wait from one case to another.
        for step in sorted(steps, key=lambda step: instant(step[0]["created_at"])):
            self.cases[step[0]["case_id"]].step(step)
        self.facts = [fact for life in self.lives for fact in life.counted()]
        self.moves = [fact for life in self.lives if not life.case["is_sample"] for fact in life.moves]
        self.moves_under_tags = [fact for life in self.lives for fact in life.backlog_under_tags()]

    def midnight(self, day, days_later=0):
        day = datetime.date.fromisoformat(day) + datetime.timedelta(days_later)
        return round(datetime.datetime.combine(day, datetime.time(), self.zone).timestamp() * 1_000)

    def select(self, start, end, by, filters):
        """The facts from one instant until before another, and the backlog's moves until then, each with its values of the dimensions `by`."""
        moves = self.moves_under_tags if "tag" in (*by, *filters) else self.moves
        for fact in [fact for fact in self.facts if start <= fact.at < end] + [fact for fact in moves if fact.at < end]:
            for tag in fact.tags if "tag" in (*by, *filters) else [None]:
                place = fact._asdict() | {"tag": tag}
                if all(place[name] == value for name, value in filters.items()):
                    yield tuple(place[name] for name in by), fact

    def rows(self, start, end, by=(), **filters):
        """The numbers from one instant until before another, for each combination of the dimensions `by`."""
        found = collections.defaultdict(lambda: collections.defaultdict(list))
        for key, fact in self.select(start, end, by, filters):
            for name, value in fact.numbers.items():
                found[key][name].append(value)
        return {key: summary(values) for key, values in found.items()}

    def lists(self, start, end, **filters):
        """The number of lines of each case, in each of `LISTS`."""
        rows = self.rows(start, end, ("case",), **filters)
        return {name: {case: lines for (case,), row in rows.items() if (lines := length(row))} for name, length in LISTS.items()}

    def busiest_hours(self, start, end):
        """The new cases by weekday (0 is Monday) and hour."""
        times = [datetime.datetime.fromtimestamp(fact.at / 1_000, self.zone) for fact in self.facts if "created" in fact.numbers and start <= fact.at < end]
        return collections.Counter((time.weekday(), time.hour) for time in times)


def summary(values):
    """A row with the keys of `casectl stats -o json`."""
    row = {name: sum(values[name]) for name in (*SUMS, "unassigned", "open", "pending")}
    for name in TIMES:
        row[name] = {"count": len(values[name]), "average_ms": sum(values[name]) // max(1, len(values[name])),
                     "median_ms": percentile(values[name], 50), "p90_ms": percentile(values[name], 90)}
    return row


def flattened(row):
    return {name: row[name] for name in row if name not in TIMES} | {f"{name}.{part}": value for name in TIMES for part, value in row[name].items()}


def differences(where, counted, said):
    """Compares the rows of `Recount.rows` with casectl's under the same keys. A missing row is one of zeros."""
    nothing = summary(collections.defaultdict(list))
    for key in sorted(counted.keys() | said.keys()):
        theirs = flattened(said.get(key, nothing))
        for name, mine in flattened(counted.get(key, nothing)).items():
            if abs(mine - theirs[name]) > (mine * PERCENTILE_ERROR if name.endswith(("median_ms", "p90_ms")) else 0):
                yield f"{where} {key} {name}: {mine} by the export, {theirs[name]} by the statistics"


def differences_by_day(count, rows):
    """Compares the rows of `casectl stats --group-by day --group-by queue --group-by agent --group-by channel`."""
    by = ("queue", "agent", "channel")
    days = {row["day"] for row in rows} | {str(datetime.datetime.fromtimestamp(fact.at / 1_000, count.zone).date()) for fact in count.facts}
    for day in sorted(days):
        said = {tuple(row[name] or "" for name in by): row for row in rows if row["day"] == day}
        yield from differences(day, count.rows(count.midnight(day), count.midnight(day, 1), by), said)
