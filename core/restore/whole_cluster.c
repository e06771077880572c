/* Plans the restore of a whole cluster from its backups. A VM that exists is
 * skipped, so the same command continues after an interruption. Each host
 * restores one VM at a time, the most important first. */
#include "core/restore/whole_cluster.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/jobs/ledger.h"
#include "core/model/backupname.h"
#include "core/model/lost.h"
#include "core/pools/vmdisk.h"
#include "core/protect/remedy.h"
#include "core/restore/restore.h"
#include "core/restore/saved_rule.h"
#include "core/restore/wayback.h"
#include "core/safety/controller_risk.h"
#include "core/storage/storenews.h"
#include "core/xen/defread.h"

enum { USUAL_PRIORITY = 5 };

struct candidate {
	const struct manifest *x;
	struct uuid uuid;
	long priority;
};

struct builder {
	const struct rebuild *r;
	const struct model *m;
	struct plan *plan;
	struct plan
	    draft;      /* starts the VMs in any case, to count their memory */
	uint32_t *last; /* by host: the step that ends its last VM; or 0 */
	struct nameindex by_uuid; /* the candidates */
};

/* A new machine has no rules, but each backup has its own. */
static struct candidate
candidate_of(const struct manifest *x, const struct conf *conf)
{
	static const char key[] = "; priority = ";
	const struct conf_vm *rule = conf_find_vm(conf, x->cluster, x->vm);
	const char *saved = strstr(x->rules, key);
	struct candidate c = { x, .priority = USUAL_PRIORITY };
	struct arena a = { NULL };
	struct def d;

	def_read(&d, &a, x->definition, strlen(x->definition));
	c.uuid = d.uuid;
	if (rule != NULL && rule->priority != USUAL_PRIORITY)
		c.priority = rule->priority;
	else if (saved != NULL)
		c.priority = strtol(saved + strlen(key), NULL, 10);
	else if (d.priority != 0)
		c.priority = d.priority;
	arena_free(&a);
	return c;
}

static int
by_importance(const void *p, const void *q)
{
	const struct candidate *a = p, *b = q;

	if (a->priority != b->priority)
		return a->priority < b->priority ? -1 : 1;
	return (a->x > b->x) - (a->x < b->x);
}

/* A VM that was renamed by hand, or moved to another cluster, has two. */
static bool
has_newer_twin(const struct builder *b, const struct candidate *c,
    const struct candidate *v)
{
	struct nameindex_ids twins;
	char uuid[UUID_STR];

	uuid_format(uuid, &c->uuid);
	twins = nameindex_find(&b->by_uuid, uuid);
	for (size_t i = 0; !uuid_is_nil(&c->uuid) && i < twins.n; i++)
		if (strcmp(v[twins.v[i]].x->id, c->x->id) > 0)
			return true;
	return false;
}

/* The VM that has its UUID or its name; or NULL. */
static const struct vm *
existing(const struct candidate *c, const struct model *m)
{
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++) {
		const struct vm *vm = model_find_vm(m, i, &c->uuid, "");

		if (vm != NULL && (vm->defined || vm->ncopies > 0))
			return vm;
	}
	return vmdisk_existing(m, c->x->cluster, c->x->vm);
}

static bool
is_excluded(const struct rebuild *r, const char *name)
{
	for (size_t i = 0; i < r->nwithout; i++)
		if (fnmatch(r->without[i], name, 0) == 0)
			return true;
	return false;
}

/* Any store's notice counts, as --store may name one by its location. */
static bool
was_undeleted(const struct manifest *x, const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	char key[NOTICE_KEY];

	for (size_t i = 0; i < all.n; i++) {
		const struct notice *n =
		    notice_find(m, NOTICE_DELETED, x->cluster,
			backupname_deletion(key, all.v[i], x->repository));

		if (n != NULL && strcmp(n->text, BACKUPNAME_UNDELETED) == 0)
			return true;
	}
	return false;
}

/* The store may have missed a deletion, or its end. */
static bool
was_deleted(const struct manifest *x, const struct model *m)
{
	if (was_undeleted(x, m) || lost_find(m, x->cluster, x->vm) != NULL)
		return false;
	return storenews_is_deleted(x, m) ||
	    lost_was_deleted(m, x->cluster, x->vm, backup_id_ms(x->id));
}

/* Why it is not to be restored; or NULL. */
static const char *
excuse_of(const struct builder *b, const struct candidate *c,
    const struct candidate *v)
{
	const struct vm *vm = existing(c, b->m);

	if (is_excluded(b->r, c->x->vm))
		return "--without names it";
	if (vm != NULL && !model_vm_stale(b->m, vm) && !lost_is(b->m, vm))
		return vm->ncopies == 0 && !c->x->was_off ?
		    "it exists, but is stopped; see xendeck start" :
		    "it exists";
	if (was_deleted(c->x, b->m))
		return former_next(b->m, c->x->cluster, c->x->vm, NULL) !=
			NULL ?
		    "it was deleted; see xendeck undelete" :
		    "it was deleted";
	if (has_newer_twin(b, c, v))
		return "a newer backup has its UUID";
	return NULL;
}

