/* Storage steps at the level of their requests. They print what those of
 * backends/task print, and fail only for what is not there. */
#include "backends/sim/simtask.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/sim/simbackup.h"
#include "backends/sim/simdef.h"
#include "backends/sim/simrecord.h"
#include "backends/sim/simupdate.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"
#include "core/storage/backup.h"
#include "core/xen/progress.h"

struct simtask {
	struct simworld *w;
	uint32_t host, cluster;
	enum taskstep_id id;
	struct stepargs args;
	struct buf *out;
};

static const char *
repository(const struct simtask *t)
{
	return *t->args.backup.repository != '\0' ? t->args.backup.repository :
						    t->args.vm;
}

static struct simbackup_key
key_of(const struct simtask *t)
{
	return (struct simbackup_key){ t->cluster,
		simworld_text(t->w, repository(t)),
		simworld_text(t->w, t->args.backup.store), t->args.backup.id };
}

static const char *
subject(const struct simtask *t)
{
	const struct backup_set s = { .vm = t->args.vm,
		.store = *t->args.backup.store != '\0' ? t->args.backup.store :
							 CONFSTORE_MAIN };
	char label[BACKUP_LABEL];

	return simworld_text(t->w, backup_label(label, s, t->w->conf));
}

static int
missing(const struct simtask *t, const char *name)
{
	buf_printf(t->out, "%s does not exist\n", name);
	return 1;
}

static void
list_backups(const struct simtask *t, const char *cluster)
{
	const char *only = t->args.list.only_store;
	struct simbackup_key k = { conf_find_cluster(t->w->conf, cluster),
		.id = t->args.backup.id };
	struct err err;

	if (*only != '\0' &&
	    (k.store = confstore_resolve(t->w->conf, only, &err)) == NULL) {
		buf_printf(t->out, "\terror\t%s\n", err.msg);
		return;
	}
	if (k.store != NULL && confstore_is_main(k.store))
		k.store = "";
	if (strcmp(t->args.list.backups, "all") != 0)
		k.vm = backup_wanted(&t->args, cluster);
	if (k.cluster != CONF_NO_CLUSTER)
		simbackup_list(t->out, t->w, k);
}

static int
list(const struct simtask *t)
{
	char name[TASK_VALUE];

	for (size_t i = 0; i < t->args.list.hosts.n; i++) {
		uint32_t host =
		    simworld_host(t->w, t->args.list.hosts.v[i].name);

		if (host != SIM_NONE)
			simstore_list_host(t->out, t->w, host);
	}
	simstore_list_templates(t->out, t->w);
	if (t->args.list.store_content)
		simbackup_list_stores(t->out, t->w);
	for (const char *s = t->args.list.clusters; *s != '\0';
	     s += strspn(s, "\n")) {
		snprintf(name, sizeof name, "%.*s", (int)strcspn(s, "\n"), s);
		s += strlen(name);
		list_backups(t, name);
	}
	if (strcmp(t->args.list.backups, "files") == 0)
		buf_puts(t->out, "\terror\tsimulated backups hold no data\n");
	buf_puts(t->out, "\tlisted\n");
	return 0;
}

static struct simstored *
volume_at(const struct simtask *t, const char *name)
{
	return simstore_volume(t->w, t->host, name);
}

static int64_t
size_arg(const struct simtask *t)
{
	int64_t kb =
	    t->args.volume.grow_kb > 0 ? t->args.volume.grow_kb : t->args.kb;

	return kb > 0 ? kb : SIMSTORE_DISK_KB;
}

static int
create(const struct simtask *t)
{
	if (simstore_add_volume(t->w, t->host, t->args.path, size_arg(t)) !=
	    NULL)
		return 0;
	buf_printf(t->out, "%s is in no storage pool\n", t->args.path);
	return 1;
}

/* A restore from a base creates its own volume. */
static int
copy(const struct simtask *t)
{
	return t->args.backup.base[0] != '\0' ? create(t) : 0;
}

