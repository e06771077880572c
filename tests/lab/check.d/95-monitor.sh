# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# A guest's service dies and guard restarts the VM; a host's service is restarted over SSH.
guests='check-app'
cleanup() {
	guard_stop
	kill "$receiver"
	on beta rm -f /etc/init.d/demo /run/demo
	xendeck_done
}
hooks_are() { [ "$(cut -d ' ' -f 1 "$tmp/hooks" | paste -sd ' ')" = "$1" ]; }

xendeck_ready
nsenter --net="/run/netns/$netns" "$lab_dir/../lib/receiver.py" "$tmp/port" "$tmp/hooks" &
receiver=$!
export no_proxy=127.0.0.1
definition check-app --memory 88 --ip 10.77.0.140 --tick 0
on beta 'cat >/etc/init.d/demo; chmod +x /etc/init.d/demo' <<'END'
#!/bin/sh
case $1 in status) [ -e /run/demo ] || exit 3 ;; restart) : >/run/demo ;; esac
END
check "the guest starts" ends 0 'runs on alpha' xd start check-app --on alpha --yes
check "and answers" answers 10.77.0.140
cat >>"$conf" <<END
alarms = { min_interval = "20 s"; };
checks = ( { name = "http"; type = "tcp"; vms = [ "check-*" ]; address = "10.77.0.140"; port = 80; interval = "2 s"; },
    { name = "near"; type = "tcp"; vms = [ "check-*" ]; address = "10.77.0.140"; port = 80; run_on = "host"; timeout = "60 s"; },
    { name = "demo"; type = "service"; hosts = [ "beta" ]; service = "demo"; interval = "15 s"; timeout = "60 s"; retries = 0; } );
actions = ( { type = "webhook"; checks = [ "http" ]; url = "http://127.0.0.1:$(<"$tmp/port")/"; },
    { type = "restart-vm"; checks = [ "http" ]; after = "10 s"; }, { type = "restart-service"; checks = [ "demo" ]; } );
END
guard_start
screen_ready check-app
in_lan tmux -L "$screen" new-window -d -n wall "XDG_STATE_HOME=$tmp/state exec $build/xendeck-watch -c $conf"
check "its service shows in the tree" eventually 100 row_says http ok
check "also as seen from its host" eventually 200 row_says near ok
check "a host's service is restarted" eventually 200 row_says demo ok
old=$(domain alpha check-app)
check "the guest's service is killed" console_says alpha check-app 'killall httpd; echo dead-$((40 + 2))' dead-42
check "the console shows it" eventually 60 row_says http critical
check "and the wall" eventually 60 says 'check-app: http is critical' tmux -L "$screen" capture-pane -p -t :wall
check "guard restarts the VM" eventually 300 new_domain alpha check-app "$old"
check "one alarm and one recovery arrive" eventually 300 hooks_are 'alarm recovery'
check "the restart is in the journal" ends 0 'done +restart check-app' xd history
