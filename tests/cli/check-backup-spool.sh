#!/bin/bash
# The temporary files of a backup stay small while borg is slower than the disk.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# It starts once the files have stopped growing, and notes their KiB.
mkdir "$tmp/path"
install /dev/fd/0 "$tmp/path/borg" <<END
#!/bin/sh
size() { du -sk $XDG_STATE_HOME/xendeck/backup-cache | cut -f 1; }
case \$* in
--version) [ ! -e $tmp/version ] || exec cat $tmp/version ;;
*--paths-from-stdin*)
	while [ "\$(size)" != "\${was:-}" ]; do was=\$(size); sleep 1; done
	echo "\$was" >$tmp/spooled
esac
exec $(command -v borg) "\$@"
END
PATH=$tmp/path:$PATH

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
head -c 32M < <(yes 'some data') | put /dev/alpha/root 0 8192
deck 0 c backup create db
[ "$(<"$tmp/spooled")" -le $((20 << 10)) ] || fail "it has spooled $(<"$tmp/spooled") KiB"

round='borg knows the files by their plain paths'
scribble /dev/alpha/root 8000 1
deck 0 c backup create db
says out 'read the changed 1M of xvda'
deck 0 c backup extract db --to "$tmp/image"
same "$tmp/image" /dev/alpha/root

exhaustive || exit 0

round='a borg that would keep the slashes gets none'
echo 'borg 1.2.1' >"$tmp/version"
deck 0 c backup create db --full
[ "$(<"$tmp/spooled")" -gt $((20 << 10)) ] || fail 'the backup has waited for borg'
exit $bad
