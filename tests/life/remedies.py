"""An operator who does what xendeck prints, and knows nothing else."""
import json
import re
import shutil

import advice
from truth import require

ATTEMPTS = 6
# protection judges this last. The test fences and fails over in guard's place.
NO_GUARD = r"\w+ has no fence device"
NO_REPLICA = "no other host is known to have its disks"


def rows(walk, *args):
    output = walk.xendeck(*args, "--json").output
    return [json.loads(line) for line in output.splitlines() if line.startswith("{")]


def protection(walk):
    """The row of each living VM."""
    found = {row["vm"]: {"gap": "", "fix": "", **row} for row in rows(walk, "protection")}
    for vm in walk.truth.living():
        require(vm.name in found, f"protection does not list {vm.name}")
    return {vm: found[vm.name] for vm in walk.truth.living()}


def is_protected(row):
    return row["protected"] == "yes" or re.fullmatch(NO_GUARD, row["gap"]) is not None


def has_way_back(row):
    return is_protected(row) or row["gap"].split(". ")[0] == NO_REPLICA


def mend_store(walk, result):
    """Follows the advice that is no command of xendeck. Returns whether there was any."""
    path = re.escape(str(walk.world.top)) + r"/[\w./-]+"
    locked = set(re.findall(rf"borg break-lock.*?({path})/lock\.", result.output))
    locked |= set(re.findall(rf"on \S+: borg break-lock ({path})", result.output))
    damaged = set(re.findall(r"is damaged; run: xendeck backup repair ([\w.-]+)", result.output))
    caches = set(re.findall(rf"remove ({path}) to start a new", result.output))
    for repository in sorted(locked):
        walk.note(f"as recommended: borg break-lock {repository}")
        walk.world.borg("break-lock", repository)
    for name in sorted(damaged):
        walk.note("as recommended:")
        walk.xendeck("backup", "repair", name, "--yes")
    for folder in sorted(caches, reverse=True):
        walk.note(f"as recommended: rm -r {folder}")
        shutil.rmtree(folder)
    return bool(locked or damaged or caches)


def attempt(walk, *args):
    """Repeats the command as long as it tells how to mend a store."""
    for _ in range(ATTEMPTS):
        result = walk.xendeck(*args, "--yes")
        if result.ok or not mend_store(walk, result):
            break
    return result


def obey(walk, *args):
    """The command must work, at the latest after the one that it asks for."""
    result = attempt(walk, *args)
    if not result.ok and walk.follow_advice(result):
        result = attempt(walk, *args)
    require(result.ok, f"there is no way out: 'xendeck {' '.join(args)}' fails")


def close_gaps(walk, vm):
    for _ in range(ATTEMPTS):
        row = protection(walk)[vm]
        if has_way_back(row):
            return
        require(row["fix"], f"protection has no fix for {vm.name}: {row['gap']}")
        walk.note(f"as recommended, because {row['gap']}:")
        obey(walk, *row["fix"].split("; ")[0].split()[1:])
    require(False, f"the recommended commands do not close the gap of {vm.name}: {row['gap']}")


def take_first_way_back(walk, name):
    ways = advice.first_way_back(walk.xendeck("alarms"), name)
    require(ways, f"no alarm offers a way back for {name}")
    for args in ways:
        obey(walk, *args)
