# shellcheck shell=sh disable=SC2154
# Printed by uplink_words.c. The first file that matches a link wins, so the old one can stay.
cd /etc/systemd/network || exit
printf '%s\n' '[NetDev]' "Name=$bridge" Kind=bridge "MACAddress=$mac" \
  >"0-$bridge.netdev"
printf '%s\n' '[Match]' "Name=$bridge" >"0-$bridge.network"
for file in "$profile" "${profile##*/}".d/*.conf; do
  [ ! -f "$file" ] || awk '/^ *\[/ { skip = /Match/ } !skip' "$file"
done >>"0-$bridge.network"
printf '%s\n' '[Match]' "Name=$nic" '[Link]' "MTUBytes=$mtu" \
  '[Network]' "Bridge=$bridge" >"0-$bridge-port.network"
chmod 644 "0-$bridge"*
