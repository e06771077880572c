"""A VM: what the operator wants of it, and what it has written.

A guest with a disk keeps writing a serial number to it. The number that a new
domain finds there shows which writes that disk has, whatever xendeck believes.
"""
import fcntl
import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from rig import read, require, say
from truth import Boot, Life

RUNNING, STOPPED, EITHER = "running", "stopped", "either"


def serial_on(path):
    with open(path, "rb") as disk:
        return int.from_bytes(disk.read(8), "big")


class Guest:
    def __init__(self, domain):
        self.name = domain.name
        self.uuid = domain.uuid
        self.autostart = self.name == "dns"
        self.wanted = RUNNING
        self.unseen = False  # plain xl has changed it, and guard may not know yet
        self.operator = threading.Lock()
        self.domain = None  # None while it is down
        self.last = domain
        self.hosts = set()  # on which it has run
        self.disk = None
        self.has_lost_disk = False  # with its pool
        self.may_lose_writes = False  # the operator has chosen its replica
        self.serial = 0
        self.first_serial = 0  # of the present domain
        self.writes = []  # the serial numbers that its current disk descends from
        self.written_at: dict[int, float] = {}  # by serial number
        self.point: tuple[int, list[int]] = 0, []  # that it may go back to: its least serial number, and the writes
        self.is_in_job = False  # that a death has cut
        self.arrivals: set[tuple] = set()  # the domains that migrations have brought
        self.life = Life()

    def __str__(self):
        return self.name

    def has_lost_host(self):
        return self.last.host.boot() != self.last.boot

    def is_as_wanted(self):
        return self.wanted in (EITHER, RUNNING if self.domain else STOPPED)

    def has_replica(self, hosts):
        """Another host has the data of a recent round."""
        marks = (mark for host in hosts if host is not self.last.host
                 for mark in (host.folder / "vg0").glob(f"xdrep.*..{self}"))
        try:
            return any(serial_on(mark) >= self.first_serial for mark in marks)
        except FileNotFoundError:
            return False

    @contextmanager
    def making_point(self) -> Iterator[None]:
        """Around the backup or the snapshot that the operator will go back to."""
        least = self.writes[-1]
        yield
        self.point = least, list(self.writes)

    def note_life(self) -> None:
        now, is_up = time.time(), self.domain and not self.has_lost_disk
        if not is_up:
            self.life.last_down = now
        if is_up or self.wanted != RUNNING:
            self.life.last_up = now
        if self.wanted != RUNNING:
            self.life.last_unwanted = now

    def follow(self, domain):
        """Takes the domain that executes now, or None."""
        if self.unseen and self.has_lost_host():
            self.wanted, self.unseen = EITHER, False
        if domain != self.domain:
            say(f"  {self} runs on {domain.host}" if domain else f"  {self} is down")
            if domain:
                first_loss = self.open_disk(domain)
                if self.hosts and (domain.host, domain.boot, domain.id) not in self.arrivals:
                    self.life.boots.append(Boot(time.time(), domain.host.name, first_loss))
                self.last = domain
                self.hosts.add(domain.host)
            self.domain = domain
        if domain and self.disk and not self.has_lost_disk:
            self.write()
        self.note_life()

    def open_disk(self, domain):
        """Returns the time of the first write that a failover has lost, or None."""
        opened = read(domain.host.xen / f"open.{self.uuid}").split()
        if not opened:
            require(not self.disk, f"{self} runs on {domain.host} without its disk")
            return None
        self.disk = open_by_inode(domain.host.folder / "vg0", int(opened[1]))
        require(self.disk, f"the disk of {self} on {domain.host} was removed")
        found = int.from_bytes(self.disk.read(8), "big")
        self.writes = self.writes or [found]
        least, older = self.point
        goes_back = found >= least and found in older
        if goes_back and found not in self.writes:
            self.writes = list(older)
        complaint = f"{self} runs on {domain.host} from outdated disks: they end at write {found} of {self.serial}"
        require(found in self.writes, complaint + ", which a failover had given up")
        is_failover = domain.host is not self.last.host and (self.has_lost_host() or self.may_lose_writes)
        require(found == self.writes[-1] or is_failover or goes_back, complaint + ", and this is no failover")
        self.has_lost_disk = self.may_lose_writes = False
        kept = self.writes.index(found) + 1
        lost, self.writes = self.writes[kept:], self.writes[:kept]
        self.first_serial = self.serial + 1
        return self.written_at[lost[0]] if lost and is_failover else None

    def write(self):
        with open(self.domain.host.xen / f"suspended.{self}", "w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                return
            if self.domain in self.domain.host.domains():
                self.serial += 1
                os.pwrite(self.disk.fileno(), self.serial.to_bytes(8, "big"), 0)
                self.writes.append(self.serial)
                self.written_at[self.serial] = time.time()


def open_by_inode(folder, inode):
    """A migration renames the volume just after the guest has arrived."""
    for _ in range(3):
        for entry in os.scandir(folder):
            if entry.inode() == inode:
                try:
                    return open(entry.path, "r+b", buffering=0)
                except FileNotFoundError:
                    break
    return None
