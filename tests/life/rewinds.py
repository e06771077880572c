"""A walk through one VM's past: each point of its timeline must come back byte for byte.

The oracle is the bytes of the VM's disks when a point was made. Which points exist, and when, is read from `rewind`.
"""
import json
import random
import re
import subprocess
import time
from argparse import Namespace
from collections import Counter
from pathlib import Path
from typing import Any

from invariants import ends_properly
from truth import require, require_safe
from world import Domain, Host, Result, World

VM, COPY = "db", "db-copy"
MIB = 1 << 20

State = dict[str, bytes]  # by vdev
Point = dict[str, Any]  # a row of rewind --json


def key_of(point: Point) -> tuple[str, int]:
    """The labels of set-aside disks are used again."""
    return point["point"], point["date_ms"]


def differences(found: State, wanted: State) -> str:
    def describe(vdev: str) -> str:
        a, b = found.get(vdev, b""), wanted.get(vdev, b"")
        first = next((at for at in range(0, max(len(a), len(b)), 512) if a[at:at + 512] != b[at:at + 512]))
        return f"{vdev} has {len(a)} bytes for {len(b)}, and differs from byte {first}"
    return "; ".join(describe(vdev) for vdev in sorted({*found, *wanted}) if found.get(vdev) != wanted.get(vdev))


