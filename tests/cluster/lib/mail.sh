# shellcheck shell=bash disable=SC2154
# A real mail server on the gateway: Debian's aiosmtpd, with a maildir.
need aiosmtpd
inbox=$R/maildir/new

# After enable_ha.
use_mail() {
	(/usr/bin/python3 -m aiosmtpd -n -l "$gateway:25" -c aiosmtpd.handlers.Mailbox "$R/maildir" &)
	must wait_for 60 socat -u /dev/null "TCP:$gateway:25"
	must deck notify add --mail ops@example.net --smtp "$gateway:25" --yes
	must mailed 'event: test'
	rm "$inbox"/*
}

mailed() { grep -rlE -- "$1" "$inbox"; } # REGEX: prints the files
count_mails() { find "$inbox" -type f | wc -l; }

# Prints them, and empties the inbox.
expect_mails() { # MOST OCCASION
	local count
	count=$(count_mails)
	say "$2: $count mails"
	[ "$count" -le "$1" ] || fail "$2 sent $count mails"
	[ "$count" -gt 0 ] || return 0
	cat "$inbox"/*
	[ -z "${RIG_LOGS:-}" ] || install -D -m 644 -t "$RIG_LOGS/mails/$2" "$inbox"/*
	rm "$inbox"/*
}

# No alarm is left that could still send something.
is_calm() { deck alarms && is_armed && deck status; }
