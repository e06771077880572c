#!/usr/bin/env -S python3 -B
"""Spreads a storm over rigs that run side by side: share/doc/internals/cluster-tests.md."""
import argparse
import os
import re
import shutil
import subprocess
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from walk import NAMES

HERE = Path(__file__).resolve().parent
BUILD = Path(os.environ.get("XENDECK_BUILD", HERE.parents[2] / "build"))
STAGGER_S = 3  # a rig is busiest while it is set up


class Rig:
    """The seed also chooses the cluster, so it is all that a replay needs."""

    def __init__(self, seed, options):
        self.seed = seed
        self.options = options
        self.hosts = 3 if seed % 4 == 0 else 2
        self.links = 1 if seed % 7 in (1, 3, 4) else 2
        self.suite = os.environ.get("SUITE") or ("trixie" if seed % 5 in (2, 4) else "bookworm")
        self.timers = "default" if seed % 6 == 3 else "short"
        self.fencing = "manual" if seed % 12 in (7, 10) else "bmcs"
        self.naming = "names" if seed % 5 in (0, 2, 3) else "addresses"
        self.pace = 1 if self.timers == "default" else 2
        self.folder = options.logs.resolve() / str(seed)
        self.events = 0
        self.status = None
        self.log = ""

    def arguments(self):
        words = ["--seed", str(self.seed), "--events", str(self.events)]
        if self.options.only:
            words += ["--only", *self.options.only]
        if self.options.skip:
            words += ["--skip", *self.options.skip]
        return words + ["--night"] * self.options.night

    def run(self):
        time.sleep(STAGGER_S * (self.seed - self.options.seed))
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        path = self.folder / "storm.log"
        with open(path, "w") as log:
            self.status = subprocess.call(
                [HERE / "scenario.sh", str(self.hosts), str(self.links), self.timers, self.fencing, self.naming,
                 *self.arguments()],
                env=dict(os.environ, SUITE=self.suite, RIG_LOGS=str(self.folder)),
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.log = path.read_text(errors="replace")
        print("\n".join(self.report()), flush=True)

    def played(self):
        return re.findall(r"^\S+ event \d+: (\w+)", self.log, re.M)

    def cuts(self) -> int:
        return len(re.findall(r"^\S+ +cut a job: ", self.log, re.M))

    def report(self):
        yield (f"{'FAIL' if self.status else 'ok'} seed {self.seed}: {len(self.played())} events, {self.cuts()} cut a job; "
               f"{self.hosts} hosts, "
               f"links={self.links}, {self.suite}, {self.timers} timers, {self.fencing}, {self.naming}")
        if self.status:
            yield from re.findall(r"^\S+ event .*|^.*FAIL: .*", self.log, re.M) or self.log.splitlines()[-5:]
            yield f"logs: {self.folder}"
            yield f"replay: SUITE={self.suite} {sys.argv[0]} --rigs 1 {' '.join(self.arguments())}"


def passed_cuts(rigs: list[Rig]) -> int:
    return sum(rig.cuts() for rig in rigs if rig.status == 0)


def print_totals(rigs, seconds):
    kinds, clusters = Counter(), Counter()
    for rig in rigs:
        if rig.status == 0:
            kinds.update(rig.played())
            for trait in (rig.suite, f"{rig.hosts} hosts", f"{rig.timers} timers", rig.fencing, rig.naming):
                clusters[trait] += rig.events
    for counts in filter(None, (kinds, clusters)):
        print(", ".join(f"{name}: {count}" for name, count in sorted(counts.items())))
    print("did not pass even once:", ", ".join(name for name in NAMES if name not in kinds) or "none")
    cpu = sum(int(found) for rig in rigs for found in re.findall(r"after (\d+) CPU-seconds", rig.log))
    print(f"{kinds.total()} events passed, of which {passed_cuts(rigs)} cut a job; "
          f"{sum(rig.status != 0 for rig in rigs)} of {len(rigs)} seeds failed; {seconds:.0f} s, {cpu} CPU-seconds")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--events", type=int, default=300, help="in all rigs together")
    parser.add_argument("--rigs", type=int, default=12)
    parser.add_argument("--at-once", type=int, metavar="RIGS", help="for a slow machine; by default all")
    parser.add_argument("--seed", type=int, default=1, help="of the first rig; the others count on")
    parser.add_argument("--only", nargs="+", choices=NAMES, metavar="EVENT", help="functions of events.py, halfdead.py, survivor.py, badtime.py and cuts.py")
    parser.add_argument("--skip", nargs="+", choices=NAMES, metavar="EVENT")
    parser.add_argument("--min-cuts", type=int, default=0, metavar="EVENTS", help="fail unless so many cut a job")
    parser.add_argument("--night", action="store_true", help="all rounds are at night, and only the last has an audit")
    parser.add_argument("--logs", type=Path, default=BUILD / "storm", help="gets a folder for each seed")
    options = parser.parse_args()

    rigs = [Rig(options.seed + i, options) for i in range(options.rigs)]
    for _ in range(options.events):
        min(rigs, key=lambda rig: rig.events / rig.pace).events += 1
    began = time.monotonic()
    with ThreadPoolExecutor(options.at_once or len(rigs)) as pool:
        list(pool.map(Rig.run, rigs))
    print_totals(rigs, time.monotonic() - began)
    if too_few := passed_cuts(rigs) < options.min_cuts:
        print(f"FAIL: fewer than {options.min_cuts} events cut a job")
    return int(too_few or any(rig.status for rig in rigs))


if __name__ == "__main__":
    sys.exit(main())
