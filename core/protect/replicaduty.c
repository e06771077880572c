/* The schedule of replication, and its alarm. */
#include "core/protect/replicaduty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/outcome.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/mirror.h"
#include "core/model/model_twin.h"
#include "core/model/vmrule.h"
#include "core/protect/mirrorfault.h"
#include "core/protect/poolfault.h"

enum {
	RETRY_MS = 60000,
	SLOWEST_RETRY_MS = 15 * 60000,
	GRACE_MS = 60000,
	REPORT_MS = 30000,
	CATCH_UP_MS = 3600000,
	START_MS = 5000, /* for guard's next turn, and its listing */
	MARGIN_S = 60,
	EARLY_MS = 30000,
};

uint32_t
replicaduty_source(const struct model *m, const struct vm *vm)
{
	uint32_t origin = devreach_origin(m, vm);

	return origin < model_nhosts(m) ? origin : vm->def_host;
}

bool
replicaduty_is_needless(const struct vm *vm, const struct model *m)
{
	uint32_t from = replicaduty_source(m, vm);
	struct devreach_scan scan;

	if (mirror_has(m, vm))
		return true;
	devreach_scan_begin(&scan, m, vm, false);
	for (uint32_t i = 0; from < model_nhosts(m) && i < model_nhosts(m); i++)
		if (i != from && model_host(m, i)->cluster == vm->cluster &&
		    !devreach_scan_rules_out(&scan, i) &&
		    devreach_is_shared(m, vm, from, i))
			return true;
	return false;
}

/* A disk that a record lists is local, even if shared_paths covers it. */
bool
replicaduty_is_obsolete(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *top = current_newest(m, vm);
	uint32_t from = replicaduty_source(m, vm);
	const struct def *d;

	if (vm->ncopies > 1 || mirror_has(m, vm) ||
	    !replicaduty_is_needless(vm, m) ||
	    current_check_superseded(m, vm, from, NULL) != 0)
		return false;
	d = def_of_vm(m, vm, from);
	return d != NULL &&
	    (top == NULL || top->r.role == COPYRECORD_GONE ||
		!copyindex_has_disk_of(top, d));
}

uint32_t
replicaduty_host_behind(const struct model *m, const struct vm *vm)
{
	uint32_t from = replicaduty_source(m, vm);

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    def_of_vm(m, vm, h->id) != NULL &&
		    current_successor(m, vm, h->id) != MODEL_NONE &&
		    !devreach_is_shared(m, vm, from, h->id))
			return h->id;
	return MODEL_NONE;
}

/* No rule is for a mirrored VM. That for all VMs also skips those that have no
 * replica, and need none. */
