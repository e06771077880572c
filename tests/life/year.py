"""The year test: share/doc/internals/life-test.md#the-year."""
import argparse
import random
import re
from collections import Counter
from pathlib import Path

import cash
from decay import DECAYS, Decay, Told
from truth import Violation, require
from world import Result
from yearworld import STEP_DAYS, Guest, Mail, YearWorld, chunks_of

STEPS = 7  # of the clock, in a year
RESERVE_PERCENT = 90


def hosts_of(seed: int) -> int:
    return 1 if seed % 3 == 0 else 2


class YearWalk:
    def __init__(self, world: YearWorld, seed: int, options: argparse.Namespace) -> None:
        self.world = world
        self.seed = seed
        self.random = random.Random(seed)
        self.verbose = options.verbose
        self.tolerated = options.tolerate
        names = ("db", "web") if seed % 8 == 0 else ("db",)
        self.guests = [Guest(name, host) for name, host in zip(names, world.hosts)]
        self.causes: dict[Decay, str] = {}  # all that has decayed, in words
        self.backed_up: dict[Guest, int] = {}  # the day of the newest backup that is in the store
        self.mails: list[Mail] = []  # since the last step of the clock
        self.audited: Counter[str] = Counter()
        self.log: list[str] = []
        self.last: Result | None = None

    def note(self, text: str, details: str = "") -> None:
        self.log.append(text)
        if self.verbose:
            print(text, *("    " + line for line in details.splitlines()), sep="\n", flush=True)

    def story(self) -> list[str]:
        return self.log

    def xendeck(self, *args: str) -> Result:
        self.last = self.world.xendeck(args)
        self.note(f"xendeck {' '.join(args)}  # exit {self.last.status}", self.last.output)
        return self.last

    def read_mails(self) -> list[Mail]:
        for mail in self.world.mails()[len(self.mails):]:
            self.mails.append(mail)
            self.audited["reports" if mail.is_report else "other mails"] += 1
            self.note(f"#   {mail.subject}", mail.body)
        return self.mails

    @property
    def has_mail(self) -> bool:
        return not (self.world.top / "mail.refuses").exists()

    # --- One step of the clock ---

    def decay(self, decay: Decay) -> None:
        guest = self.random.choice(self.guests)
        self.causes[decay] = decay.text.format(vm=guest.name, host=guest.home.name)
        self.note(f"# {self.causes[decay]}")
        decay.strike(self.world, guest)

    def repository(self, guest: Guest) -> Path:
        return self.world.store / "c" / guest.name

    def stored_bytes(self, guest: Guest) -> dict[Path, int]:
        return {path: path.stat().st_size for path in self.repository(guest).glob("data/*/*")}

    def note_backups(self, before: dict[Guest, dict[Path, int]]) -> None:
        """Only a backup brings the guest's new file into the store."""
        for guest, was in before.items():
            if not was:
                self.backed_up.pop(guest, None)
            if sum(size for path, size in self.stored_bytes(guest).items() if path not in was) > 400_000:
                self.backed_up[guest] = self.world.day

    def has_report(self) -> bool:
        return any(mail.is_report for mail in self.read_mails()) or (self.world.top / "mail/refused").exists()

    def is_copied(self, guest: Guest) -> bool:
        has_replica = len(self.world.hosts) == 1 or self.world.replica_of(guest) is not None
        return has_replica and bool(self.stored_bytes(guest)) and not self.world.has_open_job()

    def let_guard_work(self) -> None:
        """Guard begins the jobs that are due before it sends the report."""
        world = self.world
        world.start_guard()
        if world.day == 0:
            world.wait_until(lambda: all(map(self.is_copied, self.guests)), "guard makes no first copies")
            return
        world.wait_until(self.has_report, "no weekly report comes")
        world.wait_until(lambda: not world.has_open_job(), "a job does not end")

    def check_mails(self, news: list[Decay]) -> None:
        loud = [decay for decay in self.causes if decay.told == Told.ALWAYS or (decay.told == Told.ONCE and decay in news)]
        if loud and self.has_mail:
            self.world.wait_until(lambda: any(mail.warns for mail in self.read_mails()),
                                  f"no mail warns or reminds of this: {self.causes[loud[0]]}")
        reports = [mail for mail in self.read_mails() if mail.is_report]
        require(len(reports) == (self.has_mail and self.world.day > 0), f"{len(reports)} reports have come")
        is_well = any("All is well" in report.subject for report in reports)
        if all(decay.told == Told.NEVER for decay in self.causes):
            require(self.mails == reports, "a healthy cluster has sent more than its report")
            require(is_well or not reports, f"the report of a healthy cluster says:\n{reports and reports[0].body}")
        for decay in loud:
            require(not is_well or decay in news, f"the report says that all is well, although {self.causes[decay]}")

    def check_space(self, before: dict[object, float]) -> None:
        world = self.world
        for host in world.hosts:
            if max(before[host], world.foreign_percent[host]) >= RESERVE_PERCENT:
                require(world.own_percent(host) <= before[host], f"xendeck writes into the full pool of {host.name}")
            require(world.own_percent(host) < RESERVE_PERCENT, f"xendeck has filled the pool of {host.name}")
        for guest in self.guests:
            replica = world.replica_of(guest)
            if replica is not None and guest.day_of(replica) == world.day:
                require(len(chunks_of(replica)) <= 1.1 * len(chunks_of(guest.disk)),
                        f"the replica of {guest.name} keeps what its guest has trimmed")

    def step(self, day: int, news: list[Decay]) -> None:
        """Guard still runs afterwards."""
        world = self.world
        self.note(f"# day {day}")
        for decay in news:
            self.decay(decay)
        for guest in self.guests:
            guest.live(day, self.random)
        world.set_day(day)
        world.show_usage()
        world.empty_mailbox()
        self.mails = []
        stored = {guest: self.stored_bytes(guest) for guest in self.guests}
        usage = {host: world.own_percent(host) for host in world.hosts}
        self.let_guard_work()
        self.check_mails(news)
        self.note_backups(stored)
        try:
            self.check_space(usage)
        except Violation as violation:
            if not self.tolerated or not re.search(self.tolerated, str(violation)):
                raise
            self.note(f"# tolerated: {violation}")
        if self.verbose:
            print(world.guard_log(), end="")

    # --- The year ---

    def plan(self, steps: int) -> list[list[Decay]]:
        """What decays before each step. Every tenth seed stays healthy for the whole year.

        The first decay goes by the seed, so that a few seeds in a row have all kinds.
        """
        if self.seed % 10 == 6:
            return [[] for _ in range(steps)]
        plan: list[list[Decay]] = [[] for _ in range(self.random.randint(min(2, steps), steps))]
        kinds = [decay for decay in DECAYS if len(self.world.hosts) > 1 or not decay.needs_pair]
        rank = sum(hosts_of(seed) == hosts_of(self.seed) for seed in range(1, self.seed + 1))
        first = kinds.pop(rank % len(kinds))
        for decay in [first, *self.random.sample(kinds, self.random.choice((0, 0, 1)))]:
            plan[self.random.randrange(max(1, len(plan) - 1))].append(decay)
        return plan

    def run(self, steps: int) -> None:
        self.step(0, [])
        for news in self.plan(steps):
            self.world.stop_guard()
            self.step(self.world.day + self.random.choice(STEP_DAYS), news)
        cash.cash_promise(self)
        self.world.stop_guard()
