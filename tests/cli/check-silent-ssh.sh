#!/bin/bash
# An ssh that exits with 0 and prints nothing, as a wrapper may for -G.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

mkdir -p "$tmp/silent"
ln -s /bin/true "$tmp/silent/ssh"
: >"$tmp/ssh_config"
echo "clusters = ( { name = \"c\"; hosts = ( { name = \"alpha\"; address = \"127.0.0.1\"; port = 1;
    transport = \"libssh2\"; ssh_config = \"$tmp/ssh_config\"; } ); } );" >"$tmp/c.conf"
PATH=$tmp/silent:$PATH deck 5 c list
says err 'ssh -G printed no settings for alpha'
