/* The files that `ha enable` installs on a host. ha_retire in ha.sh removes
 * them again, apart from fence_plug: the saved devices still need that. */
#include "backends/hasetup/systemd_units.h"

#include <string.h>

#include "backends/hosts/servercall.h"
#include "backends/step/tool.h"

extern const char fence_peer_sh[], fence_plug_sh[], fence_xendeck_sh[],
    no_data_sh[], ocf_guard_sh[];

#define UNITS "/etc/systemd/system/"

/* Guard starts VMs as its own children, so only guard itself may be killed.
 * Pacemaker must start after Xen, the disks and SSH, and stop before them.
 * systemd stops guard by itself at a shutdown, so that needs the order too.
 * Pacemaker's unit requires Corosync's, and restarts with it. It ends with 100
 * when it hears of its own fence after the host has rejoined. While it cannot
 * fence a lost peer it does not stop, and the guests' shutdown would wait for
 * half an hour. systemd waits twice for TimeoutStopSec. A new Pacemaker fails
 * until that one has ended, so RestartSec keeps it below the start limit. */
static const struct {
	const char *path, *text;
} units[] = {
	{ UNITS "xendeck-ha-guard.service",
	    "[Unit]\n"
	    "Description=xendeck guard, which only Pacemaker starts\n"
	    "After=network.target ssh.service xendomains.service\n"
	    "StartLimitIntervalSec=0\n"
	    "[Service]\n"
	    "Type=notify\n"
	    "User=root\n"
	    "ExecStart=/usr/bin/env xendeck ha-node guard\n"
	    "SyslogIdentifier=xendeck-guard\n"
	    "KillMode=process\n"
	    "WatchdogSec=120\n"
	    "TimeoutStartSec=240\n"
	    "TimeoutStopSec=60\n" },
	{ UNITS "xendeck-ha-watch.service",
	    "[Unit]\n"
	    "Description=xendeck alarms while no guard runs\n"
	    "After=network-online.target\n"
	    "[Service]\n"
	    "User=root\n"
	    "ExecStart=/usr/bin/env xendeck ha-node watch\n"
	    /* The rules of detour.sh. */
	    "ExecStopPost=-/bin/sh -c 'for family in -4 -6; do "
	    "while ip $$family rule del table 5405 2>/dev/null; do :; done; "
	    "done'\n"
	    "SyslogIdentifier=xendeck-watch\n"
	    "Restart=always\n"
	    "RestartSec=10\n"
	    "[Install]\n"
	    "WantedBy=multi-user.target\n" },
	{ UNITS "xendeck-ha-reserve.service",
	    "[Unit]\n"
	    "Description=xendeck disk space reserve for a failover\n"
	    "Before=corosync.service pacemaker.service\n"
	    "[Service]\n"
	    "ExecStart=/usr/bin/env xendeck ha-node reserve\n"
	    "SyslogIdentifier=xendeck-reserve\n"
	    "RuntimeDirectory=xendeck-reserve\n"
	    "Restart=always\n"
	    "RestartSec=5\n"
	    "[Install]\n"
	    "WantedBy=multi-user.target\n" },
	{ UNITS "corosync.service.d/xendeck-ha.conf",
	    "[Service]\n"
	    "Restart=on-failure\n" },
	{ UNITS "pacemaker.service.d/xendeck-ha.conf",
	    "[Unit]\n"
	    "After=ssh.service xen.service xendomains.service\n"
	    "After=drbd.service iscsid.service open-iscsi.service\n"
	    "After=multipathd.service openvswitch-switch.service\n"
	    "After=remote-fs.target\n"
	    "[Service]\n"
	    "TimeoutStopSec=60\n"
	    "RestartSec=6\n"
	    "RestartForceExitStatus=100\n" },
};

static int
put(struct taskrun *t, const char *path, const char *mode, const char *text,
    struct err *err)
{
	const char *answer =
	    servercall_with(&t->mem, HOSTEXEC_OF(t, t->args.host),
		TOOL_ARGV("ha_put", path, mode), text, strlen(text), err);

	return answer != NULL ? 0 : -1;
}

static int
put_agent(struct taskrun *t, const char *path, const char *script,
    struct err *err)
{
	return put(t, path, "755", taskrun_text(t, "#!/bin/sh\n%s", script),
	    err);
}

/* DRBD's script waits for each peer, by default for ever, and fails if there is
 * no resource yet. The unit must be active all the same, and stop after the
 * guests and before the network: only a clean disconnect spares the peer a
 * freeze. udev may still be checking a thin pool when it starts. For the limit
 * on discards, see drbd_limit_discards in host_drbd.sh. */
static int
put_drbd_unit(struct taskrun *t, struct err *err)
{
	return put(t, UNITS "drbd.service.d/xendeck-ha.conf", "644",
	    "[Unit]\n"
	    "After=network.target openvswitch-switch.service\n"
	    "After=lvm2-monitor.service blk-availability.service\n"
	    "Before=xendomains.service\n"
	    "[Service]\n"
	    "ExecStart=\n"
	    "ExecStart=-/bin/sh -c '[ -e /run/xendeck-drbd-runs ] || { "
	    "timeout 120 vgchange -aay; "
	    "for lv in /sys/block/dm-*; do "
	    "grep -qsx \".*-xdrbd.[0-9]*\" $$lv/dm/name && "
	    "echo 1073741824 >$$lv/queue/discard_max_bytes; done; "
	    "timeout 120 /lib/drbd/scripts/drbd start; }'\n",
	    err);
}

int
systemd_units_install_drbd(struct taskrun *t, struct err *err)
{
	if (put_drbd_unit(t, err) != 0 ||
	    put_agent(t, "/usr/local/sbin/xendeck-no-data", no_data_sh, err) !=
		0 ||
	    servercall(t, t->args.host, TOOL_ARGV("mirror_update"), err) ==
		NULL)
		return -1;
	return 0;
}

int
systemd_units_install_handler(struct taskrun *t, struct err *err)
{
	return put_agent(t, "/usr/local/sbin/xendeck-fence-peer", fence_peer_sh,
	    err);
}

int
systemd_units_install(struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < sizeof units / sizeof *units; i++)
		if (put(t, units[i].path, "644", units[i].text, err) != 0)
			return -1;
	if (systemd_units_install_drbd(t, err) != 0 ||
	    put_agent(t, "/usr/local/sbin/fence_plug", fence_plug_sh, err) !=
		0 ||
	    put_agent(t, "/usr/sbin/fence_xendeck", fence_xendeck_sh, err) != 0)
		return -1;
	return put_agent(t, "/usr/lib/ocf/resource.d/xendeck/guard",
	    ocf_guard_sh, err);
}
