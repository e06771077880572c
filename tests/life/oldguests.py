"""Guests of xen-tools: no UUID, thick volumes or files, and a link for xendomains."""
import re

import operations
from operations import command, living, running, thick
from truth import require
from world import CHUNK_BYTES, CHUNKS, IMAGES


def linked(walk, vm):
    return living(walk, vm) and vm.starts_at_boot


def paravirtual(walk, vm):
    return living(walk, vm) and vm.type in ("pv", "pvh")


def create(walk, host, place):
    name = operations.free_name(walk, None)
    lines = []
    if walk.random.random() < 0.3:
        lines.append(f"\"kernel = '/var/lib/vmlinuz-{name}'\"")
        host.file_at(f"/var/lib/vmlinuz-{name}").write_text("kernel")
    walk.note(f"xen-create-image on {host.name}: {name} {place} {' '.join(lines)}")
    host.run("DISK_SIZE=8M xen-create-image", name, place, *lines, check=True)
    vm, = walk.truth.adopt_new_vms()
    vm.had_link = True
    walk.truth.follow_definitions()
    operations.xendomains(walk, host)
    require(running(walk, vm), f"xendomains does not start {name}")


def places_of(seed):
    """Where the first guests of that walk have their disks. Two walks in five have none of these guests."""
    return [("lvm",), (), ("lvm", IMAGES), (IMAGES, IMAGES), ()][seed % 5]


def begin(walk, places):
    host = walk.random.choice(walk.world.hosts)
    for place in places:
        create(walk, host, place)


def is_quiet(walk):
    return not walk.world.dead_hosts() and all(
        walk.truth.is_calm(vm) and not operations.paused(walk, vm) for vm in walk.truth.living())


def keeps_running(*lines):
    """Whether these work, fail or are refused: what ran before runs afterwards."""
    def run(walk, vm):
        if not is_quiet(walk):
            return
        home = vm.home.name
        ran = [other for other in walk.truth.living() if running(walk, other)]
        for line in lines:
            command(line.replace("$home", home))(walk, vm)
        for other in ran:
            require(running(walk, other), f"{other.name} ran before, and is down now")
    return run


def change_type(walk, vm):
    wanted = "pvh" if vm.type == "pv" else "pv"
    if walk.xendeck("set", vm.name, "--type", wanted, "--yes").ok and is_quiet(walk):
        require(vm.type == wanted, f"{vm.name} is still defined as {vm.type}")
        keeps_running("reboot $vm --cold --yes")(walk, vm)


def make_thin(walk, vm):
    must_work = is_quiet(walk) and not vm.snapshots and not vm.saved
    result = walk.xendeck("move", vm.name, "--to", vm.home.name, "--pool", operations.pool_of(vm.home), "--yes")
    require(not thick(walk, vm) or not (result.ok or must_work), f"{vm.name} still has a thick volume")


def overflow(walk, vm):
    """Only the root's snapshot overflows, so a rollback could take the other disk back alone."""
    if not running(walk, vm) or not is_quiet(walk):
        return
    root = walk.truth.domain(vm).disks[vm.root]
    if not vm.home.is_thick(root):
        return
    with vm.home.room(8192 * len(vm.content)):  # one extent for data, and one for metadata
        result = command("snapshot $vm $label --yes")(walk, vm)
    require(result.ok, f"{vm.name} gets no snapshot in a group that is nearly full")
    label = result.args[2]
    walk.note(f"{vm.name} writes more than {label} can hold")
    walk.truth.write(walk.truth.domain(vm))
    with open(root, "r+b") as disk:
        for chunk in range(CHUNKS, root.stat().st_size // CHUNK_BYTES):
            disk.seek(chunk * CHUNK_BYTES)
            disk.write(label.encode())
    rows = map(str.split, walk.xendeck("snapshot", "list", vm.name).output.splitlines())
    require(any(label in row and "overflowed" in row for row in rows), f"the overflow of {label} is not shown")
    domain = walk.truth.domain(vm)
    result = walk.xendeck("rollback", vm.name, label, "--stop", "--yes")
    require(not result.ok and walk.truth.domain(vm) == domain, f"the rollback to {label} was not refused in time")
    walk.insist("snapshot", "delete", vm.name, label, "--yes")


def restore_without_room(walk, vm):
    if not is_quiet(walk) or vm.snapshots or vm.saved:
        return
    require(walk.xendeck(*operations.backup_words(vm), "--yes").ok, f"{vm.name} cannot be backed up")
    walk.guests_write()
    with vm.home.room(0):
        command(f"backup restore $vm --backup {list(vm.backups)[-1]} --stop --overwrite --yes")(walk, vm)
    require(walk.last.ok, f"{vm.name} cannot be restored in a full group")


def follow_alarms_about_links(walk):
    """A failover cannot take the link from a dead host."""
    if walk.truth.strays:
        for name in sorted({*re.findall(r"vm-autostart +(\w+) runs on", walk.xendeck("alarms").output)}):
            walk.insist("autostart", "disable", name, "--yes")


OPERATIONS = operations.OPERATIONS + [
    (8, linked, keeps_running("move $vm --to $other --with-disks --yes")),
    (6, linked, keeps_running("evacuate $home --with-disks --cold --yes")),
    (4, linked, keeps_running("maintenance $home on --with-disks --cold --yes",
                              "maintenance $home off --with-disks --cold --yes")),
    (3, linked, keeps_running("rename $vm $name --yes")),
    (6, paravirtual, change_type),
    (6, thick, make_thin),
    (10, thick, overflow),
    (10, thick, restore_without_room),
]
