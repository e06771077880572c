#!/bin/bash
# A restored disk is as well encrypted as the one that it replaces, or the plan has a risk.
# shellcheck source=tests/lib/thin.sh
thin_hosts=alpha
. "$(dirname "$0")/../lib/thin.sh"

mkdir -p /dev/zvol/tank "$tmp/alpha/tank"
for tool in zfs zpool zstream; do ln -s "$PWD/tests/fixtures/storage/zfs" "$tmp/alpha/bin/$tool"; done
install /dev/fd/0 "$tmp/alpha/bin/blkdiscard" <<'END'
#!/bin/sh
size=$(stat -c %s "$2") && : >"$2" && truncate -s "$size" "$2"
END
zfs() { FAKE=$tmp/alpha "$tmp/alpha/bin/zfs" "$@"; }
has() { [ "$(zfs get -Hpo value "$2" "tank/$1")" = "$3" ] || unsafe "$1 lacks $2=$3"; } # VOLUME PROPERTY VALUE
disk=/dev/zvol/tank/root
restores() { # OPTION...
	scribble $disk 100 4
	deck 0 c backup restore db --full --yes "$@"
	same $disk "$tmp/was"
	has root encryption aes-256-gcm
	has root volblocksize 65536
}

zfs create -s -b 65536 -V 1024K tank/root
stop_all alpha
sed -i "s|^disk.*|disk = [ '$disk,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
configure 'pools = ( { type = "zfs"; location = "tank"; } );'
scribble $disk 0 4
cp $disk "$tmp/was"
deck 0 c backup create db
round='the disk is encrypted after its first backup'
echo aes-256-gcm >"$tmp/alpha/tank/root/encryption"
deck 0 c backup create db
grep -rq --include=config '^key = ' "$tmp/store/c" || unsafe 'the backup of an encrypted disk is not encrypted'

round='the first backup of an encrypted disk'
deck 0 c store add usb --location "$tmp/usb" --yes
deck 0 c backup create db --store usb
grep -q '^key = ' "$tmp/usb/c/db/config" || unsafe 'the first backup of an encrypted disk is not encrypted'
deck 0 c config unset store.usb --yes

round='a key in a file'
restores
has root keylocation file:///etc/zfs/key
has root origin -

round='a key that was typed, with --overwrite'
echo prompt >"$tmp/alpha/tank/root/keylocation"
restores --overwrite
has root keylocation prompt

round='a pool without encryption'
deck 4 c backup restore db --as copy --pool alpha/pool --yes
says err 'Risk: copy.* would lose its encryption'

round='an image on this machine'
deck 4 c backup extract db --to "$tmp/image" --yes
says err 'Risk: xvda of db would lose its encryption'
[ ! -e "$tmp/image" ] || unsafe 'the disk lies in a plain file'
deck 0 c backup extract db --to "$tmp/image" --no-encrypt --yes --dry-run
deck 4 c backup get db /etc --to "$tmp/files" --yes
says err 'Risk: files from xvda of db would lose their encryption'
deck 0 c backup get db /etc --to "$tmp/files" --no-encrypt --dry-run
deck 0 c backup key db --to "$tmp/key" --dry-run

round='the volume is gone'
rm -r "$tmp"/alpha/tank/* /dev/zvol/tank/*
deck 4 c backup restore db --yes
says err 'Risk: root would lose its encryption'
[ ! -e $disk ] || unsafe '--yes has accepted the risk'
deck 0 c backup restore db --yes --no-encrypt --dry-run

round='a volume group on dm-crypt'
mkdir -p "$tmp/health/sys/block/dm-0/dm"
echo CRYPT-LUKS2-0123-vault >"$tmp/health/sys/block/dm-0/dm/uuid"
# shellcheck disable=SC2016
printf '#!/bin/sh\nHEALTH_ROOT=%s/health exec /bin/sh "$@"\n' "$tmp" | install /dev/fd/0 "$tmp/alpha/bin/sh"
mv "$tmp/alpha/bin/vgs" "$tmp/vgs"
install /dev/fd/0 "$tmp/alpha/bin/vgs" <<END
#!/bin/sh
case \$* in
'--noheadings -o vg_name') echo '  alpha' ;;
'--noheadings -o pv_name alpha') cat $tmp/pvs ;;
*) exec $tmp/vgs "\$@" ;;
esac
END
install /dev/fd/0 "$tmp/alpha/bin/lsblk" <<'END'
#!/bin/sh
case $3 in /dev/mapper/vault) echo crypt ;; /dev/sdb1) ;; *) exit 32 ;; esac
printf '%s\n' part disk
END
printf '  %s\n' /dev/mapper/vault /dev/sdb1 >"$tmp/pvs"
deck 4 c backup restore db --as copy --pool alpha/pool --yes --dry-run
sed -i /sdb1/d "$tmp/pvs"
deck 0 c backup restore db --as copy --pool alpha/pool --yes --dry-run
exit $bad
