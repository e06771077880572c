#!/bin/bash
# Pacemaker's real tools on a CIB file. crm_simulate plays the cluster.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
PATH=$PATH:/usr/sbin
export CIB_file=$tmp/cib.xml

play() { crm_simulate -Q -x "$CIB_file" -S -O "$CIB_file" "$@" >/dev/null 2>&1; }
cib_has() { cibadmin -Q | grep -qE -- "$1" || fail "the CIB lacks $1"; }
cib_lacks() { ! cibadmin -Q -o configuration | grep -E -- "$1" || fail "the CIB has $1"; }
devices='{ agent = "fence_dummy"; password_file = "/etc/p<w d"; options = [ "plug=a&b" ]; }'
configure() { # CLUSTER-SETTINGS MORE
	host_more="fence = ( $devices );"
	echo "clusters = ( { name = \"c\"; $1 hosts = ( $(hosts alpha beta | sed 's,beta/etc,alpha/etc,') ); } ); $2" >"$tmp/c.conf"
}

world alpha
world beta
ln -s "$tmp/beta" "$tmp/alpha/peers/beta"
for vm in web db old 'a.b&c'; do guest alpha "$vm"; done
runs alpha web
runs alpha old
mkdir -p "$tmp"/root/{var/lib/pacemaker,proc/net}
echo @cib_ro >"$tmp/root/proc/net/unix"
sed "s,@ETC@,$tmp/alpha/etc," tests/fixtures/health/cib.xml >"$CIB_file"
play -u alpha
play -u beta
# Waiting plays the transition, and does on the hosts what $tmp/effect says.
cat >"$tmp/alpha/bin/crm_resource" <<END
#!/bin/sh
[ "\$1" != --cleanup ] || exec echo "\$*" >>$tmp/cleanups # it needs the daemons
[ "\$1" = --wait ] || exec $(command -v crm_resource) "\$@"
probe=
[ ! -e $tmp/effect ] || { . $tmp/effect; rm $tmp/effect; }
[ ! -e $tmp/stuck ] || exit 124
[ ! -e $tmp/slow ] || { rm $tmp/slow; exit 124; }
crm_simulate -Q -x $CIB_file -S -O $CIB_file \$probe || exit
# Pacemaker 3.0.0 also waits for each operation that the CIB records as pending.
! grep -q 'rc-code="193"' $CIB_file || exit 124
END
chmod +x "$tmp/alpha/bin/crm_resource"
serve_env="CIB_file=$CIB_file HEALTH_ROOT=$tmp/root OCF_ROOT=$tmp/ocf" serve alpha beta

if exhaustive; then
	round='not declared'
	configure '' ''
	deck 0 c pacemaker status
	in_order 'cluster +ok +has quorum, DC alpha' 'node beta +ok +online' 'resource legacy +ok +Started on alpha'
	for verb in shutdown kill reboot save migrate; do
		deck 4 c $verb old --yes
		says err 'Pacemaker manages old.*ha = "pacemaker"'
	done
	deck 0 c shutdown web --dry-run
	says out 'xl shutdown'

	round='unknown output'
	ln -s /bin/echo "$tmp/alpha/bin/crm_mon"
	deck 5 c shutdown web --yes
	says err 'crm_mon'
	rm "$tmp/alpha/bin/crm_mon"
fi

round='rules'
rules='vms = ( { match = "db"; home = "beta"; start_order = 1; ready = "delay:5"; }, { match = "a*"; forbidden_hosts = [ "beta" ]; } );
    groups = ( { name = "g"; vms = [ "web", "db" ]; keep = "apart"; hard = false; } );'
