"""The steps of the walk. A new command is one row of OPERATIONS.

A row has a weight, the VMs that it suits, and a command line or a function.
A command may be refused: the invariants decide whether its result was right.
If it changes what a VM's disks must hold, it also needs a row in effects.py.
"""
import json
import re

from invariants import announces_loss, at_most_one_copy_runs, describe
from truth import require

NAMES = ("db", "web", "mail")
MAX_VMS = 2


# --- Which VMs a row suits -----------------------------------------------------

def living(walk, vm):
    return not vm.deleted


def running(walk, vm):
    return walk.truth.domain(vm) is not None


def stopped(walk, vm):
    return living(walk, vm) and not running(walk, vm)


def local(walk, vm):
    return living(walk, vm) and not vm.shared


def thick(walk, vm):
    return local(walk, vm) and vm.home.up and any(map(vm.home.is_thick, walk.truth.volumes_on(vm, vm.home).values()))


def unprotected(walk, vm):
    return local(walk, vm) and vm.home.up and not (vm.replicas or vm.mirrored or vm.on_files or thick(walk, vm))


def protected(walk, vm):
    return running(walk, vm) and bool(vm.replicas)


def replicated(walk, vm):
    return local(walk, vm) and bool(vm.replicas or vm.lost)


def orphaned(walk, vm):
    return living(walk, vm) and not vm.home.up


def alone(walk, vm):
    return running(walk, vm) and not walk.truth.has_stray(vm)


def has_stray(walk, vm):
    return living(walk, vm) and walk.truth.has_stray(vm)


def paused(walk, vm):
    return running(walk, vm) and "p" in walk.truth.domain(vm).state


def saved(walk, vm):
    return stopped(walk, vm) and vm.saved


def several_disks(walk, vm):
    return living(walk, vm) and len(vm.content) > 1


def snapshotted(walk, vm):
    return living(walk, vm) and bool(vm.snapshots)


def backed_up(walk, vm):
    return living(walk, vm) and bool(vm.backups)


def has_points(walk, vm):
    return snapshotted(walk, vm) or backed_up(walk, vm)


def has_lost(walk, vm):
    return living(walk, vm) and bool(vm.lost)


def set_aside(walk, vm):
    return vm.deleted and not vm.purged


# --- The words that a command line can use -------------------------------------

def free_name(walk, vm):
    taken = {other.name for other in walk.truth.living()}
    return walk.random.choice([name for name in NAMES if name not in taken] or ["spare"])


def other_host(walk, vm):
    others = [host for host in walk.world.hosts if host is not vm.home]
    return walk.random.choice([host for host in others if host.up] or others).name


def partner(walk, vm):
    return walk.random.choice([other.name for other in walk.truth.living() if other is not vm] or ["none"])


def pool_of(host):
    return f"{host.group}/pool"


WORDS = {
    "vm": lambda walk, vm: vm.name,
    "name": free_name,
    "host": lambda walk, vm: walk.random.choice(walk.world.live_hosts()).name,
    "other": other_host,
    "partner": partner,
    "pool": lambda walk, vm: pool_of(vm.home) if vm.shared else "nas",
    "memory": lambda walk, vm: f"{walk.random.choice((192, 256, 384, 512))}M",
    "disk": lambda walk, vm: max({*vm.content} - {vm.root}),
    "growth": lambda walk, vm: f"{vm.root}=+4M",
    "label": lambda walk, vm: f"s{len(walk.log)}",
    "snapshot": lambda walk, vm: walk.random.choice(sorted(vm.snapshots)),
    "backup": lambda walk, vm: walk.random.choice(list(vm.backups)),
}


def command(line):
    def run(walk, vm):
        args = []
        for word in line.split():
            if word == "$there":  # the pool of the host after --to
                args.append(pool_of(next(host for host in walk.world.hosts if host.name == args[-2])))
            else:
                args.append(WORDS[word[1:]](walk, vm) if word[0] == "$" else word)
        return walk.xendeck(*args)
    return run


