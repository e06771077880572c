"""What a command means for the oracle, whether the walk chose it or an error recommended it.

An effect gets the oracle, the VM that the command names, and the result. It
runs after failures too: a broken job may have done a part of its work.
What a start boots is checked by invariants.py, for every new domain.
"""
import re

import world
from advice import REPORTS
from invariants import announces_loss, describe
from truth import require, require_safe

STORED = r"backup (\d{8}T\d{6}Z) of (\S+) in (\w+) is stored"
LOSES_LINK = r"(?:Nothing|Guard) starts (\w+) at boot"
NO_SUCH_VM = r"xendeck: no VM is called|which may have a VM called"
REFUSALS = (2, 3, 4)


def may_have_acted(result):
    return result.status not in REFUSALS and not re.search(NO_SUCH_VM, result.output)


def replicate(truth, vm, result):
    vm.could_fail_over |= may_have_acted(result) and "--backup" not in result.args
    follow_round(truth, vm, result)


def follow_round(truth, vm, result):
    for name in re.findall(r"sent .* to the replica of \S+ on (\w+)", result.output):
        host = truth.world.host(name)
        if vm.rivals or vm.unsure:
            continue
        copies = [world.records(volume) for volume in host.volumes() if volume.name.startswith("replica.")]
        require(all(records in copies for records in vm.content.values()),
                f"the replica of {vm.name} on {name} lacks its current disks ({describe(vm.content)})")
        vm.replicas[host] = vm.last_round = len(vm.history) - 1
        vm.ran_in_round = truth.domain(vm) is not None


def protect(truth, vm, result):
    vm.stops_for_backup |= result.option("--mode") == "stop"
    (forget_replicas if "--mirror" in result.args else replicate)(truth, vm, result)


def start(truth, vm, result):
    if announces_loss(result) and not result.ok and may_have_acted(result):
        vm.warned = True
    if re.search(r": copy (the last changes|.* to pool)", result.output):
        forget_replicas(truth, vm, result)


def choose(truth, vm, result):
    """Whichever copy was chosen, its disks are the current ones from now on."""
    if result.ok and vm.rivals:
        vm.warned = True
        vm.rivals = []
    if vm.mirrored and may_have_acted(result):
        chosen = truth.disks_on(vm, truth.world.host(result.option("--on")))
        vm.warned = vm.warned or not vm.is_current(chosen or {})


def forget_replicas(truth, vm, result):
    if may_have_acted(result):
        vm.replicas = {}


def change(truth, vm, result):
    memory, removed = result.option("--memory"), result.option("--remove-disk")
    if not may_have_acted(result):
        return
    if memory:
        reached_all = result.ok and not truth.world.dead_hosts()
        vm.kib = int(memory.rstrip("M")) * 1024 if reached_all else None
    elif not any(map(result.option, ("--cd", "--autostart", "--type"))):
        vm.replicas = {}
    if removed and result.ok:
        vm.acknowledge({vdev: records for vdev, records in vm.content.items() if vdev != removed})
    elif removed:
        vm.may_become({removed: None})


def rename(truth, vm, result):
    if not result.ok:
        return
    old, vm.name = vm.name, result.args[2]
    if all(other.name != old for other in truth.living()):
        require(f'"{old}"' not in (truth.world.top / "xendeck.conf").read_text(), f"a rule still names {old}")
    names = {definition["name"] for _, _, definition in truth.definitions(vm, [vm.home])}
    require(names == {vm.name} or not vm.home.up, f"after the rename, {vm.home.name} defines it as {names}")


def snapshot_contents(truth, label):
    return [world.records(volume) for volume in truth.world.volumes() if volume.name.startswith(f"snap.{label}..")]


def snapshot(truth, vm, result):
    label = result.args[2]
    if not result.ok or vm.rivals or vm.unsure:
        return
    taken = snapshot_contents(truth, label)
    require(vm.content[vm.root] in taken, f"the snapshot {label} is not of the current disks of {vm.name}")
    vm.snapshots[label] = vm.content


def go_back(truth, vm, content, result):
    """A replica counts again once the round at its end has brought it these disks."""
    had_replicas = [host for host in vm.replicas if host.up and truth.is_calm(vm)]
    if may_have_acted(result):
        vm.replicas = {}
    if result.ok:
        vm.unsure = {}
        vm.before_rewind = vm.content
        vm.acknowledge(content)
        for host in had_replicas:
            require(re.search(rf"replicate {vm.name} to {host.name}|replica on {host.name} cannot be updated", result.output),
                    f"it has tried no round to {host.name}")
    elif may_have_acted(result):
        vm.may_become(content)


def rollback(truth, vm, result):
    label = result.option("--to") or result.args[2]
    past = vm.snapshots.get(label, {})
    content = {vdev: past.get(vdev, records) for vdev, records in vm.content.items()}
    if result.ok:
        if "used up" in result.output:
            vm.snapshots.pop(label, None)
        elif past:
            require(past[vm.root] in snapshot_contents(truth, label), f"the rollback has not kept the snapshot {label}")
        # A disk that was replaced since has no such snapshot, and the preview names it.
        found = truth.disks_on(vm, vm.home) or {}
        for vdev in content:
            if vdev != vm.root and found.get(vdev) == vm.content[vdev]:
                content[vdev] = vm.content[vdev]
    go_back(truth, vm, content, result)
    follow_round(truth, vm, result)


