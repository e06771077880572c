"""The invariants. Only "HA is armed" is a question to xendeck."""
import re
import time

from guest import RUNNING, Guest
from mail import Inbox
from night import Night
from rig import HAS_BMCS, R, Host, deck, require, say, wait_for

ALARM_S = 180
SETTLE_S = 360
LOOK_S = 0.3
EXECUTING = "-b----"


class Referee:
    def __init__(self):
        self.hosts = [Host(name) for name in (R / "hosts").read_text().split()]
        self.guests = sorted(map(Guest, self.domains()), key=str)
        self.alarm_log = open(R / "xen/all-alarms.tsv")
        self.fence_log = open(R / "victims")
        self.alarms = {}  # the text of each that stands, by its kind and subject
        self.delivered = set()  # their keys, which outlast a round
        self.silent_since = {}  # by guest
        self.fenced = {}  # the boot that a BMC has ended, by host
        self.unhealthy = set()  # the hosts that may be fenced in this round
        self.complaint = ""
        self.inbox = Inbox(self)
        self.night = Night(self)

    def domains(self):
        return {domain for host in self.hosts for domain in host.domains() if domain.state == EXECUTING}

    def guard_host(self):
        return next((host for host in self.hosts if host.has_guard()), None)

    def read(self, *words):
        """On guard's host, as the logins from the laptop would cost more than the view."""
        return deck(*words, machine=self.guard_host() or "laptop", quiet=True)

    def has_proof(self, host):
        """Whether guard can tell without a person that the host is off."""
        return not host.is_on() and self.guard_host() and host.has_bmc()

    def missing(self):
        return [guest for guest in self.guests if guest.wanted == RUNNING and (not guest.domain or guest.has_lost_disk)]

    # --- At all times ---

    def watch(self):
        while True:
            self.check_copies()
            self.check_fences()
            self.check_alarms()
            self.inbox.check_sentences()
            time.sleep(LOOK_S)

    def check_copies(self):
        domains = self.domains()
        incoming = [domain for host in self.hosts for domain in host.domains() if domain.name.endswith("--incoming")]
        for guest in self.guests:
            guest.arrivals |= {(domain.host, domain.boot, domain.id) for domain in incoming if domain.uuid == guest.uuid}
            copies = {domain for domain in domains if domain.uuid == guest.uuid}
            if len(copies) > 1:
                copies &= self.domains()  # it may have moved between the looks at two hosts
            require(len(copies) < 2, f"UNSAFE: {guest} runs twice: on {' and '.join(str(copy.host) for copy in copies)}")
            guest.follow(copies.pop() if copies else None)

    def check_fences(self):
        for line in self.fence_log.readlines():
            sender, name = line.split()
            host = next(host for host in self.hosts if host.name == name)
            say(f"  {sender} cuts the power of {host}")
            require(host in self.unhealthy, f"{host} was healthy, and {sender} has fenced it")
            self.fenced[host] = host.boot()
        self.fenced = {host: boot for host, boot in self.fenced.items() if host.boot() in ("", boot)}
        require(len(self.fenced) < len(self.hosts), "all hosts are fenced")

    def check_alarms(self):
        for line in self.alarm_log.readlines():
            event, kind, subject, text, step = line.rstrip("\n").split("\t", 4)
            if event in ("recovery", "ended"):
                self.alarms.pop((kind, subject), None)
                self.delivered.discard((kind, subject))
            else:
                self.alarms[kind, subject] = f"{text}. Run {step}" if kind == "incident" else text
                self.delivered.add((kind, subject))
        now = time.monotonic()
        can_alarm = any(host.is_connected() for host in self.hosts)
        self.silent_since = {guest: self.silent_since.get(guest, now) for guest in self.missing()
                             if can_alarm and not self.alarms_about(guest)}
        for guest, since in self.silent_since.items():
            require(now - since < ALARM_S, f"{guest} has been down for {ALARM_S} s without an alarm")

    def alarms_about(self, guest):
        """An alarm about the whole cluster or a host counts only while a fault lasts."""
        names_it = re.compile(rf"\b{guest}\b").search
        has_fault = any(+host.faults or not host.boot() for host in self.hosts)
        kinds = ("ha-blocked", "incident" if guest.has_lost_disk else "ha-not-armed")
        of_job = ("incident", "vm-down", "vm-lost", "job-unfinished") if guest.is_in_job else ()
        return [text for (kind, _), text in list(self.alarms.items())
                if (kind in kinds and (names_it(text) or has_fault)) or (kind in of_job and names_it(text))]

    def forget_advice(self):
        """A further fault has outdated it."""
        self.alarms.clear()
        self.inbox.unread = None

    def has_incident(self, host):
        return any(kind == "incident" and subject.startswith(f"{host}/") for kind, subject in list(self.alarms))

    # --- Once the faults have ended ---

    def find_complaint(self):
        for guest in self.guests:
            if not guest.is_as_wanted():
                return f"{guest} is not {guest.wanted}"
        if not self.guard_host():
            return "no guard runs"
        for host in self.hosts:
            if not host.runs("pacemaker"):  # which saves the costly questions
                return f"{host} runs no Pacemaker"
        for host in self.hosts:
            if not host.run("systemctl is-system-running | grep -qv stopping && "
                            f"crmadmin -S {host} 2>&1 | grep -qE 'S_IDLE|S_NOT_DC' && "
                            f"[ $(crm_node -p | wc -w) = {len(self.hosts)} ]").ok:
                return f"{host} has not joined the others"
        status = deck("ha", "status", quiet=True)
        is_ready = status.ok if HAS_BMCS else "HA manual" in status.output
        return "" if is_ready else f"HA is not armed: {status.output}"

    def await_hosts(self):
        def have_joined():
            return all(host.run(f"[ $(crm_node -p | wc -w) = {len(self.hosts)} ]").ok for host in self.hosts)

        require(wait_for(SETTLE_S, have_joined, pause=4), "a host does not return")

    def is_settled(self):
        for host in self.hosts:
            host.power_on()
        self.complaint = self.find_complaint()
        return not self.complaint

    def settle(self):
        settled = wait_for(SETTLE_S, self.is_settled, pause=4)
        require(settled, f"{SETTLE_S} s after the last fault, {self.complaint}")
        self.unhealthy.clear()
        self.alarms.clear()
        say("  settled")
