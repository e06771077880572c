"""What decays in the year test, and stays unrepaired. A new kind is one row of DECAYS."""
import os
import shutil
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum
from functools import partial

from yearworld import DISK_MIB, FILE_BYTES, MIB, Guest, YearWorld


class Told(Enum):
    """What the mailbox must get, beside the reports."""
    NEVER = "it does no harm, so nothing"
    MAYBE = "the last act decides whether silence was right"
    ONCE = "a warning"
    ALWAYS = "a warning, and a reminder after each step of the clock"


@dataclass(frozen=True)
class Decay:
    text: str
    strike: Callable[[YearWorld, Guest], object]
    told: Told
    needs_pair: bool = False


def unmount_store(world: YearWorld, guest: Guest) -> None:
    """A mock host has its own mounts, so its store only loses its folder."""
    store = world.store_for(guest)
    if store.host is None:
        subprocess.run(["umount", store.mount], check=True)
    else:
        shutil.rmtree(store.folder)


def fill_store(world: YearWorld, guest: Guest) -> None:
    mount = world.store_for(guest).mount
    if mount.is_mount():
        size = shutil.disk_usage(mount).used + FILE_BYTES // 2
        subprocess.run(["mount", "-o", f"remount,size={size}", mount], check=True)


def remove_backups(world: YearWorld, guest: Guest) -> None:
    shutil.rmtree(world.store_for(guest).repository(guest), ignore_errors=True)


def fill_pool(percent: float, world: YearWorld, guest: Guest) -> None:
    """That of its replica. A single mock host has no health check that would warn of its pool."""
    peer = next(host for host in world.hosts if host is not guest.home)
    world.foreign_percent[peer] = max(world.foreign_percent[peer], percent - world.own_percent(peer))


def refuse_logins(_: YearWorld, guest: Guest) -> None:
    (guest.home.top / "refuses").touch()


def set_clock_back(world: YearWorld, guest: Guest) -> None:
    world.wrong_clocks[guest.home] = -730


def mistype(_: YearWorld, guest: Guest) -> None:
    guest.definition.write_text(guest.definition.read_text().replace("vcpus = 1", "vcpus 2"))


def grow_disk(_: YearWorld, guest: Guest) -> None:
    os.truncate(guest.disk, (DISK_MIB + 4) * MIB)


DECAYS = (
    Decay("the store is unmounted", unmount_store, Told.ALWAYS),
    Decay("the store fills up", fill_store, Told.ALWAYS),
    Decay("somebody deletes the backups of {vm}", remove_backups, Told.ONCE),
    Decay("others fill the pool with the replica of {vm} to 92 %", partial(fill_pool, 92), Told.ALWAYS, needs_pair=True),
    Decay("{host} refuses our key", refuse_logins, Told.ALWAYS),
    Decay("the BMCs get a new password", lambda world, _: (world.top / "bmc.refuses").touch(), Told.ALWAYS, needs_pair=True),
    Decay("the mail password expires", lambda world, _: (world.top / "mail.refuses").touch(), Told.MAYBE),
    Decay("the clock of {host} falls two years behind", set_clock_back, Told.MAYBE),
    Decay("somebody leaves a typo in the file of {vm}", mistype, Told.MAYBE),
    Decay("somebody grows the disk of {vm} with lvextend", grow_disk, Told.NEVER),
    Decay("others fill the pool with the replica of {vm} to 88 %", partial(fill_pool, 88), Told.MAYBE, needs_pair=True),
)
