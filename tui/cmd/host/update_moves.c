/* Decides whether a host of a rolling update can be emptied, and how. The step
 * and the dry run both ask here, with the same arguments. */
#include "tui/cmd/host/update_moves.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/comeback.h"
#include "core/hosts/update.h"
#include "core/model/defdiff.h"
#include "core/xen/defs.h"
#include "tui/session/preflight.h"

int
update_moves_solve(struct replan *r, struct session *s, const struct host *h,
    enum reorg_goal kind, const struct update_args *args, struct err *err)
{
	const char *words[] = { goal_infos[kind].word, h->name };
	struct goal g;

	r->only_away = kind == REORG_RETURN;
	r->with_disks = args->with_disks;
	r->live_only = !args->cold;
	session_refresh(s);
	if (goal_parse(&g, words, 2, err) != 0 ||
	    replan_begin(r, &g, NULL, s->model, err) != 0) {
		goal_free(&g);
		return -1;
	}
	preflight_solve(r, s);
	return 0;
}

int
update_moves_refuse(const struct replan *r, const char *advice, struct err *err)
{
	char why[400];

	reorg_left_why(why, sizeof why, r->reorg.left, &r->fleet);
	return err_set(err, ERR_FAILED, "%s cannot move (%s)%s",
	    r->fleet.vms[r->reorg.left->vm].name, why, advice);
}

/* Another host that is away would leave the VMs without a spare one. */
static int
check_cluster(const struct model *m, const struct host *own, struct err *err)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == own->cluster && h->health != HOST_LIVE &&
		    (h == own || !host_rests(h)))
			return err_set(err, ERR_UNREACHABLE,
			    "%s is unreachable", h->name);
	return 0;
}

/* A VM that the plan leaves behind is stopped afterwards. */
static bool
stops(const struct replan *r, uint32_t vm)
{
	for (size_t i = 0; i < r->reorg.n; i++)
		if (r->reorg.v[i].vm == vm && r->reorg.v[i].kind != MOVE_LIVE)
			return true;
	for (size_t i = 0; i < r->reorg.nleft; i++)
		if (r->reorg.left[i].vm == vm)
			return true;
	return false;
}

static int
check_own_vm(const struct replan *r, const struct update_args *args,
    const struct model *m, struct err *err)
{
	struct uuid own;

	if (uuid_parse(&own, args->own_vm) != 0 || uuid_is_nil(&own))
		return 0;
	for (uint32_t i = 0; i < r->fleet.nvms; i++) {
		const struct vm *vm = model_vm(m, r->fleet.vms[i].id);

		if (vm != NULL && uuid_cmp(&vm->uuid, &own) == 0 && stops(r, i))
			return err_set(err, ERR_REFUSED,
			    "xendeck runs in %s, which would be stopped; run "
			    "this on another machine",
			    vm->name);
	}
	return 0;
}

/* A saved VM brings its own kernel and settings, but is found by its
 * definition. Its autostart entry is disabled meanwhile. */
static int
check_saved(const struct vm *vm, const struct host *h, const struct model *m,
    struct err *err)
{
	const struct def *d = def_of_vm(m, vm, h->id);

	if (d != NULL &&
	    hostsetup_get(model_setup(m, h->id), "boot-copy", d->path) == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s would not be restored: %s has no definition of it outside the "
	    "autostart folder; see xendeck doctor",
	    vm->name, h->name);
}

static int
check_stuck(const struct replan *r, const struct host *h,
    const struct update_args *args, const struct model *m, struct err *err)
{
	for (size_t i = 0; i < r->reorg.nleft; i++) {
		const struct vm *vm =
		    model_vm(m, r->fleet.vms[r->reorg.left[i].vm].id);

		if (vm == NULL || vm_copy_on(vm, h->id) == NULL)
			continue;
		if ((strcmp(args->stuck, "save") == 0 ?
			    check_saved(vm, h, m, err) :
			    comeback_check(m, vm, h->id, COMEBACK_WITH_HOST,
				err)) != 0)
			return -1;
	}
	return 0;
}