def while_stopped(line):
    def run(walk, vm):
        if running(walk, vm):
            walk.xendeck("shutdown", vm.name, "--yes")
        command(line)(walk, vm)
    return run


def with_rules(act):
    """The VM first gets everything that names it in the settings."""
    def run(walk, vm):
        command("set $vm --autostart yes --home $host --apart-from $partner --yes")(walk, vm)
        command("checks add $vm --ping --address 127.0.0.1 --name $label --yes")(walk, vm)
        act(walk, vm)
    return run


def breaking(*lines, changes=6):
    """One of these commands, with a fault in the middle."""
    def run(walk, vm):
        count = walk.random.randint(1, changes)
        kind = walk.random.choice(("fail", "cut", "kill", "power", "cancel"))
        if kind == "fail":
            walk.note(f"change {count} of a volume will fail")
            walk.world.break_next_job("fault", f"{count} fail")
        elif kind == "cut":
            walk.note("the next copy will be cut short")
            walk.world.break_next_job("cut", str(count * 20000))
        elif kind == "kill":
            walk.note(f"xendeck and its steps will be killed at change {count} of a volume")
            walk.world.break_next_job("fault", f"{count} stall", lambda host: walk.world.kill_admin())
        elif kind == "cancel":
            walk.note(f"another operator will cancel the job at change {count} of a volume")
            walk.world.break_next_job("fault", f"{count} stall", walk.world.cancel_job)
        else:
            walk.note(f"the host that makes change {count} of a volume will lose power")
            walk.world.break_next_job("fault", f"{count} stall", lambda host: cut_power_in_job(walk, host))
        command(walk.random.choice(lines))(walk, vm)
    return run


# --- VMs -----------------------------------------------------------------------

def create(walk, _=None, shared=None):
    if len(walk.truth.living()) >= MAX_VMS:
        return None
    host = walk.random.choice(walk.world.live_hosts())
    if shared is None:
        shared = walk.random.random() < 0.3
    stays_off = ["--no-start"] if walk.world.dead_hosts() else []
    return walk.xendeck("create", free_name(walk, None), "--image", str(walk.world.top / "empty.img"),
                        "--setup", "none", "--keep-identity", "--type", "hvm", "--memory", "128M",
                        "--disk", "4M" if shared else "4M,4M", "--on", host.name,
                        "--pool", "nas" if shared else pool_of(host), *stays_off, "--yes")


def clone(walk, vm):
    if len(walk.truth.living()) <= MAX_VMS:
        command("clone $vm $name --keep-identity --no-start --yes")(walk, vm)


def insert_cd(walk, vm):
    """One host loses its copy first. Later starts and failovers there need it."""
    if walk.world.dead_hosts():
        return
    image = walk.world.top / "disc.iso"
    if not image.exists():
        image.write_bytes(bytes(32768) + b"\1CD001".ljust(2048, b"\0"))
        require(walk.xendeck("iso", "add", str(image)).ok, "the ISO cannot be added")
    copies = [host.top / "lib/xendeck-isos/disc.iso" for host in walk.world.hosts]
    walk.random.choice(copies).unlink()
    if not walk.xendeck("set", vm.name, "--cd", image.name, "--yes").ok:
        walk.xendeck("iso", "copy", image.name)
    require(all(copy.exists() and copy.read_bytes() == image.read_bytes() for copy in copies), "a host lacks the ISO")


def give_firmware(walk, vm):
    """Later starts, failovers and restores need the file."""
    if walk.world.dead_hosts():
        return
    image = walk.world.top / "OVMF.fd"
    image.write_bytes(b"_FVH".ljust(1 << 20, b"\0"))
    if walk.xendeck("set", vm.name, "--firmware", str(image), "--yes").ok:
        for host in walk.world.hosts:
            copies = [copy.read_bytes() for copy in host.top.glob("lib/xendeck-isos/uefi-*.fd")]
            require(copies == [image.read_bytes()], "a host lacks the firmware")


