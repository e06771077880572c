#!/bin/bash
# Two hosts know which copy of db is current, whatever becomes of the journal.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

without alpha
without beta
echo "vncpasswd = 'hunter2'" >>"$tmp/alpha/etc/db.cfg"
scribble /dev/alpha/root 0 16
deck 0 c replicate db --to beta
! grep -r hunter2 "$tmp"/*/copies/*.public || fail 'observers get a password'
[ -z "$(find "$tmp"/*/copies -type f -perm /007)" ] || fail 'every user can read the definition'
XDG_STATE_HOME=$tmp/second deck 0 c replicate db
deck 0 c set db --memory 512M --yes
scribble /dev/alpha/root 16 16
keep_state alpha lost

round='the journal dies with alpha'
stop_all alpha
lose_journal
deck 0 no-alpha replica list
says out 'db +alpha +beta'
deck 0 no-alpha failover alpha --confirm-down alpha --yes
says out 'start db on beta: starts from its replica of'
says beta/etc/db.cfg '^memory = 512'
says beta/etc/db.cfg hunter2
scribble /dev/beta/root 100 16
deck 0 no-alpha snapshot db alone --yes
deck 0 no-alpha set db --add-disk 1M --dry-run
deck 0 no-alpha backup create db --dry-run
deck 0 no-alpha create web --image /dev/alpha/data --setup none --type hvm --on beta --dry-run
says out 'start web'
XDG_STATE_HOME=$tmp/unconfirmed deck 4 no-alpha create web --image /dev/alpha/data --setup none --type hvm --on beta
says err 'alpha cannot be reached. Add --no-start'
stop_all beta

round='alpha returns, and xendomains starts its outdated disks'
keep_state beta current
runs alpha db
for journal in second third; do
	export XDG_STATE_HOME=$tmp/$journal
	for command in 'backup create db' 'set db --memory 256M' 'snapshot db old' 'replicate db'; do
		# shellcheck disable=SC2086 # several words
		deck 4 c $command --yes
		says err 'outdated'
	done
done
stop_all alpha
deck 4 c start db --on alpha
says err 'outdated since it failed over to beta'

round='beta is away, and may have a newer copy'
lose_journal
deck 4 no-beta start db
says err 'add --confirm-down db'
deck 0 no-beta start db --confirm-down db --yes
says err 'beta is unreachable and may have a newer copy'
scribble /dev/alpha/root 200 1
stop_all alpha

round='both copies have been written'
keep_state alpha lost
for command in 'start db' 'start db --on beta' 'replicate db' 'delete db'; do
	# shellcheck disable=SC2086
	deck 4 c $command --yes
	says err 'have both been written.*replica choose db --on HOST'
done
deck 6 c alarms
says out 'have both been written'
same /dev/alpha/root "$tmp/was/lost/root"
same /dev/beta/root "$tmp/was/current/root"
deck 4 c replica choose db --on beta
deck 0 c replica choose db --on beta --yes
lose_journal
deck 0 c replicate db
says out 'kept until: xendeck purge db-lost'
same /dev/beta/root "$tmp/was/current/root"
same /dev/{beta/,alpha/replica.db..}root
deck 0 c alarms

exhaustive || exit 0

round='the lost writes'
deck 4 c undelete db-lost --yes
says err 'volume clone'
deck 0 c volume clone deleted.db-lost..root rescued --yes
same /dev/alpha/rescued "$tmp/was/lost/root"
rm /dev/alpha/rescued
"$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out"
says out 'xendeck purge db-lost'

round='rollback and rename'
deck 0 c rollback db alone --dry-run
says out 'replicate db to alpha'
deck 0 c rename db orders --yes
lose_journal
deck 0 c replica list
says out 'orders +beta +alpha'
deck 0 no-beta start orders --on alpha --confirm-down orders --yes
[ "$(domains alpha)" = 'orders -b----,' ] || fail "alpha has $(domains alpha)"
stop_all alpha

round='the end'
deck 0 c delete orders --yes
deck 0 c purge orders --yes
deck 0 c purge db-lost --yes
has_volumes alpha '*'
has_volumes beta '*'
left=$(find "$tmp"/{alpha,beta}/{etc,copies} -type f)
[ -z "$left" ] || fail "these are left: $left"
guest beta orders
echo "disk = [ '/dev/beta/new,raw,xvda,rw' ]" >>"$tmp/beta/etc/orders.cfg"
truncate -s 1M /dev/beta/new
deck 0 c start orders
exit $bad
