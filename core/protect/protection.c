/* Judges a VM's backups and its failover. Each names its first gap, in the
 * order in which an operator would close them. */
#include "core/protect/protection.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/quote.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/window.h"
#include "core/config/conf_schema.h"
#include "core/model/backupstate.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/hostneeds.h"
#include "core/model/libvirt.h"
#include "core/model/pacemaker.h"
#include "core/protect/drbdside.h"
#include "core/protect/mirrorfault.h"
#include "core/protect/replicaduty.h"
#include "core/xen/hostsetup.h"

#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

enum { LABEL = 256 };

static void note_gap(struct protection *p, const char *const *fix,
    const char *fmt, ...) __attribute__((format(printf, 3, 4)));

/* The first one stays. fix may be NULL. */
static void
note_gap(struct protection *p, const char *const *fix, const char *fmt, ...)
{
	struct buf line;
	va_list ap;

	if (p->gap[0] != '\0')
		return;
	va_start(ap, fmt);
	vsnprintf(p->gap, sizeof p->gap, fmt, ap);
	va_end(ap);
	buf_init(&line, sizeof p->fix - 1);
	if (fix != NULL && quote_argv(&line, fix) == 0)
		snprintf(p->fix, sizeof p->fix, "%s", line.p);
	buf_free(&line);
}

/* --- Backups --- */

const char *
protection_schedule(char out[PROTECTION_SCHEDULE], int64_t every_ms,
    const char *at)
{
	const char *word = conf_word_of(conf_intervals, every_ms);
	struct buf text;

	buf_init(&text, PROTECTION_SCHEDULE - 1);
	if (every_ms == 0) {
		buf_puts(&text, "no schedule");
	} else if (word != NULL) {
		buf_puts(&text, word);
	} else {
		buf_puts(&text, "every ");
		units_put_ms(&text, every_ms);
	}
	if (every_ms > 0 && at != NULL)
		buf_printf(&text, " at %s", at);
	snprintf(out, PROTECTION_SCHEDULE, "%s", text.p);
	buf_free(&text);
	return out;
}

static const char *
backup_trouble(const struct model *m, const struct vm *vm)
{
	const struct confstore_list stores = backupstate_stores(m, vm);
	const char *trouble = backupstate_trouble(m, vm);

	for (size_t i = 0; i < stores.n; i++) {
		const struct notice *last =
		    backupstate_notice(m, NOTICE_BACKUP, vm, stores.v[i]);

		if (last != NULL && last->text[0] != '\0' &&
		    strcmp(last->text,
			backupstate_place(model_conf(m), stores.v[i])) != 0)
			return "its last backup is in another store";
		if (last == NULL && trouble == NULL && notice_is_followed(m))
			trouble = "its first backup is not complete yet";
	}
	return trouble;
}

/* "3 h ago" or "never". Returns out. */
static const char *
ago(char out[PROTECTION_SCHEDULE], int64_t ms)
{
	char age[UNITS_TEXT];

	if (ms == INT64_MAX)
		snprintf(out, PROTECTION_SCHEDULE, "never");
	else
		snprintf(out, PROTECTION_SCHEDULE, "%s ago",
		    units_text_age(age, ms));
	return out;
}

static void
describe_stores(struct protection *p, const struct conf_backup *rule,
    const struct model *m, const struct vm *vm)
{
	const struct confstore_list stores = confstore_of(model_conf(m), rule);
	char age[PROTECTION_SCHEDULE], schedule[PROTECTION_SCHEDULE];
	struct buf text;

	buf_init(&text, sizeof p->text - 1);
	for (size_t i = 0; i < stores.n; i++) {
		const struct conf_backup b =
		    confstore_rule(model_conf(m), rule, stores.v[i]);

		buf_puts(&text, i > 0 ? "; " : "");
		if (i > 0 || !confstore_is_main(stores.v[i]))
			buf_printf(&text, "in %s ", stores.v[i]);
		buf_printf(&text, "%s, %s",
		    ago(age,
			backupstate_age_ms(m, NOTICE_BACKUP, vm, stores.v[i])),
		    protection_schedule(schedule, b.every_ms, b.at));
	}
	if (rule != NULL && rule->exclude != NULL && rule->exclude[0] != '\0')
		buf_printf(&text, "; without %.60s", rule->exclude);
	snprintf(p->text, sizeof p->text, "%s", text.p);
	buf_free(&text);
}

