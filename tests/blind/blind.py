"""The blind test: blind.py XENDECK SCRATCH FOLDER...

It runs each reporting command on a healthy cluster, and records the programs and the
folders below FOLDER... that it uses. Then each of those fails, hangs or is closed in turn,
and the admin machine's folders also go stale. The command must end, and either answer as
before or say what it could not check.

Each thing of PROMISED vanishes too. No command may then vouch for it as before, or drop it without a word.

BLIND_CASES is a regular expression for the cases to run, such as "health: fail beta dmsetup".
Without it, all cases run.
"""
import concurrent.futures
import contextlib
import ctypes
import fcntl
import glob
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import NamedTuple

XENDECK, SCRATCH, ROOTS = sys.argv[1], Path(sys.argv[2]), sys.argv[3:]
REPORTS = ["status", "health", "protection", "doctor", "outlook", "alarms", "list", "rules"]
PLACES = ("beta", "here")  # where programs fail; alpha stays healthy
LIFELINES = ("here ssh", "beta sh", "beta xl list")  # without these, no healthy answer has a good reason
LIMIT_S = 420  # doctor waits 40 s for a report, and up to 320 s for the storage listing
HOST_LIMIT_S = 11  # the hosts' own limits pass in real time
# Overload would add time-outs, which pass for admissions. So only runs that are stuck may be many.
WORKING = threading.Semaphore(2)
OVERLOAD = re.compile(r"(unreachable|from|yet): alpha|on alpha gave no answer|alpha (has not sent|is not connected)")
ADMISSION = re.compile(
    r"unknown|cannot|could not|not listed|not available|no (current )?(report|listing|answer)|unreachable"
    r"|does not (report|answer)|has not (reported|answered|sent)|not checked|is known to|fail(s|ed)|error|denied"
    r"|did not answer|incomplete|not connected|did not finish|still waiting|timed out|missing|vanished", re.I)
VOLATILE = re.compile(r"\b\d+(\.\d+)? ?(ms|s|m|min|h|%|[KMGT](iB)?)(?![a-z])\d*[ms]?|\d\d:\d\d(:\d\d)?|just now")
# What must not vanish unnoticed: its paths, relative to SCRATCH, and the lines that vouch for it.
PROMISED = {
    "replica": ("/dev/alpha/replica.*", r"^c db .* ok$|^db yes"),
    "store": ("admin/store", r"^ok backups|^c dns NZ "),
    "templates": ("admin/images", r"^base "),
    "template-disk": ("admin/images/templates/base/disk.raw", r"^base "),
}
MUST_NOTICE = {("doctor", "store"), ("doctor", "templates")}  # though no line of theirs vouches for it
# Without these capabilities, a closed folder is closed to root too.
AS_OWNER = [shutil.which("setpriv"), *(f"--{s}=-dac_override,-dac_read_search" for s in ("inh-caps", "bounding-set"))]


class Case(NamedTuple):
    command: str
    how: str = "healthy"  # or fail, hang, or one of DAMAGES
    what: str = ""

    def __str__(self) -> str:
        return f"{self.command}: {self.how} {self.what}"


class Answer(NamedTuple):
    code: int | None  # None: it did not end
    lines: frozenset[str]
    used: frozenset[str]


def lines_of(text: str) -> frozenset[str]:
    """Its statements, without their wrapping, its progress and the figures that change by themselves."""
    text = re.sub(r"(?m)^xendeck: waiting for .*\n", "", text)
    return frozenset(" ".join(VOLATILE.sub("N", line).split()) for line in re.sub(r"\n {4,}", " ", text).splitlines())


def prepare(case: Case) -> Path:
    """The folder of one run. Only a healthy run needs a shim for every program."""
    folder = Path(tempfile.mkdtemp(dir=SCRATCH, prefix="run"))
    shutil.copytree(SCRATCH / "state", folder / "state")
    (folder / "used").touch()
    (folder / "skip").touch()
    (folder / "fault").write_text(f"{case.how} {case.what}\n")
    root = SCRATCH / "beta/root"
    (folder / "alpha.root").symlink_to(SCRATCH / "alpha/root")
    if case.how in ("fail", "hang"):
        place, program = case.what.split()[:2]
        (folder / place).mkdir()
        (folder / place / program).symlink_to(SCRATCH / "shim")
        # With a /run of its own, its locks and notes on shares reach no other run.
        (folder / "beta.root/run").mkdir(parents=True)
        for name in set(os.listdir(root)) - {"run"}:
            (folder / "beta.root" / name).symlink_to(root / name)
    else:
        (folder / "beta.root").symlink_to(root)
    if case.how == "healthy":
        for place in PLACES:
            (folder / place).symlink_to(SCRATCH / "shims")
    return folder


