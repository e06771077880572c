/* Storage steps at the level of their requests. They print what those of
 * backends/task print, and fail only for what is not there. */
#include "backends/sim/simtask.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simbackup.h"
#include "backends/sim/simdef.h"
#include "backends/sim/simrecord.h"
#include "backends/sim/simupdate.h"
#include "core/commands/taskstep.h"
#include "core/model/restoretest_vm.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"
#include "core/storage/backup.h"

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

static const char *
repository(const struct simtask *t)
{
	return arg(t, *arg(t, "repository") != '\0' ? "repository" : "vm");
}

static struct simbackup_key
key_of(const struct simtask *t)
{
	return (struct simbackup_key){ t->cluster, repository(t),
		arg(t, "store"), arg(t, "backup") };
}

static const char *
subject(const struct simtask *t)
{
	const struct backup_set s = { .vm = arg(t, "vm"),
		.store = *arg(t, "store") != '\0' ? arg(t, "store") :
						    CONFSTORE_MAIN };
	char label[BACKUP_LABEL];

	return simworld_text(t->w, backup_label(label, s, t->w->conf));
}

static int
missing(const struct simtask *t, const char *key)
{
	buf_printf(t->out, "%s does not exist\n", arg(t, key));
	return 1;
}

static void
list_backups(const struct simtask *t, const char *cluster)
{
	const char *only = arg(t, "only_store");
	char wanted[TASK_VALUE];
	struct simbackup_key k = { conf_find_cluster(t->w->conf, cluster),
		.id = arg(t, "backup") };
	struct err err;

	if (*only != '\0' &&
	    (k.store = confstore_resolve(t->w->conf, only, &err)) == NULL) {
		buf_printf(t->out, "\terror\t%s\n", err.msg);
		return;
	}
	if (k.store != NULL && confstore_is_main(k.store))
		k.store = "";
	if (strcmp(arg(t, "backups"), "all") != 0)
		k.vm = backup_wanted(wanted, t->args, cluster);
	if (k.cluster != CONF_NO_CLUSTER)
		simbackup_list(t->out, t->w, k);
}

static int
list(const struct simtask *t)
{
	char name[TASK_VALUE];

	for (const char *at = t->args;
	     (at = task_get(name, at, "list_host")) != NULL;)
		if (simworld_host(t->w, name) != SIM_NONE)
			simstore_list_host(t->out, t->w,
			    simworld_host(t->w, name));
	simstore_list_templates(t->out, t->w);
	for (const char *s = arg(t, "clusters"); *s != '\0';
	     s += strspn(s, "\n")) {
		snprintf(name, sizeof name, "%.*s", (int)strcspn(s, "\n"), s);
		s += strlen(name);
		list_backups(t, name);
	}
	if (strcmp(arg(t, "backups"), "files") == 0)
		buf_puts(t->out, "\terror\tsimulated backups hold no data\n");
	buf_puts(t->out, "\tlisted\n");
	return 0;
}

static struct simstored *
volume_at(const struct simtask *t, const char *key)
{
	return simstore_volume(t->w, t->host, arg(t, key));
}

static int64_t
size_arg(const struct simtask *t)
{
	const char *key = *arg(t, "grow_kb") != '\0' ? "grow_kb" : "kb";
	int64_t kb = strtoll(arg(t, key), NULL, 10);

	return kb > 0 ? kb : SIMSTORE_DISK_KB;
}

static int
create(const struct simtask *t)
{
	if (simstore_add_volume(t->w, t->host, arg(t, "path"), size_arg(t)) !=
	    NULL)
		return 0;
	buf_printf(t->out, "%s is in no storage pool\n", arg(t, "path"));
	return 1;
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
	const char *path = arg(t, "path"), *to = arg(t, "to");
	struct simstored *s = volume_at(t, "path");

	if (s != NULL && *to != '\0')
		s->name = to;
	else if (s != NULL)
		s->kind = STORED_GONE;
	else if (!move_file(t->w, t->host, path, to))
		return missing(t, "path");
	if (*to == '\0')
		buf_printf(t->out, "removed %s\n", path);
	else if (*arg(t, "new") != '\0')
		buf_printf(t->out, "created %s\n", to);
	else
		buf_printf(t->out, "renamed %s to %s\n", path,
		    strrchr(to, '/') + 1);
	return 0;
}

