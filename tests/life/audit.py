"""Holds a walk to the rules of tests/lib/verdicts.py. A single `alarms` shows what would be raised if the state lasted."""
import re
import sys
from functools import partial
from pathlib import Path

import dryruns
import invariants
from truth import require

sys.path.append(str(Path(__file__).resolve().parent.parent / "lib"))
import verdicts


def read(walk, *args):
    """A view changes nothing, so it needs neither the oracle nor a line in the story."""
    result = walk.world.xendeck(args)
    invariants.ends_properly(result)
    return result


def require_none(complaints, views):
    text = "\n".join(complaints)
    if text:
        require(False, "\n".join([text, views.xendeck("status").output, views.xendeck("alarms").output]))


def compare_views(walk):
    views = verdicts.Views(partial(read, walk))
    require_none([*verdicts.disagreements(views), *verdicts.silent_problems(views, views.alarms)], views)
    for report in dryruns.REPORTS:
        dryruns.check(walk, read(walk, report, "--json"))
    walk.audited["looks"] += 1
    walk.audited["problems"] += sum(row["result"] == "problem" and row["topic"] != "alarms" for row in views.status)
    return views


def with_consent(walk, *args):
    result = walk.xendeck(*args)
    consent = dryruns.consent_for(args, result)
    return walk.xendeck(*args, *consent) if consent else result


def try_remedy(walk, views):
    """Only the last act has an oracle for a VM that returns from its backup.

    A backup that stops its VM needs all hosts, and status then says what blocks it.
    """
    blocked = re.findall(r'Then run: xendeck (backup create \w+)', str([row.get("note") for row in views.status]))
    waiting = [f"xendeck {command}" for command in blocked if walk.world.dead_hosts()]
    problems = [problem for problem in verdicts.status_problems(views) or verdicts.protection_gaps(views)
                if not problem.command.startswith("xendeck backup restore") and problem.command not in waiting]
    if problems:
        problem = problems[len(walk.log) % len(problems)]
        walk.note(f"the remedy for {problem.kind} of {problem.subject}:")
        require_none(verdicts.remedy_failures(problem, views.xendeck, partial(with_consent, walk)), views)
        walk.audited["remedies"] += 1
