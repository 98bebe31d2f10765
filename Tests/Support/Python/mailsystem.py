"""Debian's Exim and Dovecot with TLS and sign-in, an OAuth provider whose tokens expire after seconds, and a relay that keeps its email."""
import base64
import contextlib
import email.message
import email.policy
import email.utils
import hashlib
import http.server
import json
import os
import pathlib
import re
import secrets
import signal
import smtplib
import socketserver
import ssl
import struct
import subprocess
import tempfile
import threading
import urllib.parse
import zlib

import pytest

from cluster import ROOT, are_free, reserve_ports, until

# The first of five ports: SMTP, IMAP, LMTP, the OAuth provider over HTTP (for Dovecot), and the OAuth provider over
# HTTPS.
PORT = reserve_ports()
SMTP, IMAP, PROVIDER = f"smtp://localhost:{PORT}", f"imap://localhost:{PORT + 1}", f"https://localhost:{PORT + 4}"
SERVERS = ["--imap", IMAP, "--smtp", SMTP]
PASSWORD, CLIENT_SECRET = "open-sesame", "client-sesame"
TOKEN_SECONDS = 6


class Provider(http.server.BaseHTTPRequestHandler):
    """Signs everyone in, but checks client secret, redirect address and PKCE. Each refresh token works once."""
    grants, requests, tokens = {}, [], None

    def do_GET(self):
        self.requests.append(self.path)
        path, _, query = self.path[1:].partition("?")
        if path == "authorize":
            asked, code = dict(urllib.parse.parse_qsl(query)), secrets.token_hex()
            self.grants[code] = asked
            return self.reply(302, {}, Location=f"{asked['redirect_uri']}?code={code}&state={asked['state']}")
        token = self.tokens / path
        self.reply(200, {"email": token.read_text()}) if token.is_file() else self.reply(401, {})

    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        self.requests.append(form["grant_type"])
        if form.get("client_secret") != CLIENT_SECRET:
            return self.reply(401, {"error": "invalid_client"})
        asked = self.grants.pop(form.get("code") or form["refresh_token"], None)
        challenge = base64.urlsafe_b64encode(hashlib.sha256(form.get("code_verifier", "").encode()).digest()).decode().rstrip("=")
        if not asked or "code" in form and (asked["code_challenge"], asked["redirect_uri"]) != (challenge, form["redirect_uri"]):
            return self.reply(400, {"error": "invalid_grant"})
        access, refresh = self.tokens / secrets.token_hex(), f"refresh-sesame-{secrets.token_hex()}"
        access.write_text(asked["login_hint"])
        threading.Timer(TOKEN_SECONDS, access.unlink, [True]).start()
        self.grants[refresh] = asked
        self.reply(200, {"access_token": access.name, "refresh_token": refresh, "expires_in": TOKEN_SECONDS})

    def reply(self, status, body, **headers):
        self.send_response(status)
        for pair in {"Content-Length": len(json.dumps(body)), **headers}.items():
            self.send_header(*pair)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_):
        pass