bool
protection_test(struct protection *p, const struct model *m,
    const struct vm *vm)
{
	const struct notice *n =
	    notice_find(m, NOTICE_VERDICT, vm->cluster, vm->name);
	char age[PROTECTION_SCHEDULE];

	*p = (struct protection){ .brief = "never", .text = "never" };
	if (n == NULL)
		return false;
	snprintf(p->brief, sizeof p->brief, "%.*s", (int)strcspn(n->text, ":"),
	    n->text);
	snprintf(p->text, sizeof p->text, "%.20s, %.350s",
	    ago(age, notice_age_ms(m, NOTICE_VERDICT, vm)), n->text);
	return true;
}

/* An operator who has excluded a disk knows that. */
static bool
is_excluded(const struct conf_backup *rule, const struct need *n)
{
	return rule != NULL && rule->exclude != NULL &&
	    (globs_match(rule->exclude, n->key) ||
		globs_match(rule->exclude, n->path) ||
		globs_match(rule->exclude, str_base_name(n->path)));
}

/* What the VM needs to start, and no backup can take along. */
static void
judge_needs(struct protection *p, const struct conf_backup *rule,
    const struct model *m, const struct vm *vm)
{
	uint32_t host = vm->ncopies > 0 ? vm->host : vm->def_host;
	const struct def *d = vm->defined ? def_of_vm(m, vm, host) : NULL;

	for (size_t i = 0; d != NULL && i < d->nneeds; i++) {
		const struct need *n = &d->needs[i];

		if (n->kind == NEED_DISK && !is_excluded(rule, n))
			note_gap(p,
			    rule == NULL || rule->exclude == NULL ?
				WORDS("protect", vm->name, "--exclude",
				    n->key) :
				NULL,
			    "its read-only disk %s is in no backup; keep a "
			    "copy, and exclude it",
			    n->path);
		else if (!needs_is_disk(n) && hostneeds_lacks(m, host, n->path))
			note_gap(p, WORDS("edit", vm->name),
			    "%s lacks its %s %s", model_host(m, host)->name,
			    needs_noun(n), n->path);
	}
}

/* An exclusion by device may be meant for a disk that had it before. */
static void
judge_attached(struct protection *p, const char *exclude, const struct model *m,
    const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, vm->host);

	for (size_t i = 0; d != NULL && i < vm->detail.ndisks; i++) {
		const struct obs_disk *o = &vm->detail.disks[i];
		bool doubtful = !o->readonly && o->target != NULL &&
		    o->vdev != NULL && globs_match(exclude, o->vdev);

		for (size_t k = 0; doubtful && k < d->ndisks; k++)
			doubtful = !str_same(d->disks[k].vdev, o->vdev);
		if (doubtful)
			note_gap(p, NULL,
			    "the attached disk %s is in no backup, as the rule "
			    "excludes %s; exclude volumes by name instead",
			    o->target, o->vdev);
	}
}

static void
judge_store(struct protection *p, const struct conf_backup *rule,
    const struct model *m, const struct vm *vm)
{
	const struct conf *conf = model_conf(m);
	const struct confstore_list stores = confstore_of(conf, rule);
	uint32_t host = vm->ncopies > 0 ? vm->host : vm->def_host;

	if (stores.n == 1 && host < conf->nhosts &&
	    confstore_host(conf, stores.v[0]) == host)
		note_gap(p, NULL,
		    "its only backup store is on its own host; add another "
		    "with protect --store");
}

static void
judge_mounts(struct protection *p, const struct model *m, const struct vm *vm)
{
	const struct confstore_list stores = backupstate_stores(m, vm);

	for (size_t i = 0; i < stores.n; i++) {
		const struct host *h = backupstate_lacking_host(m, stores.v[i]);

		if (h != NULL)
			note_gap(p, WORDS("protect", "--all"),
			    "the backup store on %s is missing", h->name);
	}
}

/* Cron may make the backups, so a missing guard shows only once one is overdue.
 */
