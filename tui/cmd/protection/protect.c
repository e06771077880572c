/* protect: saves rules for VMs and patterns, and starts the first copies. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/window.h"
#include "core/config/conf_print.h"
#include "core/config/confedit.h"
#include "core/config/confinherit.h"
#include "core/create/relocate.h"
#include "core/model/controller.h"
#include "core/model/defdiff.h"
#include "core/model/libvirt.h"
#include "core/model/mirror.h"
#include "core/model/replication.h"
#include "core/pools/diskmove.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/safety/safety.h"
#include "core/storage/backup.h"
#include "core/storage/hourly_review.h"
#include "core/storage/protect.h"
#include "core/storage/replica_autostart.h"
#include "tui/call/choices.h"
#include "tui/cmd/backup/space_preview.h"
#include "tui/cmd/protection/protect_form.h"
#include "tui/cmd/protection/protect_mirror.h"
#include "tui/cmd/protection/protect_pattern.h"
#include "tui/cmd/protection/protect_trial.h"
#include "tui/cmd/protection/protect_verdict.h"
#include "tui/cmd/rule/set_rules.h"
#include "tui/session/settings.h"
#include "tui/session/target.h"

enum { VMS_MAX = 500 };

/* What is to be done for one VM, once the settings are saved. */
struct first {
	const struct vm *vm;
	struct backup_how backup; /* without stores: none */
	uint32_t replica;         /* or MODEL_NONE */
	const struct pool *move;  /* its disks go there instead; or NULL */
	bool is_risky; /* its first replica, which guard would refuse */
	bool mirrored; /* the plan changes its disks */
};

struct protect {
	const struct verb_call *call;
	const struct model *m;
	struct verb_result *out;
	struct buf changes;
	char *stores, *exclude; /* those options, with blanks; or NULL */
	const char *mode;       /* of --mode; or NULL */
	bool is_bare;           /* it has no option at all */
	struct plan trial;      /* shows that the copies can be made */
	int64_t *promised_kb;
	struct spaceplan *space;
	/* Its rules are being written, with a VM that stands for it; or NULL.
	 */
	const struct protect_pattern *pattern;
	struct err *err;
};

static const struct {
	const char *option, *setting;
} retention[] = { { "--keep-last", "keep_last" },
	{ "--keep-hourly", "keep_hourly" }, { "--keep-daily", "keep_daily" },
	{ "--keep-weekly", "keep_weekly" },
	{ "--keep-monthly", "keep_monthly" } };

enum { RETENTION = sizeof retention / sizeof *retention };

/* NULL for "none" too, with which a form leaves a part out. */
static const char *
option(const struct protect *p, const char *name)
{
	const char *value = verb_call_option(p->call, name);

	return value != NULL && strcasecmp(value, "none") == 0 ? NULL : value;
}

/* Returns whether the option was given. */
static bool
pass_on(struct protect *p, const char *key, const char *name,
    const char *setting)
{
	if (option(p, name) != NULL)
		confedit_add(&p->changes, key, setting, option(p, name));
	return option(p, name) != NULL;
}

static int
read_interval(int64_t *ms, const struct protect *p, const char *name)
{
	return protect_read_interval(ms, name, option(p, name), p->err);
}

/* Returns whether that rule exists already. */
static bool
rule_key(char out[CONFKEY_TEXT], enum conf_section_id section,
    const struct protect *p, const struct vm *vm)
{
	return p->pattern != NULL ?
	    protect_pattern_key(out, section, p->pattern, model_conf(p->m)) :
	    protect_key(out, section, vm, p->m);
}

/* --- The backup --- */

/* To be freed. */
static char *
read_list(const struct protect *p, const char *name)
{
	char *list = x_strdup(option(p, name));

	for (char *s = list; s != NULL && (s = strchr(s, ',')) != NULL;)
		*s = ' ';
	return list;
}

/* Returns whether the option was given. The word `end` sets the default. */
static bool
pass_or_end(struct protect *p, const char *key, const char *value,
    const char *setting, const char *end)
{
	if (value != NULL)
		confedit_add(&p->changes, key, setting,
		    strcasecmp(value, end) == 0 ? "" : value);
	return value != NULL;
}

/* The name of that device's volume, if it matches no other disk; else `word`.
 */
static const char *
volume_of(char path[DISK_PATH_MAX], const char *word, const struct obs_disk *v,
    size_t n)
{
	const char *name = word;
	size_t matches = 0;

	for (size_t i = 0; i < n; i++)
		if (str_same(v[i].vdev, word) && v[i].target != NULL &&
		    vmdisk_path(path, &v[i], NULL) == 0 &&
		    str_same(str_base_name(path), str_base_name(v[i].target)))
			name = str_base_name(path);
	for (size_t i = 0; i < n; i++)
		matches += backup_excludes(name, &v[i]);
	return matches == 1 ? name : word;
}

