#!/bin/bash
# fence verify with outlets: from ha enable, beside a BMC, interrupted, and with a finger on the power button.
# shellcheck disable=SC2016
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
mkdir -p "$tmp"/{alpha,beta}/root/run
report=alpha/root/run/xendeck-ready
outlet='{ agent = "fence_outlet"; options = [ "plug=2" ]; }'

# Unlike a BMC, it stays on when beta shuts down. The file "feeds" says what a switch-on does.
install /dev/fd/0 "$bin/fence_outlet" <<'END'
#!/bin/bash
cd "$FAKE/../beta" || exit 1
boot() { echo "$1.50 0.00" >root/proc/uptime && echo $SRANDOM >root/proc/sys/kernel/random/boot_id && rm off; } # UPTIME
case $(cat) in
*action=off*) touch unplugged && echo cut >>cuts ;;
*action=on*) [ ! -e unplugged ] || { rm unplugged && . ./feeds; } ;;
*) [ ! -e unplugged ] || { echo 'Status: OFF' && exit 2; } ;;
esac
END
feeds() { echo "$1" >"$tmp/beta/feeds" && : >"$tmp/beta/cuts"; } # SCRIPT
bmc_needs_outlet() { wrap_device '[[ $input != *ip=beta* || ! -e $FAKE/../beta/unplugged ]] || exit 1'; }

# For alpha's processes with these words in their command line.
signal() { # SIGNAL PATTERN
	local id
	for id in $(pgrep -f "^[^ ]*xendeck .*$2"); do
		! grep -qzsx "FAKE=$tmp/alpha" "/proc/$id/environ" || kill "-$1" "$id" || :
	done
}

interrupt() { # SIGNAL PATTERN
	ssh -n alpha env --default-signal=INT xendeck -c "$(settings alpha)" fence verify beta --yes >"$tmp/out" 2>"$tmp/err" &
	until_true 200 test -e "$tmp/beta/unplugged" || fail 'no outlet is cut'
	signal "$@"
	! wait $! || fail 'it has passed'
	[ ! -e "$tmp/beta/unplugged" ] || fail 'the outlet stays off'
	says $report unverified
}

for h in alpha beta; do echo "secret-$h" | install -m 600 /dev/fd/0 "$tmp/$h.password"; done
bmc_of() { echo "{ agent = \"fence_mock\"; options = [ \"ip=$1\" ]; password_file = \"$1.password\"; }"; } # HOST
sed -i "s|name = \"alpha\";|& fence = ( $(bmc_of alpha) );|; s|name = \"beta\";|& fence = ( $(bmc_of beta), $outlet );|" "$tmp/c.conf"
stop_all alpha
feeds 'boot 0'
bmc_needs_outlet

if exhaustive; then
	round='ha enable verifies a BMC and an outlet'
	questions() { grep -oE 'Type [a-z]+ to confirm|Verify now' "$tmp/out"; }
	# shellcheck disable=SC2317 # until_true calls it
	has_asked() { [ "$(questions | wc -l)" = "$1" ]; } # COUNT
	: >"$tmp/out"
	for n in 1 2 3 4; do
		pause=1 until_true 400 has_asked $n || break
		questions | tail -n 1 | sed 's/Verify/& y/' | cut -d ' ' -f 2
	done | timeout 900 script -qefc "$build/xendeck -c $tmp/c.conf ha enable" /dev/null >"$tmp/out" &&
	    fail 'it has passed without the test of alpha'
	# The mock of systemd-run only records the test that alpha hands over.
	says out 'test of the fence device of alpha has failed'
	says out 'HA is not armed until'
	says out 'Type beta to confirm'
	says $report 'device of beta.ok verified'
	says beta/acts 'ha-node verify alpha --yes'
	[ "$(<"$tmp/beta/cuts")" = cut ] || fail 'the outlet was not cut exactly once'
else
	deck 0 c ha enable --yes
fi

round='a cancel'
interrupt INT 'fence verify'
exhaustive || exit $bad

round='a crash'
interrupt KILL 'task fence_verify'

round='a BMC beside a wrong outlet'
feeds :
wrap_device :
on alpha 1 fence verify beta --yes
says err 'BMC answers while its outlets are off'
says $report 'device of beta.critical'

round='only an outlet, and the button is pressed early'
sed -i 's|{ agent = "fence_mock"; options = . "ip=beta"[^}]*}, ||' "$(settings alpha)"
feeds 'boot 600'
on alpha 1 fence verify beta --yes
says err 'booted while its outlets were off'

round='it is pressed at the same time after each shutdown'
feeds '[ "$(<cuts)" != cut ] || sleep 40; boot 0'
on alpha 1 fence verify beta --yes
says err 'after the second, so its outlets stay unverified'
lacks $report 'ok verified'

round='the right outlet'
feeds 'boot 0'
on alpha 0 fence verify beta --yes
says $report 'device of beta.ok verified'
exit $bad
