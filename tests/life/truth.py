"""The oracle: what each VM has acknowledged, and what xendeck has promised.

A disk's content is the set of its numbered records, and a VM's content is a
dictionary from vdev to that. Every boot writes, so an outdated copy always
differs from the current one.
"""
from dataclasses import dataclass, field

import world


class Violation(Exception):
    """An invariant does not hold."""


def require(condition, complaint):
    if not condition:
        raise Violation(complaint)


def require_safe(condition: object, complaint: str) -> None:
    """For a safety rule."""
    require(condition, f"UNSAFE: {complaint}")


@dataclass(eq=False)
class Vm:
    identity: str  # see World.identity
    name: str
    home: world.Host  # where it ran last, or where its disks went since
    content: dict  # all acknowledged writes
    history: list = field(default_factory=list)  # every content that it has had
    unsure: dict = field(default_factory=dict)  # vdev: what else a broken job may have left; None is no disk
    replicas: dict = field(default_factory=dict)  # host: index into history
    snapshots: dict = field(default_factory=dict)  # label: content
    backups: dict = field(default_factory=dict)  # ID: content
    before_rewind: dict = field(default_factory=dict)  # its content before it last went back
    stored: dict = field(default_factory=dict)  # store: index into history of its newest backup, while that is intact
    archives: dict = field(default_factory=dict)  # store: the repository and ID of that backup
    stored_while_off: set = field(default_factory=set)  # the stores in which that backup is of a stopped VM
    last_round: int = 0  # index into history
    came_back_at: int = None  # index into history of what it started with after it was destroyed
    lost: list = field(default_factory=list)  # contents that a failover gave up, until a purge
    rivals: list = field(default_factory=list)  # contents of copies that have both been written
    strayed: list = field(default_factory=list)  # contents that xendomains has given its outdated disks
    kib: int = None  # the memory that "set" has promised
    type: str = None
    had_link: bool = False  # for xendomains
    link_given_up: bool = False  # a plan has said what starts it instead
    link_ends_at_failover: bool = False  # a plan has said so; a new journal cannot know a dead host's links
    could_fail_over: bool = False  # it has had a replica or shared disks, which forbid a link
    on_files: bool = False  # of one host, without reflinks
    stops_for_backup: bool = False  # by its rule
    shared: bool = False
    mirrored: bool = False
    saved: bool = False
    ran_in_round: bool = False  # it has run ever since its last round
    crashed: bool = False  # it ran when its host lost power, and has not run since
    warned: bool = False  # its next start may lose writes: a failover broke, or the operator chose a copy
    destroyed: bool = False  # its disks went with its host, and it has not run since
    deleted: bool = False
    deleting: bool = False  # a delete or undelete broke, and may still go either way
    purged: bool = False

    @property
    def root(self):
        return "xvda2" if "xvda2" in self.content else "xvda"

    @property
    def starts_at_boot(self):
        return self.had_link and not (self.link_given_up and self.could_fail_over)

    def acknowledge(self, content):
        self.content = content
        self.history.append(content)

    def may_become(self, content):
        for vdev, records in content.items():
            self.unsure.setdefault(vdev, []).append(records)

    def choices(self, vdev):
        return [self.content.get(vdev)] + self.unsure.get(vdev, [])

    def is_current(self, content):
        """A disk that it never had is fine while it is empty."""
        for vdev in {*content, *self.content}:
            is_new = vdev not in self.content and not content[vdev]
            if not is_new and content.get(vdev) not in self.choices(vdev):
                return False
        return True