/* The rule names volumes, as another disk may get a device's name. */
static bool
set_exclusions(struct protect *p, const char *key, const struct vm *vm)
{
	uint32_t host;
	const struct def *d = p->pattern == NULL ?
	    vmdisk_any_definition(&host, vm, p->m, NULL) :
	    NULL;
	char word[GLOBS_WORD], path[DISK_PATH_MAX];
	struct buf list = BUF_INIT(BUF_UNLIMITED);

	for (const char *rest = p->exclude;
	     d != NULL && globs_word(&rest, word);)
		buf_printf(&list, " %s",
		    volume_of(path, word, d->disks, d->ndisks));
	pass_or_end(p, key, list.len > 0 ? list.p + 1 : p->exclude, "exclude",
	    "nothing");
	buf_free(&list);
	return p->exclude != NULL;
}

static int
explain_extras(const struct protect *p, const struct vm *vm)
{
	char schedule[PROTECTION_SCHEDULE];
	uint32_t host;
	const struct def *d = vmdisk_any_definition(&host, vm, p->m, NULL);
	size_t excluded = 0;
	int64_t test_ms = 0;

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (backup_excludes(p->exclude, &d->disks[i])) {
			verb_preview(p->out, "Leave out %s, %s.",
			    d->disks[i].vdev, d->disks[i].target);
			excluded++;
		}
	if (p->exclude != NULL && excluded == 0)
		verb_preview(p->out, "Leave out no disk that it has now.");
	if (option(p, "--test") == NULL ||
	    strcasecmp(option(p, "--test"), "never") == 0)
		return 0;
	if (read_interval(&test_ms, p, "--test") != 0)
		return -1;
	verb_preview(p->out,
	    "Restore, boot and check a copy %s, in a network of its own.",
	    protection_interval(schedule, test_ms));
	return 0;
}

/* Returns whether an option was given. Saving rejects a bad number. */
static bool
set_retention(struct protect *p, const char *key, struct conf_backup *rule)
{
	bool given = false;

	for (size_t i = 0; i < RETENTION; i++) {
		const struct conf_setting *s =
		    conf_find_setting(CONF_BACKUP, retention[i].setting);
		const char *value = option(p, retention[i].option);

		if (!pass_on(p, key, retention[i].option, s->name))
			continue;
		conf_set(s, rule,
		    value[0] != '\0' ? strtol(value, NULL, 10) : s->def);
		given = true;
	}
	return given;
}

static void
explain_backup(const struct protect *p, const struct vm *vm,
    const struct conf_backup *rule, const char *store)
{
	char schedule[PROTECTION_SCHEDULE], kept[CONFSTORE_RETENTION];
	bool own = confstore_is_main(store);

	verb_preview(p->out,
	    "Back up %s %s%s%s. Keep %s ones; delete the others.", vm->name,
	    protection_backup_schedule(schedule, rule, p->m), own ? "" : " in ",
	    own ? "" : store, confstore_retention(kept, rule));
}

/* By the rule as it will be. */
static void
find_stores(const struct protect *p, struct first *f,
    const struct conf_backup *rule)
{
	const struct confstore_list all = confstore_of(model_conf(p->m), rule);

	f->backup =
	    (struct backup_how){ .stop = rule->stop, .exclude = p->exclude };
	for (size_t i = 0; i < all.n; i++) {
		const struct conf_backup there =
		    confstore_rule(model_conf(p->m), rule, all.v[i]);

		explain_backup(p, f->vm, &there, all.v[i]);
		spaceplan_add_schedule(p->space, f->vm, all.v[i], &there);
		if (there.stop && there.at != NULL && f->vm->ncopies > 0)
			continue; /* it waits for its hour */
		if (backupstate_age_ms(p->m, NOTICE_BACKUP, f->vm, all.v[i]) >
		    there.every_ms)
			f->backup.stores.v[f->backup.stores.n++] = all.v[i];
	}
}

/* The time of day that the VM's rule has with an interval of whole days. */
static const char *
time_of_day(const struct protect *p, const struct vm *vm)
{
	const struct conf *conf = model_conf(p->m);
	const struct conf_backup *rule =
	    conf_find_backup(conf, vm->cluster, vm->name);

	if (option(p, "--at") != NULL)
		return option(p, "--at");
	if (rule != NULL &&
	    confinherit_takes(CONF_BACKUP, rule,
		conf_find_setting(CONF_BACKUP, "at")))
		rule = confinherit_parent(conf, CONF_BACKUP, rule);
	return rule != NULL ? rule->at : NULL;
}

/* Returns the interval that is to be saved; NULL if it stays. An interval or a
 * time of day is meant as it is given, and so ends the hourly backups. A rule
 * with either inherits none. */
static const char *
set_schedule(struct protect *p, const char *key, struct conf_backup *rule,
    const struct vm *vm)
{
	const struct conf_backup *saved =
	    conf_find_backup(model_conf(p->m), vm->cluster, vm->name);
	const char *every = option(p, "--backup");
	char own[CONFKEY_TEXT];

	rule->hourly = saved != NULL && saved->hourly;
	if (protect_is_auto(every) || (p->is_bare && rule->every_ms == 0)) {
		every = "daily";
		rule->hourly = true;
		confedit_add(&p->changes, key, "hourly", "true");
	} else if (rule->hourly &&
	    (every != NULL || option(p, "--at") != NULL)) {
		rule->hourly = false;
		if (rule_key(own, CONF_BACKUP, p, vm))
			confedit_add(&p->changes, key, "hourly", "");
	}
	if (every != NULL)
		confedit_add(&p->changes, key, "every", every);
	return every;
}

