#!/bin/bash
# beta dies while web's thick volumes get their names there, and one failover follows.
# Each trial is a command, and has a pair of its own. With "-lost", the journal is lost
# before beta returns. With "-source", alpha dies while it sets its volumes aside.
# With "-seen", the move has lasted long enough to store beta's report, and its observer
# misses beta before its step does.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
if [ $# = 0 ]; then
	trials=(move)
	! exhaustive || trials+=(move-lost move-source move-seen migrate migrate-seen)
	need mountns
	for trial in "${trials[@]}"; do "$0" "$trial" || exit 1; done
	exit 0
fi
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"
IFS=- read -r verb variant <<<"$1"
[ "$variant" = source ] && victim=alpha || victim=beta
round=$1

tools_guest alpha web lvm "type = 'pvh'"
scribble /dev/alpha/web-disk 0 4
cp /dev/alpha/web-disk "$tmp/written"
mv "$tmp"/{alpha/bin/,}lvrename
install /dev/fd/0 "$tmp/alpha/bin/lvrename" <<-END
	#!/bin/sh
	$tmp/lvrename "\$@" || exit
	[ "\$FAKE" = $tmp/$victim ] && [ ! -e $tmp/held ] || exit 0
	ps -o sid= \$\$ >$tmp/held
	exec sleep 600
END
begin -c "$tmp/c.conf" "$verb" web --to beta --with-disks --yes
until_true 120 test -e "$tmp/held" || fail 'the move has not reached its phase'
[ "$variant" != seen ] || until_true 120 has_reports || fail 'no report is stored'
rm "$tmp/$victim/power"
if [ "$variant" = seen ]; then
	processes_with "FAKE=$tmp/beta" | grep -vxF "$(pgrep -s $(($(<"$tmp/held"))))" | xargs -r kill -KILL 2>/dev/null || true
	sleep 5
fi
cut_power "$victim"
if [ "$verb" = migrate ]; then ends 7; else ends 1; fi

# A step that needs the dead host is planned once, or guard would repeat it for ever.
if [ "$victim" = alpha ]; then
	deck 1 c failover alpha --confirm-down alpha --yes
	says err 'could not put the volumes back'
	"$build/xendeck" -c "$tmp/c.conf" failover alpha --confirm-down alpha --yes >"$tmp/out" 2>"$tmp/err"
	says err 'web is lost'
	lacks err 'could not put the volumes back'
	ln "$tmp/power" "$tmp/alpha/power"
	deck 0 c volume repair --yes
	deck 0 c start web
	same /dev/alpha/web-disk "$tmp/written"
	exit "$bad"
fi
# A live guest has gone on there, so the old disks are outdated.
if [ "$verb" = migrate ]; then
	deck 1 c failover beta --confirm-down beta --yes
	says err '^(xendeck: )?web is (not running|lost).*[Bb]ring (beta|its host) back'
	[ -z "$(domains alpha)" ] || unsafe 'it runs on its old disks'
	exit "$bad"
fi
deck 0 c failover beta --confirm-down beta --yes
has_guests alpha web
same /dev/alpha/web-disk "$tmp/written"

scribble /dev/alpha/web-disk 8 4
cp /dev/alpha/web-disk "$tmp/written"
ln "$tmp/power" "$tmp/beta/power"
[ "$variant" != lost ] || lose_journal
deck 0 c repair web --yes
has_volumes beta '*'
has_volumes alpha 'web-disk web-swap'
deck 0 c reboot web --cold --yes
has_guests alpha web
same /dev/alpha/web-disk "$tmp/written"
exit "$bad"