/* A definition is set aside, recovered or removed. */
static bool
move_file(struct simworld *w, uint32_t host, const char *path, const char *to)
{
	const struct def *d = defs_at_path(w->hosts[host].defs, path);
	struct simstored *s = simstore_find(w, STORED_FILE, host, path);

	if (d != NULL) {
		simstore_add(w, STORED_FILE, host, to, d->text);
		simdef_write(w, host, path, "", 0);
	} else if (s != NULL) {
		s->kind = STORED_GONE;
		if (*to != '\0')
			simdef_write(w, host, to, s->text, strlen(s->text));
	}
	return d != NULL || s != NULL;
}

/* Without `to`, it is removed. */
static int
move(const struct simtask *t)
{
	const char *path = t->args.path, *to = t->args.to;
	struct simstored *s = volume_at(t, t->args.path);

	if (s != NULL && *to != '\0')
		s->name = simworld_text(t->w, to);
	else if (s != NULL)
		s->kind = STORED_GONE;
	else if (!move_file(t->w, t->host, path, to))
		return missing(t, t->args.path);
	if (*to == '\0')
		buf_printf(t->out, "removed %s\n", path);
	else if (t->args.volume.is_new)
		buf_printf(t->out, "created %s\n", to);
	else
		buf_printf(t->out, "renamed %s to %s\n", path,
		    strrchr(to, '/') + 1);
	return 0;
}

static int
keep(const struct simtask *t)
{
	struct simstored *s = volume_at(t, t->args.path);

	if (s == NULL)
		return missing(t, t->args.path);
	if (volume_at(t, t->args.to) == NULL)
		s->name = simworld_text(t->w, t->args.to);
	return 0;
}

static int
resize(const struct simtask *t)
{
	struct simstored *s = volume_at(t, t->args.path);

	if (s == NULL)
		return missing(t, t->args.path);
	s->kb = size_arg(t);
	buf_printf(t->out, "%s has %" PRId64 " MiB now\n", s->name,
	    s->kb / 1024);
	return 0;
}

static int
snapshot(const struct simtask *t)
{
	if (simstore_snapshot(t->w, t->host, t->args.path, t->args.to) == NULL)
		return missing(t, t->args.path);
	buf_printf(t->out, "created %s\n", t->args.to);
	return 0;
}

/* Those of a backup or a clone would never be read. */
static int
snapshot_vm(const struct simtask *t)
{
	const struct path_pairs disks = t->args.snap.disks;

	for (size_t i = 0; t->args.volume.is_new && i < disks.n; i++)
		if (simstore_snapshot(t->w, t->host, disks.v[i].from,
			disks.v[i].to) == NULL)
			return missing(t, disks.v[i].from);
	return 0;
}

static int
roll_back(const struct simtask *t)
{
	struct simstored *s = volume_at(t, t->args.path);
	struct simstored *from = volume_at(t, t->args.volume.snapshot);

	if (s == NULL || from == NULL)
		return missing(t,
		    s == NULL ? t->args.path : t->args.volume.snapshot);
	if (t->args.volume.back[0] == '\0') { /* a mirror keeps both */
		s->kb = from->kb;
		from->kind = STORED_GONE;
	}
	buf_printf(t->out, "rolled %s back\n", s->name);
	return 0;
}

static void
remove_volume(const struct simtask *t, const char *name)
{
	struct simstored *s = volume_at(t, name);

	if (s != NULL)
		s->kind = STORED_GONE;
}

static int
clean(const struct simtask *t)
{
	for (size_t i = 0; i < t->args.recovery.scratch.n; i++)
		remove_volume(t, t->args.recovery.scratch.v[i]);
	for (size_t i = 0; i < t->args.test.disks.n; i++)
		remove_volume(t, t->args.test.disks.v[i].to);
	for (size_t i = 0; i < t->args.test.leftovers.n; i++)
		remove_volume(t, t->args.test.leftovers.v[i]);
	return 0;
}

static int
open_backup(const struct simtask *t)
{
	uint32_t host = simworld_host(t->w, t->args.backup.def_host);
	const struct omitted_disk *omitted = t->args.backup.omitted.v;

	if (host == SIM_NONE)
		return missing(t, t->args.backup.def_host);
	simbackup_open(t->w, t->args.token,
	    defs_at_path(t->w->hosts[host].defs, t->args.backup.def));
	for (size_t i = 0; i < t->args.backup.omitted.n; i++)
		simbackup_add_disk(t->w, t->args.token, t->host, "omitted",
		    omitted[i].vdev, omitted[i].path);
	return 0;
}

