# shellcheck shell=sh disable=SC2154
# Printed by uplink_words.c. The NIC keeps its active settings until the reboot.
get() { nmcli --escape no -g "$1" connection show "$profile"; }
set -- ipv6.addr-gen-mode "$(get ipv6.addr-gen-mode)"
for key in method addresses gateway routes routing-rules dns dns-search \
  ignore-auto-dns never-default; do
  set -- "$@" ipv4.$key "$(get ipv4.$key)" ipv6.$key "$(get ipv6.$key)"
done
nmcli connection add type bridge con-name "$bridge" ifname "$bridge" \
  bridge.stp no bridge.mac-address "$mac" ethernet.mtu "$mtu" \
  connection.zone "$(get connection.zone)" "$@"
nmcli connection modify "$profile" master "$bridge" slave-type bridge
