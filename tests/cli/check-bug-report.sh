#!/bin/bash
# doctor --report, with a host down, and every kind of secret in the settings and logs.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

world alpha
guest alpha web
echo 'vncpasswd = "hunter2-vnc"' >>"$tmp/alpha/etc/web.cfg"
runs alpha web
echo 'PowerEdge R650' | install -D /dev/stdin "$tmp/alpha/root/sys/class/dmi/id/product_name"
install -D /dev/stdin "$tmp/alpha/root/var/log/xen/xl-web.log" <<'END'
Waiting for domain web (domid 1) to die
    "passwd": "hunter2-vnc",
libxl: debug: -spice port=6000,password=hunter2-spice
END
install /dev/fd/0 "$tmp/alpha/bin/journalctl" <<'END'
#!/bin/sh
printf '%s\n' 'Token has not been received in 750 ms' 'fence_ipmilan: wrong password' 'the agent says hunter2-fence' \
    'and hunter2-kg' 'borg: hunter2-borg' 'smtp: hunter2-smtp' 'cannot reach https://chat.invalid/hunter2-other' \
    '<nvpair value="hunter2-cib" name="passwd"/>' 'shared-secret "hunter2-drbd";' 'Authorization: Bearer hunter2-http' \
    'fence_apc --password hunter2-option' 'failed: mysql -phunter2-freeze' "$(printf '\033[2J')"
END
for tool in lvs lsblk dpkg-query; do install /dev/fd/0 "$tmp/alpha/bin/$tool" <<<"echo no $tool here; exit 5"; done
for kind in fence borg smtp; do echo "hunter2-$kind" >"$tmp/$kind"; done
echo hexadecimal_kg=hunter2-kg >"$tmp/kg"
serve alpha
cat >"$tmp/c.conf" <<END
heartbeat = "http://127.0.0.1:1/hunter2-heartbeat";
actions = ( { type = "webhook"; url = "http://127.0.0.1:1/hunter2-hook"; },
    { type = "mail"; to = "root@localhost"; from = "x@localhost"; smtp = "smtps://127.0.0.1:1"; user = "me"; password_file = "$tmp/smtp"; } );
storage = { backup_passphrase_file = "$tmp/borg"; };
backups = ( { match = "none"; freeze = "mysql -phunter2-freeze"; thaw = "echo hunter2-thaw"; } );
clusters = ( { name = "c"; hosts = ( $(hosts alpha),
    { name = "beta"; transport = "openssh"; address = "127.0.0.1"; port = 1;
      fence = ( { agent = "/bin/false"; password_file = "$tmp/fence"; secrets_file = "$tmp/kg"; } ); } ); } );
END

deck 0 c doctor --report --to "$tmp/report"
says out "Saved $tmp/report .*Nothing was sent"
[ "$(stat -c %a "$tmp/report")" = 600 ] || fail 'others can read it'
! grep -a -e hunter2 -e $'\033' "$tmp/report" || fail 'a secret or a control character is in it'
cp "$tmp/report" "$tmp/out"
in_order '^Bug report of xendeck [0-9]' 'heartbeat = "REMOVED"' '= xendeck doctor' 'beta is not connected' 'exit code 6' \
    '= xendeck history' '= host alpha' 'PowerEdge R650' '^xen_version' 'Waiting for domain web' 'Token has not' \
    'wrong password' 'the agent says REMOVED' 'no lvs here' 'exit code 5' '= host beta' '^INCOMPLETE: beta'

deck 1 c doctor --report --to "$tmp/report"
says err 'File exists'
[ -s "$tmp/report" ] || fail 'the first report is lost'
exit $bad
