"""scale.py BENCH_SCALE: the CPU time of every command that reads or plans, on a small and a large cluster.

The commands come from xendeck's own table. Each runs its first example, unless scale.cases has lines for it.
A run counts only if its output shows the work. The time is that of xendeck and its children, without simulated storage.

SIZES="200 2000"  VMs, in multiples of 50
CASES=REGEX       only these cases
LIMIT=60          CPU seconds for one run
RUNS=3            the figures are medians of so many runs, if the first takes 1 to 10 seconds
KEEP=FOLDER       work there, and keep the configurations and outputs
"""
import os
import re
import resource
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median
from typing import NamedTuple

PROGRAM = os.path.abspath(sys.argv[1])
SIZES = [int(size) for size in os.environ.get("SIZES", "200 2000").split()]
LIMIT_S = int(os.environ.get("LIMIT", "60"))
RUNS = int(os.environ.get("RUNS", "3"))
VMS_PER_HOST = 25
DENSE_HOSTS = 8
PAST = 4085301600  # in the future, as the journal prunes by the real clock
TURNS = 10
NAMED = ["db1", "db2", "sandbox2", "win-ad1", "test-web", "test-mail", "erp-archive"]  # by the examples
STOPPED = {"web4", "test-mail", "erp-archive"}
A_STEP = r"^(here|adler|falke|host\d+): \w|^ *1[ .] *\w"


class Case(NamedTuple):
    line: str
    proof: str
    world: str = ""
    codes: str = "0"

    def __str__(self) -> str:
        return f"{self.line} ({self.world})" if self.world else self.line


class NoMeasurement(Exception):
    pass


def find_cases() -> list[Case]:
    table = subprocess.run([PROGRAM], env={"SCALE_COMMANDS": "1"}, capture_output=True, text=True, check=True).stdout
    commands = {name: rest for name, *rest in (row.split("\t") for row in table.splitlines())}
    listed: dict[str, list[Case]] = {}
    for row in Path(__file__).with_suffix(".cases").read_text().splitlines():
        if not row or row.startswith("#"):
            continue
        line, proof, world, codes = (field.strip() for field in (row.split(" | ") + [""] * 3)[:4])
        names = [name for name in commands if f"{line} ".startswith(f"{name} ")]
        if not names:
            sys.exit(f"scale.cases: there is no command '{line}'")
        own = listed.setdefault(max(names, key=len), [])
        if not proof.startswith("skip: "):
            own.append(Case(line, proof, world, codes or "0"))
    cases = []
    for name, (kind, example) in commands.items():
        if kind == "unknown" and name not in listed:
            sys.exit(f"scale.cases needs a line for '{name}'")
        for case in listed.get(name, [Case(example, "")]):
            if kind == "plans" and "--dry-run" not in case.line:
                case = case._replace(line=f"{case.line} --dry-run")
            cases.append(case._replace(proof=case.proof or (A_STEP if kind == "plans" else "EVERY_VM")))
    print(f"{len(commands)} commands, of which scale.cases skips {sum(not own for own in listed.values())}")
    return [case for case in cases if re.search(os.environ.get("CASES", ""), str(case))]


def section(name: str, entries: list[str]) -> str:
    return f"{name} = (\n" + ",\n".join(f"  {{ {entry} }}" for entry in entries) + "\n);\n"


