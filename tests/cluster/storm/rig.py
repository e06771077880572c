"""The rig as the storm sees it. tests/cluster/lib/common.sh describes the files."""
import errno
import os
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter, namedtuple
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "lib"))  # for the rules that the life test shares

R = Path("/run/rig")
CALL = Path(__file__).resolve().parent.parent / "bin/call"
LINKS = range(int(os.environ.get("links", 2)))
HAS_BMCS = os.environ.get("bmcs") != "no"
HAS_DNS = os.environ.get("naming") == "names"

Domain = namedtuple("Domain", "host boot id name state uuid")
Result = namedtuple("Result", "ok output")


class Violation(Exception):
    """xendeck has broken a promise."""


def require(condition, complaint):
    if not condition:
        raise Violation(complaint)


def say(text):
    print(f"{time.strftime('%T')} {text}\n", end="")


def wait_for(seconds, condition, pause=1):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(pause)
    return True


def read(path):
    try:
        return path.read_text()
    except OSError as error:
        if error.errno not in (errno.ENOENT, errno.ENODEV):  # the latter from a cgroup that has just gone
            raise
        return ""


def move_all(source, target):
    for path in list(source.iterdir()):
        path.rename(target / path.name)


def call(*words):
    done = subprocess.run([CALL, *map(str, words)], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace")
    return Result(done.returncode == 0, done.stdout.strip())


def deck(*words, machine="laptop", quiet=False):
    result = call("on", machine, "timeout", "-k", 5, 240, "xendeck", *words)
    if not quiet:
        outcome = "ok" if result.ok else "failed\n" + result.output
        say(f"  {machine}: xendeck {' '.join(map(str, words))}: {outcome}".replace("\n", "\n\t\t"))
    return result


class Host:
    def __init__(self, name):
        self.name = name
        self.folder = R / name
        self.xen = R / "xen" / name
        self.cgroup = Path(os.environ["RIG_CGROUP"], name)
        self.faults = Counter()
        self.ending_boot = None  # the last one that was told to shut down
        self.lock = threading.RLock()

    def __str__(self):
        return self.name

    def is_on(self):
        return (self.folder / "on").exists()

    def boot(self):
        """Identifies the present boot; empty if the host is down."""
        return read(self.folder / "pid") if self.is_on() else ""

    def is_connected(self):
        return bool(self.boot()) and not self.faults["link 0"]

    def takes_logins(self):
        return self.is_connected() and self.runs("ssh") and self.boot() != self.ending_boot

    def has_bmc(self):
        return HAS_BMCS and not self.faults["bmc"]

    def run(self, script):
        return call("on", self, "timeout", "-k", 5, 60, "sh", "-c", script)

    def runs(self, service):
        return "populated 1" in read(self.cgroup / f"system.slice/{service}.service/cgroup.events")

    def has_guard(self):
        return self.runs("xendeck-ha-guard")

    def domains(self):
        boot = self.boot()
        for domid in filter(str.isdigit, os.listdir(self.xen / "doms")):
            fields = read(self.xen / "doms" / domid).split()
            if boot and fields:
                yield Domain(self, boot, domid, fields[0], fields[3], fields[4])

    def power_on(self):
        with self.lock:
            if not self.faults["power"] and not (self.folder / "running").exists():
                call("power_on", self)

    def set_frozen(self, frozen):
        (self.cgroup / "cgroup.freeze").write_text(str(int(frozen)))

    @contextmanager
    def fault(self, name, begin, end):
        """Faults of one name may overlap. The last one ends it."""
        with self.lock:
            self.faults[name] += 1
            if self.faults[name] == 1:
                begin()
        yield
        with self.lock:
            self.faults[name] -= 1
            if self.faults[name] == 0:
                end()

    def without_power(self):
        return self.fault("power", lambda: call("power_off", self), self.power_on)

    def without_link(self, link):
        return self.fault(f"link {link}", lambda: call("link_cable", link, "down", self),
                          lambda: call("link_cable", link, "up", self))

    def without_bmc(self):
        mark = self.folder / "bmc-dead"
        return self.fault("bmc", mark.touch, mark.unlink)

    def without_memory(self):
        hook = self.xen / "xl.info"  # -N gets past it

        def begin():
            draft = hook.with_suffix(".new")
            draft.write_text('#!/bin/sh\nxl -N info "$@" | sed "/^free_memory/s/:.*/: 0/"\n')
            draft.chmod(0o755)
            draft.rename(hook)

        return self.fault("memory", begin, hook.unlink)

    @contextmanager
    def without_pool(self, state, keeps_data):
        """It is "missing" or "failed". Only a host that is down may lose its volumes, or get them back."""
        mark, volumes, shelf = self.xen / f"pool-{state}", self.folder / "vg0", Path(tempfile.mkdtemp(dir=self.folder))
        mark.touch()
        if state == "missing":
            move_all(volumes, shelf)
        else:
            self.run("mount -t tmpfs none /sys/module && mkdir /sys/module/dm_thin_pool")  # so health.sh asks dmsetup
        yield
        if keeps_data:
            move_all(shelf, volumes)
        else:
            move_all(volumes, shelf)
        mark.unlink()

    def without_space(self):
        filler = self.folder / "disk/filler"
        return self.fault("space", lambda: call("cp", "--sparse=never", "/dev/zero", filler), filler.unlink)
