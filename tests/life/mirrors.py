"""The further steps and invariants of the walks with mirrored VMs."""
from pathlib import Path

import operations
from operations import boot, breaking, command, cut_power, fail_over, living, local, paused, running
from truth import require

PROMISE = "loses nothing"


# --- Invariants ----------------------------------------------------------------

def is_in_sync(side):
    return side is not None and side.is_connected and side.disk == side.peer_disk == "UpToDate"


def bytes_of(side):
    return Path(side.file()).read_bytes()[:side.size]


def after_command(truth):
    sides = truth.world.sides()
    writers = [side.minor for side in sides if side.is_writable]
    require(len(writers) == len(set(writers)), "a mirror can be written on both hosts")
    for side in sides:
        about = f"DRBD {side.name} on {side.host}"
        require(side.fencing == "resource-and-stonith", f"{about} has no fencing")
        require(not side.allows_two or truth.broken, f"{about} still allows two Primaries")
        require(not is_in_sync(side) or bytes_of(side) == bytes_of(side.peer), f"{about} differs from its peer")
    unknown = "".join(path.read_text() for path in truth.world.top.glob("*/drbd/unknown"))
    require(not unknown, f"DRBD's tools do not know: {unknown}")


def nothing_is_left(mocks):
    left = [side.name for side in mocks.sides()] + list(mocks.top.glob("*/root/etc/drbd.d/*"))
    require(not left, f"every VM is deleted and purged, but DRBD still has {left}")


def is_whole(walk, vm):
    """Whether both hosts define it, and have all of its disks in sync."""
    found = walk.truth.definitions(vm, walk.world.live_hosts())
    return len(found) == 2 and all(is_in_sync(host.sides().get(disk["pdev_path"]))
                                   for host, _, definition in found for disk in definition["disks"])


def is_promised(walk, vm):
    """The promise is shown only while it is true, and always for a healthy mirror."""
    shown = PROMISE in walk.xendeck("protection", vm.name).output
    walk.last = None  # its exit code is no failure
    require(not shown or is_whole(walk, vm), f"protection says that {vm.name} {PROMISE}, but it is not in sync")
    require(shown or not serving(walk, vm), f"{vm.name} is in sync, but protection does not say that it {PROMISE}")
    return shown


# --- Which VMs a row suits -----------------------------------------------------

def mirrored(walk, vm):
    return living(walk, vm) and vm.mirrored


def convertible(walk, vm):
    return local(walk, vm) and not vm.mirrored and not walk.world.dead_hosts()


def healthy(walk, vm):
    return mirrored(walk, vm) and walk.truth.is_calm(vm) and is_whole(walk, vm)


def serving(walk, vm):
    return healthy(walk, vm) and running(walk, vm) and not paused(walk, vm)


def degraded(walk, vm):
    return mirrored(walk, vm) and not walk.world.dead_hosts() and not is_whole(walk, vm)


# --- Commands ------------------------------------------------------------------

def switch(verb):
    """It may be refused, but without a fault it must not fail half way."""
    def run(walk, vm):
        ran, is_safe = running(walk, vm), walk.truth.is_calm(vm) and not walk.world.dead_hosts()
        result = walk.xendeck(verb, vm.name, "--mirror", "--yes", *["--shared-link"] * (verb == "protect"))
        require(result.status not in (1, 7) or not is_safe, f"{verb} --mirror fails for {vm.name}")
        if result.ok:
            require(vm.mirrored == (verb == "protect"), f"{verb} --mirror has not changed the disks of {vm.name}")
            require(running(walk, vm) == ran, f"{verb} --mirror has started or stopped {vm.name}")
        return result
    return run


def must(*lines):
    """They work, and leave the mirror whole."""
    def run(walk, vm):
        for line in lines:
            require(command(line)(walk, vm).ok, f"'{line}' fails for a healthy mirror")
            require(is_whole(walk, vm), f"after '{line}', the mirror of {vm.name} is not whole")
            walk.guests_write()
    return run


