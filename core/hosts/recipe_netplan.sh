# shellcheck shell=sh disable=SC2154
# Printed by uplink_words.c. It edits a copy, so that a failure changes nothing.
# The copy is one file, as a bridge must not come in an earlier file than its port.
# netplan can fail with exit code 0, so each value is read back.
umask 077
copy=$(mktemp -d) port=${kind}s.$(echo "$profile" | sed 's/\./\\./g')
mkdir -p "$copy/etc/netplan"
netplan get >"$copy/etc/netplan/70-netplan-set.yaml"
put() {
  netplan set --root-dir "$copy" "$1=$2"
  [ "$(netplan get --root-dir "$copy" "$1")" = "$2" ] ||
    { echo "Cannot set $1. Nothing was changed." && exit 1; }
}
put "bridges.$bridge.interfaces" "- $profile"
put "bridges.$bridge.macaddress" "\"$mac\""
put "bridges.$bridge.mtu" "$mtu"
for key in renderer addresses gateway4 gateway6 routes routing-policy \
  nameservers dhcp4 dhcp6 dhcp-identifier dhcp4-overrides \
  dhcp6-overrides accept-ra ipv6-privacy ipv6-address-token; do
  value=$(netplan get "$port.$key")
  [ "$value" != null ] || continue
  [ $key = renderer ] || put "$port.$key" null
  put "bridges.$bridge.$key" "$value"
done
put "bridges.$bridge.parameters.stp" false
mv -T /etc/netplan /etc/netplan.before-xendeck
mv "$copy/etc/netplan" /etc