def run_once(case: Case) -> Answer:
    folder = prepare(case)
    env = dict(os.environ, BLIND=str(folder), XDG_STATE_HOME=str(folder / "state"),
               PATH=f"{folder}/here:{os.environ['PATH']}")
    if case.how != "healthy":
        env["XENDECK_CLOCK"] += " stretch=1"
    if case.how in ("fail", "hang") and (SCRATCH / "clock.so").exists():
        env.update(LD_PRELOAD=str(SCRATCH / "clock.so"), XENDECK_CLOCK=f"{env['XENDECK_CLOCK']} skip={folder}/skip",
                   ASAN_OPTIONS=env.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0")
    argv = [*AS_OWNER, XENDECK, "-c", SCRATCH / "c.conf", *case.command.split()]
    with open(folder / "fault") as hold, open(folder / "out", "w") as out:
        fcntl.flock(hold, fcntl.LOCK_EX)  # a hung program waits for this lock
        with WORKING:
            process = subprocess.Popen(argv, env=env, stdout=out, stderr=out)
            await_end(process, LIMIT_S, lambda: (folder / "struck").exists())
            await_end(process, 1)
        code = await_end(process, HOST_LIMIT_S)
        for skipped in range(8, LIMIT_S * 8 // 9, 8):
            os.truncate(folder / "skip", skipped)
            code = await_end(process, 1)
        process.kill()
        process.wait()
    shutil.rmtree(folder / "state", ignore_errors=True)
    text = (folder / "out").read_text().replace(str(folder), "RUN")
    return Answer(code, lines_of(text), frozenset((folder / "used").read_text().splitlines()))


def run(case: Case) -> Answer:
    """A run in which the healthy host was too slow proves little, and is repeated once."""
    answer = run_once(case)
    if case.what.startswith("beta") and any(map(OVERLOAD.search, answer.lines)):
        return run_once(case)
    return answer


def await_end(process: subprocess.Popen, seconds: int, is_stuck=lambda: False) -> int | None:
    """Its exit code; None if it is stuck, or runs for longer."""
    end = time.monotonic() + seconds
    while process.poll() is None and time.monotonic() < end and not is_stuck():
        time.sleep(0.2)
    return process.poll()


@contextlib.contextmanager
def closed(folder: str):
    mode = os.stat(folder).st_mode
    os.chmod(folder, 0)
    try:
        yield
    finally:
        os.chmod(folder, mode)


@contextlib.contextmanager
def moved(path: Path):
    aside = path.with_name(".gone-" + path.name)
    path.rename(aside)
    try:
        yield
    finally:
        aside.rename(path)


@contextlib.contextmanager
def stale(folder: str):
    """A link to itself fails with neither ENOENT nor EACCES, like a stale share."""
    with moved(Path(folder)):
        os.symlink(folder, folder)
        try:
            yield
        finally:
            os.unlink(folder)


@contextlib.contextmanager
def vanished(thing: str):
    paths = [Path(path) for path in glob.glob(str(SCRATCH / PROMISED[thing][0]))]
    assert paths, f"the cluster has no {thing}"
    with contextlib.ExitStack() as stack:
        for path in paths:
            stack.enter_context(moved(path))
        yield


DAMAGES = {"close": closed, "stale": stale, "vanish": vanished}


def run_all(cases: list[Case]):
    """Yields each case with its answer. A damage holds for every run, so the damages take turns."""
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        for how, what in sorted({(case.how, case.what) for case in cases if case.how in DAMAGES}):
            some = [case for case in cases if (case.how, case.what) == (how, what)]
            with DAMAGES[how](what):
                yield from zip(some, pool.map(run, some))
        runs = {pool.submit(run, case): case for how in ("hang", "fail") for case in cases if case.how == how}
        for done in concurrent.futures.as_completed(runs):
            yield runs[done], done.result()


def run_watched(command: str) -> tuple[Answer, list[str]]:
    """A healthy run, and the folders that were opened, or had a file opened."""
    in_open, is_folder = 0x20, 0x40000000
    libc = ctypes.CDLL(None)
    folders = [folder for root in ROOTS for folder, _, _ in os.walk(root)]
    with open(libc.inotify_init1(os.O_NONBLOCK), "rb", buffering=0) as events:
        watched = {libc.inotify_add_watch(events.fileno(), os.fsencode(f), in_open): f for f in folders}
        answer = run(Case(command))
        data, at, opened = events.read() or b"", 0, set()
    while at < len(data):
        watch, mask, _, length = struct.unpack_from("iIII", data, at)
        if mask & in_open and not (mask & is_folder and length > 0):
            opened.add(watched[watch])
        at += 16 + length
    return answer, sorted(opened)


def vouching(thing: str, answer: Answer) -> bool:
    return any(re.search(PROMISED[thing][1], line) for line in answer.lines)


def objection(case: Case, healthy: Answer, got: Answer) -> str | None:
    new = got.lines - healthy.lines
    if got.code is None or got.code < 0:
        return "it did not end" if got.code is None else "it crashed"
    if case.how == "vanish" and vouching(case.what, got):
        return "it vouches for what is gone"
    if (got.code, got.lines) == (healthy.code, healthy.lines):
        if case.how == "vanish":
            return "it has not noticed"
        return "it has not heard beta, and does not say so" if case.what in LIFELINES else None
    if not any(ADMISSION.search(line) for line in new):
        return "its answer changed, and it admits no doubt"
    if any(line.startswith("ok ") for line in new):
        return 'it has a new "ok"'
    return None


def commands() -> list[str]:
    usage = subprocess.run([XENDECK, "help", "--all"], capture_output=True, text=True, check=True).stdout
    lists = re.findall(r"^ +(\w+ list)\b(?!.* = )", usage, re.M)  # without the aliases
    assert "volume list" in lists, "the help names no lists"
    return REPORTS + sorted(set(lists))


def find_cases(wanted: str) -> tuple[dict[str, Answer], list[Case]]:
    healthy, cases = {}, []
    for command in commands():
        if ":" in wanted and not re.fullmatch(wanted.split(":")[0], command):
            continue
        healthy[command], folders = run_watched(command)
        for program in sorted(p for p in healthy[command].used if p.startswith(PLACES)):
            cases += [Case(command, "fail", program), Case(command, "hang", program)]
        cases += [Case(command, "close", folder) for folder in folders]
        cases += [Case(command, "stale", folder) for folder in folders if f"{SCRATCH}/admin/" in folder]
        cases += [Case(command, "vanish", thing) for thing in PROMISED
                  if vouching(thing, healthy[command]) or (command, thing) in MUST_NOTICE]
    for thing in PROMISED:
        assert wanted or any(case[1:] == ("vanish", thing) for case in cases), f"no command vouches for {thing}"
    return healthy, [case for case in cases if re.match(wanted, str(case))]


def main() -> None:
    healthy, cases = find_cases(os.environ.get("BLIND_CASES", ""))
    assert cases, "there is no such case"
    faults = noticed = 0
    for case, got in run_all(cases):
        before = healthy[case.command]
        why = objection(case, before, got)
        noticed += got.lines != before.lines
        faults += why is not None
        print(f"{case}: {'as before' if got.lines == before.lines else 'noticed'}",
              *(f"  - {line}" for line in sorted(before.lines - got.lines)),
              *(f"  + {line}" for line in sorted(got.lines - before.lines)), sep="\n", flush=True)
        if why is not None:
            print(f"FAILED {case}: {why} (exit code {got.code}, was {before.code})", flush=True)
    print(f"{len(cases)} cases of {len(healthy)} commands, {faults} faults")
    assert noticed > 0, "no fault has reached a command"
    sys.exit(faults > 0)


main()
