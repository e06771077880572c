#!/bin/bash
# notify add against real mail and web servers, and what guard then sends.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh
# shellcheck source=tests/lib/smtp.sh
. tests/lib/smtp.sh
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { monitor_done; kill "$smtpd"; }

world h
guest h web
runs h web
export FAKE=$tmp/h HEALTH_ROOT=/nonexistent PATH=$tmp/h/bin:$PATH
cat >"$tmp/c.conf" <<END
clusters = ( { name = "c"; hosts = (
  { name = "h"; transport = "local"; sudo = "no"; observer = "shell"; definitions = [ "$tmp/h/etc" ]; } ); } );
alarms = { min_interval = "0 s"; min_duration = "0 s"; host_down = "0 s"; host_cpu = 0; };
heartbeat_every = "1 s";
checks = ( $(plugin flag flag) );
END
is_refused() { # REGEX
	cat "$tmp/out" >>"$tmp/err"
	says err "$1"
	lacks c.conf 'actions|heartbeat ='
	silent inbox
	[ -z "$(find "$tmp" -maxdepth 1 -name '*.password')" ] || fail 'a password is left'
}

password=wrong add_mail 1 ops@example.net "$starttls"
is_refused 'Login denied'
lacks err undeliverable
add_mail 1 ops@example.net "$plain"
is_refused 'STARTTLS'
if exhaustive; then
	add_mail 0 ops@example.net "$starttls" --dry-run
	is_refused 'send a test mail'
	add_mail 1 spam@example.net "$starttls"
	is_refused 'undeliverable: .*554-rejected as spam'
	touch "$tmp/distrust"
	add_mail 1 ops@example.net "$starttls"
	is_refused 'certificate'
	rm "$tmp/distrust"
	add_mail 2 ops "$starttls"
	is_refused 'expected an address'
	add_mail 2 ops@example.net '' --dry-run
	is_refused 'expected a server'
	add_mail 3 ops@example.net "$starttls" --from a@example.net,b@example.net
	is_refused 'must be an address'
	deck 1 c notify add --webhook "http://127.0.0.1:$port/moved"
	is_refused 'HTTP status 301'
	tool exim4 'echo "ops@example.net is undeliverable: Mailing to remote domains not supported"; exit 2'
	ln -sf exim4 "$tmp/bin/sendmail"
	deck 1 c notify add --mail ops@example.net
	is_refused 'remote domains not supported; .* --smtp'
fi

round='a relay that is a VM'
expect 0 --demo notify add --mail ops@example.net --smtp web1.example.net --dry-run
grep -q 'while web1 is down' "$tmp"/{out,err} || fail 'no warning'
expect 0 --demo notify add --mail ops@example.net --smtp web1.example.net --heartbeat https://example.org/ --dry-run
! grep -q 'your own VMs' "$tmp"/{out,err} || fail 'a heartbeat does not count'

round='a login with STARTTLS'
tool hostname 'echo h.example.net'
add_mail 0 ops@example.net "$starttls" --mail boss@example.net
says ehlo '^h.example.net$'
tool hostname 'case $1 in -I) echo fd00::1 192.0.2.1 ;; *) echo h ;; esac'
says inbox '^login xen@example.net from xen@example.net to ops@example.net boss@example.net$'
for header in 'Date: [0-9]+ [A-Z][a-z]{2} 2' 'From: xen@' 'Message-ID: <.*@example.net>' 'Subject: .test'; do
	says inbox "^$header"
done
[ "$(stat -c %a "$tmp"/mail-*.password)" = 600 ] || fail 'the password is not private'
round='the same receiver again, with TLS from the start'
add_mail 0 'ops@example.net boss@example.net' "$smtps"
says ehlo '\.' # an address, unless the kernel's name is a full one
chmod 644 "$tmp/c.conf"
counts 1 c.conf 'type = "mail"' || fail 'it was added twice'
deck 0 c notify add --webhook "http://127.0.0.1:$port/token" --heartbeat "http://127.0.0.1:$port/beat"
[ "$(stat -c %a "$tmp/c.conf")" = 640 ] || fail 'all users can read the URL'
deck 0 c history --json
says out "url=http://127.0.0.1:$port/\.\.\."
lacks out '/token|/beat'
says hooks '^test xendeck'
says hooks '^beat'
deck 0 c settings
says out '^action +2 +webhook at 127.0.0.1:[0-9]+$'

round='guard, after one mailbox was closed'
echo '550 no such user' >"$tmp/reply-ops@example.net"
deck 1 c notify test
says out 'answered "550 no such user".*RCPT failed: 550'
: >"$tmp/hooks"
guard_start --monitor-only
soon grep -q beat "$tmp/hooks"
flag_is 2
soon grep -q '^Subject: .*web.*flag' "$tmp/inbox"
! grep -rq s3cret "$tmp"/{curls,c.conf,state,history} || fail 'the password has leaked'
exhaustive || exit 0

round='no heartbeat during an alarm'
: >"$tmp/hooks"
tool next "echo >>$tmp/runs; exit \$(cat $tmp/code)"
mv "$tmp/bin/next" "$tmp/bin/flag"
soon grep -qszP '\n{5}' "$tmp/runs"
[ "$(grep -c beat "$tmp/hooks")" -le 1 ] || fail 'it goes on' # one may have been under way
: >"$tmp/hooks"
flag_is 0
soon grep -q beat "$tmp/hooks"
guard_stop

round='a relay, and sendmail'
deck 0 c notify add --mail me@example.net --smtp "$plain"
says inbox '^login None from me@example.net to me@example.net$'
touch "$tmp/distrust"
deck 0 c notify add --mail you@example.net --smtp "$relay"
says inbox 'to you@example.net$'
deck 1 c notify add --mail you@example.net --smtp "$smtps"
grep -q certificate "$tmp"/{out,err} || fail 'smtps takes any certificate'
rm "$tmp/bin/sendmail"
tool sendmail "cat >>$tmp/mail"
tool postconf 'echo smtp'
deck 0 c notify add --mail me@example.net
says mail '^To: me@example.net'
lacks c.conf "$plain\""
