"""A phone system for the tests: plain requests to the webhook, and Kamailio with SIPp for real calls."""
import contextlib
import io
import math
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import urllib.parse
import urllib.request
import wave

from cluster import PATIENCE_SECONDS, ROOT, reservations, reserve_ports, until

HOTLINE = "+46846500400"
SCENARIOS = pathlib.Path(__file__).parent / "Sip"


def report(url, event, call, caller="0701234567", **fields):
    form = urllib.parse.urlencode({"event": event, "callId": call, "direction": "in", "from": caller, "to": HOTLINE} | fields)
    with urllib.request.urlopen(url, form.encode(), PATIENCE_SECONDS) as response:
        assert (response.status, response.read()) == (200, b"{}")


def tone(seconds):
    """A WAV file as phone systems record it."""
    period = b"".join(struct.pack("<h", int(8_000 * math.sin(index * math.pi / 10))) for index in range(20))
    with io.BytesIO() as file:
        with wave.open(file, "wb") as sound:
            sound.setparams((1, 2, 8_000, 0, "NONE", ""))
            sound.writeframes(period * 400 * seconds)
        return file.getvalue()


def leave_voicemail(url, call, sound):
    """Posts a recording with the command of the guide's recipe."""
    command = ["curl", "-sSf", "--noproxy", "*", "-F", "event=voicemail", "--form-string", f"callId={call}", "-F", "file=@-;filename=message.wav", url]
    assert subprocess.run(command, input=sound, stdout=subprocess.PIPE, check=True).stdout == b"{}"


def is_bound(port):
    return f"0100007F:{port:04X} " in pathlib.Path("/proc/net/udp").read_text()


class Exchange:
    """Kamailio with the guide's recipe. SIPp plays the two phones of a call."""

    def __init__(self, work, url):
        self.work, self.url = work, url

    def __enter__(self):
        self.port = reserve_ports()
        recipe = re.search(r"^```kamailio\n(.*?)^```", (ROOT / "Deploy/Guide/telephone.md").read_text(), re.M | re.S)[1]
        recipe = recipe.replace('"connection_timeout", 2', '"connection_timeout", 30')  # For a busy machine.
        (self.work / "calls.cfg").write_text(recipe.replace("https://desk.example.com/calls/TOKEN", self.url))
        shutil.copy(SCENARIOS / "kamailio.cfg", self.work)
        with open(self.work / "kamailio.log", "wb") as log:
            self.process = subprocess.Popen(
                [shutil.which("kamailio") or "/usr/sbin/kamailio", "-DD", "-E", "-f", self.work / "kamailio.cfg", "-Y", self.work, "-w", self.work,
                 "-l", f"udp:127.0.0.1:{self.port}", "-A", f'CALLEE="sip:127.0.0.1:{self.port + 1}"'], stdout=log, stderr=log)
        until("Kamailio listens", lambda: is_bound(self.port) or self.process.poll() is not None)
        assert self.process.poll() is None, "Kamailio has ended"
        return self

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGTERM)
        self.process.wait(PATIENCE_SECONDS)
        reservations.pop(self.port, None)

    @contextlib.contextmanager
    def phone(self, scenario, number, calls, *options):
        """Runs SIPp on port `number` after Kamailio's. The end of the block waits until its calls have succeeded."""
        ports = ["-p", self.port + number, "-cp", self.port + 10 + number, "-mp", self.port + 20 * number]
        words = ["sipp", "-sf", SCENARIOS / f"{scenario}.xml", "-i", "127.0.0.1", "-mi", "127.0.0.1", "-ci", "127.0.0.1", *ports, "-nostdin",
                 "-m", calls, "-l", 1, "-r", 100, *options]
        with open(self.work / f"{scenario}.log", "wb") as log:
            process = subprocess.Popen([str(word) for word in words], cwd=self.work, stdout=log, stderr=log)
        try:
            yield
            assert process.wait(3 * PATIENCE_SECONDS) == 0, f"{scenario} has failed"
        finally:
            process.kill()
            process.wait()

    def call(self, name, caller, to=HOTLINE, answered_at=None, times=1):
        """Makes calls that are answered at an extension, or else given up. Their IDs are NAME-1, NAME-2 and so on."""
        callee, own = ("agent-answers", "caller-talks") if answered_at else ("agent-rings", "caller-gives-up")
        with self.phone(callee, 1, times, "-key", "extension", answered_at or "400"):
            until("the phone is ready", lambda: is_bound(self.port + 1))
            with self.phone(own, 2, times, "-s", to, "-key", "caller", caller, "-cid_str", f"{name}-%u", f"127.0.0.1:{self.port}"):
                pass
