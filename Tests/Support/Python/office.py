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
    node.ctl("team", "add", "support")
    node.ctl("queue", "set", "default", "--team", "support")
    node.ctl("queue", "add", "support", "--team", "support")
    node.ctl("settings", "set", "default-queue", "support")
    node.ctl("agent", "add", "eva", "--team", "support", "--display-name", "Eva Lind")
    node.ctl("agent", "add", "sam", "--team", "support", "--display-name", "Sam Holm", "--role", "supervisor")
    sam = node.ctl("token", "issue", "sam")[0]["secret"]
    folder = pathlib.Path(tempfile.mkdtemp(dir=node.work))
    for number, (sender, subject, text) in enumerate(MAILS):
        (folder / f"{number}.eml").write_text(
            f"From: {sender}\nSubject: {subject}\nContent-Type: text/plain; charset=utf-8\nX-Auto-Response-Suppress: All\n\n{text}")
    first = node.ctl("intake", "email", str(folder), "--queue", "support", token=sam)[0]["id"]
    node.ctl("case", "update", first, "--priority", "urgent", token=sam)
