#!/bin/bash
# The verbs that plan, on simulated hosts: what they say, what they refuse, and that
# what is carried out is what was shown.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

conf() { # HOST-OF-WEB FAULTS
	cat <<-CONF
		clusters = ( { name = "prod"; hosts = (
			{ name = "cs1"; transport = "sim"; },
			{ name = "cs2"; transport = "sim"; },
			{ name = "cs3"; transport = "sim"; } ); } );
		vms = ( { match = "db"; priority = 1; home = "cs1"; } );
		simulator = {
			hosts = (
				{ name = "cs1"; memory = "16 GiB"; cpus = 8; },
				{ name = "cs2"; memory = "16 GiB"; cpus = 8; },
				{ name = "cs3"; memory = "16 GiB"; cpus = 8; } );
			vms = (
				{ name = "db"; host = "cs1"; memory = "64 MiB"; },
				{ name = "web"; host = "$1"; memory = "32 MiB"; },
				{ name = "mail"; host = "cs2"; memory = "32 MiB"; } );
			faults = ( $2 );
		};
	CONF
}
conf cs1 '' > "$tmp/now.conf"
conf cs3 '' > "$tmp/later.conf"
conf cs1 '{ at = "0 s"; what = "die"; host = "cs1"; }' > "$tmp/dead.conf"

deck 0 now plan evacuate cs1 -o "$tmp/cs1.plan"
says out '^evacuate cs1, cluster prod: 2 VMs migrate'
says out 'migrate db from cs1 to cs[23]'
[ "$(tail -n 1 "$tmp/cs1.plan")" = end ] || fail 'no end'
deck 0 now plan evacuate cs1 --json
python3 -c 'import json, sys
p = json.load(open(sys.argv[1]))
assert len(p["steps"]) == 2 and p["steps"][0]["vm"] == "db"' "$tmp/out" ||
    fail 'not those steps'

deck 0 now apply "$tmp/cs1.plan" --yes
says out 'db is no longer paused on cs[23]'
says out 'web is no longer paused on cs[23]'
lacks out 'preflight'
deck 0 now evacuate cs1 --yes
says out 'is no longer paused'
tail -n 1 "$tmp/out" | grep -qE \
    '^evacuate cs1: cs1 is empty; 2 VMs migrated in [0-9]+ s, about [0-9]+ s expected$' ||
    fail 'no totals'
# Who stays on a host that was to be empty is no success.
grep -v '^2 ' "$tmp/cs1.plan" > "$tmp/half.plan"
deck 1 now apply "$tmp/half.plan" --yes
says out 'is no longer paused on cs[23]'
says out 'web .* is left: it fits on cs[23], but the plan has no step for it'
tail -n 1 "$tmp/out" | grep -q \
    '^evacuate cs1, but web stays on cs1: 1 VM migrated in ' ||
    fail 'does not say who stays'
deck 0 now history -n 1
says out ' partly +evacuate cs1, but web stays on cs1$'
# One that is refused when all is about to begin: the rest goes without it.
conf cs1 '{ at = "0 s"; what = "ssh-refused"; host = "cs2"; }' > "$tmp/shut.conf"
cat > "$tmp/two.plan" <<-PLAN
	plan 1
	cluster prod
	goal evacuate cs1
	1 migrate db from cs1 to cs2
	2 migrate web from cs1 to cs3
	end
PLAN
deck 4 shut apply "$tmp/two.plan" --yes
says err 'root of cs1 may not log in.*; --without db applies the rest of the plan$'
lacks out 'web is no longer paused'
deck 1 shut apply "$tmp/two.plan" --yes --without db
says out 'db .* is left: you skipped it'
says out 'web is no longer paused on cs3'
lacks out 'db is no longer paused'
deck 1 now evacuate cs1 --yes --without web
says out 'db is no longer paused'
lacks out 'web is no longer paused'
deck 1 now evacuate cs1 --yes --without wob
says err 'no VM.*wob'
deck 0 now evacuate cs1 cs1 --yes
says out '^evacuate cs1, cluster'
deck 4 now evacuate cs1
says err 'add --yes'
deck 0 now evacuate cs1 --dry-run --verbose
in_order '^The script of xendeck-probe:' '^evacuate cs1, cluster prod: ' \
    '^1 cs[23]: sh -c \{script\} xendeck-probe '