def roll_back(walk, vm):
    label = f"s{len(walk.log)}"
    must(f"snapshot $vm {label} --yes", "migrate $vm --to $other --yes", f"rollback $vm {label} --stop --yes")(walk, vm)


def restore(walk, vm):
    must("backup create $vm --yes", "backup create $vm --yes")(walk, vm)
    must(f"backup restore $vm --backup {list(vm.backups)[-1]} --stop --yes")(walk, vm)


def any_command(walk, vm):
    command(walk.random.choice((
        "migrate $vm --to $other --yes", "move $vm --to $other --yes", "snapshot $vm $label --yes",
        "set $vm --grow-disk xvda=+4M --yes", "reboot $vm --cold --yes", "unprotect $vm --mirror --yes",
        "replicate $vm --verify", "rename $vm $name --yes")))(walk, vm)
    require(running(walk, vm), f"the command has left {vm.name} down")


def alarms(walk):
    return " ".join(walk.xendeck("alarms").output.split())


def mend(walk, vm):
    """As guard would, and after a split brain the operator."""
    if degraded(walk, vm) and "split brain" in walk.xendeck("replicate", vm.name).output:
        require(f"replica choose {vm.name}" in alarms(walk), "no alarm says how to end the split brain")
        walk.insist("replica", "choose", vm.name, "--on", vm.home.name, "--yes")
    if degraded(walk, vm):
        walk.insist("replicate", vm.name)
    require(not degraded(walk, vm), f"all hosts are up, but the mirror of {vm.name} stays apart")


# --- Faults --------------------------------------------------------------------

def write(walk, vm):
    domain = walk.truth.domain(vm)
    require(domain is not None and not domain.is_frozen, f"{vm.name} cannot write")
    walk.truth.write(domain)


def is_any_frozen(walk):
    return any(domain.is_frozen for domain in walk.world.domains())


def thaw(walk):
    """In guard's place, after each step."""
    for host in walk.world.dead_hosts():
        if is_any_frozen(walk):
            require(f"failover {host.name}" in alarms(walk), "no alarm says how to thaw the frozen disks")
            fail_over(walk, host)


def primary_dies(walk, vm):
    """invariants.py checks that it starts with every write."""
    promised = is_promised(walk, vm)
    walk.world.let_console_look()
    write(walk, vm)
    cut_power(walk, vm.home)
    fail_over(walk, vm.home)
    require(running(walk, vm) or not promised, f"protection said that {vm.name} {PROMISE}, but it did not fail over")


def secondary_dies(walk, vm):
    cut_power(walk, walk.world.peer_of(vm.home))
    thaw(walk)
    write(walk, vm)
    is_promised(walk, vm)


def with_link_cut(act):
    def run(walk, vm):
        walk.note("the mirrors' link is cut")
        with walk.world.fault("drbd.cut"):
            walk.world.run_handlers()
            write(walk, vm)
            act(walk, vm)
        walk.note("the link is back")
        walk.last = None
    return run


def in_resync(act):
    def run(walk, vm):
        with walk.world.fault("drbd.slow"):
            with_link_cut(write)(walk, vm)
            act(walk, vm)
        walk.note("the resync may end")
        walk.last = None
    return run


def both_die(walk, vm):
    for host in walk.random.sample(walk.world.hosts, 2):
        cut_power(walk, host)
    for host in walk.world.hosts:
        boot(walk, host)
    walk.insist("start", vm.name, "--lose-unwritten", "--keep-identity", "--yes")


def one_returns(walk, vm):
    """Both lose power, and the peer stays off. The VM's side is current, so choosing it loses nothing."""
    host, peer = vm.home, walk.world.peer_of(vm.home)
    for each in (host, peer):
        cut_power(walk, each)
    boot(walk, host)
    fail_over(walk, peer)
    walk.insist("replica", "choose", vm.name, "--on", host.name, "--all", "--confirm-down", peer.name, "--yes")
    require(vm.is_current(walk.truth.disks_on(vm, host)), f"the choice has changed the disks of {vm.name}")
    walk.insist("start", vm.name, "--on", host.name, "--confirm-down", vm.name, "--yes")


