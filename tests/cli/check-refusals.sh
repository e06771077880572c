#!/bin/bash
# Verbs that act, on what cannot be done: the exit code, one sentence, and
# nothing has changed. On a dom0 of scripts; the real journal, broken in every
# way.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
! have root mountns > /dev/null || isolate "$0"
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
full=
at_end() {
	[ -z "$full" ] || umount "$full" 2>/dev/null
	chmod -R u+w "$tmp"
}
path=$PATH
export FAKE=$tmp/h1 PATH=$tmp/h1/bin:$PATH

conf() { # JOURNAL [MORE] [OF HOST]
	cat > "$tmp/h1.conf" <<-X
		journal = "$1"; ${2:-}
		clusters = ( { name = "c"; definitions = [ "$tmp/h1/etc" ];
		  hosts = ( { name = "h1"; transport = "local";
		    observer = "shell"; ${3:-} } ); } );
	X
}

# no CODE REGEX ARGS...: refused, in one sentence (and one about each host
# that has not answered), and nothing is done.
no() {
	local code=$1 regex=$2
	shift 2
	: > "$tmp/h1/acts"
	deck "$code" h1 "$@"
	says err "$regex"
	[ "$(wc -l < "$tmp/err")" = $((code == 5 ? 2 : 1)) ] ||
	    fail 'is not one sentence'
	[ ! -s "$tmp/h1/acts" ] || fail 'something was done'
}

world h1
for vm in web1 web2 12 old; do guest h1 "$vm"; done
runs h1 web2
runs h1 12
ln -s /nowhere "$tmp/h1/etc/gone.cfg"
conf "$tmp/journal.db" '' 'sudo = "no";'

# --- Who is meant ----------------------------------------------------------------

no 1 'nope' start nope
no 1 'nope' shutdown nope --yes
no 4 '12 already runs on h1' start 12
deck 0 h1 shutdown 12 --yes
until_true 10 grep -q 'end stop 12' "$tmp/h1/acts" || fail 'is not stopped'
grep -q web2 "$tmp/h1/acts" && fail 'another one was meant'
no 2 'host' start web1 --on h9
no 4 '--yes' shutdown web2
no 4 'web2 already runs on h1' start web2
no 1 'is not running' shutdown web1 --yes

# --- What may not be ----------------------------------------------------------------

conf "$tmp/journal.db" 'read_only = true;' 'sudo = "no";'
no 4 'read.only' start web1
conf "$tmp/journal.db" '' 'sudo = "no";'
no 4 'read.only' --read-only start web1

# --- Hosts that refuse -----------------------------------------------------------

# Nobody's sudo, and not root.
echo 1000 > "$tmp/h1/uid"
echo 'xl must be run as root' > "$tmp/h1/fail.list"
conf "$tmp/journal.db"
no 5 'xl cannot be used on h1 .*login root' start web1
rm "$tmp/h1/fail.list"
rm "$tmp/h1/uid"
conf "$tmp/journal.db" '' 'sudo = "no";'

mv "$tmp/h1/bin/xl" "$tmp/h1/bin/xl.not"
no 5 'xl cannot be used on h1 .*xl: .*not found' start web1
mv "$tmp/h1/bin/xl.not" "$tmp/h1/bin/xl"

printf 'name = "old"\nmemory\n' > "$tmp/h1/etc/old.cfg"
: > "$tmp/h1/acts"
deck 1 h1 start old
says err 'syntax error' # xl's own words
[ "$(wc -l < "$tmp/err")" = 1 ] || fail 'is not one sentence'
grep -q 'end create' "$tmp/h1/acts" && fail 'was created'

echo 'libxl: error: no such luck' > "$tmp/h1/fail.create"
deck 1 h1 start web1
says err 'no such luck'
rm "$tmp/h1/fail.create"

# --- A guest that hears nothing -----------------------------------------------------

: > "$tmp/h1/deaf.web2"
deck 7 h1 shutdown web2 --yes --timeout 2s
says err 'in progress'
rm "$tmp/h1/deaf.web2"
rm -f "$tmp/h1/doms/1"
truth() {
	# What was left in the background finds out.
	deck 0 h1 history --json
	grep -q '"title": "shut web2 down.*"state": "done"' "$tmp/out"
}
pause=0.4 until_true 20 truth || fail 'the truth is not told'

# --- The journal ----------------------------------------------------------------------

head -c 100000 /dev/zero | tr '\0' x > "$tmp/garbage.db"
conf "$tmp/garbage.db" '' 'sudo = "no";'
no 4 'garbage.db.*(damaged|not a journal)' start web1
mkdir "$tmp/locked"
if [ "$(id -u)" != 0 ]; then
	chmod a-w "$tmp/locked"
	conf "$tmp/locked/journal.db" '' 'sudo = "no";'
	no 4 'locked/journal.db' start web1
fi
conf /proc/xendeck/journal.db '' 'sudo = "no";'
no 4 '/proc/xendeck' start web1
mkdir "$tmp/full"
if have root mountns; then
	mount -t tmpfs -o size=256k tmpfs "$tmp/full" || fail 'cannot mount'
	full=$tmp/full
	mkdir "$full/ro" # as root, nothing but a file system is read-only
	! head -c 1000000 /dev/zero > "$full/fill" 2>/dev/null || fail 'it is not full'
	conf "$full/journal.db" '' 'sudo = "no";'
	no 4 'full/journal.db.*disk is full' start web1
	rm "$full/fill"
	mount -o remount,ro "$full"
	no 4 'full/journal.db' start web1
fi
conf "$tmp/journal.db" '' 'sudo = "no";'
deck 0 h1 start web1
[ "$(count h1 'end create web1')" = 1 ] || fail 'it was not created once'
PATH=$path
exit $bad
