/* The part of protect's preview that says which backups can work, and at what
 * price. A stopped VM is judged as if it ran, because the rule outlasts that.
 */
#include "tui/cmd/protection/protect_trial.h"

#include <stdio.h>

#include "core/actions/comeback.h"
#include "core/base/units.h"
#include "core/model/vmrule.h"
#include "core/pools/vmdisk.h"
#include "core/storage/backup.h"
#include "core/storage/backup_live.h"

enum {
	ASSUMED_KB_S = 100 << 10, /* a hard disk, or gigabit Ethernet */
	RESTART_S = 120,
	PRICE_TEXT = 160,
	NAMED = 5,
	NAMES_MAX = 2000,
};

/* "about 9 min (40G at 100M/s)". Returns out. */
static const char *
price_of(char out[PRICE_TEXT], const struct backup_live *l,
    const struct conf_backup *rule, const struct conf *conf)
{
	int64_t kb = l->kb * (int64_t)confstore_of(conf, rule).n,
		kb_s = ASSUMED_KB_S;
	char time[UNITS_TEXT], size[UNITS_TEXT], rate[UNITS_TEXT];

	if (conf->backup_kb_s > 0 && conf->backup_kb_s < kb_s)
		kb_s = conf->backup_kb_s;
	if (l->has_plain_device)
		snprintf(out, PRICE_TEXT,
		    "as long as it takes to read all of its disks");
	else
		snprintf(out, PRICE_TEXT,
		    "about %s (%s at %s/s, and a restart)",
		    units_text_age(time, (kb / kb_s + RESTART_S) * 1000),
		    units_text_kb(size, kb), units_text_kb(rate, kb_s));
	return out;
}

/* Where the host is not listed, the backup's own plan has the better reason. */
static bool
needs_stop(struct backup_live *l, const struct vm *vm,
    const struct conf_backup *rule, const struct model *m, struct err *why)
{
	uint32_t host;

	if (backup_live_judge(l, vm, rule->exclude, m, why) != 0)
		return vmdisk_any_definition(&host, vm, m, NULL) != NULL &&
		    inventory_of(m)
			->host_error[vm->ncopies > 0 ? vm->host : host] == NULL;
	if (l->files == NULL || !l->files->lacks_reflinks)
		return false;
	err_set(why, ERR_REFUSED, "the file system of %s has no snapshots",
	    l->files->directory);
	return true;
}

/* Whether a backup may shut the VM down. Only a running one can be judged. */
static bool
can_stop(const struct vm *vm, const struct model *m, struct err *why)
{
	return vm->ncopies == 0 ||
	    comeback_check(m, vm, vm->host, COMEBACK_AS_IT_RAN, why) == 0;
}

/* Returns whether there is one. */
static bool
warn_of_limit(struct verb_result *out, const struct vm *vm,
    const struct backup_live *l, const struct model *m)
{
	struct err refusal;

	if (l->files != NULL && !can_stop(vm, m, &refusal))
		verb_warn(out,
		    "%s: its backups need reflinks in %s, as it cannot be shut "
		    "down for them: %s.",
		    vm->name, l->files->directory, refusal.msg);
	else if (l->files != NULL)
		verb_warn(out,
		    "%s: its backups need reflinks in %s. If the first one "
		    "fails, run: xendeck protect %s --mode stop",
		    vm->name, l->files->directory, vm->name);
	else if (l->size.pool != NULL &&
	    l->size.percent < model_conf(m)->snapshot_percent)
		verb_warn(out,
		    "%s: %s is nearly full, so a backup fails if over %d %% of "
		    "a disk changes meanwhile.",
		    vm->name, l->size.pool->name, l->size.percent);
	else
		return false;
	return true;
}

int
verb_protect_try(struct verb_result *out, const struct vm *vm,
    const struct conf_backup *rule, const struct model *m, struct err *err)
{
	char price[PRICE_TEXT];
	struct backup_live l;
	struct err why, refusal;
	bool must_stop = needs_stop(&l, vm, rule, m, &why);

	price_of(price, &l, rule, model_conf(m));
	if (rule->stop && rule->at != NULL)
		verb_warn(out,
		    "Each backup shuts %s down for %s. That begins only in the "
		    "three hours from %s.",
		    vm->name, price, rule->at);
	else if (rule->stop)
		verb_warn(out,
		    "Each backup shuts %s down for %s, at any time of day.",
		    vm->name, price);
	else if (must_stop && !can_stop(vm, m, &refusal))
		return err_set(err, why.kind,
		    "%s. It cannot be shut down for a backup either: %s",
		    why.msg, refusal.msg);
	else if (must_stop && vm->ncopies > 0)
		return err_set(err, why.kind,
		    "--mode: %s. With --mode stop, each backup shuts %s down "
		    "for %s",
		    why.msg, vm->name, price);
	else if (must_stop)
		verb_warn(out,
		    "%s gets no backup while it runs: %s. --mode stop would "
		    "shut it down for %s.",
		    vm->name, why.msg, price);
	else
		warn_of_limit(out, vm, &l, m);
	return 0;
}

static int
try_plan(const struct vm *vm, const struct conf_backup *rule,
    const struct model *m, struct err *err)
{
	const struct backup_how how = { .stop = rule->stop,
		.exclude = rule->exclude };
	struct plan trial;
	int rc;

	plan_init(&trial);
	rc = backup_plan(&trial, vm, how, m, err);
	plan_free(&trial);
	return rc;
}

void
verb_protect_try_all(struct verb_result *out, uint32_t cluster,
    const struct conf *after, const struct model *m)
{
	const char *prefix =
	    after->nclusters > 1 ? after->clusters[cluster].name : "";
	struct buf names = BUF_INIT(NAMES_MAX);
	size_t failing = 0, limited = 0;

	FOR_EACH_VM (vm, m) {
		const struct conf_backup *rule = vmrule_backup(after, vm);
		char price[PRICE_TEXT];
		struct backup_live l;
		struct err why, refusal;

		if (vm->cluster != cluster ||
		    (!vm->defined && vm->ncopies == 0) || rule == NULL ||
		    rule->every_ms == 0)
			continue;
		if (needs_stop(&l, vm, rule, m, &why) && !rule->stop &&
		    can_stop(vm, m, &refusal)) {
			buf_printf(&names, " %s%s%s", prefix,
			    prefix[0] != '\0' ? "/" : "", vm->name);
			if (failing++ < NAMED)
				verb_warn(out,
				    "%s gets no backup while it runs: %s. A "
				    "shutdown would last %s.",
				    vm->name, why.msg,
				    price_of(price, &l, rule, after));
		} else if (try_plan(vm, rule, m, &why) != 0) {
			if (failing++ < NAMED)
				verb_warn(out,
				    "%s cannot be backed up now: %s.", vm->name,
				    why.msg);
		} else if (!rule->stop && limited < NAMED) {
			limited += warn_of_limit(out, vm, &l, m);
		}
	}
	if (failing > NAMED)
		verb_warn(out, "In all, %zu VMs get no backup.", failing);
	if (names.len > 0)
		verb_warn(out,
		    "To allow a shutdown for each backup, then run: xendeck "
		    "protect%s --mode stop",
		    names.p);
	buf_free(&names);
}