def stale_side_boots_alone(walk, vm):
    stale = walk.world.peer_of(vm.home)
    secondary_dies(walk, vm)
    cut_power(walk, vm.home)
    boot(walk, stale)
    fail_over(walk, vm.home)
    walk.xendeck("start", vm.name, "--on", stale.name, "--confirm-down", vm.name, "--yes")
    require(not running(walk, vm), f"{vm.name} runs on its stale side")


def split_brain(walk, vm):
    """The oracle requires that the loser's writes stay until a purge."""
    loser, stale = vm.home, walk.world.peer_of(vm.home)
    stale_side_boots_alone(walk, vm)
    walk.insist("replica", "choose", vm.name, "--on", stale.name, "--confirm-down", loser.name, "--yes")
    walk.insist("start", vm.name, "--on", stale.name, "--confirm-down", vm.name, "--yes")
    boot(walk, loser)
    is_promised(walk, vm)
    mend(walk, vm)


def undo_on_survivor(walk, vm):
    secondary_dies(walk, vm)
    result = command("unprotect $vm --mirror --confirm-down $other --yes")(walk, vm)
    require(result.ok and running(walk, vm) and not vm.mirrored, f"the mirror of {vm.name} cannot end on its survivor")


def disk_fails(walk, vm):
    host = walk.random.choice(walk.world.hosts)
    resource = walk.truth.definitions(vm, [host])[0][2]["disks"][0]["pdev_path"]
    walk.note(f"DRBD detaches {resource} on {host.name}")
    host.run("drbdadm", "detach", resource)
    write(walk, vm)
    is_promised(walk, vm)
    any_command(walk, vm)
    mend(walk, vm)


def start_by_hand(walk, vm):
    host, path, _ = walk.truth.definitions(vm, [walk.world.peer_of(vm.home)])[0]
    walk.note(f"xl create tries {vm.name} on {host.name}")
    require(not host.run("xl", "create", path), f"xl has started a second {vm.name}")


def begin(walk):
    vm = walk.truth.vms[0]
    require(switch("protect")(walk, vm).ok and is_promised(walk, vm), "the first VM cannot be mirrored")


def end(walk):
    """Whatever has happened, each mirror becomes whole, and keeps its promise."""
    for vm in walk.truth.living():
        mend(walk, vm)
    for vm in walk.truth.living():
        if serving(walk, vm):
            host = vm.home
            primary_dies(walk, vm)
            boot(walk, host)


OPERATIONS = operations.OPERATIONS + [
    (40, convertible, switch("protect")),
    (25, convertible, breaking("protect $vm --mirror --shared-link --yes", changes=40)),
    (1, mirrored, switch("protect")),
    (5, mirrored, switch("unprotect")),
    (5, mirrored, breaking("unprotect $vm --mirror --yes", changes=8)),
    (4, mirrored, is_promised),
    (15, degraded, command("replicate $vm")),
    (6, serving, must("migrate $vm --to $other --yes")),
    (2, serving, must("set $vm --grow-disk xvda=+4M --yes")),
    (2, serving, must("set $vm --add-disk 4M --yes")),
    (2, serving, must("replicate $vm --verify")),
    (3, serving, roll_back),
    (2, serving, restore),
    (2, serving, start_by_hand),
    (6, serving, primary_dies),
    (4, serving, secondary_dies),
    (3, serving, with_link_cut(primary_dies)),
    (4, serving, with_link_cut(any_command)),
    (2, serving, in_resync(primary_dies)),
    (3, serving, in_resync(any_command)),
    (1, serving, both_die),
    (1, serving, one_returns),
    (2, serving, stale_side_boots_alone),
    (3, serving, split_brain),
    (3, serving, disk_fails),
    (2, serving, undo_on_survivor),
]
