"""Damages and deletes one object of each kind in a backup."""
import os
import shutil

from test_backup import backup, create, objects, start

from cluster import until


def flip(path):
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


def await_backup(cluster, time):
    until("the backup catches up", lambda: (backup(cluster, "status")["restorable_until"] or "") > time)


def test_the_drill_names_each_object_and_a_restore_loses_one_attachment_at_most(cluster):
    def restore(*options, node=9):
        report = cluster.offline(node, "restore", "--rescue-file", "rescue.json", "--replace", *options)
        return report | {"cases": sum(shard["cases"] for shard in report["shards"])}

    start(cluster)
    cluster.add("sara", "--role", "supervisor")
    for name in ("ann", "bo"):
        cluster.ctl("admin", "requester", "add", name)
        cluster.issue(name)
    for name, size in (("photo.jpg", 1_500_000), ("scan.pdf", 400_000)):
        (cluster.work / name).write_bytes(os.urandom(size))
    create(cluster, "--attach", "photo.jpg", "--attach", "scan.pdf")
    with_files = cluster.ctl("sara", "case", "list")[0]["id"]
    backup(cluster, "create", "backup", "--encrypt")
    shutil.copy(cluster.work / "data-1/rescue.json", cluster.work)
    erased = cluster.ctl("sara", "case", "create", "--text", "Forget me.", "--requester-name", "Cy")[0]["id"]
    cut = create(cluster)
    cluster.ctl("sara", "case", "erase", erased, "--text", "asked for")
    cluster.ctl("admin", "requester", "remove", "ann")
    await_backup(cluster, create(cluster))

    kinds = ("manifest", "heads/*", "erased/*", "entries/*/*", "copies/0/*", "blocks/0/*", "copies/1/*", "blocks/[12]/*")
    names = [max((cluster.work / "backup/spare").glob(kind), key=os.path.getsize).relative_to(cluster.work / "backup/spare") for kind in kinds]
    for harm, word in ((flip, "damaged"), (os.unlink, "missing")):
        cluster.stop(1)
        for name in names:
            harm(cluster.work / "backup" / name)
        report = restore("--at", cut)
        assert (report["cases"], report["erased_again"], report["removed_again"], len(report["damage"])) == (2, 1, 1, len(names)), report
        start(cluster)
        cluster.refuses("found and repaired", "admin", "backup", "verify")
        problem = backup(cluster, "status")["drill"]["error"]
        assert all(f"{name} is {word}" in problem for name in names), problem
        backup(cluster, "verify")
    flip(cluster.work / "backup/spare" / names[2])
    (cluster.work / "backup/spare" / names[3]).unlink()
    cluster.refuses(f"spare/{names[2]} is damaged", "admin", "backup", "verify")
    assert f"spare/{names[3]} is missing" in backup(cluster, "status")["drill"]["completed"]

    for folders, options, erased_again in (("erased", [], 1), ("erased", ["--only-listed-erasures"], 0), ("copies/[12]", ["--accept-missing-shards"], 0)):
        # A temporary file may vanish while the node writes.
        shutil.copytree(cluster.work / "backup", cluster.work / "copy", ignore=shutil.ignore_patterns(".*"), dirs_exist_ok=True)
        for folder in list(cluster.work.glob(f"copy/**/{folders}")):
            shutil.rmtree(folder)
        report = restore("copy", "--at", cut, *options)
        assert (report["erased_again"], report["removed_again"]) == (erased_again, 1)

    block = max(objects(cluster, "blocks/*/*.file"), key=os.path.getsize)
    for path in (block, *objects(cluster, "**/manifest")):
        flip(path)
    cluster.refuses(f"{block.name} is damaged", "admin", "backup", "verify")
    assert "manifest is damaged" in backup(cluster, "status")["drill"]["error"]
    cluster.stop(1)
    report = restore("--at", cut, node=1)
    assert (report["cases"], report["lost_attachments"]) == (2, [with_files])
    start(cluster)
    until("a new admin token", (cluster.work / "data-1/admin.token").exists)
    cluster.token_file("sara").unlink()
    cluster.issue("sara")
    assert "The attachment photo.jpg is lost" in str(cluster.ctl("sara", "case", "history", with_files))
    cluster.ctl("sara", "case", "verify", with_files)
    assert [row for file in cluster.files(1) for row in file.execute("SELECT bytes FROM chunks")] == [((cluster.work / "scan.pdf").read_bytes(),)]
    cluster.refuses("known and not expired", "ann", "case", "list")
    cluster.ctl("bo", "case", "list")


def test_a_large_file_during_an_outage_tears_no_gap(cluster):
    cluster.start([1], "--checkpoint-milliseconds", "200")
    cluster.add("sara", "--role", "supervisor")
    backup(cluster, "create", "backup")
    (cluster.work / "backup").rename(cluster.work / "away")
    # A node that starts during the outage knows no progress, as after a long one.
    cluster.stop(1)
    cluster.start([1], "--checkpoint-milliseconds", "200")
    (cluster.work / "video").write_bytes(os.urandom(24_000_000))
    during = create(cluster, "--attach", "video")
    until("the log is compacted", lambda: all(
        group["checkpoint_index"] == group["commit_index"] for group in cluster.ctl("admin", "cluster", "status")[0]["groups"]))
    (cluster.work / "away").rename(cluster.work / "backup")
    await_backup(cluster, during)
    assert not backup(cluster, "status")["gap_from"]
