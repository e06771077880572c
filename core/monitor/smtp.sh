# shellcheck shell=sh
# Sends a mail with curl: URL USER SENDER RECIPIENTS. USER may be empty. If it is not,
# the password is the first line of the input. The message follows. Prints one line on
# standard error, which begins with "undeliverable: " if the mail is refused for good.
url=$1 user=$2 sender=$3 recipients=$4
login=
shift 4
set -f

# For EHLO: the full name, or else an address (RFC 5321, 4.1.4). curl would send the
# short name, which strict servers refuse.
own_name() {
	for name in $(timeout 5 hostname -f) $(uname -n); do
		case $name in localhost*) ;; *.*) echo "$name" && return ;; esac
	done
	for name in $(hostname -I); do
		case $name in *.*) echo "[$name]" && return ;; esac
	done
	uname -n
}

case $url in *://*/?*) ;; *) url=${url%/}/$(own_name 2>/dev/null) ;; esac
if [ -n "$user" ]; then
	IFS= read -r password
	login="user = \"$(printf '%s:%s' "$user" "$password" | LC_ALL=C sed 's/[\\"]/\\&/g')\""
	set -- "$@" --ssl-reqd
elif [ "${url%%:*}" = smtp ]; then
	# Plain text would do here, so any certificate does too (RFC 7435).
	set -- "$@" --ssl --insecure
fi
IFS=', '
for address in $recipients; do
	set -- "$@" --mail-rcpt "$address"
done

# The password stays out of the process list.
send() {
	curl -q -sSgv --max-time 60 -w '%{stderr}SMTP status %{response_code}\n' --crlf -T - \
	    --url "$url" --mail-from "$sender" "$@" -K /dev/fd/3 3<<END
$login
END
	echo "exit $?"
}

# Only the dialogue has the server's reason. What curl sent has the password, and is dropped.
# A 5xx before RCPT is about the set-up, as 530 is. 552 for a recipient means 452 (RFC 5321).
send "$@" 2>&1 | LC_ALL=C awk '
{ sub(/\r$/, "") }
/^> (RCPT|DATA|QUIT)/ { stage = $2; to = stage == "RCPT" ? " for " substr($3, 4) : "" }
/^< [45][0-9][0-9]/ && stage != "QUIT" {
	reason = goes_on ? reason " " substr($0, 7) : substr($0, 3); goes_on = /^< ...-/; about = to
	is_final = stage != "" && reason ~ /^5/ && reason !~ (to != "" ? "^(530|552)" : "^530")
}
/^SMTP status / { status = $0 }
/^curl: |curl: .*not found$/ && error == "" { error = $0 }
$1 == "exit" { code = $2 }
END {
	if (code == "0") { print status; exit 0 }
	if (reason != "") printf "%sthe server answered \"%.250s\"%s; ", is_final ? "undeliverable: " : "", reason, about
	print error != "" ? error : "curl exited with " code
	exit 1
}' >&2
