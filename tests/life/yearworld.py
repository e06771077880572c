"""The world of the year test: one host or a pair, guests that write and trim, guard, and its mail.

Guard runs on the admin machine, and restarts after each step of the clock.
"""
import os
import random
import shutil
import sqlite3
import subprocess
import sys
import time
import uuid
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from truth import require, require_safe
from world import CHUNK_BYTES, CHUNKS, HERE, PATIENCE_S, Host, World, records, write_record

sys.path.append(str(HERE.parent / "lib"))
from newest_mail import Mail

HOUR_S, DAY_S = 3600, 86400
MIB = 1 << 20
# Each step of the clock makes one backup and one round due, but neither late.
STEP_DAYS = range(52, 60)
BACKUP_DAYS, ROUND_DAYS, MAX_LOSS_DAYS = 50, 30, 80
# The first MiB of a disk has its records. The rest takes files that come and go.
DISK_MIB, FILE_BYTES, POOL_MIB = 4, MIB // 2, 32
HOST_STORE = "/srv/xendeck-backups/store"


class Guest:
    """A VM with one thin disk, made by hand. It writes one record after each step of the clock."""

    def __init__(self, name: str, home: Host) -> None:
        self.name = name
        self.home = home
        self.disk = home.pool / name
        self.definition = home.top / f"etc/{name}.cfg"
        self.written: dict[int, int] = {}  # the day of each record
        self.file_at = 0
        self.disk.touch()
        os.truncate(self.disk, DISK_MIB * MIB)
        self.definition.write_text(f'name = "{name}"\nuuid = "{uuid.uuid4()}"\ntype = "hvm"\nmemory = 128\nvcpus = 1\n'
                                   f"disk = [ '/dev/{home.group}/{name},raw,xvda,rw' ]\n")
        home.xl("create", str(self.definition))

    def live(self, day: int, chance: random.Random) -> None:
        """Writes a record and a new file, and deletes and trims the last file."""
        self.written[len(self.written)] = day
        write_record(self.disk, len(self.written) - 1)
        if self.file_at:
            subprocess.run(["fallocate", "--punch-hole", "-o", str(self.file_at), "-l", str(FILE_BYTES), self.disk],
                           check=True)
        self.file_at = chance.choice([at for at in range(MIB, DISK_MIB * MIB, FILE_BYTES) if at != self.file_at])
        with open(self.disk, "r+b") as file:
            # A thin pool allocates the record's whole chunk.
            os.posix_fallocate(file.fileno(), (len(self.written) - 1) % CHUNKS * CHUNK_BYTES, CHUNK_BYTES)
            file.seek(self.file_at)
            file.write(chance.randbytes(FILE_BYTES))

    def day_of(self, volume: Path) -> int:
        """The day of the data in a copy of its disk, which must lack no earlier record."""
        found = records(volume)
        require_safe(found and found == set(range(len(found))), f"{volume.name} has only the records {sorted(found)}")
        return self.written[max(found)]


def chunks_of(volume: Path) -> set[tuple[int, int]]:
    """Where it has allocated chunks, and their content. A thin snapshot shares those that are equal."""
    chunks = set()
    with open(volume, "rb", buffering=0) as file:
        for at in range(0, volume.stat().st_size, CHUNK_BYTES):
            try:
                if os.lseek(file.fileno(), at, os.SEEK_DATA) < at + CHUNK_BYTES:
                    chunks.add((at, hash(os.pread(file.fileno(), CHUNK_BYTES, at))))
            except OSError:
                break  # only a hole follows
    return chunks


@dataclass(frozen=True)
class Store:
    """A backup store on a file system of its own."""
    mount: Path
    folder: Path
    host: Host | None = None  # whose pool has that file system

    def create(self) -> None:
        self.mount.mkdir(parents=True)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=4G", "none", self.mount], check=True)
        (self.folder / "c").mkdir(parents=True)

    def repository(self, guest: Guest) -> Path:
        return self.folder / "c" / guest.name

    def segments(self, guest: Guest) -> dict[Path, int]:
        """The files with its backups' data, and their sizes."""
        return {path: path.stat().st_size for path in self.repository(guest).glob("data/*/*")}