[ "$(grep -c '^evacuate cs1, ' "$tmp/out")" = 1 ] || fail 'tells it twice'
tail -n 1 "$tmp/out" | grep -qE '^[0-9]+ cs[23]: xl unpause ' ||
    fail 'ends otherwise than with the last command'
says out 'cs1: xl migrate '
deck 0 now failback cs1
says out 'nothing to do'

# A host that lets nobody in is no reason to do nothing: the others have room.
conf cs1 '{ at = "0 s"; what = "ssh-refused"; host = "cs2"; }' > "$tmp/shy.conf"
deck 0 shy plan evacuate cs1 -o "$tmp/shy.plan"
says out 'migrate db from cs1 to cs3'
says out 'cs2 does not take (db|web) live: root of cs1 may not log in'
lacks out 'to cs2'
deck 0 shy apply "$tmp/shy.plan" --yes
deck 0 shy evacuate cs1 --yes
says out 'web is no longer paused on cs3'
# Nor are the others kept who have a way.
conf cs1 '{ at = "0 s"; what = "ssh-refused"; host = "cs2"; },
	{ at = "0 s"; what = "ssh-refused"; host = "cs3"; }' |
    sed 's/home = "cs1"/move = "live"/' > "$tmp/shut.conf"
# Whose users are cut off for it, a script has to say that it means that.
deck 4 shut evacuate cs1 --yes
says err 'web would be shut down and started elsewhere: add --yes --cold'
lacks out 'web runs on'
deck 1 shut evacuate cs1 --yes --cold
says out 'move web cold from cs1'
says out 'db .* is left: root of cs1 may not log in'
says out 'web runs on cs[23]'
says out '^evacuate cs1, but db stays on cs1: 1 VM restarted in'

# The world has changed, or the file has.
deck 4 later apply "$tmp/cs1.plan" --yes
says err 'web was on cs1 when the plan was made, and is on cs3 now'
head -n 4 "$tmp/cs1.plan" > "$tmp/short.plan"
deck 1 now apply "$tmp/short.plan" --yes
says err 'cut short'
deck 1 now apply "$tmp/none.plan" --yes
says err 'none.plan cannot be read'
sed 's/to cs[23]/to cs9/' "$tmp/cs1.plan" > "$tmp/edited.plan"
deck 4 now apply "$tmp/edited.plan" --yes
says err 'host cs9'

# What cannot be meant.
deck 2 now plan evacuat cs1
says err 'did you mean "evacuate"'
deck 2 now plan evacuate cs9
deck 1 now plan place nobody
deck 2 now evacuate
deck 2 now plan balance --if 'fly away'

# Rules that cannot be right, and a VM that is larger than any host.
but() { sed "$2" "$tmp/now.conf" > "$tmp/$1.conf"; } # NAME SED
but host 's/home = "cs1"/home = "cs9"/'
deck 3 host plan balance
says err 'home of "db" names host "cs9", which is not defined'
but vm 's/match = "db"/match = "bd"/'
deck 3 vm plan balance
says err 'VM "bd", which is not defined; did you mean "db"'
but both 's/home = "cs1"/home = "cs1"; forbidden_hosts = [ "cs1" ]/'
deck 3 both plan balance
says err '"db" may not run on its home "cs1"'
old='{ name = "old"; host = "cs2"; memory = "90 GiB"; dormant = true; }'
but huge "s/{ name = \"mail\"/$old, &/"
deck 1 huge plan place old
says out 'old .* needs 9[0-9.]*G, and cs[123], the host with most free, has'

# Simulated VMs are known by name before; but not one that gets its name later.
conf cs1 '{ at = "900 s"; what = "rename"; vm = "web"; to = "www"; }' |
    sed 's/vms = ( { match = "db"/vms = ( { match = "www"; }, { match = "db"/' \
    > "$tmp/stray.conf"
deck 0 stray plan balance
says err 'stray.conf:5: no host has the VM "www" that this rule is for'

