# shellcheck shell=bash disable=SC2034,SC2154
# An encrypted store on a server that is set up by the recipe of store add. Source it
# after thin.sh. OTHER_BORG=PROGRAM names another borg for both ends: see CONTRIBUTING.md.
if [ -n "${OTHER_BORG:-}" ]; then
	mkdir "$tmp/other-borg"
	ln -s "$(realpath "$OTHER_BORG")" "$tmp/other-borg/borg"
	PATH=$tmp/other-borg:$PATH
fi
borg --version
vault=$tmp/vault
url=ssh://borg@vault.invalid$vault
export BORG_RSH=$tmp/rsh BORG_RELOCATED_REPO_ACCESS_IS_OK=yes

# COMMAND: as sshd runs it for a key with that forced command.
force() {
	install /dev/fd/0 "$tmp/rsh" <<END
#!/bin/sh
shift
export SSH_ORIGINAL_COMMAND="\$*"
$1
END
}

# The server's clock shows that day of January 2030.
install -D /dev/fd/0 "$tmp/server/date" <<END
#!/bin/sh
exec $(command -v date) -d "2029-12-31 \$($(command -v date) +%T) \$SERVER_DAY days" "\$@"
END
on_day() { SERVER_DAY=$1 PATH=$tmp/server:$PWD/share/server:$PATH sh -ec "$2" >"$tmp/out" 2>"$tmp/err"; } # DAY COMMAND
run_cron() { on_day "$1" "$cron" || fail "the script fails on day $1"; }

follow_recipe() { # SETTINGS of the rule
	configure "backups = ( { match = \"db\"; every = \"daily\"; exclude = [ \"xvdb\" ]; $1 } );"
	deck 0 c config set storage.backup_store "$url" --yes
	deck 0 c store add main
	forced=$(sed -n 's/^restrict,command="\(.*\)" .*/\1/p' "$tmp/out")
	cron=$(sed -n 's|^[0-9 *]* root /usr/local/sbin/||p' "$tmp/out")
	force "exec $forced"
	mkdir "$vault"
	passphrase=$(cat "$tmp"/backup-*.password)
}

# BORG-ARGUMENT...: by a machine that has the login and the passphrase.
as_intruder() { BORG_BASE_DIR=$tmp/intruder BORG_PASSPHRASE=$passphrase borg "$@"; }
new_machine() { XDG_STATE_HOME=$tmp/new BORG_BASE_DIR=$tmp/new "$@"; }