/* -1 unless a backup is the VM's newest point. */
static int
check_point(const struct manifest *x, const struct model *m, struct err *err)
{
	struct timeline_choice c;
	struct timeline t;
	int rc;

	timeline_read(&t, m, x->cluster, x->vm);
	rc = wayback_newest(&c, &t, false, m, err);
	if (rc == 0 && c.point != NULL && c.point->aside != NULL)
		rc = err_set(err, ERR_REFUSED,
		    "its disks are set aside as %s, and are newer than its "
		    "backup. Skip it with --without, or run: xendeck backup "
		    "restore %s",
		    c.point->name, x->vm);
	timeline_free(&t);
	return rc;
}

/* -1 if the operator has to decide. */
static int
check(const struct candidate *c, const struct model *m, struct err *err)
{
	const struct vm *vm = existing(c, m);
	const struct vm *lost = lost_find(m, c->x->cluster, c->x->vm);

	if (vm != NULL && !lost_is(m, vm))
		return remedy_refuse(err,
		    remedy_for_unproven(m, model_host(m, vm->host)), m,
		    "%s has it, and is unreachable; if it is down,",
		    model_host(m, vm->host)->name);
	if (strstr(c->x->vm, "..") != NULL)
		return err_set(err, ERR_REFUSED,
		    "another VM has its name. Skip it with --without, or run: "
		    "xendeck backup restore %s --as NAME",
		    c->x->vm);
	if (restore_check_newest(c->x, m, err) != 0 ||
	    check_point(c->x, m, err) != 0)
		return -1;
	if (storenews_is_deleted(c->x, m) ||
	    (lost != NULL && !uuid_is_nil(&lost->uuid) &&
		!uuid_is_nil(&c->uuid) && uuid_cmp(&lost->uuid, &c->uuid) != 0))
		return err_set(err, ERR_REFUSED,
		    "its backup may be of a deleted VM of that name. Skip it "
		    "with --without, or run: xendeck backup restore %s",
		    c->x->vm);
	return 0;
}

/* Takes the text over. */
static void
tell(const struct builder *b, char *text, bool lost)
{
	b->r->tell(b->r->arg, text, lost);
	x_free(text);
}

/* Returns the warning, to be freed, if that backup may hold a surge; else NULL.
 */
static char *
surge_warning(const struct builder *b, const struct manifest *x)
{
	const struct timeline_point *p, *held;
	char *warning = NULL;
	struct timeline t;

	timeline_read(&t, b->m, x->cluster, x->vm);
	if ((p = timeline_named(&t, x->id)) != NULL &&
	    (held = wayback_before_surge(&t, p)) != NULL)
		warning = x_asprintf(
		    "Warning: that backup of %s may hold a surge of "
		    "changes, as from ransomware%s. For the last one "
		    "before that, run: xendeck rewind %s --to %s",
		    x->vm, b->r->how.start ? ", so it is not started" : "",
		    x->vm, held->name);
	timeline_free(&t);
	return warning;
}

/* Returns its host; or MODEL_NONE and why, and the plan is as it was. */
static uint32_t
add_to(struct plan *p, const struct builder *b, const struct manifest *x,
    uint32_t host, bool start, struct err *err)
{
	struct newvm n = { .name = x->vm,
		.cluster = x->cluster,
		.host = host,
		.pool_name = b->r->pool,
		.seed = p->seed + p->n };
	size_t before = p->n;
	struct revive how = b->r->how;
	struct err obstacle;
	int rc;

	how.start = start;
	rc = restore_new(p, &n, x, &how, &obstacle, b->m, err);
	if (rc == 0 && obstacle.msg[0] != '\0')
		rc = err_set(err, obstacle.kind, "%s", obstacle.msg);
	if (rc == 0 && p == b->plan && n.told.len > 0)
		tell(b, x_strdup(n.told.p), false);
	if (rc != 0)
		plan_cut(p, before);
	newvm_free(&n);
	return rc == 0 ? n.host : MODEL_NONE;
}

/* The planner does not count the space of the VMs before it. */
static uint32_t
place(struct builder *b, const struct manifest *x, bool start, struct err *err)
{
	uint32_t host = add_to(&b->draft, b, x, b->r->host, start, err);
	struct err other;

	for (uint32_t i = 0; host == MODEL_NONE && b->r->host == MODEL_NONE &&
	     i < model_nhosts(b->m);
	     i++)
		if (model_host(b->m, i)->cluster == x->cluster &&
		    !host_kept_empty(model_host(b->m, i)))
			host = add_to(&b->draft, b, x, i, start, &other);
	return host;
}

