"""The rule that each sentence about a VM in a mail agrees with what has happened to that VM.

A mail may lag behind the cluster, and its times are those at which guard noticed something.
"""
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass, field

LAG_S = 150
NOTICES_S = 60  # that a VM is down
CLOCKS_S = 3  # between a replica's time and its snapshot
DAY_S = 86400
TIME = r"\d\d:\d\d(?::\d\d)?"


@dataclass
class Boot:
    """A start of a VM. The arrival of a migration is none."""
    at: float
    host: str
    first_loss: float | None = None  # when it had made the first write that a failover took from it


@dataclass
class Life:
    """What the referee has seen of a VM. Times are by the wall clock."""
    boots: list[Boot] = field(default_factory=list)
    last_down: float = 0
    last_up: float = 0  # or not wanted
    last_unwanted: float = 0


def moment_of(text: str, now: float) -> float:
    """Returns the last such time of day, in UTC as the rig's hosts have it."""
    seconds = sum(int(part) * unit for part, unit in zip(text.split(":"), (3600, 60, 1)))
    return now + LAG_S - (now + LAG_S - seconds) % DAY_S


def restart_untruths(name: str, life: Life, text: str, now: float) -> Iterator[str]:
    """The line of an incident's VM."""
    pattern = rf"\b{name} restarted on (\w+) at ({TIME})(?: on [\d-]+)?, and (lost no writes|lost its writes after ({TIME})|may)"
    for found in re.finditer(pattern, text):
        host, at, loss, after = found.groups()
        boots = [boot for boot in life.boots if boot.host == host and abs(boot.at - moment_of(at, now)) < LAG_S + 60]
        losses = [boot.first_loss for boot in boots]
        if not boots:
            yield f"{name} did not start there at that time: {found[0]}"
        elif loss == "lost no writes" and None not in losses:
            yield f"{name} has lost writes: {found[0]}"
        elif after and all(first and first < moment_of(after, now) - CLOCKS_S for first in losses):
            yield f"{name} has lost those since {time.strftime('%T', time.gmtime(max(losses)))}: {found[0]}"


def untruths(name: str, life: Life, subject: str, text: str, now: float) -> Iterator[str]:
    """The text is all that the mail says of the present and of its incidents."""
    def says(pattern: str) -> bool:
        return bool(re.search(rf"(?<![\w-]){name}{pattern}", text))

    began = min((moment_of(at, now) for at in re.findall(rf"\b(?:at|by|after) ({TIME})", text)), default=0) - LAG_S
    yield from restart_untruths(name, life, text, now)
    if says(" (restarted|lost writes|may have lost writes)") and not any(boot.at > began for boot in life.boots):
        yield f"{name} has not restarted"
    if says("(: it)? (is down|is lost|waits to start|is starting)") and now - life.last_down > LAG_S:
        yield f"{name} is not down"
    if f"no reachable host has a definition of {name}" in text and now - life.last_down > LAG_S:
        yield f"{name} runs, and has its definition"
    if says(" was (left stopped|stopped or removed on purpose)") and life.last_unwanted <= max(began, 0):
        yield f"nobody has stopped {name}"
    if ": No hurry: " in subject and (now - life.last_up > NOTICES_S or re.search(rf"\b{name} is (down|lost)", subject)):
        yield f"it says 'No hurry', and {name} is down"


def subject_faults(subject: str) -> Iterator[str]:
    if re.search(r"(: |[Rr]un |[Ss]ee |with |then |\()xendeck [a-z]", subject.partition(": ")[2]):
        yield "its subject has a command"
