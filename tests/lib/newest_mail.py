"""The one rule for mails, in the year test and the storm.

Whenever the cluster has been steady for a minute, the newest mail agrees with status, and its step works.
"""
import email
import email.policy
import re
import shlex
import time

from verdicts import NEED_NO_ALARM, Views

STEADY_S = 60
LASTING_S = 360  # longer than any alarm's delay
# The headings of a mail's lists.
OPEN = ("New\n", "Also open\n", "Acknowledged\n")
PAST = ("Over\n", "No longer watched, or changed\n")


class Mail:
    def __init__(self, content):
        message = email.message_from_bytes(content, policy=email.policy.default)
        self.subject = str(message["subject"])
        self.body, _, signature = message.get_content().replace("\r", "").partition("\n-- \n")
        self.facts = dict(re.findall(r"^(\w+): (.*)", signature, re.M))
        self.step = " ".join(self.body.partition("\nNext: ")[2].split("\n\n")[0].split())
        found = re.search(r"(?:^|Run )xendeck ([^(]+)", self.step)
        self.command = shlex.split(found[1]) if found else []
        self.is_report = self.facts["event"] == "report"
        self.warns = self.facts["event"] == "alarm"
        self.is_urgent = ": Act now: " in self.subject
        self.needs_step = self.is_urgent or ": Today: " in self.subject
        paragraphs = self.body.split("\n\n")
        self.past = [row for text in paragraphs if text.startswith(PAST) for row in re.findall(r"^- (.*)", text, re.M)]
        self.open = [row for text in paragraphs if text.startswith(OPEN) for row in re.findall(r"^- (.*)", text, re.M)]
        self.present = "\n".join([self.subject, *(text for text in paragraphs if not text.startswith(PAST))])

    def __str__(self):
        return f"{self.subject}\n{self.body}".strip()


def key_of(kind, subject):
    """An incident goes by its host."""
    return kind, subject.split("/")[0]


def shape_of(text):
    """An age that grows is no change."""
    return re.sub(r"\d+", "N", text)


def first_clause(text):
    return re.split("[;.]", text)[0]


def problems_of(views):
    return [row for row in views.status if row["result"] == "problem" and row["kind"] not in NEED_NO_ALARM]


def omissions(mail, views):
    """What follows from another problem needs no name, and has no line among the alarms of status."""
    for row in problems_of(views):
        if not mail or not mail.warns:
            yield f"no mail warns of: {row['text']}"
        elif row["topic"] == "incidents":
            titles = [alarm["text"] for alarm in views.alarms if alarm["kind"] == "incident" and alarm["subject"] in row["subjects"]]
            if not any(first_clause(text) in mail.present for text in [row["text"], *titles]):
                yield f"it does not tell of: {row['text']}"
        elif row["topic"] in ("hosts", "vms", "alarms"):
            for subject in row["subjects"]:
                sign = subject if subject in row["text"] else first_clause(row["text"])
                if not re.search(rf"(?<!\w){re.escape(sign)}(?!\w)", mail.present):
                    yield f"it does not name {sign}: {row['text']}"
        if mail and row["topic"] == "vms" and row["kind"] == "down" and not mail.is_urgent:
            yield f"it wakes nobody for: {row['text']}"


def untruths(mail, views):
    """An incident that was over before its first mail is told as an alarm, but needs nobody."""
    kind, subject = key_of(mail.facts.get("kind"), mail.facts.get("subject", ""))
    is_told_late = kind == "incident" and ": No hurry: " in mail.subject
    is_open = (kind, subject) in alarm_keys(views) or any(row["kind"] == "undelivered" for row in views.status)
    if mail.warns and not is_told_late and not is_open:
        yield f"it begins with {kind} of {subject}, which is over"
    if mail.needs_step and not any(row["result"] == "problem" or row["kind"] == kind for row in views.status):
        yield "it calls for action, but status shows no problem"
    if re.search(r"\b(is|are) (down|lost)\b", mail.subject) and mail.warns and not views.named_by_status("vms", "problem"):
        yield "it calls a VM down, but status does not"
    for row in mail.open:
        if not any(alarm["subject"] in row or shape_of(alarm["text"])[:20] in shape_of(row) for alarm in views.alarms):
            yield f"it lists what is over: {row}"
    for alarm in views.alarms:
        if any(shape_of(row) == shape_of(alarm["text"]) and alarm["subject"] in row for row in mail.past):
            yield f"it says that this has ended: {alarm['text']}"


def step_failures(mail, views, has_cure):
    """The operators of both tests also run the steps that bring VMs back."""
    if not mail.step:
        yield "it has no step"
    if not mail.command:
        return
    line = shlex.join(["xendeck", *mail.command])
    rows = [row for row in views.status if row.get("next", "").split()[1:2] == mail.command[:1]]
    if not rows and not any(row["kind"] == "more" for row in views.status):
        yield f"status does not advise '{line}'"
    elif rows and all(row.get("remedy") == "report" for row in rows):
        yield f"'{line}' only shows a report"
    elif has_cure and any(row.get("remedy") == "command" for row in rows):
        if "--dry-run" in views.xendeck(*mail.command, "--help").output:
            result = views.xendeck(*mail.command, "--dry-run")
            if not result.ok or re.search(r"^Nothing to do", result.output, re.M):
                yield f"'{line}' does not work: {result.output}"


def disagreements(mail, views, has_cure):
    """The mail may be None."""
    if not views.status:
        yield "status prints nothing"
    yield from omissions(mail, views)
    if mail:
        yield from untruths(mail, views)
    if mail and mail.needs_step:
        yield from step_failures(mail, views, has_cure)


def alarm_keys(views):
    return {key_of(alarm["kind"], alarm["subject"]) for alarm in views.alarms}


def complaint(xendeck, newest, raised, is_disturbed=lambda: False, has_cure=True):
    """Waits until the rule holds or the cluster is disturbed, and returns "". Else returns how it is broken.

    newest() returns the newest mail that is no weekly report, and raised() the kind and subject of each alarm that
    guard has raised. The cluster is steady while these and status stay the same, and no alarm waits out its delay.
    has_cure is false if the test has destroyed every copy of a VM, so that no command can work.
    """
    state, since, pause = None, 0, 2
    while not is_disturbed():
        began, mail, views = time.monotonic(), newest(), Views(xendeck)
        found = list(disagreements(mail, views, has_cure))
        if not found:
            break
        known = {key_of(*alarm) for alarm in raised()}
        now = known, [(row["kind"], row["subjects"], shape_of(row.get("next", ""))) for row in problems_of(views)]
        if now != state:
            state, since = now, time.monotonic()
        elif began - since > (STEADY_S if known == alarm_keys(views) else LASTING_S) and mail is newest() and not is_disturbed():
            return "\n".join(["the newest mail disagrees with status:", *found, str(mail), xendeck("status").output])
        time.sleep(pause)
        pause = min(2 * pause, 20)  # each look costs CPU
    return ""
