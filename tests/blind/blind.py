"""The blind test: blind.py XENDECK SCRATCH FOLDER...

It runs each reporting command on a healthy cluster, and records the programs and the
folders below FOLDER... that it uses. Then each of those fails, hangs or is closed in turn.
The command must end, and either answer as before or say what it could not check.

BLIND_CASES is a regular expression for the cases to run, such as "health: fail beta dmsetup".
Without it, a program hangs only under the first command that uses it.
"""
import concurrent.futures
import ctypes
import fcntl
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

XENDECK, SCRATCH, ROOTS = sys.argv[1], Path(sys.argv[2]), sys.argv[3:]
REPORTS = ["status", "health", "protection", "doctor", "outlook", "alarms", "list"]
PLACES = ("beta", "here")  # where programs fail; alpha stays healthy
LIMIT_S = 300  # the longest wait is 200 s, for the storage listing
ADMISSION = re.compile(
    r"unknown|cannot|could not|not listed|not available|no (current )?(report|listing|answer)|unreachable"
    r"|does not (report|answer)|has not (reported|answered|sent)|not checked|is known to|fail(s|ed)|error|denied", re.I)
VOLATILE = re.compile(r"\b\d+(\.\d+)? ?(ms|s|m|min|h|%|[KMGT](iB)?)(?![a-z])\d*s?|\d\d:\d\d(:\d\d)?|just now")
# Without these capabilities, a closed folder is closed to root too.
AS_OWNER = [shutil.which("setpriv"), *(f"--{s}=-dac_override,-dac_read_search" for s in ("inh-caps", "bounding-set"))]
# Faults that are still open. They are shown, but do not fail the test.
KNOWN = re.compile(r"doctor: (fail|hang) beta (grep|sh|xl list)$")  # an "ok" rests on the other host alone


class Case(NamedTuple):
    command: str
    how: str = "healthy"  # or fail, hang, close
    what: str = ""

    def __str__(self) -> str:
        return f"{self.command}: {self.how} {self.what}"


class Answer(NamedTuple):
    code: int | None  # None: it did not end
    lines: frozenset[str]
    used: frozenset[str]


def lines_of(text: str) -> frozenset[str]:
    """Its statements, without their wrapping and the figures that change by themselves."""
    return frozenset(" ".join(VOLATILE.sub("N", line).split()) for line in re.sub(r"\n {4,}", " ", text).splitlines())


def run(case: Case) -> Answer:
    folder = Path(tempfile.mkdtemp(dir=SCRATCH, prefix="run"))
    shutil.copytree(SCRATCH / "state", folder / "state")
    (folder / "used").touch()
    (folder / "fault").write_text(f"{case.how} {case.what}\n")
    env = dict(os.environ, BLIND=str(folder), XDG_STATE_HOME=str(folder / "state"),
               PATH=f"{SCRATCH}/shims:{os.environ['PATH']}")
    argv = [*AS_OWNER, XENDECK, "-c", SCRATCH / "c.conf", *case.command.split()]
    with open(folder / "fault") as hold, open(folder / "out", "w") as out:
        fcntl.flock(hold, fcntl.LOCK_EX)  # a hung program waits for this lock
        try:
            code = subprocess.run(argv, env=env, stdout=out, stderr=out, timeout=LIMIT_S).returncode
        except subprocess.TimeoutExpired:
            code = None
    text = (folder / "out").read_text().replace(str(folder), "RUN")
    return Answer(code, lines_of(text), frozenset((folder / "used").read_text().splitlines()))


def run_closed(case: Case) -> Answer:
    mode = os.stat(case.what).st_mode
    os.chmod(case.what, 0)
    try:
        return run(case)
    finally:
        os.chmod(case.what, mode)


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


def objection(healthy: Answer, got: Answer) -> str | None:
    new = got.lines - healthy.lines
    if got.code is None or got.code < 0:
        return "it did not end" if got.code is None else "it crashed"
    if (got.code, got.lines) == (healthy.code, healthy.lines):
        return None
    if not any(ADMISSION.search(line) for line in new):
        return "its answer changed, and it admits no doubt"
    if any(line.startswith("ok ") for line in new):
        return 'it has a new "ok"'
    return None


def commands() -> list[str]:
    usage = subprocess.run([XENDECK, "help", "--all"], capture_output=True, text=True, check=True).stdout
    lists = re.findall(r"^ +(\w+ list)\b", usage, re.M)
    assert "volume list" in lists, "the help names no lists"
    return REPORTS + sorted(set(lists))


def find_cases(wanted: str) -> tuple[dict[str, Answer], list[Case]]:
    healthy, cases, hung = {}, [], set()
    for command in commands():
        if ":" in wanted and not re.fullmatch(wanted.split(":")[0], command):
            continue
        healthy[command], folders = run_watched(command)
        for program in sorted(p for p in healthy[command].used if p.startswith(PLACES)):
            cases.append(Case(command, "fail", program))
            if wanted or program not in hung:
                cases.append(Case(command, "hang", program))
            hung.add(program)
        cases += [Case(command, "close", folder) for folder in folders]
    return healthy, [case for case in cases if re.match(wanted, str(case))]


def main() -> None:
    healthy, cases = find_cases(os.environ.get("BLIND_CASES", ""))
    assert cases, "there is no such case"
    faults = noticed = 0
    # Closed folders are everybody's, so those cases take turns. A hang costs only time.
    for how, runner, at_once in ("fail", run, 8), ("close", run_closed, 1), ("hang", run, 32):
        some = [case for case in cases if case.how == how]
        with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
            for case, got in zip(some, pool.map(runner, some)):
                before = healthy[case.command]
                why = objection(before, got)
                noticed += got.lines != before.lines
                print(f"{case}: {'as before' if got.lines == before.lines else 'noticed'}", flush=True)
                if why is not None:
                    is_known = KNOWN.match(str(case)) is not None
                    faults += not is_known
                    print(f"{'KNOWN' if is_known else 'FAILED'} {case}: {why} (exit code {got.code}, was {before.code})",
                          *(f"  - {line}" for line in sorted(before.lines - got.lines)),
                          *(f"  + {line}" for line in sorted(got.lines - before.lines)), sep="\n", flush=True)
    print(f"{len(cases)} cases of {len(healthy)} commands, {faults} faults")
    assert noticed > 0, "no fault has reached a command"
    sys.exit(faults > 0)


main()
