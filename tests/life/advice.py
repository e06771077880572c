"""Finds the commands that xendeck recommends in its errors, alarms and doctor."""
import re

# Only commands that fix something. Others, such as "xendeck history", just explain.
COMMANDS = ("start", "stop", "kill", "unpause", "repair", "volume repair", "volume delete", "replicate",
            "replica delete", "replica choose", "failover", "delete", "purge", "set", "def copy", "snapshot delete",
            "autostart disable", "autostart enable")
REPORTS = ("alarms", "doctor")
TAKE_NO_NAME = ("volume repair",)
WITH_VALUE = ("--on", "--to", "--from", "--pool", "--cluster", "--confirm-down", "--type", "--autostart", "--without")
PATTERN = re.compile(rf"\bxendeck ({'|'.join(COMMANDS)})(?![\w-])((?: [\w/=+-]+(?:\.+[\w/-]+)*)*)")


def arguments(command, words):
    """The name and the options; the rest is the sentence going on."""
    args = []
    if command not in TAKE_NO_NAME and words and not words[0].startswith("--"):
        args.append(words.pop(0))
    while words and words[0].startswith("--"):
        args.append(words.pop(0))
        if args[-1] in WITH_VALUE and words:
            args.append(words.pop(0))
    return args


def is_complete(command, args):
    """A sentence may just mention a command, or have a placeholder such as HOST."""
    if not args:
        return command in TAKE_NO_NAME
    return "--help" not in args and not any(word.isupper() for word in args)


def commands_in(result):
    """Each as a list of words, once. A failed command's preview is no advice."""
    lines = re.sub(r"\n +", " ", result.output).splitlines()
    if result.args[0] not in REPORTS:
        lines = [line for line in lines if line.startswith("xendeck: ")]
    found = []
    for command, rest in PATTERN.findall("\n".join(lines)):
        args = arguments(command, rest.split())
        if is_complete(command, args) and command.split() + args not in found:
            found.append(command.split() + args)
    return found


def first_way_back(result, name):
    """The commands of "db is lost. Backup, 1 h old: xendeck A, then xendeck B. Replica, ..."."""
    found = re.search(rf"\b{name} is lost\. (?:Replica|Backup)[^:]*: (xendeck [^.\n]+)", result.output)
    return [command.split()[1:] for command in found[1].split(", then ")] if found else []