static int
store(const struct simtask *t)
{
	return simbackup_add_disk(t->w, t->args.token, t->host, "disk",
		   t->args.backup.vdev, t->args.backup.origin) ?
	    0 :
	    missing(t, t->args.backup.origin);
}

static int
commit(const struct simtask *t)
{
	struct simstored *s = simbackup_commit(t->w, t->args.token, key_of(t),
	    simworld_wall_ms(t->w));

	if (s == NULL)
		return missing(t, t->args.token);
	s->consistency = simworld_text(t->w, t->args.backup.consistency);
	simbackup_promise(t->w, s,
	    &(struct surge_record){ .is_manual = t->args.backup.manual,
		.hours = t->args.backup.promised_hours });
	buf_printf(t->out, "backup %s of %s is stored (consistency: %s)\n",
	    s->name, subject(t), s->consistency);
	return 0;
}

/* A simulated guest answers whatever it is asked. */
#define VERDICT "passed: the simulated copy answered"

static void
maintain_one(const struct simtask *t, struct simstored *s, enum taskstep_id id)
{
	const char *passed = simbackup_passed(t->w, simworld_wall_ms(t->w)),
		   *result;

	if (id == TASKSTEP_VERIFY) {
		s->verified = passed;
		return;
	}
	if (id == TASKSTEP_FORGET) {
		s->kind = STORED_GONE;
		result = "is deleted";
	} else if (id == TASKSTEP_PIN) {
		s->note = !t->args.backup.release ?
		    simworld_text(t->w, t->args.backup.note) :
		    NULL;
		result = s->note != NULL ? "is kept" : "is no longer kept";
	} else {
		s->tested = passed;
		s->verdict = VERDICT;
		buf_puts(t->out, PROGRESS_VERDICT VERDICT "\n");
		result = "boots; the test " VERDICT;
	}
	buf_printf(t->out, "backup %s of %s %s\n", s->name, subject(t), result);
}

static int
maintain(const struct simtask *t)
{
	enum taskstep_id id = t->id;
	const struct simbackup_key k = key_of(t);
	size_t found = 0;

	if (id == TASKSTEP_BOOT && *k.id == '\0')
		return buf_printf(t->out,
		    PROGRESS_VERDICT VERDICT
		    "\nthe replica of %s boots; the test " VERDICT "\n",
		    k.vm);
	for (size_t i = 0; i < t->w->nstored; i++)
		if (simbackup_is(&t->w->stored[i], k)) {
			maintain_one(t, &t->w->stored[i], id);
			found++;
		}
	if (found == 0)
		buf_printf(t->out, "%s has no such backup\n", subject(t));
	else if (id == TASKSTEP_VERIFY)
		buf_printf(t->out, "all backups of %s are intact\n",
		    subject(t));
	return found == 0;
}

static int
miss_nothing(const struct simtask *t)
{
	return buf_printf(t->out, "no backup of %s is missing\n", subject(t));
}

static int
prune(const struct simtask *t)
{
	struct retention rule;
	struct err err;
	size_t n;

	if (retention_read(&rule, t->args.backup.keep, &err) != 0) {
		buf_printf(t->out, "%s\n", err.msg);
		return 1;
	}
	rule.hold_s = t->args.backup.hold_s;
	n = simbackup_prune(t->w, key_of(t), &rule);
	if (n > 0)
		buf_printf(t->out, "pruned %zu of the backups of %s\n", n,
		    subject(t));
	return 0;
}

static int
read_backup(const struct simtask *t)
{
	buf_puts(t->out, "simulated backups hold no data\n");
	return 1;
}

static int
add_template(const struct simtask *t)
{
	struct buf text = BUF_INIT(TASK_MAX);

	buf_printf(&text, "%s\t%s\t",
	    *t->args.image.setup != '\0' ? t->args.image.setup : "cloud-init",
	    *t->args.image.type != '\0' ? t->args.image.type : "pvh");
	for (size_t i = 1; i < t->args.image.disks.n; i++)
		buf_printf(&text, "%d ", SIMSTORE_TEMPLATE_KB);
	simstore_add(t->w, STORED_TEMPLATE, 0, t->args.name, text.p)->kb =
	    SIMSTORE_TEMPLATE_KB;
	buf_free(&text);
	buf_printf(t->out, "template %s is added\n", t->args.name);
	return 0;
}

