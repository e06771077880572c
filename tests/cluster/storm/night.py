"""The night operator, who does what the newest mail says, as printed, and nothing else."""
import re
import shlex
import time

from rig import deck, require, say, wait_for

from newest_mail import Mail

PATIENCE_S = 360
WAKES_S = 8  # mails that arrive meanwhile are newer
MOST_COMMANDS = 6


class Night:
    def __init__(self, referee):
        self.referee = referee
        self.inbox = referee.inbox
        self.is_on = False

    def begin(self):
        if not self.is_on:
            say("  it is night")
            self.inbox.unread = None
        self.is_on = True

    def is_called(self):
        mail = self.inbox.unread
        return mail and mail.is_urgent

    def obey(self, mail):
        """The command's question is answered with yes."""
        if self.inbox.unread is mail:
            self.inbox.unread = None
        line = " ".join(mail.command)
        require(line, f"a mail wakes the operator, but has no command: {mail.subject}")
        for host in self.referee.hosts:
            if f"--confirm-down {host}" in line:
                require(re.search(rf"Make sure that [^.]*{host}[^.]* off\. Run", mail.step), f"no warning comes before: {line}")
                require(not host.is_on(), f"that is false: {host} is healthy")
            require(line != f"fence {host} on" or not host.faults["power"], f"the only advice is to repair {host}")
        for guest in self.referee.guests:
            guest.may_lose_writes |= (guest.has_lost_disk or guest.is_in_job) and line.startswith("replica choose ")
        say(f"  the newest mail advises: xendeck {line}")
        asks = "--yes" in deck(*mail.command, "--help", quiet=True).output
        if not deck(*mail.command, *["--yes"] * asks).ok:
            self.fall_back(mail, line)
        if (restore := re.search(r"afterwards run: xendeck ([^).]+)", mail.step)) and line.startswith("replica choose "):
            require(deck(*shlex.split(restore[1]), "--yes").ok, f"the restore of a mail fails after: xendeck {line}")

    def fall_back(self, mail: Mail, line: str) -> None:
        """Only a fence with a dead device may fail, and its step must say what comes then."""
        found = re.search(r"If the fence fails, make sure that .* off, and then run: xendeck ([^).]+)", mail.step)
        confirmed = [host for host in self.referee.hosts if found and f"--confirm-down {host}" in found[1]]
        require(any(not host.has_bmc() for host in confirmed), f"the command of a mail fails: xendeck {line}")
        require(not any(host.is_on() for host in confirmed), f"that is false: xendeck {found[1]}")
        require(deck(*shlex.split(found[1]), "--yes").ok, f"the second command of a mail fails: xendeck {found[1]}")

    def follow(self, most=MOST_COMMANDS):
        """Returns when all wanted VMs run. Only "Act now" wakes the operator."""
        missing, done = self.referee.missing, 0
        time.sleep(2)  # until the referee has seen the fault
        while missing():
            is_awake = wait_for(PATIENCE_S, lambda: not missing() or (done < most and self.is_called()))
            require(is_awake, f"after {done} commands from mails, {', '.join(map(str, missing()))} stayed down")
            if not wait_for(WAKES_S, lambda: not missing()) and self.is_called():
                self.obey(self.inbox.unread)
                done += 1

    def power_on(self, host):
        """The host has been repaired. The mail with the failover's result says how to switch it on."""
        def says_how():
            mail = self.inbox.unread
            return mail and mail.command == ["fence", host.name, "on"]

        if wait_for(2 * WAKES_S, says_how):
            self.obey(self.inbox.unread)
            require(host.is_on(), f"the command of a mail leaves {host} off")

    def end(self):
        """The cluster has settled."""
        if self.is_on:
            self.inbox.check()
            mail = self.inbox.unread
            if mail and mail.command[:1] == ["acknowledge"]:
                self.obey(mail)
        self.is_on = False
