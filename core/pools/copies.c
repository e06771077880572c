/* A step reads the records itself, so a plan only adds what it knows of the
 * hosts that the step does not ask. */
#include "core/pools/copies.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mentions.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"
#include "core/protect/remedy.h"
#include "core/protect/replicaduty.h"
#include "core/xen/defread.h"

static const char *
name_of(const struct model *m, uint32_t host)
{
	return model_host(m, host)->name;
}

static bool
is_beside(const struct model *m, const struct vm *vm, uint32_t host)
{
	return model_host(m, host)->cluster == vm->cluster;
}

/* --- Arguments --- */

static void
put_uuid(struct buf *args, const struct uuid *uuid)
{
	char text[UUID_STR];

	uuid_format(text, uuid);
	STEP_PUT(args, .copy.uuid = uuid_is_nil(uuid) ? NULL : text);
}

/* A domain's own UUID is no identity, as xl makes one up at each start. */
void
copies_put_uuid(struct buf *args, const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		if (!uuid_is_nil(&c->r.uuid)) {
			put_uuid(args, &c->r.uuid);
			return;
		}
	if (d != NULL)
		put_uuid(args, &d->uuid);
}

static struct lineage
known_lineage(const struct model *m, const struct vm *vm)
{
	struct lineage all = { .n = 0 };
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		lineage_merge(&all, &c->r.lineage);
	return all;
}

static bool
is_peer(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *top = current_newest(m, vm);

	return copyindex_on(m, vm, host) != NULL ||
	    (top != NULL && copyrecord_peer(&top->r, name_of(m, host)) != NULL);
}

void
copies_put_known(struct buf *args, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct lineage known = known_lineage(m, vm);
	char text[LINEAGE_TEXT];
	const struct hostfilter hosts = replicaduty_hosts(m, vm);
	struct replica newest;

	STEP_PUT(args, .copy.generation = lineage_format(text, &known),
	    .copy.boot_id = model_host(m, host)->facts.boot_id);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != host && hostfilter_passes(&hosts, i) &&
		    is_beside(m, vm, i) && is_peer(m, vm, i))
			STEP_PUT(args, .peers = ONE_TEXT(name_of(m, i)));
	if (replication_newest(&newest, m, vm) && newest.record != NULL)
		STEP_PUT(args, .copy.newest_mark = newest.record->r.mark);
}

/* A plan that is made again must be the same, so the token is not drawn. It
 * differs for each host and each history. */
static void
put_raise(struct buf *args, const struct model *m, const struct vm *vm,
    uint32_t host, const char *salt)
{
	const struct lineage known = known_lineage(m, vm);
	const char *name = name_of(m, host);
	uint64_t hash = hash_more(HASH_START, name, strlen(name));
	const struct hostfilter hosts = mentions_of_vm(m, vm);
	char token[9];

	copies_put_known(args, m, vm, host);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != host && hostfilter_passes(&hosts, i) &&
		    is_beside(m, vm, i) &&
		    current_successor(m, vm, i) != MODEL_NONE)
			STEP_PUT(args,
			    .copy.overrules = ONE_TEXT(name_of(m, i)));
	hash = hash_more(hash, salt, strlen(salt));
	hash = hash_more(hash, known.tokens, known.n * sizeof *known.tokens);
	snprintf(token, sizeof token, "%08" PRIx32,
	    (uint32_t)(hash ^ hash >> 32));
	if (copyindex_is_reported(m, host))
		STEP_PUT(args, .copy.generation_token = token);
}

void
copies_put_raise(struct buf *args, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	put_raise(args, m, vm, host, "");
}

static void
begin(struct task *t, const struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host)
{
	task_init(t, p, model_conf(m), host);
	STEP_PUT(&t->args, .vm = vm->name);
	copies_put_uuid(&t->args, m, vm);
}

/* --- Choosing a copy --- */

bool
copies_are_several(const struct model *m, const struct vm *vm)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (copyindex_is_reported(m, i) &&
		    (replication_notice(m, NOTICE_REPLICA_TRIED, vm, i) !=
			    NULL ||
			replication_noted_successor(m, vm, i) != MODEL_NONE))
			return true;
	return current_newest(m, vm) != NULL;
}

static void
put_disks(struct buf *args, const struct def *d)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    vmdisk_path(path, &d->disks[i], NULL) == 0)
			STEP_PUT(args, .disks = ONE_TEXT(path));
}

