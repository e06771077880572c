/* Where a VM can go: every other host of its cluster is judged, and those that
 * can take it are put in an order that an operator would choose: where it
 * belongs first, then apart from its like, then where most memory stays free. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/words.h"
#include "core/model/defdiff.h"
#include "core/xen/defs.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/actions/migrate_priv.h"
#include "core/actions/placement.h"
#include "core/protect/fallback.h"

#define HOME_SCORE (INT64_C(1) << 52)
#define LIKE_SCORE (INT64_C(1) << 40)
#define GROUP_SCORE (INT64_C(1) << 54)
#define KEPT_SCORE (INT64_C(1) << 56) /* comes last, whatever else speaks for it */

/* --- What belongs to a passage ---------------------------------------------- */

struct passage
passage_of(const struct action *a, const struct model *m, uint32_t to)
{
	struct passage p = { .a = a, .m = m, .vm = model_vm(m, a->vm),
		.live = a->kind == ACTION_MIGRATE };

	if (p.vm == NULL)
		return p;
	p.copy = vm_main(p.vm);
	p.from = model_host(m, a->later && a->host != MODEL_NONE ? a->host :
	    p.copy != NULL ? p.copy->host : p.vm->host);
	if (fallback_own_host(m, p.vm) != MODEL_NONE)
		p.from = model_host(m, fallback_own_host(m, p.vm));
	p.starts = !p.live && (p.copy != NULL || migrate_starts_stopped(a, m));
	p.to = to != MODEL_NONE ? model_host(m, to) : NULL;
	p.moves_disks = passage_moves_disks(&p);
	p.carried = (p.live || p.moves_disks) && (a->carried ||
	    model_conf(m)->clusters[p.vm->cluster].migration ==
	    MIGRATION_BY_CONSOLE);
	return p;
}

const char *
passage_address(const struct passage *p)
{
	return conf_migration_address(&model_conf(p->m)->hosts[p->to->id]);
}

const char *
passage_login(char out[PASSAGE_LOGIN], const struct passage *p)
{
	const char *options =
	    model_conf(p->m)->clusters[p->vm->cluster].migration_ssh;

	snprintf(out, PASSAGE_LOGIN, "%s%s%s", options != NULL ? options : "",
	    options != NULL ? " " : "", passage_address(p));
	return out;
}

const struct obs_dom *
passage_devices(const struct passage *p)
{
	return p->copy != NULL && p->vm->detail.domid == p->copy->domid ?
	    &p->vm->detail : NULL;
}

const struct def *
migrate_def_on(const struct passage *p, uint32_t host)
{
	const struct defs *d = model_defs(p->m, host);

	return d != NULL ? defs_find(d, &p->vm->uuid, p->vm->name) : NULL;
}

const struct def *
migrate_def_known(const struct passage *p)
{
	const struct def *d = migrate_def_on(p, p->from->id);

	for (uint32_t i = 0; d == NULL && i < model_nhosts(p->m); i++) {
		if (model_host(p->m, i)->cluster == p->vm->cluster)
			d = migrate_def_on(p, i);
		if (d != NULL && def_is_another(d, p->vm))
			d = NULL;
	}
	return d;
}

char *
migrate_def_path(const struct passage *p)
{
	const struct def *known = migrate_def_known(p);

	return known == NULL ? NULL : conf_definition_path(model_conf(p->m),
	    p->to->id, known->path);
}

const struct def *
migrate_def_taken(const struct passage *p)
{
	char *path = migrate_def_path(p);
	const struct def *d = path == NULL ? NULL :
	    defs_at_path(model_defs(p->m, p->to->id), path);

	x_free(path);
	return d;
}

char *
migrate_def_there(const struct passage *p)
{
	const struct def *there = migrate_def_on(p, p->to->id);

	return there != NULL ? x_strdup(there->path) : migrate_def_path(p);
}