static int
delete_template(const struct simtask *t)
{
	struct simstored *s =
	    simstore_find(t->w, STORED_TEMPLATE, 0, t->args.name);

	if (s == NULL)
		return missing(t, t->args.name);
	s->kind = STORED_GONE;
	buf_printf(t->out, "template %s is deleted\n", s->name);
	return 0;
}

static int
copy_iso(const struct simtask *t)
{
	simstore_add(t->w, STORED_ISO, t->host, t->args.path, "");
	return buf_printf(t->out, "%s has %s\n", t->args.host, t->args.path);
}

static int
delete_iso(const struct simtask *t)
{
	struct simstored *s =
	    simstore_find(t->w, STORED_ISO, t->host, t->args.path);

	if (s == NULL)
		return missing(t, t->args.path);
	s->kind = STORED_GONE;
	return buf_printf(t->out, "removed %s from %s\n", s->name,
	    t->args.host);
}

/* As handover_move_definition. */
static void
move_definition(const struct simtask *t)
{
	const char *text = t->args.move.def_text;

	move_file(t->w, simworld_host(t->w, t->args.source),
	    t->args.move.def_old, t->args.move.def_aside);
	if (text[0] != '\0')
		simdef_write(t->w, simworld_host(t->w, t->args.target),
		    t->args.move.def_path, text, strlen(text));
}

/* As handover_depart and handover_land. */
static int
hand_over(const struct simtask *t)
{
	uint32_t from = simworld_host(t->w, t->args.source);
	uint32_t to = simworld_host(t->w, t->args.target);

	for (size_t i = 0; i < t->args.move.disks.n; i++) {
		const struct moved_disk *d = &t->args.move.disks.v[i];
		struct simstored *old = simstore_volume(t->w, from, d->path);
		struct simstored *copy = simstore_volume(t->w, to, d->scratch);

		if (old == NULL || copy == NULL)
			return missing(t, d->path);
		old->name = simworld_text(t->w, d->aside);
		copy->name = simworld_text(t->w, d->name);
		copy->content = old->content;
		copy->kb = old->kb;
	}
	move_definition(t);
	if (*t->args.replica.host != '\0') {
		move_file(t->w, from, t->args.move.def_aside, "");
		buf_printf(t->out, "the old disks on %s are its replica\n",
		    t->args.source);
	} else {
		buf_printf(t->out,
		    "the old disks are kept until: xendeck purge %s\n",
		    t->args.move.label);
	}
	return 0;
}

static int
hand_back(const struct simtask *t)
{
	uint32_t to = simworld_host(t->w, t->args.target);

	if (simstore_volume(t->w, to, t->args.move.disks.v->name) != NULL)
		return 0;
	if (hand_over(t) != 0)
		return 1;
	if (*t->args.move.def_text == '\0')
		move_file(t->w, to, t->args.path, t->args.move.def_path);
	return 0;
}

static int
replicate(const struct simtask *t)
{
	uint32_t to = simworld_host(t->w, t->args.target);
	char copy[DISK_PATH_MAX];

	for (size_t i = 0; i < t->args.replica.disks.n; i++) {
		const char *path = t->args.replica.disks.v[i].path;
		const char *name = t->args.replica.disks.v[i].name;
		const struct simstored *s =
		    simstore_volume(t->w, t->host, path);

		if (s == NULL)
			return missing(t, path);
		simrecord_replica_path(copy, t->w, to, &t->args, name);
		if (simstore_volume(t->w, to, copy) == NULL)
			simstore_add_volume(t->w, to, copy, s->kb);
		if (simstore_volume(t->w, to, copy) == NULL)
			return missing(t, name);
		s = simstore_volume(t->w, t->host, path);
		simstore_volume(t->w, to, copy)->content = s->content;
		simstore_volume(t->w, to, copy)->kb = s->kb;
	}
	buf_printf(t->out, "sent the changes to the replica of %s on %s\n",
	    t->args.vm, t->args.target);
	return 0;
}