/* A host that defines the VM with other disks may have a copy too. */
static void
put_choice(struct buf *args, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *d)
{
	put_disks(args, d);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (is_beside(m, vm, i) && def_of_vm(m, vm, i) != NULL &&
		    !devreach_is_shared(m, vm, host, i)) {
			STEP_PUT(args, .peers = ONE_TEXT(name_of(m, i)),
			    .copy.overrules = ONE_TEXT(name_of(m, i)));
		}
}

int
copies_plan_claim(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host);
	uint32_t absent = current_absent_peer(m, vm);
	struct task t;

	if (d == NULL)
		return err_set(err, ERR_REFUSED, "%s has no definition of %s",
		    name_of(m, host), vm->name);
	begin(&t, p, m, vm, host);
	copies_put_raise(&t.args, m, vm, host);
	if (current_holder(m, vm) != host ||
	    current_check_split(m, vm, NULL) != 0)
		put_choice(&t.args, m, vm, host, d);
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_CLAIM,
	    "record that the disks of %s on %s are the current ones%s%s%s",
	    vm->name, name_of(m, host), absent != MODEL_NONE ? "; " : "",
	    absent != MODEL_NONE ? name_of(m, absent) : "",
	    absent != MODEL_NONE ? " may have a newer copy" : "");
	task_add(p, &t, "choose the disks of %s on %s", vm->name,
	    name_of(m, host));
	return 0;
}

void
copies_plan_outdate(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t chosen)
{
	uint32_t choice = (uint32_t)p->n - 1;
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;) {
		struct task t;

		if (c->host == chosen || c->r.role != COPYRECORD_CURRENT ||
		    !copyindex_is_known(m, c->host))
			continue;
		begin(&t, p, m, vm, c->host);
		STEP_PUT(&t.args, .copy.successor = name_of(m, chosen));
		task_step(&t, TASK_FINISH, TASKSTEP_COPY_OUTDATE,
		    "record that the disks of %s on %s are outdated", vm->name,
		    name_of(m, c->host));
		task_add(p, &t, "%s", t.steps[0].text);
		plan_after(p, (uint32_t)p->n - 1, choice);
	}
}

/* Returns whether that host was removed. It may be added again. */
static bool
put_removed(struct buf *args, const struct model *m, const char *host)
{
	if (conf_find_host(model_conf(m), host) != CONF_NO_HOST)
		return false;
	STEP_PUT(args, .peers = ONE_TEXT(host),
	    .copy.overrules = ONE_TEXT(host));
	return true;
}

/* The VM's last host; if that is unknown, all that were down. */
static bool
put_removed_hosts(struct buf *args, const struct model *m, const struct vm *vm)
{
	const struct notice *ran =
	    notice_find(m, NOTICE_RAN, vm->cluster, vm->name);
	struct notice down = { NOTICE_DOWN, vm->cluster, .name = "" };
	bool any = false;

	if (ran != NULL)
		return put_removed(args, m, ran->text);
	while (notice_step(m, &down))
		any |= put_removed(args, m, down.name);
	return any;
}

void
copies_plan_restored(struct plan *p, const struct model *m, const struct def *d,
    uint32_t host)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = { .cluster = model_host(m, host)->cluster,
		.uuid = d->uuid,
		.name = name };
	const char *boot_id = model_host(m, host)->facts.boot_id;
	struct task t;
	bool any, is_first;

	snprintf(name, sizeof name, "%s", d->name);
	/* After a total loss, an old host may turn up with the only records,
	 * and may have had this one's name. */
	is_first = known_lineage(m, &vm).n == 0;
	task_init(&t, p, model_conf(m), host);
	STEP_PUT(&t.args, .vm = name);
	put_uuid(&t.args, &d->uuid);
	put_raise(&t.args, m, &vm, host,
	    is_first && boot_id != NULL ? boot_id : "");
	put_disks(&t.args, d);
	any = put_removed_hosts(&t.args, m, &vm);
	FOR_EACH_HOST (h, m) {
		if (h->cluster != vm.cluster || h->health == HOST_LIVE)
			continue;
		STEP_PUT(&t.args, .peers = ONE_TEXT(h->name));
		if (hostoff_is(m, h))
			STEP_PUT(&t.args, .copy.overrules = ONE_TEXT(h->name));
		any = true;
	}
	if (!any && !is_first) {
		task_free(&t);
		return;
	}
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_CLAIM,
	    any ? "record that an unreachable host may have other disks of %s" :
		  "record that these are the current disks of %s",
	    name);
	task_add(p, &t, "restore %s", name);
}

/* --- Volumes that were replaced --- */