class Mailroom(contextlib.ExitStack):
    """Exim and Dovecot without TLS. The end of the `with` block stops them."""

    def start(self, work, casectl="/bin/false", servers="", token_file="/dev/null"):
        """Starts both servers. Exim pipes mail for support@example.com to `casectl`."""
        self.work = work
        self.callback(self.stop)
        self.callback(lambda: print(*(log.read_text()[-1500:] for log in work.glob("log/*")), sep="\n"))
        intake = {"CASECTL_SERVER": servers, "CASECTL_TOKEN_FILE": str(token_file)}
        subprocess.run([ROOT / "Tests/Support/Python/start-mail-servers", work, str(PORT), casectl], env=os.environ | intake, check=True)

    def stop(self):
        with contextlib.suppress(OSError, ValueError):  # The server is down, or it never started.
            os.killpg(os.getpgid(self.pid("master")), signal.SIGKILL)
        with contextlib.suppress(OSError, ValueError):
            self.kill_relay()
        until("the next test can have the ports", lambda: are_free(range(PORT, PORT + 3)))

    def pid(self, name):
        return int((self.work / f"run/{name}.pid").read_text())

    def kill_relay(self):
        """Kills Exim and its deliveries in progress."""
        os.kill(self.pid("exim"), signal.SIGKILL)
        subprocess.run(["pkill", "-9", "-f", str(self.work / "exim.conf")])

    def start_relay(self):
        command = ["/usr/sbin/exim4", "-C", self.work / "exim.conf", "-bd", "-q2s"]
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)

    def kill_imap(self):
        """Kills Dovecot and all its sessions, and starts it again."""
        os.killpg(os.getpgid(self.pid("master")), signal.SIGKILL)
        (self.work / "run/master.pid").unlink()
        start = ["/usr/sbin/dovecot", "-c", self.work / "dovecot.conf"]
        until("Dovecot starts", lambda: not subprocess.call(start, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))

    def mails(self, user, folder=""):
        return [parse(path.read_bytes()) for path in self.files(user, folder)]

    def files(self, user, folder=""):
        return [path for part in ("new", "cur") for path in (self.work / f"mail/{user}/.{folder}/{part}").glob("*")]

    def take(self, user):
        """Waits for a mail, and removes it from its mailbox."""
        path = until(f"a mail for {user}", lambda: self.files(user))[0]
        found = parse(path.read_bytes())
        path.unlink()
        return found

    def put(self, user, number, raw, arrived=None):
        """Stores a mail in an inbox, faster than SMTP would. `user` may name a folder, as in help/.Junk."""
        path = self.work / f"mail/{user}/tmp/{1_700_000_000 + number}.test"
        for part in ("tmp", "new", "cur"):
            (path.parents[1] / part).mkdir(parents=True, exist_ok=True)
        path.write_bytes(raw)
        os.utime(path, arrived and (arrived, arrived))
        owner = (self.work / "mail").stat()
        for made in (path, path.parents[1], *(path.parents[1] / part for part in ("tmp", "new", "cur"))):
            os.chown(made, owner.st_uid, owner.st_gid)
        path.rename(path.parents[1] / "new" / path.name)

    def send(self, mail):
        with smtplib.SMTP("localhost", PORT, "kund.example") as server:
            server.send_message(mail)


class MailSystem(Mailroom):
    """Adds TLS, sign-in and the OAuth provider. Nodes that start inside the `with` block trust the certificate."""

    def __enter__(self):
        self.work = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        pem = str(self.work / "tls.pem")
        self.enter_context(pytest.MonkeyPatch.context()).setenv("SSL_CERT_FILE", pem)
        subprocess.run(f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout - >{pem} 2>/dev/null", shell=True, check=True)
        Provider.tokens = self.work / "tokens"
        Provider.tokens.mkdir()
        Provider.requests.clear()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem)
        for port in (PORT + 3, PORT + 4):
            server = self.enter_context(http.server.ThreadingHTTPServer(("127.0.0.1", port), Provider))
            if port == PORT + 4:
                server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
                # Ignore errors: browsers drop their first connection to a server with an unknown certificate.
                server.handle_error = lambda *_: None
            threading.Thread(target=server.serve_forever, daemon=True).start()
            self.callback(server.shutdown)
        self.start(self.work)
        return self


class Relay(socketserver.ThreadingTCPServer):
    """Accepts email for any address, and keeps it in `mails` with the recipient's name."""
    daemon_threads = True

    class Session(socketserver.StreamRequestHandler):
        def handle(self):
            self.wfile.write(b"220 relay\r\n")
            for line in self.rfile:
                if line.upper().startswith(b"RCPT"):
                    name = re.search(rb"<([^@]+)", line)[1].decode()
                elif line.upper().startswith(b"DATA"):
                    self.wfile.write(b"354 go on\r\n")
                    self.server.mails.append((name, parse(b"".join(iter(self.rfile.readline, b".\r\n")))))
                self.wfile.write(b"221 bye\r\n" if line.upper().startswith(b"QUIT") else b"250 ok\r\n")

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Session)
        self.mails, self.url = [], f"smtp://127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


def parse(raw):
    return email.message_from_bytes(raw, policy=email.policy.default)


def text(mail):
    return mail.get_body("plain").get_content().replace("\r", "")


def letter(subject, body, sender="ann", to="help", answers=None, subtype="plain"):
    mail = email.message.EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = f"{sender}@kund.example", f"{to}@example.com", subject
    mail["Message-ID"] = email.utils.make_msgid(domain="kund.example")
    if answers:
        mail["In-Reply-To"] = answers["Message-ID"]
    mail.set_content(body, subtype)
    return mail


def picture(side):
    """A PNG of noise, with about 3 × side² bytes."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    rows = b"".join(b"\0" + os.urandom(3 * side) for _ in range(side))
    head = struct.pack(">IIBBBBB", side, side, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", head) + chunk(b"IDAT", zlib.compress(rows, 0)) + chunk(b"IEND", b"")
