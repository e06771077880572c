/* The rule move_window, asked of a model: at the moment that it shows. */
#include "core/model/move_window.h"

void
move_window_init(struct move_window *w, const struct model *m)
{
	*w = (struct move_window){ .m = m };
}

static const char *
rule_of(const struct model *m, const struct vm *vm)
{
	return vm->conf != NULL && vm->conf->move_window != NULL ?
	    vm->conf->move_window :
	    model_conf(m)->clusters[vm->cluster].move_window;
}

const char *
move_window_shut(struct move_window *w, const struct vm *vm)
{
	const char *rule = rule_of(w->m, vm);
	int64_t now = model_wall_ms(w->m);
	struct windows all;

	if (rule == NULL)
		return NULL;
	if (rule != w->rule) {
		window_ahead *ahead = model_conf(w->m)->ahead_s;

		w->rule = rule;
		w->open_ms = windows_parse(&all, rule, NULL) == 0 ?
		    windows_open_at(&all, now, ahead) : now;
		windows_moment(w->text, w->open_ms, now, ahead);
	}
	return w->open_ms > now ? w->text : NULL;
}

int
move_window_check(const struct model *m, const struct request *r,
    struct err *err)
{
	const struct vm *vm = (r->flags & REQUEST_NO_NEED) != 0 ?
	    model_find_vm(m, r->cluster, &r->uuid, r->name) : NULL;
	struct move_window w;
	const char *opens;

	move_window_init(&w, m);
	opens = vm != NULL ? move_window_shut(&w, vm) : NULL;
	return opens == NULL ? 0 : err_set(err, ERR_REFUSED, "%.100s may be "
	    "moved from %s on, by its move_window; migrate it by name to "
	    "override", r->name, opens);
}
