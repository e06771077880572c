# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: Corosync and Pacemaker on both hosts, fenced by IPMI.
guests='check-ha'
cleanup() {
	for h in alpha beta; do lab power $h off; done
	ha_done
	for h in alpha beta; do on $h 'rm -f /var/lib/pacemaker/cib/*'; done
}
status_says() { eventually 400 says "$1" xd pacemaker status; }

xendeck_ready
ha_ready ''
echo 'vms = ( { match = "check-ha"; home = "alpha"; priority = 2; } );' >>"$conf"
definition check-ha --type pvh --memory 88 --disk check-ha --tick 0
check "a guest starts without Pacemaker" ends 0 'runs on alpha' xd start check-ha --yes
before=$(domain alpha check-ha)
for h in alpha beta; do
	on $h "mkdir -p $tmp; umask 077; cat >$tmp/password" <"$tmp/password"
	on $h 'cat >/etc/corosync/corosync.conf; sync; corosync; setsid pacemakerd </dev/null >/dev/null 2>&1 &' >/dev/null 2>&1 <<-END
	totem {
	  version: 2
	  cluster_name: lab
	  token: 30000
	  crypto_cipher: none
	  crypto_hash: none
	}
	quorum {
	  provider: corosync_votequorum
	  two_node: 1
	}
	nodelist {
	$(printf '  node {\n    name: %s\n    nodeid: %s\n    ring0_addr: 10.77.0.%s\n  }\n' alpha 1 1 beta 2 2)
	}
	END
done
check "Pacemaker has quorum" status_says 'has quorum, DC (alpha|beta)'
check "apply needs the setting" ends 4 'ha = "pacemaker"' xd pacemaker apply --yes
cp "$conf" "$tmp/undeclared.conf"
sed -i 's|name = "lab";|& ha = "pacemaker";|' "$conf"
check "diff shows the resource" ends 0 '^\+.*primitive id="xd-check-ha"' xd pacemaker diff
check "the rules are applied" ends 0 . xd pacemaker apply --yes
check "the guest is adopted" status_says 'xd-check-ha +ok +Started on alpha'
check "without a restart" [ "$(domain alpha check-ha)" = "$before" ]
conf=$tmp/undeclared.conf check "nothing acts behind Pacemaker" ends 4 'Pacemaker manages check-ha' xd shutdown check-ha --yes

screen_ready check-ha
screen_on check-ha m
eventually 300 screen_says 'beta +(can|ok)' >/dev/null
check "a key migrates it" screen_does 'cibadmin --patch' Enter
screen_keys J
check "to beta" eventually 900 screen_says 'done +migrate check-ha'
screen_end
check "where it runs alone" only_on beta alpha check-ha
check "and no constraint is left" not says cli- on alpha cibadmin -Q -o constraints
check "it shuts down" ends 0 'Pacemaker: Stop' xd shutdown check-ha --yes
check "alpha goes into maintenance" ends 0 . xd maintenance alpha on --yes
check "which is standby" status_says 'node alpha +ok +standby'
check "it starts" ends 0 'runs on beta' xd start check-ha --yes
check "the maintenance ends" ends 0 'pacemaker online' xd maintenance alpha off --yes

lab power beta off
check "with no xendeck running, it restarts on alpha" eventually 600 guest_runs alpha check-ha
check "after beta was fenced" says 'beta.*success|success.*beta' on alpha stonith_admin --history beta
check "fence goes through Pacemaker" ends 0 'pacemaker fence beta' xd fence beta off --yes
check "and cuts the power" power_is beta off
