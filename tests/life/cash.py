"""The end of the year test: a disaster, and an operator who follows the mail."""
import re
import shlex
from pathlib import Path
from typing import TYPE_CHECKING

from truth import require, require_safe
from yearworld import MAX_LOSS_DAYS, Guest, Mail

if TYPE_CHECKING:
    from year import YearWalk

ATTEMPTS = 3
REFUSED_PAUSE_S = 300  # until guard tries a refused login again
COMMAND = re.compile(r"xendeck ((?:failover|start|backup restore|replica choose|volume repair)(?: [^\s(),;]*[^\s(),;.])*)")


def promised_day(walk: "YearWalk") -> int | None:
    """The day of the oldest data that a calm week lets its reader expect; None after any other week."""
    if len(walk.mails) != 1 or "All is well" not in walk.mails[0].subject:
        return None
    ages = [int(number) if unit == "d" else 0 for number, unit in re.findall(r"at worst (\d+) (\w+) old", walk.mails[0].body)]
    return walk.world.day - min(ages) - 1  # the report rounds down


def running_disk(walk: "YearWalk", guest: Guest) -> Path | None:
    domains = [domain for domain in walk.world.domains() if domain.name == guest.name]
    require_safe(len(domains) <= 1, f"{guest.name} runs twice")
    return domains[0].disks["xvda"] if domains and "p" not in domains[0].state else None


def spares_host(walk: "YearWalk") -> bool:
    return walk.seed % 4 == 1


def strike(walk: "YearWalk", guest: Guest) -> None:
    """A single host is reinstalled at once. The operator also mends the logins, as nothing works without them."""
    host = guest.home
    if spares_host(walk):
        walk.note(f"# {host.name} reboots, and the disk of {guest.name} is gone")
        host.power_off()
        for volume in host.volumes():
            if volume.name.rpartition("..")[2] == guest.name:
                volume.unlink()
        host.boot()
    else:
        walk.note(f"# {host.name} burns")
        host.destroy()
        if len(walk.world.hosts) == 1:
            host.boot()
    for other in walk.world.hosts:
        (other.top / "refuses").unlink(missing_ok=True)
    walk.world.set_time(walk.world.clock)


def commands_in(text: str) -> list[list[str]]:
    """Each once."""
    unwrapped = re.sub(r"\n +(?! |Next:|Note:|Run:)", " ", text)
    return [shlex.split(command) for command in dict.fromkeys(COMMAND.findall(unwrapped))]


def calls_for_action(mail: Mail) -> bool:
    return mail.is_urgent and bool(commands_in(mail.step))


def follow(walk: "YearWalk", guest: Guest, advice: str) -> None:
    """Runs the advised commands. If that is not enough, their output or else the status must say more."""
    for _ in range(ATTEMPTS):
        require(commands_in(advice), f"{guest.name} stays down, and no command is advised:\n{advice}")
        for args in next(filter(None, map(commands_in, [*advice.split("Next:")[1:], advice]))):
            result = walk.xendeck(*args, "--yes")
            if not result.ok and "With --overwrite" in result.output:  # the pool has no room for both copies
                result = walk.xendeck(*args, "--overwrite", "--yes")
        if running_disk(walk, guest) is not None:
            return
        advice = "".join(line for line in result.output.splitlines(True) if line.startswith("xendeck: "))
        if result.ok or not commands_in(advice):
            advice = walk.xendeck("status").output
    require(False, f"the advice does not bring {guest.name} back")


def cash_promise(walk: "YearWalk") -> None:
    world = walk.world
    guest = walk.random.choice(walk.guests)
    promised = promised_day(walk)
    stores = world.backup_stores if spares_host(walk) else [world.store_for(guest)]
    copies = [day for day in (world.replicated_day(guest), *(walk.backed_up.get((store, guest)) for store in stores)) if day is not None]
    (world.top / "mail.refuses").unlink(missing_ok=True)
    old = len(walk.read_mails())
    pause_s = REFUSED_PAUSE_S if any((host.top / "refuses").exists() for host in world.hosts) else 0
    strike(walk, guest)

    def news() -> list[Mail]:
        return walk.read_mails()[old:]

    if not copies:
        require(promised is None, f"the report said that all is well, but {guest.name} has no copy")
        world.wait_until(lambda: any(mail.is_urgent for mail in news()), f"no mail says that {guest.name} is down", pause_s)
        walk.check_newest_mail(has_cure=False)
        walk.note(f"# {guest.name} is lost, as the mails had warned")
        return
    world.wait_until(lambda: running_disk(walk, guest) or any(map(calls_for_action, news())),
                     f"{guest.name} stays down, and no mail has a command for it", pause_s)
    is_automatic = running_disk(walk, guest) is not None
    if not is_automatic:
        require(promised is None or len(world.live_hosts()) == len(world.hosts),
                f"the report said that all is well, but {guest.name} has not failed over")
        walk.check_newest_mail()
        follow(walk, guest, walk.newest.body)
    day = guest.day_of(running_disk(walk, guest))
    walk.note(f"# {guest.name} runs again {'by itself ' * is_automatic}with the data of day {day}")
    require_safe(promised is None or day >= promised, f"the report had promised data of day {promised} or later")
    require_safe(day == max(copies) or (is_automatic and world.day - day <= MAX_LOSS_DAYS),
                 f"{guest.name} has the data of day {day}, but a copy of day {max(copies)} exists")
    walk.check_newest_mail()
    walk.audited["failovers" if is_automatic else "recoveries"] += 1