static const struct conf_replica *
rule_of(const struct model *m, const struct vm *vm)
{
	const struct conf_replica *rule = vmrule_replica(model_conf(m), vm);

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
was_missed(const struct notice *tried)
{
	return tried != NULL && strcmp(tried->text, REPLICADUTY_MISSED) == 0;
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

struct hostfilter
replicaduty_hosts(const struct model *m, const struct vm *vm)
{
	const struct conf *conf = model_conf(m);
	const struct conf_replica *rule = vmrule_replica(conf, vm);
	const struct hostcopy *top = current_newest(m, vm);
	struct hostfilter f = mentions_of_vm(m, vm);
	char word[GLOBS_WORD], peer[COPYRECORD_HOST];

	for (size_t i = 0; top != NULL && i < top->r.peers.n; i++)
		hostfilter_add(&f,
		    conf_find_host(conf,
			copyrecord_peer_name(peer, top->r.peers.v[i])));
	for (const char *s = rule != NULL ? rule->to : NULL;
	     globs_word(&s, word);)
		if (globs_is_pattern(word))
			memset(f.bits, 0xff, sizeof f.bits);
		else
			hostfilter_add(&f, conf_find_host(conf, word));
	return f;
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
	/* A VM that has never run is copied from the host that defines it. */
	if (origin >= model_nhosts(m) && host == vm->def_host)
		return false;
	if (rule == NULL)
		return false;
	return globs_match(rule->to, model_host(m, host)->name) ||
	    (origin < model_nhosts(m) &&
		globs_match(rule->to, model_host(m, origin)->name) &&
		replicaduty_has_had(m, vm, host));
}

/* The VM's last restore or rollback, if it came after that time; else NULL. */
static const struct notice *
rewind_after(const struct model *m, const struct vm *vm, int64_t ms)
{
	const struct notice *n =
	    notice_find(m, NOTICE_REWOUND, vm->cluster, vm->name);

	return age_of(m, n) != INT64_MAX && notice_at_ms(n) > ms ? n : NULL;
}

/* The "restore" or the like that the host's replica lacks; or NULL. Its record
 * counts, unless the journal knows a later round. */
static const char *
lacked_rewind(const struct model *m, const struct vm *vm, uint32_t host)
{
	struct replica r = { host, .ms = replicaduty_time_ms(m, vm, host) };
	struct replica found;

	if (r.ms == 0)
		return NULL;
	if (replication_find(&found, m, vm, host) && found.ms >= r.ms)
		r = found;
	return replication_rejection(m, vm, &r).cause;
}

/* The first of the failures in a row that have the last one's answer; NULL if
 * the last attempt was no retry, or did not fail. */
static const struct notice *
first_failure(const struct model *m, const struct vm *vm, uint32_t host,
    const struct notice *tried)
{
	const struct notice *first =
	    replication_notice(m, NOTICE_REPLICA_FAILING, vm, host);

	return first != NULL && tried != NULL &&
		outcome_is_same(first->text, tried->text) ?
	    first :
	    NULL;
}

void
replicaduty_note_attempt(const struct model *m, const struct vm *vm,
    uint32_t host, const struct notice_sink *to)
{
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	bool is_retry =
	    tried != NULL && tried->text[0] != '\0' && !was_missed(tried);
	char name[NOTICE_KEY];
	struct notice n;

	if (first_failure(m, vm, host, tried) != NULL ||
	    (!is_retry &&
		replication_notice(m, NOTICE_REPLICA_FAILING, vm, host) ==
		    NULL))
		return;
	replication_name(name, model_host(m, host)->name, vm->name);
	n = notice_now(m, NOTICE_REPLICA_FAILING, vm->cluster, name,
	    is_retry ? tried->text : "");
	if (!is_retry)
		n.until_ms = 0;
	to->put(to->arg, &n);
}

/* A retry waits as long as the same answer has been coming, within limits. A
 * target that has reconnected since may have been repaired. */
static int64_t
retry_ms(const struct model *m, const struct vm *vm, uint32_t host,
    int64_t least_ms)
{
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	const struct notice *first = first_failure(m, vm, host, tried);
	int64_t ms =
	    first != NULL ? notice_at_ms(tried) - notice_at_ms(first) : 0;

	if (ms < least_ms ||
	    mono_diff_ms(model_now(m), model_host(m, host)->since) <
		age_of(m, tried))
		return least_ms;
	return ms < SLOWEST_RETRY_MS ? ms : SLOWEST_RETRY_MS;
}

/* How long before its replica is `every` old a round must be due. It may have
 * to wait for a place, or take twice as long as the last one. */
static int64_t
lead_ms(const struct model *m, const struct vm *vm, uint32_t host,
    int64_t every_ms)
{
	const struct notice *took =
	    replication_notice(m, NOTICE_REPLICA_TOOK, vm, host);
	int64_t s = took != NULL ? strtoll(took->text, NULL, 10) : 0, ms;

	if (s < 0 || s > every_ms / 1000)
		return every_ms / 2;
	ms = START_MS + (s + (s < MARGIN_S ? s : MARGIN_S)) * 1000;
	return ms < every_ms / 2 ? ms : every_ms / 2;
}

bool
replicaduty_is_routine(const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);

	return tried != NULL && tried->text[0] == '\0' &&
	    rewind_after(m, vm, notice_at_ms(tried)) == NULL &&
	    lacked_rewind(m, vm, host) == NULL &&
	    replicaduty_age_ms(m, vm, host) != INT64_MAX;
}

int64_t
replicaduty_due_ms(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct conf_replica *rule = rule_of(m, vm);
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	int64_t wait_ms = rule != NULL ? rule->every_ms : RETRY_MS;

	if (!replicaduty_wants(m, vm, host))
		return INT64_MAX;
	if (replicaduty_is_routine(m, vm, host))
		wait_ms -= lead_ms(m, vm, host, wait_ms);
	else if (tried == NULL || tried->text[0] == '\0' ||
	    rewind_after(m, vm, notice_at_ms(tried)) != NULL)
		return 0;
	else
		wait_ms = retry_ms(m, vm, host,
		    wait_ms < RETRY_MS ? wait_ms : RETRY_MS);
	return age_of(m, tried) == INT64_MAX ? 0 : wait_ms - age_of(m, tried);
}

bool
replicaduty_is_due(const struct model *m, const struct vm *vm, uint32_t host)
{
	return replicaduty_due_ms(m, vm, host) <= 0;
}

bool
replicaduty_is_nearly_due(const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct conf_replica *rule = rule_of(m, vm);
	int64_t ms = replicaduty_due_ms(m, vm, host);

	return ms <= 0 ||
	    (rule != NULL && ms <= EARLY_MS && ms <= rule->every_ms / 4 &&
		replicaduty_is_routine(m, vm, host));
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
	struct hostfilter known;

	if (host != MODEL_NONE)
		return age_on(m, vm, host);
	if (notice_next(m, NOTICE_REPLICATED, NULL) == NULL &&
	    current_newest(m, vm) == NULL)
		return INT64_MAX;
	known = mentions_of_vm(m, vm);
	FOR_EACH_HOST_IN (h, &known, m) {
		int64_t ms = age_on(m, vm, h->id);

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

/* The hosts' records follow a move by some seconds. */
bool
replicaduty_is_moving(const struct model *m, const struct vm *vm)
{
	/* For its first seconds, a copy on outdated disks looks like that. */
	if (vm->state == VM_MIGRATING)
		return current_successor(m, vm, vm->host) == MODEL_NONE &&
		    current_successor(m, vm, vm->peer) == MODEL_NONE;
	return vm->ncopies > 0 && vm->end.host != MODEL_NONE &&
	    vm->end.host != vm->host &&
	    model_host(m, vm->end.host)->health == HOST_LIVE &&
	    mono_diff_ms(model_now(m), vm->end.gone) < REPORT_MS;
}

bool
replicaduty_is_unreported(const struct model *m, const struct vm *vm)
{
	const struct hostfilter known = mentions_of_vm(m, vm);

	FOR_EACH_HOST_IN (h, &known, m)
		if (notice_is_recent(m,
			replication_notice(m, NOTICE_REPLICATED, vm, h->id)))
			return true;
	return false;
}

/* Such a guard begins a round that is due at once, and notes any failure. */
static bool
has_guard(const struct model *m, const struct vm *vm)
{
	uint32_t origin = devreach_origin(m, vm);

	return !model_conf(m)->clusters[vm->cluster].read_only &&
	    notice_find(m, NOTICE_GUARD, vm->cluster, "") != NULL &&
	    (origin >= model_nhosts(m) ||
		model_host(m, origin)->health == HOST_LIVE);
}

bool
replicaduty_is_catching_up(const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);

	return was_missed(tried) && has_guard(m, vm) &&
	    age_of(m, tried) < CATCH_UP_MS;
}

bool
replicaduty_judge_test(struct gap *g, const struct model *m, uint32_t host)
{
	const struct notice *n =
	    replication_notice(m, NOTICE_REPLICA_TESTED, g->vm, host);

	return n != NULL && replicaduty_time_ms(m, g->vm, host) != 0 &&
	    gap_open(g, GAP_REPLICA_TEST, host, n->text, m);
}

bool
replicaduty_judge_rewind(struct gap *g, const struct model *m, uint32_t host)
{
	const struct vm *vm = g->vm;
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	const char *cause = lacked_rewind(m, vm, host);
	bool is_routine;

	if (cause == NULL)
		return false;
	is_routine = has_guard(m, vm) && replicaduty_wants(m, vm, host) &&
	    (tried == NULL || tried->text[0] == '\0' || was_missed(tried));
	if (!gap_expect(g, GAP_REWOUND, host, is_routine, m))
		return false;
	snprintf(g->why, sizeof g->why, "%s", cause);
	return true;
}

static void
judge_age(struct gap *g, const struct model *m, uint32_t host)
{
	const struct vm *vm = g->vm;
	const struct conf_replica *rule = rule_of(m, vm);
	int64_t ms = age_on(m, vm, host);

	if (ms == INT64_MAX && replicaduty_time_ms(m, vm, host) > 0)
		gap_open(g, GAP_CLOCK, host, NULL, m);
	else if (rule == NULL || !replicaduty_wants(m, vm, host) ||
	    ms <= late_ms(rule))
		return;
	else if (ms == INT64_MAX)
		gap_expect(g, GAP_NO_REPLICA, host,
		    has_guard(m, vm) || replicaduty_is_moving(m, vm), m);
	else
		gap_open(g, GAP_REPLICA_LATE, host, NULL, m);
}

static void
judge_outdated(struct gap *g, const struct model *m, uint32_t host)
{
	if (vm_copy_on(g->vm, host) != NULL)
		gap_open(g, GAP_OUTDATED_COPY, host, NULL, m);
	else if (poolfault_hits_copy(m, g->vm, host) &&
	    has_current_copy(m, g->vm))
		gap_open(g, GAP_OUTDATED_POOL, host, NULL, m);
	else if (gap_open(g, GAP_OUTDATED, host, NULL, m) &&
	    !has_current_copy(m, g->vm))
		g->remedy.id = REMEDY_DELETE;
}

static void
judge_copy(struct gap *g, const struct model *m, uint32_t host)
{
	const struct vm *vm = g->vm;
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);

	if (!has_current_copy(m, vm) && !is_outdated(m, vm, host))
		return;
	if (is_outdated(m, vm, host) &&
	    model_host(m, host)->health == HOST_LIVE)
		judge_outdated(g, m, host);
	else if (tried == NULL || tried->text[0] == '\0' ||
	    host == devreach_origin(m, vm) || mirror_has(m, vm))
		judge_age(g, m, host);
	else if (was_missed(tried))
		gap_expect(g, GAP_ROUND_MISSED, host,
		    replicaduty_is_catching_up(m, vm, host), m);
	else
		gap_open(g, GAP_ROUND_FAILED, host, tried->text, m);
	replicaduty_judge_test(g, m, host);
	replicaduty_judge_rewind(g, m, host);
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

/* Returns whether it is open which copy is the current one. */
static bool
judge_current(struct gap *g, const struct model *m)
{
	const struct vm *vm = g->vm;
	uint32_t newer = current_successor(m, vm, vm->host);
	uint32_t twin = model_outdated_twin(m, vm);
	struct err why;

	if (current_check_split(m, vm, &why) != 0)
		return gap_open(g, GAP_SPLIT, MODEL_NONE, why.msg, m);
	if (is_in_doubt(m, vm) && current_check_doubt(m, vm, &why) != 0)
		return gap_open(g, GAP_IN_DOUBT, current_doubt(m, vm), why.msg,
		    m);
	if (twin != MODEL_NONE)
		return gap_open(g, GAP_OUTDATED_COPY, twin, NULL, m);
	return newer != MODEL_NONE && vm->ncopies == 1 &&
	    model_has_fresh_defs(m, vm->host) &&
	    gap_open(g, GAP_RUNS_OUTDATED, newer, NULL, m);
}

static bool
judge_mirror_care(struct gap *g, const struct model *m)
{
	const char *why = mirrorfault_of_vm(m, g->vm);
	struct mirror mirror;

	if (why == NULL)
		return false;
	mirror_of(&mirror, m, g->vm);
	return gap_open(g,
	    why == mirrorfault_of_verify(m, g->vm) ? GAP_MIRROR_DIFFERS :
						     GAP_ROUND_FAILED,
	    mirror.peer, why, m);
}

void
replicaduty_judge(struct gap *g, const struct model *m, uint32_t host)
{
	const struct vm *vm = g->vm;
	struct hostfilter hosts;
	bool wanted = false;

	if (host == MODEL_NONE && judge_mirror_care(g, m))
		return;
	if (!replicaduty_any(m) || (vm->ncopies == 0 && !vm->defined) ||
	    judge_current(g, m))
		return;
	if (host != MODEL_NONE) {
		judge_copy(g, m, host);
		return;
	}
	hosts = replicaduty_hosts(m, vm);
	FOR_EACH_HOST_IN (h, &hosts, m)
		if (h->cluster == vm->cluster) {
			judge_copy(g, m, h->id);
			wanted |= replicaduty_wants(m, vm, h->id);
		}
	if (!wanted && rule_of(m, vm) != NULL)
		gap_expect(g, GAP_NO_TARGET, MODEL_NONE,
		    replicaduty_is_moving(m, vm), m);
}

const char *
replicaduty_trouble(char out[NOTICE_TEXT], const struct model *m,
    const struct vm *vm, uint32_t host)
{
	struct gap g;

	gap_init(&g, vm);
	replicaduty_judge(&g, m, host);
	return g.level == GAP_IS_PROBLEM ? gap_text(out, &g, m) : NULL;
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
