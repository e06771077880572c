"""The year test's weekend with ransomware: share/doc/internals/life-test.md#the-year."""
import os
import re
import shlex
from typing import TYPE_CHECKING

from truth import require, require_safe
from yearworld import DAY_S, DISK_MIB, HOUR_S, MIB, Guest, YearWorld

if TYPE_CHECKING:
    from year import YearWalk

DOCUMENTS_MIB = 72
# From the last good backup, on Friday at 14:00, to Monday at 08:00.
LATER_HOURS = (1, 2, 9, 33, 57, 66)
RESERVE_PERCENT = 90


class FridayWorld(YearWorld):
    """Its retention is so short that these few backups would prune every hour of Friday."""
    pool_mib = 256
    schedule = "hourly = true; keep_last = 1; keep_hourly = 2; keep_daily = 2; keep_weekly = 0; keep_monthly = 0;"


def write_documents(walk: "YearWalk", guest: Guest) -> None:
    with open(guest.disk, "r+b") as file:
        file.seek(DISK_MIB * MIB)
        file.write(walk.random.randbytes(DOCUMENTS_MIB * MIB))


def follow_mail(walk: "YearWalk", pattern: str, text: str, *more: str) -> None:
    commands = re.findall(rf"xendeck ({pattern})", text)
    require(len(commands) == 1, f"the mail has {len(commands)} commands like '{pattern}':\n{text}")
    require(walk.xendeck(*shlex.split(commands[0]), *more).status == 0, "the mail's command fails")


def run(walk: "YearWalk") -> None:
    world, guest = walk.world, walk.guests[0]
    os.truncate(guest.disk, (DISK_MIB + DOCUMENTS_MIB) * MIB)
    write_documents(walk, guest)
    walk.step(0, [])
    friday_s = world.seconds_until(weekday=4, hour=14)
    for hour in (-2, -1, 0):
        walk.pass_hour(friday_s + hour * HOUR_S)
    require(not walk.alarm_mails(), "routine hours have sent a mail")
    good = guest.disk.read_bytes()

    walk.note(f"# ransomware encrypts {guest.name}")
    write_documents(walk, guest)
    for hour in LATER_HOURS:
        walk.pass_hour(friday_s + hour * HOUR_S)
        world.wait_until(walk.alarm_mails, "no mail tells of the surge")
        for host in world.hosts:
            require(world.used_percent(host) < RESERVE_PERCENT, f"the pool of {host.name} is full")
    mail, *others = walk.alarm_mails()
    require(not others, f"a second mail has come: {others}")

    follow_mail(walk, r"rewind \S+ --to \w+", mail.body, "--yes")
    require_safe(guest.disk.read_bytes() == good, "the mail's command does not return the last good hour")
    require(any(domain.name == guest.name for domain in world.domains()), f"{guest.name} is left down")
    follow_mail(walk, r"acknowledge surge \w+", mail.body)
    walk.pass_hour(friday_s + 3 * DAY_S)
    require(walk.alarm_mails() == [mail], "the way back has sent a mail")
    require('"is_held": true' not in walk.xendeck("backup", "list", "--json").output, "the backup is still held")
    world.stop_guard()
