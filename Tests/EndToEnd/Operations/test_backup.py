"""One node and a directory: refused targets, small repeats, outages, damage, expiry, a read-only copy, and a restore in place."""
import datetime
import os
import shutil
import signal

import pytest

from cluster import CASENODE, Refused, until

KEY = ["--key-file", "backup.key"]


def start(cluster):
    # Checkpoint frequently, so that the test fails if log compaction drops entries that are not backed up yet.
    cluster.start([1], "--shards", "2", "--checkpoint-milliseconds", "200")


def backup(cluster, *words):
    return cluster.ctl("admin", "backup", *words)[0]


def create(cluster, *options):
    cluster.ctl("sara", "case", "create", "--text", "A secret lamp.", "--requester-name", "Ann", *options)
    return (datetime.datetime.now(datetime.UTC) + datetime.timedelta(milliseconds=1)).isoformat(timespec="milliseconds")[:-6] + "Z"


def restored(cluster, *options):
    """Returns the number of cases that a restore brings back, or its error."""
    try:
        return sum(shard["cases"] for shard in cluster.offline(9, "restore", "backup", "--replace", *options)["shards"])
    except Refused as error:
        return str(error)


def cases_in(cluster, group):
    return sum(cluster.ctl("admin", "cluster", "status")[0]["groups"][group]["cases_by_status"])


def objects(cluster, pattern="**/[!.]*"):
    return {path for path in cluster.work.glob(f"backup/{pattern}") if path.is_file()}