def resize_and_reboot(walk, vm):
    command("set $vm --memory $memory --yes")(walk, vm)
    result = command("reboot $vm --cold --yes")(walk, vm)
    require(running(walk, vm), f"the cold reboot has left {vm.name} down, with exit code {result.status}")


def rename_while_silenced(walk, vm):
    silenced = walk.xendeck("silence", vm.name, "--for", "1h").ok
    require(silenced or not vm.home.up, "the VM cannot be silenced")
    command("rename $vm $name --yes")(walk, vm)
    if silenced:
        require(f'"{vm.name}"' in walk.xendeck("silence", "list", "--json").output, "its silence is lost")
        require(walk.xendeck("unsilence", vm.name).ok, "its silence cannot be ended")


def purge_lost(walk, vm):
    walk.xendeck("purge", f"{vm.name}-lost", "--yes")


def undelete_lost(walk, vm):
    result = walk.xendeck("undelete", f"{vm.name}-lost", "--yes")
    require(not result.ok, "the outdated disks were undeleted beside the current ones")


def rewind_and_undo(walk, vm):
    point = walk.random.choice([*vm.backups, *sorted(vm.snapshots)])
    was_calm = walk.truth.is_calm(vm) and not walk.world.dead_hosts()
    result = walk.xendeck("rewind", vm.name, "--to", point, "--yes")
    if was_calm and result.ok and f"xendeck rewind {vm.name} --undo" in result.output:
        require(walk.xendeck("rewind", vm.name, "--undo", "--yes").ok, "the promised undo fails")


def backup_words(vm):
    return ["backup", "create", vm.name, *(["--mode", "stop", "--yes"] if vm.on_files or vm.stops_for_backup else [])]


def must_back_up(option):
    """A dead host may block only storage that it could reach, and a backup that must start the VM again."""
    def run(walk, vm):
        needs_all_hosts = vm.shared or vm.on_files or vm.stops_for_backup
        is_safe = walk.truth.is_calm(vm) and not (needs_all_hosts and walk.world.dead_hosts())
        result = walk.xendeck(*backup_words(vm), option)
        require(result.ok or not is_safe, f"the running {vm.name} cannot be backed up")
    return run


def must_replicate(walk, vm):
    is_safe = walk.truth.is_calm(vm) and bool(vm.replicas) and not walk.world.dead_hosts()
    result = walk.xendeck("replicate", vm.name)
    require(result.ok or not is_safe, f"all hosts are up, but {vm.name} cannot be replicated")


def start_on_replica(walk, vm):
    """The invariants require every write, as the plan announces no loss."""
    host = walk.random.choice(sorted(host.name for host in vm.replicas))
    walk.xendeck("shutdown", vm.name, "--yes")
    line = walk.random.choice((f"start $vm --on {host} --yes", f"move $vm --to {host} --yes"))
    walk.random.choice((command, command, breaking))(line)(walk, vm)


# --- Hosts ---------------------------------------------------------------------

def cut_power(walk, host):
    walk.note(f"{host.name} loses power")
    for vm in walk.truth.vms:
        domain = walk.truth.domain(vm)
        vm.crashed = vm.crashed or (domain is not None and domain.host is host)
    host.power_off()


def cut_power_in_job(walk, host):
    if len(walk.world.live_hosts()) > 1:
        cut_power(walk, host)


def host_dies(walk, _):
    if len(walk.world.live_hosts()) > 1:
        cut_power(walk, walk.random.choice(walk.world.live_hosts()))