configure 'ha = "pacemaker";' "$rules"
deck 0 c guard status
says out '^c: Pacemaker fails over'
deck 0 c pacemaker export
says err 'Not expressed: ready \(db\)'
lacks out 'primitive id="xd-old"'
deck 0 c pacemaker diff
says out '^\+.*primitive id="xd-web"'
lacks out '^(Start|Stop|Move|Restart|Migrate) xd-web'
echo 'probe=--op-inject=xd-web_monitor_0@alpha=0' >"$tmp/effect"
deck 0 c pacemaker apply --yes
cib_has 'value="a.b&amp;c"'
cib_has 'rsc="xd-a__2eb__26c" node="beta" score="-INFINITY"'
cib_has 'rsc_colocation .*score="-500"'
cib_has 'fencing-level .*target="beta"'
deck 0 c pacemaker diff
says out 'up to date'
failover_of_web() { # PATTERN
	deck 0 c protection web --json
	says out "$1"
}
failover_of_web '"failover": "by Pacemaker"'
for changed in "${rules/db\"; home/web\"; home}" "${rules/false/true}"; do
	configure 'ha = "pacemaker";' "$changed"
	failover_of_web '"failover_gap": "unmanaged"'
done
devices=${devices/plug=a/plug=z} configure 'ha = "pacemaker";' "$rules"
deck 6 c status
says out '^problem.*lacks its present rules or fence devices'
configure 'ha = "pacemaker";' 'vms = ( { match = "old"; forbidden_hosts = [ "alpha" ]; } );'
deck 1 c pacemaker apply --yes
says err 'would also do: Move legacy.*nothing was changed'
cib_has rsc_colocation
configure 'ha = "pacemaker";' ''
deck 0 c pacemaker apply --yes
! grep -q rsc_colocation "$CIB_file" || fail 'a dropped rule is still there'
[ ! -e "$tmp/root/etc" ] || fail 'a unit was installed without systemd'

if exhaustive; then
	round='what the configuration no longer has'
	usual=$devices
	devices='{ agent = "fence_dummy"; options = [ "delay=30", "pcmk_delay_max=3" ]; timeout = "90 s"; }, { agent = "fence_dummy"; }'
	configure 'ha = "pacemaker";' ''
	mkdir -p "$tmp/root/run/systemd/system"
	printf '#!/bin/sh\necho "$*" >%s\n' "$tmp/systemctl" >"$tmp/alpha/bin/systemctl"
	chmod +x "$tmp/alpha/bin/systemctl"
	deck 0 c pacemaker apply --yes
	says root/etc/systemd/system/pacemaker.service.d/xendeck.conf '^After=xen.service'
	says systemctl '^daemon-reload$'
	cib_has 'name="pcmk_off_timeout" value="90"'
	cib_has 'name="pcmk_delay_max" value="3"'
	cib_has 'name="failure-timeout"'
	cib_lacks 'name="(plug|password_script)"'
	crm_resource -r xd-.fence1.alpha -p snmp_priv_passwd -v by-hand >/dev/null
	devices=$usual
	configure 'ha = "pacemaker";' ''
	rm "$tmp/alpha/etc/a.b&c.cfg"
	mv "$tmp/alpha/etc/web.cfg" "$tmp" # it runs, so its resource must stay
	deck 0 c pacemaker diff
	says out '^-.*primitive id="xd-.fence2.alpha"'
	says err 'a.b&c no longer exists'
	deck 0 c pacemaker apply --yes
	mv "$tmp/web.cfg" "$tmp/alpha/etc"
	cib_lacks 'fence2|name="(delay|pcmk_off_timeout)"|xd-a__2eb'
	for kept in by-hand 'primitive id="'{xd-web,xd-db,pdu,legacy}; do cib_has "$kept"; done
	devices='{ agent = "fence_other"; }'
	configure 'ha = "pacemaker";' ''
	deck 0 c pacemaker apply --yes
	cib_lacks by-hand
	deck 0 c pacemaker diff
	says out 'up to date'
fi

round='a VM that no node can take'
deck 0 c pacemaker status
says out 'resource xd-db +ok +Stopped'
cp "$CIB_file" "$tmp/before.xml"
for node in alpha beta; do crm_resource -r xd-db --ban --node=$node >/dev/null 2>&1; done
crm_resource -r xd-db --meta -p target-role -v Started >/dev/null
play
deck 6 c alarms
says out 'health-critical .*resource xd-db: should run, but is Stopped'
cp "$tmp/before.xml" "$CIB_file"
deck 0 c pacemaker cleanup db --yes
deck 0 c pacemaker cleanup --yes
[ "$(xargs <"$tmp/cleanups")" = '--cleanup --resource=xd-db --cleanup' ] || fail "it ran: $(<"$tmp/cleanups")"

