#!/usr/bin/env python3
"""A seeded random walk over the life of VMs: share/doc/internals/life-test.md."""
import argparse
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
import traceback
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

sys.dont_write_bytecode = True

import advice
import audit
import disaster
import dryruns
import effects
import invariants
import mirrors
import oldguests
import operations
import prelude
import rewinds
import year
from mirrorworld import MirrorWorld
from oldworld import OldWorld
from truth import Truth, Violation, require
from world import World

ADVICE_DEPTH = 3
FAILED, REFUSED, RESULT_UNKNOWN = 1, (2, 4, 5), 7
READ_ONLY = ("outlook", "alarms", "doctor", "protection")


class Walk:
    def __init__(self, world, seed, options):
        self.world = world
        self.truth = Truth(world)
        self.random = random.Random(seed)
        self.verbose = options.verbose
        self.tolerated = options.tolerate
        self.has_last_act = options.last_act
        self.operations = prelude.OPERATIONS if options.last_act else operations.OPERATIONS
        self.brought_back = Counter()  # by what protection had said
        self.audit_every = options.audit_every
        self.audited = Counter()
        self.log = []
        self.idle = set()  # the lines of the log whose commands changed nothing
        self.last = None

    def note(self, text):
        self.log.append(f"# {text}")
        if self.verbose:
            print(self.log[-1], flush=True)

    def story(self):
        """The log without the older commands that changed nothing."""
        recent = len(self.log) - 5
        return [line for index, line in enumerate(self.log) if index >= recent or index not in self.idle]

    def xendeck(self, *args):
        """Runs a command, tells the oracle, and checks the invariants."""
        began = time.monotonic()
        # The walk wants to see what xendomains does with the links that are left.
        starts = args[0] in ("start", "restore", "rewind") or "--start" in args
        accepted = ["--second-copy"] * (starts or args[0] in ("failover", "protect", "replicate"))
        result = self.last = self.world.xendeck([*args, *accepted])
        self.log.append("xendeck " + " ".join(args) + ("" if result.ok else f"  # exit {result.status}"))
        if self.verbose:
            print(f"{self.log[-1]}  # {time.monotonic() - began:.1f} s\n{indent(result.output)}", flush=True)
        if result.status == FAILED:
            self.log[-1] += "".join(re.findall(r"^xendeck(: (?!Warning).*)", result.output, re.MULTILINE)[:1])
        if args[0] in READ_ONLY or "--dry-run" in args or result.status in REFUSED:
            self.idle.add(len(self.log) - 1)
        # A broken round is no excuse: nothing may have to wait for its repair.
        if args[0] != "replicate" and (result.broken or result.status == RESULT_UNKNOWN):
            self.truth.broken.add(self.world.journal)
        invariants.ends_properly(result)
        effects.apply(self.truth, result)
        invariants.after_step(self.truth, result)
        dryruns.check(self, result)
        return result

    def follow_advice(self, result, depth=ADVICE_DEPTH):
        """Runs the first command that it recommends, which must work if all hosts are up.

        That command may ask for another one first. Returns whether there was any advice.
        """
        result.output = re.sub(r"(replica choose (\w+) --on) HOST",
                               lambda found: f"{found[1]} {self.truth.named(found[2]).home.name}", result.output)
        commands = advice.commands_in(result)
        if not commands or depth == 0:
            return False
        self.note("as recommended:")
        answer = self.xendeck(*commands[0], "--yes")
        has_other_advice = not answer.ok and advice.commands_in(answer)[:1] != commands[:1]
        if has_other_advice and self.follow_advice(answer, depth - 1):
            return True
        require(answer.ok or self.world.dead_hosts(),
                f"the recommended command fails. The advice was:\n{indent(result.output)}")
        return True

    def insist(self, *args):
        """Every state has a way out: the command works, at the latest after its own advice."""
        for _ in range(ADVICE_DEPTH + 1):
            result = self.xendeck(*args)
            # Unlike LVs, the mocks' volumes have no identity that tells two of one path apart.
            if args[0] == "start" and re.search(r"/dev/vg0/\S+, which .* is in use by", result.output):
                result = self.xendeck(*args, "--confirm-down", args[1])
            if re.search(r"is (still )?locked", result.output):
                continue  # it has taken over the job of a xendeck that was killed
            if result.ok or not self.follow_advice(result):
                break
            if self.last.ok and self.last.args[:2] == list(args[:2]):
                return  # the advice was this command with other options
        require(result.ok, f"there is no way out: 'xendeck {' '.join(args)}' fails")

    def repair(self):
        """A job is open in the journal that began it."""
        usual = self.world.journal
        for journal in sorted(self.truth.broken - {"lost"} | {usual}):
            self.world.journal = journal
            self.note(f"with the {journal} journal:")
            if self.xendeck("volume", "repair", "--yes").ok and not self.world.dead_hosts():
                self.truth.broken.discard(journal)
        self.world.journal = usual

    def guests_write(self):
        for domain in self.world.domains():
            if domain.state == "-b----" and self.random.random() < 0.7:
                self.truth.write(domain)

    def step(self):
        """Rows that find nothing to do are no step."""
        lines = len(self.log)
        while len(self.log) == lines:
            weights = [weight for weight, _, _ in self.operations]
            _, suits, act = self.random.choices(self.operations, weights)[0]
            vms = [None] if suits is None else [vm for vm in self.truth.vms if suits(self, vm)]
            if vms:
                self.last = None
                act(self, self.random.choice(vms))
        wants_advice = self.random.random() < 0.5
        if wants_advice and self.last is not None and not self.last.ok:
            self.follow_advice(self.last)
        self.guests_write()

    def audit(self):
        """Before a last act, a remedy would close the gaps that it is about."""
        views = audit.compare_views(self)
        if not self.has_last_act:
            audit.try_remedy(self, views)

    def heal(self):
        self.note("the end: everything is healed")
        for host in self.world.dead_hosts():
            operations.boot(self, host)
        operations.stop_strays(self, None)
        self.world.clock = 0
        if self.truth.broken:
            self.repair()
        for vm in self.truth.vms:  # one that was deleted while its host was down; an alarm asks for this
            if vm.deleted and self.truth.definitions(vm, self.world.hosts):
                require(f"xendeck delete {vm.name}" in self.xendeck("alarms").output, f"the deleted {vm.name} is back")
                self.insist("delete", vm.name, "--yes")
        for vm in self.truth.living():
            if self.truth.domain(vm) is None:
                self.insist("start", vm.name, "--lose-unwritten", "--keep-identity", "--yes")
                require(self.truth.domain(vm) is not None, f"start succeeded, but {vm.name} does not run")
            self.insist(*operations.backup_words(vm), "--dry-run")

    def clean_up(self):
        for vm in self.truth.living():
            if self.truth.copies(vm):
                self.insist("kill", vm.name, "--yes")
            self.insist("delete", vm.name, "--yes")
        for name in sorted({vm.name for vm in self.truth.vms}):
            if self.truth.named(name) is not None:
                self.insist("purge", name, "--yes")
            else:
                self.xendeck("purge", name, "--yes")  # for the hosts that were down the first time
        # Its first commands may only set volumes aside. It offers "replica choose" beside a purge.
        for _ in range(2):
            for args in advice.commands_in(self.xendeck("doctor")):
                if args[:2] != ["replica", "choose"]:
                    self.insist(*args, "--yes")
        self.last = None
        invariants.nothing_is_left(self.world)

    def finish(self):
        if self.has_last_act:
            disaster.last_act(self)
            for host in self.world.dead_hosts():
                disaster.reinstall(self, host)
            operations.reboot_hosts(self)
        else:
            self.heal()
            operations.reboot_hosts(self)
            self.clean_up()

    def begin(self):
        if self.has_last_act:
            prelude.begin(self)
        else:
            require(operations.create(self, shared=False).ok, "the first VM cannot be created")

    def phases(self, steps):
        for left in reversed(range(steps)):
            yield self.step
            if left % self.audit_every == 0:
                yield self.audit
        yield self.finish

    def run(self, steps):
        self.begin()
        for phase in self.phases(steps):
            try:
                phase()
            except Violation as violation:
                if not self.tolerated or not re.search(self.tolerated, str(violation)):
                    raise
                self.note(f"tolerated: {str(violation).splitlines()[0]}")


