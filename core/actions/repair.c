/* What a broken migration left, as a table: which copies there are and in what
 * state, what that means, and which steps end it. The facts behind each row are
 * the protocol of xl migrate (tools/xl/xl_migrate.c) and what was found after
 * killing either end on real hosts; share/doc/migration.md tells it all.
 *
 * Three rules hold for every row. The sender must be known to be gone, for only
 * it can still give the permission to run. A copy is removed before another one
 * is let run, never after. A copy whose memory may be incomplete is never run:
 * that of NAME--incoming is complete only when the source says so by its name,
 * NAME--migratedaway, which it takes after the target has acknowledged all. */
#include "core/actions/repair.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/cutmove.h"
#include "core/base/mem.h"
#include "core/actions/connect.h"
#include "core/actions/migrate_priv.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"
#include "core/pools/copies.h"
#include "core/protect/remedy.h"

enum kind { NONE, AWAKE, ASLEEP, ANY };

enum cure {
	CURE_NONE,     /* nothing that may be decided by a program */
	DROP_INCOMING, /* the copy that was never finished goes */
	WAKE_PLAIN,    /* ..., and the suspended one here goes on */
	DROP_AWAY,     /* it arrived: what was sent goes */
	TAKE_INCOMING, /* ..., and what arrived gets its name and goes on */
	FORGET,        /* what is left is of no use */
	FORGET_AWAY,
	NAME_INCOMING, /* it runs, and is only not called so */
};

/* %P, %I, %A: the host of the copy with the plain name, of NAME--incoming, of
 * NAME--migratedaway. */
static const struct row {
	enum kind plain, incoming, away;
	enum cure cure;
	bool may_last; /* a migration that goes on looks so for long */
	const char *says;
} rows[] = {
	{ AWAKE, ASLEEP, NONE, DROP_INCOMING, true,
	    "%N runs on %P, and %I has a partial copy from an unfinished "
	    "migration." },
	{ ASLEEP, ASLEEP, NONE, WAKE_PLAIN, false,
	    "%N is suspended on %P by a stalled migration, and %I has a copy "
	    "that may be incomplete." },
	{ ASLEEP, NONE, NONE, WAKE_PLAIN, false,
	    "%N is suspended on %P by a failed migration, and no host has "
	    "another copy." },
	{ AWAKE, NONE, ASLEEP, DROP_AWAY, false,
	    "%N has arrived on %P, and %A still has the copy that was sent." },
	{ NONE, ASLEEP, ASLEEP, TAKE_INCOMING, false,
	    "%N has been sent from %A to %I completely, but was not unpaused "
	    "there." },
	/* It may have arrived, run, and ended: then its disks have gone on, and
	 * what was sent must not. */
	{ NONE, NONE, ASLEEP, FORGET_AWAY, false,
	    "%N was sent from %A and is not running; it may have run on the "
	    "target, so the copy on %A must not be resumed." },
	{ NONE, AWAKE, NONE, NAME_INCOMING, false,
	    "%N runs on %I under the temporary name of an incoming "
	    "migration." },
	{ NONE, ASLEEP, NONE, FORGET, false,
	    "%I has a copy of %N that may be incomplete, and no host has the "
	    "original." },
};

struct left {
	const struct vm_copy *plain, *incoming, *away;
	bool crowd;  /* two of a kind */
	bool dying;
};

static struct left
find_left(const struct vm *vm, const struct model *m)
{
	struct left l = { .plain = NULL };

	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];
		const struct vm_copy **slot = c->role == COPY_PLAIN ? &l.plain :
		    c->role == COPY_INCOMING ? &l.incoming : &l.away;

		if (hostoff_is(m, model_host(m, c->host)))
			continue;
		if ((c->flags & DOM_DYING) != 0)
			l.dying = true;
		else if (*slot != NULL)
			l.crowd = true;
		else
			*slot = c;
	}
	return l;
}

static enum kind
kind_of(const struct vm_copy *c)
{
	if (c == NULL)
		return NONE;
	if ((c->flags & DOM_SHUTDOWN) != 0)
		return c->reason == REASON_SUSPEND ? ASLEEP : ANY;
	/* What xl receives stays paused; a plain copy that an operator has
	 * paused is one that would run. */
	return c->role != COPY_PLAIN && (c->flags & DOM_PAUSED) != 0 ? ASLEEP :
	    AWAKE;
}

static const struct row *
find_row(const struct left *l)
{
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
		if (!l->crowd && !l->dying &&
		    rows[i].plain == kind_of(l->plain) &&
		    rows[i].incoming == kind_of(l->incoming) &&
		    rows[i].away == kind_of(l->away))
			return &rows[i];
	return NULL;
}

