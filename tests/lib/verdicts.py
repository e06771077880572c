"""Three rules about what xendeck reports, for the life test and the storm.

All views agree, every problem in status has an alarm, and a remedy works. Each rule yields its
complaints. `xendeck` is a function that runs a command, and returns its `ok` and `output`.
"""
import json
import re
import shlex
from collections import Counter, namedtuple
from functools import cached_property

Problem = namedtuple("Problem", "view kind subject text command")

# No guard could send an alarm about these, or they are about sending.
NEED_NO_ALARM = ("no-autostart", "old-ha", "undelivered")
# For each topic of status, the kinds of alarm that tell of a subject's problem.
OWN_ALARMS = {
    "incidents": "incident",
    "hosts": "host-down|host-refused",
    "vms": "vm-(twice|crashed|lost|missing|down|autostart)|ha-blocked",
    "protection": "backup|replica|snapshot|protection|vm-(crashed|lost|down)|ha-blocked",
    "pools": "health-.*",
}
# These kinds of problem have one alarm for a whole host or cluster.
SHARED_ALARMS = {
    "stranded": "host-down|host-refused",
    "unseen-host": "host-down|host-refused",
    "ha-unarmed": "ha-not-armed|ha-on-hold",
    "ha-hold": "ha-on-hold",
    "unused-store": "unused-store",
    "frozen": "health-critical",
    "mirror-resync": "health-.*",
    "mirror-broken": "health-.*",
    "mirror-full": "health-.*",
}


class Views:
    """One look at the cluster. Each view is read once, when it is needed."""

    def __init__(self, xendeck):
        self.xendeck = xendeck

    def rows(self, *args):
        return [json.loads(line) for line in self.xendeck(*args).output.splitlines() if line.startswith("{")]

    @cached_property
    def status(self):
        return [{"kind": "", **row, "subjects": row.get("subjects", "").split()} for row in self.rows("status", "--json")]

    @cached_property
    def protection(self):
        return self.rows("protection", "--json")

    @cached_property
    def alarms(self):
        return self.rows("alarms", "--json")

    @cached_property
    def metrics(self):
        return self.xendeck("metrics").output

    def metric(self, name, label):
        return {key: int(value) for key, value in re.findall(rf'^{name}{{.*?\b{label}="(.*?)".*}} (\d+)$', self.metrics, re.M)}

    def named_by_status(self, topic, *results):
        return {name for row in self.status if row["topic"] == topic and row["result"] in results for name in row["subjects"]}


# --- All views agree ---

def disagreements(views):
    if not views.status:
        yield "status prints nothing"
    yield from disagreements_on_protection(views)
    yield from disagreements_on_alarms(views)


def disagreements_on_protection(views):
    # Only protection and the topic "vms" know a VM that went with its host.
    lost = {name for row in views.status if row["kind"] == "lost" for name in row["subjects"]}
    rows = [row for row in views.protection if row["vm"] not in lost]
    unprotected = {row["vm"] for row in rows if not row["is_protected"]}
    others = {
        "status": views.named_by_status("protection", "problem", "hint"),
        "protection --gaps": {row["vm"] for row in views.rows("protection", "--gaps", "--json")},
        "list is:unprotected": {row["name"] for row in views.rows("list", "is:unprotected", "--format", "json")},
        "metrics": {vm for vm, value in views.metric("xendeck_vm_protected", "vm").items() if not value},
        "info": {info["vm"] for row in rows for info in views.rows("info", row["vm"], "--json")
                 if not info["protection"]["is_protected"]},
    }
    for view, names in others.items():
        if names - lost != unprotected:
            yield f"the views disagree: unprotected are {sorted(unprotected)} by protection, but {sorted(names)} by {view}"
    for row in rows:
        gaps = {row.get("backup_gap"), row.get("failover_gap")}
        shown = {line["kind"] for line in views.status
                 if (line["topic"], line["result"]) == ("protection", "problem") and row["vm"] in line["subjects"]}
        if bool(shown) != row["is_problem"] or not shown <= gaps:
            yield f"the views disagree: status has the problems {sorted(shown)} for {row['vm']}, but protection has {row}"


def disagreements_on_alarms(views):
    listed = Counter(alarm["kind"] for alarm in views.alarms)
    counted = +Counter(views.metric("xendeck_alarms", "kind"))
    if counted != listed:
        yield f"the views disagree: alarms lists {dict(listed)}, but the metrics count {dict(counted)}"
    for row in views.status:
        if (row["topic"], row["result"]) == ("alarms", "problem") and row["kind"] not in ("more", *listed):
            yield f"the views disagree: alarms lacks what status shows: {row['text']}"
        if (row["topic"], row["result"]) == ("alarms", "ok") and set(listed) - {"incident"}:
            yield f"the views disagree: status shows no alarm, but alarms lists {dict(listed)}"


# --- Every problem has an alarm ---

def tells_of(alarm, row, subject):
    if re.fullmatch(SHARED_ALARMS.get(row["kind"], ""), alarm["kind"]):
        return True
    names_it = subject == alarm["subject"] or (alarm["kind"] == "ha-blocked" and subject in re.findall(r"[\w-]+", alarm["text"]))
    return names_it and re.fullmatch(OWN_ALARMS.get(row["topic"], ""), alarm["kind"])


def silent_problems(views, alarms):
    for row in views.status:
        if row["result"] != "problem" or row["topic"] == "alarms" or row["kind"] in NEED_NO_ALARM:
            continue
        for subject in row["subjects"] or [""]:
            if not any(tells_of(alarm, row, subject) for alarm in alarms):
                yield f"no alarm tells of the problem {row['kind']} of {subject}: {row['text']}"


# --- A remedy works ---

def status_problems(views):
    """Those whose remedy is a command. It is for the first subject. An age that grows is no change."""
    return [Problem(status_problems, row["kind"], "".join(row["subjects"][:1]), re.sub(r"\d+", "N", row["text"]), row["next"])
            for row in views.status if row.get("remedy") == "command"]


def protection_gaps(views):
    """Likewise. They include what was never set up."""
    return [Problem(protection_gaps, row[f"{part}_gap"], row["vm"], "", row["fix"].split("; ")[index])
            for row in views.protection for part, index in (("backup", 0), ("failover", -1))
            if row.get(f"{part}_remedy") == "command"]


def persists(problem, xendeck):
    return problem in problem.view(Views(xendeck))


def remedy_failures(problem, xendeck, act):
    """Runs it with `act`, as printed, and confirms it where a person would."""
    words = shlex.split(problem.command)[1:]
    if "--yes" in xendeck(*words, "--help").output:
        words.append("--yes")
    about = f"'{problem.command}', the remedy for {problem.kind} of {problem.subject},"
    if not act(*words).ok:
        yield f"{about} fails"
    elif persists(problem, xendeck):
        yield f"{about} changes nothing"