class OldWalk(Walk):
    def __init__(self, world, seed, options):
        super().__init__(world, seed, options)
        self.operations = oldguests.OPERATIONS
        self.places = oldguests.places_of(seed)

    def begin(self):
        oldguests.begin(self, self.places)

    def heal(self):
        super().heal()
        oldguests.follow_alarms_about_links(self)


class MirrorWalk(Walk):
    def __init__(self, world, seed, options):
        super().__init__(world, seed, options)
        self.operations = mirrors.OPERATIONS

    def xendeck(self, *args):
        result = super().xendeck(*args)
        mirrors.after_command(self.truth)
        return result

    def begin(self):
        super().begin()
        mirrors.begin(self)

    def step(self):
        super().step()
        mirrors.thaw(self)

    def finish(self):
        self.heal()
        mirrors.end(self)
        operations.reboot_hosts(self)
        self.clean_up()
        mirrors.nothing_is_left(self.world)


def kind_options(options):
    return ["--last-act"] * options.last_act + ["--mirror"] * options.mirror + ["--year"] * options.year \
        + ["--rewind"] * options.rewind + ["--audit-every", str(options.audit_every)]


def indent(text):
    return "\n".join("    " + line for line in text.splitlines())


def describe_returns(counts):
    return f"VMs brought back: {counts['protected']} protected, {counts['backed up']} only backed up"


def count_returns(reports):
    counts = Counter()
    for protected, backed_up in re.findall(r"brought back: (\d+) protected, (\d+) only", reports):
        counts.update({"protected": int(protected), "backed up": int(backed_up)})
    return counts