# Room.
deck 0 now fit 4GiB 2
says out '^[0-9]+ more VMs of 4GiB and 2 vCPUs fit in prod \(limit: '
deck 0 now outlook
says out '^cs1 +2 +0 +0 +0 +-$'
deck 6 now outlook --if 'memory db 15GiB'
says out 'Not all VMs fit elsewhere when cs1 fails'

# What a host ran that was dead before would need room as well.
deck 5 dead outlook
says out '^cs1 .* it is unreachable, and its VMs are unknown$'
lacks out 'host can fail'
says err 'cs1 is unreachable and its VMs are unknown'
deck 5 dead outlook --json
says out '"unknown": true'
deck 5 dead fit 4GiB
deck 5 dead plan place nobody
says err "cannot reach cs1, which may have a VM called 'nobody'"
deck 6 dead outlook --if 'memory mail 15GiB'

# A dead host: nothing is started until somebody swears, and nobody can swear away
# one that lives.
deck 0 now plan down cs1 -o "$tmp/down.plan"
says out 'start db on cs'
deck 4 now apply "$tmp/down.plan" --yes
says err 'cs1 is live: there is nothing to fail over'
deck 2 now apply "$tmp/down.plan" --yes --confirm-down cs2
deck 4 now apply "$tmp/down.plan" --yes --confirm-down cs1
says err 'cs1 is live'
# It has died before this xendeck began: what it ran is what the file says.
deck 4 dead apply "$tmp/down.plan" --yes
says err 'add --confirm-down cs1'
deck 0 dead apply "$tmp/down.plan" --yes --confirm-down cs1
says out '^db runs on cs[23]'
says out '^web runs on cs[23]'
# Their definitions are in the journal, should no other host have them.
nobody='address = "127.0.0.1"; port = 1; transport = "openssh"'
sed -e "s/\(\"cs1\"; \)transport = \"sim\"/\1$nobody/" -e '/"cs1"; memory/d' \
    -e '/host = "cs1"/d' "$tmp/now.conf" > "$tmp/gone.conf"
deck 0 gone apply "$tmp/down.plan" --yes --confirm-down cs1
says out '^write the definition .*db.cfg on cs[23]: done'
says out '^db runs on cs[23]'
says out '^web runs on cs[23]'
# One that is off for maintenance holds nobody up, but is sworn to as well.
die='{ at = "0 s"; what = "die"; host ='
conf cs1 "$die \"cs1\"; }, $die \"cs3\"; }" > "$tmp/off.conf"
deck 0 now maintenance cs3 on --yes
deck 0 now plan down cs1 -o "$tmp/rest.plan"
deck 4 off apply "$tmp/rest.plan" --yes --confirm-down cs1
says err 'make sure that cs3 is off, then add --confirm-down cs3'
deck 2 off apply "$tmp/rest.plan" --yes --confirm-down cs3
deck 0 off apply "$tmp/rest.plan" --yes --confirm-down cs1 --confirm-down cs3
says out '^db runs on cs2'
deck 0 now maintenance cs3 off --yes
deck 4 off apply "$tmp/rest.plan" --yes --confirm-down cs1
says err 'cs3 is also unreachable'
says err 'make sure that cs3 is off, then add --confirm-down cs3'
deck 0 off apply "$tmp/rest.plan" --yes --confirm-down cs1 --confirm-down cs3
says out '^db runs on cs2'
deck 5 dead plan down cs1
says err 'it is unknown what ran there'
says err 'cs1 defined db and web, which run nowhere now.*xendeck start db --confirm-down db'
deck 5 dead evacuate cs1 --yes
says err 'it is unknown what runs there'
deck 5 dead plan failback cs1
says err 'it is unknown what runs there'

# Two that even a cluster out get in each other's way, whichever VMs they move.
more=
for vm in big1 big2 big3; do
	more="$more{ name = \"$vm\"; host = \"cs1\"; memory = \"4 GiB\"; }, "
done
but uneven "s/{ name = \"mail\"/$more&/"
begin -c "$tmp/uneven.conf" balance --yes
until_true 60 grep -q 'cs1: migrate big1 to' "$tmp/out" || fail 'nothing moves'
deck 4 uneven balance --yes --without big1 --without big2 --without web
says err 'prod is locked by .*: balance, since'
exit $bad
