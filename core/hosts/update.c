/* The plan of a rolling update. It first leaves a mark on each of its hosts,
 * and removes it when that host is done, so an update can go on from any
 * machine. A mark is one line: "pending" or "rebooted", a hash of the command,
 * and "save" if VMs may have been saved, else "-". */
#include "core/hosts/update.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/ha/mains.h"
#include "core/model/libvirt.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/network/vlan.h"
#include "core/xen/vifspec.h"

enum { HASH_TEXT = 17 };

/* The upgrade needs no network, as a VM may be the host's router. */
static const char download[] = "apt-get --error-on=any update && "
			       "apt-get -y --download-only dist-upgrade";
static const char upgrade[] = "apt-get -y -o Dpkg::Options::=--force-confdef "
			      "-o Dpkg::Options::=--force-confold dist-upgrade";

struct mark {
	bool present, rebooted;
	bool same_command; /* as this update's */
	bool saves;
};

/* --- What the hosts report --- */

/* This machine's "boot" ID or "guest" UUID; or NULL. */
static const char *
own_id(const char *kind, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nupdate_facts; i++) {
		const struct update_fact *f = &inv->update_facts[i];

		if (f->host == MODEL_NONE && strcmp(f->kind, kind) == 0 &&
		    f->key[0] != '\0')
			return f->key;
	}
	return NULL;
}

static bool
is_this_machine(const struct host *h, const struct model *m)
{
	const char *boot = own_id("boot", m);

	return (h->transport != NULL && strcmp(h->transport, "local") == 0) ||
	    (boot != NULL && updatemark_fact(h, "boot", boot, m) != NULL);
}

static const char *
command_of(const struct update *u)
{
	return u->command != NULL ? u->command : upgrade;
}

/* The default command has none, so that it can change between releases. */
static void
hash_command(char out[HASH_TEXT], const struct update *u)
{
	snprintf(out, HASH_TEXT, "%" PRIx64,
	    u->command != NULL ?
		hash_more(HASH_START, u->command, strlen(u->command)) :
		0);
}

static struct mark
read_mark(const struct host *h, const struct update *u, const struct model *m)
{
	const char *text =
	    updatemark_fact(h, "mark", updatemark_hostname(h), m);
	char stage[16] = "", hash[HASH_TEXT] = "", stuck[16] = "";
	char own[HASH_TEXT];

	if (text != NULL)
		sscanf(text, "%15s %16s %15s", stage, hash, stuck);
	hash_command(own, u);
	return (struct mark){ .present = text != NULL,
		.rebooted = strcmp(stage, "rebooted") == 0,
		.same_command = strcmp(hash, own) == 0,
		.saves = strcmp(stuck, "save") == 0 };
}

/* Whether the check and the return of its VMs are all that is left to do. */
static bool
only_returns(const struct host *h, const struct update *u,
    const struct model *m)
{
	struct mark mark = read_mark(h, u, m);

	return u->if_needed && mark.rebooted && mark.same_command &&
	    !hostsetup_needs_reboot(model_setup(m, h->id));
}

static bool
may_have_saved(const struct host *h, const struct update *u,
    const struct model *m)
{
	return strcmp(u->stuck, "save") == 0 || read_mark(h, u, m).saves;
}

/* A resync begins with an exchange of bitmaps, which has no percentage. */
static enum update_mirrors
judge_side(const struct mirror_side *s)
{
	if (!s->fenced || mirror_side_in_sync(s))
		return UPDATE_MIRRORS_OK;
	if (s->link == MIRROR_CONNECTED && s->disk != MIRROR_DISKLESS &&
	    s->peer_disk != MIRROR_DISKLESS &&
	    (s->disk == MIRROR_UP_TO_DATE || s->peer_disk == MIRROR_UP_TO_DATE))
		return UPDATE_MIRRORS_RESYNC;
	return s->disk >= MIRROR_CONSISTENT ? UPDATE_MIRRORS_NEEDED :
					      UPDATE_MIRRORS_BEHIND;
}

enum update_mirrors
update_mirrors_of(const struct host *h, const struct model *m, struct err *why)
{
	enum update_mirrors worst = UPDATE_MIRRORS_OK;
	struct mirror_side s = { 0 };

	while (mirror_next_side(&s, m, h->id)) {
		if (judge_side(&s) <= worst ||
		    mirror_user(m, h->id, s.path) == NULL)
			continue;
		worst = judge_side(&s);
		if (worst == UPDATE_MIRRORS_RESYNC)
			err_set(why, ERR_REFUSED,
			    "waiting for the resync of DRBD %s", s.name);
		else
			err_set(why, ERR_REFUSED,
			    "%s %s current data of DRBD %s; see xendeck "
			    "protection",
			    h->name,
			    worst == UPDATE_MIRRORS_NEEDED ?
				"may have the only" :
				"lacks the",
			    s.name);
	}
	return worst;
}

