#!/bin/bash
# Guard runs what checks add has saved, with the real check_http.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

configure ''
deck 0 c checks add web --http '/?a=1&b=%20' --address "127.0.0.1:$port" --name good
deck 0 c checks add web --http /old --address "127.0.0.1:$port" --name moved
deck 0 c checks add web --tcp "$port" --address 127.0.0.1 --name port
deck 0 c checks add web --service nginx --dry-run
grep -q 'needs an SSH key' "$tmp"/{out,err} || fail 'it does not name what the login needs'
deck 0 c config set check.1.interval 1s check.2.interval 1s check.3.interval 1s
guard_start --monitor-only
soon prints 'good .*HTTP OK' checks web
soon prints 'moved .*HTTP CRITICAL.*503' checks web
soon prints 'port +ok' checks web
