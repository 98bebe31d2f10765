"""The case of a phone call follows from the set of its events, whichever nodes get them."""
import concurrent.futures
import itertools
import signal

from telephone import HOTLINE, leave_voicemail, report, tone

from cluster import DESK, NODES, PATIENCE_SECONDS, Cluster, until

EVENTS = ("newCall", "answer", "hangup", "voicemail")


def staff(cluster):
    """Adds the hotline's queue, Eva at extension 201, a supervisor and the phone system."""
    cluster.ctl("admin", "settings", "set", "country-code", "46")
    cluster.ctl("admin", "team", "add", "phones")
    cluster.ctl("admin", "queue", "add", "hotline", "--team", "phones", "--address", HOTLINE)
    cluster.add("eva", "--team", "phones", "--phone", "201", "--phone", "08-465 004 01", "--case-limit", "1")
    cluster.add("sam", "--role", "supervisor", "--team", "phones", "--display-name", "Sam Berg")
    cluster.add("pbx", "--role", "intake")


def test_all_orders_sent_twice_across_a_kill_give_the_same_case():
    with Cluster() as cluster, concurrent.futures.ThreadPoolExecutor(4) as pool:
        cluster.start(NODES, "--shards", "2", *cluster.peers())
        staff(cluster)
        # The recording is short, because a node refuses a large one while it can't check the token.
        token, sound, alive = cluster.token_file("pbx").read_text().strip(), tone(1)[:2_000], list(NODES)
        orders = list(itertools.permutations(EVENTS))

        def send(number, event, node):
            url = f"http://{cluster.address(node, DESK)}/calls/{token}"
            if event == "voicemail":  # It names neither the caller nor the dialled number.
                return leave_voicemail(url, f"c{number}", sound)
            report(url, event, f"c{number}", f"07012345{number:02}", **({"answeringNumber": "201"} if event == "answer" else {}))

        for step in range(len(EVENTS)):
            if step == 2:
                # The events in its memory die with the node, and their repeats at another node remain.
                victim = cluster.ctl("admin", "cluster", "status")[0]["coordinator"] or 1
                cluster.stop(victim, signal.SIGKILL)
                alive.remove(victim)
            sends = [(number, order[step], alive[(number + step + repeat) % len(alive)]) for number, order in enumerate(orders) for repeat in (0, 1)]
            list(pool.map(lambda words: send(*words), sends))

        def settled():
            cases = cluster.ctl("sam", "case", "list", "--all", nodes=alive)
            calls = [case["call"] for case in cases]
            return len(cases) >= len(orders) and all(call["ended_at"] and call["answered_at"] and call["has_voicemail"] for call in calls) and cases
        cases = until("every call has been answered and ended", settled, 4 * PATIENCE_SECONDS)
        assert sorted(case["requester"]["phone"] for case in cases) == [f"+467012345{number:02}" for number in range(len(orders))]
        assert {(case["status"], case["assignee"], case["queue"], case["call"]["state"],
                case["call_count"]) for case in cases} == {("open", "eva", "hotline", "ended", 1)}

        def check(case):
            def entries():
                found = [entry for entry in cluster.ctl("sam", "case", "history", case["id"], nodes=alive) if entry["call"]]
                return len(found) >= len(EVENTS) and found
            found = until("newCall has come too", entries)
            assert sorted(entry["field"] for entry in found) == sorted(EVENTS)
            assert [attachment["size"] for entry in found for attachment in entry["attachments"]] == [len(sound)]
            assert case["title"] == f"Call from {case['requester']['phone']}"
        list(pool.map(check, cases))