int
update_check_sides_up(const struct host *h, const struct model *m,
    struct err *err)
{
	FOR_EACH_HOST (peer, m) {
		struct mirror_side s = { 0 }, own;

		if (peer == h || peer->cluster != h->cluster)
			continue;
		while (mirror_next_side(&s, m, peer->id))
			if (s.ours && s.fenced &&
			    mirror_peer(m, peer->id, s.path) == h->id &&
			    mirror_user(m, peer->id, s.path) != NULL &&
			    !mirror_side(&own, m, h->id, s.path))
				return err_set(err, ERR_FAILED,
				    "its DRBD %s is not up; see systemctl "
				    "status drbd there",
				    s.name);
	}
	return 0;
}

/* --- Choosing hosts --- */

static bool
is_needed(const struct host *h, const struct model *m)
{
	return updatemark_is_unfinished(h, m) || h->health != HOST_LIVE ||
	    inventory_of(m)->host_error[h->id] != NULL ||
	    hostsetup_needs_reboot(model_setup(m, h->id));
}

/* Guard's host is updated by another one, which takes guard over first. */
static bool
is_handed_over(const struct host *h, const struct model *m)
{
	return pacemaker_has_guard(m, h->cluster) &&
	    model_conf(m)->hosts[h->id].is_self;
}

static const struct host *
find_successor(const struct host *h, const struct model *m)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != h->id && model_host(m, i)->health == HOST_LIVE &&
		    pacemaker_check_guard(m, i, NULL) == 0)
			return model_host(m, i);
	return NULL;
}

/* One at which an earlier update stopped comes first: the others may need it
 * for their VMs. */
enum turn { TURN_FIRST, TURN_NEXT, TURN_LAST };

static enum turn
turn_of(const struct host *h, const struct update *u, const struct model *m)
{
	if (is_handed_over(h, m) && !only_returns(h, u, m))
		return TURN_LAST;
	return updatemark_holds(h) || read_mark(h, u, m).rebooted ? TURN_FIRST :
								    TURN_NEXT;
}

static size_t
order_hosts(uint32_t *hosts, const struct update *u, const struct model *m)
{
	size_t n = 0;

	for (enum turn turn = TURN_FIRST; turn <= TURN_LAST; turn++)
		FOR_EACH_HOST (h, m)
			if (u->chosen[h->id] && turn_of(h, u, m) == turn &&
			    (!u->if_needed || is_needed(h, m)))
				hosts[n++] = h->id;
	return n;
}

static int
check_host(const struct host *h, const struct update *u, const struct model *m,
    struct err *err)
{
	struct mark mark = read_mark(h, u, m);

	if (pacemaker_is_declared(m, h->cluster))
		return err_set(err, ERR_REFUSED,
		    "Pacemaker manages the cluster of %s; use xendeck "
		    "maintenance, and update it by hand",
		    h->name);
	if (h->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE, "%s is unreachable",
		    h->name);
	if (libvirt_check_host(m, h->id, err) != 0)
		return err_prefix(err, "cannot empty %s", h->name);
	if (is_handed_over(h, m) && find_successor(h, m) == NULL)
		return err_set(err, ERR_REFUSED,
		    "no host can take guard over from %s; see xendeck ha "
		    "status",
		    h->name);
	if (is_this_machine(h, m) && !is_handed_over(h, m))
		return err_set(err, ERR_REFUSED,
		    "xendeck runs on %s and cannot outlast its reboot; run "
		    "this on another machine",
		    h->name);
	if (inventory_of(m)->host_error[h->id] != NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "cannot list the storage of %s: %s", h->name,
		    inventory_of(m)->host_error[h->id]);
	if (u->if_needed && u->command == NULL && mark.present &&
	    !mark.same_command)
		return err_set(err, ERR_USAGE,
		    "the unfinished update of %s used --run; give that again, "
		    "or name the hosts without --if-needed",
		    h->name);
	return 0;
}

/* --- Steps --- */

/* A directory that is listed only for a VM's disk goes when that VM leaves, and
 * a VLAN's bridge comes only with its first VM. */
