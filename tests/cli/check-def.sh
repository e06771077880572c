#!/bin/bash
# Definitions as a script sees them: printed, compared, edited, copied, and left
# alone when something is wrong.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

expect 0 --demo def web1
says out '^name = "web1"$'
says out "/dev/vgs/web1,raw,xvda,rw"
silent err
expect 0 --demo def web1 --on falke
says out '^name = "web1"$'
expect 0 --demo def --diff web1
says out '^adler: in use, /etc/xen/web1.cfg$'
says out '^falke: same, /etc/xen/web1.cfg$'
expect 1 --demo def nobody
says err "no VM is called 'nobody'"
expect 1 --demo def web1 --on nowhere
says err "no host is called 'nowhere'"
expect 1 --demo def web1 --on zeisig
says err 'zeisig does not define web1'
expect 2 --demo def
expect 2 --demo def web1 web2
expect 2 --demo def --diff web1 --on adler
expect 2 --demo def --frob

# --- Editing. Each run has hosts of its own, so nothing lasts from one to the next.
editor() { # COMMANDS: they find the file as $1
	printf '#!/bin/sh\n%s\n' "$1" > "$tmp/editor"
	chmod +x "$tmp/editor"
}
export EDITOR=$tmp/editor TMPDIR=$tmp/edited
unset VISUAL
mkdir "$TMPDIR"
nothing_left() {
	[ -z "$(ls -A "$TMPDIR")" ] || fail 'a file is left behind'
}
kept() { # REGEX: the text is where stderr says that it is
	local file
	file=$(sed -n 's/.*your text is in //p' "$tmp/err")
	grep -qE -- "$1" "$file" 2> "$tmp/none" || fail 'the text is lost'
	rm -rf "${TMPDIR:?}"/*
}

editor 'stat -c %a "$1" "${1%/*}" > "'"$tmp"'/modes"
	sed -i "s/^memory.*/memory = 2048/" "$1"'
expect 0 --demo edit web1
says out 'check the definition /etc/xen/web1.cfg on adler: done'
says out 'write the definition /etc/xen/web1.cfg on adler: done'
says out 'write the definition /etc/xen/web1.cfg on falke: done'
[ "$(tr '\n' ' ' < "$tmp/modes")" = '600 700 ' ] ||
    fail "others can look: $(cat "$tmp/modes")"
nothing_left
expect 0 --demo edit web1 --on falke
says out 'write the definition /etc/xen/web1.cfg on falke: done'
lacks out adler
expect 0 --demo edit web1 --dry-run --verbose
says out '^1 adler: sh -c'
says out '^2 adler: .*after 1'
nothing_left

editor :
expect 0 --demo edit web1
says err 'the definition of web1 is unchanged'
silent out
expect 0 --demo edit --new neu --on falke
says err 'nothing was written'
nothing_left

editor 'sed -i "s/^memory.*/memory = = 1/" "$1"'
expect 1 --demo edit web1
says err 'could not check the definition'
says err '^xendeck: nothing was changed; your text is in '
lacks out 'write the definition.*done'
kept '^memory = = 1'

editor 'printf "x = 1\n" >> "$1"; exit 3'
expect 1 --demo edit web1
says err 'the editor .* failed'
kept '^x = 1'
editor 'exit 1'
expect 1 --demo edit web1
nothing_left
editor ': > "$1"'
expect 2 --demo edit web1
says err 'the text is empty'
rm -rf "${TMPDIR:?}"/*
editor 'head -c 100000 /dev/zero | tr "\0" "#" >> "$1"'
expect 2 --demo edit web1
says err 'longer than'
kept '^name = "web1"'
editor 'printf "\0" >> "$1"'
expect 2 --demo edit web1
says err 'NUL'
rm -rf "${TMPDIR:?}"/*
editor 'rm "$1"'
expect 1 --demo edit web1
says err 'cannot be read'
rm -rf "${TMPDIR:?}"/*
editor 'sed -i "s/^name.*/name = \"web2\"/; /^uuid/d" "$1"'
expect 4 --demo edit web1
says err 'the text defines web2 instead of web1'
kept 'web2'

EDITOR=/nowhere/to/be/found expect 1 --demo edit web1
says err "'/nowhere/to/be/found' could not be run: set EDITOR"
nothing_left
EDITOR='' expect 2 --demo edit web1
says err 'no terminal: set EDITOR to a program'
editor 'touch "'"$tmp"'/edited-it"'
expect 4 --demo --read-only edit web1
[ ! -e "$tmp/edited-it" ] || fail 'the editor was run all the same'
TMPDIR=$tmp/nowhere expect 1 --demo edit web1
says err 'cannot create a file to edit in'
expect 1 --demo edit nobody
says err "no VM is called 'nobody'"
expect 1 --demo edit web1 --on nowhere
expect 1 --demo edit web1 --on zeisig
says err 'zeisig does not define web1'

editor 'sed -i "s/^memory.*/memory = 256/" "$1"'
expect 0 --demo edit --new neu --on falke
says out 'write the definition /etc/xen/neu.cfg on falke: done'
expect 4 --demo edit --new web1 --on falke
says err 'a VM named web1 already exists'
expect 2 --demo edit --new 'a/b' --on falke
expect 2 --demo edit --new neu
expect 2 --demo edit
expect 2 --demo edit --frob web1

# --- Copying. Hosts that differ, where only one can be edited.
expect 4 --demo def --copy web1 --from adler --to falke --yes
says err 'falke has the same definition of web1 already'
expect 2 --demo def --copy web1 --from adler --to adler --yes
expect 2 --demo def --copy web1 --from adler --to zeisig --yes
says err "not in web1's cluster"
expect 1 --demo def --copy web1 --from zeisig --to adler --yes
expect 2 --demo def --copy web1 --from adler
expect 2 --demo def --copy web1 --diff --from adler --to falke
expect 2 --demo def web1 --yes
expect 4 --demo --read-only def --copy web1 --from adler --to falke --yes

# --- A host that is dead: what it defined is in the journal.
conf() { # TRANSPORT-OF-A VMS
	cat <<-CONF
		journal = "$tmp/journal.db";
		clusters = ( { name = "prod"; hosts = (
			{ name = "a"; $1 },
			{ name = "b"; transport = "sim"; } ); } );
		simulator = {
			hosts = (
				{ name = "a"; memory = "8 GiB"; cpus = 4; },
				{ name = "b"; memory = "8 GiB"; cpus = 4; } );
			vms = ( $2 { name = "other"; host = "b";
				memory = "64 MiB"; } );
		};
	CONF
}
conf 'transport = "sim";' '{ name = "lone"; host = "a"; memory = "512 MiB"; },' \
    > "$tmp/before.conf"
conf 'address = "127.0.0.1"; port = 1; transport = "openssh";' '' |
    sed '/simulator/,$ s/{ name = "a".*},//' > "$tmp/after.conf"
deck 5 after def lone
deck 0 before pause lone --yes
deck 0 after def lone
says out '^name = "lone"$'
says err 'this is what a defined when it was last seen'
deck 5 after edit lone
deck 4 after --read-only def --copy lone --from a --to b --yes
says err 'xendeck is read-only'
deck 0 after def --copy lone --from a --to b --dry-run --verbose
says out '^2 b: sh -c {script} xendeck /etc/xen/lone.cfg'
says out '^The script of xendeck:$'
deck 4 after start lone --on b --yes
says err 'cannot verify that lone runs nowhere else: a '
says err 'add --confirm-down lone'
says err 'Connection refused'
deck 0 after start lone --on b --confirm-down lone --dry-run --verbose
says out '^3 b: xl create -p /etc/xen/lone.cfg'
says out '^4 b: xl unpause DOMID  # after 3; when no other host has it$'
deck 0 after start lone --on b --confirm-down lone --yes
says out 'write the definition /etc/xen/lone.cfg on b: done'
says out '^lone runs on b$'

exit $bad
