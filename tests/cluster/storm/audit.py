"""Holds the storm to the rules of tests/lib/verdicts.py. Guard works meanwhile, so only a complaint that lasts counts."""
import sys
import time
from functools import partial
from pathlib import Path

from guest import RUNNING
from rig import deck, require, say

sys.path.append(str(Path(__file__).resolve().parents[2] / "lib"))
import verdicts

AGREE_S = 120
LASTING_S = 360  # longer than any alarm's delay
MOST_REMEDIES = 3


def read(referee, *words):
    """On guard's host, as the logins from the laptop would cost more than the view."""
    return deck(*words, machine=referee.guard_host() or "laptop", quiet=True)


def require_soon(seconds, rule, views):
    """Returns the views for which the rule holds. Each further look costs CPU, so the pauses grow."""
    deadline, pause = time.monotonic() + seconds, 5
    while complaints := list(rule(views)):
        require(time.monotonic() < deadline, "; ".join(complaints))
        say(f"  not yet: {complaints[0]}")
        time.sleep(pause)
        views, pause = verdicts.Views(views.xendeck), min(2 * pause, 20)
    return views


def compare_views(referee):
    """An alarm counts once guard has delivered it."""
    def silent_problems(views):
        delivered = {(kind, subject.split("/")[0]) for kind, subject in list(referee.delivered)}
        return verdicts.silent_problems(views, [alarm for alarm in views.alarms if (alarm["kind"], alarm["subject"]) in delivered])

    views = require_soon(AGREE_S, verdicts.disagreements, verdicts.Views(partial(read, referee)))
    views = require_soon(LASTING_S, silent_problems, views)
    say("  the views agree, and each problem has an alarm")
    return views


def try_remedy(referee, problem):
    """A job of guard may hold the VM, or end the problem first."""
    def failures(views):
        return verdicts.remedy_failures(problem, views.xendeck, deck) if problem in problem.view(views) else []

    say(f"  status has a remedy for {problem.kind} of {problem.subject}")
    for guest in referee.guests:
        if problem.command.startswith("xendeck start ") and str(guest) in problem.command.split()[2:]:
            guest.wanted, guest.unseen = RUNNING, False
    require_soon(AGREE_S, failures, verdicts.Views(partial(read, referee)))


def run(referee):
    problems = verdicts.status_problems(compare_views(referee))
    problems.sort(key=lambda problem: problem.command.startswith("xendeck acknowledge"))
    for problem in problems[:MOST_REMEDIES]:
        try_remedy(referee, problem)
