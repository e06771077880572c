"""Incidents of a pair while one host waits for a spare part.

They try to make either host start a disk that the other has outdated, which guest.py would notice.
"""
import time
from contextlib import ExitStack

import advice
from events import await_replicas, blackout, fail_over, reboot
from referee import SETTLE_S
from rig import HAS_BMCS, require, wait_for

DECIDES_S = 20  # guard has then acted on what it sees


def peer_of(referee, host):
    return next(other for other in referee.hosts if other is not host)


def outlive(referee, host):
    """Its peer takes over. The host stays off until the returned context ends."""
    await_replicas(referee)
    referee.unhealthy.add(host)
    absence = ExitStack()
    absence.enter_context(host.without_power())
    fail_over(referee, f"the VMs of {host} do not fail over")
    time.sleep(DECIDES_S)
    return absence


def restart(referee, host, how):
    if how == "reboot":
        reboot(referee, host)
    else:
        blackout(referee, 8)
    referee.forget_advice()


def leave_alone(host):
    """It gets the time to do something wrong. Nobody confirms anything, so without BMCs it has no guard."""
    if HAS_BMCS:
        require(wait_for(SETTLE_S, host.has_guard), f"{host} gets no guard, although its peer is off")
    time.sleep(DECIDES_S * (2 if HAS_BMCS else 6))


def survivor_reboot(referee, host, how):
    """Twice, as the first return must not use up the proof."""
    survivor = peer_of(referee, host)
    with outlive(referee, host):
        for _ in range(2):
            restart(referee, survivor, how)
            fail_over(referee, f"the VMs do not return with {survivor}")


def survivor_reboot_without_bmc(referee, host, how):
    """The dead host has been unplugged."""
    with outlive(referee, host), host.without_bmc():
        restart(referee, peer_of(referee, host), how)
        advice.follow(referee, most=1)


def hosts_in_turn(referee, host):
    """The dead host runs alone, with outdated disks and recent replicas, while the survivor is off."""
    survivor = peer_of(referee, host)
    with outlive(referee, host) as absence:
        with survivor.without_power():
            absence.close()
            leave_alone(host)
            absence.enter_context(host.without_power())
            referee.forget_advice()
        fail_over(referee, f"the VMs do not return with {survivor}")


def brief_return(referee, host, seconds, how):
    """The dead host returns and dies again, and at once the survivor restarts."""
    outlive(referee, host).close()
    time.sleep(seconds)
    with host.without_power():
        restart(referee, peer_of(referee, host), how)
        advice.follow(referee)


def brief_meeting(referee, host, seconds):
    """The survivor dies just after the host's return, and then each runs alone. The host may have taken over."""
    survivor = peer_of(referee, host)
    outlive(referee, host).close()
    time.sleep(seconds * 1.5)
    referee.unhealthy.add(survivor)
    with ExitStack() as absence:
        with survivor.without_power():
            leave_alone(host)
            absence.enter_context(host.without_power())
        leave_alone(survivor)


INCIDENTS = {survivor_reboot: 3, survivor_reboot_without_bmc: 2, hosts_in_turn: 4, brief_return: 4, brief_meeting: 3}
