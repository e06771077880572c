# shellcheck shell=sh disable=SC2154
# Printed by uplink_words.c. It edits a copy, so that a failure changes nothing.
copy=$(mktemp -d)
cp -a --parents /etc/netplan "$copy"
put() { netplan set --root-dir "$copy" "$1"; }
port=${kind}s.$(echo "$profile" | sed 's/\./\\./g')
put "bridges.$bridge={interfaces: [$profile], macaddress: '$mac',
  mtu: $mtu, parameters: {stp: false}}"
for key in renderer addresses gateway4 gateway6 routes routing-policy \
  nameservers dhcp4 dhcp6 dhcp-identifier dhcp4-overrides \
  dhcp6-overrides accept-ra ipv6-privacy ipv6-address-token; do
  value=$(netplan get "$port.$key")
  [ "$value" != null ] || continue
  [ $key = renderer ] || put "$port.$key=null"
  put "bridges.$bridge.$key=$value"
done
mv -T /etc/netplan /etc/netplan.before-xendeck
mv "$copy/etc/netplan" /etc