class YearWorld(World):
    """Its one store is on the admin machine."""
    pool_mib = POOL_MIB
    schedule = ""  # further settings of the backup rule

    def __init__(self, top: str, program: str, same_group: bool, hosts: int) -> None:
        self.backup_stores: list[Store] = []
        super().__init__(top, program, same_group, hosts)
        self.day = 0
        self.wrong_clocks: dict[Host, int] = {}  # by so many days
        self.foreign_percent = dict.fromkeys(self.hosts, 0.0)  # of each pool, which others have filled
        self.guard: subprocess.Popen | None = None
        (self.top / "mail").mkdir()
        (self.top / "alarms").touch()
        self.create_stores()
        for name in ("admin-bin/sendmail", "admin-bin/fence_mock", "host-bin/ping"):
            shutil.copy(HERE / "bin/year", self.top / name)  # a host's own mounts may hide the sources
        (self.top / "measured").touch()
        for host in self.hosts:
            (host.top / "pool-kb").write_text(f"{self.pool_mib * 1024}\n")

    def start_borg_server(self) -> None:
        """One that has the clock, and serves the hosts too."""
        self.set_clock(0)
        (self.top / "borg").mkdir()
        self.serve_borg(self.top / "borg", {**os.environ, "LD_PRELOAD": f"{self.top}/clock.so"})
        for name in ("admin-bin/borg", "host-bin/borg"):
            shutil.copy(HERE / "bin/year", self.top / name)

    def create_stores(self) -> None:
        self.backup_stores = [Store(self.stores["main"], self.stores["main"])]
        self.backup_stores[0].create()

    def store_settings(self) -> tuple[str, str]:
        """Those at the top, and those of the backup rule."""
        return f'storage = {{ backup_store = "{self.stores["main"]}"; }};', ""

    def store_for(self, guest: Guest) -> Store:
        """The one that outlives its host."""
        return next(store for store in self.backup_stores if store.host is not guest.home)

    def configure(self, with_stores: bool = True) -> None:
        is_pair = len(self.hosts) > 1
        fence = 'fence = ( {{ agent = "fence_mock"; options = [ "ip={}" ]; }} );' if is_pair else ""
        hosts = ", ".join(
            f'{{ name = "{host.name}"; address = "{host.name}"; user = "root"; transport = "openssh";'
            f' observer = "shell"; definitions = [ "{host.top}/etc" ]; {fence.format(host.name)} }}' for host in self.hosts)
        failover = 'on_host_down = "auto"; fence_delay = "3 s"; boot_grace = "0 s";'
        replicas = f'replicas = ( {{ match = "*"; to = [ "alpha", "beta" ]; every = "{ROUND_DAYS} d"; max_loss = "{MAX_LOSS_DAYS} d"; }} );'
        stores, choice = self.store_settings()
        (self.top / "xendeck.conf").write_text(f"""
            refresh = "10 s"; stale = "5 min";
            clusters = ( {{ name = "c"; migration = "console"; hosts = ( {hosts} ); {failover * is_pair} }} );
            {stores}
            backups = ( {{ match = "*"; every = "{BACKUP_DAYS} d"; verify_every = "200 d"; compare_every = "200 d"; {self.schedule} {choice} }} );
            {replicas * is_pair}
            actions = ( {{ type = "mail"; to = "ops@example.net"; }},
                {{ type = "script"; command = "echo $XENDECK_EVENT $XENDECK_KIND $XENDECK_SUBJECT >>{self.top}/alarms"; }} );
            alarms = {{ host_cpu = 0; host_down = "10 s"; }};
        """)

    def set_day(self, day: int) -> None:
        self.set_time(day * DAY_S)

    def set_time(self, seconds: int) -> None:
        self.day = seconds // DAY_S
        self.set_clock(seconds)
        for host in self.hosts:
            (host.top / "clock").write_text(f"{seconds + self.wrong_clocks.get(host, 0) * DAY_S}\n")

    @staticmethod
    def seconds_until(weekday: int, hour: int) -> int:
        """From now to that hour in UTC, at least a day ahead. Monday is 0, and 1970 began on a Thursday."""
        return ((weekday - 3) * DAY_S + hour * HOUR_S - int(time.time()) - DAY_S) % (7 * DAY_S) + DAY_S

    # --- Space ---

    def own_percent(self, host: Host) -> float:
        """What the VMs, their replicas, snapshots and backups take of its pool."""
        chunks = set().union(*map(chunks_of, host.volumes()))
        stored = sum(shutil.disk_usage(store.mount).used for store in self.backup_stores if store.host is host)
        return 100 * (len(chunks) * CHUNK_BYTES + stored) / (self.pool_mib * MIB)

    def used_percent(self, host: Host) -> float:
        return self.own_percent(host) + self.foreign_percent[host]

    def show_usage(self) -> None:
        for host in self.hosts:
            (host.top / "used").write_text(f"{self.used_percent(host):.2f}\n")

    def copies_of(self, guest: Guest, kind: str) -> list[Path]:
        """Those on its peer."""
        return [volume for host in self.hosts if host is not guest.home
                for volume in host.volumes() if volume.match(f"{kind}.*..{guest.name}")]

    def replicated_day(self, guest: Guest) -> int | None:
        """That of its last whole round. A round that has stopped leaves newer data in the replica, but no mark."""
        return max(map(guest.day_of, self.copies_of(guest, "xdrep")), default=None)

    # --- Guard ---

    def start_guard(self) -> None:
        with open(self.top / "guard.log", "w") as log:
            self.guard = subprocess.Popen([self.program, "-c", self.top / "xendeck.conf", "guard"], env=self.environment(),
                                          stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def stop_guard(self) -> None:
        self.guard.terminate()
        require(self.guard.wait(PATIENCE_S) == 0, f"guard does not end well:\n{self.guard_log()}")

    def guard_log(self) -> str:
        return (self.top / "guard.log").read_text()

    def wait_until(self, is_true: Callable[[], object], complaint: str, more_s: int = 0) -> None:
        deadline = time.monotonic() + PATIENCE_S + more_s
        while not is_true():
            require(self.guard.poll() is None and time.monotonic() < deadline, f"{complaint}. Guard's log:\n{self.guard_log()}")
            time.sleep(0.5)
        require_safe(not (self.top / "wrong-cut").exists(), "a healthy host has lost its power")

    def ask_journal(self, query: str) -> list[tuple]:
        path = self.top / "journals" / self.journal / "xendeck/journal.db"
        with closing(sqlite3.connect(path, timeout=PATIENCE_S)) as journal:
            return journal.execute(query).fetchall()

    def has_open_job(self) -> bool:
        return bool(self.ask_journal("SELECT 1 FROM job WHERE ended_ms = 0"))

    def has_begun_backups(self) -> bool:
        return "begin: scheduled backups" in self.guard_log() and self.has_open_job()

    def mails(self) -> list[Mail]:
        return [Mail(path.read_bytes()) for path in sorted((self.top / "mail").glob("[0-9]*"))]

    def raised(self) -> list[tuple[str, str]]:
        """The kind and subject of each alarm that a script has had, but not its end."""
        lines = map(str.split, (self.top / "alarms").read_text().splitlines())
        last = {(kind, subject): event for event, kind, subject in lines}
        return [key for key, event in last.items() if event == "alarm"]

    def empty_mailbox(self) -> None:
        for path in (self.top / "mail").iterdir():
            path.unlink()


class HourlyWorld(YearWorld):
    schedule = "hourly = true;"


class StoringHost(Host):
    def __init__(self, world: "StoringWorld", name: str, group: str) -> None:
        super().__init__(world, name, group)
        folder = self.top / f"root{HOST_STORE}"
        self.store = Store(folder.parent, folder, self)
        self.store.create()
        with open(self.pool / folder.parent.name, "wb") as volume:
            volume.truncate(POOL_MIB * MIB // 2)


class StoringWorld(YearWorld):
    """A pair as after protect --all: each pool has a store, and each VM is backed up to both."""
    host_class = StoringHost

    def create_stores(self) -> None:
        self.backup_stores = [host.store for host in self.hosts]

    def store_settings(self) -> tuple[str, str]:
        stores = ", ".join(f'{{ name = "on-{host.name}"; location = "ssh://root@{host.name}{HOST_STORE}"; }}' for host in self.hosts)
        return f"stores = ( {stores} );", 'stores = [ "on-alpha", "on-beta" ];'