class RewindWalk:
    def __init__(self, world: World, seed: int, options: Namespace) -> None:
        self.world = world
        self.random = random.Random(seed)
        self.verbose: bool = options.verbose
        self.log: list[str] = []
        self.last: Result | None = None
        self.audited: Counter[str] = Counter()
        self.points: list[Point] = []
        self.states: dict[tuple[str, int], State] = {}
        self.backups: set[str] = set()
        self.replica: State | None = None
        self.before: State | None = None  # what an undo must return to

    def note(self, line: str) -> None:
        self.log.append(line)
        if self.verbose:
            print(line, flush=True)

    def story(self) -> list[str]:
        return self.log

    def xendeck(self, *args: str) -> Result:
        self.note("xendeck " + " ".join(args))
        result = self.last = self.world.xendeck(args)
        if self.verbose:
            print(result.output, flush=True)
        ends_properly(result)
        require(result.ok, f"it exits with {result.status}")
        return result

    # --- What the mocks have ---

    def domain(self, name: str = VM) -> Domain:
        found = [domain for domain in self.world.domains() if domain.name == name]
        require_safe(len(found) <= 1, f"{name} runs twice")
        require(found, f"{name} does not run")
        return found[0]

    def state(self, name: str = VM) -> State:
        return {vdev: volume.read_bytes() for vdev, volume in self.domain(name).disks.items()}

    def expect(self, wanted: State, name: str = VM) -> None:
        found = self.state(name)
        require_safe(found == wanted, differences(found, wanted))

    def other_host(self) -> Host:
        return next(host for host in self.world.hosts if host is not self.domain().host)

    def learn(self, kind: str, state: State) -> None:
        """The timeline must have gained one point of that kind, and lost no backup."""
        self.points = [json.loads(line) for line in self.xendeck("rewind", VM, "--json").output.splitlines()]
        new = [point for point in self.points if key_of(point) not in self.states]
        require([point["kind"] for point in new] == [kind], f"expected one new point, a {kind}, but got {new}")
        self.states[key_of(new[0])] = state
        require(self.backups <= {point["point"] for point in self.points}, "a backup has left the timeline")

    # --- The guest ---

    def stretch(self) -> tuple[Path, int, int]:
        """Half of them lie across the border of two segments."""
        vdev, volume = self.random.choice(sorted(self.domain().disks.items()))
        size = volume.stat().st_size
        length = self.random.choice((512, 4096, 70 << 10, MIB))
        at = self.random.choice((self.random.randrange(0, size, 512),
                                 self.random.randrange(0, size + 1, MIB) - length // 2))
        at = min(max(at, 0), size - length)
        self.note(f"# {vdev} changes {length} bytes at {at}")
        return volume, at, length

    def write(self) -> None:
        volume, at, length = self.stretch()
        with open(volume, "r+b") as file:
            file.seek(at)
            file.write(self.random.randbytes(length))

    def trim(self) -> None:
        volume, at, length = self.stretch()
        if self.random.random() < 0.3:
            at, length = 0, volume.stat().st_size
        self.note(f"# by a trim of {length} bytes at {at}")
        subprocess.run(["fallocate", "--punch-hole", "--offset", str(at), "--length", str(length), volume], check=True)

    # --- The operator ---

    def grow(self) -> None:
        vdev = self.random.choice(sorted(self.domain().disks))
        self.xendeck("set", VM, "--grow-disk", f"{vdev}=+4M", "--yes")

    def back_up(self) -> None:
        self.backups |= set(re.findall(r"backup (\w+) of", self.xendeck("backup", "create", VM).output))
        self.learn("backup", self.state())

    def snapshot(self) -> None:
        self.xendeck("snapshot", VM, f"s{len(self.log)}", "--yes")
        self.learn("snapshot", self.state())

    def go_back(self, wanted: State, *options: str) -> None:
        present = self.state()
        self.xendeck("rewind", VM, *options, "--yes")
        self.expect(wanted)
        self.before = present
        if self.replica is not None:
            self.replica = wanted  # by the round at its end
        self.learn("set-aside", present)

    def rewind_to(self, point: Point, is_full: bool) -> None:
        is_full = is_full and point["kind"] == "backup"
        self.go_back(self.states[key_of(point)], "--to", point["point"], *["--full"] * is_full)
        self.audited[f"{point['kind']} points" + " with --full" * is_full] += 1

    def usable(self) -> list[Point]:
        return [point for point in self.points if point["is_usable"]]

    def rewind(self) -> None:
        self.rewind_to(self.random.choice(self.usable()), self.random.random() < 0.3)

    def rewind_by_time(self) -> None:
        points = [point for point in self.usable() if "failover" not in point.get("marks", "")]
        second = min(self.random.choice(points)["date_ms"] // 1000 + self.random.randint(0, 1), int(time.time()) - 1)
        earlier = [point for point in points if point["date_ms"] // 1000 <= second]
        if earlier:
            typed = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(second))
            self.go_back(self.states[key_of(earlier[-1])], "--to", typed)
            self.audited["times"] += 1

    def undo(self) -> None:
        if self.before is not None:
            self.go_back(self.before, "--undo")
            self.audited["undos"] += 1

    def copy(self) -> None:
        point = self.random.choice([point for point in self.usable() if point["kind"] == "backup"])
        present = self.state()
        self.xendeck("rewind", VM, "--to", point["point"], "--as", COPY, "--isolated", "--yes")
        self.expect(self.states[key_of(point)], COPY)
        self.expect(present)
        copies = [found for found in self.domain(COPY).host.definitions().values() if found["name"] == COPY]
        require_safe(copies and not any(found["nics"] for found in copies), "the isolated copy has a NIC")
        for command in ("kill", "delete", "purge"):
            self.xendeck(command, COPY, "--yes")
        self.audited["copies"] += 1

    def replicate(self) -> None:
        self.xendeck("replicate", VM, "--to", self.other_host().name)
        self.replica = self.state()

    def fail_over(self) -> None:
        """The host returns at once, and the next round sets its disks aside."""
        if self.replica is None:
            self.replicate()
        self.write()
        host, lost = self.domain().host, self.state()
        self.note(f"# {host.name} loses power")
        host.power_off()
        self.xendeck("failover", host.name, "--confirm-down", host.name, "--yes")
        self.expect(self.replica)
        host.boot()
        self.replicate()
        self.learn("set-aside", lost)
        self.audited["failovers"] += 1

    # --- The walk ---

    def begin(self) -> None:
        host = self.world.hosts[0]
        self.xendeck("create", VM, "--image", str(self.world.top / "empty.img"), "--setup", "none", "--type", "hvm",
                     "--memory", "128M", "--disk", "12M,4M", "--on", host.name, "--pool", f"{host.group}/pool",
                     "--keep-identity", "--yes")
        for act in (self.write, self.write, self.back_up, self.write, self.trim, self.back_up):
            act()

    def finish(self) -> None:
        """A point that was used may leave the timeline, or come back to it."""
        visited: set[tuple[str, int]] = set()
        due = set(self.states)
        while left := [point for point in self.usable() if key_of(point) in due - visited]:
            visited.add(key_of(left[-1]))
            self.rewind_to(left[-1], False)
            if left[-1]["kind"] == "backup":
                self.rewind_to(left[-1], True)
        self.write()
        self.replicate()
        self.undo()
        self.fail_over()  # which must not bring the rejected data back

    def run(self, steps: int) -> None:
        weights = {self.trim: 2, self.grow: 1, self.back_up: 4, self.snapshot: 2, self.rewind: 4, self.copy: 1,
                   self.rewind_by_time: 2, self.undo: 3, self.replicate: 2, self.fail_over: 1}
        self.begin()
        for _ in range(steps):
            for _ in range(self.random.randint(0, 3)):
                self.write()
            self.random.choices(list(weights), list(weights.values()))[0]()
        self.finish()
