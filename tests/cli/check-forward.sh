#!/bin/bash
# The files of commands that run on guard's host. Mock hosts share this machine's
# files, so each works in its own directory, and all names are relative.
# shellcheck disable=SC2016
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
greet

# shellcheck disable=SC2317 # until_true calls it
is_tidy() { ! compgen -G "$tmp/*/state/xendeck/sources/??????" && ! compgen -G '.xendeck-*'; }
leaves_nothing() { until_true 60 is_tidy >"$tmp/left" || fail "left: $(tail -n 1 "$tmp/left")"; }
sed -i '1a cd "$FAKE" && . ../hook' "$bin/xendeck"
hook() { echo "$1" >"$tmp/hook"; } # CODE, run before xendeck on a host; $3 is the command after -c FILE
hook :

sed -i 's/migration =/ha = "hosts"; &/' "$tmp/c.conf"
for h in alpha beta; do
	mkdir -p "$tmp/$h/state/xendeck"
	install -Dm 600 "$tmp/c.conf" "$(settings $h)"
	echo $h >"$(settings $h .host)"
done
echo $((1 << 32)) >"$tmp/alpha/state/xendeck/journal.db-ha-rank"
mkdir "$tmp/laptop"
cd "$tmp/laptop" || exit 1

round='a result comes to a script too'
deck 0 c plan balance -o new.plan
[ -s new.plan ] || fail 'the result has stayed on the host'
deck 0 c plan balance -o old.plan --there
[ -s "$tmp/alpha/old.plan" ] && [ ! -e old.plan ] || fail 'it has moved'
deck 0 c apply old.plan --dry-run
says err 'using old.plan on alpha'

round='an odd name travels both ways'
odd="-it's \$(a) *.plan"
echo nonsense >"$tmp/alpha/$odd"
deck 0 c plan balance -o "$odd" --here
same "./$odd" "$tmp/alpha/old.plan"
deck 0 c apply --dry-run -- "$odd"
leaves_nothing

round="the output lacks the login's text"
hook '[ "$3" != list ] || exec seq 100000'
deck 0 c list
same "$tmp/out" <(seq 100000)

round="times are in the caller's zone"
hook '[ "$3" != list ] || exec date +%z'
TZ=XST-5:45 deck 0 c list
says out '^\+0545$'

round='the status names an older program'
for answer in 'exec echo 1' 'exec echo 99' 'exit 1'; do
	hook "case \$* in *revision) $answer ;; *status) exit 6 ;; esac"
	deck 6 c ha status
	case $answer in *echo\ 1) says err 'To upgrade' ;; *) lacks err 'To upgrade' ;; esac
done
hook :
exhaustive || exit 0

round='other ways to name a file'
deck 0 c apply --dry-run <(cat "./$odd")
echo nonsense >old.plan
deck 0 c apply old.plan --dry-run --there
deck 2 c plan balance -o x --here --there
deck 1 c plan balance -o absent/x --here
says err 'cannot write to absent'
deck 1 c backup key db --to old.plan --here
says err 'exists already'
deck 1 c import . one
says err 'a directory with no .vmx file'
# With its output in a file, ssh asks for no terminal, which only a root sshd can give.
script -qec "exec $build/xendeck -c $tmp/c.conf plan balance -o typed.plan >typed.out" /dev/null >"$tmp/out"
[ -s typed.plan ] || fail 'a result does not come to the prompt'

round='two hops'
hook 'case $FAKE:$* in */beta:*rank) [ -n "${ASKS_ITSELF:-}" ] || exec echo 9223372036854775807 ;; esac; export ASKS_ITSELF=1'
deck 0 c plan balance -o far.plan --here
says err 'runs on alpha'
deck 0 c apply far.plan --dry-run
leaves_nothing

round='a sparse image, with only the files that belong to it'
truncate -s 1T big-flat.vmdk
scribble big-flat.vmdk 100000000 1
echo secret >id_rsa
printf '%s\n' '# Disk DescriptorFile' 'RW 2147483648 FLAT "big-flat.vmdk" 0' 'RW 1 FLAT "id_rsa" 0' >big.vmdk
hook '[ "$3" != import ] || exec find "$XENDECK_FILES" -type f -printf "%f %s %k\n"'
deck 0 c import big.vmdk one
says out '^big-flat.vmdk 1099511627776 [0-9]{1,2}$'
lacks out id_rsa

round="a VMware folder travels with its snapshots, and a frozen disk stays"
mkdir mail
qemu-img create -qf vmdk mail/a.vmdk 1M
qemu-img create -qf vmdk -F vmdk -b a.vmdk mail/b.vmdk
printf '%s\n' 'scsi0:0.present = "TRUE"' 'scsi0:0.fileName = "b.vmdk"' >mail/mail.vmx
deck 0 c import mail one
for name in mail.vmx a.vmdk b.vmdk; do says out "^$name "; done
deck 1 c import mail/a.vmdk one
says err 'its snapshot b.vmdk'
echo memory >mail/mail.vmss
deck 0 c import mail/b.vmdk one
says out '\.vmss 0 '