def test_a_backup_survives_outages_refuses_gaps_and_forks_and_finds_damage(cluster):
    place = cluster.work / "backup"
    start(cluster)
    cluster.add("sara", "--role", "supervisor")
    (cluster.work / "file").write_bytes(os.urandom(3_000_000))
    too_early = create(cluster, "--attach", "file")
    cluster.refuses("needs an admin", "sara", "backup", "create", "backup")
    cluster.refuses("holds other files", "admin", "backup", "create", ".")
    cluster.refuses("run casectl backup create", "admin", "backup", "verify")
    backup(cluster, "create", "backup", *KEY)
    first = objects(cluster)
    two = create(cluster)
    backup(cluster, "create", "backup", *KEY)
    assert sum(path.stat().st_size for path in objects(cluster) - first) < 100_000, "the file was copied again"
    assert not any(b"secret lamp" in path.read_bytes() for path in objects(cluster))
    assert "is encrypted" in restored(cluster) and "begins after" in restored(cluster, *KEY, "--at", too_early)
    assert "ends before" in restored(cluster, *KEY, "--at", "2100-01-01T00:00:00+01:00")
    assert "is not a time" in restored(cluster, *KEY, "--at", "2100-02-30T00:00:00Z")

    # The node crashes while the backup directory is unavailable. Afterwards, every point in time must still be
    # restorable.
    place.rename(cluster.work / "away")
    three, four = create(cluster), create(cluster)
    until("the problem is shown", lambda: backup(cluster, "status")["problems"])
    cluster.stop(1, signal.SIGKILL)
    (cluster.work / "away").rename(place)
    start(cluster)
    until("the backup catches up", lambda: (now := backup(cluster, "status"))["restorable_until"] and now["restorable_until"] > four and not now["problems"])
    assert (counts := [restored(cluster, *KEY, "--at", time) for time in (two, three, four)]) == [2, 3, 4], counts
    shutil.rmtree(place / "spare/copies/1")
    newest = max(objects(cluster, "copies/1/*"))
    content = newest.read_bytes()
    newest.write_bytes(content[:-1])
    assert restored(cluster, *KEY) == 4, "the copy before a damaged one was not used"
    newest.write_bytes(content)
    copies = {path: path.read_bytes() for path in objects(cluster, "copies/1/*")}
    for path, content in copies.items():
        path.write_bytes(content[:-1])
    assert restored(cluster, *KEY, "--accept-missing-shards") == cases_in(cluster, group=2)
    for path, content in copies.items():
        path.write_bytes(content)

    # Log entries that are compacted while the backup is stopped leave a gap in the backup. Restoring to a time in the
    # gap fails, but `backup verify` passes.
    backup(cluster, "stop")
    cluster.stop(1)
    shutil.copytree(cluster.work / "data-1", cluster.work / "snapshot")
    start(cluster)
    in_gap = create(cluster)
    until("the log is compacted", lambda: all(
        group["checkpoint_index"] == group["commit_index"] for group in cluster.ctl("admin", "cluster", "status")[0]["groups"]))
    backup(cluster, "create", "backup", *KEY)
    assert (now := backup(cluster, "status"))["gap_from"] < in_gap < now["gap_until"]
    error = restored(cluster, *KEY, "--at", in_gap)
    assert [restored(cluster, *KEY, "--at", word) for word in error.split("can use")[1].split() if word.endswith("Z")] == [4, 5], error
    assert backup(cluster, "verify")["drill"]["cases"] == 5

    segment = max(objects(cluster, "entries/*/*"), key=lambda path: path.stat().st_size)
    block = max(objects(cluster, "blocks/*/*"), key=lambda path: path.stat().st_size)
    for path in (segment, block):
        content = path.read_bytes()
        path.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
        cluster.refuses(f"{path.name} is damaged", "admin", "backup", "verify")
    assert restored(cluster, *KEY) == 5
    backup(cluster, "create", "backup", *KEY, "--keep", "10s")
    assert backup(cluster, "verify")["drill"]["cases"] == 5

    cluster.start([2], program=[*CASENODE, "restore", "backup", "--read-only", *KEY])
    assert len(cluster.ctl("data-2/reader", "case", "list", nodes=[2])) == 5
    cluster.refuses("read-only", "data-2/reader", "case", "create", "--text", "No", "--requester-name", "Ann", nodes=[2])
    until("the copy's admin token", (cluster.work / "data-2/admin.token").exists)
    cluster.refuses("read-only", "data-2/admin", "cluster", "open", nodes=[2])
    cluster.stop(2)
    (cluster.work / "data-2/admin.token").unlink()

    until("old copies and blocks expire", lambda: not first & (objects(cluster, "**/copies/*/*") | objects(cluster, "**/blocks/*/*")))
    # The folder is older than 10 s. A cluster that has forgotten its --keep must not apply another one to it.
    backup(cluster, "create", "other", "--keep", "10s")
    cluster.refuses("is required to resume this backup", "admin", "backup", "create", "backup", *KEY)
    with open(cluster.work / "other/manifest", "wb") as manifest:
        manifest.truncate(1 << 40)
    cluster.refuses("is too large", "admin", "backup", "verify")
    backup(cluster, "create", "backup", *KEY, "--keep", "10s")
    create(cluster)
    cluster.stop(1)
    with pytest.raises(Refused, match="--replace"):
        cluster.offline(1, "restore", "backup", *KEY)
    report = cluster.offline(1, "restore", "backup", "--replace", *KEY)
    assert sum(shard["cases"] for shard in report["shards"]) == 6, "a stopping node did not ship its last entries"
    assert (cluster.work / "data-1/replaced-1/store/system.sqlite").exists()
    start(cluster)
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    assert cluster.ctl("admin", "cluster", "open")[0]["stage"] == "open" and not backup(cluster, "status")["target"]

    # Revert the node's data to an old disk snapshot. It must refuse to write to the backup, which has changes that the
    # node has lost.
    cluster.stop(1)
    shutil.rmtree(cluster.work / "data-1")
    (cluster.work / "snapshot").rename(cluster.work / "data-1")
    start(cluster)
    cluster.refuses("has changes that this cluster has lost", "admin", "backup", "create", "backup", *KEY)
    assert restored(cluster, *KEY) == 6
