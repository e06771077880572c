"""guides.py BUILD ROOT: prints the wrong names and links in ROOT's README and guides.

It reads indented lines and `code spans`. Commands and options come from --help,
and settings from the manual pages, which the build makes of the program's tables.
guides-foreign.txt lists the names that belong to other programs or to examples.
"""
import functools
import re
import subprocess
import sys
from pathlib import Path

WORD = r"[a-z][a-z0-9_-]*"
OPTION = r"(?<![\w-])(?:--[a-z][a-z0-9-]*|-[A-Za-z]\b)"
LINK = r"\]\(([^)\s]+)\)"
# These pages and the internals also name functions, benchmarks and tools. There,
# only what begins with "xendeck" is taken for a command.
FOR_DEVELOPERS = {"CONTRIBUTING.md", "performance.md"}


class Program:
    """What the built xendeck accepts."""

    def __init__(self, build):
        self.path = build / "xendeck"
        self.binary = self.path.read_bytes()
        page, conf = (re.sub(r"\\&|\\(?=-)", "", (build / "man" / name).read_text())
                      for name in ("xendeck.1", "xendeck.conf.5"))
        commands, options = self.help("help", "--all").split("\nOptions:")
        self.commands = {line[2:21].partition(" -")[0].strip() for line in commands.splitlines()
                         if re.match("  [a-z]", line)}
        self.first_words = {name.split()[0] for name in self.commands}
        self.first_words.update(re.findall(r"(?m)^  ([a-z]+) ", self.help()))
        self.global_options = set(re.findall(OPTION, options))
        self.take_value = set(re.findall(
            OPTION, " ".join(re.findall(r"(?m)^  ((?:-., )?--\S+) [A-Z]+ ", options))))
        self.options = set(re.findall(OPTION, " ".join(re.findall(r'(?m)^(?:\.It "|-).*', page))))
        agent = (build / "man/xendeck-agent.8").read_text()
        self.options.update("--" + name for name in re.findall(r"Fl (?:Fl |-)(\S+)", agent))
        line = page.split(".Sh THE COMMAND LINE")[1].split("\n.Sh ")[0]
        self.console = set(re.findall(rf'\.It "({WORD})', line) + re.findall(r"\.Pq Cm (\S+)", page))
        self.sections = {}
        for part in conf.split('\n.Ss "')[1:]:
            name = part.split()[0].split(".")[-1]
            self.sections.setdefault(name, set(re.findall(r'\.It "(\w+) = ', part)))
        self.settings = set(self.sections).union(*self.sections.values())

    @functools.cache
    def help(self, *words):
        return subprocess.run([self.path, *words, "--help"], capture_output=True,
                              text=True, check=False).stdout

    def has_string(self, word):
        """For states, kinds of alarm and metrics, which no help lists."""
        return word.encode() + b"\0" in self.binary

    def section(self, key):
        """The settings that may end a key such as cluster.berlin.fence_delay."""
        name = key.split(".")[0]
        return self.sections.get(name) or self.sections.get(name + "s")


def check_key(program, key):
    parts = key.split(".")
    known = program.section(key) if parts[1:] else program.settings
    names_entry = len(parts) == 2 and (parts[0] == "fence" or parts[0] not in program.sections)
    if not known or not (names_entry or parts[-1] in known or parts[-1].isupper()):
        yield f"unknown setting: {key}"


def check_command(program, text):
    """text is what follows "xendeck"."""
    text = re.sub(r"'[^']*'|\"[^\"]*\"", lambda m: re.sub(r"[\s;]", "_", m[0][1:-1]), text)
    words = re.split(r"(?:^|\s)(?:[|#>]|&&)|;", text)[0].split()
    while words and words[0].startswith("-"):
        if re.sub("=(pair|sandbox)$", "", words[0]) not in program.global_options:
            yield f"unknown option: {words[0]}"
        del words[:2 if words[0] in program.take_value else 1]
    if not words or words[0].isupper() or words == ["help", "--all"]:
        return
    pair = " ".join(words[:2])
    name = pair if pair in program.commands else words[0]
    if name not in program.commands:
        if words[1:] or name not in program.first_words:
            yield f"unknown command: {pair}"
        return
    arguments = words[len(name.split()):]
    usage = program.help(*name.split(), *({"--all"} & set(arguments)))
    takes_arguments = not re.match(rf"usage: xendeck {name}( \[-| *\n)", usage)
    if arguments and re.fullmatch(WORD, arguments[0]) and not takes_arguments:
        yield f"unknown command: {name} {arguments[0]}"
    for option in re.findall(OPTION, " ".join(arguments)):
        # An option can select another command, as in backup restore --all.
        if option not in program.global_options | listed_options(usage) or f"{name} {option} --help" in usage:
            usage = program.help(*name.split(), option)
            if option not in listed_options(usage):
                yield f"unknown option of {name}: {option}"
    if name in ("config get", "config set", "config unset"):
        for key in [word for word in arguments if word[0] != "-"][::2]:
            if not key.isupper():
                yield from check_key(program, key)


