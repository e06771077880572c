#!/usr/bin/python3 -S
"""A guest: it keeps its disks open, and fills the first with numbered blocks.

The VM db logs to a console that ends outside its host:

    found HOST WRITER [WRITER:COUNT...]   what its disk held when it began to run
    wrote HOST WRITER BLOCK TIME          after a write with O_DSYNC has returned
    failed HOST WRITER BLOCK TIME

Other VMs write nothing. "guest.py DEVICE" only prints the line "found".
The mock xl calls it with "start ID NAME DISK..." and "stop ID".
"""
import fcntl
import itertools
import mmap
import os
import sys
import time

BLOCK_SIZE = 4096
PAUSE_S = 0.2


def lock(path):
    file = open(path, "w")
    fcntl.flock(file, fcntl.LOCK_EX)
    return file


def is_running(domid):
    with open(f"doms/{domid}") as file:
        return file.read().split()[3] == "-b----"


def content(writer, number):
    return f"{writer} {number:22}\n".encode() * (BLOCK_SIZE // 32)


def read_writers(disk):
    chunk = mmap.mmap(-1, 1 << 20)
    for number in itertools.count():
        offset = number * BLOCK_SIZE % len(chunk)
        if offset == 0:
            os.preadv(disk, [chunk], number * BLOCK_SIZE)
        block = chunk[offset:offset + BLOCK_SIZE]
        writer = block[:8].decode(errors="replace")
        if block != content(writer, number):
            return
        yield writer


def summary(writers):
    return " ".join(f"{writer}:{len(list(run))}" for writer, run in itertools.groupby(writers))


def write_blocks(disk):
    """Yields after each attempt."""
    me = os.urandom(4).hex()
    console = os.open("/dev/hvc2", os.O_WRONLY | os.O_NOCTTY)
    os.system("stty -F /dev/hvc2 -opost")  # a line must leave in one piece

    def log(event, text):
        os.write(console, f"{event} {os.uname().nodename} {me} {text}\n".encode())

    writers = list(read_writers(disk))
    log("found", summary(writers))
    number = len(writers)
    block = mmap.mmap(-1, BLOCK_SIZE)
    while True:
        block[:] = content(me, number)
        try:
            os.pwrite(disk, block, number * BLOCK_SIZE)
        except OSError:
            log("failed", f"{number} {time.time():.2f}")
        else:
            log("wrote", f"{number} {time.time():.2f}")
            number += 1
        yield


def run(domid, name, steps):
    while not os.path.exists(f"/run/guest-{domid}.stop"):
        with lock(f"suspended.{name}"):
            if is_running(domid):
                next(steps, None)
        time.sleep(PAUSE_S)


def detach():
    os.setsid()
    with open("/sys/fs/cgroup/cgroup.procs", "w") as file:
        file.write("0")
    console = os.open("/dev/hvc0", os.O_RDWR | os.O_NOCTTY)
    for stream in range(3):
        os.dup2(console, stream)
    os.closerange(3, 256)


def device_of(disk):
    return disk if disk.startswith("/") else os.popen(f"drbdadm sh-dev {disk}").read().strip()


def start(domid, name, *targets):
    paths = list(map(device_of, targets))
    if os.fork():
        return
    detach()
    with lock(f"/run/guest-{domid}.alive"):
        disks = [os.open(path, os.O_RDWR | os.O_DIRECT | os.O_DSYNC) for path in paths]
        run(domid, name, write_blocks(disks[0]) if name == "db" else iter(()))
        for disk in disks:
            os.close(disk)
    os._exit(0)


def stop(domid):
    open(f"/run/guest-{domid}.stop", "w").close()
    lock(f"/run/guest-{domid}.alive").close()


if __name__ == "__main__":
    if sys.argv[1] == "start":
        start(*sys.argv[2:])
    elif sys.argv[1] == "stop":
        stop(sys.argv[2])
    else:
        side = os.open(sys.argv[1], os.O_RDONLY | os.O_DIRECT)
        print("found", os.uname().nodename, "reader", summary(read_writers(side)))