/* A promotion, or a demotion. */
static int
change_role(const struct simtask *t)
{
	bool promotes = t->id == TASKSTEP_PROMOTE;
	char copy[DISK_PATH_MAX];

	for (size_t i = 0; i < t->args.replica.outdated.n; i++) {
		const char *path = t->args.replica.outdated.v[i].path;
		const char *aside = t->args.replica.outdated.v[i].aside;
		struct simstored *s;

		simrecord_replica_path(copy, t->w, t->host, &t->args, path);
		if (aside[0] != '\0')
			simstore_snapshot(t->w, t->host, path, aside);
		s = simstore_volume(t->w, t->host, promotes ? copy : path);
		if (s == NULL)
			return missing(t, path);
		s->name = simworld_text(t->w, promotes ? path : copy);
	}
	move_definition(t);
	return 0;
}

/* A simulated replica has no marks, and always equals its last round. */
static void
keep_replica(const struct simtask *t, const char *path)
{
	struct simstored *s = volume_at(t, path);
	char disk[DISK_PATH_MAX], aside[DISK_PATH_MAX];

	snprintf(disk, sizeof disk, "%.*s%s", (int)(str_base_name(path) - path),
	    path, marks_disk_name(str_base_name(path)));
	pool_aside_path(aside, disk, "deleted", t->args.move.label);
	if (s != NULL)
		s->name = simworld_text(t->w, aside);
}

static int
drop_replica(const struct simtask *t)
{
	for (size_t i = 0; i < t->args.replica.dropped.n; i++)
		if (t->args.move.label[0] != '\0')
			keep_replica(t, t->args.replica.dropped.v[i].path);
		else
			remove_volume(t, t->args.replica.dropped.v[i].path);
	if (*t->args.replica.cause == '\0')
		return 0;
	buf_printf(t->out, "%s\n", t->args.replica.cause);
	return 1;
}

/* The volume keeps its record, and so its snapshots. */
static int
change_pool(const struct simtask *t, const char *from, const char *to)
{
	struct simstored *place = simstore_add_volume(t->w, t->host, to, 0);
	struct simstored *s = volume_at(t, from);

	if (place == NULL)
		return missing(t, to);
	place->kind = STORED_GONE;
	if (s == NULL)
		return missing(t, from);
	s->where = place->where;
	s->name = place->name;
	return 0;
}

static const char *
resource_of(char out[DISK_PATH_MAX], const struct switched_disk *d)
{
	snprintf(out, DISK_PATH_MAX, "/dev/drbd/by-res/%s",
	    str_base_name(d->path));
	return out;
}

static int
begin_mirror(const struct simtask *t)
{
	uint32_t peer = simworld_host(t->w, t->args.target);
	const char *text = t->args.move.def_text;
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < t->args.mirror.disks.n; i++) {
		const struct switched_disk *d = &t->args.mirror.disks.v[i];
		struct simstored *copy;

		simrecord_replica_path(path, t->w, peer, &t->args, d->twin);
		if ((copy = simstore_volume(t->w, peer, path)) == NULL)
			return missing(t, path);
		copy->kind = STORED_GONE;
		if (change_pool(t, d->path, resource_of(path, d)) != 0)
			return 1;
	}
	simdef_write(t->w, t->host, t->args.move.def_path, text, strlen(text));
	simdef_write(t->w, peer, t->args.mirror.twin_def, text, strlen(text));
	return buf_printf(t->out, "%s is mirrored on %s and %s\n", t->args.vm,
	    t->args.source, t->args.target);
}

static int
drop_side(const struct simtask *t)
{
	uint32_t peer = simworld_host(t->w, t->args.target);

	for (size_t i = 0; i < t->args.replica.outdated.n; i++)
		simstore_add_volume(t->w, peer,
		    t->args.replica.outdated.v[i].aside, SIMSTORE_DISK_KB);
	if (peer != SIM_NONE)
		move_file(t->w, peer, t->args.move.def_old,
		    t->args.move.def_aside);
	return buf_printf(t->out, "%s has plain volumes on %s\n", t->args.vm,
	    t->args.source);
}

