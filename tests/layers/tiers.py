#!/usr/bin/env python3
"""tiers.py EXCEPTIONS SCRIPT...: prints each safety assertion that only make check-all runs.

An assertion is a call of unsafe, in a script or in a library that it sources, or an expected
refusal. A script that reaches one in its exhaustive part must also reach it in its main part.
EXCEPTIONS can excuse a refusal or a library's function, but never a script's own unsafe.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

FUNCTION = re.compile(r"^[ \t]*(\w+)\(\) [{(].*[})](?: +#.*)?$|^([ \t]*)(\w+)\(\) [{(](?s:.*?)^\2[})]", re.M)
CALL = re.compile(r"(?:^|[;&|{(!)]|\b(?:if|then|else|do|until_true \d+) )\s*(?:\w+=\S* +)*(?=(\w+)(?:[ ;]|$)(.*))")
SOURCED = re.compile(r"(?:^|&& )\. .*/([\w-]+\.sh)", re.M)
REFUSAL = "refusal"


def libraries(path: Path) -> Iterator[Path]:
    for name in SOURCED.findall(path.read_text()):
        if (library := Path("tests/lib", name)).exists():
            yield from libraries(library)
            yield library


def lateness(lines: list[str]) -> Iterator[bool]:
    """Yields for each line whether make check leaves it out."""
    rest = "# tier: all" in lines
    block = other_end = None
    for line in lines:
        if block and block.match(line):
            block = None
        yield rest or block is not None or "! exhaustive ||" in line
        if opened := re.fullmatch(r"(\t*)if exhaustive; then", line):
            block = re.compile(opened[1] + "(fi|else)")
        if line == "if ! exhaustive; then":
            other_end = "fi"
        rest = rest or "exhaustive || exit" in line or line == other_end


class Script:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.bodies: dict[str, tuple[Path, str]] = {}
        for file in [*dict.fromkeys(libraries(path)), path]:
            for found in FUNCTION.finditer(file.read_text()):
                self.bodies[found[1] or found[3]] = file, found[0]

    def assertions(self, text: str, within: tuple[str, ...] = ()) -> Iterator[str]:
        """Yields the name of each assertion that this text reaches."""
        for line in text.split("\n"):
            for word, arguments in CALL.findall("" if line.lstrip().startswith("#") else line):
                if word == "unsafe":
                    is_shared = within and self.bodies[within[-1]][0] != self.path
                    yield within[-1] if is_shared else line.strip()
                elif word in self.bodies and word not in within:
                    body = self.bodies[word][1]
                    # These take an exit code, and call unsafe if a refusal succeeds.
                    if self.takes_code(word) and re.match(r"(\S+ )?4( |$)", arguments):
                        yield REFUSAL
                    if "4:0" not in body:
                        yield from self.assertions(body, (*within, word))

    def takes_code(self, name: str, within: tuple[str, ...] = ()) -> bool:
        body = self.bodies[name][1] if name in self.bodies and name not in within else ""
        passed_on = re.findall(r'(\w+) (?:\S+ )?"\$(?:1|@|code)"', body)
        return "4:0" in body or any(self.takes_code(word, (*within, name)) for word in passed_on)

    def waiting(self) -> dict[str, int]:
        """Returns the assertions that wait for make check-all, each with its first line."""
        text = self.path.read_text()
        calls = FUNCTION.sub(lambda found: "\n" * found[0].count("\n"), text).split("\n")
        early: set[str] = set()
        late: dict[str, int] = {}
        for number, (line, is_late) in enumerate(zip(calls, lateness(text.split("\n"))), 1):
            for name in self.assertions(line):
                if is_late:
                    late.setdefault(name, number)
                else:
                    early.add(name)
        return {name: number for name, number in late.items() if name not in early}


def complaints(exceptions: Path, scripts: list[Path]) -> Iterator[str]:
    excused = set(re.findall(r"^([^#\s]+) (\w+): .", exceptions.read_text(), re.M))
    for path in scripts:
        for name, number in Script(path).waiting().items():
            if (str(path), name) in excused:
                excused.remove((str(path), name))
            else:
                yield f"{path}:{number}: only make check-all reaches: {name}"
    for script, name in sorted(excused):
        yield f"{exceptions}: needless: {script} {name}"


if __name__ == "__main__":
    found = list(complaints(Path(sys.argv[1]), [Path(name) for name in sys.argv[2:]]))
    sys.exit("\n".join(found) or None)
