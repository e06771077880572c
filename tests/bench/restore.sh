#!/bin/bash
# A whole restore from an encrypted store, beside borg extract of the same archive into ssh dd.
# The targets are 0.6 times the peer on two cores, and 0.5 times at 30 ms.
#
# The thin disk has MIB of this machine's programs and documents, which are repeated with other
# offsets if they are too few. The host is a mock behind a real sshd. With a delay, the store is
# behind a real sshd and that line; otherwise it is a folder. DELAYS='0 30' chooses what runs.
# xendeck uses only idle cores, so the machine must be quiet.
export XENDECK_BUILD=$1 LOGINS=real
thin_hosts=alpha uuids=yes patience=3600
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/bench/timed.sh
. tests/bench/timed.sh
# shellcheck source=tests/bench/sparse.sh
. tests/bench/sparse.sh
data_mib=${MIB:-4096} disk=/dev/alpha/root line=
export BORG_RELOCATED_REPO_ACCESS_IS_OK=yes

# shellcheck disable=SC2317 # the exit trap calls it
at_end() { [ -z "$line" ] || kill "$line"; unserve; }
warm() { find "$tmp/store" -type f -exec cat {} + >/dev/null; }

install -D /dev/fd/0 "$tmp/admin/borg" <<END
#!/bin/sh
case \$* in *' extract '*.xvda*) echo >>$tmp/readers ;; esac
exec $(command -v borg) "\$@"
END
PATH=$tmp/admin:$PATH

use_store() { # DELAY: sets store
	store=$tmp/store
	[ -z "$line" ] || kill "$line"
	line=
	if [ "$1" != 0 ]; then
		rm -f "$tmp/line.port"
		python3 -IS tests/bench/delay.py "$port" "$1" "$tmp" 2>/dev/null &
		line=$! store=ssh://vault$store
		until_true 120 test -s "$tmp/line.port" || fail 'no line'
		sed "s/^/[127.0.0.1]:$(<"$tmp/line.port") /" "$tmp/host.pub" >>"$tmp/known"
		printf '%s\n' 'Host vault' 'HostName 127.0.0.1' "Port $(<"$tmp/line.port")" "IdentityFile $tmp/alpha/key" \
		    "UserKnownHostsFile $tmp/known" 'Ciphers aes128-gcm@openssh.com' >/etc/ssh/ssh_config.d/vault.conf
	fi
	configure ''
	sed -i "s|backup_store = \"$tmp/store\"|backup_passphrase_file = \"$tmp/pw\"; backup_store = \"$store\"|" "$tmp/c.conf"
}

mkdir "$tmp/volumes"
mv /dev/alpha/* "$tmp/volumes"
mount --bind "$tmp/volumes" /dev/alpha
echo $((data_mib << 20)) >"$tmp/alpha/pool-kb"
sed -i "s|^disk.*|disk = [ '$disk,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
stop_all alpha
while tar -c /usr/{bin,share/doc,include,lib} || [ $? -le 2 ]; do echo; done 2>/dev/null | head -c "${data_mib}M" >$disk
install -m 600 /dev/fd/0 "$tmp/pw" <<<example
use_store 0
deck 0 c backup create db
archive=$(backup_id).xvda
grep -q '^key = ' "$tmp/store/c/db/config" || fail 'the store is not encrypted'

for delay in ${DELAYS:-0 30}; do
	use_store "$delay"
	warm
	BORG_PASSPHRASE=example timed bash -o pipefail -c \
	    "borg extract --stdout $store/c/db::$archive | $(ssh_to alpha) dd of=/dev/alpha/peer bs=1M iflag=fullblock conv=sparse,fsync"
	peer=$seconds
	rm /dev/alpha/peer
	: >"$tmp/readers"
	warm
	beside "restore, $data_mib MiB, $delay ms" backup restore db --as "copy$delay" --on alpha --full --yes
	echo "  borgs that read the disk: $(wc -l <"$tmp/readers")"
	cmp -s $disk "/dev/alpha/copy$delay-xvda" || unsafe 'the restored disk differs'
	rm "/dev/alpha/copy$delay-xvda" "$tmp/alpha/etc/copy$delay.cfg"
done
exit $bad