static bool
has_volume(const struct model *m, uint32_t host, const char *path,
    const char *id)
{
	const struct inventory *inv = inventory_of(m);
	const struct volume *usual = pool_volume(m, host, path);

	if (usual != NULL && strcmp(usual->id, id) == 0)
		return true;

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		if (v->host == host && strcmp(v->id, id) == 0)
			return true;
	return false;
}

/* A restore keeps the old volume under another name. */
int
copies_check_volumes(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	const struct def *d = def_of_vm(m, vm, host);
	char path[DISK_PATH_MAX];
	struct replica newest;

	if (c == NULL || d == NULL || !replication_newest(&newest, m, vm))
		return 0;
	for (size_t i = 0; i < d->ndisks; i++) {
		const char *id = vmdisk_path(path, &d->disks[i], NULL) == 0 ?
		    copyrecord_value(&c->r.volumes, path) :
		    NULL;

		if (id != NULL && !has_volume(m, host, path, id))
			return remedy_refuse(err,
			    (struct remedy){ REMEDY_CHOOSE_BY_HAND, .vm = vm },
			    m,
			    "%s on %s is missing, or is not the volume that "
			    "was replicated;",
			    path, name_of(m, host));
	}
	return 0;
}

/* --- A changed definition --- */

static bool
defines_another(const struct def *d, const struct vm *vm)
{
	if (d == NULL)
		return false;
	if (uuid_is_nil(&d->uuid) || uuid_is_nil(&vm->uuid))
		return strcmp(d->name, vm->name) != 0;
	return uuid_cmp(&d->uuid, &vm->uuid) != 0;
}

char *
copies_definition_path(const struct model *m, const struct vm *vm,
    uint32_t host, const char *wanted)
{
	const struct conf *conf = model_conf(m);
	const char *stem =
	    pool_check_name(vm->name, NULL) == 0 ? vm->name : "vm";
	char *path = conf_definition_path(conf, host, wanted);

	for (unsigned n = 1;
	     defines_another(defs_at_path(model_defs(m, host), path), vm);
	     n++) {
		char file[OBS_NAME_MAX + 32];

		if (n == 1)
			snprintf(file, sizeof file, "/%s.cfg", stem);
		else
			snprintf(file, sizeof file, "/%s-%u.cfg", stem, n);
		x_free(path);
		path = conf_definition_path(conf, host, file);
	}
	return path;
}

static bool
needs_update(const struct hostcopy *c, const struct def *d)
{
	return c->r.mark[0] != '\0' || strcmp(c->r.vm, d->name) != 0 ||
	    uuid_cmp(&c->r.uuid, &d->uuid) != 0;
}

static void
add_update(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *d)
{
	char uuid[UUID_STR];
	struct task t;

	uuid_format(uuid, &d->uuid);
	begin(&t, p, m, vm, host);
	STEP_PUT(&t.args, .copy.new_name = d->name, .copy.new_uuid = uuid,
	    .move.def_text = d->text);
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_UPDATE,
	    "bring the record of %s on %s up to date", vm->name,
	    name_of(m, host));
	task_add(p, &t, "change %s", vm->name);
}

static bool
misses_change(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	struct replica r;

	if (!copyindex_is_known(m, host) && is_peer(m, vm, host))
		return c == NULL || c->r.role == COPYRECORD_REPLICA;
	return replication_find(&r, m, vm, host) && r.record == NULL;
}

void
copies_plan_update(struct plan *p, struct buf *told, const struct model *m,
    const struct vm *vm, const char *text, uint32_t after)
{
	struct arena a = { NULL };
	struct def d;
	bool readable = def_read(&d, &a, text, strlen(text));

	for (uint32_t i = 0; readable && i < model_nhosts(m); i++) {
		const struct hostcopy *c = copyindex_on(m, vm, i);

		if (c != NULL && copyindex_is_known(m, i) &&
		    needs_update(c, &d)) {
			add_update(p, m, vm, i, &d);
			if (after != UINT32_MAX)
				plan_after(p, (uint32_t)p->n - 1, after);
		}
		if (told != NULL && is_beside(m, vm, i) &&
		    misses_change(m, vm, i))
			buf_printf(told,
			    "A replica on %s gets the change only with "
			    "its next round.\n",
			    name_of(m, i));
	}
	arena_free(&a);
}