void
protection_backup(struct protection *p, const struct model *m,
    const struct vm *vm)
{
	const struct conf_backup *rule =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	const struct notice *tried = backupstate_notice(m, NOTICE_BACKUP_TRIED,
	    vm, backupstate_stores(m, vm).v[0]);
	bool guarded = notice_find(m, NOTICE_GUARD, vm->cluster, "") != NULL;
	int64_t age_ms = backupstate_newest_ms(m, vm);
	int64_t every_ms = rule != NULL ? rule->every_ms : 0;
	const char *trouble = backup_trouble(m, vm);
	bool of_test = trouble == backupstate_test_trouble(m, vm);

	*p = (struct protection){ .evident = every_ms == 0 };
	ago(p->brief, age_ms);
	describe_stores(p, rule, m, vm);
	judge_mounts(p, m, vm);
	if (every_ms == 0)
		note_gap(p, WORDS("protect", vm->name, "--backup", "daily"),
		    "no backup schedule");
	else if (trouble != NULL)
		note_gap(p,
		    WORDS("backup", of_test ? "test" : "create", vm->name),
		    "%s%s",
		    age_ms == INT64_MAX && tried == NULL ? "no backup yet" :
							   trouble,
		    guarded ? "" : "; guard is not running");
	judge_needs(p, rule, m, vm);
	judge_store(p, rule, m, vm);
	if (rule != NULL && vm->ncopies > 0)
		judge_attached(p, rule->exclude, m, vm);
}

/* --- Snapshots --- */

static bool
is_peer(const struct model *m, const struct vm *vm, uint32_t host)
{
	return host != vm->host && model_host(m, host)->cluster == vm->cluster;
}

/* A snapshot of one of its disks on its host, or NULL. */
static const char *
any_snapshot(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, vm->host);
	const struct obs_disk *disks = d != NULL ? d->disks : vm->detail.disks;
	size_t n = d != NULL ? d->ndisks : vm->detail.ndisks;
	const char *volume = NULL;
	struct diskid id;

	for (size_t i = 0; volume == NULL && i < n; i++) {
		if (disks[i].target == NULL)
			continue;
		diskid_of(&id, m, vm->host, &disks[i]);
		volume = hostsetup_get(model_setup(m, vm->host), "snapshot",
		    id.name);
	}
	return volume;
}

const char *
protection_tying_snapshot(const struct model *m, const struct vm *vm)
{
	const char *volume;
	struct err why;

	/* The alarms ask for every VM at each look; most hosts have none. */
	if (vm->ncopies == 0 ||
	    hostsetup_next(model_setup(m, vm->host), "snapshot", NULL, NULL) ==
		NULL)
		return NULL;
	volume = any_snapshot(m, vm);
	for (uint32_t i = 0; volume != NULL && i < model_nhosts(m); i++)
		if (is_peer(m, vm, i) &&
		    devreach_of(m, vm, i, &why) == DEVREACH_UNKNOWN &&
		    why.reason == BECAUSE_HAS_SNAPSHOT)
			return volume;
	return NULL;
}

int64_t
protection_snapshot_age_ms(const struct model *m, const struct vm *vm,
    const char *volume)
{
	const struct notice *n =
	    notice_find(m, NOTICE_SNAPSHOT, vm->cluster, volume);

	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) : INT64_MAX;
}

/* Of "snap.LABEL..VOLUME". Returns out. */
static const char *
label_of(char out[LABEL], const char *volume)
{
	const char *dot = strchr(volume, '.');
	char *end;

	snprintf(out, LABEL, "%s", dot != NULL ? dot + 1 : volume);
	if ((end = strstr(out, "..")) != NULL)
		*end = '\0';
	return out;
}

const char *
protection_snapshot_trouble(char out[NOTICE_TEXT], const struct model *m,
    const struct vm *vm)
{
	const char *volume =
	    notice_is_followed(m) ? protection_tying_snapshot(m, vm) : NULL;
	char label[LABEL];

	if (volume == NULL ||
	    protection_snapshot_age_ms(m, vm, volume) < WINDOW_DAY_MS)
		return NULL;
	snprintf(out, NOTICE_TEXT,
	    "its snapshot %s blocks migration and failover",
	    label_of(label, volume));
	return out;
}

/* --- Failover --- */

/* What the other hosts of its cluster offer to a VM. */
struct peers {
	size_t count, live;
	uint32_t able;  /* one with its disks or a replica; or MODEL_NONE */
	struct err why; /* a live one has neither */
	enum devreach reach;
	uint32_t incomplete; /* one with DEVREACH_INCOMPLETE; or MODEL_NONE */
};