def snapshot_delete(truth, vm, result):
    if result.ok:
        vm.snapshots.pop(result.args[3], None)


def backup(truth, vm, result):
    if not result.ok or "--dry-run" in result.args:
        return
    number, _, store = re.findall(STORED, result.output)[-1]
    stored = truth.world.backed_up_records(store, number, vm.root)
    if vm.rivals or vm.unsure:
        return
    require(stored == vm.content[vm.root],
            f"the backup of {vm.name} has {describe({vm.root: stored})}, but the VM has {describe(vm.content)}")
    vm.backups[number] = vm.content


def note_backups(truth, result):
    """Of any command, even if it has failed in another store."""
    for number, name, store in re.findall(STORED, result.output):
        vm = truth.named(name)
        vm.stored[store] = len(vm.history) - 1
        vm.archives[store] = truth.world.last_repository(store), number
        vm.stored_while_off.discard(store)
        if truth.domain(vm) is None:
            vm.stored_while_off.add(store)


def note_lost_links(truth, result):
    """A plan that gives up a VM's link must say what starts the VM instead."""
    if may_have_acted(result) and "--dry-run" not in result.args and result.args[0] not in REPORTS:
        text = " ".join(result.output.split())
        for vm in truth.living():
            vm.link_given_up |= vm.name in re.findall(LOSES_LINK, text)
            vm.link_ends_at_failover |= f"would have no link. Run: xendeck set {vm.name} --autostart yes" in text


def restore(truth, vm, result):
    if vm.deleted and not result.option("--as"):
        undelete(truth, vm, result)  # its content stays: the deleted disks are its newest point
        return
    if vm.destroyed or result.option("--as"):
        return
    past = vm.backups[result.option("--to") or result.option("--backup")]
    go_back(truth, vm, past, result)
    if may_have_acted(result):
        vm.kib = None
        # Disks that were added since may stay or go.
        for vdev, records in vm.history[-2 if result.ok else -1].items():
            if vdev not in past:
                vm.may_become({vdev: records if result.ok else None})
    follow_round(truth, vm, result)


def rewind(truth, vm, result):
    """An undo leaves the disks alone that the rewind has left alone."""
    if "--undo" in result.args:
        found = truth.disks_on(vm, vm.home) or {}
        go_back(truth, vm, {vdev: records if vdev != vm.root and found.get(vdev) == records else vm.before_rewind[vdev]
                            for vdev, records in vm.content.items()}, result)
        follow_round(truth, vm, result)
    elif result.option("--to"):
        (restore if result.option("--to") in vm.backups else rollback)(truth, vm, result)


def save(truth, vm, result):
    vm.saved = vm.saved or result.ok


def clone(truth, vm, result):
    for copy in truth.adopt_new_vms():
        require(not result.ok or vm.rivals or vm.is_current(copy.content),
                f"the clone has {describe(copy.content)}, but {vm.name} has {describe(vm.content)}")


def delete(truth, vm, result):
    for host, at in vm.replicas.items():
        require_safe(not host.up or truth.is_stored(vm.history[at], host),
                     f"the deletion of {vm.name} has destroyed its replica on {host.name}")
    if may_have_acted(result):
        vm.replicas = {}
        vm.crashed = False
        vm.deleting = not result.ok
        vm.deleted = vm.deleted or result.ok


def undelete(truth, vm, result):
    if result.ok:
        vm.deleted = vm.deleting = False
    elif may_have_acted(result):
        vm.deleting = True


def purge(truth, result):
    """It may destroy deleted VMs and lost writes of that name, but never a living VM's disks."""
    if not may_have_acted(result):
        return
    name = result.args[1]
    for vm in truth.vms:
        if vm.deleted and name in ("--all", vm.name):
            vm.purged = True
        if name == "--all" or "-lost" in name:
            vm.lost = [content for content in vm.lost if truth.is_stored(content)]


EFFECTS = {
    "start": start,
    "replicate": replicate,
    "protect": protect,
    "replica delete": forget_replicas,
    "replica choose": choose,
    "move": forget_replicas,
    "migrate": forget_replicas,
    "set": change,
    "rename": rename,
    "snapshot": snapshot,
    "rollback": rollback,
    "snapshot delete": snapshot_delete,
    "backup create": backup,
    "backup restore": restore,
    "rewind": rewind,
    "save": save,
    "clone": clone,
    "delete": delete,
    "undelete": undelete,
}


def apply(truth, result):
    note_backups(truth, result)
    note_lost_links(truth, result)
    if result.args[0] in ("evacuate", "maintenance"):
        for vm in truth.living():
            forget_replicas(truth, vm, result)
    if result.args[0] == "purge":
        purge(truth, result)
    for command, effect in EFFECTS.items():
        words = command.split()
        if result.args[:len(words)] == words:
            vm = truth.named(result.args[len(words)])
            if vm is not None:
                effect(truth, vm, result)
    truth.adopt_new_vms()