class Truth:
    def __init__(self, mocks):
        self.world = mocks
        self.vms = []
        self.records = 0
        self.seen = set()  # the keys of domains whose start was checked
        self.strays = set()  # the keys of domains that xendomains started on outdated disks
        self.broken = set()  # the journals with a job that broke and was not repaired

    def living(self):
        return [vm for vm in self.vms if not vm.deleted]

    def names(self):
        return {vm: vm.name for vm in self.living()}

    def named(self, name):
        """The living VM of that name, else the one deleted last."""
        namesakes = [vm for vm in self.vms if vm.name == name and not vm.purged]
        return max(reversed(namesakes), key=lambda vm: not vm.deleted, default=None)

    def by_identity(self, identity):
        return next((vm for vm in self.vms if vm.identity == identity), None)

    def copies(self, vm):
        return [domain for domain in self.world.domains() if domain.identity == vm.identity]

    def domain(self, vm):
        """The copy that rightly runs, if any."""
        return next((domain for domain in self.copies(vm) if domain.key not in self.strays), None)

    def has_stray(self, vm):
        return any(domain.key in self.strays for domain in self.copies(vm))

    def is_calm(self, vm):
        """Whether nothing gives xendeck a reason to refuse."""
        return not (self.broken or vm.rivals or vm.unsure or vm.warned or self.has_stray(vm))

    def definitions(self, vm, hosts):
        return [(host, path, definition) for host in hosts
                for path, definition in host.definitions().items() if definition["identity"] == vm.identity]

    def volumes_on(self, vm, host):
        """Those that a plain xl create would open there, by vdev; none if it would fail."""
        for _, _, definition in self.definitions(vm, [host]):
            volumes = {disk["vdev"]: host.volume_at(disk["pdev_path"]) for disk in definition["disks"]}
            if all(volume.exists() for volume in volumes.values()):
                return volumes
        return {}

    def disks_on(self, vm, host):
        """Their content, or None."""
        return {vdev: world.records(volume) for vdev, volume in self.volumes_on(vm, host).items()} or None

    def is_stored(self, content, host=None):
        volumes = (host or self.world).volumes()
        return all(any(records <= world.records(volume) for volume in volumes)
                   for records in content.values() if records)

    def write(self, domain):
        if domain.is_frozen:
            return
        for volume in domain.disks.values():
            self.records += 1
            world.write_record(volume, self.records)
        vm = self.by_identity(domain.identity)
        if domain.key in self.strays:
            vm.strayed.append(domain.content())
        else:
            known = {*vm.content, *vm.unsure}
            vm.unsure = {}
            # A disk with only this record is new. Any other was removed, but is still attached.
            vm.acknowledge({vdev: records for vdev, records in domain.content().items()
                            if vdev in known or len(records) == 1})

    def adopt_new_vms(self):
        """Returns the VMs that have appeared, with whatever their disks hold."""
        new = []
        for host in self.world.live_hosts():
            for definition in host.definitions().values():
                if self.by_identity(definition["identity"]) is None:
                    vm = Vm(definition["identity"], definition["name"], host, {})
                    vm.acknowledge(self.disks_on(vm, host) or {})
                    self.vms.append(vm)
                    new.append(vm)
        return new

    def follow_definitions(self):
        """Names and places are read from the hosts: a repair may undo or finish a job."""
        for vm in self.vms:
            found = self.definitions(vm, self.world.live_hosts())
            if vm.deleting:
                # A host that was away may still define its outdated copy.
                vm.deleted = not any(host is vm.home or not vm.home.up or vm.shared for host, _, _ in found)
            holders = [(host, definition) for host, _, definition in found
                       if vm.is_current(self.disks_on(vm, host) or {})]
            if holders and vm.home.up and vm.home not in dict(holders):
                vm.home = holders[0][0]
            definition = dict(holders).get(vm.home)
            if definition is not None:
                vm.name, vm.type = definition["name"], definition["type"]
                plain = [disk["pdev_path"] for disk in definition["disks"] if "script" not in disk]
                vm.shared = any(path.startswith(str(self.world.nas)) for path in plain)
                vm.could_fail_over |= vm.shared
                vm.on_files = any(path.startswith(world.IMAGES) for path in plain)
                vm.mirrored = len(plain) < len(definition["disks"])