int
copies_check_rename(const struct model *m, const struct vm *vm, struct err *err)
{
	const struct hostcopy *top = current_newest(m, vm);
	uint32_t absent = current_absent_peer(m, vm);
	struct replica r;

	if (absent != MODEL_NONE && uuid_is_nil(&top->r.uuid))
		return err_set(err, ERR_UNREACHABLE,
		    "%s has no UUID, so its copy on %s, which %s, "
		    "is known only by its name",
		    vm->name, name_of(m, absent),
		    current_why_absent(m, absent));
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);

		if (current_successor(m, vm, i) == MODEL_NONE &&
		    !(copyindex_is_reported(m, i) &&
			replication_find(&r, m, vm, i) && r.record == NULL))
			continue;
		return remedy_refuse(err, remedy_for_replica(m, vm, h), m,
		    "the copy of %s on %s would not follow a new name;",
		    vm->name, h->name);
	}
	return current_check_split(m, vm, err);
}

/* --- The end --- */

static void
add_retirement(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct buf *peers)
{
	struct task t;

	begin(&t, p, m, vm, host);
	if (peers->len > 0) {
		const struct lineage known = known_lineage(m, vm);
		char text[LINEAGE_TEXT];

		STEP_PUT(&t.args,
		    .copy.generation = lineage_format(text, &known));
		buf_puts(&t.args, peers->p);
	}
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_RETIRE,
	    peers->len > 0 ? "record that all older copies of %s are outdated" :
			     "remove the record of %s",
	    vm->name);
	task_add(p, &t, "%s", t.steps[0].text);
}

static void
plan_end(struct plan *p, struct buf *listed, const struct model *m,
    const struct vm *vm, bool keeps)
{
	const struct hostcopy *top = current_newest(m, vm);
	uint32_t keeper = top != NULL ? current_holder_by(m, top) : MODEL_NONE;
	struct buf peers = BUF_INIT(BUF_UNLIMITED);

	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		if (i == keeper || !is_beside(m, vm, i))
			continue;
		if (model_host(m, i)->health == HOST_LIVE &&
		    inventory_of(m)->host_error[i] == NULL) {
			if (keeps)
				replicate_plan_keeping(p, listed, vm, i, m);
			else
				replicate_plan_deletion(p, listed, vm, i, true,
				    m);
		} else if (is_peer(m, vm, i)) {
			STEP_PUT(&peers, .peers = ONE_TEXT(name_of(m, i)));
			buf_printf(listed,
			    "\n  not its copy on %s, which is unreachable; see "
			    "xendeck doctor when it is back",
			    name_of(m, i));
		}
	}
	if (top != NULL && copyindex_is_known(m, keeper) &&
	    (peers.len == 0 ? copyindex_on(m, vm, keeper) != NULL :
			      top->r.role != COPYRECORD_GONE))
		add_retirement(p, m, vm, keeper, &peers);
	buf_free(&peers);
}

void
copies_plan_end(struct plan *p, struct buf *listed, const struct model *m,
    const struct vm *vm)
{
	plan_end(p, listed, m, vm, false);
}

void
copies_plan_set_aside(struct plan *p, struct buf *listed, const struct model *m,
    const struct vm *vm)
{
	plan_end(p, listed, m, vm, true);
}

int
copies_plan_give_up(struct plan *p, const struct model *m, const struct vm *vm,
    struct err *err)
{
	const struct hostcopy *c = lost_replica(m, vm);
	uint32_t keeper = MODEL_NONE;
	struct task t;

	if (c != NULL && !lost_was_removed(m, vm))
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_CHOOSE_ONLY, .vm = vm,
			.host = model_host(m, c->host) },
		    m, "%s is lost, but has a replica; first", vm->name);
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && copyindex_is_known(m, h->id))
			keeper = h->id;
	/* The replica keeps its record, so that it can still be used. */
	if (c != NULL)
		keeper = vm->host;
	if (keeper == MODEL_NONE)
		return err_set(err, ERR_UNREACHABLE,
		    "no reachable host reports its copies; see xendeck doctor");
	begin(&t, p, m, vm, keeper);
	t.vm = vm->name;
	STEP_PUT(&t.args, .deletes = true);
	copies_put_known(&t.args, m, vm, keeper);
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    (c != NULL ? h->id != keeper && is_peer(m, vm, h->id) :
				 hostoff_is(m, h) && !lost_is_stand_in(vm)))
			STEP_PUT(&t.args, .peers = ONE_TEXT(h->name));
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_RETIRE,
	    "record that %s is deleted", vm->name);
	task_add(p, &t, "delete %s", vm->name);
	return 0;
}

bool
copies_plan_settle(struct plan *p, const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c = current_arrival(m, vm);
	struct task t;

	if (c == NULL)
		return false;
	begin(&t, p, m, vm, c->host);
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_SETTLE,
	    "finish the move of %s to %s, or take it back", vm->name,
	    name_of(m, c->host));
	task_add(p, &t, "repair the storage of %s", vm->name);
	return true;
}
