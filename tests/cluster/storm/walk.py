"""One seed's storm, inside the rig that scenario.sh has set up.

In each round the operator works, then faults overlap, and then the cluster must
settle. The seed alone decides the events and their times.
"""
import argparse
import inspect
import math
import os
import random
import threading
import time
import traceback

import audit
import badtime
import cuts
import events
import halfdead
import survivor
from guest import EITHER, RUNNING
from referee import Referee
from rig import HAS_BMCS, HAS_DNS, LINKS, R, Violation, deck, require, say, wait_for

LONGEST_FAULT_S = {"short": 45, "default": 120}
INCIDENT_CHANCE = 0.4
EVENTS_PER_CUT = 4
TABLES = (events.FAULTS, events.FAULTS_WITH_BMCS, events.FAULTS_WITH_DNS, events.OPERATIONS, events.INCIDENTS,
          halfdead.INCIDENTS, halfdead.INCIDENTS_WITH_TWO_LINKS, survivor.INCIDENTS, badtime.INCIDENTS,
          badtime.INCIDENTS_WITH_BMCS, cuts.CUTS)
NAMES = [event.__name__ for table in TABLES for event in table]


class Walk:
    def __init__(self, options):
        self.options = options
        self.random = random.Random(options.seed)
        self.longest = LONGEST_FAULT_S[options.timers]
        self.referee = Referee()
        self.count = 0
        self.cuts = {event: weight for event, weight in cuts.CUTS.items() if self.is_allowed(event.__name__)}
        self.cuts_left = math.ceil(options.events / EVENTS_PER_CUT) if self.cuts else 0
        self.faults = dict(events.FAULTS)
        self.incidents = events.INCIDENTS | halfdead.INCIDENTS
        if HAS_BMCS:
            self.faults |= events.FAULTS_WITH_BMCS
        if HAS_DNS:
            self.faults |= events.FAULTS_WITH_DNS
        if len(LINKS) == 2:
            self.incidents |= halfdead.INCIDENTS_WITH_TWO_LINKS
        if len(self.referee.hosts) == 2:
            self.incidents |= survivor.INCIDENTS | badtime.INCIDENTS | (badtime.INCIDENTS_WITH_BMCS if HAS_BMCS else {})

    def choose(self, table, guest=None, calm=False):
        """Returns a thread for one of the table's events, or None if there is none left."""
        allowed = [event for event in table if self.is_allowed(event.__name__)]
        reserved = 0 if table is self.cuts else self.cuts_left
        if not allowed or self.count + reserved >= self.options.events:
            return None
        self.count += 1
        event, = self.random.choices(allowed, [table[event] for event in allowed])
        if table is self.incidents or table is self.cuts:
            table[event] /= 10  # a rig has time for only a few, so they should differ
        if event.__module__ in ("badtime", "cuts"):
            self.referee.night.begin()
        pick = self.random.choice
        offers = {"referee": self.referee, "calm": calm, "guest": guest or pick(self.referee.guests),
                  "host": pick(self.referee.hosts), "link": pick(LINKS), "daemon": pick(events.DAEMONS),
                  "seconds": self.random.randint(2, self.longest), "stop": pick(["shutdown", "kill"]),
                  "switch": pick(["dead", "alive"]), "disks": pick(["full", "free"]),
                  "victim": pick(cuts.VICTIMS), "moment": self.random.randrange(12), "returns": pick([True, False, False]),
                  "how": pick(["reboot", "power"]),
                  "writer": pick([guest for guest in self.referee.guests if guest.disk]),
                  "pool": pick(["missing", "failed"]), "spare": pick(["cable", "disk"])}
        arguments = {name: offers[name] for name in inspect.signature(event).parameters}
        delay = 0 if calm else self.random.uniform(0, self.longest / 3)
        return threading.Timer(delay, play, [self.count, event, arguments])

    def is_allowed(self, name):
        return name in (self.options.only or [name]) and name not in self.options.skip

    def is_cut_due(self) -> bool:
        """The cuts are spread evenly, and each has a round of its own."""
        only_cuts = not any(self.is_allowed(event.__name__) for event in self.faults | self.incidents | events.OPERATIONS)
        return only_cuts or (self.cuts_left > 0 and self.options.events - self.count <= self.cuts_left * EVENTS_PER_CUT)

    def play_round(self):
        if self.is_cut_due():
            self.cuts_left -= 1
            side_by_side([self.choose(self.cuts, calm=True)])
            return
        guests = self.random.sample(self.referee.guests, self.random.randint(0, 2))
        side_by_side([self.choose(events.OPERATIONS, guest, calm=True) for guest in guests])
        if self.random.random() < INCIDENT_CHANCE:
            side_by_side([self.choose(self.incidents, calm=True)])
        else:
            tables = [self.faults] * self.random.randint(1, 4) + [events.OPERATIONS] * self.random.randint(0, 1)
            side_by_side([self.choose(table) for table in tables])

    def end_doubts(self):
        """Where either result was right, the operator now wants the VM to run."""
        for guest in self.referee.guests:
            if guest.wanted == EITHER:
                started = wait_for(120, lambda: guest.domain or deck("start", guest, "--yes").ok, pause=5)
                require(started, f"{guest} cannot be started")
                guest.wanted = RUNNING
                wait_for(2, guest.is_as_wanted, pause=0.2)

    def run(self):
        require(any(self.is_allowed(event.__name__) for event in self.faults | self.incidents | events.OPERATIONS | self.cuts),
                "none of the chosen events suits the cluster of this seed")
        self.referee.check_copies()
        threading.Thread(target=self.referee.watch, daemon=True).start()
        self.referee.settle()
        self.referee.inbox.open()
        threading.Thread(target=self.referee.inbox.watch, daemon=True).start()
        events.await_replicas(self.referee)
        is_night = True
        while self.count < self.options.events:
            before = self.count
            if is_night:
                self.referee.night.begin()
            self.play_round()
            if self.count > before:
                self.referee.settle()
                self.referee.night.end()
                self.end_doubts()
                if not self.options.night or self.count == self.options.events:
                    audit.run(self.referee)
                    is_night = not is_night
                    for guest in self.referee.guests:
                        guest.point = 0, []
        time.sleep(20)  # for a late start or fence
        self.referee.settle()


def play(number, event, arguments):
    details = " ".join(f"{name}={value}" for name, value in arguments.items() if name != "referee")
    say(f"event {number}: {event.__name__} {details}")
    event(**arguments)
    say(f"  end of event {number}")


def side_by_side(threads):
    for thread in filter(None, threads):
        thread.start()
    for thread in filter(None, threads):
        thread.join()


def fail(failure):
    """Any thread's exception ends the storm at once, with the faults in place."""
    if failure.exc_type is not Violation:
        traceback.print_exception(failure.exc_value)
    say(f"FAIL: {failure.exc_value}")
    (R / "failures").write_text(f"{failure.exc_value}\n")
    os._exit(1)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--seed", type=int, required=True)
    parser.add_argument("--events", type=int, required=True)
    parser.add_argument("--timers", choices=LONGEST_FAULT_S, required=True)
    parser.add_argument("--only", nargs="*", choices=NAMES, default=[])
    parser.add_argument("--skip", nargs="*", choices=NAMES, default=[])
    parser.add_argument("--night", action="store_true")
    threading.excepthook = fail
    side_by_side([threading.Thread(target=Walk(parser.parse_args()).run)])


if __name__ == "__main__":
    main()
