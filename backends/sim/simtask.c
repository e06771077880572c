/* Storage steps at the level of their requests: only names and sizes are kept.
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
	STORED_DRAFT, /* of a backup */
	STORED_BACKUP
};
enum { DISK_KB = 8 << 20 };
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
	const char *name, *args;
	struct buf *out;
};

static const char *
arg(const struct simtask *t, const char *key)
{
	char value[TASK_VALUE];

	task_get(value, t->args, key);
	return simworld_text(t->w, value);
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
	char host[TASK_VALUE];

	for (const char *at = t->args;
	     (at = task_get(host, at, "list_host")) != NULL;)
		list_host(t, host);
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

static struct simstored *
volume_at(const struct simtask *t, const char *path)
{
	return find(t->w, STORED_VOLUME, t->cluster, path);
}

static int64_t
size_arg(const struct simtask *t)
{
	int64_t kb = strtoll(arg(t, "kb"), NULL, 10);

	return kb > 0 ? kb : DISK_KB;
}

static void
create(const struct simtask *t)
{
	add(t->w, STORED_VOLUME, t->cluster, arg(t, "path"), size_arg(t), "");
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

/* Without `to`, it is removed. */
static void
move(const struct simtask *t)
{
	const char *path = arg(t, "path"), *to = arg(t, "to");
	struct simstored *s = volume_at(t, path);

	if (s->kind == STORED_GONE)
		change_file(t->w, t->host, path, to);
	else if (*to != '\0')
		s->name = to;
	else
		s->kind = STORED_GONE;
	if (*to == '\0')
		buf_printf(t->out, "removed %s\n", path);
	else if (*arg(t, "new") != '\0')
		buf_printf(t->out, "created %s\n", to);
}

static void
resize(const struct simtask *t)
{
	volume_at(t, arg(t, "path"))->kb = size_arg(t);
}

static void
snapshot(const struct simtask *t)
{
	add(t->w, STORED_VOLUME, t->cluster, arg(t, "to"),
	    volume_at(t, arg(t, "path"))->kb, "");
}

static void
roll_back(const struct simtask *t)
{
	volume_at(t, arg(t, "snapshot"))->kind = STORED_GONE;
}

static void
clean(const struct simtask *t)
{
	char path[TASK_VALUE];

	for (const char *at = t->args;
	     (at = task_get(path, at, "test_disk")) != NULL;)
		volume_at(t, path)->kind = STORED_GONE;
}

/* The manifest grows in a record that is named by the task's token. */
static void
add_to_draft(const struct simtask *t, const char *lines, int64_t kb)
{
	struct simstored *s =
	    find(t->w, STORED_DRAFT, t->cluster, arg(t, "token"));
	char *text = x_asprintf("%s%s", s->text, lines);

	s->kind = STORED_DRAFT;
	s->text = simworld_text(t->w, text);
	s->kb += kb;
	x_free(text);
}

static void
open_backup(const struct simtask *t)
{
	const struct def *d =
	    defs_at_path(t->w->hosts[t->host].defs, arg(t, "def"));
	struct buf lines;

	buf_init(&lines, TASK_MAX);
	buf_puts(&lines, "\tformat\t1\n");
	for (const char *s = d != NULL ? d->text : ""; *s != '\0';
	     s += strspn(s, "\n")) {
		buf_printf(&lines, "\tdef\t%.*s\n", (int)strcspn(s, "\n"), s);
		s += strcspn(s, "\n");
	}
	add_to_draft(t, lines.p, 0);
	buf_free(&lines);
}

static void
store(const struct simtask *t)
{
	int64_t kb = volume_at(t, arg(t, "origin"))->kb;
	char *line = x_asprintf("\tdisk\t%s\t%" PRId64 "\t%s\n", arg(t, "vdev"),
	    kb * 1024, arg(t, "origin"));

	add_to_draft(t, line, kb);
	x_free(line);
}

static void
commit(const struct simtask *t)
{
	struct simstored *s =
	    find(t->w, STORED_DRAFT, t->cluster, arg(t, "token"));
	char id[32];

	snprintf(id, sizeof id, "second-%" PRId64,
	    (t->w->now - SIM_EPOCH) / 1000);
	s->kind = STORED_BACKUP;
	s->name = simworld_text(t->w, id);
	s->vm = arg(t, "vm");
	buf_printf(t->out, "backup %s of %s is stored\n", id, s->vm);
}

static void
add_template(const struct simtask *t)
{
	char text[2 * TASK_VALUE];

	snprintf(text, sizeof text, "%s\t%s", arg(t, "setup"), arg(t, "type"));
	add(t->w, STORED_TEMPLATE, 0, arg(t, "name"), 2 << 20, text);
}

static void
delete_template(const struct simtask *t)
{
	find(t->w, STORED_TEMPLATE, 0, arg(t, "name"))->kind = STORED_GONE;
}

/* All backups are of one day, so only --keep-last counts. */
static void
maintain(const struct simtask *t)
{
	const char *last = strchr(arg(t, "keep"), '=');
	long keep = last != NULL ? strtol(last + 1, NULL, 10) : 0;

	for (size_t i = t->w->nstored; i-- > 0;) {
		struct simstored *s = &t->w->stored[i];

		if (!is_meant(t, s))
			continue;
		if (strcmp(t->name, "verify") == 0)
			s->verified = "ok";
		else if (strcmp(t->name, "boot") == 0)
			s->tested = "ok";
		else if (keep-- <= 0)
			s->kind = STORED_GONE;
	}
}

/* The other steps only handle data, and a simulated step never fails. */
static const struct {
	const char *name;
	void (*run)(const struct simtask *t);
} steps[] = {
	{ "list", list },
	{ "create", create },
	{ "clone", create },
	{ "rename", move },
	{ "remove", move },
	{ "resize", resize },
	{ "snapshot", snapshot },
	{ "rollback", roll_back },
	{ "open", open_backup },
	{ "store", store },
	{ "commit", commit },
	{ "verify", maintain },
	{ "boot", maintain },
	{ "prune", maintain },
	{ "forget", maintain },
	{ "template_publish", add_template },
	{ "template_delete", delete_template },
	{ TASK_CLEAN, clean },
};

int
simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    struct buf *out)
{
	struct simtask t = { w, host, w->hosts[host].cluster, argv[0], NULL,
		out };
	struct buf args;

	if (strcmp(t.name, "extract") == 0 || strcmp(t.name, "key") == 0) {
		buf_puts(out, "simulated backups hold no data\n");
		return 1;
	}
	if (w->nstored == 0)
		stock(w);
	buf_init(&args, (size_t)2 * TASK_MAX);
	while (*++argv != NULL)
		buf_printf(&args, "%s\n", *argv);
	t.args = args.p;
	for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++)
		if (strcmp(steps[i].name, t.name) == 0)
			steps[i].run(&t);
	buf_free(&args);
	return 0;
}
