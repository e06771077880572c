#!/usr/bin/python3 -BS
"""xl create, migrate and migrate-receive for the storm's hosts.

These are the life test's, which open disks and speak Xen's migration protocol.
This adds what real hosts need: locks, SSH and xl's log.
"""
import fcntl
import os
import sys
import time

import life_xl

build_unlocked = life_xl.build


def build(guest, state):
    with open("lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        open(f"/var/log/xen/xl-{guest['name']}.log", "w").close()
        domid = build_unlocked(guest, state)
    if guest["name"].endswith("--incoming"):
        time.sleep(2)  # its memory arrives
    return domid


def migrate(args):
    domid, transport = args[-2:]
    ssh = args[args.index("-s") + 1] if "-s" in args else "ssh"
    if ssh:
        transport = f"exec {ssh} {transport} xl migrate-receive {'-p' if '-p' in args else ''}"
    # The guest does not write while this is locked: see guest.py.
    with open(f"suspended.{life_xl.load(domid)['name']}", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        life_xl.migrate([domid, transport])
    os.write(os.open("events", os.O_RDWR | os.O_NONBLOCK), b"@releaseDomain\n")


life_xl.build = build
commands = dict(life_xl.COMMANDS, migrate=migrate)
commands[sys.argv[0].rpartition("xl.")[2]](sys.argv[1:])