static int
end_mirror(const struct simtask *t)
{
	const char *text = t->args.move.def_text;
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < t->args.mirror.disks.n; i++) {
		const struct switched_disk *d = &t->args.mirror.disks.v[i];

		if (change_pool(t, resource_of(path, d), d->path) != 0)
			return 1;
	}
	simdef_write(t->w, t->host, t->args.move.def_path, text, strlen(text));
	return drop_side(t);
}

static int
update(const struct simtask *t)
{
	if (t->w->conf->sim.demo)
		return simupdate_empty(t->w, t->host, &t->args.update, t->out);
	buf_puts(t->out,
	    "simulated hosts cannot be updated; --dry-run shows the steps\n");
	return 1;
}

static int
return_vms(const struct simtask *t)
{
	return simupdate_return(t->w, t->host, t->out);
}

/* The other steps succeed at once, as the demo has no data. */
static int (*const steps[TASKSTEPS])(const struct simtask *) = {
	[TASKSTEP_LIST] = list,
	[TASKSTEP_CREATE] = create,
	[TASKSTEP_COPY] = copy,
	[TASKSTEP_CLONE] = create,
	[TASKSTEP_KEEP] = keep,
	[TASKSTEP_RENAME] = move,
	[TASKSTEP_REMOVE] = move,
	[TASKSTEP_RESIZE] = resize,
	[TASKSTEP_SNAPSHOT] = snapshot,
	[TASKSTEP_SNAPSHOT_VM] = snapshot_vm,
	[TASKSTEP_ROLLBACK] = roll_back,
	[TASKSTEP_TEMPLATE_PUBLISH] = add_template,
	[TASKSTEP_TEMPLATE_DELETE] = delete_template,
	[TASKSTEP_ISO_COPY] = copy_iso,
	[TASKSTEP_ISO_DELETE] = delete_iso,
	[TASKSTEP_OPEN] = open_backup,
	[TASKSTEP_STORE] = store,
	[TASKSTEP_COMMIT] = commit,
	[TASKSTEP_VERIFY] = maintain,
	[TASKSTEP_MISSING] = miss_nothing,
	[TASKSTEP_FORGET] = maintain,
	[TASKSTEP_PIN] = maintain,
	[TASKSTEP_BOOT] = maintain,
	[TASKSTEP_PRUNE] = prune,
	[TASKSTEP_EXTRACT] = read_backup,
	[TASKSTEP_GET_FILES] = read_backup,
	[TASKSTEP_GET_SETTINGS] = read_backup,
	[TASKSTEP_KEY] = read_backup,
	[TASKSTEP_SWITCH] = hand_over,
	[TASKSTEP_SWITCH_BACK] = hand_back,
	[TASKSTEP_MIGRATE] = hand_over,
	[TASKSTEP_REPLICATE] = replicate,
	[TASKSTEP_PROMOTE] = change_role,
	[TASKSTEP_DEMOTE] = change_role,
	[TASKSTEP_REPLICA_DROP] = drop_replica,
	[TASKSTEP_MIRROR_SWITCH] = begin_mirror,
	[TASKSTEP_MIRROR_END] = end_mirror,
	[TASKSTEP_MIRROR_DROP] = drop_side,
	[TASKSTEP_UPDATE_EMPTY] = update,
	[TASKSTEP_UPDATE_RETURN] = return_vms,
	[TASKSTEP_CLEAN] = clean,
	[TASKSTEP_TEST_END] = clean,
};

/* A host that is away must not get a record. */
static bool
reaches(const struct simtask *t, const char *name)
{
	uint32_t host = simworld_host(t->w, name);

	if (host == SIM_NONE ||
	    (t->w->hosts[host].power == SIM_POWER_ON &&
		!t->w->hosts[host].isolated))
		return true;
	buf_printf(t->out, "%s is unreachable\n", name);
	return false;
}

static int
run_and_record(const struct simtask *t)
{
	bool recorded = simrecord_follows(t->id);
	int status = 0;

	if (recorded &&
	    (!reaches(t, t->args.host) || !reaches(t, t->args.target)))
		return 1;
	if (steps[t->id] != NULL)
		status = steps[t->id](t);
	if (recorded && status == 0)
		simrecord_step(t->w, t->host, t->id, &t->args);
	return status;
}