/* Whether its disks are on thin LVM or ZFS, or are about to move there. */
static bool
suits_hours(const struct protect *p, const struct first *f, const char *exclude)
{
	return f->move != NULL ||
	    !str_same(hourly_obstacle(f->vm, exclude, p->m), HOURLY_UNTRACKED);
}

/* Takes back what unprotect has written. False if there is nothing, or the VM
 * would then follow no other schedule. */
static bool
resume_backups(struct protect *p, const struct vm *vm)
{
	const struct conf *conf = model_conf(p->m);
	const struct conf_backup *own =
	    conf_find_backup(conf, vm->cluster, vm->name);
	const struct conf_backup *general =
	    own != NULL ? confinherit_parent(conf, CONF_BACKUP, own) : NULL;
	char key[CONFKEY_TEXT];

	if (general == NULL || own->every_ms > 0 || general->every_ms == 0 ||
	    !protect_key(key, CONF_BACKUP, vm, p->m))
		return false;
	confedit_add(&p->changes, key, "every", NULL);
	if (own->test_ms == 0)
		confedit_add(&p->changes, key, "test_every", NULL);
	verb_preview(p->out, "Resume the scheduled backups of %s.", vm->name);
	return true;
}

enum { TIME_TEXT = 16 };

/* Adds the changes, and makes them in *rule too, whose time of day goes into
 * `time`. Returns 1, 0 if no option is about backups, or -1. */
static int
change_backup(struct protect *p, struct conf_backup *rule, char time[TIME_TEXT],
    const struct vm *vm)
{
	const char *at = time_of_day(p, vm), *every;
	bool was_scheduled = rule->every_ms > 0, wanted;
	char key[CONFKEY_TEXT];

	rule_key(key, CONF_BACKUP, p, vm);
	every = set_schedule(p, key, rule, vm);
	wanted = pass_on(p, key, "--at", "at") || every != NULL;
	wanted |= pass_on(p, key, "--store", "stores");
	wanted |= set_exclusions(p, key, vm);
	wanted |=
	    pass_or_end(p, key, option(p, "--test"), "test_every", "never");
	wanted |= set_retention(p, key, rule);
	if (p->mode != NULL) {
		rule->stop = strcmp(p->mode, "stop") == 0;
		confedit_add(&p->changes, key, "stop",
		    rule->stop ? "true" : "false");
	} else if (!wanted) {
		return 0;
	}
	if (protect_read_interval(&rule->every_ms, "--backup", every, p->err) !=
	    0)
		return -1;
	if (rule->every_ms == 0)
		return err_set(p->err, ERR_USAGE,
		    "--backup: %s has no schedule yet", vm->name);
	if (option(p, "--at") == NULL &&
	    (rule->every_ms % WINDOW_DAY_MS != 0 || !was_scheduled ||
		(str_same(p->mode, "stop") && at == NULL))) {
		at = rule->every_ms % WINDOW_DAY_MS == 0 ? PROTECT_NIGHT : NULL;
		confedit_add(&p->changes, key, "at", at);
	}
	/* A rule with a time of day inherits no interval of hours. */
	if (at != NULL && every == NULL && rule->every_ms % WINDOW_DAY_MS != 0)
		rule->every_ms = WINDOW_DAY_MS;
	snprintf(time, TIME_TEXT, "%s", at != NULL ? at : "");
	rule->at = at != NULL ? time : NULL;
	rule->stores = p->stores != NULL ? p->stores : rule->stores;
	rule->exclude = p->exclude != NULL ? p->exclude : rule->exclude;
	return 1;
}

static int
set_backup(struct protect *p, struct first *f)
{
	struct conf_backup rule = backupstate_rule(p->m, f->vm);
	bool was_scheduled = rule.every_ms > 0;
	char time[TIME_TEXT];
	int rc;

	if (protect_check_stores(model_conf(p->m), &rule, option(p, "--store"),
		p->err) != 0)
		return -1;
	if (p->is_bare && resume_backups(p, f->vm))
		return 0;
	if ((rc = change_backup(p, &rule, time, f->vm)) <= 0)
		return rc;
	rule.hourly = rule.hourly && suits_hours(p, f, rule.exclude);
	find_stores(p, f, &rule);
	if (explain_extras(p, f->vm) != 0)
		return -1;
	if (f->move != NULL)
		return 0;
	if (verb_protect_try(p->out, f->vm, &rule, p->m, p->err) != 0)
		return -1;
	if (was_scheduled && f->backup.stores.n == 0 && p->exclude == NULL &&
	    p->mode == NULL)
		return 0;
	return backup_plan(&p->trial, f->vm, f->backup, p->m, p->err);
}

/* --- The replica --- */