static void
put_expectations(struct buf *args, const struct host *h, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(m, h->id), "link", NULL, f)) !=
	    NULL)
		if (strcmp(f->value, "bridge") == 0 &&
		    !str_begins(f->key, VIFSPEC_VLAN_BRIDGE))
			STEP_PUT(args, .update.bridges = ONE_TEXT(f->key));
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == h->id &&
		    (!pool_has_files(p) || p->declared != NULL))
			STEP_PUT(args, .update.pools = ONE_TEXT(p->name));
}

static const char *
fate_of_stuck(const struct update *u)
{
	if (strcmp(u->stuck, "shutdown") == 0)
		return "shut down those that cannot move";
	return strcmp(u->stuck, "save") == 0 ? "save those that cannot move" :
					       "stop if one cannot move";
}

/* The option that accepts the risk of a plain copy, if it was given; or NULL.
 */
static const char *
consent_of(const struct update *u)
{
	return u->no_encrypt ? risk_infos[RISK_PLAINTEXT].option : NULL;
}

/* For the steps that plan the moves. */
static void
put_options(struct task *t, const struct update *u)
{
	STEP_PUT(&t->args, .update.stuck = u->stuck,
	    .update.with_disks = u->with_disks, .update.cold = u->cold,
	    .update.words = ONE_TEXT(consent_of(u)));
}

/* stage: NULL removes the mark. */
static void
put_mark(struct task_step *s, const char *stage, const struct update *u,
    const struct model *m)
{
	const struct host *h = model_host(m, s->host);
	char hash[HASH_TEXT], *mark = NULL;

	hash_command(hash, u);
	if (stage != NULL)
		mark = x_asprintf("%s %s %s", stage, hash,
		    may_have_saved(h, u, m) ? "save" : "-");
	STEP_PUT(&s->args, .update.hostname = updatemark_hostname(h),
	    .update.mark = mark);
	x_free(mark);
}

static void
add_marks(struct plan *p, const struct update *u, const uint32_t *hosts,
    size_t n, const struct model *m)
{
	struct task t;

	task_init(&t, p, model_conf(m), hosts[0]);
	for (size_t i = 0; i < n; i++) {
		struct task_step *s;

		if (only_returns(model_host(m, hosts[i]), u, m))
			continue;
		s = task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_MARK,
		    "record that its update is pending");
		s->host = hosts[i];
		put_mark(s, "pending", u, m);
	}
	task_add(p, &t, "begin the update");
}

static void
add_upgrade(struct task *t, const struct update *u, const struct model *m)
{
	if (u->command == NULL)
		STEP_PUT(&task_step(t, TASK_PREPARE, TASKSTEP_UPDATE_FETCH,
			     "download the packages")
			      ->args,
		    .update.command = download);
	task_step(t, TASK_PREPARE, TASKSTEP_UPDATE_EMPTY,
	    "move its VMs away (%s)", fate_of_stuck(u));
	STEP_PUT(&task_step(t, TASK_PREPARE, TASKSTEP_UPDATE_RUN, "run %s",
		     u->command != NULL ? u->command : "apt-get dist-upgrade")
		      ->args,
	    .update.command = command_of(u));
	put_mark(task_step(t, TASK_PREPARE, TASKSTEP_UPDATE_REBOOT,
		     "reboot it"),
	    "rebooted", u, m);
}

static void
add_host(struct plan *p, const struct update *u, const struct host *h,
    const char *names, const struct model *m)
{
	uint32_t first = (uint32_t)p->n;
	struct task t;

	task_init(&t, p, model_conf(m), h->id);
	put_options(&t, u);
	STEP_PUT(&t.args, .update.own_vm = own_id("guest", m));
	buf_puts(&t.args, names);
	if (vlan_script_is_outdated(m,
		h->id)) /* the update may bring a new Xen */
		vlan_prepare_host(&t, h->id);
	if (!only_returns(h, u, m))
		add_upgrade(&t, u, m);
	put_expectations(&task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_CHECK,
			     "wait for Xen, its storage and its bridges")
			      ->args,
	    h, m);
	STEP_PUT(&task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_RETURN,
		     "move its VMs back")
		      ->args,
	    .update.stuck = may_have_saved(h, u, m) ? "save" : NULL);
	put_mark(task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_MARK,
		     "record that its update is done"),
	    NULL, u, m);
	task_step(&t, TASK_THEN_RESUME, TASKSTEP_UPDATE_REPORT,
	    "report the state of each host");
	task_add(p, &t, "update %s", h->name);
	if (first > 0)
		plan_after(p, first, first - 1);
}

