# shellcheck shell=sh
# Answers the questions about a host that core/xen/needs.c asks. probe.sh and both
# observers run it. Each answer sets $said to yes, no or cannot, and $why. The
# observers write only xl's answers, into /run. Tests set UPDATE_ROOT and HEALTH_ROOT.

need_says() { said=$1 why=${2:-}; }

# $S is the agentless observer's sudo, for a login that has only named rights.
need_xl() {
	# shellcheck disable=SC2086 # it is words
	timeout 10 ${S:-} "$(command -v xl || echo xl)" "$@" </dev/null
}

need_address() { # ADDRESS
	if grep -qsx 1 "${UPDATE_ROOT:-}/proc/sys/net/ipv4/ip_nonlocal_bind"; then
		need_says yes
	elif ! why=$(ip -4 -o address show 2>&1); then
		need_says cannot "ip has failed: $why"
	else
		case $why in *" inet $1"[/\ ]*) need_says yes ;; *) need_says no 'this host has no such address' ;; esac
	fi
}

need_cpupool() { # NAME
	why=$(need_xl cpupool-list "$1" 2>&1)
	case $?:$why in
	0:*"$1"*) need_says yes ;;
	*'does not exist'*) need_says no 'there is no such CPU pool' ;;
	*) need_says cannot "xl cpupool-list reports: ${why:-nothing}" ;;
	esac
}

# SCRIPT. vif-route takes the address of gatewaydev, and vif-nat translates nothing itself.
need_forwards() {
	r=${UPDATE_ROOT:-} fix='; see xendeck host add --forwarding'
	hook=$r/etc/xen/scripts/vif-post.d/xendeck.hook
	nic=$(sed -n "s/^[[:space:]]*vif.default.gatewaydev[[:space:]]*=[ \"']*\([^\"']*\).*/\1/p" "$r/etc/xen/xl.conf" 2>/dev/null | tail -n 1)
	[ -x "$hook" ] || hook= # Xen skips it
	if ! grep -qsx 1 "$r/proc/sys/net/ipv4/ip_forward" && ! grep -qs ip_forward "$hook"; then
		need_says no "IP forwarding is off$fix"
	elif [ "$1" = vif-route ] && ! command -v ifconfig >/dev/null; then
		need_says no "ifconfig is missing$fix"
	elif [ "$1" = vif-route ] && [ -z "$(ip -4 -o address show dev "${nic:-eth0}" 2>/dev/null)" ]; then
		need_says no "the gatewaydev of xl.conf, ${nic:-eth0}, has no address$fix"
	elif [ "$1" = vif-nat ] && [ -z "$hook" ] &&
	    ! { nft list ruleset; iptables-save; } 2>/dev/null | grep -qiwE 'masquerade|snat'; then
		need_says no "no rule translates addresses$fix"
	else
		need_says yes
	fi
}

# PATH. DRBD 9 promotes a device that is opened, unless that is switched off.
# `drbdsetup role` takes a minor in DRBD 8.4 and a name in 9; events2 is alike in both.
need_promotes() {
	why=$(timeout 10 drbdsetup events2 --now all)
	case $1 in
	*/by-res/*) r=${1#*/by-res/} r=${r%%/*} ;;
	*) r=$(printf '%s\n' "$why" | awk -v m="minor:${1#/dev/drbd}" '$2 == "device" && $5 == m { print substr($3, 6) }') ;;
	esac
	case $why in
	*" resource name:$r role:Primary"*) need_says yes ;;
	*" resource name:$r role:Secondary"*)
		if timeout 10 drbdsetup show --show-defaults "$r" | grep -q 'auto-promote[[:space:]]*yes'; then
			need_says yes
		else
			need_says no 'is a DRBD Secondary that nothing promotes'
		fi
		;;
	*) need_says cannot 'drbdsetup reports no role' ;;
	esac
} 2>/dev/null

# 'CRC SIZE PATH'. xl also exits with 1 when it cannot reach Xen, or read the file.
# It starts a guest despite its warnings; core/xen/xlaccept.c knows those that are fatal.
need_accepts() {
	set -- "${1%% /*}" "/${1#* /}"
	why=$(need_xl -N create -q "$2" 2>&1 >/dev/null)
	case $?:$why in
	0:*) need_says yes ;;
	1: | *'xl context'* | *sudo:* | *'Failed to read config'* | *physinfo* | *'ermission denied'* | *"ERROR:  Can't find"*)
		need_says cannot "$why" ;;
	1:*) need_says no "$(printf '%s\n' "$why" | grep -viE '^(warning|Parsing config|Invalid parameter `|unrecognized argument)|: warning: |deprecated' | head -n 1)" ;;
	*) need_says cannot "xl has failed: $why" ;;
	esac
	[ "$(cksum <"$2")" = "$1" ] || need_says cannot 'the file has changed'
} 2>/dev/null

# TEXT of a definition: prints why xl rejects it, or nothing. For host.sh.
need_text() (
	set +e
	file=$(mktemp) || exit 1
	trap 'rm -f "$file"' EXIT
	printf %s "$1" >"$file" || exit 1
	need_accepts "$(cksum <"$file") $file"
	[ "$said" != no ] || printf '%s\n' "${why#"$file":}"
)

need_fact() { # QUESTION
	[ "$said" = cannot ] || printf 'need\t%s\t%s %s\n' "$1" "$said" "$why"
}

# QUESTION. xl is asked once about each content of a file, and once in a poll.
need_remember() {
	set -- "$1" "$need_cache/${1%% /*}"
	[ -z "$need_asked" ] && [ ! -e "$2" ] || return 0
	need_asked=yes
	[ -w "${need_cache%/*}" ] && { [ -d "$need_cache" ] || mkdir -m 700 "$need_cache"; } || return 0
	need_accepts "${1#* }"
	[ "$said" != no ] || need_fact "${1%% /*}" >"$2.no"
	[ "$why" = 'the file has changed' ] || printf '' >"$2"
}

# QUESTION...: prints the facts of the kind "need". It starts no process for a host
# whose guests name nothing of it, and whose files xl has seen and accepted.
needs_report() {
	need_cache=${HEALTH_ROOT:-}/run/xendeck-needs need_asked='' need_seen='|'
	for question; do
		case $question in
		'accepts '*) need_remember "$question" ;;
		'address '* | 'cpupool '* | 'forwards '* | 'promotes '*)
			case $need_seen in *"|$question|"*) continue ;; esac
			need_seen=$need_seen$question\|
			"need_${question%% *}" "${question#* }"
			need_fact "$question"
			;;
		esac
	done
	set -- "$need_cache"/*.no
	[ ! -e "$1" ] || cat -- "$@"
} 2>/dev/null
