#!/bin/bash
# Links in /etc/xen/auto: start keeps them, and status names each one that is lost or can start a second copy.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

has_links() { [ "$(cd "$tmp" && find {alpha,beta}/auto -xtype f | paste -sd ' ')" = "$1" ] || fail "the links are not: $1"; }
has_problem() { # REGEX COMMAND
	deck 6 c status
	says out "^problem +vms +$1"
	says out "Next: xendeck $2\$"
	deck 6 c alarms
	says out "vm-autostart +${2##* }: ${1%%:*}"
}
has_no_problem() {
	"$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || true
	says out '^ok +vms'
}

for h in alpha beta; do guest $h dns; done
ln -s "$tmp/beta/etc/dns.cfg" "$tmp/beta/auto/10-dns"
has_no_problem

round='start prefers the link'
deck 0 c set dns --home alpha --yes
deck 0 c start dns --yes
has_guests beta dns
has_links beta/auto/10-dns

round='a move loses it'
deck 0 c move dns --to alpha --yes
has_links ''
has_problem 'no longer started at boot: dns' 'autostart enable dns'
deck 0 c rename dns ns --yes
has_problem 'no longer started at boot: ns' 'autostart enable ns'
deck 0 c autostart enable ns --yes
has_links alpha/auto/10-dns
has_no_problem

round='the operator wants none'
deck 0 c autostart disable ns --on alpha --yes
has_no_problem
deck 0 c autostart enable ns --yes

round='a stopped VM with two links'
deck 0 c stop ns --yes
ln -s "$tmp"/beta/etc/*.cfg "$tmp/beta/auto/ns"
has_problem 'several hosts would start a copy at boot: ns' 'autostart enable ns'
deck 0 c autostart enable ns --yes
[ "$(find "$tmp"/{alpha,beta}/auto -xtype f | wc -l)" = 1 ] || fail 'expected one link'
has_no_problem

round='a link beside a replica'
echo 1048576 >"$tmp/alpha/pool-kb"
at alpha lvcreate -qq -y -V 4M -n web-disk -T alpha/pool
guest alpha web
echo 'disk = [ "/dev/alpha/web-disk,raw,xvda,rw" ]' >>"$tmp/alpha/etc/web.cfg"
ln -s "$tmp/alpha/etc/web.cfg" "$tmp/alpha/auto"
at alpha xl create etc/web.cfg
has_no_problem
for command in 'protect web --replica auto' 'protect --all' 'replicate web --to beta'; do
	# shellcheck disable=SC2086 # several words
	deck 4 c $command --yes
	says err 'add --second-copy'
done
deck 0 c protect web --replica auto --second-copy --yes
has_problem 'after a failover, an autostart entry would start' 'autostart disable web'
deck 0 c autostart disable web --yes
[ ! -e "$tmp/alpha/auto/web.cfg" ] || unsafe 'the link is left'
says c.conf 'autostart = "?(yes|true)'
deck 6 c status
says out 'no longer started at boot: web'
says out 'Start guard'
deck 0 c set web --autostart no --yes
has_no_problem
exit $bad
