"""What happens in a storm. Each function is one event, from its beginning to its end.

Its parameters name what the seed chooses for it: see walk.py.
"""
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager

import advice
import audit
from guest import EITHER, RUNNING, STOPPED
from referee import SETTLE_S
from rig import HAS_BMCS, LINKS, R, deck, require, say, wait_for

# How long guard may take to learn what plain xl has done.
SEES_START_S, SEES_STOP_S = 15, 35
DAEMONS = ("xendeck-ha-guard", "xendeck-ha-watch", "corosync", "pacemaker")


@contextmanager
def together(faults):
    with ExitStack() as stack:
        for fault in faults:
            stack.enter_context(fault)
        yield


def without_switch(hosts):
    return together(host.without_link(link) for link in LINKS for host in hosts)


# --- Faults, which overlap ---

def power_cut(referee, host, seconds):
    referee.unhealthy.add(host)
    with host.without_power():
        time.sleep(seconds * 1.5)


def blackout(referee, seconds):
    with together(host.without_power() for host in referee.hosts):
        time.sleep(seconds / 4)


def reboot(referee, host):
    referee.unhealthy.add(host)
    boot = host.ending_boot = host.boot()
    if host.run("systemctl reboot").ok:
        require(wait_for(SETTLE_S, lambda: host.boot() != boot), f"{host} hangs in its shutdown")


def switch_outage(referee, seconds):
    with without_switch(referee.hosts):
        time.sleep(seconds * 1.5)


def isolation(referee, host, seconds):
    referee.unhealthy.add(host)
    with without_switch([host]):
        time.sleep(seconds)


def link_outage(referee, host, link, seconds):
    referee.unhealthy.add(host)
    with host.without_link(link):
        time.sleep(seconds)


def dead_bmc(host, seconds):
    with host.without_bmc():
        time.sleep(seconds)


def dns_outage(referee, seconds):
    mark = R / "dns-dead"
    with referee.hosts[0].fault("dns", mark.touch, mark.unlink):
        time.sleep(seconds * 3)


def full_disk(host, seconds):
    with host.without_space():
        time.sleep(seconds)


def killed_daemon(referee, host, daemon):
    if daemon == "pacemaker":
        referee.unhealthy.add(host)
    host.run(f"systemctl kill --kill-who=main -s KILL {daemon}")
    time.sleep(10)  # until the cluster can have noticed


def frozen_daemon(referee, host, daemon, seconds):
    if daemon in ("corosync", "pacemaker"):
        referee.unhealthy.add(host)
    signal = f"systemctl kill --kill-who=main {daemon} -s"
    with host.fault(daemon, lambda: host.run(f"{signal} STOP"), lambda: host.run(f"{signal} CONT")):
        time.sleep(seconds)


def starved_cpu(host, seconds):
    """The host runs for a fifth of the time, which costs the other rigs nothing."""
    for _ in range(seconds * 2):
        host.set_frozen(True)
        time.sleep(0.4)
        host.set_frozen(False)
        time.sleep(0.1)


def xendeck_upgrade(referee):
    """Replaces the program as dpkg does."""
    for host in referee.hosts:
        host.run("cd /usr/local/bin && cp xendeck new.$$ && echo >>new.$$ && mv new.$$ xendeck || rm -f new.$$")


def corosync_upgrade(host):
    host.run("systemctl restart corosync")


def hold(referee, seconds):
    def resume():
        for host in referee.hosts:
            host.power_on()
        return deck("ha", "resume").ok

    deck("ha", "hold")
    time.sleep(seconds)
    require(wait_for(SETTLE_S, resume, pause=10), "the hold cannot be ended")


# --- The operator, who works in calm and amid faults ---

def command(calm, *words):
    """A refusal is in order amid faults, or while a round of replication holds the VM."""
    done = wait_for(120 if calm else 0, lambda: deck(*words, "--yes").ok, pause=5)
    require(done or not calm, f"xendeck {' '.join(map(str, words))} keeps failing without a fault")
    return done


def start_or_stop(guest, stop, calm):
    with guest.operator:
        verb, goal = (stop, STOPPED) if guest.domain else ("start", RUNNING)
        guest.unseen = False
        if guest.wanted != goal:
            guest.wanted = EITHER
        if command(calm, verb, guest):
            guest.wanted = goal
            wait_for(2, guest.is_as_wanted, pause=0.2)


def start(guest, calm=True):
    if not guest.domain:
        start_or_stop(guest, "shutdown", calm)


