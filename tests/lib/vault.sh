# shellcheck shell=bash disable=SC2034,SC2154
# For the checks of a store's bad days. Source it after thin.sh.
repository=$tmp/store/c/db
export BORG_RELOCATED_REPO_ACCESS_IS_OK=yes

# [OPTION of borg serve]: c.conf reaches the same store through a login that allows only
# borg. $tmp/wire gets all that the server sends.
use_vault() {
	install /dev/fd/0 "$tmp/rsh" <<END
#!/bin/sh
case "\$*" in *' serve'*) ;; *) exit 2 ;; esac
shift
sh -c "\$* ${1:-}" | tee -a $tmp/wire
END
	export BORG_RSH=$tmp/rsh
	sed -i "s|backup_store = \"/|backup_encrypt = \"no\"; backup_store = \"ssh://vault/|" "$tmp/c.conf"
}

# BLOCK: damages the stored copy of that random block of db's root disk.
rot() {
	python3 -IS - "$repository" "$1" <<'END'
import pathlib, sys
needle = pathlib.Path("/dev/alpha/root").read_bytes()[int(sys.argv[2]) * 4096:][:32]
found = [path for path in pathlib.Path(sys.argv[1]).glob("data/*/*") if needle in path.read_bytes()]
for path in found:
    path.write_bytes(path.read_bytes().replace(needle, bytes(32)))
sys.exit(not found)
END
}

# COMMAND...: runs it as on a second admin machine.
elsewhere() { XDG_STATE_HOME=$tmp/other BORG_BASE_DIR=$tmp/other "$@"; }
