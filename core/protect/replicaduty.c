/* The schedule of replication, and its alarm. */
#include "core/protect/replicaduty.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/mirror.h"
#include "core/protect/mirrorfault.h"

enum { RETRY_MS = 60000, GRACE_MS = 60000 };

bool
replicaduty_is_needless(const struct vm *vm, const struct model *m)
{
	uint32_t from = devreach_origin(m, vm);

	if (mirror_has(m, vm))
		return true;
	if (from >= model_nhosts(m))
		from = vm->def_host;
	for (uint32_t i = 0; from < model_nhosts(m) && i < model_nhosts(m); i++)
		if (i != from && model_host(m, i)->cluster == vm->cluster &&
		    devreach_is_shared(m, vm, from, i))
			return true;
	return false;
}

/* No rule is for a mirrored VM. That for all VMs also skips those that have no
 * replica, and need none. */
static const struct conf_replica *
rule_of(const struct model *m, const struct vm *vm)
{
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(m), vm->cluster, vm->name);

	if (rule == NULL || mirror_has(m, vm))
		return NULL;
	if (strcmp(rule->match, "*") == 0 && current_newest(m, vm) == NULL &&
	    replicaduty_is_needless(vm, m))
		return NULL;
	return rule;
}

static int64_t
age_of(const struct model *m, const struct notice *n)
{
	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) : INT64_MAX;
}

static bool
is_outdated(const struct model *m, const struct vm *vm, uint32_t host)
{
	return current_successor(m, vm, host) != MODEL_NONE;
}

bool
replicaduty_has_had(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *top = current_newest(m, vm);
	const struct hostcopy *own = copyindex_on(m, vm, host);

	if (own != NULL && own->r.role != COPYRECORD_GONE)
		return true;
	return replication_notice(m, NOTICE_REPLICA_TRIED, vm, host) != NULL ||
	    (top != NULL && top->r.role != COPYRECORD_GONE &&
		copyrecord_peer(&top->r, model_host(m, host)->name) != NULL);
}

/* A VM that has come to one of its rule's hosts replicates back to where it
 * came from. */
bool
replicaduty_wants(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct conf_replica *rule = rule_of(m, vm);
	uint32_t origin = devreach_origin(m, vm);

	if (host == origin || model_host(m, host)->cluster != vm->cluster ||
	    (vm->ncopies == 0 && !vm->defined))
		return false;
	if (is_outdated(m, vm, host))
		return true;
	if (rule == NULL)
		return false;
	return globs_match(rule->to, model_host(m, host)->name) ||
	    (origin < model_nhosts(m) &&
		globs_match(rule->to, model_host(m, origin)->name) &&
		replicaduty_has_had(m, vm, host));
}

bool
replicaduty_is_due(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct conf_replica *rule = rule_of(m, vm);
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	int64_t wait_ms = rule != NULL ? rule->every_ms : RETRY_MS;

	if (!replicaduty_wants(m, vm, host))
		return false;
	if (tried != NULL && tried->text[0] == '\0' &&
	    replicaduty_age_ms(m, vm, host) == INT64_MAX)
		return true;
	if (tried != NULL && tried->text[0] != '\0' && wait_ms > RETRY_MS)
		wait_ms = RETRY_MS;
	return age_of(m, tried) >= wait_ms;
}

/* The journal is first to know of a round, as a host reports only every few
 * seconds. */
int64_t
replicaduty_time_ms(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct notice *n =
	    replication_notice(m, NOTICE_REPLICATED, vm, host);
	uint32_t origin;
	struct replica r;
	int64_t ms = 0;

	if (n == NULL && copyindex_on(m, vm, host) == NULL)
		return 0;
	origin = devreach_origin(m, vm);
	if (n != NULL && conf_find_host(model_conf(m), n->text) == origin)
		ms = notice_at_ms(n);
	if (replication_find(&r, m, vm, host) && r.source == origin)
		return r.ms > ms || notice_since_ms(m, ms) == INT64_MAX ? r.ms :
									  ms;
	return !copyindex_is_known(m, host) || notice_is_recent(m, n) ? ms : 0;
}

static int64_t
age_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	int64_t ms = replicaduty_time_ms(m, vm, host);

	return ms > 0 ? notice_since_ms(m, ms) : INT64_MAX;
}

int64_t
replicaduty_age_ms(const struct model *m, const struct vm *vm, uint32_t host)
{
	int64_t least = INT64_MAX;

	if (host != MODEL_NONE)
		return age_on(m, vm, host);
	if (notice_next(m, NOTICE_REPLICATED, NULL) == NULL &&
	    current_newest(m, vm) == NULL)
		return INT64_MAX;
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		int64_t ms = age_on(m, vm, i);

		least = ms < least ? ms : least;
	}
	return least;
}

/* One round may be missed, unless that would stop guard's failover. */
static int64_t
late_ms(const struct conf_replica *rule)
{
	int64_t ms = 2 * rule->every_ms + GRACE_MS;

	return rule->max_loss_ms > 0 && rule->max_loss_ms < ms ?
	    rule->max_loss_ms :
	    ms;
}

