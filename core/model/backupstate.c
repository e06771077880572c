/* Reads the journal's notices about a VM's backups. */
#include "core/model/backupstate.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/model/current.h"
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

const char *
backupstate_why_unknown(const struct notice *n)
{
	return n != NULL ? str_after(n->text, BACKUPSTATE_UNKNOWN) : NULL;
}

bool
backupstate_is_bad(const struct notice *n)
{
	return n != NULL && n->text[0] != '\0' &&
	    backupstate_why_unknown(n) == NULL;
}

const struct notice *
backupstate_bad_test(const struct model *m, const struct vm *vm)
{
	const struct notice *last =
	    notice_find(m, NOTICE_BACKUP_TESTED, vm->cluster, vm->name);
	const struct notice *verdict =
	    notice_find(m, NOTICE_VERDICT, vm->cluster, vm->name);

	if (backupstate_why_unknown(last) == NULL)
		return backupstate_is_bad(last) ? last : NULL;
	if (verdict != NULL &&
	    backupstate_test_result(verdict->text) == BACKUPSTATE_FAILED)
		return verdict;
	return NULL;
}

bool
backupstate_is_suspect(const struct model *m, const struct vm *vm,
    const char *store)
{
	return backupstate_is_bad(backupstate_notice(m, NOTICE_BACKUP_VERIFIED,
	    vm, store));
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

const struct host *
backupstate_absent_host(const struct model *m, const struct vm *vm,
    const char *store)
{
	const uint32_t hosts[] = { vm->ncopies > 0 ? vm->host :
						     current_holder(m, vm),
		confstore_host(model_conf(m), store) };

	for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++)
		if (hosts[i] < model_nhosts(m) &&
		    model_host(m, hosts[i])->health != HOST_LIVE)
			return model_host(m, hosts[i]);
	return NULL;
}

const char *const backupstate_results[BACKUPSTATE_RESULTS] = {
	[BACKUPSTATE_PASSED] = "passed",
	[BACKUPSTATE_STARTED] = "started",
	[BACKUPSTATE_FAILED] = "failed",
};

enum backupstate_result
backupstate_test_result(const char *verdict)
{
	for (enum backupstate_result r = 0; r < BACKUPSTATE_FAILED; r++)
		if (str_begins(str_after(verdict, backupstate_results[r]), ":"))
			return r;
	return BACKUPSTATE_FAILED;
}