static void
survey(struct peers *p, const struct model *m, const struct vm *vm)
{
	*p = (struct peers){ .able = MODEL_NONE, .incomplete = MODEL_NONE };
	for (uint32_t i = 0; p->able == MODEL_NONE && i < model_nhosts(m);
	     i++) {
		if (!is_peer(m, vm, i))
			continue;
		p->count++;
		if (model_host(m, i)->health != HOST_LIVE ||
		    host_kept_empty(model_host(m, i)))
			continue;
		p->live++;
		if (replica_any(m, vm->host) &&
		    replica_check(m, i, mirror_def(m, vm), NULL, NULL) != 0)
			continue;
		if ((p->reach = devreach_of(m, vm, i, &p->why)) <=
		    DEVREACH_REPLICA)
			p->able = i;
		if (p->reach == DEVREACH_INCOMPLETE)
			p->incomplete = i;
	}
}

/* A round brings a replica's volumes and boot files, but nothing else. */
static void
explain_incomplete(struct protection *p, const struct model *m,
    const struct vm *vm, uint32_t host)
{
	const struct def *d = hostneeds_def(m, vm, host);
	struct replica r;
	bool round_helps = replication_find(&r, m, vm, host);
	struct err why;

	for (size_t i = 0; d != NULL && i < d->nneeds; i++)
		if (d->needs[i].kind != NEED_CD &&
		    hostneeds_lacks(m, host, d->needs[i].path))
			round_helps &= needs_is_carried(&d->needs[i]);
	devreach_of(m, vm, host, &why);
	note_gap(p,
	    round_helps ? WORDS("replicate", vm->name, "--to",
			      model_host(m, host)->name) :
			  WORDS("doctor"),
	    "%s", why.msg);
}

static void
explain_no_host(struct protection *p, const struct peers *peers,
    const struct model *m, const struct vm *vm)
{
	const char *snapshot = protection_tying_snapshot(m, vm);
	char label[LABEL], trouble[NOTICE_TEXT];
	struct mirror mirror;

	if (peers->live == 0)
		note_gap(p, NULL, "no other host is available");
	else if (peers->able != MODEL_NONE && model_defs(m, vm->host) == NULL)
		note_gap(p, NULL, "its definition is not read yet");
	else if (peers->able != MODEL_NONE)
		note_gap(p,
		    WORDS("plan", "down", model_host(m, vm->host)->name),
		    "it fits on no other host");
	else if (peers->incomplete != MODEL_NONE)
		explain_incomplete(p, m, vm, peers->incomplete);
	else if (snapshot != NULL)
		note_gap(p,
		    WORDS("snapshot", "delete", vm->name,
			label_of(label, snapshot)),
		    "a snapshot ties it to its host");
	else if (peers->reach == DEVREACH_TIED)
		note_gap(p, NULL, "%s", peers->why.msg);
	else if (peers->reach == DEVREACH_NO_BRIDGE)
		note_gap(p, WORDS("doctor"), "%s", peers->why.msg);
	else if (mirror_of(&mirror, m, vm) == MIRROR_PARTIAL)
		note_gap(p, WORDS("protect", vm->name, "--mirror"), "%s",
		    mirror.why);
	else if (mirror.state != MIRROR_NONE)
		note_gap(p, WORDS("doctor"), "%s",
		    peers->why.msg[0] != '\0' ?
			peers->why.msg :
			"the host of its mirror is not available");
	else if (conf_find_replica(model_conf(m), vm->cluster, vm->name) ==
	    NULL)
		note_gap(p, WORDS("protect", vm->name, "--replica", "auto"),
		    "no other host is known to have its disks");
	else
		note_gap(p, WORDS("replicate", vm->name), "%s",
		    replicaduty_trouble(trouble, m, vm, MODEL_NONE) != NULL ?
			trouble :
			"no replica yet");
}

/* As guard decides it, once the host has been unreachable for fence_delay. */
static void
judge_replica(struct protection *p, const struct model *m, const struct vm *vm,
    int64_t loss_ms)
{
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(m), vm->cluster, vm->name);
	int64_t delay_ms = model_conf(m)->clusters[vm->cluster].fence_delay_ms;

	if (rule == NULL)
		note_gap(p, WORDS("protect", vm->name, "--replica", "auto"),
		    "nothing keeps its replica current");
	else if (rule->max_loss_ms == 0)
		note_gap(p, WORDS("protect", vm->name, "--max-loss", "auto"),
		    "guard uses no replica without max_loss");
	else if (loss_ms > rule->max_loss_ms - delay_ms)
		note_gap(p, WORDS("replicate", vm->name),
		    "its replica is too old for max_loss");
}

