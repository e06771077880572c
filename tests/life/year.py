"""The year test: share/doc/internals/life-test.md#the-year."""
import argparse
import random
import re
import time
from collections import Counter
from pathlib import Path

import cash
import friday
from decay import DECAYS, Decay, Told
from truth import Violation, require
from world import Host, Result
from yearworld import (FILE_BYTES, HOUR_S, MIB, POOL_MIB, STEP_DAYS, Guest, HourlyWorld, Mail, Store, StoringWorld,
                       YearWorld, chunks_of)

import newest_mail

STEPS = 7  # of the clock, in a year
FIRST_JOBS_S = 60  # by then, a new guard has begun any backup that it can
RESERVE_PERCENT, FULL_PERCENT = 90, 95
FILE_PERCENT = 100 * FILE_BYTES / (POOL_MIB * MIB)


def hosts_of(seed: int) -> int:
    return 1 if seed % 3 == 0 else 2


def world_of(seed: int) -> type[YearWorld]:
    if seed % 100 == 0:
        return friday.FridayWorld
    if hosts_of(seed) == 2 and seed // 10 % 2 == 1:
        return StoringWorld
    return HourlyWorld if is_healthy(seed) else YearWorld


def is_healthy(seed: int) -> bool:
    return seed % 10 == 6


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
        self.backed_up: dict[tuple[Store, Guest], int] = {}  # the day of the newest backup that is there
        self.mails: list[Mail] = []  # since the last step of the clock
        self.newest: Mail | None = None  # but for the reports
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
            self.newest = self.newest if mail.is_report else mail
            self.audited["reports" if mail.is_report else "other mails"] += 1
            self.note(f"#   {mail.subject}", mail.body)
        return self.mails

    def alarm_mails(self) -> list[Mail]:
        return [mail for mail in self.read_mails() if not mail.is_report]

    def check_newest_mail(self, has_cure: bool = True) -> None:
        def newest() -> Mail | None:
            self.read_mails()
            return self.newest

        complaint = newest_mail.complaint(lambda *args: self.world.xendeck(args), newest, self.world.raised, has_cure=has_cure)
        require(not complaint, f"{complaint}Guard's log:\n{self.world.guard_log()}")
        self.audited["agreements"] += 1

    @property
    def has_mail(self) -> bool:
        return not (self.world.top / "mail.refuses").exists()

    # --- One step of the clock ---

    def decay(self, decay: Decay) -> None:
        guest = self.random.choice(self.guests)
        self.causes[decay] = decay.text.format(vm=guest.name, host=guest.home.name)
        self.note(f"# {self.causes[decay]}")
        decay.strike(self.world, guest)

    def note_backups(self, before: dict[tuple[Store, Guest], dict[Path, int]]) -> None:
        """Only a backup brings the guest's new file into a store."""
        for (store, guest), was in before.items():
            if not was:
                self.backed_up.pop((store, guest), None)
            if sum(size for path, size in store.segments(guest).items() if path not in was) > 0.8 * FILE_BYTES:
                self.backed_up[store, guest] = self.world.day

    def has_report(self) -> bool:
        return any(mail.is_report for mail in self.read_mails())

    def is_copied(self, guest: Guest) -> bool:
        has_replica = len(self.world.hosts) == 1 or bool(self.world.copies_of(guest, "xdrep"))
        has_backups = all(store.repository(guest).exists() for store in self.world.backup_stores)
        return has_replica and has_backups and not self.world.has_open_job()

    def let_guard_work(self) -> None:
        """Guard begins the jobs that are due before it sends the report."""
        world = self.world
        world.start_guard()
        if world.day == 0:
            world.wait_until(lambda: all(map(self.is_copied, self.guests)), "guard makes no first copies")
            return
        if self.has_mail:
            world.wait_until(self.has_report, "no weekly report comes")
        else:
            end = time.monotonic() + FIRST_JOBS_S
            world.wait_until(lambda: world.has_begun_backups() or time.monotonic() > end, "guard has ended")
            world.wait_until((world.top / "mail/refused").exists, "guard tries to send no report")
        world.wait_until(lambda: not world.has_open_job(), "a job does not end")

    def check_mails(self, news: list[Decay]) -> None:
        loud = [decay for decay in self.causes if decay.told == Told.ALWAYS or (decay.told == Told.ONCE and decay in news)]
        if loud and self.has_mail:
            self.world.wait_until(lambda: any(mail.warns for mail in self.read_mails()),
                                  f"no mail warns or reminds of this: {self.causes[loud[0]]}")
        reports = [mail for mail in self.read_mails() if mail.is_report]
        require(len(reports) == (self.has_mail and self.world.day > 0), f"{len(reports)} reports have come")
        for report in reports:
            require(f"of {len(self.guests)} VM" in report.subject, f"the report miscounts the VMs: {report.subject}")
        is_well = any("All is well" in report.subject for report in reports)
        if all(decay.told == Told.NEVER for decay in self.causes):
            require(self.mails == reports, "a healthy cluster has sent more than its report")
            require(is_well or not reports, f"the report of a healthy cluster says:\n{reports and reports[0].body}")
        for decay in loud:
            require(not is_well or decay in news, f"the report says that all is well, although {self.causes[decay]}")

    def check_space(self, before: dict[Host, float]) -> None:
        """A copy that began below the reserve ends in it, as the mock pool reports its usage only between the steps."""
        world = self.world
        for host in world.hosts:
            used = world.used_percent(host)
            self.note(f"#   the pool of {host.name} goes from {before[host]:.1f} to {used:.1f} %")
            if before[host] >= RESERVE_PERCENT:
                require(used < before[host] + FILE_PERCENT / 4, f"xendeck writes into the full pool of {host.name}")
                self.audited["full pools"] += 1
            require(used < FULL_PERCENT, f"xendeck has filled the pool of {host.name}")
        for guest in self.guests:
            if world.replicated_day(guest) == world.day:
                replica, = world.copies_of(guest, "replica")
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
        self.read_mails()
        world.empty_mailbox()
        self.mails = []
        stored = {(store, guest): store.segments(guest) for store in world.backup_stores for guest in self.guests}
        usage = {host: world.used_percent(host) for host in world.hosts}
        self.let_guard_work()
        if self.verbose:
            print(world.guard_log(), end="")
        self.check_mails(news)
        if self.has_mail:
            self.check_newest_mail()
        self.note_backups(stored)
        try:
            self.check_space(usage)
        except Violation as violation:
            if not self.tolerated or not re.search(self.tolerated, str(violation)):
                raise
            self.note(f"# tolerated: {violation}")

    def pass_hour(self, seconds: int) -> None:
        """Steps the clock to there, where only an hourly backup is due. The mails stay in the box."""
        world = self.world
        world.stop_guard()
        self.note(f"# hour {seconds // HOUR_S}")
        world.set_time(seconds)
        for guest in self.guests:
            guest.live(world.day, self.random)
        world.show_usage()
        stored = {(store, guest): store.segments(guest) for store in world.backup_stores for guest in self.guests}
        world.start_guard()
        world.wait_until(lambda: all(store.segments(guest) != was for (store, guest), was in stored.items())
                         and not world.has_open_job(), "guard makes no hourly backup")
        self.note_backups(stored)
        self.audited["hours"] += 1
        world.show_usage()

    # --- The year ---

    def plan(self, steps: int) -> list[list[Decay]]:
        """What decays before each step. Every tenth seed stays healthy for the whole year.

        The first decay goes by the seed, so that a few seeds in a row have all kinds.
        """
        if is_healthy(self.seed):
            return [[] for _ in range(steps)]
        plan: list[list[Decay]] = [[] for _ in range(self.random.randint(min(2, steps), steps))]
        kinds = [decay for decay in DECAYS if len(self.world.hosts) > 1 or not decay.needs_pair]
        rank = sum(hosts_of(seed) == hosts_of(self.seed) and not is_healthy(seed) for seed in range(1, self.seed + 1))
        first = kinds.pop(rank % len(kinds))
        for decay in [first, *self.random.sample(kinds, self.random.choice((0, 0, 1)))]:
            plan[self.random.randrange(max(1, len(plan) - 1))].append(decay)
        return plan

    def run(self, steps: int) -> None:
        if isinstance(self.world, friday.FridayWorld):
            friday.run(self)
            return
        self.step(0, [])
        for news in self.plan(steps):
            self.world.stop_guard()
            self.step(self.world.day + self.random.choice(STEP_DAYS), news)
            if isinstance(self.world, HourlyWorld):
                self.pass_hour(self.world.clock + HOUR_S)
                require(not self.alarm_mails(), "a routine hour has sent a mail")
        cash.cash_promise(self)
        if steps == STEPS and all(cash.running_disk(self, guest) for guest in self.guests):
            time.sleep(newest_mail.STEADY_S)  # for a late mail
            self.check_newest_mail()
        self.world.stop_guard()