static void
tell(char *out, size_t size, const char *says, const struct vm *vm,
    const struct left *l, const struct model *m)
{
	size_t n = 0;

	for (; *says != '\0' && n + 1 < size; says++) {
		const struct vm_copy *c;

		if (*says != '%') {
			out[n++] = *says;
			out[n] = '\0';
			continue;
		}
		says++;
		c = *says == 'P' ? l->plain : *says == 'I' ? l->incoming :
		    l->away;
		n += (size_t)snprintf(out + n, size - n, "%s",
		    *says == 'N' ? vm->name : model_host(m, c->host)->name);
	}
}

/* --- Whether ------------------------------------------------------------------- */

static bool
is_young(const struct vm *vm, const struct model *m)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].role != COPY_PLAIN && mono_diff_ms(
		    model_now(m), vm->copies[i].first) < REPAIR_WATCH_MS)
			return true;
	return mono_diff_ms(model_now(m), vm->since) < REPAIR_WATCH_MS;
}

bool
repair_needed(char *out, size_t size, const struct vm *vm,
    const struct model *m)
{
	struct left l = find_left(vm, m);
	const struct row *row = find_row(&l);

	if (row == NULL || row->may_last || is_young(vm, m))
		return false;
	tell(out, size, row->says, vm, &l, m);
	return true;
}

/* Every host of the cluster must say what it has, or be off: a copy may be
 * anywhere. */
static int
check_hosts(const struct action *a, const struct vm *vm, const struct model *m,
    struct err *err)
{
	FOR_EACH_HOST (h, m) {
		const struct remedy way = remedy_for_unproven(m, h);
		char text[REMEDY_TEXT];

		if (h->cluster == vm->cluster && h->health != HOST_LIVE &&
		    !(a->sworn && hostoff_is(m, h)))
			return err_set(err, ERR_UNREACHABLE, "%s is not "
			    "reporting (%s), and may have a copy of %s: bring "
			    "that host back, or %s", h->name,
			    host_health_name(h->health), vm->name,
			    remedy_clause(text, &way, m));
	}
	return 0;
}

static int
refuse(const struct vm *vm, const struct left *l, struct err *err)
{
	if (l->dying)
		return err_set(err, ERR_REFUSED, "a copy of %s is just being "
		    "torn down: wait until it is gone", vm->name);
	if (l->incoming == NULL && l->away == NULL && !l->crowd)
		return err_set(err, ERR_REFUSED, "%s has no failed migration "
		    "to repair", vm->name);
	return err_set(err, ERR_REFUSED, "%s has copies that both run, or may "
	    "have run: decide which one to keep, and kill the other one "
	    "(xendeck kill NAME --on HOST)", vm->name);
}

/* --- How ----------------------------------------------------------------------- */

struct cure_plan {
	struct plan *p;
	const struct model *m;
	const struct vm *vm;
	unsigned oath; /* the flags of its steps */
	uint32_t last;
	bool any;
};

/* What is destroyed or let run must be what a migration left there. */
static const char *
left_as(char out[OBS_NAME_MAX + 24], const struct vm *vm,
    const struct vm_copy *copy)
{
	if (copy->role == COPY_PLAIN)
		return NULL;
	snprintf(out, OBS_NAME_MAX + 24, "%.*s--%s", OBS_NAME_MAX, vm->name,
	    copy->role == COPY_INCOMING ? "incoming" : "migratedaway");
	return out;
}

/* Each step waits for the one before. */
static void
add(struct cure_plan *c, enum request_op op, const struct vm_copy *copy,
    const char *arg, const char *why)
{
	char left[OBS_NAME_MAX + 24];
	uint32_t step;

	if (op == REQ_DESTROY || op == REQ_UNPAUSE)
		arg = left_as(left, c->vm, copy);
	step = migrate_step(c->p, c->m, c->vm, op, copy->host,
	    op == REQ_PROBE ? NULL : copy, arg, why);
	c->p->steps[step].req.flags |= c->oath;
	if (c->any)
		plan_after(c->p, step, c->last);
	c->last = step;
	c->any = true;
}

static void
add_sender_gone(struct cure_plan *c, const struct vm_copy *source)
{
	char arg[OBS_NAME_MAX + 40];

	snprintf(arg, sizeof arg, "sender %u %s", source->domid, c->vm->name);
	add(c, REQ_PROBE, source, arg, "the sender must have exited");
}