static void
add_hand_over(struct plan *p, const struct update *u, const struct host *h,
    const char *part, const struct model *m)
{
	const struct host *successor = find_successor(h, m);
	const char *peer = successor != NULL ? successor->name : "";
	char *stuck = x_asprintf("--stuck=%s", u->stuck);
	char *run =
	    u->command != NULL ? x_asprintf("--run=%s", u->command) : NULL;
	const char *const words[] = { stuck,
		u->with_disks ? "--with-disks" : NULL,
		u->cold ? "--cold" : NULL, consent_of(u), run };
	uint32_t first = (uint32_t)p->n;
	struct task t;

	task_init(&t, p, model_conf(m), h->id);
	STEP_PUT(&t.args, .peer = peer, .part = part,
	    .update.words = { words, sizeof words / sizeof *words });
	x_free(stuck);
	x_free(run);
	task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_HAND_OVER,
	    "let %s take guard over, then %s", peer,
	    part != NULL ? "shut it down and test its fence device" :
			   "update and reboot it");
	task_add(p, &t, "hand %s over", h->name);
	if (first > 0)
		plan_after(p, first, first - 1);
}

static void
add_hosts(struct plan *p, const struct update *u, const uint32_t *hosts,
    size_t n, const struct model *m)
{
	const struct host *last = model_host(m, hosts[n - 1]);
	struct buf names = BUF_INIT(BUF_UNLIMITED);

	p->title = n > 1 ?
	    x_asprintf("update %zu hosts", n) :
	    x_asprintf("update %s", model_host(m, hosts[0])->name);
	for (size_t i = 0; i < n; i++)
		STEP_PUT(&names,
		    .update.hosts = ONE_TEXT(model_host(m, hosts[i])->name));
	add_marks(p, u, hosts, n, m);
	for (size_t i = 0; i < n; i++)
		if (turn_of(model_host(m, hosts[i]), u, m) != TURN_LAST)
			add_host(p, u, model_host(m, hosts[i]), names.p, m);
	if (turn_of(last, u, m) == TURN_LAST) {
		add_hand_over(p, u, last, NULL, m);
		x_replace(&p->title, "start the rolling update");
	}
	buf_free(&names);
}

int
update_plan(struct plan *p, const struct update *u, const struct model *m,
    struct err *err)
{
	uint32_t *hosts = x_calloc(model_nhosts(m), sizeof *hosts);
	size_t n = order_hosts(hosts, u, m);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = check_host(model_host(m, hosts[i]), u, m, err);
	if (rc == 0 && n > 0)
		add_hosts(p, u, hosts, n, m);
	x_free(hosts);
	return rc;
}

/* The tested host may be off then, so the step belongs to this one. */
static void
add_outlet_recovery(struct task *t, const struct host *h)
{
	struct task_step *s = task_step(t, TASK_THEN_RESUME,
	    TASKSTEP_FENCE_RESTORE, "switch the outlets of %s on", h->name);

	if (conf_self(t->conf) != CONF_NO_HOST)
		s->host = conf_self(t->conf);
	STEP_PUT(&s->args, .peer = h->name);
}

int
update_plan_verify(struct plan *p, const struct update *u, const struct host *h,
    const struct model *m, struct err *err)
{
	struct task t;

	if (check_host(h, u, m, err) != 0)
		return -1;
	if (is_handed_over(h, m)) {
		p->title = x_asprintf("begin to verify the fence device of %s",
		    h->name);
		add_hand_over(p, u, h, UPDATE_VERIFY_REASON, m);
		return 0;
	}
	task_init(&t, p, model_conf(m), h->id);
	STEP_PUT(&t.args, .part = UPDATE_VERIFY_REASON);
	put_options(&t, u);
	task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_EMPTY,
	    "move its VMs away (%s)", fate_of_stuck(u));
	task_step(&t, TASK_PREPARE, TASKSTEP_FENCE_VERIFY,
	    "shut it down, %s, and boot it",
	    mains_has_outlet(&model_conf(m)->hosts[h->id]) ?
		"cut its outlets" :
		"see that its BMC reports off");
	put_expectations(&task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_CHECK,
			     "wait for Xen, its storage and its bridges")
			      ->args,
	    h, m);
	task_step(&t, TASK_PREPARE, TASKSTEP_UPDATE_RETURN,
	    "move its VMs back");
	if (mains_has_outlet(&model_conf(m)->hosts[h->id]))
		add_outlet_recovery(&t, h);
	else if (strcmp(u->stuck, "block") != 0)
		task_step(&t, TASK_THEN_RESUME, TASKSTEP_UPDATE_REPORT,
		    "start the VMs that it has shut down");
	task_add(p, &t, "verify the fence device of %s", h->name);
	return 0;
}