def fail_over(walk, host):
    """Whatever the journal, a VM with a replica on a live host must run afterwards."""
    due = [vm for vm in walk.truth.living()
           if vm.crashed and vm.home is host and walk.truth.is_calm(vm) and any(other.up for other in vm.replicas)]
    confirmations = [word for dead in walk.world.dead_hosts() for word in ("--confirm-down", dead.name)]
    result = walk.xendeck("failover", host.name, *confirmations, "--yes")
    for vm in walk.truth.living():
        if vm.home is host and announces_loss(result) and result.status in (1, 7):
            vm.warned = True
    # No guard or console has seen what ran there. Where no round shows it either, it names the VM for the operator.
    named = re.findall(r"\w+", "".join(re.findall(r"unknown whether (.*) ran on", result.output)))
    named += re.findall(r"(\w+) was stopped when last seen", result.output)
    if "what was started or moved there since is unknown" in result.output:
        named += [vm.name for vm in walk.truth.living() if vm.shared or vm.mirrored]
    for vm in walk.truth.living():
        if vm.crashed and vm.home is host and not vm.ran_in_round and vm.name in named:
            walk.note("as recommended:")
            walk.xendeck("start", vm.name, "--confirm-down", vm.name, "--yes")
    for vm in due:
        require(running(walk, vm), f"{vm.name} has a replica on a live host, but did not fail over")


def promised_restarts(walk, host):
    for line in walk.xendeck("outlook", "--json").output.splitlines():
        if line.lstrip().startswith(f'{{ "host": "{host.name}"'):
            return json.JSONDecoder().raw_decode(line.lstrip())[0]["restart"]
    return 0


def keep_promise(walk, vm):
    """The VM's host dies, and the failover must do what outlook has just promised."""
    host = vm.home
    if len(walk.world.live_hosts()) == 1:
        return
    promised = promised_restarts(walk, host)
    guests = [walk.truth.by_identity(domain.identity) for domain in host.domains()]
    cut_power(walk, host)
    fail_over(walk, host)
    started = sum(running(walk, guest) for guest in guests)
    require(started >= promised, f"outlook promised to restart {promised} VMs of {host.name}, but {started} run")


def die_with_journal(walk, vm):
    if len(walk.world.live_hosts()) > 1:
        cut_power(walk, vm.home)
        walk.random.choice((lose_journal, switch_journal))(walk, None)
        fail_over(walk, vm.home)


def boot(walk, host):
    walk.note(f"{host.name} returns")
    host.boot()
    for vm in walk.truth.vms:
        vm.crashed = vm.crashed and vm.home is not host
    xendomains(walk, host)


def xendomains(walk, host):
    """A link that its host kept while it was down may start an outdated copy."""
    if not any(host.top.glob("auto/*")):
        return
    host.run("xendomains", "start")
    for domain in host.domains():
        if domain.key in walk.truth.seen | walk.truth.strays:
            continue
        vm = walk.truth.by_identity(domain.identity)
        walk.note(f"xendomains starts {domain.name} on {host.name}, with {describe(domain.content())}")
        if vm.deleted or not vm.is_current(domain.content()):
            walk.truth.strays.add(domain.key)
        else:
            walk.truth.seen.add(domain.key)
            vm.home, vm.saved, vm.ran_in_round = host, False, False
        walk.truth.write(domain)
    at_most_one_copy_runs(walk.truth)


def reboot_hosts(walk):
    """Each VM that ran runs again, once. The walk starts those without a link, in guard's place."""
    ran = [vm for vm in walk.truth.living() if running(walk, vm)]
    for host in walk.world.hosts:
        walk.note(f"{host.name} shuts down")
        for domain in host.domains():
            host.xl("destroy", str(domain.domid))
        host.power_off()
        boot(walk, host)
    for vm in walk.truth.vms:
        require(not walk.truth.has_stray(vm), f"the reboot has started an outdated copy of {vm.name}")
    for vm in ran:
        if not running(walk, vm):
            require(not vm.starts_at_boot, f"{vm.name} no longer starts at boot")
            walk.insist("start", vm.name, "--lose-unwritten", "--keep-identity", "--yes")
    require(sorted(domain.name for domain in walk.world.domains()) == sorted(vm.name for vm in ran),
            "other VMs run than before the reboot")


