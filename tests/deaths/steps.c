/* See steps.h. simtask_run is linked in by ld --wrap. What a move does without
 * its source follows backends/replica/handover.c. */
#include "tests/deaths/steps.h"

#include <err.h>
#include <string.h>

#include "backends/sim/simstore.h"
#include "backends/sim/simtask.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/model/copyrecord.h"
#include "tests/deaths/pair.h"

enum { SSH_PATIENCE_MS = 60000, RUNS = 16 };

/* A step that has begun. */
struct step_run {
	char *const *argv; /* NULL: the place is free */
	struct simworld *w;
	uint32_t host;
	const struct taskstep *step;
	struct arena mem;
	struct stepargs args;
	int64_t blocked_ms; /* when it began to wait for a dead host; or 0 */
	bool cancelled, migrating;
};

static struct step_run runs[RUNS];
/* The arguments of the move whose arrival is open; or NULL. */
static char *open_move;

int __real_simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out);
int __wrap_simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out);

static const char *
body_of(char *const *argv)
{
	while (argv[1] != NULL)
		argv++;
	return *argv;
}

void
steps_cancel(const struct request *r)
{
	for (struct step_run *s = runs; s < runs + RUNS; s++)
		s->cancelled |= s->argv != NULL && s->step == taskstep_of(r);
}

/* --- A live move with disks --- */

static void
set_arrival(struct simworld *w, const struct stepargs *move, const char *token)
{
	struct simstored *s = simstore_find(w, STORED_RECORD,
	    simworld_host(w, move->target), move->about);
	struct buf changed = BUF_INIT(COPYRECORD_MAX);
	struct arena mem = { NULL };
	const char *text = s != NULL ? s->text : "";
	struct copyrecord r;

	if (s == NULL || copyrecord_read(&r, &mem, &text) <= 0)
		errx(1, "the target of a move has no record");
	r.arrival = token;
	copyrecord_write(&changed, &r);
	s->text = simworld_text(w, changed.p);
	buf_free(&changed);
	arena_free(&mem);
}

/* The source never returns, so what this writes there does not matter. */
static void
land(struct simworld *w, const struct stepargs *move, struct buf *out)
{
	static char name[] = "switch";
	struct simhost *source = &w->hosts[simworld_host(w, move->source)];
	enum simpower power = source->power;

	source->power = SIM_POWER_ON;
	__real_simtask_run(w, simworld_host(w, move->target),
	    (char *[]){ name, open_move, NULL }, false, out);
	source->power = power;
}

/* Ends the open move, by what its target shows. Returns whether it arrived. */
static bool
settle_move(struct step_run *s, struct buf *out)
{
	const struct stepargs move = stepcodec_read(&s->mem, open_move);
	struct simhost *target = &s->w->hosts[simworld_host(s->w, move.target)];
	const struct simdom *half = simdom_of(target, 0, SIM_INCOMING);
	bool arrived = simdom_named(target, move.about) != NULL;

	if (target->power != SIM_POWER_ON)
		return false;
	set_arrival(s->w, &move, "");
	if (arrived)
		land(s->w, &move, out);
	else if (half != NULL)
		simworld_destroy(s->w, simworld_host(s->w, move.target),
		    half->domid, NULL);
	x_replace(&open_move, NULL);
	return arrived;
}

static int
migrate(struct step_run *s, struct buf *out)
{
	const struct simop how = { .stays_paused = s->args.move.paused };

	if (!s->migrating) {
		s->migrating = true;
		x_replace(&open_move, body_of(s->argv));
		set_arrival(s->w, &s->args, s->args.token);
		simmig_begin(s->w, s->host, (uint32_t)s->args.domid,
		    simworld_host(s->w, s->args.target), &how);
	}
	if (simop_of_vm(s->w, 0) != SIM_NONE)
		return SIMTASK_AGAIN;
	return open_move == NULL || settle_move(s, out) ? 0 : 1;
}

/* --- Renames that are half done --- */

static struct simstored *
volume_on(struct simworld *w, const char *host, const char *path)
{
	return simstore_volume(w, simworld_host(w, host), path);
}

/* A name may be that of the old volume, until an earlier rename has freed it,
 * and later that of the new one. */
static bool
has_happened(struct simworld *w, const struct renamed_volume *v, size_t n,
    size_t i)
{
	bool is_reused = false;

	for (size_t k = 0; k < n; k++) {
		if (k < i && str_same(v[k].from, v[i].to) &&
		    volume_on(w, v[k].host, v[k].to) == NULL)
			return false;
		is_reused |= k > i && str_same(v[k].to, v[i].from);
	}
	return volume_on(w, v[i].host, v[i].to) != NULL &&
	    (is_reused || volume_on(w, v[i].host, v[i].from) == NULL);
}