def xl_start_or_stop(referee, guest, calm):
    with guest.operator:
        domain, host = guest.domain, guest.last.host
        if domain:
            script, goal, seconds = f"xl shutdown {domain.id}", STOPPED, SEES_STOP_S
        elif guest.wanted == STOPPED and host not in referee.unhealthy:
            script, goal, seconds = f"xl create /etc/xen/{guest}.cfg", RUNNING, SEES_START_S
        else:
            say(f"  guard may be starting {guest}, so plain xl is not safe")
            return
        guest.wanted, guest.unseen = EITHER, False
        say(f"  {host}: {script}")
        if not host.run(script).ok or not wait_for(5, lambda: guest.domain != domain, pause=0.2):
            return
        guest.wanted, guest.unseen = goal, True
        # An autostart VM returns with its host, however long ago xl stopped it.
        if calm and not (guest.autostart and goal == STOPPED):
            time.sleep(seconds)
            guest.unseen = False


def migration(referee, guest, host, calm):
    """A VM that is down is started first."""
    start(guest, calm)
    with guest.operator:
        if host is guest.last.host:
            host = referee.hosts[referee.hosts.index(host) - 1]
        command(calm, "migrate", guest, "--to", host, *(["--with-disks"] if guest.disk else []))


# --- Incidents, which have a round of their own ---

def await_replicas(referee):
    def have_replicas():
        return all(guest.has_replica(referee.hosts) for guest in referee.guests if guest.disk and guest.domain)

    require(wait_for(SETTLE_S, have_replicas), "guard does not update the replicas")
    time.sleep(3)  # the round writes its records after its marks


def fail_over(referee, complaint):
    """All wanted VMs must run again: by themselves, or without BMCs after one command."""
    if HAS_BMCS:
        time.sleep(2)
        require(wait_for(SETTLE_S, lambda: not referee.missing()), complaint)
    else:
        advice.follow(referee, most=1)


def host_loss(referee, host, disks):
    """It stays off until its VMs have failed over."""
    await_replicas(referee)
    referee.unhealthy.add(host)
    with together(other.without_space() for other in referee.hosts if disks == "full"), host.without_power():
        fail_over(referee, f"the VMs of {host} do not fail over")
        audit.compare_views(referee)


def mains_loss(referee, host):
    """The BMC dies with its host, so no fence can succeed."""
    await_replicas(referee)
    referee.unhealthy.add(host)
    with host.without_bmc(), host.without_power():
        advice.follow(referee)


def blackout_with_loss(referee, host):
    """One host stays off after it."""
    await_replicas(referee)
    referee.unhealthy.add(host)
    with host.without_power():
        blackout(referee, 20)
        advice.follow(referee)


def guest_crash(referee, guest):
    start(guest)
    domain = guest.domain
    domain.host.run(f"echo 'Domain {domain.id} has shut down, reason code 3 0x3' >>/var/log/xen/xl-{guest}.log; "
                    f"xl destroy {domain.id}")
    wait_for(10, lambda: guest.domain != domain)
    advice.follow(referee)


def forgotten_hold(referee):
    """Only the remedy in status ends it, so it is day."""
    referee.night.end()
    require(wait_for(120, lambda: deck("ha", "hold").ok, pause=5), "HA cannot be put on hold")
    audit.run(referee)


def memory_shortage(referee):
    """No VM could fail over, although every host is healthy."""
    await_replicas(referee)
    with together(host.without_memory() for host in referee.hosts):
        audit.compare_views(referee)


def upgrade_by_ha_enable():
    with open(R / "laptop/root/usr/local/bin/xendeck", "ab") as program:
        program.write(b"\n")
    command(True, "ha", "enable", *([] if HAS_BMCS else ["--manual"]))


def stop_cluster(referee, machines):
    def stop(machine):
        deck("cluster", "stop", "--yes", "--deadline", "60s", machine=machine)

    for host in referee.hosts:
        host.ending_boot = host.boot()
    with ThreadPoolExecutor() as pool:
        pool.map(stop, machines)
        all_off = wait_for(120, lambda: not any(host.is_on() for host in referee.hosts))
    require(all_off, "a host is still on, a minute after the deadline of cluster stop")


def cluster_stop(referee):
    stop_cluster(referee, ["laptop"])


def cluster_stop_by_ups(referee, switch):
    with without_switch(referee.hosts if switch == "dead" else []):
        stop_cluster(referee, referee.hosts)


# Each with its weight.
FAULTS = {power_cut: 4, blackout: 3, reboot: 3, switch_outage: 4, isolation: 2, link_outage: 2, full_disk: 2,
          killed_daemon: 3, frozen_daemon: 3, starved_cpu: 2, xendeck_upgrade: 1, corosync_upgrade: 1, hold: 2}
FAULTS_WITH_BMCS = {dead_bmc: 2}
FAULTS_WITH_DNS = {dns_outage: 4}
OPERATIONS = {start_or_stop: 2, xl_start_or_stop: 1, migration: 3}
INCIDENTS = {host_loss: 4, mains_loss: 2, blackout_with_loss: 2, guest_crash: 2, upgrade_by_ha_enable: 1,
             cluster_stop: 2, cluster_stop_by_ups: 2, forgotten_hold: 1, memory_shortage: 1}
