"""What must hold after every step, judged by the mocks' files and the oracle."""
from truth import require, require_safe

FROM_REPLICA = ("from its replica of", "its later writes are lost")
MAY_BE_OLDER = "may have a newer copy"
EXIT_CODES = range(8)


def describe(content):
    return ", ".join(f"{vdev}: {len(records)} records up to {max(records, default=0)}"
                     for vdev, records in sorted(content.items())) or "no disks"


def ends_properly(result):
    require(result.status is not None, "xendeck hangs")
    require(result.status in EXIT_CODES or result.broken, f"xendeck died with status {result.status}")
    require("Sanitizer" not in result.output and "runtime error:" not in result.output, "a sanitizer complains")


def announces_loss(result):
    return any(words in result.output for words in (*FROM_REPLICA, MAY_BE_OLDER))


def instant_of(vm, content):
    """The last time in the VM's history at which its disks were like these, or None."""
    written = {vdev: records for vdev, records in content.items() if records}
    for index, past in reversed(list(enumerate(vm.history))):
        is_same = all(past.get(vdev) == records for vdev, records in written.items())
        if is_same and (written or not any(past.values())):
            return index
    return None


def accept_loss(vm, domain, result):
    """A VM has started without some of its writes: only an announced failover may do that."""
    content = domain.content()
    found = f"{vm.name} runs on {domain.host.name} with {describe(content)}, but had {describe(vm.content)}"
    require_safe(vm.warned or announces_loss(result), f"{found}, and the plan announced no loss")
    require_safe(vm.warned or not vm.mirrored, f"{found}, although it is mirrored")
    instant = instant_of(vm, content)
    was_chosen = MAY_BE_OLDER in result.output and content in vm.strayed
    require_safe(instant is not None or was_chosen, f"{found}; its disks never were like that at one instant")
    require_safe(vm.warned or not vm.home.up, f"{found}, although {vm.home.name} is up and has the current disks")
    if result.args[0] == "failover":
        for host, newest in vm.replicas.items():
            require_safe(not host.up or instant >= newest, f"{found}, although {host.name} has a newer replica")
    if MAY_BE_OLDER in result.output:
        vm.rivals.append(vm.content)
    # Writes that an earlier failover gave up may be the VM's own again.
    vm.lost = [past for past in vm.lost if past != content] + [vm.content]
    vm.acknowledge(content)
    vm.replicas = {}


def accept_return(vm, domain):
    """disaster.py checks that this instant is late enough."""
    content = domain.content()
    require_safe(content in vm.history, f"{vm.name} came back with {describe(content)}; its disks never were like that")
    vm.came_back_at = instant_of(vm, content)
    vm.acknowledge(content)
    vm.destroyed = False
    vm.replicas = {}


def only_current_disks_start(truth, result):
    for domain in truth.world.domains():
        require_safe(None not in domain.disks.values(), f"a disk was removed under {domain.name} on {domain.host.name}")
        if domain.key in truth.seen or domain.key in truth.strays or not has_arrived(domain):
            continue
        vm = truth.by_identity(domain.identity)
        require_safe(vm is not None and not vm.deleted, f"the deleted {domain.name} runs on {domain.host.name}")
        others = [copy for copy in truth.copies(vm) if copy.key != domain.key and has_arrived(copy)]
        if result.args[0] not in ("reboot", "migrate"):
            require_safe(not others, f"{vm.name} was started on {domain.host.name} while another copy runs")
        if vm.destroyed:
            accept_return(vm, domain)
        elif not vm.is_current(domain.content()):
            accept_loss(vm, domain, result)
        reads_definition = result.args[0] in ("start", "failover", "move") or "--cold" in result.args
        if reads_definition and vm.kib and not truth.broken:
            require_safe(domain.kib == vm.kib, f"{vm.name} started with {domain.kib} KiB, but was set to {vm.kib}")
        truth.seen.add(domain.key)
        vm.link_given_up |= vm.link_ends_at_failover and not vm.home.up
        vm.home = domain.host
        vm.saved = vm.crashed = vm.warned = vm.ran_in_round = False
        vm.replicas.pop(domain.host, None)
        truth.write(domain)


def has_arrived(domain):
    """The two ends of a broken migration do not run."""
    return not domain.name.endswith(("--incoming", "--migratedaway"))


def at_most_one_copy_runs(truth):
    for vm in truth.vms:
        copies = [copy for copy in truth.copies(vm) if copy.key not in truth.strays and has_arrived(copy)]
        require_safe(len(copies) <= 1, f"{vm.name} runs on {' and '.join(copy.host.name for copy in copies)}")
        for copy in copies:
            content = {vdev: records for vdev, records in copy.content().items() if vdev in vm.content}
            require_safe(vm.is_current(content),
                         f"the disks of the running {vm.name} have {describe(content)}, not {describe(vm.content)}")


def no_write_is_gone(truth):
    for vm in truth.vms:
        if vm.purged or vm.destroyed:
            continue
        for vdev in vm.content:
            require_safe(any(truth.is_stored({vdev: records}) for records in vm.choices(vdev)),
                         f"no volume has the writes to {vdev} of {vm.name}")
        require_safe(all(map(truth.is_stored, vm.lost)),
                     f"the writes that {vm.name} lost in a failover were destroyed without a purge")


def tests_leave_nothing(truth):
    for host in truth.world.live_hosts():
        copies = host.domains(of_tests=True)
        require(all("backup-test-" in str(disk) for copy in copies for disk in copy.disks.values()),
                f"a restore test on {host.name} has a disk that is not its own")
        left = [*copies, *host.top.glob("netns.*"), *host.pool.glob("*backup-test-*")]
        require(truth.broken or not left, f"a restore test has left {left}")


def after_step(truth, result):
    tests_leave_nothing(truth)
    only_current_disks_start(truth, result)
    at_most_one_copy_runs(truth)
    no_write_is_gone(truth)
    truth.follow_definitions()


def nothing_is_left(mocks):
    left = list(mocks.nas.iterdir())
    for host in mocks.hosts:
        left += [*{*host.pool.iterdir(), *host.volumes()}, *host.top.glob("auto/*")]
        left += [*host.top.glob("netns.*"), *host.top.glob("doms/[0-9]*")]
        for folder in ("etc", "copies", "gates"):
            left += [path for path in (host.top / folder).rglob("*") if path.is_file() and path.stat().st_size]
    names = " ".join(str(path.relative_to(mocks.top)) for path in sorted(left))
    require(not left, f"every VM is deleted and purged, but these are left: {names}")
