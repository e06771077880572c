#!/usr/bin/env python3
"""Prints the report of make coverage: what the tests have not reached, then a table.

It leaves the report in BUILD/report.txt, and the counts in BUILD/counts.json.
"""

import argparse
import difflib
import json
import re
import subprocess
import sys
from dataclasses import asdict, dataclass
from pathlib import Path

ERR_SET = re.compile(r"\berr_set\(")
OTHER_ERROR = re.compile(r"\b(remedy_refuse|files_fail)\(")


@dataclass
class Line:
    text: str
    reached: bool | None  # None if it has no code
    branches: list[bool]


Sources = dict[str, list[Line]]


def measure(build: Path, source: Path) -> list[Line]:
    """Returns the lines of a source file, with what gcov has counted."""
    gcov = ["gcov", "--json-format", "--stdout", "--branch-probabilities"]
    done = subprocess.run([*gcov, build / source.with_suffix(".o")], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"gcov failed on {source}: {done.stderr}")
    lines = [Line(text, None, []) for text in source.read_text().split("\n")]
    for file in json.loads(done.stdout)["files"]:
        if Path(file["file"]) != source:
            continue
        for counted in file["lines"]:
            line = lines[counted["line_number"] - 1]
            line.reached = line.reached or counted["count"] > 0
            line.branches += [branch["count"] > 0 for branch in counted["branches"]]
    return lines


def add_earlier(lines: list[Line], earlier: list[Line]) -> None:
    """Adds the earlier counts of the lines that have not been edited since."""
    matcher = difflib.SequenceMatcher(None, [n.text for n in lines], [n.text for n in earlier])
    for here, there, size in matcher.get_matching_blocks():
        for new, old in zip(lines[here : here + size], earlier[there:]):
            if new.reached is not None and old.reached:
                new.reached = True
            if len(new.branches) == len(old.branches):
                new.branches = [a or b for a, b in zip(new.branches, old.branches)]


def load(path: Path) -> Sources:
    return {name: [Line(**n) for n in lines] for name, lines in json.loads(path.read_text()).items()}


def gap(line: Line) -> str | None:
    """Says what the tests have left out of a line."""
    if line.reached is False:
        is_error = ERR_SET.search(line.text) or OTHER_ERROR.search(line.text)
        return "error not reached" if is_error else "not reached"
    if not all(line.branches):
        return f"{line.branches.count(False)} of {len(line.branches)} branches not taken"
    return None


def gaps(sources: Sources) -> list[str]:
    return [
        f"{name}:{number}: {what}: {line.text.strip()}"
        for name, lines in sources.items()
        for number, line in enumerate(lines, 1)
        if (what := gap(line))
    ]


def calls(lines: list[Line], pattern: re.Pattern[str]) -> list[bool]:
    """Returns whether each line with such a call was reached."""
    return [bool(line.reached) for line in lines if pattern.search(line.text)]


def percent(hits: list[bool]) -> int:
    return 100 * sum(hits) // len(hits) if hits else 100


def share(hits: list[bool]) -> str:
    return f"{percent(hits):3} % {sum(hits):5} of {len(hits):<5}"


def table(sources: Sources, folders: list[str], floor: int) -> tuple[list[str], list[str]]:
    """Returns the table's rows, and the folders that are below the floor."""
    rows = [f"{'folder':21}{'branches taken':22}{'err_set reached':22}remedy_refuse, files_fail"]
    low = []
    for folder in folders:
        lines = [n for name, file in sources.items() if name.startswith(folder + "/") for n in file]
        branches = [taken for line in lines for taken in line.branches]
        errors = calls(lines, ERR_SET)
        rows.append(f"{folder:21}{share(branches):22}{share(errors):22}{share(calls(lines, OTHER_ERROR))}".rstrip())
        if min(percent(branches), percent(errors)) < floor:
            low.append(folder)
    return rows, low


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("folders", nargs="+")
    parser.add_argument("--base", type=Path, nargs="*", default=[], help="earlier counts to add")
    parser.add_argument("--floor", type=int, default=0, help="the least percentage of branches and of err_set")
    args = parser.parse_args()

    files = [file for folder in args.folders for file in sorted(Path(folder).glob("*.c"))]
    sources = {str(file): measure(args.build, file) for file in files}
    for earlier in map(load, args.base):
        for name, lines in sources.items():
            add_earlier(lines, earlier.get(name, []))
    (args.build / "counts.json").write_text(json.dumps(sources, default=asdict))

    rows, low = table(sources, args.folders, args.floor)
    report = "\n".join([*gaps(sources), "", *rows])
    (args.build / "report.txt").write_text(report + "\n")
    print(report)
    if low:
        sys.exit(f"below the floor of {args.floor} %: {', '.join(low)}")


if __name__ == "__main__":
    main()
