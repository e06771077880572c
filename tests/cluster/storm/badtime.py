"""Incidents of a pair in which a host dies at a bad time. They always happen at night."""
import itertools
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from events import await_replicas, command, start
from referee import SETTLE_S
from rig import call, deck, require, wait_for
from survivor import DECIDES_S, peer_of

NUMBERS = itertools.count(3)  # of further VMs
RELAY_BOOTS_S = 45
RETRIES_S = 100  # of the other mails that have waited


@contextmanager
def dead(referee, host):
    """The context begins when all VMs run again, and ends with the host's repair."""
    referee.unhealthy.add(host)
    with host.fault("power", lambda: call("power_off", host), lambda: None):
        referee.night.follow()
        yield
    referee.night.power_on(host)
    host.power_on()


def die(referee, host):
    with dead(referee, host):
        pass


def death_in_maintenance(referee, host):
    peer = peer_of(referee, host)
    await_replicas(referee)
    command(True, "maintenance", peer, "on", "--with-disks")
    await_replicas(referee)
    die(referee, host)
    referee.await_hosts()
    command(True, "maintenance", peer, "off")


def death_in_update(referee):
    host = referee.guard_host()
    peer = peer_of(referee, host)
    mark = peer.folder / "root/updating"
    await_replicas(referee)
    with ThreadPoolExecutor() as pool:
        pool.submit(command, False, "update", peer, "--with-disks", "--run", "touch /updating; sleep 30")
        require(wait_for(SETTLE_S, mark.exists), "the update does not begin")
        die(referee, host)
    mark.unlink()
    referee.settle()
    await_replicas(referee)
    command(True, "update", peer, "--with-disks", "--run", "true")
    has_ended = wait_for(2 * SETTLE_S, lambda: not any(other.runs("xendeck-update") for other in referee.hosts))
    require(has_ended and "is in service" in deck("maintenance", peer).output, "the update cannot be repeated")


def death_in_restore(referee, writer):
    """The new volume is being filled, while the VM still runs on the old one."""
    start(writer)
    await_replicas(referee)
    host = writer.last.host
    command(True, "backup", "create", writer)

    def volumes():
        return {path for path in (host.folder / "vg0").iterdir() if not path.name.startswith((".", "xdrep."))}

    before = volumes()
    with ThreadPoolExecutor() as pool:
        pool.submit(command, False, "backup", "restore", writer, "--stop")
        require(wait_for(60, lambda: volumes() - before, pause=0.05), "the restore does not begin")
        die(referee, host)


def add_vm(name, hosts, more=""):
    """Defines it on these hosts, and starts it on the first. The referee does not follow it."""
    definition = f'name = "{name}"\nuuid = "{uuid.uuid4()}"\nmemory = 128\n{more}'
    for host in hosts:
        (host.folder / f"root/etc/xen/{name}.cfg").write_text(definition)
    command(True, "start", name, "--on", hosts[0])


def changes_while_away(referee, host):
    """One VM is deleted and one renamed without their dead host, whose return must undo neither."""
    peer, number = peer_of(referee, host), next(NUMBERS)
    doomed, former, new = names = [f"{name}{number}" for name in ("db", "former", "new")]

    def running():
        return sorted(domain.name for domain in referee.domains() if domain.name in names)

    (host.folder / "vg0" / doomed).write_bytes(bytes(1 << 20))
    add_vm(doomed, [host], f"disk = [ '/dev/vg0/{doomed},raw,xvda,rw' ]\n")
    add_vm(former, [host, peer])
    command(True, "replicate", doomed, "--to", peer)
    await_replicas(referee)
    with dead(referee, host):
        require(wait_for(SETTLE_S, lambda: running() == [doomed, former]), "the new VMs do not fail over")
        command(True, "kill", doomed)
        command(True, "delete", doomed)
        command(True, "rename", former, new)
    referee.settle()
    time.sleep(DECIDES_S)
    require(running() == [new], f"after the return of {host}, {running()} run")
    command(True, "kill", new)
    command(True, "delete", new)
    command(True, "delete", doomed)  # its old disks have returned


def flapping_host(referee, host):
    for _ in range(3):
        await_replicas(referee)
        die(referee, host)
        referee.settle()


def relay_dies(referee, guest):
    """The mails wait for a VM of the dead host, and its failover waits for the BMC."""
    start(guest)
    await_replicas(referee)
    host = guest.last.host
    inbox = referee.inbox
    referee.unhealthy.add(host)
    with host.without_power():
        with inbox.without_relay():
            with host.without_bmc():
                require(wait_for(SETTLE_S, lambda: inbox.has_refused_call), "no mail tries to wake the operator")
            referee.night.follow(most=0)
            time.sleep(RELAY_BOOTS_S)
        require(wait_for(SETTLE_S, lambda: inbox.unread), "the mails that have waited are lost")
        time.sleep(RETRIES_S)


INCIDENTS = {death_in_maintenance: 3, death_in_update: 2, death_in_restore: 2, flapping_host: 2}
INCIDENTS_WITH_BMCS = {changes_while_away: 2, relay_dies: 2}
