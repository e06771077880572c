# shellcheck shell=sh
# Sends a mail with curl: URL USER SENDER RECIPIENTS [OPTION...]. USER may be empty.
# If it is not, the password is the first line of the input. The message follows.
url=$1 user=$2 sender=$3 recipients=$4
login=
shift 4
set -f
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
exec curl -q -sSg --max-time 60 -w '%{stderr}SMTP status %{response_code}' --crlf -T - \
    --url "$url" --mail-from "$sender" "$@" -K /dev/fd/3 3<<END
$login
END
