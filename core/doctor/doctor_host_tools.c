/* Doctor's check of the programs that storage commands run on a host. Every
 * Debian host has them. Those of busybox, as on Alpine, lack needed options. */
#include "core/doctor/doctor_host_tools.h"

#include "core/base/mem.h"

/* One program stands for its package. */
static const struct {
	const char *name, *package;
} tools[] = {
	{ "dd", "coreutils" },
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
}