def listed_options(usage):
    return set(re.findall(OPTION, " ".join(re.findall(r"(?m)^  (?:-\S+, )?-\S+", usage))))


def check_settings(program, names):
    for name in names:
        # Metrics, and what xendeck writes into a VM's definition.
        ours = name.startswith("xendeck_") and program.has_string(name.removeprefix("xendeck_"))
        if name not in program.settings and name not in FOREIGN and not ours:
            yield f"unknown setting: {name}"


def check_code(program, text):
    for command in re.findall(r"(?:^|\$ |sudo |&& |; |\| )(?:build/)?xendeck (?=(.*))", text):
        yield from check_command(program, command)


def check_assignments(program, text):
    yield from check_settings(program, re.findall(r"\b([a-z]\w*) = ", re.sub(r'"[^"]*"', "", text)))


def check_span(program, text):
    """A span may leave "xendeck" out, so its form decides what it names."""
    first = text.partition(" ")[0]
    if first == "xendeck" or first in FOREIGN or text in FOREIGN or " = " in text:
        return
    if re.match(":[a-z]", text):
        if first[1:] not in program.console:
            yield from check_command(program, text[1:])
    elif text.startswith("--"):
        for option in re.findall(OPTION, text):
            if option not in program.options:
                yield f"unknown option: {option}"
    elif re.fullmatch(r"[a-z]+\.\S+", text) and program.section(text):
        yield from check_key(program, text)
    elif not re.fullmatch(WORD, first) or len(first) == 1:
        return
    elif text != first:
        yield from check_command(program, text)
    elif "_" in text:
        yield from check_settings(program, [text])
    elif text not in program.first_words | program.settings and not program.has_string(text):
        yield f"unknown command or setting: {text}"


def anchors(page):
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
            for heading in re.findall(r"(?m)^#+ (.*)", page.read_text())}


def check_link(page, link):
    name, _, anchor = link.partition("#")
    target = page.parent / name if name else page
    if not target.exists():
        yield f"dead link: {link}"
    elif anchor and (target.is_dir() or anchor not in anchors(target)):
        yield f"dead anchor: {link}"


def lines(page):
    """Numbered lines, joined where a command or span goes on, and without output."""
    rest = enumerate(page.read_text().splitlines(), 1)
    in_output = False
    for number, line in rest:
        code = line.startswith("    ")
        while line.endswith("\\") if code else line.count("`") % 2 and "```" not in line:
            line = line.rstrip("\\") + " " + next(rest, (0, "`"))[1].strip()
        prompt = code and line.lstrip().startswith("$ ")
        in_output = code and (in_output or prompt)
        if prompt or not in_output:
            yield number, line


def check_line(program, page, line):
    for_users = page.name not in FOR_DEVELOPERS and page.parent.name != "internals"
    code = line.startswith("    ")
    for text in [line.strip()] if code else re.findall(r"`([^`]+)`", line):
        if " ".join(text.split()[:2]) in FOREIGN:
            continue
        yield from check_code(program, text)
        if for_users:
            yield from check_assignments(program, text)
        if for_users and not code:
            yield from check_span(program, text)
    paths = r"\b(?:share|tests)/[\w./#-]*\w"
    for link in re.findall(paths if page.name == "README" else LINK, line):
        if "://" not in link:
            yield from check_link(page, link)


def findings(program, root):
    doc = root / "share/doc"
    for page in [root / "README", *sorted(doc.rglob("*.md"))]:
        for number, line in lines(page):
            for finding in check_line(program, page, line):
                yield f"{page.relative_to(root)}:{number}: {finding}"
        if page == doc / "index.md":
            listed = {link.partition("#")[0] for link in re.findall(LINK, page.read_text())}
            for guide in sorted(doc.glob("*.md")):
                if guide != page and guide.name not in listed:
                    yield f"share/doc/index.md:1: missing guide: {guide.name}"


FOREIGN = set(Path(__file__).with_name("guides-foreign.txt").read_text().splitlines())

if __name__ == "__main__":
    found = list(findings(Program(Path(sys.argv[1])), Path(sys.argv[2])))
    sys.stdout.writelines(finding + "\n" for finding in found)
    sys.exit(bool(found))