static int
keep(const struct simtask *t)
{
	struct simstored *s = volume_at(t, "path");

	if (s == NULL)
		return missing(t, "path");
	if (volume_at(t, "to") == NULL)
		s->name = arg(t, "to");
	return 0;
}

static int
resize(const struct simtask *t)
{
	struct simstored *s = volume_at(t, "path");

	if (s == NULL)
		return missing(t, "path");
	s->kb = size_arg(t);
	buf_printf(t->out, "%s has %" PRId64 " MiB now\n", s->name,
	    s->kb / 1024);
	return 0;
}

static int
snapshot(const struct simtask *t)
{
	if (simstore_snapshot(t->w, t->host, arg(t, "path"), arg(t, "to")) ==
	    NULL)
		return missing(t, "path");
	buf_printf(t->out, "created %s\n", arg(t, "to"));
	return 0;
}

static int
roll_back(const struct simtask *t)
{
	struct simstored *s = volume_at(t, "path");
	struct simstored *from = volume_at(t, "snapshot");

	if (s == NULL || from == NULL)
		return missing(t, s == NULL ? "path" : "snapshot");
	s->kb = from->kb;
	from->kind = STORED_GONE;
	buf_printf(t->out, "rolled %s back\n", s->name);
	return 0;
}

static void
remove_each(const struct simtask *t, const char *key)
{
	char path[TASK_VALUE];

	for (const char *at = t->args;
	     (at = task_get(path, at, key)) != NULL;) {
		struct simstored *s = simstore_volume(t->w, t->host, path);

		if (s != NULL)
			s->kind = STORED_GONE;
	}
}

static int
clean(const struct simtask *t)
{
	remove_each(t, "scratch");
	remove_each(t, "test_disk");
	return 0;
}

static int
open_backup(const struct simtask *t)
{
	uint32_t host = simworld_host(t->w, arg(t, "def_host"));
	char vdev[TASK_VALUE], path[TASK_VALUE];

	if (host == SIM_NONE)
		return missing(t, "def_host");
	simbackup_open(t->w, arg(t, "token"),
	    defs_at_path(t->w->hosts[host].defs, arg(t, "def")));
	for (const char *at = t->args;
	     (at = task_get(vdev, at, "omit")) != NULL;) {
		task_get(path, at, "omit_path");
		simbackup_add_disk(t->w, arg(t, "token"), t->host, "omitted",
		    vdev, path);
	}
	return 0;
}

static int
store(const struct simtask *t)
{
	return simbackup_add_disk(t->w, arg(t, "token"), t->host, "disk",
		   arg(t, "vdev"), arg(t, "origin")) ?
	    0 :
	    missing(t, "origin");
}

static int
commit(const struct simtask *t)
{
	struct simstored *s = simbackup_commit(t->w, arg(t, "token"), key_of(t),
	    simworld_wall_ms(t->w));

	if (s == NULL)
		return missing(t, "token");
	s->consistency = arg(t, "consistency");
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
		s->note = *arg(t, "release") == '\0' ? arg(t, "note") : NULL;
		result = s->note != NULL ? "is kept" : "is no longer kept";
	} else {
		s->tested = passed;
		s->verdict = VERDICT;
		result = "boots; " RESTORETEST_LEAD VERDICT;
	}
	buf_printf(t->out, "backup %s of %s %s\n", s->name, subject(t), result);
}