static int
find_host(struct protect *p, struct first *f, const char *name)
{
	struct replicate r = {
		.vm = f->vm, .pool = option(p, "--pool"), .may_risk = true
	};

	f->move = protect_better_pool(f->vm, p->m);
	if (f->move != NULL && f->mirrored)
		return err_set(p->err, ERR_REFUSED,
		    "--mirror: it needs thin LVM; first run: xendeck move %s "
		    "--pool %s",
		    f->vm->name, f->move->name);
	if (f->move != NULL && !verb_call_flag(p->call, "--move"))
		return err_set(p->err, ERR_REFUSED,
		    "--move: a replica needs thin LVM or ZFS. This option "
		    "first moves %s into the pool %s, with a short shutdown",
		    f->vm->name, f->move->name);
	if (name == NULL || strcasecmp(name, "auto") == 0)
		r.to = protect_choose_host(p->promised_kb,
		    f->move == NULL ? &p->trial : NULL, f->vm, r.pool, p->m,
		    p->err);
	else if (verb_call_host(&r.to, name, p->m, p->err) != 0)
		return -1;
	if ((f->replica = r.to) == MODEL_NONE)
		return -1;
	if (model_host(p->m, r.to)->cluster != f->vm->cluster ||
	    r.to == protect_own_host(f->vm, p->m))
		return err_set(p->err, ERR_USAGE,
		    "--replica: expected another host of the cluster of %s",
		    f->vm->name);
	spaceplan_add_disks(p->space, f->vm, r.to, r.pool,
	    f->mirrored ? SPACE_VMS : SPACE_REPLICAS);
	if (f->move != NULL)
		spaceplan_add_disks(p->space, f->vm, f->move->host,
		    f->move->name, SPACE_VMS);
	if (f->move != NULL)
		return 0;
	risks_free(&p->trial.risks);
	if (replicate_plan(&p->trial, &r, p->m, p->err) != 0)
		return -1;
	f->is_risky = risks_open(&p->trial.risks) != 0;
	return 0;
}

static int
set_loss(struct protect *p, const char *key, struct conf_replica *rule,
    const struct vm *vm, bool is_new)
{
	const char *given = option(p, "--max-loss");
	int64_t delay_ms =
	    model_conf(p->m)->clusters[vm->cluster].fence_delay_ms;
	struct buf text = BUF_INIT(NOTICE_TEXT);

	if (given != NULL && strcasecmp(given, "manual") == 0)
		rule->max_loss_ms = 0;
	else if (given != NULL ? strcasecmp(given, "auto") == 0 : is_new)
		rule->max_loss_ms = protect_default_loss_ms(rule->every_ms,
		    &model_conf(p->m)->clusters[vm->cluster]);
	else if (read_interval(&rule->max_loss_ms, p, "--max-loss") != 0)
		return -1;
	if (rule->max_loss_ms > 0 &&
	    rule->max_loss_ms <= rule->every_ms + delay_ms)
		return err_set(p->err, ERR_USAGE,
		    "--max-loss: it must exceed the interval plus fence_delay; "
		    "try auto");
	units_put_ms(&text, rule->max_loss_ms);
	if (given != NULL || is_new || option(p, "--every") != NULL) {
		/* Each limits the other, so neither is inherited alone. */
		char every[CONF_PRINT_VALUE];

		if (!pass_on(p, key, "--every", "every"))
			confedit_add(&p->changes, key, "every",
			    conf_print_value(every,
				conf_find_setting(CONF_REPLICA, "every"),
				rule));
		confedit_add(&p->changes, key, "max_loss", text.p);
	}
	buf_clear(&text);
	protect_put_loss(&text, rule);
	verb_preview(p->out, "%s", text.p);
	buf_free(&text);
	return 0;
}

/* A rule's pool counts only for a replica that does not exist yet. */
static void
warn_of_other_pool(const struct protect *p, const struct first *f)
{
	const char *wanted = option(p, "--pool");
	uint32_t from = protect_own_host(f->vm, p->m);

	if (wanted == NULL || from == MODEL_NONE)
		return;
	FOR_EACH_HOST (h, p->m) {
		struct diskmove disks = { p->m, f->vm, from, .to = h->id };
		const struct pool *pool;

		if (h->cluster != f->vm->cluster || h->id == from ||
		    (f->replica != MODEL_NONE && f->replica != h->id))
			continue;
		diskmove_list(&disks);
		pool = diskmove_replica_pool(&disks);
		if (pool != NULL && strcmp(pool->name, wanted) != 0)
			verb_warn(p->out,
			    "--pool counts only for a new replica: the one of "
			    "%s on %s stays in %s. To replace it, then run: "
			    "xendeck replica delete %s",
			    f->vm->name, h->name, pool->name, f->vm->name);
	}
}

/* Takes back the exemption that unprotect has written. False if there is none,
 * or the VM would then follow no other rule. */
static bool
end_exemption(struct protect *p, const struct vm *vm)
{
	const struct conf *conf = model_conf(p->m);
	const struct conf_replica *own =
	    conf_match_replica(conf, vm->cluster, vm->name);
	const struct conf_replica *general =
	    own != NULL ? confinherit_parent(conf, CONF_REPLICA, own) : NULL;
	char key[CONFKEY_TEXT];

	if (general == NULL || !conf_is_exemption(conf, own) ||
	    conf_is_exemption(conf, general) ||
	    !protect_key(key, CONF_REPLICA, vm, p->m))
		return false;
	confedit_add(&p->changes, key, "to", NULL);
	verb_preview(p->out, "Resume the replication of %s.", vm->name);
	return true;
}