/* As settle_renames of backends/task/recovery.c. */
static void
settle_renames(const struct step_run *s)
{
	const struct renamed_volume *v = s->args.recovery.renames.v;
	size_t n = s->args.recovery.renames.n;

	while (n > 0 && v[n - 1].to[0] == '\0')
		n--;
	if (n == 0 || has_happened(s->w, v, n, n - 1))
		return;
	for (size_t i = n; i-- > 0;)
		if (has_happened(s->w, v, n, i))
			volume_on(s->w, v[i].host, v[i].to)->name =
			    simworld_text(s->w, v[i].back);
}

/* --- All steps --- */

static bool
is_dead(const struct step_run *s, const char *name)
{
	uint32_t host = simworld_host(s->w, name);

	return host != SIM_NONE && s->w->hosts[host].power != SIM_POWER_ON;
}

/* The dead host that the step cannot do without; or NULL. */
static const char *
find_blocker(const struct step_run *s)
{
	const char *const needed[] = { s->args.host, s->args.target,
		s->args.source };

	if (s->step->here || s->step->id == TASKSTEP_LIST)
		return NULL;
	for (size_t i = 0; i < sizeof needed / sizeof needed[0]; i++)
		if (is_dead(s, needed[i]))
			return needed[i];
	return NULL;
}

static bool
ends_move(const struct step_run *s)
{
	return open_move != NULL &&
	    (s->step->id == TASKSTEP_SETTLE || s->step->id == TASKSTEP_CLEAN ||
		s->step->id == TASKSTEP_COPY_SETTLE);
}

static int
run_alive(struct step_run *s, struct buf *out)
{
	struct simstored *disk;
	int status;

	if (s->step->id == TASKSTEP_MIGRATE)
		return migrate(s, out);
	if (ends_move(s))
		settle_move(s, out);
	if (s->step->id == TASKSTEP_SETTLE)
		settle_renames(s);
	status = __real_simtask_run(s->w, s->host, s->argv, false, out);
	if (status == 0 && s->step->id == TASKSTEP_PROMOTE)
		pair_allow_replica(s->host, "/dev/vg0/web");
	disk = simstore_volume(s->w, s->host, s->args.path);
	if (disk != NULL && s->step->id == TASKSTEP_ROLLBACK)
		disk->content = 0;
	return status;
}

static bool
is_known_off(const struct step_run *s, const char *host)
{
	const struct step_texts off = s->args.recovery.off;

	for (size_t i = 0; i < off.n; i++)
		if (str_same(off.v[i], host))
			return true;
	return false;
}

static bool
settles_mirror(const struct step_run *s)
{
	return s->step->id == TASKSTEP_SETTLE && s->args.mirror.disks.n > 0;
}

/* A move to a replica, and the beginning or end of a mirror, are settled
 * without the host that is off. */
static int
run_without(struct step_run *s, const char *dead, struct buf *out)
{
	bool settles = s->step->id == TASKSTEP_COPY_SETTLE ||
	    (s->step->id == TASKSTEP_SETTLE && s->args.move.label[0] != '\0') ||
	    settles_mirror(s);

	if (ends_move(s))
		settle_move(s, out);
	buf_printf(out, "%s is off\n", dead);
	return settles ? 0 : 1;
}

static int
run_step(struct step_run *s, struct buf *out)
{
	const char *dead = find_blocker(s);

	if (dead == NULL)
		return run_alive(s, out);
	if (is_known_off(s, dead))
		return run_without(s, dead, out);
	if (s->blocked_ms == 0)
		s->blocked_ms = s->w->now;
	if (!s->cancelled && s->w->now - s->blocked_ms < SSH_PATIENCE_MS)
		return SIMTASK_AGAIN;
	buf_printf(out, "%s: connection timed out\n", dead);
	return settles_mirror(s) ? 0 : 1;
}

static struct step_run *
find_run(char *const *argv)
{
	for (struct step_run *s = runs; s < runs + RUNS; s++)
		if (s->argv == argv)
			return s;
	errx(1, "too many steps at once");
}

int
__wrap_simtask_run(struct simworld *w, uint32_t host, char *const *argv,
    bool again, struct buf *out)
{
	struct step_run *s = find_run(again ? argv : NULL);
	int status;

	if (!again) {
		*s = (struct step_run){ argv, w, host, taskstep_named(argv[0]),
			.mem = { NULL } };
		s->args = stepcodec_read(&s->mem, body_of(argv));
	}
	if ((status = run_step(s, out)) != SIMTASK_AGAIN) {
		arena_free(&s->mem);
		s->argv = NULL;
	}
	return status;
}