bool
migrate_volume(char *out, size_t size, const char *path)
{
	/* Directories of /dev that are no volume group. */
	static const char *const others[] = { "block", "cciss", "char", "disk",
		"drbd", "mapper", "md", "rbd", "shm", "zvol" };
	char canonical[DISK_PATH_MAX];
	const char *slash;

	diskspec_canonical(canonical, path);
	path = canonical;
	if (strncmp(path, "/dev/", 5) != 0)
		return false;
	path += 5;
	slash = strchr(path, '/');
	if (slash == NULL || slash == path || slash[1] == '\0' ||
	    strchr(slash + 1, '/') != NULL || strlen(path) >= size)
		return false;
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		if (strlen(others[i]) == (size_t)(slash - path) &&
		    strncmp(path, others[i], (size_t)(slash - path)) == 0)
			return false;
	snprintf(out, size, "%s", path);
	return true;
}

struct migrate_reason *
migrate_say(struct migrate_target *t, enum migrate_weight weight,
    const char *code, const char *fmt, ...)
{
	char text[512];
	size_t i;
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	t->v = x_grow(t->v, t->n, &t->cap, sizeof *t->v);
	for (i = t->n; i > 0 && t->v[i - 1].weight > weight; i--)
		t->v[i] = t->v[i - 1];
	t->v[i] = (struct migrate_reason){ weight, code, .text = x_strdup(text) };
	t->n++;
	if (weight == MIGRATE_BLOCKS)
		t->can = false;
	if (weight <= MIGRATE_UNASKED)
		t->sure = false;
	return &t->v[i];
}

void
migrate_say_unasked(struct migrate_target *t, const struct passage *p,
    const struct host *h, const char *code, const char *fmt, ...)
{
	bool slow = probes_timed_out(p->a->probes, h->id);
	char what[600];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(what, sizeof what, fmt, ap);
	va_end(ap);
	t->slow |= slow;
	if (slow)
		migrate_say(t, MIGRATE_UNASKED, code,
		    "%s is slow: timed out checking %s.", h->name, what);
	else
		migrate_say(t, MIGRATE_UNASKED, code, "%s has not reported %s.",
		    h->name, what);
}

/* --- The order --------------------------------------------------------------- */

/* What names have in common: "web" of web1 and web-02. */
static size_t
stem(const char *name)
{
	size_t n = strlen(name);

	while (n > 0 && ((name[n - 1] >= '0' && name[n - 1] <= '9') ||
	    name[n - 1] == '-' || name[n - 1] == '_'))
		n--;
	return n;
}

static unsigned
count_alike(const struct passage *p)
{
	size_t n = stem(p->vm->name);
	unsigned count = 0;

	for (size_t i = 0; n > 0 && i < model_nvms(p->m); i++) {
		const struct vm *vm = model_vm_at(p->m, i);

		count += (unsigned)(vm != p->vm && vm->ncopies > 0 &&
		    vm->host == p->to->id && stem(vm->name) == n &&
		    strncmp(vm->name, p->vm->name, n) == 0);
	}
	return count;
}

/* score holds already how many MiB would stay free. */
static void
praise(struct migrate_target *t, const struct passage *p)
{
	bool home = p->vm->home == p->to->id, kept = host_kept_empty(p->to);
	unsigned alike = count_alike(p);
	char size[UNITS_TEXT], text[400];
	int n;

	t->discouraged = placement_discourages(text, sizeof text, p->m, p->vm,
	    p->to->id, p->a->before);
	if (t->discouraged)
		migrate_say(t, MIGRATE_WARNS, "rule", "%s", text);
	n = snprintf(text, sizeof text, "%s%s", kept ? "in maintenance; " : "",
	    t->unruly ? "a rule forbids it; " :
	    t->discouraged ? "breaks a rule; " : "");
	if (home)
		n += snprintf(text + n, sizeof text - (size_t)n, "its home; ");
	n += snprintf(text + n, sizeof text - (size_t)n, "%s free afterwards",
	    units_memory(size, t->score * 1024));
	if (alike > 0)
		snprintf(text + n, sizeof text - (size_t)n, "; already runs %u "
		    "%.*s VM%s", alike, (int)stem(p->vm->name), p->vm->name,
		    words_plural(alike));
	t->merit = x_strdup(text);
	t->score += (home ? HOME_SCORE : 0) - alike * LIKE_SCORE -
	    (t->discouraged ? GROUP_SCORE : 0) -
	    (kept || t->unruly ? KEPT_SCORE : 0);
}