class Cluster:
    def __init__(self, work: Path, size: int) -> None:
        self.folder = work / str(size)
        self.vms = NAMED + [f"web{i + 1}" for i in range(size - len(NAMED))]
        (self.folder / "store").mkdir(parents=True, exist_ok=True)

    def hosts(self, world: str) -> list[str]:
        count = DENSE_HOSTS if "dense" in world else len(self.vms) // VMS_PER_HOST
        return ["adler", "falke"] + [f"host{i + 1}" for i in range(2, count)]

    def configuration(self, world: str) -> str:
        """Each VM has entries of its own, as `protect VM` and `rule set VM` write them. A fifth are in groups."""
        hosts = self.hosts(world)
        place = {vm: i * len(hosts) // len(self.vms) for i, vm in enumerate(self.vms)}
        homes = ["falke" if "astray" in world else "adler"] + hosts[1:]
        text = 'clusters = ( { name = "berlin"; on_host_down = "auto";\n' + section("hosts", [
            f'name = "{host}"; transport = "sim"; fence = ( {{ agent = "fence_dummy"; options = [ "plug={host}" ]; }} );'
            for host in hosts]) + "} );\n"
        text += f'storage = {{ backup_store = "{self.folder}/store"; }};\n'
        text += section("actions", ['type = "script"; command = "/bin/true";'])
        text += section("commands", ['name = "ssh"; command = "/bin/true";'])
        text += section("vms", [f'match = "{vm}"; priority = {at % 5 + 1};' + f' home = "{homes[at]}";' * ("uneven" not in world)
                                for vm, at in place.items()])
        if "checked" in world:
            text += section("checks", ['name = "up"; vms = [ "*" ]; type = "plugin"; command = "/bin/true";'])
        text += section("groups", [f'name = "apart-{a}"; vms = [ "{a}", "{b}" ]; keep = "apart";'
                                   for a, b in zip(self.vms[::5], self.vms[len(self.vms) // 2::5])])
        text += section("backups", [f'match = "{vm}"; every = "daily";' for vm in self.vms])
        if "shared" not in world:
            text += section("pools", ['name = "local"; type = "thin"; location = "vg0/thin";'])
            text += section("replicas", [f'match = "{vm}"; to = [ "{hosts[at]}", "{hosts[at ^ 1]}" ]; every = "15 min"; '
                                         'max_loss = "46 min";'
                                         for vm, at in place.items()])
        text += "simulator = {\n" + section("hosts", [f'name = "{host}"; memory = "{5 * len(self.vms) // len(hosts)}G"; cpus = 64;'
                                                    for host in hosts])
        text += section("vms", [
            f'name = "{vm}"; host = "{hosts[at]}"; memory = "{1 + at % 2}G"; vcpus = 2; '
            + f'load = {at % 2 * 100}; ' * ("uneven" in world) +
            f'type = "{"hvm" if vm == "win-ad1" else "pvh"}"; dormant = {vm in STOPPED or "lost" in world or "stopped" in world};'
            for vm, at in place.items()])
        if "down" in world:
            text += section("faults", ['at = "0 s"; what = "die"; host = "adler";'])
        if "paused" in world:
            text += section("faults", ['at = "0 s"; what = "pause"; vm = "web1";'])
        return text + "};\n"

    def restore_journal(self, world: str) -> None:
        """Every run begins with the journal that guard has left, unless it is the first or all is lost."""
        storage = "shared" if "shared" in world else "dense" if "dense" in world else "local"
        state, kept = self.folder / "xendeck", self.folder / f"journal-{storage}"
        is_empty = "new" in world or "lost" in world
        if not is_empty and not kept.exists():
            try:
                self.measure(Case("guard", "turns with VMS VMs", f"new {storage}"))
            except NoMeasurement as why:
                sys.exit(f"guard has left no journal: {why}")
            state.rename(kept)
        shutil.rmtree(state, ignore_errors=True)
        if not is_empty:
            shutil.copytree(kept, state)

    def shows_work(self, case: Case, output: str) -> bool:
        proof = case.proof
        words = set(re.findall(r"[\w-]+", output))
        if proof == "EVERY_VM":
            return words >= {vm for vm in self.vms if vm not in NAMED and vm not in STOPPED}
        if proof == "EVERY_HOST":
            return words >= set(self.hosts(case.world))
        return re.search(proof.replace("VMS", str(len(self.vms))), output, re.M) is not None

    def measure(self, case: Case) -> dict[str, float]:
        """Returns the seconds of the whole run and, for guard, those of its longest turn."""
        self.restore_journal(case.world)
        conf, report = self.folder / "xendeck.conf", self.folder / "report"
        conf.write_text(self.configuration(case.world))
        report.unlink(missing_ok=True)
        age_s = 25 * 3600 if "due" in case.world else 0 if "new" in case.world else 300
        env = dict(PATH=os.environ["PATH"], HOME=self.folder, XDG_STATE_HOME=self.folder, TZ="UTC", LC_ALL="C.UTF-8",
                   XENDECK_SIM_SHARED="1",
                   XENDECK_CLOCK=f"speed=50 demo={PAST + age_s}", SCALE_PAST=PAST, SCALE_TURNS=TURNS,
                   SCALE_LOST=int("lost" in case.world), SCALE_REPORT=report)
        log = self.folder / (re.sub(r"\W+", "-", str(case)) + ".out")
        with log.open("w") as out:
            process = subprocess.Popen([PROGRAM, "-c", conf, *shlex.split(case.line)], cwd=self.folder,
                                       env={name: str(value) for name, value in env.items()},
                                       stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        resource.prlimit(process.pid, resource.RLIMIT_CPU, (LIMIT_S, LIMIT_S))
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        seconds, output = usage.ru_utime + usage.ru_stime, log.read_text()
        if str(process.returncode) not in case.codes.split() or not self.shows_work(case, output):
            raise NoMeasurement(f"{len(self.vms)} VMs, exit code {process.returncode} after {seconds:.1f} s, "
                                f"expected {case.codes} and {case.proof}: {output[:200]!r}")
        simulated, turn = map(float, report.read_text().split())
        return {str(case): seconds - simulated} | ({f"{case}: its longest turn": turn} if turn else {})


def measure_all(case: Case, clusters: list[Cluster]) -> list[dict[str, float]]:
    """The sizes take turns, so that a change in the machine's load affects them alike."""
    rounds = [[cluster.measure(case) for cluster in clusters]]
    if 1 <= rounds[0][-1][str(case)] <= 10:
        rounds += [[cluster.measure(case) for cluster in clusters] for _ in range(RUNS - 1)]
    return [{name: median(run[name] for run in runs) for name in runs[0]} for runs in zip(*rounds)]


def main(work: Path) -> bool:
    """Returns whether every case was measured."""
    cases, clusters = find_cases(), [Cluster(work, size) for size in SIZES]
    allowed = 1.5 * SIZES[-1] / SIZES[0]
    failed = steep = 0
    print(*(f"{size:7}" for size in SIZES), " times")
    for case in cases:
        try:
            runs = measure_all(case, clusters)
        except NoMeasurement as why:
            print(f"FAILED {case}: {why}", flush=True)
            failed += 1
            continue
        for name in runs[0]:
            seconds = [run[name] for run in runs]
            growth = seconds[-1] / seconds[0]
            is_steep = growth > allowed and seconds[-1] >= 1
            steep += is_steep
            print(*(f"{s:7.3f}" for s in seconds), f"{growth:6.1f}  {name}{'  TOO STEEP' * is_steep}", flush=True)
    print(f"{len(cases)} cases: {failed} failed; {steep} take a second or more, and over {allowed:g} times as long")
    return len(cases) > 0 and failed == 0


with tempfile.TemporaryDirectory(prefix="xendeck-bench-") as scratch:
    sys.exit(not main(Path(os.environ.get("KEEP", scratch)).resolve()))