def walk_here(options):
    """One seed, inside its namespaces."""
    seed = options.seeds[0]
    for folder in (options.inside, "/run"):
        subprocess.run(["mount", "-t", "tmpfs", "none", folder], check=True)
    os.mkdir("/run/lock")
    hosts = 2 if options.mirror or (options.last_act and seed % 5 != 0) else 3
    walk_class, world_class = (MirrorWalk, MirrorWorld) if options.mirror else (Walk, World)
    if oldguests.places_of(seed) and not options.mirror and not options.last_act:
        walk_class, world_class = OldWalk, OldWorld
    if options.year:
        walk_class, world_class, hosts = year.YearWalk, year.world_of(seed), year.hosts_of(seed)
    if options.rewind:
        walk_class, world_class, hosts = rewinds.RewindWalk, World, 2
    walk = walk_class(world_class(options.inside, options.program, same_group=seed % 2 == 1, hosts=hosts), seed, options)
    try:
        walk.run(options.steps)
    except Exception as error:
        reason = str(error) if isinstance(error, Violation) else traceback.format_exc()
        report = [f"FAILED seed {seed}: {reason}", indent("\n".join(walk.story()))]
        if walk.last is not None:
            report += ["  The last output:", indent(walk.last.output)]
        report.append(f"  Replay: LIFE_SEED={seed} LIFE_STEPS={options.steps} tests/life/walk.py "
                      + " ".join(["--verbose", *kind_options(options)]))
        print("\n".join(report).replace(options.inside + "/", ""))
        return FAILED
    commands = sum(not line.startswith("#") for line in walk.log)
    print(f"ok seed {seed}: {options.steps} steps, {commands} commands; audited "
          + ", ".join(f"{count} {what}" for what, count in walk.audited.items())
          + (f"; {describe_returns(walk.brought_back)}" if options.last_act else ""))
    for line in dict.fromkeys(walk.log):
        if line.startswith("# tolerated"):
            print(indent(line))
    return 0


def walk_apart(options, seed):
    """Whatever the walk mounts or starts ends with its namespaces. sh reaps the orphans."""
    as_root = [] if os.getuid() == 0 else ["--map-root-user"]
    with tempfile.TemporaryDirectory(prefix="life-") as top:
        command = ["unshare", *as_root, "--mount", "--pid", "--fork", "--kill-child", "--mount-proc",
                   "sh", "-c", '"$@"; exit', "life", sys.executable, __file__, "--inside", top,
                   "--program", options.program, "--steps", str(options.steps), "--seeds", str(seed),
                   "--tolerate", options.tolerate, *kind_options(options)]
        if options.verbose:
            return subprocess.run(command + ["--verbose"])
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    print(done.stdout, end="", flush=True)
    return done


def seed_list(text):
    seeds = []
    for item in text.split(","):
        first, _, last = item.partition("-")
        seeds += range(int(first), int(last or first) + 1)
    return seeds


def main():
    build = os.environ.get("XENDECK_BUILD", "build")
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=seed_list, default=os.environ.get("LIFE_SEED", "1"),
                        help="such as 7 or 1-30,45; default: $LIFE_SEED")
    parser.add_argument("--steps", type=int, default=os.environ.get("LIFE_STEPS"),
                        help="of each seed; default: $LIFE_STEPS, or 50, or 4 before a last act, or 7 in a year")
    kind = parser.add_mutually_exclusive_group()
    kind.add_argument("--mirror", action="store_true", help="two hosts with mirrored VMs")
    kind.add_argument("--last-act", action="store_true", help="a short walk that ends in a disaster")
    kind.add_argument("--year", action="store_true", help="guard and its mails through a year of decay")
    kind.add_argument("--rewind", action="store_true", help="each point of a VM's timeline, byte for byte")
    parser.add_argument("--audit-every", type=int, default=10, metavar="STEPS", help="compare the views and try a remedy")
    parser.add_argument("--jobs", type=int, default=2 * os.cpu_count(), help="seeds side by side")
    parser.add_argument("--program", type=os.path.abspath, default=f"{build}/xendeck")
    parser.add_argument("--tolerate", default="", metavar="REGEX", help="walk on after such a failure")
    parser.add_argument("--verbose", action="store_true", help="print every command with its output")
    parser.add_argument("--inside", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.steps is None:
        options.steps = 4 if options.last_act else year.STEPS if options.year else 50
    if options.inside:
        return walk_here(options)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the directories are removed
    with ThreadPoolExecutor(1 if options.verbose else options.jobs) as pool:
        runs = list(pool.map(lambda seed: walk_apart(options, seed), options.seeds))
    failed = [str(seed) for seed, run in zip(options.seeds, runs) if run.returncode != 0]
    if failed:
        print(f"{len(failed)} of {len(runs)} seeds failed: {','.join(failed)}")
    if options.last_act and not options.verbose:
        counts = count_returns("".join(run.stdout for run in runs))
        print(f"In all, {describe_returns(counts)}")
        if not counts["protected"]:
            print("FAILED: no protected VM was brought back; choose more seeds")
            return FAILED
    return FAILED if failed else 0


if __name__ == "__main__":
    sys.exit(main())