static int
target_cmp(const void *x, const void *y)
{
	const struct migrate_target *a = x, *b = y;

	if (a->can != b->can)
		return a->can ? -1 : 1;
	if (a->can && a->score != b->score)
		return a->score > b->score ? -1 : 1;
	return a->host < b->host ? -1 : a->host > b->host;
}

static void
judge_targets(struct migrate_targets *t, const struct action *a,
    const struct model *m, uint32_t only)
{
	struct passage p = passage_of(a, m, MODEL_NONE);

	*t = (struct migrate_targets){ .here = { .host = MODEL_NONE,
		.can = true, .sure = true } };
	if (p.vm == NULL) {
		migrate_say(&t->here, MIGRATE_BLOCKS, "gone",
		    "That VM no longer exists.");
		return;
	}
	t->here.host = p.from->id;
	migrate_judge_here(&t->here, &p);
	t->v = x_calloc(only == MODEL_NONE ? model_nhosts(m) : 1, sizeof *t->v);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct migrate_target *v = &t->v[t->n];

		if (only != MODEL_NONE && i != only)
			continue;
		if (model_host(m, i)->cluster != p.vm->cluster || i == p.from->id)
			continue;
		p = passage_of(a, m, i);
		*v = (struct migrate_target){ .host = i, .can = true,
			.sure = true };
		t->n++;
		if (p.copy == NULL && !t->here.can)
			continue;
		migrate_judge_there(v, &p);
		if (v->can && only == MODEL_NONE)
			praise(v, &p);
	}
	qsort(t->v, t->n, sizeof *t->v, target_cmp);
}

void
migrate_targets(struct migrate_targets *t, const struct action *a,
    const struct model *m)
{
	judge_targets(t, a, m, MODEL_NONE);
}

void
migrate_targets_named(struct migrate_targets *t, const struct action *a,
    const struct model *m)
{
	judge_targets(t, a, m, a->to);
}

static void
free_target(struct migrate_target *t)
{
	for (size_t i = 0; i < t->n; i++)
		x_free(t->v[i].text);
	x_free(t->v);
	x_free(t->merit);
}

void
migrate_targets_free(struct migrate_targets *t)
{
	free_target(&t->here);
	for (size_t i = 0; i < t->n; i++)
		free_target(&t->v[i]);
	x_free(t->v);
	*t = (struct migrate_targets){ 0 };
}

/* --- What wants to be asked --------------------------------------------------- */

int
migrate_questions(struct buf *out, const struct action *a, uint32_t to,
    uint32_t host, const struct model *m, struct err *err)
{
	struct passage p = passage_of(a, m, to);
	char login[PASSAGE_LOGIN], policy[PASSAGE_POLICY];

	if (p.copy == NULL || p.to == NULL ||
	    (host != p.from->id && host != to))
		return 0;
	if (migrate_ask_devices(out, &p, host == to, err) != 0)
		return -1;
	if (!p.live && !p.moves_disks)
		return 0;
	if (p.live && (probe_line(out, PROBE_CPU, "-", err) != 0 ||
	    probe_line(out, PROBE_POLICY,
	    passage_policy(policy, &p, host == to), err) != 0))
		return -1;
	return host == to || p.carried ? 0 : probe_line(out, PROBE_SSH,
	    passage_login(login, &p), err);
}
