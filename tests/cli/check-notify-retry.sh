#!/bin/bash
# Each address and server has its own retries, with real curl and a real mail server.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh
# shellcheck source=tests/lib/smtp.sh
. tests/lib/smtp.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { monitor_done; kill "$smtpd"; }

mail_to() { # ADDRESSES SERVER
	echo "{ type = \"mail\"; to = \"$1\"; smtp = \"smtp://$2\"; checks = [ \"app\" ]; limit = 1; }"
}
has_mail() { # NAME
	grep -q " to $1@example.net$" "$tmp/inbox"
}
echo '450 4.2.0 greylisted' >"$tmp/reply-late@example.net"
echo '552 too many recipients' >"$tmp/reply-many@example.net"
echo '550 no such user' >"$tmp/reply-gone@example.net"
# The first server for "both" refuses every mail without a login.
configure "checks = ( $(plugin app flag) ); actions = (
    $(mail_to "$(echo {gone,late,many,spam,ops}@example.net)" "$plain"),
    $(mail_to both@example.net "$starttls"), $(mail_to both@example.net "$relay") );"

flag_is 2
guard_start
soon has_mail ops
soon has_mail both
soon counts 2 asked late@
soon counts 1 history 'undeliverable: .*no such user.*gone@example.net'
soon counts 1 history 'undeliverable: .*as spam'
rm "$tmp"/reply-*
soon has_mail late
soon has_mail many
for name in gone spam ops both; do
	counts 1 asked "^$name@" || fail "$name was tried again"
done
# The tries run side by side, and the one warning names the address that was refused first.
soon counts 1 history 'warning: the last mail to (gone|spam)@example.net was refused'
exit $bad
