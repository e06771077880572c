"""Every command that an output advises must be accepted as a dry run, and do something."""
import json
import re
from functools import cache

from truth import require

REPORTS = ("status", "alarms", "doctor", "protection")
MENTION = re.compile(r"\bxendeck((?: [\w/=+-]+(?:[.@]+[\w/-]+)*)+)")
# The end of the text before a command that is only the second step.
AFTER_A_TASK = re.compile(r"(\b[Tt]hen|[Aa]fterwards|\b(Once|When) [^.]*),?( run)?:? `?$")
CAUTION = re.compile(r"[Mm]ake sure that ")


@cache
def usage_of(world, *words):
    """The command that the words begin with, and its synopsis."""
    found = re.match(r"usage: xendeck((?: [a-z-]+)+)(.*?)\n\n", world.xendeck([*words, "--help"]).output, re.S)
    return (found[1].split(), " ".join(found[2].split())) if found else ([], "")


def texts_of(result):
    """The preview of a command that has not run is no advice."""
    for line in re.sub(r"\n +", " ", result.output).splitlines():
        if line.startswith("{") and result.args[0] in REPORTS:
            row = json.loads(line)
            has_task = row.get("remedy") == "person" and not CAUTION.match(row.get("note", ""))
            has_task |= "person" in (row.get("backup_remedy"), row.get("failover_remedy"))
            keys = ("text", "gap") if has_task else ("text", "gap", "note", "next", "fix")
            yield ". ".join(row.get(key) or "" for key in keys)
        elif result.args[0] in REPORTS or line.startswith("xendeck: ") or (result.ok and "--dry-run" not in result.args):
            yield line


def command_of(walk, words):
    """Cuts the rest of the sentence off. None for a report, a mere mention, or a command with a placeholder."""
    names = {"on", "off", *(vm.name for vm in walk.truth.vms), *(host.name for host in walk.world.hosts)}
    name, usage = usage_of(walk.world, *(word for word in words[:2] if word.isalpha() and word not in names))
    if "--dry-run" not in usage or words[:len(name)] != name:
        return None
    args = []
    for word in words[len(name):]:
        if word.isupper() or word == "--help":
            return None
        is_value = args and args[-1].startswith("--") and re.search(rf"{args[-1]} [\w]", usage)
        if word.isalpha() and word not in names and not is_value:
            break
        args.append(word)
    return name + args if args or usage.startswith("[") else None


def consent_for(command, result):
    """On thick volumes and files, protect first names the price of a shutdown, and the option that accepts it."""
    offer = re.search(r"With (--mode stop), each backup shuts|shutdown \((--move)\)", result.output)
    return offer[offer.lastindex].split() if command[0] == "protect" and result.status == 4 and offer else []


def check_command(walk, command, text):
    answer = walk.world.xendeck([*command, "--dry-run"])
    if consent := consent_for(command, answer):
        answer = walk.world.xendeck([*command, *consent, "--dry-run"])
    story = f"'xendeck {' '.join(command)}' was advised by:\n    {text}\n  Its dry run says:\n{answer.output}"
    require(answer.ok, f"refused advice: {story}")
    require(answer.output.strip() and not re.search(r"^Nothing to do", answer.output, re.M), f"idle advice: {story}")
    walk.audited["dry runs"] += 1


def check(walk, result):
    if "--help" in result.args:
        return
    commands = {}
    for text in texts_of(result):
        before, option, _ = text.partition("--confirm-down")
        require(not option or CAUTION.search(before), f"--confirm-down lacks its caution: {text}")
        for found in MENTION.finditer(text):
            if not AFTER_A_TASK.search(text[:found.start()]) and (command := command_of(walk, found[1].split())):
                commands.setdefault(tuple(command), text)
    for command, text in commands.items():
        check_command(walk, command, text)