/* The host of the replica that unprotect has left behind; or NULL. */
static const char *
idle_replica(const struct protect *p, const struct vm *vm)
{
	struct replica r;

	if (conf_find_replica(model_conf(p->m), vm->cluster, vm->name) !=
		NULL ||
	    mirror_has(p->m, vm) || !replication_newest(&r, p->m, vm))
		return NULL;
	return model_host(p->m, r.host)->name;
}

static int
set_replica(struct protect *p, struct first *f)
{
	const struct conf_replica *found =
	    conf_find_replica(model_conf(p->m), f->vm->cluster, f->vm->name);
	const char *host = option(p, "--replica"), *target;
	char key[CONFKEY_TEXT], schedule[PROTECTION_SCHEDULE];
	struct conf_replica rule = { .match = NULL };

	if (p->is_bare && end_exemption(p, f->vm))
		return 0;
	if (p->is_bare)
		host = idle_replica(p, f->vm);
	if (host == NULL && option(p, "--every") == NULL &&
	    option(p, "--max-loss") == NULL && option(p, "--pool") == NULL)
		return 0;
	if (replicaduty_is_needless(f->vm, p->m)) {
		verb_warn(p->out, "%s needs no replica: its disks are shared.",
		    f->vm->name);
		return 0;
	}
	if (host == NULL && found == NULL)
		return err_set(p->err, ERR_USAGE,
		    "--replica: %s has no replica yet", f->vm->name);
	if (found != NULL) {
		rule = *found;
	} else {
		conf_section_defaults(CONF_REPLICA, &rule);
		rule.every_ms = PROTECT_EVERY_MS;
	}
	if (read_interval(&rule.every_ms, p, "--every") != 0 ||
	    (host != NULL && find_host(p, f, host) != 0))
		return -1;
	protect_key(key, CONF_REPLICA, f->vm, p->m);
	if (host != NULL &&
	    (found == NULL || !replicaduty_wants(p->m, f->vm, f->replica)))
		confedit_add(&p->changes, key, "to",
		    model_host(p->m, f->replica)->name);
	pass_on(p, key, "--pool", "pool");
	warn_of_other_pool(p, f);
	if (f->move != NULL)
		verb_warn(p->out,
		    "%s first moves into the pool %s, and is shut down for its "
		    "last changes.",
		    f->vm->name, f->move->name);
	if (host != NULL)
		target = model_host(p->m, f->replica)->name;
	else
		target =
		    strchr(rule.to, ' ') != NULL ? "another host" : rule.to;
	verb_preview(p->out, "Replicate %s to %s %s.", f->vm->name, target,
	    protection_interval(schedule, rule.every_ms));
	return set_loss(p, key, &rule, f->vm, found == NULL);
}

/* --- The mirror --- */

/* It has no rule. --replica and --pool say where its other side goes. */
static int
add_mirror(struct protect *p, struct first *f)
{
	struct replicate r = {
		.vm = f->vm, .pool = option(p, "--pool"), .may_risk = true
	};

	if (option(p, "--every") != NULL || option(p, "--max-loss") != NULL)
		return err_set(p->err, ERR_USAGE,
		    "--mirror: it gets every write at once, so leave out "
		    "--every and --max-loss");
	if (!verb_mirror_is_possible(f->vm, p->m))
		return err_set(p->err, ERR_REFUSED,
		    "--mirror: the hosts must be able to fence each other; "
		    "first run: xendeck ha enable");
	f->mirrored = !mirror_has(p->m, f->vm);
	if (mirrorplan_check_settled(f->vm, p->m, p->err) != 0 ||
	    (f->mirrored && find_host(p, f, option(p, "--replica")) != 0))
		return -1;
	if (!f->mirrored && (r.pool != NULL || option(p, "--replica") != NULL))
		verb_warn(p->out,
		    "--replica and --pool have no effect on %s, which is "
		    "mirrored already.",
		    f->vm->name);
	r.to = f->replica;
	f->replica = MODEL_NONE;
	return verb_mirror_begin(p->out, &r, p->m, p->err);
}

/* --- Future VMs --- */

/* With auto, they get a replica on whichever of two hosts is not their own:
 * those of the present VM `f`. */
static void
change_pattern_replica(struct protect *p, const struct vm *future,
    const struct first *f)
{
	const struct conf_replica *found =
	    conf_find_replica(model_conf(p->m), future->cluster, future->name);
	const char *host = option(p, "--replica");
	bool chooses = host != NULL && f->replica != MODEL_NONE;
	char key[CONFKEY_TEXT], hosts[2 * OBS_NAME_MAX + 2];
	struct conf_replica rule;

	if (found == NULL && !chooses)
		return;
	conf_section_defaults(CONF_REPLICA, &rule);
	rule.every_ms = PROTECT_EVERY_MS;
	if (found != NULL)
		rule = *found;
	rule_key(key, CONF_REPLICA, p, future);
	if (chooses && strcasecmp(host, "auto") != 0) {
		if (found == NULL || !globs_match(found->to, host))
			confedit_add(&p->changes, key, "to", host);
	} else if (found == NULL) {
		snprintf(hosts, sizeof hosts, "%s %s",
		    model_host(p->m, protect_own_host(f->vm, p->m))->name,
		    model_host(p->m, f->replica)->name);
		confedit_add(&p->changes, key, "to", hosts);
	}
	pass_on(p, key, "--pool", "pool");
	read_interval(&rule.every_ms, p, "--every");
	set_loss(p, key, &rule, future, found == NULL);
}

