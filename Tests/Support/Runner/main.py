"""Builds, runs the groups of Tests/plan.toml, and prints what passed, failed and was skipped."""
import argparse
import concurrent.futures
import os
import random
import re
import shlex
import shutil
import signal
import sys
import time
import tomllib

from groups import FAILED, LEVELS, LOGS, PASSED, ROOT, SKIPPED, Build, Group, Listing, interrupt

COMMANDS = {"short": "Deploy/test", "long": "Deploy/test --all", "release": "Deploy/test --release"}
LOG_LINES_SHOWN = 60


def parse():
    parser = argparse.ArgumentParser(prog="Deploy/test", description=__doc__, allow_abbrev=False)
    parser.add_argument("--all", dest="level", action="store_const", const="long", default="short", help="also the long tests")
    parser.add_argument("--release", dest="level", action="store_const", const="release",
                        help="also a fresh seed, soaks, planted faults, packages, containers and alerts; takes hours")
    parser.add_argument("--filter", metavar="REGEX", type=re.compile, default="", help="only tests whose name or group matches")
    parser.add_argument("--seed", metavar="N", type=int, default=os.environ.get("CASECLUSTER_SEED"),
                        help="for whatever the tests draw (1; a fresh one with --release)")
    parser.add_argument("--no-build", action="store_true", help="use the programs and the test binary in CASECLUSTER_BIN")
    parser.add_argument("--list", action="store_true", help="print each test with its group, and run none")
    options = parser.parse_args()
    if options.seed is None:
        options.seed = random.randrange(1, 10**9) if options.level == "release" else 1
    return options


def assign(groups, kind, options):
    """Gives each group of a kind its tests. Returns the listing, in which tests without a group have failed."""
    listing = Listing(kind)
    for name, mark in listing.find().items():
        matching = [group for group in groups if group.matches(kind, name, mark)]
        owners = [group for group in matching if not group.again][:1]
        if not owners:
            listing.results[name] = FAILED, "belongs to no command: " + (
                f"mark it as one of {', '.join(LEVELS)}" if kind == "python" and not mark else "no group of Tests/plan.toml matches it")
        for group in owners + [group for group in matching if group.again]:
            group.offer(name, mark, options)
    return listing


def run(group):
    if group.tests:
        group.run()
        lines = [f"{group.name}: {group.count(PASSED)} passed, {group.count(FAILED)} failed, {group.seconds:.0f} s"]
        if group.count(FAILED):
            lines += [f"    {line[:300]}" for line in group.excerpt()[-LOG_LINES_SHOWN:]]
        print("\n".join(lines), flush=True)


def run_lane(groups, lane, at_a_time=1):
    with concurrent.futures.ThreadPoolExecutor(at_a_time) as pool:
        list(pool.map(run, [group for group in groups if group.lane == lane]))


def report(groups, options, seconds):
    """Prints each failed and skipped test, then the table. Returns the exit code."""
    groups = [group for group in groups if group.results]
    for outcome in (SKIPPED, FAILED):
        for group in groups:
            for name, (_, reason) in (item for item in group.results.items() if item[1][0] == outcome):
                print(f"\n{outcome}: {name}\n    {reason}")
                if outcome == FAILED:
                    print(f"    log: {os.path.relpath(group.log)}")
                if name in group.tests and not isinstance(group, Build):
                    pattern = shlex.quote(re.sub(r"[][()+*?|]", ".", name))
                    print(f"    again: {COMMANDS[options.level]} --seed {options.seed} --filter {pattern}")
    outcomes = (PASSED, FAILED, SKIPPED)
    totals = [sum(group.count(outcome) for group in groups) for outcome in outcomes]
    rows = [(group.name, *map(group.count, outcomes), round(group.seconds)) for group in groups]
    print()
    for name, *cells in [("group", *outcomes, "seconds"), *rows, (f"total, seed {options.seed}", *totals, round(seconds))]:
        print(f"{name:28}", *(f"{cell:>8}" for cell in cells))
    return 1 if totals[1] else 0


def main():
    options, began = parse(), time.monotonic()
    os.chdir(ROOT)
    shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir(parents=True)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: interrupt())
    programs = os.path.abspath(os.environ.get("CASECLUSTER_BIN", ".build/debug"))
    os.environ.update(CASECLUSTER_BIN=programs, CASECLUSTER_PYTHON=sys.executable, CASECLUSTER_SEED=str(options.seed),
                      CASECLUSTER_LEVEL=options.level,
                      CASECLUSTER_TEST_BINARY=f"{programs if options.no_build else '.build/debug'}/CaseClusterPackageTests.xctest")
    with open("Tests/plan.toml", "rb") as file:
        groups = [Group.of(row) for row in tomllib.load(file)["groups"]]
    build, listings = Build(tests=[] if options.no_build else ["build"]), [assign(groups, "python", options)]
    for group in groups:
        if group.kind == "run":
            group.offer(group.name, None, options)

    with concurrent.futures.ThreadPoolExecutor() as pool:
        beside_build = pool.submit(run_lane, [] if options.list else groups, "build")
        run(build)
        beside_build.result()
        if build.has_programs:
            listings.append(assign(groups, "swift", options))
        if options.list:
            print(*(f"{group.name:28} {name}" for group in groups for name in group.tests), sep="\n")
        elif build.has_programs:
            idle = pool.submit(run_lane, groups, "idle", at_a_time=2)
            run_lane(groups, "alone")
            run_lane(groups, "shared", at_a_time=2)
            idle.result()
            run_lane(groups, "last")
    code = report([build, *listings, *groups], options, time.monotonic() - began)
    if not any(group.tests for group in groups):
        sys.exit(f"no test of {COMMANDS[options.level]} matches '{options.filter.pattern}'")
    return code


if __name__ == "__main__":
    sys.exit(main())