int
update_moves_empty(struct replan *r, struct session *s, const struct host *h,
    const struct update_args *args, struct err *err)
{
	if (check_cluster(s->model, h, err) != 0 ||
	    update_mirrors_of(h, s->model, err) >= UPDATE_MIRRORS_RESYNC ||
	    update_moves_solve(r, s, h, REORG_EVACUATE, args, err) != 0)
		return -1;
	if (r->reorg.nleft > 0 && strcmp(args->stuck, "block") == 0)
		return update_moves_refuse(r,
		    "; see --with-disks, --cold and --stuck", err);
	if (check_own_vm(r, args, s->model, err) != 0)
		return -1;
	return check_stuck(r, h, args, s->model, err);
}

/* --- The dry run --- */

/* A host's forecast may ask every other host about each of its VMs. */
enum { MANY_VMS = 500, FORECASTS_AMONG_MANY = 8 };

static void
print_moves(const struct replan *r, const struct host *h,
    const struct update_args *args)
{
	char summary[400] = "no VM has to move";

	if (r->reorg.n > 0)
		reorg_summary(summary, sizeof summary, &r->reorg);
	if (r->reorg.n > 0 || r->reorg.nleft == 0)
		fprintf(stderr, "%s: %s\n", h->name, summary);
	if (r->reorg.nleft == 0)
		return;
	fprintf(stderr, "%s: VMs that cannot move are %s:", h->name,
	    strcmp(args->stuck, "save") == 0 ? "saved" : "shut down");
	for (size_t i = 0; i < r->reorg.nleft; i++)
		fprintf(stderr, "%s %s", i > 0 ? "," : "",
		    r->fleet.vms[r->reorg.left[i].vm].name);
	fputc('\n', stderr);
}

/* Each host gets its VMs back before the next one's turn, so all start from the
 * present state. Only a host that an earlier update has left in maintenance
 * will be in service again by then. */
void
update_moves_forecast(const struct plan *p, struct session *s)
{
	struct plan_mark back = { .set = false };
	const size_t most =
	    model_nvms(s->model) > MANY_VMS ? FORECASTS_AMONG_MANY : SIZE_MAX;
	const char *failing = NULL, *skipped = NULL;
	size_t hosts = 0;
	struct arena mem = { NULL };

	for (size_t i = 0; i < p->n; i++) {
		const struct request *step = &p->steps[i].req;
		const struct host *h = model_host(s->model, step->host);
		const struct update_args args =
		    stepcodec_read(&mem, step->body).update;
		struct replan r = { .mark = back };
		struct err err = { 0 };

		if (taskstep_of(step)->id == TASKSTEP_UPDATE_RETURN &&
		    updatemark_holds(h))
			back = (struct plan_mark){ .set = true, .host = h->id };
		if (taskstep_of(step)->id != TASKSTEP_UPDATE_EMPTY)
			continue;
		if (++hosts > most) {
			skipped = skipped != NULL ? skipped : h->name;
			continue;
		}
		if (update_mirrors_of(h, s->model, &err) ==
		    UPDATE_MIRRORS_RESYNC) {
			fprintf(stderr, "%s: begins by %s\n", h->name, err.msg);
		} else if (update_moves_empty(&r, s, h, &args, &err) == 0) {
			print_moves(&r, h, &args);
		} else {
			fprintf(stderr, "%s: %s\n", h->name, err.msg);
			failing = failing != NULL ? failing : h->name;
		}
		replan_free(&r);
	}
	arena_free(&mem);
	if (skipped != NULL)
		fprintf(stderr,
		    "With over %d VMs, only the first %zu of %zu hosts were "
		    "checked. The job checks each in its turn. To check others "
		    "now, name them, beginning with %s.\n",
		    MANY_VMS, most, hosts, skipped);
	if (failing != NULL)
		fprintf(stderr, "The update would stop at %s.\n", failing);
}
