"""An operator who does what the alarms say, but confirms nothing that is false."""
import re
import time

from referee import ALARM_S
from rig import deck, require, say, wait_for

MOST_COMMANDS = 6
SUBCOMMANDS = ("on", "off", "resume", "start", "choose", "enable")


def commands_in(text, names):
    argument = "|".join([r"--[\w-]+", *SUBCOMMANDS, *map(str, names)])
    return re.findall(rf"[Rr]un:? xendeck (\w+(?: (?:{argument})\b)*)", " ".join(text.split()))


def find(referee, tried):
    """The next command that an alarm names for a VM that is down, or None."""
    for guest in referee.missing():
        for text in referee.alarms_about(guest):
            if "HA not armed" in text:
                text += " " + deck("ha", "status", quiet=True).output
            for command in commands_in(text, referee.hosts + referee.guests):
                if command not in tried:
                    return command
    return None


def follow(referee, most=MOST_COMMANDS):
    """Returns when all wanted VMs run.

    The caller has made sure that each VM has a replica, so no absent host has
    taken over a VM in secret, and the operator can confirm that.
    """
    if referee.night.is_on:
        referee.night.follow(most)
        return
    tried = []
    time.sleep(2)  # until the referee has seen the fault
    while referee.missing():
        advised = wait_for(ALARM_S, lambda: not referee.missing() or find(referee, tried), pause=3)
        down = ", ".join(map(str, referee.missing()))
        require(advised, f"no alarm names a command that starts {down}; tried {tried}")
        command = find(referee, tried)
        if not command:
            continue
        say(f"  an alarm advises: xendeck {command}")
        if len(tried) == most:
            require(wait_for(ALARM_S, lambda: not referee.missing()), f"{down} stayed down after {tried}")
            return
        for host in referee.hosts:
            require(f"--confirm-down {host}" not in command or not host.is_on(), f"that is false: {host} is healthy")
        for guest in referee.guests:
            is_chosen = command.startswith(f"replica choose {guest} ") or "--start --all" in command
            guest.may_lose_writes |= guest.has_lost_disk and is_chosen
        tried.append(command)
        words = command.split()
        if "--yes" in deck(*words, "--help", quiet=True).output:
            words.append("--yes")
        result = deck(*words)
        all_run = wait_for(15, lambda: not referee.missing())
        has_helped = down != ", ".join(map(str, referee.missing()))
        require(result.ok or all_run or has_helped, f"an alarm names a command that fails: xendeck {command}")
