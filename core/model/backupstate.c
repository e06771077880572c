/* Compares the journal's notices about a VM's backups with its rule. */
#include "core/model/backupstate.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/xen/hostsetup.h"

const char *
backupstate_name(char out[NOTICE_KEY], const char *store, const char *vm)
{
	if (confstore_is_main(store))
		snprintf(out, NOTICE_KEY, "%.255s", vm);
	else
		snprintf(out, NOTICE_KEY, "%.40s/%.255s", store, vm);
	return out;
}

const char *
backupstate_place(const struct conf *conf, const char *store)
{
	const char *location = confstore_location(conf, store);

	return location != NULL ? location : "-";
}

const struct notice *
backupstate_notice(const struct model *m, enum notice_kind kind,
    const struct vm *vm, const char *store)
{
	char name[NOTICE_KEY];

	return notice_find(m, kind, vm->cluster,
	    confstore_is_main(store) ? vm->name :
				       backupstate_name(name, store, vm->name));
}

int64_t
backupstate_age_ms(const struct model *m, enum notice_kind kind,
    const struct vm *vm, const char *store)
{
	const struct notice *n = backupstate_notice(m, kind, vm, store);

	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) : INT64_MAX;
}

int64_t
backupstate_newest_ms(const struct model *m, const struct vm *vm)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	int64_t least = INT64_MAX;

	for (size_t i = 0; i < all.n; i++) {
		int64_t ms = backupstate_age_ms(m, NOTICE_BACKUP, vm, all.v[i]);

		least = ms < least ? ms : least;
	}
	return least;
}

static const struct conf_backup *
rule_of(const struct model *m, const struct vm *vm)
{
	return conf_find_backup(model_conf(m), vm->cluster, vm->name);
}

struct conf_backup
backupstate_rule(const struct model *m, const struct vm *vm)
{
	return confstore_rule(model_conf(m), rule_of(m, vm), CONFSTORE_MAIN);
}

struct confstore_list
backupstate_stores(const struct model *m, const struct vm *vm)
{
	return confstore_of(model_conf(m), rule_of(m, vm));
}

bool
backupstate_is_suspect(const struct model *m, const struct vm *vm,
    const char *store)
{
	const struct notice *n =
	    backupstate_notice(m, NOTICE_BACKUP_VERIFIED, vm, store);

	return n != NULL && n->text[0] != '\0';
}

const struct host *
backupstate_lacking_host(const struct model *m, const char *store)
{
	uint32_t host = confstore_host(model_conf(m), store);

	if (host == CONF_NO_HOST ||
	    hostsetup_get(model_setup(m, host), "absent", "store") == NULL)
		return NULL;
	return model_host(m, host);
}

/* Just after its set-up, a store is newer than its host's last report. */
static bool
has_lost_store(const struct model *m, const struct vm *vm, const char *store)
{
	enum { REPORT_MS = 2 * 60 * 1000 };

	return backupstate_lacking_host(m, store) != NULL &&
	    backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL &&
	    backupstate_age_ms(m, NOTICE_BACKUP, vm, store) > REPORT_MS;
}

/* Such a guard takes up what has never been tried, and notes any failure. */
static bool
is_guard_at_work(const struct model *m, const struct vm *vm)
{
	return !model_conf(m)->clusters[vm->cluster].read_only &&
	    notice_find(m, NOTICE_GUARD, vm->cluster, "") != NULL &&
	    notice_find(m, NOTICE_HOLD, vm->cluster, "") == NULL;
}

static bool
is_first_under_way(const struct model *m, const struct vm *vm,
    const char *store)
{
	if (backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL)
		return false;
	return backupstate_notice(m, NOTICE_BACKUP_BEGUN, vm, store) != NULL ||
	    (backupstate_notice(m, NOTICE_BACKUP_TRIED, vm, store) == NULL &&
		is_guard_at_work(m, vm));
}

static bool
is_overdue(const struct model *m, int64_t age_ms, int64_t every_ms)
{
	return notice_is_followed(m) && every_ms > 0 &&
	    age_ms > every_ms * 3 / 2;
}

static const char *
store_trouble(const struct model *m, const struct vm *vm,
    const struct conf_backup *rule, const char *store)
{
	if (has_lost_store(m, vm, store))
		return "a host has lost its backup store; run: xendeck protect "
		       "--all";
	for (enum notice_kind k = NOTICE_BACKUP_TRIED;
	     k <= NOTICE_BACKUP_VERIFIED; k++) {
		const struct notice *n = backupstate_notice(m, k, vm, store);

		if (n != NULL && n->text[0] != '\0')
			return n->text;
	}
	if (rule == NULL ||
	    !is_overdue(m, backupstate_age_ms(m, NOTICE_BACKUP, vm, store),
		confstore_rule(model_conf(m), rule, store).every_ms) ||
	    is_first_under_way(m, vm, store))
		return NULL;
	return confstore_is_main(store) ?
	    "its backup is overdue" :
	    "its backup in a further store is overdue";
}

/* Without a schedule no good test will follow, so a newer backup must do. */
static bool
is_superseded(const struct notice *test, const struct model *m,
    const struct vm *vm, const struct conf_backup *rule)
{
	return (rule == NULL || rule->test_ms == 0) &&
	    backupstate_newest_ms(m, vm) <
	    notice_since_ms(m, notice_at_ms(test));
}

/* It counts again once a VM whose schedule had ended gets a new one. */
static bool
has_failed_verdict(const struct model *m, const struct vm *vm,
    const struct conf_backup *rule)
{
	const struct notice *n =
	    notice_find(m, NOTICE_VERDICT, vm->cluster, vm->name);

	return n != NULL && str_after(n->text, "failed") != NULL &&
	    !is_superseded(n, m, vm, rule);
}

static const char *
test_trouble(const struct model *m, const struct vm *vm,
    const struct conf_backup *rule)
{
	const struct notice *n =
	    notice_find(m, NOTICE_BACKUP_TESTED, vm->cluster, vm->name);

	if (n != NULL && n->text[0] != '\0' && !is_superseded(n, m, vm, rule))
		return n->text;
	if (n == NULL && rule != NULL && rule->every_ms > 0 &&
	    has_failed_verdict(m, vm, rule))
		return "its last restore test failed";
	if (rule != NULL && (n != NULL || !is_guard_at_work(m, vm)) &&
	    is_overdue(m, notice_age_ms(m, NOTICE_VERDICT, vm), rule->test_ms))
		return "its restore test is overdue";
	return NULL;
}

const char *
backupstate_test_trouble(const struct model *m, const struct vm *vm)
{
	return test_trouble(m, vm, rule_of(m, vm));
}

const char *
backupstate_trouble(const struct model *m, const struct vm *vm)
{
	const struct conf_backup *rule = rule_of(m, vm);
	const struct confstore_list stores = confstore_of(model_conf(m), rule);
	const char *trouble = NULL;

	for (size_t i = 0; trouble == NULL && i < stores.n; i++)
		trouble = store_trouble(m, vm, rule, stores.v[i]);
	return trouble != NULL ? trouble : test_trouble(m, vm, rule);
}
