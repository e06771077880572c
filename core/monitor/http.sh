# shellcheck shell=sh
# Makes one HTTP request. The input is curl's configuration, with the URL in its first
# line: it often holds a token, so it stays out of the process list. Prints one line
# on standard error, and fails unless the status is 2xx.
export LC_ALL=C
IFS= read -r url

request() {
	{ printf '%s\n' "$url" && cat; } | curl -q -sSg --max-time 20 -w '%{stderr}status %{http_code}\n' -K -
	echo "exit $?" >&2
}

keep_answer() {
	answer=$(head -c 4000 | tr '\000-\037|' ' ')
	cat >/dev/null
	printf 'answer %s\n' "$answer"
}

# A server may quote the URL in its reason.
{ printf '%s\n' "$url" && request | keep_answer; } 2>&1 | awk '
function hide(secret,    at, done) {
	while (length(secret) > 1 && (at = index(answer, secret))) {
		done = done substr(answer, 1, at - 1) "..."
		answer = substr(answer, at + length(secret))
	}
	answer = done answer
}
NR == 1 { sub(/^[^\/]*\/\/[^\/?]*/, ""); sub(/"$/, ""); path = $0; next }
$1 == "status" { status = $2; next }
$1 == "exit" { code = $2; next }
sub(/^answer /, "") { answer = $0; next }
error == "" { error = $0 }
END {
	if (code != "0") { print error != "" ? error : "curl exited with " code; exit 1 }
	if (status ~ /^2/) { print "HTTP status " status; exit 0 }
	hide(path)
	n = split(path, words, /[\/?&=]/)
	sub(/\?.*/, "", path)
	hide(path)
	for (i = 1; i <= n; i++) if (length(words[i]) >= 10) hide(words[i])
	if (answer ~ /^ *</) gsub(/<[^>]*>/, " ", answer)
	gsub(/ +/, " ", answer)
	gsub(/^ | $/, "", answer)
	printf "HTTP status %s%s%.200s\n", status, answer != "" ? ": " : "", answer
	exit 1
}' >&2