/* The present VMs have shown that the options are valid. An exclusion is for
 * them alone, as it was decided for their data. */
static void
cover_future(struct protect *p, const struct protect_pattern *pattern,
    const struct first *f)
{
	struct vm future = { .id = MODEL_NONE,
		.cluster = pattern->cluster,
		.name = x_strdup(pattern->text) };
	struct conf_backup rule = backupstate_rule(p->m, &future);
	char key[CONFKEY_TEXT], time[TIME_TEXT];
	struct verb_result unseen = { .word = "" };
	struct protect own = *p;
	const bool excludes = p->exclude != NULL && p->exclude[0] != '\0' &&
	    strcasecmp(p->exclude, "nothing") != 0;
	const char *lacking = excludes ? ", but no exclusion" : "";

	if (verb_call_flag(p->call, "--mirror"))
		lacking = excludes ? ", but no mirror and no exclusion" :
				     ", but no mirror";
	own.exclude = excludes ? NULL : p->exclude;
	own.pattern = pattern;
	own.out = &unseen;
	own.err = NULL;
	buf_init(&own.changes, BUF_UNLIMITED);
	if (!verb_call_flag(p->call, "--mirror"))
		change_pattern_replica(&own, &future, f);
	change_backup(&own, &rule, time, &future);
	rule_key(key, CONF_VM, &own, &future);
	pass_on(&own, key, "--priority", "priority");
	if (own.changes.len > 0) {
		protect_pattern_add(&p->changes, own.changes.p, pattern, p->m);
		verb_preview(p->out,
		    "Future VMs that match %s get these settings too%s.",
		    pattern->text, lacking);
	}
	buf_free(&own.changes);
	x_free(future.name);
}

/* One of the pattern's VMs in its cluster, if possible with a new replica; or
 * NULL. */
static const struct first *
find_example(const struct protect_pattern *pattern, const struct first *v,
    size_t n)
{
	const struct first *found = NULL;

	for (const struct first *f = v; f < v + n; f++)
		for (size_t i = 0; i < pattern->vms.n; i++)
			if (f->vm->id == pattern->vms.v[i] &&
			    f->vm->cluster == pattern->cluster &&
			    (found == NULL || found->replica == MODEL_NONE))
				found = f;
	return found;
}

static void
cover_operand(struct protect *p, const char *word, const struct first *v,
    size_t n)
{
	struct protect_pattern pattern = { .text = verb_rules_pattern(word) };
	bool many = false;

	if (pattern.text != NULL)
		targets_add(&pattern.vms, p->m, word, &many, NULL);
	for (; many && pattern.cluster < model_conf(p->m)->nclusters;
	     pattern.cluster++) {
		const struct first *f = find_example(&pattern, v, n);

		if (f != NULL)
			cover_future(p, &pattern, f);
	}
	targets_free(&pattern.vms);
}

/* --- The plan --- */

static int
set_rules(struct protect *p, struct first *f)
{
	char key[CONFKEY_TEXT];

	if (safety_writable(model_conf(p->m), f->vm->cluster, p->err) != 0 ||
	    libvirt_check(p->m, f->vm->cluster, f->vm->name, p->err) != 0 ||
	    (verb_call_flag(p->call, "--mirror") ? add_mirror(p, f) :
						   set_replica(p, f)) != 0 ||
	    set_backup(p, f) != 0)
		return -1;
	protect_key(key, CONF_VM, f->vm, p->m);
	if (pass_on(p, key, "--priority", "priority"))
		verb_preview(p->out, "Give %s the priority %s.", f->vm->name,
		    option(p, "--priority"));
	return 0;
}

static int
add_move(const struct protect *p, const struct first *f)
{
	struct newvm n = { .moved = f->vm,
		.host = f->move->host,
		.pool_name = f->move->name };
	int rc = relocate_plan(&p->out->plan, &n, p->m, p->err);

	newvm_free(&n);
	return rc;
}

static int
add_copies(const struct protect *p, const struct first *f)
{
	const struct replicate r = { f->vm, f->replica,
		.pool = option(p, "--pool"), .may_risk = true };
	struct plan *plan = &p->out->plan;
	uint32_t backup;

	if (f->replica != MODEL_NONE &&
	    replicate_plan(plan, &r, p->m, p->err) != 0)
		return -1;
	backup = (uint32_t)plan->n;
	if (f->backup.stores.n > 0 &&
	    backup_plan(plan, f->vm, f->backup, p->m, p->err) != 0)
		return -1;
	if (f->backup.stores.n > 0 && f->replica != MODEL_NONE)
		plan_behind(plan, backup, backup - 1);
	return 0;
}

