"""A VM: what the operator wants of it, and what it has written.

A guest with a disk keeps writing a serial number to it. The number that a new
domain finds there shows which writes that disk has, whatever xendeck believes.
"""
import fcntl
import os
import threading

from rig import read, require, say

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

    def follow(self, domain):
        """Takes the domain that executes now, or None."""
        if self.unseen and self.has_lost_host():
            self.wanted, self.unseen = EITHER, False
        if domain != self.domain:
            say(f"  {self} runs on {domain.host}" if domain else f"  {self} is down")
            if domain:
                self.open_disk(domain)
                self.last = domain
                self.hosts.add(domain.host)
            self.domain = domain
        if domain and self.disk and not self.has_lost_disk:
            self.write()

    def open_disk(self, domain):
        opened = read(domain.host.xen / f"open.{self.uuid}").split()
        if not opened:
            require(not self.disk, f"{self} runs on {domain.host} without its disk")
            return
        self.disk = open_by_inode(domain.host.folder / "vg0", int(opened[1]))
        require(self.disk, f"the disk of {self} on {domain.host} was removed")
        found = int.from_bytes(self.disk.read(8), "big")
        self.writes = self.writes or [found]
        complaint = f"{self} runs on {domain.host} from outdated disks: they end at write {found} of {self.serial}"
        require(found in self.writes, complaint + ", which a failover had given up")
        is_failover = domain.host is not self.last.host and (self.has_lost_host() or self.may_lose_writes)
        require(found == self.writes[-1] or is_failover, complaint + ", and this is no failover")
        self.has_lost_disk = self.may_lose_writes = False
        del self.writes[self.writes.index(found) + 1:]
        self.first_serial = self.serial + 1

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
