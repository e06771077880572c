/* Storage tasks at the level of their requests: only names and sizes are kept.
 */
#include "backends/sim/simtask.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simdef.h"
#include "core/base/mem.h"
#include "core/commands/task.h"

enum stored_kind {
	STORED_GONE,
	STORED_VOLUME,
	STORED_FILE,
	STORED_TEMPLATE,
	STORED_BACKUP
};
enum { DISK_KB = 8 << 20, FIELDS = 6 };
#define POOL_KB (INT64_C(4) << 30)

struct simstored {
	enum stored_kind kind;
	uint32_t where;   /* the cluster; of a file the host */
	const char *name; /* path, template, or backup's id */
	int64_t kb;
	const char *text; /* a file's; a template's settings; a manifest */
	const char *vm, *verified, *tested;
};

struct simtask {
	struct simworld *w;
	uint32_t host, cluster;
	const char *args;
	struct buf *out;
};

static const char *
arg(const struct simtask *t, const char *key)
{
	char value[TASK_VALUE];

	task_get(value, t->args, key);
	return simworld_text(t->w, value);
}

/* Splits the next item into f; false after the last. */
static bool
next_item(const struct simtask *t, const char **at, const char *f[FIELDS])
{
	char item[TASK_VALUE], *rest = NULL;

	*at = task_get(item, *at, "item");
	for (size_t i = 0; i < FIELDS; i++) {
		const char *field = strtok_r(i == 0 ? item : NULL, "\t", &rest);

		f[i] = field != NULL ? simworld_text(t->w, field) : "";
	}
	return *at != NULL;
}

static struct simstored *
add(struct simworld *w, enum stored_kind kind, uint32_t where, const char *name,
    int64_t kb, const char *text)
{
	w->stored =
	    x_grow(w->stored, w->nstored, &w->stored_cap, sizeof *w->stored);
	w->stored[w->nstored] =
	    (struct simstored){ kind, where, simworld_text(w, name), kb,
		    simworld_text(w, text), "", "", "" };
	return &w->stored[w->nstored++];
}

/* What is not there is a record that nobody lists. */
static struct simstored *
find(struct simworld *w, enum stored_kind kind, uint32_t where,
    const char *name)
{
	for (struct simstored *s = w->stored; s < w->stored + w->nstored; s++)
		if (s->kind == kind && s->where == where &&
		    strcmp(s->name, name) == 0)
			return s;
	return add(w, STORED_GONE, where, name, 0, "");
}

static void
stock(struct simworld *w)
{
	add(w, STORED_TEMPLATE, 0, "debian12", 2 << 20, "cloud-init\tpvh");
	for (const struct simvm *v = w->vms; v < w->vms + w->nvms; v++)
		for (size_t i = 0; i < v->ndisks; i++)
			add(w, STORED_VOLUME, w->hosts[v->home].cluster,
			    v->disks[i].target, DISK_KB, "");
}

static void
list_host(const struct simtask *t, const char *name)
{
	uint32_t host = simworld_host(t->w, name);
	int64_t free_kb = POOL_KB;

	if (host == SIM_NONE)
		return;
	for (const struct simstored *s = t->w->stored;
	     s < t->w->stored + t->w->nstored; s++)
		if ((s->kind == STORED_VOLUME &&
			s->where == t->w->hosts[host].cluster) ||
		    (s->kind == STORED_FILE && s->where == host)) {
			buf_printf(t->out, "%s\tvolume\t%s\t%" PRId64 "\n",
			    name, s->name, s->kb);
			free_kb -= s->kb;
		}
	buf_printf(t->out,
	    "%s\tpool\tlvm\tvgs\t%" PRId64 "\t%" PRId64
	    "\tsim%u\tsanlock\n%s\tlisted\n",
	    name, POOL_KB, free_kb, t->w->hosts[host].cluster, name);
}

static bool
is_meant(const struct simtask *t, const struct simstored *s)
{
	const char *id = arg(t, "backup");

	return s->kind == STORED_BACKUP && strcmp(s->vm, arg(t, "vm")) == 0 &&
	    (*id == '\0' || strcmp(id, s->name) == 0);
}

static void
list(const struct simtask *t)
{
	const struct conf_cluster *clusters = t->w->conf->clusters;
	const struct simstored *chosen = NULL;
	const char *f[FIELDS];

	for (const char *at = t->args; next_item(t, &at, f);)
		list_host(t, f[0]);
	for (const struct simstored *s = t->w->stored;
	     s < t->w->stored + t->w->nstored; s++) {
		if (s->kind == STORED_TEMPLATE)
			buf_printf(t->out, "\ttemplate\t%s\t%" PRId64 "\t%s\n",
			    s->name, s->kb, s->text);
		if (s->kind != STORED_BACKUP)
			continue;
		buf_printf(t->out,
		    "\tbackup\t%s\t%s\t%s\t%" PRId64 "\tcrash\t%s\t%s\n",
		    clusters[s->where].name, s->vm, s->name, s->kb, s->verified,
		    s->tested);
		chosen = is_meant(t, s) ? s : chosen;
	}
	if (chosen != NULL)
		buf_printf(t->out, "\tchosen\t%s\t%s\t%s\n%s",
		    clusters[chosen->where].name, chosen->vm, chosen->name,
		    chosen->text);
	buf_puts(t->out, "\tlisted\n");
}

