# shellcheck shell=bash disable=SC2034,SC2154
# The servers of smtpd.py, as $starttls, $smtps, $plain and $relay. End $smtpd afterwards.
need aiosmtpd openssl curl
# shellcheck disable=SC2016 # what shells and curl could misread
password=' s3cret:"\n $(x) `y` ä'\''\ '
printf '%s\n' "$password" >"$tmp/smtp-password"
touch "$tmp/inbox"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$tmp/smtp.pem" -out "$tmp/ca.pem" 2>/dev/null
cat "$tmp/ca.pem" >>"$tmp/smtp.pem"
tests/lib/smtpd.py "$tmp" &
smtpd=$!
until_true 120 test -s "$tmp/smtp-ports"
read -r starttls smtps plain relay <"$tmp/smtp-ports"
starttls=127.0.0.1:$starttls smtps=smtps://127.0.0.1:$smtps plain=127.0.0.1:$plain relay=127.0.0.1:$relay

# It trusts that certificate, logs its arguments, and fails on a host with the file "firewall".
install /dev/fd/0 "$tmp/bin/curl" <<END
#!/bin/sh
printf '%s\n' "\${FAKE:-here} \$*" >>"$tmp/curls"
[ ! -e "\${FAKE:-$tmp}/firewall" ] || { echo 'curl: (7) Failed to connect' >&2; exit 7; }
[ -e "$tmp/distrust" ] || export CURL_CA_BUNDLE="$tmp/ca.pem"
no_proxy=127.0.0.1 exec $(command -v curl) "\$@"
END

add_mail() { # CODE RECIPIENTS SERVER [OPTION...]
	deck "$1" c notify add --mail "$2" --smtp "$3" --user xen@example.net --password "${@:4}" <<<"$password"
}
