"""The storm's mail server, which checks that each mail is true when it arrives."""
import email
import email.policy
import math
import re
import shlex
import time
from contextlib import contextmanager

from rig import deck, require, say

RELAY = "192.0.2.254"
NOTICES_S = 45  # guard may take so long to learn of a change


class Mail:
    def __init__(self, content):
        message = email.message_from_bytes(content, policy=email.policy.default)
        self.subject = str(message["subject"])
        self.body = re.split(r"^-- ?$", message.get_content().replace("\r", ""), flags=re.M)[0]
        self.step = " ".join(self.body.partition("\nNext: ")[2].split("\n\n")[0].split())
        found = re.search(r"(?:^|Run )xendeck ([^(]+)", self.step)
        self.command = shlex.split(found[1]) if found else []
        found = re.search(r"afterwards run: xendeck ([^).]+)", self.step)
        self.next_command = shlex.split(found[1]) if found else []
        self.is_urgent = ": Act now: " in self.subject
        self.is_about_past = bool(re.search(r": was: |no longer active", self.subject))
        self.is_done = False

    def __str__(self):
        return f"{self.subject}\n{self.body}".strip().replace("\n", "\n\t\t")

    def says(self, pattern):
        return not self.is_about_past and re.search(pattern, f"{self.subject}\n{self.body}", re.M)


def statements(referee):
    """Yields a pattern for each thing that a mail can say, and whether it is true now."""
    hosts, missing = referee.hosts, referee.missing()
    # A host with a fault of its own cannot tell that from a fault of the others.
    is_dazed = any(host.is_on() and +host.faults for host in hosts)
    lacks_host = not all(host.is_connected() for host in hosts)
    are_down = [guest for guest in referee.guests if not guest.domain or guest.has_lost_disk]
    for guest in referee.guests:
        yield rf"\b{guest} is down|cannot start {guest}\b", guest in are_down
        yield rf"\b{guest}\b[\w, ]* cannot restart until", guest in are_down or is_dazed
        for host in hosts:
            yield rf"\b{guest} (restarted|recovered) on {host}\b", host in guest.hosts
            yield (rf"\b{host} had [\w, ]*\b{guest}\b[\w, ]*, which may still run",
                   guest in are_down or guest.last.host is host or is_dazed)
    for host in hosts:
        is_lost = is_dazed or not host.takes_logins()
        yield rf"\b{host} is unreachable", is_lost
        yield rf"xendeck failover {host}\b", is_lost and (is_dazed or are_down or not referee.has_proof(host))
        yield rf"^{host} failed .* that it is off|xendeck fence {host} on", is_lost
        yield rf"\b{host} failed [^;]* and is back", host.is_on()
    yield r"\d VMs are down", len(are_down) > 1
    yield r"all (VMs )?run again", not missing
    yield r"guard is not running", is_dazed or not referee.guard_host()
    yield r"The incident is over, and no other alarm", not missing and not lacks_host


class Inbox:
    def __init__(self, referee):
        self.referee = referee
        self.has_relay = True
        self.has_refused_call = False
        self.newest = None
        self.lies = []
        self.last_true = {}  # a time for each statement

    def open(self):
        from aiosmtpd.controller import Controller  # only a rig needs it

        Controller(self, hostname=RELAY, port=25, server_hostname="relay", ready_timeout=60).start()
        deck("notify", "add", "--mail", "ops@example.net", "--smtp", f"{RELAY}:25", "--yes")
        require(self.newest, "no mail arrives")

    @contextmanager
    def without_relay(self):
        self.has_relay, self.has_refused_call, self.newest = False, False, None
        yield
        self.has_relay = True

    async def handle_DATA(self, _server, _session, envelope):
        mail = Mail(envelope.content)
        if not self.has_relay:
            say(f"  the relay is down for: {mail.subject}")
            self.has_refused_call |= mail.is_urgent
            return "451 the relay is down"
        say(f"  mail: {mail}")
        self.lies += [f'"{said[0]}" is untrue in the mail {mail.subject}' for pattern, when in self.last_true.items()
                      if time.monotonic() - when > NOTICES_S and (said := mail.says(pattern))]
        self.newest = mail
        return "250 OK"

    def check(self):
        self.last_true = {pattern: time.monotonic() if is_true else self.last_true.get(pattern, -math.inf)
                          for pattern, is_true in statements(self.referee)}
        require(not self.lies, "; ".join(self.lies))
