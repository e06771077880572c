/* Doctor's checks of this machine: the outside tools that features drive. The
 * Debian package recommends or suggests the same ones. */
#include "core/doctor/doctor.h"

#include "core/validate/conf_fence.h"

#define PYTHON    "/usr/lib/python3/dist-packages/"
#define APPLIANCE "/usr/lib/*/guestfs/supermin.d/"

struct need {
	const char *name, *package, *purpose;
	/* The configuration cannot work without it. */
	bool (*is_required)(const struct conf *conf);
	/* For what is no program in PATH. */
	const char *file;
	/* It counts only if this file exists, as it does on Debian. */
	const char *beside;
	bool only_if_required;
};

static bool
uses_curl(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nreactions; i++)
		if (conf->reactions[i].type == REACT_WEBHOOK ||
		    conf->reactions[i].smtp != NULL)
			return true;
	for (size_t i = 0; i < conf->nhosts; i++)
		if (conf_fence_count_plugs(&conf->hosts[i]) > 0)
			return true;
	return conf->heartbeat != NULL;
}

static bool
uses_sendmail(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nreactions; i++)
		if (conf->reactions[i].type == REACT_MAIL &&
		    conf->reactions[i].smtp == NULL)
			return true;
	return false;
}

static bool
has_backups(const struct conf *conf)
{
	return conf->nbackups > 0;
}

static bool
has_pings(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nchecks; i++)
		if (conf->checks[i].type == CHECK_PING &&
		    conf->checks[i].run_on == RUN_ON_GUARD)
			return true;
	return false;
}

static const struct need needs[] = {
	{ "ssh", "openssh-client", .purpose = "storage commands" },
	{ "borg", "borgbackup", "backups", .is_required = has_backups },
	{ "fusermount3", "fuse3", .purpose = "single files from backups" },
	{ "borg's FUSE module", "python3-pyfuse3", "single files from backups",
	    .file = PYTHON "*fuse*", .beside = PYTHON "borg" },
	{ "qemu-img", "qemu-utils", .purpose = "disk images that are not raw" },
	{ "debugfs", "e2fsprogs", .purpose = "new VMs and imports" },
	{ "fakeroot", "fakeroot", .purpose = "templates from archives" },
	{ "mmdebstrap", "mmdebstrap", .purpose = "template add --debootstrap" },
	{ "genisoimage", "genisoimage", .purpose = "cloud-init data" },
	{ "libguestfs's XFS support", "libguestfs-xfs", "guests with XFS",
	    .file = APPLIANCE "packages-xfs", .beside = APPLIANCE "packages" },
	{ "curl", "curl", "downloads, notifications and smart plugs",
	    .is_required = uses_curl },
	{ "ping", "iputils-ping", "ping checks", .is_required = has_pings },
	{ "check_tcp", "monitoring-plugins-basic", "plugin checks",
	    .file = "/usr/lib*/nagios/plugins/check_tcp" },
	{ "fence_ipmilan", "fence-agents", .purpose = "fencing through IPMI" },
	{ "sendmail", "default-mta", "alarms by mail",
	    .is_required = uses_sendmail, .only_if_required = true },
};

void
doctor_tools(struct doctor *d, bool (*exists)(const char *name))
{
	static const char fix[] = "On this machine, run `apt install %s`.";

	for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++) {
		const struct need *n = &needs[i];
		bool required =
		    n->is_required != NULL && n->is_required(model_conf(d->m));
		const struct fault fault = { TOPIC_TOOLS,
			required ? GRADE_PROBLEM : GRADE_HINT, fix };

		if ((n->only_if_required && !required) ||
		    (n->beside != NULL && !exists(n->beside)))
			continue;
		findings_check(&d->found,
		    !exists(n->file != NULL ? n->file : n->name), &fault,
		    n->package, "%s is missing, and is needed for %s.", n->name,
		    n->purpose);
	}
}

void
doctor_borg(struct doctor *d, const char *fault)
{
	const struct fault unfit = { TOPIC_TOOLS,
		has_backups(model_conf(d->m)) ? GRADE_PROBLEM : GRADE_HINT,
		"On this machine, run `apt install borgbackup`, and check that "
		"`borg --version` finds that one." };

	findings_check(&d->found, fault != NULL, &unfit, "borgbackup",
	    "Backups need borg 1.2 or a later 1.x, but %s.",
	    fault != NULL ? fault : "");
}

void
doctor_libguestfs(struct doctor *d, const char *missing)
{
	static const struct fault absent = { TOPIC_LIBGUESTFS, GRADE_HINT,
		"On this machine, run `apt install libguestfs0 libguestfs-xfs "
		"linux-image-amd64`, then `libguestfs-test-tool`." };

	findings_check(&d->found, missing != NULL, &absent, "",
	    "Guests with LVM, XFS, Btrfs or a separate /boot cannot be "
	    "adapted: %s.",
	    missing != NULL ? missing : "");
}
