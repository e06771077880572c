"""Deaths during jobs. Each event holds one call of a job, cuts a host's power, and lets the call go on.

They always happen at night. The operator wants the VM to run throughout.
"""
import json
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import audit
from events import await_replicas, command, start
from guest import Guest
from referee import Referee
from rig import R, Host, call, deck, read, require, say, wait_for

BEGINS_S = 240
ABSENT_S = 25  # of a host that returns by itself
RESUMES_S = 90  # for guard and its mails, after that
VICTIMS = ("guard", "guard", "host", "target")
# The calls of the mocks that a moment holds.
CALLS = {"shutdown": "xl shutdown *", "first rename": "lvrename -qq /dev/vg0/{vm} *",
         "second rename": "lvrename * /dev/vg0/{vm}", "start": "xl create *", "receiver": "xl migrate-receive*"}
RESTART = ("shutdown", "start")
NEW_DISKS = ("shutdown", "first rename", "second rename", "start")


@contextmanager
def holding(referee: Referee, guest: Guest, moment: str) -> Iterator[Callable[[], bool]]:
    """Yields the question whether a job waits at that moment. "incoming" is a phase of the mock xl."""
    def has_arrived() -> bool:
        return any(domain.name == f"{guest}--incoming" for host in referee.hosts for domain in host.domains())

    held = R / "xen/held"
    held.unlink(missing_ok=True)
    marks = [R / "xen/gate"] if moment in CALLS else [host.xen / "hang.incoming" for host in referee.hosts]
    for mark in marks:
        mark.write_text(CALLS.get(moment, "").format(vm=guest) + "\n")
    yield (lambda: bool(read(held))) if moment in CALLS else has_arrived
    for mark in marks:
        mark.unlink()


def choose(referee: Referee, guest: Guest, victim: str, needs_disk: bool = False) -> Guest:
    """Returns that VM or another one, which runs. If guard's host dies, one elsewhere has more to lose."""
    guests = [other for other in [guest, *referee.guests] if other.disk or not needs_disk]
    elsewhere = [other for other in guests if victim == "guard" and other.last.host is not referee.guard_host()]
    guest = (elsewhere or guests)[0]
    start(guest)
    await_replicas(referee)
    return guest


def cut(referee: Referee, guest: Guest, words: list[object], moment: str, victim: str, returns: bool,
        target: Host | None = None) -> None:
    """Returns when all wanted VMs run again, and the host is back. A job without a target loses the VM's host instead."""
    source = guest.last.host
    guest.is_in_job = True
    with ThreadPoolExecutor() as pool:
        with holding(referee, guest, moment) as is_held:
            # A round of replication may have the VM at first.
            job = pool.submit(wait_for, 120, lambda: deck(*words, "--yes").ok or is_held(), pause=5)
            wait_for(BEGINS_S, lambda: is_held() or job.done(), pause=0.2)
            require(is_held() and not job.done(), f"xendeck {' '.join(map(str, words))} does not get to its {moment}")
            host = {"guard": referee.guard_host(), "target": target}.get(victim) or source
            referee.unhealthy.add(host)
            referee.forget_advice()
            host.faults["power"] += 1
            call("power_off", host)
            say(f"  cut a job: {host} dies at the {moment} of {guest}")
        # Disks that are on their way may be whole only on the dead host.
        if returns or (target and guest.disk and (host is source or "--cold" in words)):
            time.sleep(ABSENT_S)
            host.faults["power"] -= 1
            host.power_on()
            referee.await_hosts()
            wait_for(RESUMES_S, lambda: not referee.missing())
            referee.night.follow()
        else:
            time.sleep(5)  # a shutdown that was held takes effect
            referee.night.follow()
            host.faults["power"] -= 1
            referee.night.power_on(host)
            host.power_on()
    referee.settle()
    guest.is_in_job = False
    await_replicas(referee)


def back_up(guest: Guest) -> str:
    """Returns the ID of the backup."""
    with guest.making_point():
        command(True, "backup", "create", guest)
    rows = deck("backup", "list", guest, "--json", quiet=True).output.splitlines()
    return max(json.loads(row)["backup"] for row in rows if row.startswith("{"))


def pick(moments: tuple[str, ...], number: int) -> str:
    return moments[number % len(moments)]


def other_host(referee: Referee, guest: Guest) -> Host:
    """Of three hosts, only the first two have replicas."""
    return next(host for host in referee.hosts if host is not guest.last.host)


def cut_rewind(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim, needs_disk=True)
    cut(referee, guest, ["rewind", guest, "--to", back_up(guest)], pick(NEW_DISKS, moment), victim, returns)


def cut_restore(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim, needs_disk=True)
    back_up(guest)
    cut(referee, guest, ["backup", "restore", guest, "--stop"], pick(NEW_DISKS, moment), victim, returns)


def cut_rollback(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim, needs_disk=True)
    label = f"before{guest.serial}"
    with guest.making_point():
        command(True, "snapshot", "create", guest, label)
    cut(referee, guest, ["snapshot", "rollback", guest, label, "--stop"], pick(NEW_DISKS, moment), victim, returns)
    audit.run(referee)  # its remedies may need the snapshot
    command(True, "snapshot", "delete", guest, label, "--if-needed")  # it would tie the VM to its host


def cut_backup(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim, needs_disk=True)
    cut(referee, guest, ["backup", "create", guest, "--mode", "stop"], pick(RESTART, moment), victim, returns)


def cut_cold_reboot(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim)
    cut(referee, guest, ["reboot", guest, "--cold"], pick(RESTART, moment), victim, returns)


def cut_move(referee: Referee, guest: Guest, options: list[str], moment: str, victim: str, returns: bool) -> None:
    target = other_host(referee, guest)
    words = ["migrate", guest, "--to", target, *options, *["--with-disks"] * bool(guest.disk)]
    cut(referee, guest, words, moment, victim, returns, target)


def cut_migration(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim)
    cut_move(referee, guest, [], pick(("receiver", "incoming", "incoming"), moment), victim, returns)


def cut_cold_migration(referee: Referee, guest: Guest, victim: str, moment: int, returns: bool) -> None:
    guest = choose(referee, guest, victim)
    cut_move(referee, guest, ["--cold"], pick(RESTART, moment), victim, returns)


CUTS = {cut_rewind: 3, cut_restore: 1, cut_rollback: 2, cut_backup: 2, cut_cold_reboot: 2, cut_migration: 3,
        cut_cold_migration: 2}