round='actions'
deck 4 c kill web --yes
says err 'pacemaker unmanage xd-web'
deck 1 c migrate old --to beta --yes
says err 'would not migrate legacy'
echo "mv $tmp/alpha/doms/1 $tmp/beta/doms/7" >"$tmp/effect"
deck 0 c migrate web --to beta --yes
says out 'Migrate xd-web'
! grep -q cli- "$CIB_file" || fail 'the move left a constraint'
echo "rm $tmp/alpha/doms/2" >"$tmp/effect"
deck 0 c shutdown old --yes
says out 'Stop legacy'
deck 0 c maintenance alpha on --yes
cib_has 'name="standby" value="on"'
deck 1 c pacemaker move portal alpha --yes
deck 0 c maintenance alpha off --yes
target=$([ "$(crm_resource -r portal -W -Q)" = beta ] && echo alpha || echo beta)
deck 0 c pacemaker move portal "$target" --yes
deck 0 c pacemaker status
says out "resource portal +ok +Started on $target"
deck 0 c pacemaker clear portal --yes

if exhaustive; then
	round='a monitor that stays pending for ever'
	pending() { # OPERATION-KEY: what the CIB records of it has no result yet
		sed -i "/<lrm_rsc_op .*operation_key=\"$1/s/rc-code=\"[0-9]*\" op-status=\"0\"/rc-code=\"193\" op-status=\"-1\"/" "$CIB_file"
		cib_has "$1.* rc-code=\"193\""
	}
	cp "$CIB_file" "$tmp/before.xml"
	# A start that crm_simulate plays lacks the parameters, so these would restart for ever.
	for h in alpha beta; do crm_resource -r xd-.fence1.$h --meta -p target-role -v Stopped >/dev/null; done
	play
	pending 'xd-web_monitor_[1-9]'
	target=$([ "$(crm_resource -r portal -W -Q)" = beta ] && echo alpha || echo beta)
	touch "$tmp/slow" # the first wait ends before the move
	deck 0 c pacemaker move portal "$target" --yes
	deck 0 c pacemaker status
	says out "resource portal +ok +Started on $target"

	round='a probe that never ends'
	pending xd-db_monitor_0
	touch "$tmp/stuck"
	deck 1 c pacemaker cleanup --yes
	says err 'Pacemaker is still busy'
	rm "$tmp/stuck"
	cp "$tmp/before.xml" "$CIB_file"
fi

round='fence and unmanage'
deck 0 c fence beta off --dry-run --verbose
says out '^alpha: .*xendeck-pacemaker fence beta'
deck 0 c pacemaker unmanage web --yes
deck 0 c kill web --dry-run
deck 0 c pacemaker manage web --yes
deck 4 c save web --dry-run
says err 'Pacemaker manages web'
deck 0 c pacemaker unmanage web --yes

exhaustive || exit 0

round='no quorum'
sed -i '1s/have-quorum="[^"]*"/have-quorum="0"/' "$CIB_file"
deck 4 c start db --yes
says err 'no quorum'
deck 6 c alarms
says out 'health-critical.*no quorum'
[ "$(count alpha 'xl (create|shutdown|destroy|migrate)')" = 0 ] || fail 'xl ran behind Pacemaker'

