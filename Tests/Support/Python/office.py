"""The people and cases that the desk's tests start from."""

import pathlib
import tempfile

MAILS = [
    ("Ann Berg <ann.berg@example.com>", "Broadband down since last night",
     "Hi! Nothing loads since about eleven last night, though all lamps are green. I work from home."),
    ("Kofi Mensah <kofi@example.com>", "Invoice charged twice",
     "Your invoice for November was taken from my account twice. Can you send one back?"),
    ("Elin Åkesson <elin@example.com>", "Ny adress från fredag",
     "Hej! Vi flyttar på fredag. Kan ni flytta abonnemanget till Storgatan 4?"),
    ("Ann Berg <ann.berg@example.com>", "A contract as PDF", "Could you send me my contract as a PDF? My bank asks for it."),
]


def furnish(node):
    """Adds the team and default queue "support", the agent Eva, the supervisor Sam, and four cases, of which the first is urgent."""
    node.api("Directory/PutTeam", team={"name": "support"})
    for queue in (*node.api("Directory/ListQueues")["queues"], {"name": "support"}):
        node.api("Directory/PutQueue", queue=queue | {"team": "support"})
    node.api("Cluster/SetSetting", name="default-queue", value="support")
    for name, display_name, role in (("eva", "Eva Lind", "agent"), ("sam", "Sam Holm", "supervisor")):
        node.api("Directory/PutUser", user={"name": name, "display_name": display_name, "role": role, "teams": ["support"]})
    sam = node.issue("sam")
    folder = pathlib.Path(tempfile.mkdtemp(dir=node.work))
    for number, (sender, subject, text) in enumerate(MAILS):
        (folder / f"{number}.eml").write_text(
            f"From: {sender}\nSubject: {subject}\nContent-Type: text/plain; charset=utf-8\nX-Auto-Response-Suppress: All\n\n{text}")
    first = node.ctl("intake", "email", str(folder), "--queue", "support", token=sam)[0]["id"]
    node.ctl("case", "update", first, "--priority", "urgent", token=sam)
