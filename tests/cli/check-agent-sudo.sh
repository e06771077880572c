#!/bin/bash
# The agent masks passwords for the user of SUDO_UID, so a login that may run a shell must start it without that.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

mkdir "$tmp/login"
install /dev/stdin "$tmp/login/id" <<'END'
#!/bin/sh
echo "$LOGIN_UID"
END
install /dev/stdin "$tmp/login/sudo" <<'END'
#!/bin/sh
shift
case $* in '-l sh' | 'sh '*) [ "$SUDO_FOR" = all ] || exit 1 ;; esac
[ "$1" = -l ] || SUDO_UID=1000 exec "$@"
END
install /dev/stdin "$tmp/agent" <<END
#!/bin/sh
echo "caller=\${SUDO_UID:-none} \$*" >"$tmp/started"
exit 1
END
echo "clusters = ( { name = \"c\"; hosts = ( { name = \"alpha\"; transport = \"local\"; sudo = \"yes\";
    observer = \"agent\"; agent = \"$tmp/agent\"; } ); } );" >"$tmp/c.conf"
PATH=$tmp/login:$PATH

round='sudo for the agent only'
LOGIN_UID=1000 SUDO_FOR=agent deck 5 c list
says started '^caller=1000 --interval'
round='sudo for all'
LOGIN_UID=1000 SUDO_FOR=all deck 5 c list
says started '^caller=none --interval'
round='sudo xendeck'
LOGIN_UID=0 SUDO_UID=1000 deck 5 c list
says started '^caller=none --interval'
exit $bad