static void
judge_guard(struct protection *p, const struct model *m, const struct vm *vm)
{
	const struct conf_cluster *c = &model_conf(m)->clusters[vm->cluster];
	const struct conf_host *h = &model_conf(m)->hosts[vm->host];
	char text[NOTICE_TEXT];

	p->evident =
	    p->gap[0] == '\0' && h->nfences > 0 && c->on_host_down != ON_AUTO;
	if (h->nfences == 0)
		note_gap(p, WORDS("fence", "add", h->name),
		    "%s has no fence device", h->name);
	else if (c->on_host_down != ON_AUTO)
		note_gap(p,
		    WORDS("config", "cluster", c->name, "--on-host-down",
			"auto"),
		    "failover is manual");
	else if (notice_ha(text, m, vm->cluster) != HA_ARMED)
		note_gap(p, WORDS("guard", "status"), "%s",
		    text[0] != '\0' ? text : "no guard acts on its cluster");
}

static void
judge_refuge(struct protection *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	char age[UNITS_TEXT], from[100] = "";
	struct replica r;

	if (devreach_of(m, vm, host, NULL) == DEVREACH_REPLICA &&
	    replication_find(&r, m, vm, host)) {
		int64_t loss_ms = replication_loss_ms(m, &r);

		if (loss_ms == INT64_MAX)
			snprintf(from, sizeof from,
			    ", from a replica of unknown age");
		else
			snprintf(from, sizeof from, ", from a replica %s old",
			    units_text_age(age, loss_ms));
		judge_replica(p, m, vm, loss_ms);
	}
	judge_guard(p, m, vm);
	snprintf(p->brief, sizeof p->brief, "to %.64s, %s",
	    model_host(m, host)->name,
	    p->gap[0] == '\0' ? "automatic" : "manual");
	snprintf(p->text, sizeof p->text, "%s%s", p->brief, from);
}

static void
describe(struct protection *p, const char *brief, const char *text)
{
	snprintf(p->brief, sizeof p->brief, "%s", brief);
	snprintf(p->text, sizeof p->text, "%s", text);
}

static void
judge_pacemaker(struct protection *p, const struct model *m,
    const struct vm *vm, uint32_t to)
{
	uint32_t via = pacemaker_host(m, vm->cluster);

	if (devreach_of(m, vm, to, NULL) == DEVREACH_REPLICA)
		note_gap(p, NULL, "Pacemaker cannot use a replica");
	else if (via != MODEL_NONE && pacemaker_managed(m, via, vm->name))
		describe(p, "by Pacemaker", "by Pacemaker");
	else
		note_gap(p, WORDS("pacemaker", "status"),
		    "Pacemaker does not manage it");
}

static void
explain_mirror(struct protection *p, const struct mirror *mirror)
{
	char brief[sizeof p->brief];

	if (mirror->state == MIRROR_RESYNC && mirror->resync_percent >= 0) {
		snprintf(brief, sizeof brief, "resync %d %%",
		    mirror->resync_percent);
		describe(p, brief, brief);
		note_gap(p, NULL, "%s", mirror->why);
	} else {
		note_gap(p,
		    WORDS(mirror->state == MIRROR_UNKNOWN ? "doctor" :
							    "alarms"),
		    "%s", mirror->why);
	}
}

/* In a table it takes the place of "automatic", for lack of width. */
static void
add_loss(struct protection *p, const char *loss)
{
	size_t brief = strcspn(p->brief, ","), text = strlen(p->text);

	snprintf(p->brief + brief, sizeof p->brief - brief, ", %s", loss);
	snprintf(p->text + text, sizeof p->text - text, "; %s", loss);
}

