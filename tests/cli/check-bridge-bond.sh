#!/bin/bash
# A bond keeps its members through a bridge's trial and its undo. Not every kernel
# has bonds, so the mock follows the sources of ifupdown 0.8.41 and ifenslave 2.13.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export UPDATE_ROOT=$tmp/root
net=$UPDATE_ROOT/sys/class/net

install -D /dev/stdin "$tmp/bin/ifup" <<'END'
#!/bin/bash
cd "$UPDATE_ROOT/sys/class/net" || exit
device=${*: -1} state=$UPDATE_ROOT/state
case "${0##*/} $*" in
ifquery*) ls "$state" ;;
ifup*--force*bond0*) rm -f bond0/lower_* ;; # a VLAN passes --force on to its parent
ifup*eth?) [ -e "$state/$device" ] || touch "$state/$device" "bond0/lower_$device" ;;
ifup*xenbr0) ls bond0 >"$UPDATE_ROOT/bridged" ;;
ifup*) mkdir -p "$device" && touch "$state/$device" ;;
ifdown*bond0) rm -rf bond0 "$state"/{bond0,eth?} ;;
ifdown*) rm -f "$state/$device" ;;
esac
END
for tool in ifdown ifquery ip sleep; do ln -s ifup "$tmp/bin/$tool"; done

for uplink in bond0 bond0.20; do
	round=$uplink
	rm -rf "$UPDATE_ROOT"
	mkdir -p "$UPDATE_ROOT"/{state,trial} "$net"/{bond0,"$uplink"}
	touch "$UPDATE_ROOT"/state/{eth0,eth1,bond0,"$uplink"} "$net"/bond0/lower_eth{0,1}
	echo 1500 >"$net/$uplink/mtu"
	! PATH=$tmp/bin:$PATH sh backends/hosts/bridge_trial.sh "$UPDATE_ROOT/trial" /dev/null "$uplink" xenbr0 0 ||
	    fail 'kept without a login'
	says root/trial/result '^no login came through xenbr0$'
	for member in eth0 eth1; do
		says root/bridged $member
		[ -e "$net/bond0/lower_$member" ] || fail "the undo has lost $member"
	done
done
exit $bad