def start_all_defined(walk, host):
    """Starts the local VMs that the host has definitions for, current or not."""
    for vm in walk.truth.living():
        content = walk.truth.disks_on(vm, host)
        if vm.shared or vm.warned or not content:
            continue
        is_outdated = content[vm.root] not in vm.choices(vm.root)
        if not is_outdated and (vm.home is not host or walk.truth.copies(vm) or not vm.is_current(content)):
            continue
        _, path, definition = walk.truth.definitions(vm, [host])[0]
        if any(domain.name == definition["name"] for domain in host.domains()):
            continue
        if any("script" in disk for disk in definition["disks"]):
            continue  # DRBD decides: see start_by_hand in mirrors.py
        walk.note(f"xl create starts {vm.name} on {host.name}, with {describe(content)}")
        host.xl("create", path)
        domain = next(copy for copy in walk.truth.copies(vm) if copy.host is host)
        (walk.truth.strays if is_outdated else walk.truth.seen).add(domain.key)
        walk.truth.write(domain)


def host_returns(walk, _):
    if walk.world.dead_hosts():
        host = walk.random.choice(walk.world.dead_hosts())
        boot(walk, host)
        if walk.random.random() < 0.3:
            start_all_defined(walk, host)


def stop_and_start_cluster(walk, _):
    """The hosts' timers never fire, so the start finds them still up."""
    ran = [vm for vm in walk.truth.living() if running(walk, vm)]
    if walk.world.dead_hosts() or any(has_stray(walk, vm) or paused(walk, vm) or not walk.truth.is_calm(vm)
                                      for vm in walk.truth.living()):
        return
    require(walk.xendeck("cluster", "stop", "--deadline", "20m", "--yes").ok, "the cluster does not stop")
    require(not walk.world.domains(), "a VM still runs")
    walk.xendeck("cluster", "start", "--yes")
    require(ran == [vm for vm in walk.truth.living() if running(walk, vm)], "other VMs run than before")


def stop_strays(walk, _):
    for domain in walk.world.domains():
        if domain.key in walk.truth.strays:
            walk.note(f"xl destroy stops the outdated {domain.name} on {domain.host.name}")
            domain.host.xl("destroy", str(domain.domid))


# --- The admin machine ---------------------------------------------------------

def lose_journal(walk, _):
    walk.note(f"the {walk.world.journal} journal is lost")
    walk.world.lose_journal()
    if walk.world.journal in walk.truth.broken:
        walk.truth.broken.add("lost")


def switch_journal(walk, _):
    walk.world.journal = "second" if walk.world.journal == "first" else "first"
    walk.note(f"the {walk.world.journal} journal is used from now on")


def step_clock(walk, _):
    seconds = walk.random.choice([shift for shift in (-7200, 0, 7200) if shift != walk.world.clock])
    walk.note(f"the admin machine's clock is set to {seconds:+} s")
    walk.world.set_clock(seconds)


def follow_alarms(walk, _):
    walk.follow_advice(walk.xendeck("alarms"))