static int
maintain(const struct simtask *t, enum taskstep_id id)
{
	const struct simbackup_key k = key_of(t);
	size_t found = 0;

	if (id == TASKSTEP_BOOT && *k.id == '\0')
		return buf_printf(t->out,
		    "the replica of %s boots; " RESTORETEST_LEAD VERDICT "\n",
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
prune(const struct simtask *t)
{
	size_t n = simbackup_prune(t->w, key_of(t), arg(t, "keep"));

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
	char path[TASK_VALUE];
	const char *at = task_get(path, t->args, "path");
	struct buf text;

	buf_init(&text, TASK_MAX);
	buf_printf(&text, "%s\t%s\t",
	    *arg(t, "setup") != '\0' ? arg(t, "setup") : "cloud-init",
	    *arg(t, "type") != '\0' ? arg(t, "type") : "pvh");
	while (at != NULL && (at = task_get(path, at, "path")) != NULL)
		buf_printf(&text, "%d ", SIMSTORE_TEMPLATE_KB);
	simstore_add(t->w, STORED_TEMPLATE, 0, arg(t, "name"), text.p)->kb =
	    SIMSTORE_TEMPLATE_KB;
	buf_free(&text);
	buf_printf(t->out, "template %s is added\n", arg(t, "name"));
	return 0;
}

static int
delete_template(const struct simtask *t)
{
	struct simstored *s =
	    simstore_find(t->w, STORED_TEMPLATE, 0, arg(t, "name"));

	if (s == NULL)
		return missing(t, "name");
	s->kind = STORED_GONE;
	buf_printf(t->out, "template %s is deleted\n", s->name);
	return 0;
}

static int
copy_iso(const struct simtask *t)
{
	simstore_add(t->w, STORED_ISO, t->host, arg(t, "path"), "");
	return buf_printf(t->out, "%s has %s\n", arg(t, "host"),
	    arg(t, "path"));
}

static int
delete_iso(const struct simtask *t)
{
	struct simstored *s =
	    simstore_find(t->w, STORED_ISO, t->host, arg(t, "path"));

	if (s == NULL)
		return missing(t, "path");
	s->kind = STORED_GONE;
	return buf_printf(t->out, "removed %s from %s\n", s->name,
	    arg(t, "host"));
}

/* As handover_move_definition. */
static void
move_definition(const struct simtask *t)
{
	struct buf text;

	move_file(t->w, simworld_host(t->w, arg(t, "source")),
	    arg(t, "def_old"), arg(t, "def_aside"));
	buf_init(&text, DEFS_FILE_MAX);
	if (task_read(&text, t->args, "def_text") != NULL && text.len > 0)
		simdef_write(t->w, simworld_host(t->w, arg(t, "target")),
		    arg(t, "def_path"), text.p, text.len);
	buf_free(&text);
}

/* As handover_depart and handover_land. */
static int
hand_over(const struct simtask *t)
{
	uint32_t from = simworld_host(t->w, arg(t, "source"));
	uint32_t to = simworld_host(t->w, arg(t, "target"));
	char path[TASK_VALUE], scratch[TASK_VALUE], name[TASK_VALUE];

	for (const char *at = t->args;
	     (at = task_get(path, at, "mirror")) != NULL;) {
		struct simstored *old = simstore_volume(t->w, from, path),
				 *copy;

		task_get(scratch, at, "disk_scratch");
		copy = simstore_volume(t->w, to, scratch);
		if (old == NULL || copy == NULL)
			return missing(t, "mirror");
		task_get(name, at, "disk_aside");
		old->name = simworld_text(t->w, name);
		task_get(name, at, "disk_name");
		copy->name = simworld_text(t->w, name);
		copy->content = old->content;
	}
	move_definition(t);
	if (*arg(t, "replica_on") != '\0')
		buf_printf(t->out, "the old disks on %s are its replica\n",
		    arg(t, "source"));
	else
		buf_printf(t->out,
		    "the old disks are kept until: xendeck purge %s\n",
		    arg(t, "label"));
	return 0;
}

static int
migrate(const struct simtask *t)
{
	const struct simdom *d = simdom_at(&t->w->hosts[t->host],
	    (uint32_t)strtoul(arg(t, "domid"), NULL, 10));
	struct err err;

	if (d == NULL)
		return missing(t, "about");
	if (simworld_migrate(t->w, t->host, d->vm,
		simworld_host(t->w, arg(t, "target")), false, &err) == 0)
		return hand_over(t);
	buf_printf(t->out, "%s\n", err.msg);
	return 1;
}

static int
replicate(const struct simtask *t)
{
	uint32_t to = simworld_host(t->w, arg(t, "target"));
	char path[TASK_VALUE], name[TASK_VALUE], copy[DISK_PATH_MAX];

	for (const char *at = t->args;
	     (at = task_get(path, at, "disk")) != NULL;) {
		const struct simstored *s =
		    simstore_volume(t->w, t->host, path);

		if (s == NULL)
			return missing(t, "disk");
		task_get(name, at, "disk_name");
		marks_replica_path(copy, name, arg(t, "vm"));
		if (simstore_volume(t->w, to, copy) == NULL)
			simstore_add_volume(t->w, to, copy, s->kb);
		if (simstore_volume(t->w, to, copy) == NULL)
			return missing(t, "disk_name");
		simstore_volume(t->w, to, copy)->content =
		    simstore_volume(t->w, t->host, path)->content;
	}
	buf_printf(t->out, "sent the changes to the replica of %s on %s\n",
	    arg(t, "vm"), arg(t, "target"));
	return 0;
}

/* A promotion, or a demotion. */
static int
change_role(const struct simtask *t)
{
	bool promotes = strcmp(t->name, REPLICATE_PROMOTE) == 0;
	char path[TASK_VALUE], aside[TASK_VALUE], copy[DISK_PATH_MAX];

	for (const char *at = t->args;
	     (at = task_get(path, at, "disk")) != NULL;) {
		struct simstored *s;

		marks_replica_path(copy, path, arg(t, "vm"));
		if (task_get(aside, at, "disk_aside") != NULL)
			simstore_snapshot(t->w, t->host, path, aside);
		s = simstore_volume(t->w, t->host, promotes ? copy : path);
		if (s == NULL)
			return missing(t, "disk");
		s->name = simworld_text(t->w, promotes ? path : copy);
	}
	move_definition(t);
	return 0;
}

static int
drop_replica(const struct simtask *t)
{
	remove_each(t, "drop");
	if (*arg(t, "cause") == '\0')
		return 0;
	buf_printf(t->out, "%s\n", arg(t, "cause"));
	return 1;
}

static int
update(const struct simtask *t)
{
	if (t->w->conf->sim.demo)
		return simupdate_empty(t->w, t->host, t->args, t->out);
	buf_puts(t->out,
	    "simulated hosts cannot be updated; --dry-run shows the steps\n");
	return 1;
}

static int
run(const struct simtask *t, enum taskstep_id id)
{
	switch (id) {
	case TASKSTEP_LIST: return list(t);
	case TASKSTEP_CREATE:
	case TASKSTEP_CLONE: return create(t);
	case TASKSTEP_KEEP: return keep(t);
	case TASKSTEP_RENAME:
	case TASKSTEP_REMOVE: return move(t);
	case TASKSTEP_RESIZE: return resize(t);
	case TASKSTEP_SNAPSHOT: return snapshot(t);
	case TASKSTEP_ROLLBACK: return roll_back(t);
	case TASKSTEP_TEMPLATE_PUBLISH: return add_template(t);
	case TASKSTEP_TEMPLATE_DELETE: return delete_template(t);
	case TASKSTEP_ISO_COPY: return copy_iso(t);
	case TASKSTEP_ISO_DELETE: return delete_iso(t);
	case TASKSTEP_OPEN: return open_backup(t);
	case TASKSTEP_STORE: return store(t);
	case TASKSTEP_COMMIT: return commit(t);
	case TASKSTEP_VERIFY:
	case TASKSTEP_FORGET:
	case TASKSTEP_PIN:
	case TASKSTEP_BOOT: return maintain(t, id);
	case TASKSTEP_TEST_END: remove_each(t, "leftover"); break;
	case TASKSTEP_PRUNE: return prune(t);
	case TASKSTEP_EXTRACT:
	case TASKSTEP_GET_FILES:
	case TASKSTEP_GET_SETTINGS:
	case TASKSTEP_KEY: return read_backup(t);
	case TASKSTEP_SWITCH: return hand_over(t);
	case TASKSTEP_MIGRATE: return migrate(t);
	case TASKSTEP_REPLICATE: return replicate(t);
	case TASKSTEP_PROMOTE:
	case TASKSTEP_DEMOTE: return change_role(t);
	case TASKSTEP_REPLICA_DROP: return drop_replica(t);
	case TASKSTEP_UPDATE_EMPTY: return update(t);
	case TASKSTEP_UPDATE_RETURN:
		return simupdate_return(t->w, t->host, t->out);
	case TASKSTEP_CLEAN: return clean(t);
	case TASKSTEP_TEST_BEGIN:
	case TASKSTEP_PREPARE:
	case TASKSTEP_COPY:
	case TASKSTEP_PATCH:
	case TASKSTEP_IDENTITY:
	case TASKSTEP_SNAPSHOT_CHECK:
	case TASKSTEP_DISCARD_NEW:
	case TASKSTEP_TEMPLATE_BUILD:
	case TASKSTEP_ISO_FETCH:
	case TASKSTEP_PCI:
	case TASKSTEP_SNAPSHOT_VM:
	case TASKSTEP_PRECOPY:
	case TASKSTEP_CATCH_UP:
	case TASKSTEP_COPY_CLAIM:
	case TASKSTEP_COPY_OUTDATE:
	case TASKSTEP_COPY_UPDATE:
	case TASKSTEP_COPY_RETIRE:
	case TASKSTEP_COPY_SETTLE:
	case TASKSTEP_UPDATE_MARK:
	case TASKSTEP_UPDATE_RUN:
	case TASKSTEP_UPDATE_REBOOT:
	case TASKSTEP_UPDATE_CHECK:
	case TASKSTEP_UPDATE_REPORT:
	case TASKSTEP_HOST_SETUP:
	case TASKSTEP_HOST_TRUST:
	case TASKSTEP_HOST_REVOKE:
	case TASKSTEP_HA_SETUP:
	case TASKSTEP_UPDATE_HAND_OVER:
	case TASKSTEP_RESUME:
	case TASKSTEP_SETTLE: break; /* the demo has no data */
	}
	return 0;
}

/* A host that is away must not get a record. */
static bool
reaches(const struct simtask *t, const char *key)
{
	uint32_t host = simworld_host(t->w, arg(t, key));

	if (host == SIM_NONE ||
	    (t->w->hosts[host].power == SIM_POWER_ON &&
		!t->w->hosts[host].isolated))
		return true;
	buf_printf(t->out, "%s is unreachable\n", arg(t, key));
	return false;
}

static int
run_and_record(const struct simtask *t, enum taskstep_id id)
{
	int status;

	if (!simrecord_follows(id))
		return run(t, id);
	if (!reaches(t, "host") || !reaches(t, "target"))
		return 1;
	if ((status = run(t, id)) == 0)
		simrecord_step(t->w, t->host, id, t->args);
	return status;
}

int
simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    struct buf *out)
{
	struct simtask t = { w, host, w->hosts[host].cluster, argv[0], NULL,
		out };
	struct buf args;
	const struct taskstep *step;
	struct err err;
	int status = 1;

	simstore_stock(w);
	buf_init(&args, (size_t)2 * TASK_MAX);
	while (*++argv != NULL)
		buf_printf(&args, "%s\n", *argv);
	if (strcmp(t.name, REPLICATE_PROMOTE) == 0)
		simrecord_complete_promotion(&args, w, host);
	t.args = args.p;
	if ((step = taskstep_check(t.name, t.args, &err)) != NULL)
		status = run_and_record(&t, taskstep_id(step));
	else
		buf_printf(out, "%s\n", err.msg);
	buf_free(&args);
	return status;
}