/* False for a VM that was deleted while an outdated copy was away. */
static bool
has_current_copy(const struct model *m, const struct vm *vm)
{
	if (current_newest(m, vm) == NULL ||
	    current_holder(m, vm) != MODEL_NONE)
		return true;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (def_of_vm(m, vm, i) != NULL && !is_outdated(m, vm, i))
			return true;
	return false;
}

static const char *
trouble_on(char out[NOTICE_TEXT], const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct conf_replica *rule = rule_of(m, vm);
	const struct host *h = model_host(m, host);
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	int64_t ms = age_on(m, vm, host);

	if (!has_current_copy(m, vm) && !is_outdated(m, vm, host))
		return NULL;
	if (is_outdated(m, vm, host) && h->health == HOST_LIVE &&
	    vm_copy_on(vm, host) != NULL)
		snprintf(out, NOTICE_TEXT,
		    "%s runs it on its outdated disks; run: xendeck kill %s "
		    "--on %s",
		    h->name, vm->name, h->name);
	else if (is_outdated(m, vm, host) && h->health == HOST_LIVE)
		snprintf(out, NOTICE_TEXT,
		    "%s has its outdated disks; run: xendeck %s %s", h->name,
		    has_current_copy(m, vm) ? "replicate" : "delete", vm->name);
	else if (tried != NULL && tried->text[0] != '\0' &&
	    host != devreach_origin(m, vm) && !mirror_has(m, vm))
		snprintf(out, NOTICE_TEXT, "%s", tried->text);
	else if (ms == INT64_MAX && replicaduty_time_ms(m, vm, host) > 0)
		snprintf(out, NOTICE_TEXT,
		    "the age of its replica on %s is unknown, as its time is "
		    "in the future; check the clock, then run: xendeck "
		    "replicate %s",
		    h->name, vm->name);
	else if (rule == NULL || !replicaduty_wants(m, vm, host) ||
	    ms <= late_ms(rule))
		return NULL;
	else if (ms == INT64_MAX)
		snprintf(out, NOTICE_TEXT, "it has no replica on %s", h->name);
	else
		snprintf(out, NOTICE_TEXT, "its replica on %s is late",
		    h->name);
	return out;
}

/* A host that has not been tried yet raises no alarm. */
static bool
is_in_doubt(const struct model *m, const struct vm *vm)
{
	uint32_t host = current_doubt(m, vm), holder = current_holder(m, vm);

	return host != MODEL_NONE && holder != MODEL_NONE &&
	    (model_host(m, host)->link == LINK_DOWN ||
		model_has_fresh_defs(m, host)) &&
	    model_host(m, holder)->health == HOST_LIVE;
}

static bool
runs_outdated(char out[NOTICE_TEXT], const struct model *m, const struct vm *vm)
{
	uint32_t newer = current_successor(m, vm, vm->host);

	if (newer == MODEL_NONE || vm->ncopies != 1 ||
	    !model_has_fresh_defs(m, vm->host))
		return false;
	snprintf(out, NOTICE_TEXT,
	    "it runs on %.64s from outdated disks; stop it, and start it on "
	    "%.64s",
	    model_host(m, vm->host)->name, model_host(m, newer)->name);
	return true;
}

const char *
replicaduty_trouble(char out[NOTICE_TEXT], const struct model *m,
    const struct vm *vm, uint32_t host)
{
	bool wanted = false;
	struct err why;

	if (host == MODEL_NONE && mirrorfault_of_vm(m, vm) != NULL) {
		snprintf(out, NOTICE_TEXT, "%s", mirrorfault_of_vm(m, vm));
		return out;
	}
	if (!replicaduty_any(m) || (vm->ncopies == 0 && !vm->defined))
		return NULL;
	if (current_check_split(m, vm, &why) != 0 ||
	    (is_in_doubt(m, vm) && current_check_doubt(m, vm, &why) != 0)) {
		snprintf(out, NOTICE_TEXT, "%.*s", NOTICE_TEXT - 1, why.msg);
		return out;
	}
	if (runs_outdated(out, m, vm))
		return out;
	if (host != MODEL_NONE)
		return trouble_on(out, m, vm, host);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		if (model_host(m, i)->cluster != vm->cluster)
			continue;
		if (trouble_on(out, m, vm, i) != NULL)
			return out;
		wanted |= replicaduty_wants(m, vm, i);
	}
	if (wanted || rule_of(m, vm) == NULL)
		return NULL;
	snprintf(out, NOTICE_TEXT,
	    "its entry in replicas names no host but its own");
	return out;
}

bool
replicaduty_any(const struct model *m)
{
	return notice_is_followed(m) &&
	    (model_conf(m)->nreplicas > 0 ||
		copyindex_next(m, NULL, &(size_t){ 0 }) != NULL ||
		notice_next(m, NOTICE_REPLICA_TRIED, NULL) != NULL ||
		notice_next(m, NOTICE_OUTDATED, NULL) != NULL);
}
