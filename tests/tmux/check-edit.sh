#!/bin/bash
# Editing a definition from the full screen: nothing is written that was not shown and
# agreed to, and what is not to be written can be thrown away.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
export XENDECK_SIM_QUIET=1

# The editor does what that file says.
printf '#!/bin/sh\n. "%s/does"\n' "$work" > "$work/editor"
chmod +x "$work/editor"
export EDITOR=$work/editor TMPDIR=$work
does() { printf '%s\n' "$1" > "$work/does"; }
kept() { ls "$work"/xendeck-*/dns1.cfg > /dev/null 2>&1; }

start 100 30
run "clear; $xendeck --demo"
wait_for_demo
wait_for 'dns1 +running'
keys : dns1 Enter

does true
keys E
wait_for 'definition of dns1 is unchanged'
kept && fail "a text that nobody wants stays"

# A slip is seen; without a word nothing is written.
# shellcheck disable=SC2016
does 'sed -i "s/^memory.*/memory = 10240/" "$1"'
keys E
wait_for 'memory: "?512"? becomes "?10240'
wait_for 'This takes effect at the next start of dns1'
keys Enter
wait_for 'Nothing was written; the text is kept'
kept || fail "the text is gone"

# Leaving the editor without a change is no consent, and no trap.
does true
keys E
wait_for 'Write it'
keys t
wait_for 'Nothing was written; the text is discarded'
kept && fail "a text that was thrown away stays"

# Nor is an editor that fails, as vi does with :cq.
# shellcheck disable=SC2016
does 'echo "vcpus = 3" >> "$1"; exit 1'
keys E
wait_for 'It is not written'
wait_gone 'y write it'
# shellcheck disable=SC2016
does 'sed -i -e "/^vcpus/d" -e "s/^memory.*/memory = 1024/" "$1"; echo "vcpus = 1" >> "$1"'
keys e
wait_for 'memory: "?512"? becomes "?1024'
keys y
wait_for 'Saved dns1 on .* and '
kept && fail "a text that was written stays"

# What xl would ignore is refused, in the preview or by the host, and the text is kept.
# shellcheck disable=SC2016
does 'sed -i "s/^memory.*/memory = \"2G\"/; /^maxmem/d" "$1"'
keys E
wait_for 'memory is not a valid number'
# shellcheck disable=SC2016
does 'sed -i "s/2G/512/; s/^vcpus.*/vcpus = \"two\"/" "$1"'
keys e
wait_for 'becomes "two"'
keys y
wait_for "not written; E reopens your text. line [0-9]+: parameter .vcpus' is not a valid"
kept || fail "a refused text is gone"
quit_after_jobs q
echo "all well"
