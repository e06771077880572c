"""Gives each acting command's examples and options to the shell and to the console's
`:` line, on the demo. Both must show the same steps, or the same refusal.

    fronts.py XENDECK TMUX-SOCKET
"""
import itertools
import os
import re
import shlex
import subprocess
import sys
import time

PROGRAM, SOCKET = sys.argv[1:]
PATIENCE_S = int(os.environ.get("DEADLINE", 40))
GOALS = ("evacuate", "failback", "balance", "maintenance", "failover")
# They lend the terminal to another program, or are the shell's alone.
NOT_PLANNED = ("edit", "run", "apply", "def", "init", "host add", "ha enable", "ha disable", "convert", "pacemaker apply",
               "cluster stop")
# About confirming, waiting or output; a password opens the form.
NOT_IN_PLANS = ("--yes", "--dry-run", "--json", "--timeout", "--password")
VALUES = {"HOST": "falke", "VM": "web1", "SIZE": "2G", "TIME": "90s", "INTERVAL": "2h", "VDEV": "xvda",
          "--cluster": "lab", "--pool": "vgs", "--at": "03:00", "--option": "lanplus=1", "--address": "192.0.2.9/24"}
# The console would ask for the file or the name, and only its demo has a guard.
COMPLETED = {"restore web1": "restore web4 /var/tmp/web4.save", "import /mnt/esxi/mail": "import /mnt/esxi/mail mail",
             "ha hold berlin --for 2h": "ha hold berlin --for 2h --force"}
MORE = ("maintenance zeisig on --with-disks", "evacuate zeisig --with-disks", "snapshot delete test-mail before-upgrade",
        "backup restore web1 --stop")


def shell(*words):
    return subprocess.run([PROGRAM, "--demo", *words], capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          env={**os.environ, "XENDECK_CLOCK": os.environ["XENDECK_CLOCK"] + " speed=200"})


def tmux(*words):
    return subprocess.run(["tmux", "-L", SOCKET, *words], capture_output=True, text=True, check=True).stdout


def cases():
    yield from map(shlex.split, MORE)
    for command in re.findall(r"^  ([a-z][a-z-]*(?: [a-z-]+)?) ", shell("help", "--all").stdout, re.M):
        text = shell(*command.split(), "--help").stdout
        if "[--dry-run]" not in text or command in NOT_PLANNED:
            continue
        examples = [[word for word in shlex.split(COMPLETED.get(line, line)) if word not in ("--dry-run", "--yes", "--password")]
                    for line in re.findall(r"^  xendeck (.*)", text.split("Examples:")[1], re.M)]
        yield from examples
        for option, value in re.findall(r"\[(--[a-z0-9-]+)(?: (\S+))?\]", text.split("\n\n")[0]):
            if option not in NOT_IN_PLANS and not any(option in example for example in examples):
                first = value.split("|")[0]
                sample = VALUES.get(option) or VALUES.get(first) or (first if first.islower() else "2")
                yield examples[0] + [option] + [sample] * bool(value)


def squeeze(text):
    """Without the layout, and without what is drawn by chance or named after the time."""
    text = re.sub(r"\b[0-9a-f]{6,8}\b|\d{8}[t-]?\d{4,6}z?|00:16:3e[:0-9a-f]*", "", text.lower())
    return re.sub(r"[^a-z0-9/=]", "", text)


def steps(text):
    """Each begins with its place. A plan's own table is indented further."""
    first = re.search(r"^ ?(adler|bussard|falke|habicht|spatz|zeisig|here): ", text, re.M)
    return squeeze(text[first.start():].split("\n\n")[0]) if first else ""


class Console:
    resets = itertools.count()

    def screen(self):
        return tmux("capture-pane", "-p")

    def until(self, holds):
        deadline = time.monotonic() + PATIENCE_S
        pause = 0.03
        while not holds(self.screen()):
            if time.monotonic() > deadline:
                return False
            time.sleep(pause)
            pause = min(pause * 1.5, 0.2)
        return True

    def type(self, line):
        tmux("send-keys", "-l", f":{line}\r")

    def restart(self):
        tmux("respawn-pane", "-k", f"ASAN_OPTIONS=detect_leaks=0:handle_sigill=2 exec {PROGRAM} --demo")
        self.until(lambda screen: "hosts 6/6" in screen and "VMs 35/41" in screen)
        self.until(lambda screen: "1 WARNING" in screen)  # by then, it knows the loads

    def goes_home(self, screen):
        if "STATE     CPU" in screen and "Esc cancels" not in screen:
            return True
        tmux("send-keys", "Escape")
        time.sleep(0.12)
        return False

    def reset(self, cluster):
        """Each has a word of its own, which shows that the console has read all keys so far."""
        word = f"no-such-{next(self.resets)}"
        tmux("send-keys", "Escape")  # for a box that is not drawn yet
        self.until(self.goes_home)
        self.type(cluster)
        self.type(word)
        return self.until(lambda screen: f'"{word}" is not a command' in screen)

    def hold_guard(self):
        """Its warning comes seconds later, and would replace an answer on the message line."""
        self.reset("lab")
        self.type("ha hold lab --force --yes")
        self.until(lambda screen: "HA on hold" in screen and "2 WARNINGS" in screen)

    def agrees(self, words, result):
        wanted = steps(result.stdout)
        # The selected row supplies the cluster that the shell finds or chooses.
        if not self.reset("berlin" if words[0] == "undelete" else "lab"):
            return False
        self.type(shlex.join(words))
        if wanted and words[0] in GOALS:
            return self.until(lambda screen: self.opens_steps(screen) == wanted)
        if wanted:
            return self.until(lambda screen: steps(screen) == wanted)
        said = [re.sub(r"^xendeck: (%s[a-z -]*: )?| \(xendeck .*" % words[0], "", line) for line in result.stderr.splitlines()]
        if "nothing was done" in said:  # only the console offers to go on without the refused VMs
            refused = [squeeze(line)[:20] for line in said[:-1] if "is skipped" not in line]
            return self.until(lambda screen: all(line in squeeze(screen) for line in refused))
        if not said and words[0] not in GOALS:  # an answer, such as a store's recipe
            said = result.stdout.splitlines()[:1]
        said = [squeeze(line)[:20] for line in said + re.findall(r", cluster \w+: (.*)", result.stdout)]
        return self.until(lambda screen: not steps(screen) and any(line and line in squeeze(screen) for line in said))

    def opens_steps(self, screen):
        """A plan ignores Enter until it is solved."""
        if not steps(screen):
            tmux("send-keys", "Enter")
            time.sleep(0.2)
        return steps(screen)


def main():
    console, plans, refusals, failed = Console(), 0, 0, []
    last = None
    for words in cases():
        if os.environ.get("FRONTS") and not re.match(os.environ["FRONTS"], " ".join(words)):
            continue
        words = words + ["--dry-run"]
        result = shell(*words)
        plans += bool(steps(result.stdout))
        refusals += not steps(result.stdout)
        if words[0] != last and last in (None, "protect"):
            console.restart()
        if words[0] == "protect" != last:  # the shell's demo has no guard to make the first copies
            console.hold_guard()
        last = words[0]
        if not console.agrees(words, result):
            failed.append(shlex.join(words))
            print("FAILED:", shlex.join(words), "\n" + result.stdout + result.stderr,
                  re.sub(r"\n\s*\n", "\n", console.screen()), flush=True)
    print(plans, "plans,", refusals, "refusals,", len(failed), "differ", *(f"\n[  ERROR   ] {line}" for line in failed))
    sys.exit(bool(failed) or plans < 150)


main()
