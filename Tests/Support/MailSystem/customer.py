"""A customer with a mailbox on loopback, who sends mail by SMTP and reads it by IMAP as any mail program does.

usage: customer.py PORT NAME send SUBJECT TEXT      a new mail to support@example.com
       customer.py PORT NAME answer TEXT            an answer to the mail that came last
       customer.py PORT NAME await WORDS            waits for a mail with these words in it, and prints it
"""

import email
import email.policy
import imaplib
import smtplib
import sys
import time
from email.message import EmailMessage
from email.utils import formatdate, make_msgid

SUPPORT = "support@example.com"


class Customer:
    def __init__(self, name, port):
        self.name = name
        self.address = f"{name}@kund.example"
        self.port = port

    def send(self, subject, text, answers=None):
        """Sends a mail and returns its Message-ID. `answers` is the mail that it replies to."""
        mail = EmailMessage()
        mail["From"] = f"{self.name.capitalize()} Kund <{self.address}>"
        mail["To"] = SUPPORT
        mail["Subject"] = subject
        mail["Date"] = formatdate()
        mail["Message-ID"] = make_msgid(domain="kund.example")
        if answers is not None:
            mail["In-Reply-To"] = answers["Message-ID"]
            mail["References"] = f"{answers['References'] or ''} {answers['Message-ID']}".strip()
            quoted = "\n".join(f"> {line}" for line in body(answers).splitlines())
            text = f"{text}\n\nOn {answers['Date']}, {answers['From']} wrote:\n{quoted}"
        mail.set_content(text)
        deadline = time.monotonic() + 60
        while True:
            try:
                with smtplib.SMTP("127.0.0.1", self.port, timeout=30) as relay:
                    relay.send_message(mail)
                return mail["Message-ID"]
            except (OSError, smtplib.SMTPException):
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.5)  # Retry while the server is down, as a mail program does.

    def answer(self, mail, text):
        subject = mail["Subject"]
        return self.send(subject if subject.startswith("Re:") else f"Re: {subject}", text, mail)

    def mails(self):
        """Returns all mails in the mailbox, in order of arrival."""
        box = imaplib.IMAP4("127.0.0.1", self.port + 1)
        try:
            box.login(self.name, "x")
            box.select("INBOX", readonly=True)
            numbers = box.search(None, "ALL")[1][0].split()
            if not numbers:
                return []
            parts = box.fetch(b",".join(numbers), "(RFC822)")[1]
            raws = [part[1] for part in parts if isinstance(part, tuple)]
            return [email.message_from_bytes(raw, policy=email.policy.default) for raw in raws]
        finally:
            box.logout()

    def expect(self, is_it, seconds=30):
        """Polls for a mail, because Python's IMAP has no IDLE."""
        deadline = time.monotonic() + seconds
        while True:
            for mail in self.mails():
                if is_it(mail):
                    return mail
            if time.monotonic() > deadline:
                raise TimeoutError(f"{self.address} waited {seconds} s for a mail")
            time.sleep(0.3)


def body(mail):
    return mail.get_body(("plain",)).get_content().strip()


def main():
    port, name, verb, *words = sys.argv[1:]
    customer = Customer(name, int(port))
    if verb == "send":
        customer.send(*words)
    elif verb == "answer":
        customer.answer(customer.mails()[-1], *words)
    else:
        mail = customer.expect(lambda mail: words[0] in f"{mail['Subject']}\n{body(mail)}")
        for field in ("From", "Subject"):
            print(f"{field}: {mail[field]}")
        print(f"\n{body(mail)}")


if __name__ == "__main__":
    main()
