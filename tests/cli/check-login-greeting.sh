#!/bin/bash
# Text that a login prints harms no answer and no data. The logins of check-host-add,
# check-ha-enable, check-forward, test_image and the fault tests print some too.
export LOGINS=real
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
greet
scribble /dev/alpha/root 0 256
stop_all alpha

deck 0 c start db
deck 0 c replicate db --to beta
same /dev/{alpha/,beta/replica.db..}root
exhaustive || exit 0

deck 0 c snapshot db one --yes
for option in --full --yes; do
	scribble /dev/alpha/root 0 1
	deck 0 c backup create db $option
	keep_state alpha "$(backup_id)"
	backup_is_whole "$(backup_id)"
	lacks manifest Production
done
deck 0 c backup restore db --as copy
same /dev/alpha/root /dev/alpha/copy-xvda

round='qemu-nbd'
guest alpha image
mkdir "$tmp/images"
qemu-img convert -O qcow2 /dev/alpha/root "$tmp/images/image.qcow2"
echo "disk = [ '$tmp/images/image.qcow2,qcow2,xvda,rw' ]" >>"$tmp/alpha/etc/image.cfg"
deck 0 c backup create image
deck 0 c backup extract image --to "$tmp/extracted"
same /dev/alpha/root "$tmp/extracted"

round='borg cannot skip it'
export BORG_RSH="ssh -F none -i $tmp/alpha/key -o BatchMode=yes -o UserKnownHostsFile=$tmp/known"
sed "s|$tmp/store|ssh://127.0.0.1:$port$tmp/vault|" "$tmp/c.conf" >"$tmp/far.conf"
deck 1 far backup create db
cat "$tmp/err" >>"$tmp/out"
says out 'login to the backup store prints text'
exit $bad
