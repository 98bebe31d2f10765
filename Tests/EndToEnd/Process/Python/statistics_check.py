"""Counts again what `casectl stats --group-by queue --group-by agent --group-by channel` says, from what `casectl export` wrote.

usage: statistics_check.py EXPORT STATISTICS, both with a JSON object a line. Both queues have an SLA target of an answer in a second and a
solution in three, at all hours, and days are those of UTC.
"""

import datetime
import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parents[3] / "Support/Python"))

from recount import Recount, Targets, differences_by_day  # noqa: E402

QUEUES = ("default", "billing")

export, rows = ([json.loads(line) for line in pathlib.Path(path).read_bytes().splitlines()] for path in sys.argv[1:])
count = Recount(export, datetime.UTC, dict.fromkeys(QUEUES, Targets(1_000, 1_000, 3_000)), dict.fromkeys(QUEUES, "default"))
wrong = list(differences_by_day(count, rows))
archived = sum(life.status == "archived" for life in count.lives)
print(*wrong, f"{len(count.lives)} cases, {archived} archived, {len(rows)} rows: {count.rows(0, sys.maxsize)[()]}", sep="\n")
sys.exit(1 if wrong or not archived else 0)