static int
add_vm(struct builder *b, const struct manifest *x, struct err *err)
{
	uint32_t first = (uint32_t)b->plan->n, host;
	bool runs = !x->was_off, starts;
	struct err stopped;
	char *surge;

	if (!x->readable || x->ndisks == 0)
		return err_set(err, ERR_FAILED,
		    "its backup needs a newer xendeck");
	if (first > LEDGER_STEPS_MAX / 2)
		return err_set(err, ERR_FAILED,
		    "this job is full; run the command again afterwards");
	host = place(b, x, runs, &stopped);
	if (host == MODEL_NONE) {
		runs = false;
		host = place(b, x, runs, err);
	}
	surge = surge_warning(b, x);
	starts = runs && b->r->how.start && surge == NULL;
	if (host == MODEL_NONE ||
	    add_to(b->plan, b, x, host, starts, err) == MODEL_NONE) {
		x_free(surge);
		return -1;
	}
	if (b->last[host] != 0)
		plan_behind(b->plan, first, b->last[host]);
	b->last[host] = (uint32_t)b->plan->n - 1;
	tell(b,
	    x_asprintf("Restore %s on %s from backup %s in %s%s%s.", x->vm,
		model_host(b->m, host)->name, x->id, x->store,
		x->nomitted > 0 ? ", which is partial" : "",
		starts ? ", and start it" : ""),
	    false);
	if (surge != NULL)
		tell(b, surge, false);
	controller_risk_declare(&b->plan->risks,
	    saved_rule_controller(x, x->cluster, b->m), x->vm);
	if (b->r->changes != NULL)
		saved_rule_put_controller(b->r->changes, x, x->cluster, x->vm,
		    b->m);
	if (restore_has_failed_test(x, b->m))
		tell(b,
		    x_asprintf("Warning: that backup of %s has failed its "
			       "restore test.",
			x->vm),
		    false);
	if (b->r->how.start && !runs && !x->was_off)
		tell(b, restore_explain_unstarted(x->vm, &stopped), true);
	return 0;
}

/* Volumes get their names just before their VM is defined. */
static const char *
advice_for(const struct err *why)
{
	return why->reason == BECAUSE_EXISTS ?
	    ". If an interrupted restore left it, use xendeck volume delete" :
	    "";
}

/* The lost VMs that have no backup, in the clusters that have some. */
static void
tell_others(const struct builder *b)
{
	const struct inventory *inv = inventory_of(b->m);
	const struct vm *vm;
	char ways[LOST_TEXT];

	for (size_t at = 0; (vm = lost_next(b->m, &at)) != NULL;) {
		bool is_meant = false, has_backup = false;

		for (size_t i = 0; !has_backup && i < inv->nmanifests; i++)
			if (inv->manifests[i].cluster == vm->cluster) {
				is_meant = !is_excluded(b->r, vm->name);
				has_backup |=
				    strcmp(inv->manifests[i].vm, vm->name) == 0;
			}
		if (is_meant && !has_backup)
			tell(b,
			    x_asprintf(
				"%s is not restored: no backup was found. %s",
				vm->name, lost_ways(ways, b->m, vm)),
			    true);
	}
}

size_t
rebuild_plan(struct plan *p, const struct rebuild *r, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct candidate *v = x_calloc(inv->nmanifests, sizeof *v);
	struct builder b = { r, m, p,
		.last = x_calloc(model_nhosts(m), sizeof *b.last) };
	size_t restored = 0;

	plan_init(&b.draft);
	for (size_t i = 0; i < inv->nmanifests; i++)
		v[i] = candidate_of(&inv->manifests[i], model_conf(m));
	qsort(v, inv->nmanifests, sizeof *v, by_importance);
	for (size_t i = 0; i < inv->nmanifests; i++) {
		char uuid[UUID_STR];

		uuid_format(uuid, &v[i].uuid);
		nameindex_add(&b.by_uuid, uuid, i);
	}
	for (const struct candidate *c = v; c < v + inv->nmanifests; c++) {
		const char *excuse = excuse_of(&b, c, v);
		struct err why;

		if (r->host != MODEL_NONE &&
		    model_host(m, r->host)->cluster != c->x->cluster)
			continue;
		if (excuse != NULL)
			tell(&b, x_asprintf("Skip %s: %s.", c->x->vm, excuse),
			    false);
		else if (check(c, m, &why) != 0 || add_vm(&b, c->x, &why) != 0)
			tell(&b,
			    x_asprintf("%s is not restored: %s%s", c->x->vm,
				why.msg, advice_for(&why)),
			    true);
		else
			restored++;
	}
	tell_others(&b);
	plan_free(&b.draft);
	nameindex_free(&b.by_uuid);
	x_free(b.last);
	x_free(v);
	return restored;
}
