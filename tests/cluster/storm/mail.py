"""The storm's mail server, and its use of the rules in tests/lib/newest_mail.py and truth.py."""
import re
import time
from contextlib import contextmanager

import truth
from rig import deck, require, say

import newest_mail

RELAY = "192.0.2.254"
PAST = re.compile(r"^(Over\n|No longer watched|This alarm is over)|Not checked again|: was: ")


class Inbox:
    def __init__(self, referee):
        self.referee = referee
        self.has_relay = True
        self.has_refused_call = False
        self.is_behind = False  # guard waits for its next try
        self.newest = None
        self.unread = None  # the newest, until the operator has obeyed it or a fault has outdated it
        self.unchecked: list[newest_mail.Mail] = []  # the server's thread would swallow a complaint

    def open(self):
        from aiosmtpd.controller import Controller  # only a rig needs it

        Controller(self, hostname=RELAY, port=25, server_hostname="relay", ready_timeout=60).start()
        deck("notify", "add", "--mail", "ops@example.net", "--smtp", f"{RELAY}:25", "--yes")
        require(self.newest, "no mail arrives")

    @contextmanager
    def without_relay(self):
        self.has_relay, self.has_refused_call, self.unread = False, False, None
        yield
        self.has_relay = True

    async def handle_DATA(self, _server, _session, envelope):
        mail = newest_mail.Mail(envelope.content)
        self.is_behind = not self.has_relay
        if not self.has_relay:
            say(f"  the relay is down for: {mail.subject}")
            self.has_refused_call |= mail.is_urgent
            return "451 the relay is down"
        say(f"  mail: {mail}".replace("\n", "\n\t\t"))
        if not mail.is_report:
            self.newest = self.unread = mail
            self.unchecked.append(mail)
        return "250 OK"

    def check_sentences(self) -> None:
        """What an alarm was, or an earlier guard has said, is no claim about the present."""
        while self.unchecked:
            mail = self.unchecked.pop(0)
            parts = [mail.subject, *mail.body.split("\n\n")]
            text = "\n".join(part for part in parts if not PAST.search(part))
            found = list(truth.subject_faults(mail.subject))
            for guest in self.referee.guests:
                found += truth.untruths(guest.name, guest.life, mail.subject, text, time.time())
            require(not found, "\n".join(["a mail is false:", *found, str(mail)]))

    def circumstances(self):
        """What the storm has done to the cluster; None while no mail can arrive."""
        guard = self.referee.guard_host()
        if not guard or not guard.is_connected() or not self.has_relay or self.is_behind:
            return None
        return guard, self.referee.domains(), [(host.boot(), +host.faults) for host in self.referee.hosts]

    def check(self):
        """Returns when the rule holds, or the circumstances change."""
        before = self.circumstances()

        def is_disturbed():
            return not before or self.circumstances() != before

        complaint = newest_mail.complaint(self.referee.read, lambda: self.newest, lambda: list(self.referee.delivered), is_disturbed)
        require(not complaint, complaint)
        if not is_disturbed():
            say("  the newest mail agrees with status")

    def watch(self):
        """Checks once in each steady time, and again after each mail in it."""
        state, since, checked = None, 0, None
        while True:
            time.sleep(2)
            if (now := self.circumstances()) != state:
                state, since = now, time.monotonic()
            elif time.monotonic() - since > newest_mail.STEADY_S and checked != (since, self.newest):
                checked = since, self.newest
                self.check()