/* --- A migration with disks --- */

/* As with relay.pl, the guest stays unless its step hands it over, for which
 * the step has this long. */
enum { RELAY_MS = 10000 };

/* The step's migration, if it still awaits that; or SIM_NONE. */
static uint32_t
open_migration(const struct simtask *t)
{
	uint32_t op = simop_of_dom(t->w, t->host, (uint32_t)t->args.domid);

	return op != SIM_NONE && t->w->ops[op].busy == SIM_COPYING &&
		t->w->ops[op].end == SIMMIG_UNDONE ?
	    op :
	    SIM_NONE;
}

static int
begin_migration(const struct simtask *t)
{
	struct simworld *w = t->w;
	const uint32_t domid = (uint32_t)t->args.domid;
	const struct simdom *d = simdom_at(&w->hosts[t->host], domid);
	struct err err;
	uint32_t op;

	if (!reaches(t, t->args.host) || !reaches(t, t->args.target))
		return 1;
	if (d == NULL)
		return missing(t, t->args.about);
	if (simworld_migrate(w, t->host, d->vm,
		simworld_host(w, t->args.target), false, &err) != 0) {
		buf_printf(t->out, "%s\n", err.msg);
		return 1;
	}
	op = simop_of_dom(w, t->host, domid);
	w->ops[op].end = SIMMIG_UNDONE;
	simop_phase(w, op, SIM_COPYING, w->ops[op].ends - w->now + RELAY_MS);
	w->ops[op].ends -= RELAY_MS; /* of the copy; only the timer is later */
	return SIMTASK_AGAIN;
}

static int
follow_migration(const struct simtask *t)
{
	struct simworld *w = t->w;
	const uint32_t op = open_migration(t);

	if (op != SIM_NONE && w->now >= w->ops[op].ends) {
		if (run_and_record(t) != 0) {
			simmig_abort(w, op);
			return 1;
		}
		w->ops[op].end = SIMMIG_WELL;
		simop_phase(w, op, SIM_COPYING, 0);
	}
	if (simop_of_dom(w, t->host, (uint32_t)t->args.domid) != SIM_NONE)
		return SIMTASK_AGAIN;
	if (simstore_volume(w, simworld_host(w, t->args.target),
		t->args.move.disks.v->name) != NULL)
		return 0;
	buf_puts(t->out, "the migration was broken off\n");
	return 1;
}

/* --- Running a step --- */

static struct simtask
task_of(struct arena *mem, struct simworld *w, uint32_t host, char *const *argv)
{
	struct simtask t = { w, host, w->hosts[host].cluster,
		taskstep_named(argv[0])->id, .out = NULL };
	struct buf args = BUF_INIT((size_t)2 * TASK_MAX);

	while (*++argv != NULL)
		buf_printf(&args, "%s\n", *argv);
	if (t.id == TASKSTEP_PROMOTE)
		simrecord_complete_promotion(&args, w, host);
	t.args =
	    stepcodec_read(mem, arena_strdup(mem, args.len > 0 ? args.p : ""));
	buf_free(&args);
	return t;
}

int
simtask_run(struct simworld *w, uint32_t host, char *const *argv, bool again,
    struct buf *out)
{
	struct arena mem = { NULL };
	struct simtask t;
	struct err err;
	int status = 1;

	simstore_stock(w);
	t = task_of(&mem, w, host, argv);
	t.out = out;
	if (taskstep_check(&tasksteps[t.id], &t.args, &err) != 0)
		buf_printf(out, "%s\n", err.msg);
	else if (t.id == TASKSTEP_MIGRATE)
		status = again ? follow_migration(&t) : begin_migration(&t);
	else
		status = run_and_record(&t);
	arena_free(&mem);
	return status;
}

void
simtask_cancel(struct simworld *w, uint32_t host, char *const *argv)
{
	struct arena mem = { NULL };
	const struct simtask t = task_of(&mem, w, host, argv);

	if (t.id == TASKSTEP_MIGRATE && open_migration(&t) != SIM_NONE)
		simmig_abort(w, open_migration(&t));
	arena_free(&mem);
}
