#!/usr/bin/python3 -S
"""The life test's xl, with SSH, xl's log, and guests that use their disks.

While the host has the file hang.incoming, a migration to it waits with the disks
attached on both hosts.
"""
import os
import sys
import time

import guest
import life_xl

build_domain = life_xl.build
release_disks = life_xl.release


def device_of(disk):
    if "script" in disk:
        return os.popen(f"drbdadm sh-dev {disk['pdev_path']}").read().strip()
    return disk["pdev_path"]


def build(domain, state):
    name = domain["name"].removesuffix("--incoming")
    with guest.lock("lock"):
        open(f"/var/log/xen/xl-{domain['name']}.log", "w").close()
        domid = build_domain(domain, state)
    guest.start(domid, name, [device_of(disk) for disk in domain["disks"]])
    with open("acts", "a") as acts:
        print(f"{time.clock_gettime(time.CLOCK_BOOTTIME):.2f} end create {name}", file=acts)
    while name != domain["name"] and os.path.exists("hang.incoming"):
        time.sleep(1)
    return domid


def release(args):
    guest.stop(args[0])
    release_disks(args)


def migrate(args):
    domid, transport = args[-2:]
    ssh = args[args.index("-s") + 1] if "-s" in args else "ssh"
    if ssh:
        transport = f"exec {ssh} {transport} xl migrate-receive {'-p' if '-p' in args else ''}"
    with guest.suspended(domid) as suspension:
        def release_source(args):
            suspension.close()
            release(args)

        life_xl.release = release_source
        life_xl.migrate([domid, transport])
    os.write(os.open("events", os.O_RDWR | os.O_NONBLOCK), b"@releaseDomain\n")


life_xl.build = build
life_xl.release = release
commands = dict(life_xl.COMMANDS, migrate=migrate, release=release)
commands[sys.argv[0].rpartition("xl.")[2]](sys.argv[1:])
