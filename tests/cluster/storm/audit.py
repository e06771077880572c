"""Holds the storm to the rules of tests/lib/verdicts.py. Guard works meanwhile, so only a complaint that lasts counts."""
import time

from guest import RUNNING
from rig import deck, require, say

import verdicts
from newest_mail import LASTING_S

AGREE_S = 120
MOST_REMEDIES = 3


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

    views = require_soon(AGREE_S, verdicts.disagreements, verdicts.Views(referee.read))
    views = require_soon(LASTING_S, silent_problems, views)
    say("  the views agree, and each problem has an alarm")
    referee.inbox.check()
    return views


def try_remedy(referee, problem):
    """A job of guard may hold the VM, or end the problem first."""
    def failures(views):
        return verdicts.remedy_failures(problem, views.xendeck, deck) if problem in problem.view(views) else []

    say(f"  status has a remedy for {problem.kind} of {problem.subject}")
    for guest in referee.guests:
        if problem.command.startswith("xendeck start ") and str(guest) in problem.command.split()[2:]:
            guest.wanted, guest.unseen = RUNNING, False
    require_soon(AGREE_S, failures, verdicts.Views(referee.read))


def run(referee):
    problems = verdicts.status_problems(compare_views(referee))
    problems.sort(key=lambda problem: problem.command.startswith("xendeck acknowledge"))
    for problem in problems[:MOST_REMEDIES]:
        try_remedy(referee, problem)