/* Moves come first, or guard would copy the old disks meanwhile. A guard makes
 * the first copies itself, as soon as it has the rules. */
static int
add_steps(struct protect *p, const struct first *v, size_t n)
{
	struct plan *plan = &p->out->plan;
	bool guarded = true;
	size_t saved;

	for (size_t i = 0; i < n; i++) {
		if (v[i].move != NULL && add_move(p, &v[i]) != 0)
			return -1;
		if ((v[i].replica != MODEL_NONE || v[i].mirrored) &&
		    replica_autostart_hand_over(plan, &p->changes, p->m,
			v[i].vm))
			verb_preview(p->out,
			    "Guard starts %s at boot, in place of xendomains.",
			    v[i].vm->name);
		if (v[i].replica != MODEL_NONE &&
		    controller_of(p->m, v[i].vm, MODEL_NONE) != TRI_NO)
			verb_warn(p->out,
			    "If %s is a domain controller, use --mirror. Guard "
			    "uses its replica only after: xendeck rule set %s "
			    "--domain-controller no",
			    v[i].vm->name, v[i].vm->name);
		if (guarded &&
		    (v[i].backup.stores.n > 0 || option(p, "--test") != NULL ||
			v[i].replica != MODEL_NONE ||
			option(p, "--backup") != NULL || p->mode != NULL))
			guarded = !verb_warn_unguarded(p->out, v[i].vm->cluster,
			    p->m);
	}
	if (guarded && p->trial.n + plan->n > 0 && !str_same(p->mode, "stop") &&
	    !verb_call_flag(p->call, "--mirror"))
		verb_preview(p->out,
		    "Guard starts the copies that are due at once.");
	if (p->changes.len > 0 &&
	    settings_plan(p->out, p->changes.p, v->vm->host, p->m, p->err) != 0)
		return -1;
	if (p->out->incomplete) {
		plan_cut(plan, 0);
		return 0;
	}
	saved = plan->n;
	for (size_t i = 0; i < n; i++)
		if ((!guarded || v[i].is_risky) && v[i].move == NULL &&
		    !v[i].mirrored && add_copies(p, &v[i]) != 0)
			return -1;
	for (size_t i = saved; saved > 0 && i < plan->n; i++)
		if (plan->steps[i].nafter == 0)
			plan_after(plan, (uint32_t)i, (uint32_t)saved - 1);
	return 0;
}

/* settings_plan reports the options that a store ignores. */
static void
warn_of_idle_options(const struct protect *p, const struct first *v, size_t n)
{
	bool moves = false;

	for (size_t i = 0; i < n; i++)
		moves |= v[i].move != NULL;
	if (!moves && verb_call_flag(p->call, "--move"))
		verb_warn(p->out,
		    "--move has no effect: it only moves disks that are on "
		    "thick LVM or in files, and only with --replica.");
	if (verb_call_flag(p->call, "--shared-link") &&
	    p->out->plan.risks.why[RISK_EXPOSED] == NULL)
		verb_warn(p->out,
		    "--shared-link has no effect: no new mirror crosses a "
		    "bridge with guests.");
	for (const struct verb_option *o = p->call->verb->options;
	     o->name != NULL; o++)
		if (verb_call_option(p->call, o->name) != NULL &&
		    option(p, o->name) == NULL &&
		    !globs_match("--backup --replica", o->name))
			verb_warn(p->out,
			    "%s none has no effect; see xendeck protect "
			    "--help.",
			    o->name);
}

static bool
is_none(const struct protect *p, const char *name)
{
	return verb_call_option(p->call, name) != NULL &&
	    option(p, name) == NULL;
}

/* Who types only "none" expects a protection to end. */
static int
report_no_change(struct protect *p)
{
	if (!is_none(p, "--backup") && !is_none(p, "--replica")) {
		verb_warn(p->out, "Nothing to do: no setting changes.");
		return 0;
	}
	err_set(p->err, ERR_USAGE,
	    "nothing to change, since \"none\" leaves a part as it is. To end "
	    "backups or a replica, run: xendeck unprotect");
	return err_because(p->err, BECAUSE_MADE_BEFORE);
}

static int
plan_targets(struct protect *p, const struct targets *t)
{
	struct first *v = x_calloc(t->n, sizeof *v);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < t->n; i++) {
		v[i] = (struct first){ model_vm(p->m, t->v[i]),
			.replica = MODEL_NONE };
		rc = set_rules(p, &v[i]);
	}
	for (size_t i = 0; rc == 0 && i < p->call->args.n; i++)
		cover_operand(p, p->call->args.v[i], v, t->n);
	if (rc == 0 && p->out->preview[0] == '\0' &&
	    p->out->warning[0] == '\0') {
		rc = report_no_change(p);
	} else if (rc == 0) {
		warn_of_idle_options(p, v, t->n);
		verb_preview_space(p->out, p->space, CONF_NO_CLUSTER);
		rc = add_steps(p, v, t->n);
	}
	x_free(v);
	return rc;
}