# Weight, the VMs that it suits (None if it needs no VM), and what it does.
OPERATIONS = [
    (6, None, create),
    (14, stopped, command("start $vm --lose-unwritten --yes")),
    (6, living, command("start $vm --on $host --yes")),
    (2, stopped, command("start $vm --on $other --with-disks --yes")),
    (8, protected, start_on_replica),
    (10, orphaned, command("start $vm --on $host --confirm-down $vm --yes")),
    (3, running, command("shutdown $vm --yes")),
    (2, running, command("kill $vm --yes")),
    (1, alone, command("reboot $vm --yes")),
    (3, alone, resize_and_reboot),
    (1, running, command("pause $vm --yes")),
    (8, paused, command("unpause $vm --yes")),
    (1, alone, command("save $vm --yes")),
    (10, saved, command("restore $vm --stale --yes")),
    (3, alone, command("migrate $vm --to $other --yes")),
    (2, alone, command("migrate $vm --to $other --with-disks --yes")),
    (1, living, command("move $vm --to $other --yes")),
    (1, running, command("move $vm --to $other --with-disks --yes")),
    (1, stopped, command("move $vm --to $other --with-disks --yes")),
    (3, stopped, command("move $vm --to $other --pool $there --yes")),
    (1, living, command("move $vm --pool $pool --yes")),
    (24, unprotected, command("replicate $vm --to $other")),
    (5, local, command("replicate $vm --to $other")),
    (8, replicated, must_replicate),
    (2, local, command("protect $vm --replica $other --priority 2 --yes")),
    (1, replicated, command("unprotect $vm --yes")),
    (1, replicated, command("replica delete $vm --yes")),
    (2, living, command("set $vm --memory $memory --yes")),
    (1, living, command("set $vm --add-disk 4M --yes")),
    (1, several_disks, command("set $vm --remove-disk $disk --lose-unwritten --yes")),
    (1, living, command("set $vm --grow-disk $growth --yes")),
    (3, living, insert_cd),
    (1, living, give_firmware),
    (1, living, command("set $vm --cd none --yes")),
    (1, living, command("edit $vm")),
    (2, living, with_rules(command("rename $vm $name --yes"))),
    (1, living, with_rules(while_stopped("delete $vm --yes"))),
    (4, protected, with_rules(keep_promise)),
    (1, living, command("set $vm --autostart auto --home none --apart-from none --yes")),
    (2, living, rename_while_silenced),
    (2, living, command("snapshot $vm $label --yes")),
    (3, snapshotted, while_stopped("rollback $vm $snapshot --yes")),
    (1, snapshotted, command("rollback $vm $snapshot --stop --yes")),
    (1, snapshotted, command("snapshot delete $vm $snapshot --yes")),
    (1, living, clone),
    (1, running, must_back_up("--yes")),
    (6, has_stray, must_back_up("--yes")),
    (4, running, must_back_up("--dry-run")),
    (6, has_stray, command("replicate $vm")),
    (0.5, stopped, command("backup create $vm --yes")),
    (2, backed_up, while_stopped("backup restore $vm --backup $backup --yes")),
    (1, backed_up, command("backup restore $vm --backup $backup --stop --yes")),
    (4, has_points, rewind_and_undo),
    (1, living, command("rewind $vm")),
    (2, running, must_back_up("--store=vault")),
    (2, backed_up, command("backup keep $vm $backup")),
    (5, backed_up, command("backup test $vm")),
    (4, backed_up, breaking("backup test $vm")),
    (1, backed_up, command("backup restore --all --dry-run")),
    (4, replicated, command("replica test $vm")),
    (3, replicated, breaking("replica test $vm")),
    (1.5, living, while_stopped("delete $vm --yes")),
    (3, set_aside, command("undelete $vm --yes")),
    (2, set_aside, command("backup restore $vm --yes")),
    (4, set_aside, command("purge $vm --yes")),
    (2, has_lost, purge_lost),
    (1, has_lost, undelete_lost),
    (1, living, command("repair $vm --yes")),
    (2, None, lambda walk, _: walk.repair()),
    (2, None, follow_alarms),
    (3, local, breaking("replicate $vm --to $other")),
    (3, living, breaking("migrate $vm --to $other --with-disks --yes", "set $vm --add-disk 4M --yes",
                         "snapshot $vm $label --yes", "rename $vm $name --yes", "move $vm --pool $pool --yes")),
    (2, stopped, breaking("delete $vm --yes", "move $vm --to $other --pool $there --yes")),
    (3, orphaned, breaking("start $vm --on $host --confirm-down $vm --yes")),
    (2, running, stop_and_start_cluster),
    (2, None, host_dies),
    (3, running, keep_promise),
    (8, protected, keep_promise),
    (8, protected, die_with_journal),
    (6, orphaned, lambda walk, vm: fail_over(walk, vm.home)),
    (22, None, host_returns),
    (8, None, stop_strays),
    (2, None, lose_journal),
    (5, None, switch_journal),
    (2, None, step_clock),
]
