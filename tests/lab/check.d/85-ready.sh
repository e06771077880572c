# shellcheck shell=bash
# Two guests that start one after the other: the second waits until the first answers
# to ping, by the address that the rule names; and goes on when nobody listens.

guests="check-first check-then"

cleanup() { xendeck_done; }

rules() { # READY
	sed -i '/^vms = /,$d' "$conf"
	cat >>"$conf" <<-X
		vms = (
			{ match = "check-first"; autostart = "yes"; start_order = 1; ready = "$1"; ready_timeout = "1 min"; },
			{ match = "check-then"; autostart = "yes"; start_order = 2; },
			{ match = "*"; autostart = "no"; } );
	X
}

planned() { xd plan start-all -o "$tmp/ready.plan"; }

two_guests() {
	definition check-first --type pvh --memory 80 --ip 10.77.0.120 &&
	    definition check-then --type pvh --memory 80
}

xendeck_ready
rules ping:10.77.0.120
check "two PVH guests" two_guests
check "a plan that waits" says 'start check-first on [a-z]+, then ping:10.77.0.120 within 60 s' planned
check "the second starts when the first answers" \
	ends 0 '^ready on [a-z]+: check-first \(ping:10.77.0.120\)' xd apply "$tmp/ready.plan" --yes
check "the history has when" says 'check-first is ready after [0-9]+ s' \
	xd history --job "$(xd history -n 1 | awk '{ print $3; exit }')"
drop_all
check "and once more" two_guests
rules tcp:10.77.0.120:5432
check "a plan for what never comes" says 'then tcp:10.77.0.120:5432 within 60 s' planned
check "the second starts all the same" \
	ends 1 'nothing listens at 10.77.0.120, port 5432; .* anyway' xd apply "$tmp/ready.plan" --yes
check "both run" eventually 60 eval '{ guest_runs alpha check-then || guest_runs beta check-then; }'