static bool
is_bare(const struct verb_call *call)
{
	for (const struct verb_option *o = call->verb->options; o->name != NULL;
	     o++)
		if (o->value != NULL ? verb_call_option(call, o->name) != NULL :
				       verb_call_flag(call, o->name))
			return false;
	return true;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct spaceplan space;
	struct protect p = { call, m, out,
		.promised_kb = protect_promised_kb(m), .space = &space,
		.err = err };
	struct targets t = { .v = NULL };
	int rc = verb_call_targets(&t, &out->plan, call, m, err);

	buf_init(&p.changes, BUF_UNLIMITED);
	plan_init(&p.trial);
	spaceplan_init(&space, m, model_conf(m));
	p.is_bare = is_bare(call);
	p.stores = read_list(&p, "--store");
	p.exclude = read_list(&p, "--exclude");
	if (rc == 0 && t.n > VMS_MAX)
		rc = err_set(err, ERR_USAGE,
		    "that is more than %d VMs; use protect --all", VMS_MAX);
	if (rc == 0)
		rc = verb_call_choice(&p.mode, call, "--mode", "snapshot|stop",
		    err);
	if (rc == 0)
		rc = plan_targets(&p, &t);
	plan_free(&p.trial);
	spaceplan_free(&space);
	buf_free(&p.changes);
	x_free(p.stores);
	x_free(p.exclude);
	x_free(p.promised_kb);
	targets_free(&t);
	return rc;
}

const struct verb verb_protect = {
	.name = "protect",
	.also = ALSO("vm protect", "protection add", "protection set"),
	.title = "Schedule backups and a replica",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--backup", "INTERVAL", IS_INTERVAL,
			       .help = "auto, hourly, daily, weekly or such as "
				       "6h; none: no change" },
	    { "--at", "TIME",
		.help = "the time of day of a daily or weekly backup "
			"(" PROTECT_NIGHT ")" },
	    { "--mode", "snapshot|stop", IS_CHOICE,
		.help =
		    "snapshot, or stop to shut the VM down for each backup" },
	    { "--keep-last", "N", .help = "keep the newest N backups" },
	    { "--keep-hourly", "N", .help = "and one for each of N hours" },
	    { "--keep-daily", "N", .help = "and one for each of N days" },
	    { "--keep-weekly", "N", .help = "and one for each of N weeks" },
	    { "--keep-monthly", "N", .help = "and one for each of N months" },
	    { "--store", "STORE,...", IS_STORE | IS_SEVERAL,
		.help = "all the stores that get its backups" },
	    { "--exclude", "DISK,...", IS_SEVERAL,
		.help = "leave out disks, such as xvdb or *-swap; or nothing" },
	    { "--test", "INTERVAL", IS_INTERVAL,
		.help = "how often guard boots and checks a backup; or never" },
	    { "--replica", "HOST|auto", IS_HOST | IS_CHOICE,
		.help = "keep a copy of its local disks there; none changes "
			"nothing" },
	    { "--every", "INTERVAL", IS_INTERVAL,
		.help = "the greatest age of the replica (5m)" },
	    { "--max-loss", "TIME|auto|manual", IS_CHOICE,
		.help = "the writes that an automatic failover may lose" },
	    OPTION_NO_ENCRYPT, OPTION_SECOND_COPY,
	    { "--mirror",
		.help =
		    "send every write there at once, so that none is lost" },
	    { "--shared-link",
		.help =
		    "let the mirror cross a bridge with guests, unencrypted" },
	    { "--pool", "NAME", IS_POOL,
		.help = "the pool for the replica or mirror" },
	    { "--move",
		.help = "first move disks from thick LVM or files into a thin "
			"pool" },
	    { "--priority", "1-9",
		.help = "which VM gets memory first after a failure; 1 is "
			"highest" },
	    { "--all",
		.help =
		    "all present and future VMs: see protect --all --help" }),
	.help = "schedule backups and a replica for VMs",
	.details =
	    "It saves these choices in a rule for each VM, which follows the "
	    "general rule in all else, and starts the first copies. "
	    "A pattern also covers future VMs, but not with --exclude. Without "
	    "options, it undoes unprotect. "
	    "--backup auto, the default without options, is hourly on thin LVM "
	    "and ZFS, in a store that is a directory or on a host, and "
	    "otherwise "
	    "daily. Guard keeps the copies up. By default, it fails over to a "
	    "replica "
	    "of up to 46 minutes, or three long intervals. "
	    "--mirror needs ha enable and thin LVM, and restarts the VM once.",
	.misuse = { "--interval",
	    "use --backup for backups, or --every for the replica" },
	.search = "nightly replication ha priority retention mirror drbd",
	.callings = "schedule, backup schedule, change backup schedule, "
		    "backup job, create backup job, retention, backup "
		    "retention, backup policy, automatic backups, setup "
		    "replication, enable replication, replication schedule, "
		    "replication job",
	.examples =
	    "protect 'db*' --backup daily --keep-daily 14 --priority 1\n"
	    "protect sandbox2 --backup daily --replica auto --every 5m",
	.plan = plan,
	.conclude = verb_protect_conclude,
	.wants = WANT_POOLS | WANT_STORES,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields = &verb_protect_form,
	.done_if = BECAUSE_MADE_BEFORE,
};