static void
provision(const struct simtask *t)
{
	const char *f[FIELDS];

	for (const char *at = t->args; next_item(t, &at, f);) {
		int64_t kb = strtoll(f[1], NULL, 10);

		find(t->w, STORED_VOLUME, t->cluster, f[0])->name = f[5];
		add(t->w, STORED_VOLUME, t->cluster, f[0],
		    kb > 0 ? kb : DISK_KB, "");
	}
}

/* A definition is set aside, recovered or removed. */
static void
change_file(struct simworld *w, uint32_t host, const char *path,
    const char *new)
{
	const struct def *d = defs_at_path(w->hosts[host].defs, path);
	struct simstored *s = find(w, STORED_FILE, host, path);

	s->kind = STORED_GONE;
	if (d != NULL) {
		add(w, STORED_FILE, host, new, 0, d->text);
		simdef_write(w, host, path, "", 0);
	} else if (*new != '\0') {
		simdef_write(w, host, new, s->text, strlen(s->text));
	}
}

static void
change(const struct simtask *t)
{
	const char *f[FIELDS];

	for (const char *at = t->args; next_item(t, &at, f);) {
		struct simstored *s = find(t->w, STORED_VOLUME, t->cluster,
		    strcmp(f[1], "rollback") == 0 ? f[3] : f[2]);

		if (strncmp(f[2], "/dev/", 5) != 0 &&
		    simworld_host(t->w, f[0]) != SIM_NONE)
			change_file(t->w, simworld_host(t->w, f[0]), f[2],
			    f[3]);
		else if (strcmp(f[1], "rename") == 0)
			s->name = f[3];
		else if (strcmp(f[1], "snapshot") == 0)
			add(t->w, STORED_VOLUME, t->cluster, f[3], s->kb, "");
		else if (strcmp(f[1], "grow") == 0 ||
		    strcmp(f[1], "shrink") == 0)
			s->kb = strtoll(f[3], NULL, 10);
		else
			s->kind = STORED_GONE;
	}
}

static void
back_up(const struct simtask *t)
{
	const struct def *d =
	    defs_at_path(t->w->hosts[t->host].defs, arg(t, "def"));
	const char *f[FIELDS];
	struct buf manifest;
	int64_t total = 0;
	char id[32];

	buf_init(&manifest, TASK_MAX);
	buf_puts(&manifest, "\tformat\t1\n");
	for (const char *s = d != NULL ? d->text : ""; *s != '\0';
	     s += strspn(s, "\n")) {
		buf_printf(&manifest, "\tdef\t%.*s\n", (int)strcspn(s, "\n"),
		    s);
		s += strcspn(s, "\n");
	}
	for (const char *at = t->args; next_item(t, &at, f);) {
		int64_t kb = find(t->w, STORED_VOLUME, t->cluster, f[1])->kb;

		buf_printf(&manifest, "\tdisk\t%s\t%" PRId64 "\t%s\n", f[0],
		    kb * 1024, f[1]);
		total += kb;
	}
	snprintf(id, sizeof id, "second-%" PRId64,
	    (t->w->now - SIM_EPOCH) / 1000);
	add(t->w, STORED_BACKUP, t->cluster, id, total, manifest.p)->vm =
	    arg(t, "vm");
	buf_free(&manifest);
}

/* All backups are of one day, so only --keep-last counts. */
static void
maintain(const struct simtask *t, const char *name)
{
	const char *last = strchr(arg(t, "keep"), '=');
	long keep = last != NULL ? strtol(last + 1, NULL, 10) : 0;

	for (size_t i = t->w->nstored; i-- > 0;) {
		struct simstored *s = &t->w->stored[i];

		if (!is_meant(t, s))
			continue;
		if (strcmp(name, "verify") == 0)
			s->verified = "ok";
		else if (strcmp(name, "test") == 0)
			s->tested = "ok";
		else if (keep-- <= 0)
			s->kind = STORED_GONE;
	}
}

int
simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    struct buf *out)
{
	struct simtask t = { w, host, w->hosts[host].cluster, NULL, out };
	const char *name = argv[0];
	char text[2 * TASK_VALUE];
	struct buf args;

	if (strcmp(name, "extract") == 0 || strcmp(name, "key") == 0) {
		buf_puts(out, "simulated backups hold no data\n");
		return 1;
	}
	if (w->nstored == 0)
		stock(w);
	buf_init(&args, (size_t)2 * TASK_MAX);
	while (*++argv != NULL)
		buf_printf(&args, "%s\n", *argv);
	t.args = args.p;
	snprintf(text, sizeof text, "%s\t%s", arg(&t, "setup"),
	    arg(&t, "type"));
	if (strcmp(name, "list") == 0)
		list(&t);
	else if (strcmp(name, "provision") == 0)
		provision(&t);
	else if (strcmp(name, "change") == 0)
		change(&t);
	else if (strcmp(name, "backup") == 0)
		back_up(&t);
	else if (strcmp(name, "template_add") == 0)
		add(w, STORED_TEMPLATE, 0, arg(&t, "name"), 2 << 20, text);
	else if (strcmp(name, "template_delete") == 0)
		find(w, STORED_TEMPLATE, 0, arg(&t, "name"))->kind =
		    STORED_GONE;
	else
		maintain(&t, name);
	buf_puts(out, "done\n");
	buf_free(&args);
	return 0;
}