round="the user's key travels unasked, and so does a SUMS file"
mkdir -p ~/.ssh
echo 'ssh-ed25519 AAAA laptop' >~/.ssh/id_ed25519.pub
deck 0 c import big.vmdk one
says out '^id_ed25519.pub '
hook '[ "$3" != import ] || export HOME=$PWD'
truncate -s 1M small.img
printf '\x55\xaa' | dd of=small.img bs=1 seek=510 conv=notrunc status=none
deck 0 c import small.img one --setup cloud-init --dry-run --verbose
says out 'sources/.*/id_ed25519.pub'
rm ~/.ssh/id_ed25519.pub
mkdir -p "$tmp/alpha/.ssh"
echo 'ssh-ed25519 AAAA host' >"$tmp/alpha/.ssh/id_ecdsa.pub"
deck 0 c import small.img one --setup cloud-init --dry-run
says err 'without an SSH key'
deck 0 c import mail one --setup none --dry-run
"$source_top/tests/fixtures/bin/ovmf" OVMF.fd XenBusDxe
deck 0 c import small.img one --setup none --firmware OVMF.fd --dry-run
says out 'store a copy of uefi-xen-'
sha256sum small.img >SUMS
deck 0 c iso add small.img --name small.iso --checksum SUMS --dry-run --verbose
says out "sha256:$(cut -c 1-64 SUMS)"

round='the connection is lost, and the job goes on'
mkfifo "$tmp/job"
hook '[ "$3" != apply ] || { exec 7<"$XENDECK_FILES"; flock -s 7; setsid cat ../job >/dev/null 2>&1 & exit 255; }'
deck 7 c apply far.plan
! is_tidy >/dev/null || fail 'the job has lost its file'
: >"$tmp/job"
leaves_nothing

round='the files are gone when the command arrives'
hook '[ "$3" != apply ] || rm -r "$XENDECK_FILES"'
deck 1 c apply old.plan --dry-run
says err 'run the command again'

round='the command succeeds, and writes nothing'
hook '[ "$3" != plan ] || exit 0'
deck 1 c plan balance -o none.plan --here
says err 'none.plan was not written'

round='a directory comes back, and nothing beside it'
hook '[ "$3" != backup ] || { cd "$XENDECK_FILES"/* && mkdir etc && echo a >etc/a && touch .profile; exit; }'
deck 0 c backup get db /etc --to new/dir --here
[ "$(find new -type f)" = new/dir/etc/a ] || fail "it wrote $(find new)"

round='an older host'
hook '[ "$1" != ha-files ] || exit 2'
deck 0 c apply old.plan --dry-run
says err 'old.plan means a file on .*too old'
deck 1 c clone db two --ssh-key id_rsa --yes
says err 'too old'
echo 'ssh-ed25519 AAAA laptop' >~/.ssh/id_ed25519.pub
deck 0 c import "$PWD/small.img" one --setup cloud-init --dry-run
says err 'without an SSH key'
lacks err id_ed25519
rm ~/.ssh/id_ed25519.pub

round='the disk of the host is too small'
hook :
mount -t tmpfs -o size=129m none "$tmp/alpha/state/xendeck/sources"
scribble cd.iso 0 1024
deck 1 c iso add cd.iso
says err 'to spare.*--there'
leaves_nothing

round='the host has the same image, on a share or from scp'
deck 0 c iso add "$PWD/cd.iso" --dry-run
says err 'has the same .*cd.iso'
truncate -s 9M cd.iso
cp cd.iso "$tmp/alpha"
touch -d yesterday "$tmp/alpha/cd.iso"
deck 0 c iso add cd.iso --dry-run
says err 'using cd.iso on alpha'

round='its end differs, or a disk that it names'
scribble cd.iso 2303 1
deck 1 c iso add cd.iso
says err 'to spare'
cp -p big.vmdk "$tmp/alpha"
hook '[ "$3" != import ] || exit 0'
deck 0 c import big.vmdk one
lacks err 'has the same'
leaves_nothing
umount -l "$tmp/alpha/state/xendeck/sources"

round='a failover cuts the power of its own host'
hook 'case ${FAKE##*/}:$* in
    alpha:*failover*) touch ../fenced; exit 255 ;;
    beta:*rank) [ ! -e ../fenced ] || exec echo 9223372036854775807 ;;
    beta:*failover*) exec echo again ;;
    esac'
deck 0 c failover alpha --yes
says out again
rm "$tmp/fenced"

round='a command that works alone does not wait for a silent host'
sed -i 's/stretch=[0-9]*/stretch=1/' "$bin/xendeck"
hook '[ "${FAKE##*/}" = beta ] || exec sleep 1000'
on beta 0 cluster stop --dry-run
hook '[ "${3:-}" != cluster ] || exit 255'
deck 0 c cluster stop --dry-run
says err 'continuing without it'
exit $bad
