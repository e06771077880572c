"""The last act: what protection has promised must hold after a disaster."""
from dataclasses import dataclass

import audit
import remedies
from operations import running
from truth import Vm, require


@dataclass
class Promise:
    vm: Vm
    name: str
    definition: dict
    is_protected: bool  # else it has only its backup
    fails_over: bool


def take_promises(walk):
    """At least one, so that no disaster is harmless."""
    found = remedies.protection(walk)
    if not any(map(remedies.has_way_back, found.values())):
        remedies.close_gaps(walk, walk.random.choice(list(found)))
        found = remedies.protection(walk)
    promises = []
    for vm, row in found.items():
        walk.note(f"protection of {vm.name}: {row['gap'] or 'no gap'}")
        if remedies.has_way_back(row):
            require(vm.stored, f"protection sees no gap in the backups of {vm.name}, but it has none")
            _, _, definition = walk.truth.definitions(vm, [vm.home])[0]
            promises.append(Promise(vm, vm.name, definition, remedies.is_protected(row), row["failover"].startswith("to ")))
    return promises


def destroy(walk, hosts):
    for host in hosts:
        walk.note(f"{host.name} is destroyed with its disks")
        host.destroy()
    for vm in walk.truth.vms:
        vm.destroyed = vm.destroyed or vm.home in hosts
        vm.lost = [content for content in vm.lost if walk.truth.is_stored(content)]
        vm.replicas = {host: instant for host, instant in vm.replicas.items() if host not in hosts}
        vm.snapshots = {}


def reinstall(walk, host):
    walk.note(f"{host.name} is reinstalled")
    host.boot()


def check(walk, promise, instant):
    """The VM must be itself again, with its data of that instant or a later one."""
    vm, name = promise.vm, promise.name
    domain = walk.truth.domain(vm)
    require(domain is not None, f"{name} was promised, but no VM with its UUID runs")
    require(domain.name == name, f"{name} came back as {domain.name}")
    require(vm.came_back_at >= instant, f"{name} came back with older data than was promised")
    _, _, definition = walk.truth.definitions(vm, [domain.host])[0]
    require(definition["macs"] == promise.definition["macs"], f"{name} came back with other MAC addresses")
    if "kernel" in promise.definition["boots"]:
        kernel = definition["boots"].get("kernel")
        require(kernel and domain.host.file_at(kernel).read_text() == vm.identity,
                f"{name} came back without its own kernel")
    walk.brought_back["protected" if promise.is_protected else "backed up"] += 1


def lose_host(walk, is_reinstalled):
    """Returns the host."""
    promises = take_promises(walk)
    host = walk.random.choice(promises).vm.home
    promises = [promise for promise in promises if promise.vm.home is host]
    if not is_reinstalled:
        walk.world.let_console_look()
    destroy(walk, [host])
    if is_reinstalled:
        reinstall(walk, host)
    else:
        walk.xendeck("failover", host.name, "--confirm-down", host.name, "--yes")
    audit.compare_views(walk)
    for promise in promises:
        vm = promise.vm
        if running(walk, vm):
            instant = vm.last_round
        else:
            require(is_reinstalled or not promise.fails_over, f"{vm.name} was promised a failover")
            instant = max([*vm.stored.values(), *vm.replicas.values()])
            remedies.take_first_way_back(walk, promise.name)
        check(walk, promise, instant)
    return host


def lose_all_but_a_store(walk):
    promises = take_promises(walk)
    witness = walk.random.choice(promises).vm
    store = walk.random.choice(sorted(witness.stored))
    destroy(walk, walk.world.hosts)
    walk.note(f"so are the admin machine and each store but {store}")
    walk.world.keep_only(store)
    for host in walk.world.hosts:
        reinstall(walk, host)
    remedies.attempt(walk, "backup", "restore", "--all", "--store", str(walk.world.stores[store]), "--start")
    for promise in promises:
        if store in promise.vm.stored:
            if store in promise.vm.stored_while_off:
                walk.xendeck("start", promise.name, "--lose-unwritten", "--keep-identity", "--yes")
            check(walk, promise, promise.vm.stored[store])


def last_act(walk):
    walk.note("the last act")
    if walk.random.random() < 0.4:
        lose_all_but_a_store(walk)
    else:
        lose_host(walk, is_reinstalled=walk.random.random() < 0.4)
    alarms = walk.xendeck("alarms").output
    for vm in walk.truth.vms:
        if vm.deleted:
            require(not walk.truth.definitions(vm, walk.world.hosts), f"the deleted {vm.name} is back")
        if not any(other.destroyed and other.name == vm.name for other in walk.truth.living()):
            require(f" {vm.name} is lost" not in alarms, f"an alarm offers to bring {vm.name} back")
