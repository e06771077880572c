#!/usr/bin/env python3
"""Random commands in the sandbox, held to the life test's invariants: share/doc/internals/life-test.md.

Nothing breaks in the sandbox but a host's power. So a job that fails there shows that the simulator
has drifted from the real steps, for which the planners were written.

    sandbox.py FIRST-SEED LAST-SEED STEPS
"""
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter, namedtuple
from pathlib import Path
from types import SimpleNamespace

import audit
import invariants
from truth import Violation, require, require_safe
from world import Result

HOSTS = ("adler", "falke")
NAMES = ("shop", "wiki", "db1", "db2", "web1", "mail")
GOES_BACK = "rewind|restore|roll back|undo"
Vm = namedtuple("Vm", "name host state")


def parse(result):
    return [json.loads(line) for line in result.output.splitlines() if line.startswith("{")]


class Sandbox:
    hosts = [SimpleNamespace(name=name) for name in HOSTS]

    def __init__(self, top):
        (Path(top) / ".ssh").mkdir()
        (Path(top) / ".ssh/id_ed25519.pub").write_text("ssh-ed25519 AAAA walker\n")
        self.program = Path(os.environ.get("XENDECK_BUILD", "build")).resolve() / "xendeck"
        self.env = {**os.environ, "HOME": top, "XDG_STATE_HOME": f"{top}/state", "XDG_CONFIG_HOME": f"{top}/none"}
        self.demo_s = 4085301600

    def pass_time(self):
        """A command's idle time passes faster than the clock, and the next one must begin after it."""
        self.demo_s += 100

    def xendeck(self, args):
        env = {**self.env, "XENDECK_CLOCK": f"{self.env.get('XENDECK_CLOCK', '')} speed=200 demo={self.demo_s}"}
        done = subprocess.run([self.program, "--demo=sandbox", *args], env=env, text=True, timeout=300,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        result = Result(list(args), done.returncode, done.stdout, False)
        invariants.ends_properly(result)
        return result

    def rows(self, *args):
        return parse(self.xendeck([*args, "--format", "json"]))


class Walk:
    def __init__(self, seed, top):
        self.random = random.Random(seed)
        self.world = Sandbox(top)
        self.truth = SimpleNamespace(vms=[])  # for audit: every VM that has had a name
        self.audited = Counter()
        self.log = []
        self.jobs = set()
        self.deleted = []
        self.look()

    def look(self):
        self.vms = [Vm(row["name"], row["host"], row["state"]) for row in self.world.rows("list")]
        self.truth.vms += [vm for vm in self.vms if vm not in self.truth.vms]
        running = [vm.name for vm in self.vms if vm.state == "running"]
        require_safe(len(running) == len(set(running)), f"a VM runs twice: {self.vms}")

    def find(self, name):
        return next((vm for vm in self.vms if vm.name == name), None)

    def new_jobs(self):
        listed = parse(self.world.xendeck(["history", "--json"]))
        jobs = [job for job in listed if job["job"] not in self.jobs]
        self.jobs |= {job["job"] for job in jobs}
        return jobs

    def xendeck(self, line, title=""):
        """A command is refused and changes nothing, or all its jobs are done and one has that title."""
        before = self.vms
        result = self.world.xendeck([*line.split(), "--yes"])
        self.world.pass_time()
        self.log.append(result)
        jobs = self.new_jobs()
        self.look()
        require(all(step["state"] == "done" for job in jobs for step in job["steps"] if step["state"] != "skipped"),
                "a step has failed")
        if not result.ok and result.args[0] != "failover":  # which fails for a VM that it must leave down
            require(not jobs and self.vms == before, "a command that failed has changed something")
        titles = [job["title"] for job in jobs]
        require(not jobs or any(re.match(title, text) for text in titles), f"the history calls it {titles}")
        self.audited["done" if result.ok else "refused"] += 1
        return result

    def insist(self, line, title=""):
        require(self.xendeck(line, title).ok, "that must work")

    def disks(self, name):
        return [disk for info in self.world.rows("info", name) for disk in info.get("disks", [])]


def every_disk_exists(walk):
    volumes = [row for row in walk.world.rows("volume", "list") if "volume" in row]
    for vm in walk.vms:
        for disk in walk.disks(vm.name) if vm.state == "running" else []:
            name = disk["target"].rsplit("/", 1)[-1]
            require_safe(any(row["volume"] == name and (row["host"] == vm.host or row["pool"] == "mirror") for row in volumes),
                         f"{vm.name} runs on {vm.host} without {disk['target']}")


# --- The steps ---

def other(vm):
    return HOSTS[vm.host == HOSTS[0]]


WORDS = {
    "vm": lambda walk, vm: vm.name,
    "other": lambda walk, vm: other(vm),
    "name": lambda walk, vm: walk.random.choice([name for name in NAMES if not walk.find(name)] or ["web1"]),
    "new": lambda walk, vm: f"new{len(walk.log)}",
    "label": lambda walk, vm: walk.random.choice(("old", "older")),
    "deleted": lambda walk, vm: walk.random.choice(walk.deleted or ["none"]),
}


def command(line, title, then=""):
    """`then` is the VM's name, host and state after a success; each may be a pattern."""
    def run(walk, vm):
        values = {word: value(walk, vm) for word, value in WORDS.items()}

        def fill(text):
            return re.sub(r"\$(\w+)", lambda found: values[found[1]], text)
        result = walk.xendeck(fill(line), title)
        if result.ok and then:
            require(any(re.fullmatch(fill(then), " ".join(vm)) for vm in walk.vms), f"expected {fill(then)}, not {walk.vms}")
        return result
    return run


def is_protected(walk, vm):
    """By a current replica or a mirror."""
    return any(row["vm"] == vm.name and not row.get("failover_gap") for row in walk.world.rows("protection"))


def delete(walk, vm):
    if len(walk.vms) > 2:
        walk.xendeck(f"stop {vm.name}")
        if walk.xendeck(f"delete {vm.name}", "delete").ok:
            require(not walk.find(vm.name), "it is still there")
            walk.deleted.append(vm.name)


def must_back_up(walk, vm):
    walk.insist(f"backup create {vm.name}", "back up")


def must_replicate(walk, vm):
    if any(row["vm"] == vm.name and row["ok"] for row in walk.world.rows("replica", "list")):
        walk.insist(f"replicate {vm.name}", "replicate")


def restore_a_copy(walk, vm):
    name = WORDS["new"](walk, vm)
    if walk.xendeck(f"backup restore {vm.name} --as {name}", "restore").ok:
        walk.insist(f"replicate {name}", "replicate")


def rewind_and_undo(walk, vm):
    disks = walk.disks(vm.name)
    result = walk.xendeck(f"rewind {vm.name} --to 1s", GOES_BACK)
    every_disk_exists(walk)
    if result.ok and f"xendeck rewind {vm.name} --undo" in result.output:
        walk.insist(f"rewind {vm.name} --undo", GOES_BACK)
        require(walk.disks(vm.name) == disks, "the undo has given it other disks")


def host_dies_and_returns(walk, vm):
    if walk.random.random() < 0.7:
        walk.xendeck(f"replicate {vm.name}", "replicate")
    due = [guest.name for guest in walk.vms if (guest.host, guest.state) == (vm.host, "running") and is_protected(walk, guest)]
    walk.insist(f"fence {vm.host} off")
    walk.xendeck(f"failover {vm.host}", "fail over")
    for name in due:
        require(walk.find(name) == (name, other(vm), "running"), f"{name} was protected, but did not fail over")
    every_disk_exists(walk)
    walk.insist(f"fence {vm.host} on")
    for name in due:
        if walk.random.random() < 0.7:
            walk.xendeck(f"replicate {name}", "replicate")


STEPS = [
    (1, command("create $new -t debian12 -r 512M -f 10G --on $other", "create", "$new $other running")),
    (1, command("clone $vm $new --keep-identity --no-start", "clone", "$new .*")),
    (6, command("start $vm", "start", "$vm .* running")),
    (2, command("start $vm --on $other", "start|move", "$vm $other running")),
    (2, command("stop $vm", "shut|keep", "$vm .* (?!running).*")),
    (1, command("reboot $vm --cold", "stop and start", "$vm .* running")),
    (4, command("migrate $vm $other", "migrate", "$vm $other running")),
    (1, command("migrate $vm $other --with-disks", "migrate", "$vm $other running")),
    (2, command("move $vm --to $other", "move", "$vm $other .*")),
    (3, command("rename $vm $name", "rename", "$name .*")),
    (3, command("set $vm --add-disk 1G", "change")),
    (1, command("set $vm --remove-disk xvdb --lose-unwritten", "change")),
    (1, command("set $vm --grow-disk-by xvda=1G", "change")),
    (1, command("set $vm --add-nic xenbr0 --memory 1G", "change")),
    (2, command("snapshot $vm $label", "snapshot")),
    (2, command("rollback $vm $label --stop", "roll")),
    (1, command("snapshot delete $vm $label", "delete")),
    (1, command("backup restore $vm --stop", "restore")),
    (1, restore_a_copy),
    (1, command("backup test $vm", "test")),
    (1, command("replica test $vm", "test")),
    (2, command("replicate $vm --to $other", "replicate")),
    (1, command("replica delete $vm", "delete")),
    (1, command("protect $vm", "protect")),
    (1, command("protect $vm --mirror --shared-link", "protect|mirror")),
    (1, command("unprotect $vm --mirror", "unprotect|end the mirror")),
    (1, command("undelete $deleted", "recover", "$deleted .*")),
    (1, command("purge $deleted", "purge")),
    (1, command("purge $vm-lost", "purge")),
    (1, delete),
    (2, must_back_up),
    (3, must_replicate),
    (2, rewind_and_undo),
    (3, host_dies_and_returns),
]


def finish(walk):
    """Each VM starts. After delete and purge, no VM has a volume."""
    for vm in walk.vms:
        if vm.state != "running":
            walk.xendeck(f"start {vm.name}")
        walk.xendeck(f"stop {vm.name}")
        walk.xendeck(f"purge {vm.name}")  # an earlier namesake
        walk.insist(f"delete {vm.name}")
        walk.insist(f"purge {vm.name}")
    owned = [row for row in walk.world.rows("volume", "list") if not row.get("vm", "(").startswith("(")]
    require(not owned, f"volumes are left: {owned}")


def run(seed, steps):
    with tempfile.TemporaryDirectory() as top:
        walk = Walk(seed, top)
        walk.new_jobs()
        try:
            for left in range(steps, 0, -1):
                step = walk.random.choices([step for _, step in STEPS], [weight for weight, _ in STEPS])[0]
                step(walk, walk.random.choice(walk.vms))
                every_disk_exists(walk)
                if left % 10 == 1:
                    audit.compare_views(walk)
            finish(walk)
        except Violation as violation:
            story = "".join(f"  {result.status} {' '.join(result.args)}\n" for result in walk.log)
            print(f"FAILED: seed {seed}: {violation}\n{story}{walk.log[-1].output}")
            return False
    print(f"seed {seed}: {dict(walk.audited)}")
    return True


if __name__ == "__main__":
    first, last, count = map(int, sys.argv[1:])
    sys.exit(not all([run(seed, count) for seed in range(first, last + 1)]))