round='the resource agent'
mkdir -p "$tmp/bin" "$tmp"/root/sys/{kernel,hypervisor}
echo xen >"$tmp/root/sys/hypervisor/type"
agent() { # STATUS ACTION XL-STATUS LINE...
	name=$*
	printf '%s\n' 'Name ID Mem VCPUs State Time(s)' "${@:4}" >"$tmp/list"
	printf '#!/bin/sh\ncat %s\nexit %s\n' "$tmp/list" "$3" >"$tmp/bin/xl"
	chmod +x "$tmp/bin/xl"
	PATH=$tmp/bin:$PATH HEALTH_ROOT=$tmp/root OCF_RESKEY_name='my vm' OCF_RESKEY_xmfile=$tmp/vm.cfg "$tmp/ocf/resource.d/xendeck/xenvm" "$2" 2>"$tmp/err"
	[ $? = "$1" ] || fail 'wrong status'
}
dom0='Domain-0 0 512 1 r----- 9.0'
agent 0 monitor 0 "$dom0" 'my vm 3 88 1 -b---- 1.0'
agent 7 monitor 0 "$dom0" 'my vm2 3 88 1 -b---- 1.0'
agent 0 stop 0 "$dom0"
agent 1 monitor 1 "$dom0"
agent 1 stop 1
agent 1 monitor 0
agent 1 monitor 0 '(null) 0 512 1 r----- 9.0' '(null) 3 88 1 -b---- 1.0'
agent 1 monitor 0 "$dom0" 'my vm 3 88 1 ---sc- 1.0'
agent 1 monitor 0 "$dom0" 'my vm--incoming 3 88 1 --p--- 0.0'

round='the resource agent presses the power button again'
mkdir -p "$tmp/slow" "$tmp/root/run"
printf '#!/bin/sh\nwc -l <%s/clock\n' "$tmp" >"$tmp/slow/date"
printf '#!/bin/sh\nseq 5 >>%s/clock\n' "$tmp" >"$tmp/slow/sleep"
cat >"$tmp/slow/xl" <<END
#!/bin/sh
[ \$1 != list ] || exec cat $tmp/list
printf '%s ' "\$1@\$(date)" >>$tmp/asked
echo 'PV control interface not available: sending ACPI power button event.' >&2
[ "\$(date)" != "\$GONE_AT" ] || sed -i /^win/d $tmp/list
END
chmod +x "$tmp"/slow/*
stops_by() { # SECOND COMMANDS
	printf '%s\n' Name "$dom0" 'win 3 88 1 -b---- 1.0' >"$tmp/list"
	truncate -s 0 "$tmp/clock" "$tmp/asked"
	GONE_AT=$1 PATH=$tmp/slow:$PATH HEALTH_ROOT=$tmp/root OCF_RESKEY_name=win OCF_RESKEY_xmfile=$tmp/vm.cfg OCF_RESOURCE_INSTANCE=win \
	    OCF_RESKEY_CRM_meta_timeout=90000 "$tmp/ocf/resource.d/xendeck/xenvm" stop 2>"$tmp/err" || fail 'the stop failed'
	[ "$(<"$tmp/asked")" = "$2 " ] || fail "it ran $(<"$tmp/asked")"
}
stops_by 20 'shutdown@0 shutdown@20'
lacks err killed
stops_by 60 'shutdown@0 shutdown@20 shutdown@40 destroy@60'
says err 'win .* was killed'
[ -e "$tmp/root/run/xendeck-killed.win" ] || fail 'xendeck cannot learn of the kill'

round='the resource agent and DRBD'
echo 'disk = [ "drbd:new-drbd-root,xvda,w" ]' >"$tmp/vm.cfg"
ln -s /bin/true "$tmp/bin/sleep"
printf '#!/bin/sh\nsed "s/ disk:UpToDate/ disk:Outdated/" %s\n' "$PWD/tests/fixtures/health/drbd-alone" >"$tmp/bin/drbdsetup"
chmod +x "$tmp/bin/drbdsetup"
agent 1 start 0 "$dom0"
says err 'new-drbd-root is not UpToDate'
sed -i s/Outdated/UpToDate/ "$tmp/bin/drbdsetup"
agent 7 start 0 "$dom0" # it ran xl create, which starts nothing here

round='a node without Xen'
rm "$tmp/root/sys/hypervisor/type"
agent 5 monitor 1
agent 5 start 1
agent 0 stop 1
agent 0 monitor 0 "$dom0" 'my vm 3 88 1 -b---- 1.0'
rm -r "$tmp/root/sys"
agent 1 stop 1
exit $bad
