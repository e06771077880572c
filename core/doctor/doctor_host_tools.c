/* Doctor's check of the programs that storage commands run on a host. Every
 * Debian host has them. Those of busybox, as on Alpine, lack needed options.
 * It also compares the versions of xendeck's own programs there. */
#include "core/doctor/doctor_host_tools.h"

#include "core/base/mem.h"
#include "core/base/version.h"

/* One program stands for its package. */
static const struct {
	const char *name, *package;
} tools[] = {
	{ "dd", "coreutils" },
	{ "gnudd", "gnu-coreutils" }, /* needed only beside a faulty dd */
	{ "find", "findutils" },
	{ "flock", "util-linux" },
	{ "awk", "gawk" },
	{ "perl", "perl" },
};

enum { TOOLS = sizeof tools / sizeof *tools, LIST_MAX = 4096 };

void
doctor_host_tools_ask(struct buf *lines)
{
	for (size_t i = 0; i < TOOLS; i++)
		probe_line(lines, PROBE_TOOL, tools[i].name, NULL);
	probe_line(lines, PROBE_TOOL, "xendeck", NULL);
	probe_line(lines, PROBE_TOOL, "xendeck-agent", NULL);
}

/* Whether guard would run storage commands in that cluster. */
static bool
has_storage_rules(const struct model *m, uint32_t cluster)
{
	const struct conf *conf = model_conf(m);

	FOR_EACH_VM (vm, m)
		if (vm->cluster == cluster &&
		    (conf_find_backup(conf, cluster, vm->name) != NULL ||
			conf_find_replica(conf, cluster, vm->name) != NULL))
			return true;
	return false;
}

static void
report(struct doctor *d, const struct host *h, const char *faults,
    const char *packages)
{
	char *fix = x_asprintf("On %%s, install these packages:%s", packages);
	const struct fault fault = { TOPIC_TOOLS,
		has_storage_rules(d->m, h->cluster) ? GRADE_PROBLEM :
						      GRADE_HINT,
		fix };

	findings_check(&d->found, true, &fault, h->name,
	    "Backups, replicas and new disks need other tools on %s: %s.",
	    h->name, faults);
	x_free(fix);
}

static void
check_version(struct doctor *d, const struct host *h, const char *program,
    enum topic topic)
{
	const struct fault differs = { topic, GRADE_HINT,
		"Install the newer version on all machines; see upgrade.md." };
	const struct probe_answer *a =
	    probes_find(d->probes, h->id, PROBE_TOOL, program);
	char version[VERSION_TEXT];

	if (a != NULL && version_differs(version, a->text))
		findings_check(&d->found, true, &differs, h->name,
		    "%s has %s %s, but this is xendeck " XENDECK_VERSION ".",
		    h->name, program, version);
}

/* The check of sudo reports a host that has not answered. */
void
doctor_host_tools(struct doctor *d, const struct host *h)
{
	struct buf faults, packages;

	buf_init(&faults, LIST_MAX);
	buf_init(&packages, LIST_MAX);
	for (size_t i = 0; i < TOOLS; i++) {
		const struct probe_answer *a =
		    probes_find(d->probes, h->id, PROBE_TOOL, tools[i].name);

		if (a == NULL || a->said != PROBE_NO)
			continue;
		buf_printf(&faults, "%s%s %s", faults.len > 0 ? ", " : "",
		    tools[i].name, a->text);
		buf_printf(&packages, " %s", tools[i].package);
	}
	if (faults.len > 0)
		report(d, h, faults.p, packages.p);
	buf_free(&packages);
	buf_free(&faults);
	check_version(d, h, "xendeck", TOPIC_TOOLS);
	check_version(d, h, "xendeck-agent", TOPIC_AGENT);
}
