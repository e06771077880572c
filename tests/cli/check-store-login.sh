#!/bin/bash
# The login to a store, with the real ssh and sshd. Its server allows forwarding, and each
# of two keys has a forced command for one folder.
thin_hosts=alpha
export LOGINS=real
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

export SSH_AUTH_SOCK=$tmp/agent
ssh-agent -D -a "$SSH_AUTH_SOCK" >/dev/null &
agent=$!
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { kill "$agent"; unserve; }
until_true 30 test -S "$SSH_AUTH_SOCK" || fail 'no agent'

# $tmp/logins gets the client's port, the server's name and its agent, for each command.
for name in vault attic; do
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/$name.key"
	install /dev/fd/0 "$tmp/$name.login" <<-END
		#!/bin/sh
		set -- \$SSH_CLIENT
		echo "\$2 $name \$SSH_AUTH_SOCK" >>$tmp/logins
		[ ! -e $tmp/hook ] || . $tmp/hook
		exec borg serve --restrict-to-path $tmp/$name
	END
	echo "command=\"$tmp/$name.login\" $(<"$tmp/$name.key.pub")" >>"$tmp/authorized"
done
ssh_config() { # LINE...
	printf '%s\n' 'Host vault attic' "$@" 'HostName 127.0.0.1' "Port $port" "IdentityFile $tmp/%n.key" 'IdentitiesOnly yes' \
	    "UserKnownHostsFile $tmp/known" 'ForwardAgent yes' 'RemoteCommand tmux' 'RequestTTY force' >/etc/ssh/ssh_config.d/user.conf
	: >"$tmp/logins"
}
has_logins() { [ "$(sort -u "$tmp/logins" | wc -l)" = "$1" ] || fail "the logins were: $(sort -u "$tmp/logins")"; }
has_no_agent() { ! grep -q / "$tmp/logins" || unsafe 'the server of a store has got the agent'; }
# shellcheck disable=SC2317 # until_true calls it
has_no_master() { ! grep -q ":$(printf %04X "$(tail -n 1 "$tmp/logins" | cut -d ' ' -f 1)") .*:$(printf %04X "$port") 01 " /proc/net/tcp; }

ssh_config
configure "stores = ( { name = \"attic\"; location = \"ssh://attic$tmp/attic\"; } );
    backups = ( { match = \"db\"; exclude = [ \"xvdb\" ]; } );"
sed -i "s|backup_store = \"[^\"]*|backup_store = \"ssh://vault$tmp/vault|" "$tmp/c.conf"
deck 0 c backup create db
has_no_agent
has_logins 1
until_true 30 has_no_master || fail 'the login outlives the command'

round='ssh gives the reason'
ssh_config 'Port 1'
deck 1 c backup create db
says err 'the backup store is unreachable: .*port 1: Connection refused'

exhaustive || exit 0

round='the recipe makes the server known'
ssh_config "UserKnownHostsFile $tmp/new-known" 'RemoteCommand none' 'RequestTTY no'
deck 1 c backup create db
says err 'Host key verification failed'
deck 0 c store add main
printf '#!/bin/sh\necho yes\n' | install /dev/fd/0 "$tmp/agree"
SSH_ASKPASS=$tmp/agree SSH_ASKPASS_REQUIRE=force sh -c "$(grep '^ssh ' "$tmp/out")" >"$tmp/err" 2>&1
deck 0 c backup create db

round='the server gives the reason'
ssh_config
echo 'echo "the account is suspended" >&2; sleep 1; exit 1' >"$tmp/hook"
deck 1 c backup create db
says err 'after: the account is suspended'
rm "$tmp/hook"

round='two names of one account keep their keys'
ssh_config
sed 's/match = "db";/& stores = [ "main", "attic" ];/' "$tmp/c.conf" >"$tmp/both.conf"
deck 0 both backup create db
has_logins 2

round="the user's BORG_RSH gets the same care"
ssh_config
BORG_RSH='ssh -4' deck 0 c backup create db
has_no_agent
has_logins 1

round='a master is killed between two steps'
ssh_config
mkdir "$tmp/path"
install /dev/fd/0 "$tmp/path/borg" <<END
#!/bin/sh
$(command -v borg) "\$@" || exit
case \$* in *--paths-from-stdin*)
	master=\$(ssh -S "\${BORG_RSH##* -S }" -O check vault 2>&1 | tr -cd 0-9)
	kill -KILL "\$master"
esac
END
PATH=$tmp/path:$PATH deck 0 c backup create db
has_logins 2
until_true 30 has_no_master || fail 'the login outlives the command'

round='doctor names a borg that is too new'
printf '#!/bin/sh\necho borg 2.0.0b14\n' >"$tmp/path/borg"
PATH=$tmp/path:$PATH deck 6 c doctor
says out 'problem  *tools: .*borg has version'
exit $bad
