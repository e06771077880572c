"""The short walk before the last act. Its steps are those that a promise depends on."""
import shutil

import disaster
import remedies
import storefaults
from operations import command, free_name, living, pool_of, running, snapshotted, stopped, while_stopped
from truth import require

MAX_VMS = 2
RULES = (
    "protect --all --yes",
    "protect --all --store vault --yes",
    "protect $vm --backup daily --replica $other --yes",
    "protect $vm --backup daily --replica auto --yes",
    "protect $vm --backup daily --yes",
    "protect $vm --backup daily --store main,vault --yes",
)


def stored(walk, vm):
    return living(walk, vm) and bool(vm.stored)


def has_replica(walk, vm):
    return living(walk, vm) and bool(vm.replicas)


def dispensable(walk, vm):
    return living(walk, vm) and len(walk.truth.living()) > 1


def give_kernel(walk, vm):
    """As xen-tools does: it is a file of the VM's host alone."""
    kernel = f"/var/lib/vmlinuz-{len(walk.log)}"
    walk.note(f"{vm.name} boots {kernel} of {vm.home.name}")
    vm.home.file_at(kernel).write_text(vm.identity)
    _, path, _ = walk.truth.definitions(vm, [vm.home])[0]
    path.write_text(f'{path.read_text()}kernel = "{kernel}"\n')


def lose_boot_files(walk, vm):
    for host in vm.replicas:
        folder = host.file_at("/var/lib/xendeck-isos/boot")
        if folder.exists() and not host.definitions():
            walk.note(f"{host.name} loses its copies of boot files")
            shutil.rmtree(folder)


def create(walk, name):
    host = walk.random.choice(walk.world.hosts)
    remedies.obey(walk, "create", name, "--image", str(walk.world.top / "empty.img"), "--setup", "none",
                  "--type", "hvm", "--memory", "128M", "--disk", walk.random.choice(("4M", "4M", "4M", "4M,4M")),
                  "--on", host.name, "--pool", pool_of(host), "--keep-identity")
    vm = walk.truth.named(name)
    if walk.random.random() < 0.5:
        give_kernel(walk, vm)
    return vm


def begin(walk):
    vm = create(walk, free_name(walk, None))
    require(command(walk.random.choice(RULES))(walk, vm).ok, "the first VM cannot be protected")
    remedies.close_gaps(walk, vm)
    walk.guests_write()


def add_vm(walk, name):
    if len(walk.truth.living()) < MAX_VMS:
        vm = create(walk, name or free_name(walk, None))
        if walk.random.random() < 0.4:
            remedies.obey(walk, "protect", vm.name, "--replica", "auto")
        if walk.random.random() < 0.8:
            remedies.close_gaps(walk, vm)


def rename(walk, vm):
    before = remedies.protection(walk)[vm]
    command("rename $vm $name --yes")(walk, vm)
    after = remedies.protection(walk)[vm]
    for holds in (remedies.is_protected, remedies.has_way_back):
        require(holds(after) or not holds(before), f"the rename has opened a gap: {after['gap']}")


def delete(walk, vm):
    while_stopped("delete $vm --yes")(walk, vm)
    require(vm.deleted, f"{vm.name} cannot be deleted")


def then_namesake(free_the_name):
    def run(walk, vm):
        name = vm.name
        free_the_name(walk, vm)
        if name not in walk.truth.names().values():
            add_vm(walk, name)
    return run


def snapshot(walk, vm):
    result = command("snapshot $vm $label --yes")(walk, vm)
    listed = [row["snapshot"] for row in remedies.rows(walk, "snapshot", "list", vm.name)]
    require(result.ok and {*vm.snapshots} <= {*listed}, f"{vm.name} has {sorted(vm.snapshots)}, but {listed} are listed")


def reinstall(walk, _):
    """A rehearsal of the last act, which every VM must survive."""
    if all(map(remedies.has_way_back, remedies.protection(walk).values())):
        host = disaster.lose_host(walk, is_reinstalled=walk.random.random() < 0.5)
        if not host.up:
            disaster.reinstall(walk, host)


# As in operations.py.
OPERATIONS = [
    (2, None, add_vm),
    (3, living, rename),
    (4, living, then_namesake(rename)),
    (2, living, then_namesake(delete)),
    (5, dispensable, delete),
    (2, None, command("protect --all --yes")),
    (2, living, remedies.close_gaps),
    (2, stored, lambda walk, vm: remedies.obey(walk, "backup", "create", vm.name)),
    (3, has_replica, command("replicate $vm")),
    (4, has_replica, lose_boot_files),
    (2, running, command("migrate $vm --to $other --with-disks --yes")),
    (2, running, command("shutdown $vm --yes")),
    (2, stopped, command("start $vm --yes")),
    (2, living, snapshot),
    (3, snapshotted, command("rollback $vm $snapshot --stop --yes")),
    (3, None, reinstall),
    (2, stored, storefaults.goes_down),
    (2, stored, storefaults.is_locked),
    (2, stored, storefaults.is_damaged),
    (1, stored, storefaults.is_replaced),
    (1, stored, storefaults.loses_a_backup),
]