static void
add_receiver_gone(struct cure_plan *c, const struct vm_copy *target)
{
	add(c, REQ_PROBE, target, "receiver -",
	    "the receiver must have exited");
}

static void
add_cure(struct cure_plan *c, enum cure cure, const struct left *l)
{
	const char *name = c->vm->name;

	if (l->plain != NULL && cure != DROP_AWAY)
		add_sender_gone(c, l->plain);
	if (l->away != NULL)
		add_sender_gone(c, l->away);
	if (l->incoming != NULL && cure != DROP_INCOMING)
		add_receiver_gone(c, l->incoming);
	switch (cure) {
	case DROP_INCOMING:
	case FORGET:
		add(c, REQ_DESTROY, l->incoming, NULL, cure == FORGET ?
		    "it may be incomplete; start it then" :
		    "it is incomplete");
		break;
	case WAKE_PLAIN:
		if (l->incoming != NULL)
			add(c, REQ_DESTROY, l->incoming, NULL,
			    "it may be incomplete");
		add(c, REQ_RESUME, l->plain, NULL, "it is the only copy");
		break;
	case DROP_AWAY:
		add(c, REQ_DESTROY, l->away, NULL, "it has been sent");
		break;
	case TAKE_INCOMING:
		/* First of all its name, which says that it is complete: once
		 * what was sent is gone, nothing else does. */
		add(c, REQ_RENAME, l->incoming, name, "it is complete");
		add(c, REQ_DESTROY, l->away, NULL, "it has been sent");
		add(c, REQ_UNPAUSE, l->incoming, NULL, "it is the only copy");
		break;
	case NAME_INCOMING:
		add(c, REQ_RENAME, l->incoming, name, NULL);
		break;
	case FORGET_AWAY:
		add(c, REQ_DESTROY, l->away, NULL,
		    "it may be older than its disks; start it then");
		break;
	case CURE_NONE:
		break;
	}
}

static void
add_reset(struct cure_plan *c, enum cure cure, const struct left *l)
{
	const struct vm_copy *kept = cure == TAKE_INCOMING ||
	    cure == NAME_INCOMING ? l->incoming : l->plain;

	connect_plan_reset(c->p, c->vm, kept != NULL ? kept->host : MODEL_NONE,
	    c->m);
	plan_chain(c->p, c->last);
}

/* A copy on an unreachable host does not count: a reset lets nothing run. */
bool
repair_plan_mirror(struct plan *p, const struct vm *vm, const struct model *m)
{
	uint32_t user = MODEL_NONE;

	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (model_host(m, c->host)->health != HOST_LIVE)
			continue;
		if (user != MODEL_NONE || c->role != COPY_PLAIN ||
		    kind_of(c) != AWAKE)
			return false;
		user = c->host;
	}
	if (!connect_plan_reset(p, vm, user, m))
		return false;
	if (p->title == NULL)
		p->title = x_asprintf("repair the mirror of %s", vm->name);
	return true;
}

int
repair_plan(struct plan *p, const struct action *a, const struct model *m,
    struct err *err)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct cure_plan c = { .p = p, .m = m, .vm = vm,
		.oath = action_oath(a) };
	const struct row *row;
	struct cutmove cut;
	struct left l;

	if (vm == NULL)
		return err_set(err, ERR_FAILED, "the VM no longer exists");
	if (repair_plan_mirror(p, vm, m))
		return 0;
	if (check_hosts(a, vm, m, err) != 0)
		return -1;
	if (cutmove_of(&cut, m, vm)) {
		cutmove_plan(p, &cut, m);
		return 0;
	}
	l = find_left(vm, m);
	row = find_row(&l);
	if (row == NULL)
		return refuse(vm, &l, err);
	if (is_young(vm, m))
		return err_set(err, ERR_REFUSED, "the migration of %s made "
		    "progress less than %d s ago: wait, it may still finish",
		    vm->name, REPAIR_WATCH_MS / 1000);
	add_cure(&c, row->cure, &l);
	add_reset(&c, row->cure, &l);
	if (p->title == NULL)
		p->title = x_asprintf("repair %s", vm->name);
	return 0;
}

/* The first step names the VM, so the journal refuses this beside a live move. */
void
repair_plan_arrival(struct plan *p, const struct vm *vm, const struct model *m)
{
	migrate_step(p, m, vm, REQ_PROBE, current_arrival(m, vm)->host, NULL,
	    "receiver -", "the receiver must have exited");
	copies_plan_settle(p, m, vm);
	plan_require(p, 1);
}