/* Of a mirror that is in sync, once the failover to that host is judged. */
static void
judge_mirror(struct protection *p, const struct mirror *mirror,
    const struct model *m, const struct vm *vm, uint32_t to)
{
	bool has_ha = model_conf(m)->clusters[vm->cluster].ha == HA_ON_HOSTS;
	const char *peer = model_host(m, to)->name;
	const char *differs = mirrorfault_of_verify(m, vm);

	if (mirror_lacks_space(m, vm, to)) {
		note_gap(p, WORDS("alarms"),
		    "the thin pool of its mirror on %s is full or has failed",
		    peer);
	} else if (differs != NULL) {
		note_gap(p, WORDS("replicate", vm->name, "--verify"), "%s",
		    differs);
	} else if (mirror->lacks_fencing) {
		add_loss(p, "can lose writes");
		p->works = p->gap[0] == '\0';
		note_gap(p,
		    has_ha ? WORDS("protect", vm->name, "--mirror") :
			     WORDS("doctor"),
		    MIRROR_LACKS_FENCING);
	} else if (mirror->fenced && def_of_vm(m, vm, to) == NULL) {
		note_gap(p, WORDS("replicate", vm->name),
		    "%s lacks its definition", peer);
	} else if (mirror->state == MIRROR_LOSSLESS) {
		add_loss(p, "mirrored, loses nothing");
		p->lossless = true;
	}
}

/* The planner's host counts while it is still able. */
static uint32_t
refuge_of(const struct peers *peers, const struct model *m, const struct vm *vm)
{
	uint32_t to = vm->refuge.to;

	if (!vm->refuge.known || vm->refuge.from != vm->host)
		return peers->able;
	if (to == MODEL_NONE ||
	    (model_host(m, to)->health == HOST_LIVE &&
		devreach_of(m, vm, to, NULL) <= DEVREACH_REPLICA))
		return to;
	return peers->able;
}

static void
judge_stopped(struct protection *p, const struct model *m, const struct vm *vm)
{
	if (vm->cut_off ||
	    notice_find(m, NOTICE_LEFT_DOWN, vm->cluster, vm->name) != NULL)
		note_gap(p, WORDS("start", vm->name),
		    "it is down after a failure");
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && !h->seen &&
		    !conf_is_server(model_conf(m), h->id) &&
		    !notice_host_is_down(m, h))
			note_gap(p, WORDS("doctor"),
			    "it may run on %s, which has not answered",
			    h->name);
	if (p->gap[0] == '\0')
		describe(p, "stopped", "not needed while it is stopped");
}

void
protection_failover(struct protection *p, const struct model *m,
    const struct vm *vm)
{
	struct peers peers;
	struct mirror mirror = { .state = MIRROR_NONE };
	uint32_t to = MODEL_NONE;

	*p = (struct protection){ .brief = "none", .text = "none" };
	if (vm->ncopies == 0) {
		judge_stopped(p, m, vm);
		return;
	}
	survey(&peers, m, vm);
	if (peers.count == 0)
		describe(p, "one host", "none: its cluster has one host");
	else if (model_host(m, vm->host)->health == HOST_DOWN)
		note_gap(p, WORDS("failover", model_host(m, vm->host)->name),
		    "its host is unreachable");
	else if (libvirt_manages(m, vm))
		note_gap(p, NULL, "libvirt manages it");
	else if (mirror_of(&mirror, m, vm) >= MIRROR_UNKNOWN)
		explain_mirror(p, &mirror);
	else if ((to = refuge_of(&peers, m, vm)) == MODEL_NONE)
		explain_no_host(p, &peers, m, vm);
	else if (pacemaker_is_declared(m, vm->cluster))
		judge_pacemaker(p, m, vm, to);
	else
		judge_refuge(p, m, vm, to);
	p->has_refuge = to != MODEL_NONE;
	if (p->has_refuge && mirror.state != MIRROR_NONE)
		judge_mirror(p, &mirror, m, vm, to);
}

/* --- Both --- */

bool
protection_has_gap(const struct model *m, const struct vm *vm)
{
	const struct conf_backup *rule =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	struct protection p;

	if (!notice_is_followed(m) || (vm->ncopies == 0 && !vm->defined))
		return false;
	if (rule == NULL || rule->every_ms == 0 ||
	    backup_trouble(m, vm) != NULL)
		return true;
	p.gap[0] = '\0';
	judge_mounts(&p, m, vm);
	judge_needs(&p, rule, m, vm);
	judge_store(&p, rule, m, vm);
	if (p.gap[0] == '\0')
		protection_failover(&p, m, vm);
	return p.gap[0] != '\0';
}

unsigned
protection_count_gaps(const struct model *m)
{
	unsigned n = 0;

	for (size_t i = 0; i < model_nvms(m); i++)
		n += protection_has_gap(m, model_vm_at(m, i));
	return n;
}
